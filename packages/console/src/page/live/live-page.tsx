import { isKubernetesObject } from '@quorate/kubernetes-objects';
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { noBytes, prefixEnd } from '../gateway/bytes.ts';
import { isAborted } from '../gateway/call.ts';
import { keyText } from '../gateway/visible-text.ts';
import { type WatchEvent, watch } from '../gateway/watch.ts';
import { formatBytes, formatCount, formatTime, plural } from '../parts/format.ts';
import { Empty, Loading, Problem } from '../parts/parts.tsx';
import { addressOf, keyFromAddress, keyToAddress, place } from '../shell/location.ts';
import { ownRights } from '../users/own-rights.ts';
import { describeRange } from '../users/permissions.ts';
import { ReadableLinks } from '../users/readable-links.tsx';
import { isPrefix, type KeyRange, rangeFor, searchFor } from '../users/readable-ranges.ts';
import { describeValue } from '../values/describe-value.ts';
import { Difference } from '../values/difference.tsx';

/** Maximum number of events to keep. It is more than anyone reads, and limits memory however fast events arrive. */
const eventsMax = 500;

/** Maximum total size of their values. */
const eventBytesMax = 20 * 1024 * 1024;

/** Minimum time between updates of the list, in milliseconds. */
const drawMs = 200;

/** Pause before a broken watch is reopened, in milliseconds. */
const retryMs = 2_000;

interface LiveEvent extends WatchEvent {
  /** Sequence number of the event since the page was opened. */
  readonly number: number;
  readonly time: Date;
}

type Kind = 'created' | 'changed' | 'deleted';

function kindOf({ isDelete, keyValue }: WatchEvent): Kind {
  if (isDelete) return 'deleted';
  return keyValue.version === 1 ? 'created' : 'changed';
}

/** Everything, unless the address or the user's permissions say otherwise. */
const allKeys: KeyRange = { key: noBytes, end: prefixEnd(noBytes) };

/** The range in the address: the prefix `in`, or the keys from `in` to before `to`. */
function rangeInAddress({ in: from, to }: Readonly<Record<string, string>>): KeyRange | undefined {
  if (from === undefined) return undefined;
  const key = keyFromAddress(from);
  return { key, end: to === undefined ? prefixEnd(key) : keyFromAddress(to) };
}

/** An empty prefix stays in the address, so that it means all keys for every user. */
function addressFor(range: KeyRange): string {
  const { key, end } = range;
  return addressOf('live', { in: keyToAddress(key), to: isPrefix(range) ? undefined : keyToAddress(end) });
}

function whereIn(range: KeyRange): string {
  if (range.key.length === 0) return '';
  return isPrefix(range) ? ` below ${keyText(range.key)}` : ` (${describeRange(range)})`;
}

/** Shows changes as they happen. Users with few rights start with the first keys that they may read. */
export function LivePage() {
  if (ownRights.value === undefined) return <Loading what="your permissions" />;
  const ranges = ownRights.value.readable;
  const range = rangeInAddress(place.value.parameters) ?? ranges?.[0] ?? allKeys;
  const limits = ranges && <ReadableLinks ranges={ranges} addressFor={addressFor} />;
  if (ranges?.length !== 0) return <Changes range={range}>{limits}</Changes>;
  return (
    <>
      <h1>Live</h1>
      {limits}
    </>
  );
}

/** Shows changes in a range as they happen. */
function Changes({ range, children }: { readonly range: KeyRange; readonly children: ComponentChildren }) {
  const [isPaused, setPaused] = useState(false);
  const [text, setText] = useState('');
  const [kinds, setKinds] = useState<ReadonlySet<Kind>>(new Set(['created', 'changed', 'deleted']));
  const { events, total, error, isWatching, clear } = useEvents(range, isPaused);
  const shown = useMemo(
    () => events.filter((event) => kinds.has(kindOf(event)) && keyText(event.keyValue.key).includes(text)),
    [events, kinds, text],
  );
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const typed = String(new FormData(event.currentTarget as HTMLFormElement).get('range'));
    window.location.hash = addressFor(rangeFor(typed));
  };
  const toggle = (kind: Kind) => {
    const next = new Set(kinds);
    if (!next.delete(kind)) next.add(kind);
    setKinds(next);
  };
  return (
    <>
      <form class="toolbar" onSubmit={submit} key={searchFor(range)}>
        <h1>Live</h1>
        <input
          name="range"
          type="search"
          aria-label="Watch keys that begin with"
          placeholder="Watch keys that begin with…"
          defaultValue={searchFor(range)}
          spellcheck={false}
          autocapitalize="none"
          autocomplete="off"
        />
        <button type="submit">Watch</button>
        <button type="button" aria-pressed={isPaused} onClick={() => setPaused(!isPaused)}>
          {isPaused ? 'Resume' : 'Pause'}
        </button>
        <button type="button" class="quiet" onClick={clear}>
          Clear
        </button>
      </form>
      {children}
      <div class="toolbar">
        <input
          type="search"
          aria-label="Show only keys that contain"
          placeholder="Show only keys that contain…"
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
          spellcheck={false}
        />
        {(['created', 'changed', 'deleted'] as const).map((kind) => (
          <label key={kind} class="inline">
            <input type="checkbox" checked={kinds.has(kind)} onChange={() => toggle(kind)} />
            {kind}
          </label>
        ))}
        <span class="muted" role="status">
          {isPaused ? 'Paused; no changes are lost. ' : ''}
          {plural(total, 'event')}
        </span>
      </div>
      {error && <Problem error={error} />}
      {shown.length === 0 ? (
        <Empty>
          {events.length === 0 && !isWatching && !isPaused && 'Connecting…'}
          {events.length === 0 &&
            (isWatching || isPaused) &&
            `Waiting for changes${whereIn(range)}. They appear here as they happen.`}
          {events.length > 0 && 'No events match the filter.'}
        </Empty>
      ) : (
        <ol class="events">
          {shown.map((event) => (
            <EventRow key={event.number} event={event} />
          ))}
        </ol>
      )}
    </>
  );
}

