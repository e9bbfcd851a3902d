import { useEffect, useRef, useState } from 'preact/hooks';
import { type Bytes, noBytes } from '../gateway/bytes.ts';
import { isAborted } from '../gateway/call.ts';
import type { KeyValue } from '../gateway/key-value.ts';
import { formatBytes, formatCount } from '../parts/format.ts';
import { Empty, Loading, Problem, RevisionTime } from '../parts/parts.tsx';
import { Difference } from '../values/difference.tsx';
import { type HistoryPage, type Version, versionsBefore, wholeHistory } from './key-history.ts';

export interface HistoryViewProps {
  readonly name: Bytes;
  readonly current: KeyValue | undefined;
  /** `undefined` if the page is read-only. */
  readonly onPutBack: ((old: KeyValue) => void) | undefined;
}

/** Lists the versions of a key, and compares any two of them. */
export function HistoryView({ name, current, onPutBack }: HistoryViewProps) {
  const [versions, setVersions] = useState<readonly Version[]>([]);
  const [end, setEnd] = useState<HistoryPage['end'] | 'searched'>();
  const [isLoading, setLoading] = useState(true);
  const [error, setError] = useState<Error>();
  const [chosen, setChosen] = useState<{ readonly old?: number; readonly next?: number }>({});
  const running = useRef(new AbortController());

  const load = async (task: (signal: AbortSignal) => Promise<void>) => {
    const { signal } = running.current;
    setLoading(true);
    setError(undefined);
    await task(signal).catch((reason: Error) => !isAborted(signal) && setError(reason));
    if (!isAborted(signal)) setLoading(false);
  };
  const loadOlder = (known: readonly Version[]) =>
    load(async (signal) => {
      const page = await versionsBefore(name, known.at(-1)?.revision ?? 1, signal);
      setVersions([...known, ...page.versions]);
      setEnd(page.end);
    });
  const search = () =>
    load(async (signal) => {
      setVersions(await wholeHistory(name, signal));
      setEnd('searched');
    });
  useEffect(() => {
    running.current = new AbortController();
    setChosen({});
    const first = current && [{ revision: current.modRevision, keyValue: current }];
    setVersions(first ?? []);
    setEnd(current?.version === 1 ? 'created' : undefined);
    if (first && current.version > 1) void loadOlder(first);
    else setLoading(false);
    return () => running.current.abort();
  }, [current]);

  const next = versions.find(({ revision }) => revision === chosen.next) ?? versions[0];
  const old =
    versions.find(({ revision }) => revision === chosen.old) ??
    versions[next === undefined ? 0 : versions.indexOf(next) + 1];
  return (
    <div class="history">
      {versions.length > 0 && (
        <table>
          <thead>
            <tr>
              <th>
                <span class="unseen">Compare</span>
              </th>
              <th>Revision</th>
              <th class="number">Size</th>
              <th>
                <span class="unseen">Actions</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {versions.map((version) => {
              const { revision, keyValue } = version;
              return (
                <tr key={revision}>
                  <td class="compare">
                    <input
                      type="radio"
                      name="old"
                      aria-label={`Compare from revision ${revision}`}
                      checked={version === old}
                      onChange={() => setChosen({ ...chosen, old: revision })}
                    />
                    <input
                      type="radio"
                      name="next"
                      aria-label={`Compare to revision ${revision}`}
                      checked={version === next}
                      onChange={() => setChosen({ ...chosen, next: revision })}
                    />
                  </td>
                  <td>
                    {formatCount(revision)} <RevisionTime revision={revision} />
                  </td>
                  <td class="number">
                    {keyValue === undefined ? <span class="badge">Deleted</span> : formatBytes(keyValue.value.length)}
                  </td>
                  <td class="number">
                    {onPutBack && keyValue && revision !== current?.modRevision && (
                      <button type="button" class="quiet" onClick={() => onPutBack(keyValue)}>
                        Restore
                      </button>
                    )}
                  </td>
                </tr>
              );
            })}
          </tbody>
        </table>
      )}
      {error && <Problem error={error} />}
      {isLoading && <Loading what="earlier versions" />}
      {!isLoading && (
        <p class="muted history-end">
          {end === 'created' && 'The key was created at this point. '}
          {end === 'compacted' && 'Older versions were compacted away. '}
          {end === 'searched' &&
            (versions.length === 0
              ? 'This key has not changed since the last compaction. '
              : 'These are all changes since the last compaction. ')}
          {end === undefined && versions.length > 0 && (
            <button type="button" class="quiet" onClick={() => loadOlder(versions)}>
              Show older versions
            </button>
          )}
          {(end === 'created' || versions.length === 0) && end !== 'searched' && (
            <button
              type="button"
              class="quiet"
              onClick={search}
              title="The server reads all changes since the last compaction"
            >
              {versions.length === 0 ? 'Search the history' : 'Search for earlier versions that were deleted'}
            </button>
          )}
        </p>
      )}
      {next && old && next !== old && (
        <>
          <h3>
            Revision {formatCount(old.revision)} → {formatCount(next.revision)}
          </h3>
          <Difference before={old.keyValue?.value ?? noBytes} after={next.keyValue?.value ?? noBytes} />
        </>
      )}
      {!isLoading && end !== undefined && versions.length === 1 && (
        <Empty>There is only one version, so there is nothing to compare.</Empty>
      )}
    </div>
  );
}
