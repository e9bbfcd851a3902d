import { keyText } from '../../gateway/visible-text.ts';
import { plural } from '../../parts/format.ts';
import type { Overview } from './use-overview.ts';

/** Names the keys that an action affects, or the first of them. */
export function KeyPreview({ overview: { count, keys } }: { readonly overview: Pick<Overview, 'count' | 'keys'> }) {
  const rest = count - keys.length;
  return (
    <section class="code key-preview" tabIndex={0} aria-label="Affected keys">
      {keys.map(keyText).join('\n')}
      {rest > 0 && `\n… and ${plural(rest, 'more key', 'more keys')}`}
    </section>
  );
}
