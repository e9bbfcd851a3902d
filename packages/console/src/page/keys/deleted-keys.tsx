import { useState } from 'preact/hooks';
import type { KeyRange } from '../../paging/read-in-pages.ts';
import type { Bytes } from '../gateway/bytes.ts';
import { keyText } from '../gateway/visible-text.ts';
import { formatCount, plural } from '../parts/format.ts';
import { Loading, Problem } from '../parts/parts.tsx';
import { useResponse } from '../shell/use-response.ts';
import { findDeleted } from './key-history.ts';

interface DeletedKeysProps {
  readonly text: string;
  readonly ranges: readonly KeyRange[];
  readonly onSelect: (key: Bytes) => void;
}

/** Finds deleted keys by a part of their name. It waits to be asked, because the server reads its whole history. */
export function DeletedKeys(props: DeletedKeysProps) {
  const [isAsked, setAsked] = useState(false);
  if (isAsked) return <Results {...props} />;
  return (
    <button type="button" class="quiet" onClick={() => setAsked(true)}>
      Search deleted keys
    </button>
  );
}

function Results({ text, ranges, onSelect }: DeletedKeysProps) {
  const { value: found, error, reload } = useResponse((signal) => findDeleted(text, ranges, signal), []);
  if (error) return <Problem error={error} onRetry={reload} />;
  if (found === undefined) return <Loading what="the history" />;
  return (
    <>
      <p class="tree-summary muted" role="status">
        <span>
          {found.isCut && 'The last '}
          {plural(found.deleted.length, 'key')} deleted since the last compaction
        </span>
        {found.deleted.length > 0 && <span>Deleted at revision</span>}
      </p>
      <ul>
        {found.deleted.map(({ key, modRevision }) => (
          <li key={keyText(key)}>
            <button type="button" class="entry" onClick={() => onSelect(key)}>
              <span class="entry-name">{keyText(key)}</span>
              <span class="muted">{formatCount(modRevision)}</span>
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}
