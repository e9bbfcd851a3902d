import { keyText } from '../gateway/visible-text.ts';
import { describeRange } from './permissions.ts';
import type { KeyRange } from './readable-ranges.ts';

interface ReadableLinksProps {
  readonly ranges: readonly KeyRange[];
  readonly addressFor: (range: KeyRange) => string;
}

/** Leads a user with few rights to what they may read. */
export function ReadableLinks({ ranges, addressFor }: ReadableLinksProps) {
  if (ranges.length === 0) return <p class="empty">You may not read any keys. Ask an administrator for a role.</p>;
  return (
    <p class="muted readable">
      You may read{' '}
      {ranges.map((range, i) => (
        <span key={keyText(range.key)}>
          {i > 0 && ', '}
          <a class="mono" href={addressFor(range)}>
            {describeRange(range)}
          </a>
        </span>
      ))}
      .
    </p>
  );
}
