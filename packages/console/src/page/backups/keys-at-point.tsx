import { useEffect, useRef, useState } from 'preact/hooks';
import type { Bytes } from '../gateway/bytes.ts';
import { formatBytes, formatCount, plural } from '../parts/format.ts';
import { Empty, Loading, Problem } from '../parts/parts.tsx';
import { mayWrite } from '../users/own-rights.ts';
import { type KeyRange, searchFor } from '../users/readable-ranges.ts';
import { type EntryPage, listChanges, listKeys, opening, type Point, refusalIn } from './backups.ts';
import { EntryList } from './entry-list.tsx';
import { morePages } from './more-pages.ts';
import { RecoverDialog } from './recover-dialog.tsx';
import { formatDateTime } from './time-line.tsx';

interface KeysAtPointProps {
  readonly atMs: number;
  readonly range: KeyRange;
  /** Whether to list only the keys that are different today. */
  readonly onlyChanges: boolean;
  readonly onChoose: (atMs: number) => void;
}

/** Lists the keys of a recovery point, and recovers those that the user picks. */
export function KeysAtPoint({ atMs, range, onlyChanges, onChoose }: KeysAtPointProps) {
  const list = onlyChanges ? listChanges : listKeys;
  const [pages, setPages] = useState<readonly EntryPage[]>([]);
  const [isLoading, setLoading] = useState(true);
  const [error, setError] = useState<Error>();
  const running = useRef<AbortController>(undefined);
  const [picked, setPicked] = useState<ReadonlyMap<string, Bytes>>(new Map());
  const [isRecovering, setRecovering] = useState(false);
  const [result, setResult] = useState<string>();
  const load = async (shown: readonly EntryPage[]) => {
    running.current?.abort();
    const current = new AbortController();
    const { signal } = current;
    running.current = current;
    setPages(shown);
    setLoading(true);
    setError(undefined);
    try {
      for await (const known of morePages(list, { atMs }, range, shown, signal)) {
        if (signal.aborted) return;
        setPages(known);
      }
    } catch (reason) {
      if (!signal.aborted) setError(reason as Error);
    }
    if (!signal.aborted) setLoading(false);
  };
  useEffect(() => {
    void load([]);
    return () => running.current?.abort();
  }, []);
  const revision = pages[0]?.revision ?? '0';
  const point: Point = { revision };
  const entries = pages.flatMap((page) => page.entries);
  const isPart = isLoading || pages.at(-1)?.next !== undefined;
  const keys = picked.size > 0 ? [...picked.values()].map((key) => ({ key })) : [range];
  const refusal = error && refusalIn(error);
  const done = (text: string) => {
    setResult(text);
    setPicked(new Map());
    void load([]);
  };
  return (
    <section aria-label="Keys at this moment">
      <div role="status" class="notice">
        {result && <p class="finding well">{result}</p>}
      </div>
      {pages[0]?.warnings?.map((text) => (
        <p key={text} class="finding warning">
          {text}
        </p>
      ))}
      {entries.length === 0 && !isLoading && !error && (
        <Empty>{onlyChanges ? 'Nothing has changed since.' : 'There were no keys here.'}</Empty>
      )}
      {entries.length > 0 && (
        <>
          <div class="toolbar">
            <span class="muted">
              {isPart && 'The first '}
              {plural(entries.length, 'key')} {onlyChanges ? 'changed since' : 'at'} revision{' '}
              {formatCount(Number(revision))}
            </span>
            {(picked.size > 0 || mayWrite(range)) && (
              <button type="button" class="primary" onClick={() => setRecovering(true)}>
                {picked.size > 0
                  ? `Recover ${plural(picked.size, 'key')}…`
                  : `Recover everything${range.key.length > 0 ? ` in ${searchFor(range)}` : ''}…`}
              </button>
            )}
          </div>
          <EntryList point={point} entries={entries} picked={picked} onPick={setPicked} />
        </>
      )}
      {error && !refusal && <Problem error={error} onRetry={() => load(pages)} />}
      {refusal && (
        <div class="finding warning" role="alert">
          <span>This time cannot be restored: {refusal.problem}. The nearest recovery points are</span>
          {refusal.nearest.map((each) => (
            <button key={each.atMs} type="button" onClick={() => onChoose(each.atMs)}>
              {formatDateTime(each.atMs)}, revision {formatCount(each.revision)}
            </button>
          ))}
        </div>
      )}
      {isLoading && <Opening />}
      {isPart && !isLoading && !error && (
        <p>
          <button type="button" onClick={() => load(pages)}>
            More
          </button>
        </p>
      )}
      {isRecovering && <RecoverDialog point={point} keys={keys} onClose={() => setRecovering(false)} onDone={done} />}
    </section>
  );
}

/** Says how far the member is with restoring the recovery point. */
function Opening() {
  if (opening.value === undefined) return <Loading what="the keys" />;
  const { doneBytes, totalBytes } = opening.value;
  return (
    <p class="progress" role="status">
      Restoring this moment{totalBytes > 0 && `: ${formatBytes(doneBytes)} of ${formatBytes(totalBytes)}`}
      <progress aria-label="Restoring" {...(totalBytes > 0 && { max: totalBytes, value: doneBytes })} />
    </p>
  );
}
