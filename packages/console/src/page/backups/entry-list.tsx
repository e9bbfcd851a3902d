import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { type Bytes, noBytes } from '../gateway/bytes.ts';
import { keyText } from '../gateway/visible-text.ts';
import { Empty, Loading, Problem } from '../parts/parts.tsx';
import { useResponse } from '../shell/use-response.ts';
import { mayWriteKey, mayWriteSome } from '../users/own-rights.ts';
import { Difference } from '../values/difference.tsx';
import { ValueView } from '../values/value-view.tsx';
import { compareKey, type PastKey, type Point } from './backups.ts';

interface EntryListProps {
  readonly point: Point;
  readonly entries: readonly PastKey[];
  /** The ticked keys, by their text. */
  readonly picked: ReadonlyMap<string, Bytes>;
  readonly onPick: (picked: ReadonlyMap<string, Bytes>) => void;
}

/** Lists keys of a recovery point. Each can be opened, and ticked to be recovered. */
export function EntryList({ point, entries, picked, onPick }: EntryListProps) {
  // A key that was created since has no earlier state.
  const isRecoverable = ({ key, kind }: PastKey) => kind !== 'created' && mayWriteKey(key);
  const recoverable = entries.filter(isRecoverable);
  const hasAll = recoverable.length > 0 && recoverable.every(({ key }) => picked.has(keyText(key)));
  const toggle = ({ key }: PastKey) => {
    const next = new Map(picked);
    if (!next.delete(keyText(key))) next.set(keyText(key), key);
    onPick(next);
  };
  return (
    <>
      {recoverable.length > 0 && (
        <label class="inline pick-all">
          <input
            type="checkbox"
            checked={hasAll}
            onChange={() => onPick(new Map(hasAll ? [] : recoverable.map(({ key }) => [keyText(key), key])))}
          />
          Select all
        </label>
      )}
      <ul class="events backup-entries">
        {entries.map((entry) => (
          <EntryRow key={keyText(entry.key)} entry={entry} point={point}>
            {mayWriteSome() && (
              <input
                type="checkbox"
                aria-label={`Recover ${keyText(entry.key)}`}
                disabled={!isRecoverable(entry)}
                checked={picked.has(keyText(entry.key))}
                onChange={() => toggle(entry)}
              />
            )}
          </EntryRow>
        ))}
      </ul>
    </>
  );
}

interface EntryRowProps {
  readonly entry: PastKey;
  readonly point: Point;
  /** The checkbox. */
  readonly children: ComponentChildren;
}

function EntryRow({ entry: { key, kind }, point, children }: EntryRowProps) {
  const [isOpen, setOpen] = useState(false);
  return (
    <li>
      <div class="backup-entry">
        {children}
        <button type="button" class="event" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {kind && <span class={`kind ${kind}`}>{kind}</span>}
          <span class="event-name">{keyText(key)}</span>
        </button>
      </div>
      {isOpen && (
        <div class="event-detail">
          <KeyAtPoint point={point} name={key} />
        </div>
      )}
    </li>
  );
}

/** Shows the value that a key had, or what has changed since. */
function KeyAtPoint({ point, name }: { readonly point: Point; readonly name: Bytes }) {
  const { value: found, error, reload } = useResponse((signal) => compareKey(point, name, signal), []);
  if (error) return <Problem error={error} onRetry={reload} />;
  if (found === undefined) return <Loading what="the value" />;
  const { before, after } = found;
  const fileName = keyText(name).split('/').at(-1) || 'value';
  if (before === after)
    return before ? <ValueView value={before.value} fileName={fileName} /> : <Empty>The key did not exist.</Empty>;
  return (
    <>
      {after === undefined && <p class="muted">Deleted since. Its value was:</p>}
      {after === undefined && before ? (
        <ValueView value={before.value} fileName={fileName} />
      ) : (
        <Difference before={before?.value ?? noBytes} after={after?.value ?? noBytes} />
      )}
    </>
  );
}