/** Watches a range. After an interruption or a pause, it continues from the revision where it stopped. */
function useEvents(range: KeyRange, isPaused: boolean) {
  const [events, setEvents] = useState<readonly LiveEvent[]>([]);
  const [total, setTotal] = useState(0);
  const [error, setError] = useState<Error>();
  const [isWatching, setWatching] = useState(false);
  /** The revision to continue from; 0 to start with the next change. */
  const next = useRef(0);
  const count = useRef(0);
  const question = searchFor(range);
  useEffect(() => {
    next.current = 0;
    setEvents([]);
    setWatching(false);
  }, [question]);
  useEffect(() => {
    if (isPaused) return;
    const ended = new AbortController();
    let waiting: LiveEvent[] = [];
    const draw = window.setInterval(() => {
      if (waiting.length === 0) return;
      const arrived = waiting.reverse();
      waiting = [];
      setTotal(count.current);
      setEvents((before) => bounded([...arrived, ...before]));
    }, drawMs);
    const follow = async () => {
      while (!ended.signal.aborted) {
        try {
          const query = { ...range, startRevision: next.current, withPrevious: true };
          for await (const response of watch(query, ended.signal)) {
            setError(undefined);
            setWatching(true);
            if (response.compactRevision !== undefined) {
              next.current = response.compactRevision;
              setError(
                new Error(`Changes before revision ${response.compactRevision} were compacted away in the meantime.`),
              );
              break;
            }
            const last = response.events.at(-1);
            // The response that confirms the watch contains the latest revision, even if older events are still to
            // come.
            if (last !== undefined) next.current = last.keyValue.modRevision + 1;
            else if (next.current === 0) next.current = response.revision + 1;
            const time = new Date();
            for (const event of response.events) waiting.push({ ...event, number: count.current++, time });
            if (waiting.length > 2 * eventsMax) waiting = waiting.slice(-eventsMax);
          }
        } catch (reason) {
          if (isAborted(ended.signal)) return;
          setError(reason as Error);
        }
        setWatching(false);
        await new Promise((resolve) => setTimeout(resolve, retryMs));
      }
    };
    void follow();
    return () => {
      ended.abort();
      window.clearInterval(draw);
      // Show the events that have already arrived, so that a pause does not lose them.
      const arrived = waiting.reverse();
      if (arrived.length > 0) setEvents((before) => bounded([...arrived, ...before]));
    };
  }, [question, isPaused]);
  return { events, total, error, isWatching, clear: () => setEvents([]) };
}

function bounded(events: readonly LiveEvent[]): readonly LiveEvent[] {
  let bytes = 0;
  const kept = events.findIndex(({ keyValue, previous }) => {
    bytes += keyValue.value.length + (previous?.value.length ?? 0);
    return bytes > eventBytesMax;
  });
  return events.slice(0, Math.min(kept < 0 ? eventsMax : Math.max(kept, 1), eventsMax));
}

function EventRow({ event }: { readonly event: LiveEvent }) {
  const [isOpen, setOpen] = useState(false);
  const { keyValue, previous, time } = event;
  const kind = kindOf(event);
  return (
    <li>
      <button type="button" class="event" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <time class="muted">{formatTime(time)}</time>
        <span class={`kind ${kind}`}>{kind}</span>
        <span class="event-name">{keyText(keyValue.key)}</span>
        <span class="event-preview muted">{kind === 'deleted' ? '' : preview(keyValue.value)}</span>
        <span class="muted">{formatCount(keyValue.modRevision)}</span>
      </button>
      {isOpen && (
        <div class="event-detail">
          <p>
            {kind !== 'deleted' && `${formatBytes(keyValue.value.length)}. `}
            <a href={addressOf('keys', { key: keyToAddress(keyValue.key) })}>Open the key</a>
          </p>
          <Difference before={previous?.value ?? noBytes} after={keyValue.value} />
        </div>
      )}
    </li>
  );
}

/** The beginning of a value, on one line. */
function preview(value: Uint8Array): string {
  const { kind, text, title } = describeValue(isKubernetesObject(value) ? value : value.subarray(0, 200));
  return title ?? (kind === 'Bytes' ? '(bytes)' : text.replace(/\s+/g, ' ').slice(0, 120));
}
