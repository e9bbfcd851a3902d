import { doubtOfLocalTime } from '@quorate/browsing/views';
import { useState } from 'preact/hooks';
import type { RecoveryWindow } from './backups.ts';
import { sharesOf, toTimeField } from './times-in-spans.ts';

const windows = [
  { label: 'Last hour', ms: 3_600_000 },
  { label: 'Last day', ms: 86_400_000 },
  { label: 'Everything', ms: Number.POSITIVE_INFINITY },
] as const;

interface TimeLineProps {
  /** At least one. */
  readonly spans: readonly RecoveryWindow[];
  /** The chosen time, in milliseconds since 1970; `undefined` if none has been chosen. */
  readonly atMs: number | undefined;
  readonly onChoose: (atMs: number) => void;
}

/** Formats a time with its date: `24 Dec, 13:05:20`. */
export function formatDateTime(timeMs: number): string {
  const date = new Date(timeMs).toLocaleDateString('en-GB', { day: 'numeric', month: 'short' });
  return `${date}, ${new Date(timeMs).toLocaleTimeString('en-GB')}`;
}

/** Shows which times can be restored, and lets the user choose one by dragging or typing. */
export function TimeLine({ spans, atMs, onChoose }: TimeLineProps) {
  const firstMs = spans[0]?.fromMs ?? 0;
  const lastMs = spans.at(-1)?.toMs ?? 0;
  const [windowMs, setWindowMs] = useState<number>(Number.POSITIVE_INFINITY);
  /** The time under the handle while it is being dragged. */
  const [draggedMs, setDraggedMs] = useState<number>();
  /** A typed time that fits no instant or two, until one is chosen. */
  const [doubtful, setDoubtful] = useState<string>();
  const doubt = doubtful === undefined ? undefined : doubtOfLocalTime(doubtful);
  const choose = (chosenMs: number) => {
    setDoubtful(undefined);
    onChoose(chosenMs);
  };
  const useful = windows.filter(({ ms }) => ms === Number.POSITIVE_INFINITY || ms < lastMs - firstMs);
  // A chosen time stays in sight.
  const fromMs = Math.max(firstMs, Math.min(lastMs - windowMs, atMs ?? lastMs));
  const shownMs = draggedMs ?? atMs ?? lastMs;
  return (
    <div class="time-line">
      <div class="toolbar">
        <label class="inline">
          Moment
          <input
            type="datetime-local"
            step={1}
            min={toTimeField(firstMs)}
            max={toTimeField(lastMs)}
            value={doubtful ?? toTimeField(shownMs)}
            onChange={(event) => {
              const { value } = event.currentTarget;
              if (Number.isNaN(Date.parse(value))) return;
              if (doubtOfLocalTime(value) === undefined) choose(Date.parse(value));
              else setDoubtful(value);
            }}
          />
        </label>
        {useful.length > 1 && (
          <fieldset class="segments" aria-label="Time span">
            {useful.map(({ label, ms }) => (
              <button key={label} type="button" aria-pressed={windowMs === ms} onClick={() => setWindowMs(ms)}>
                {label}
              </button>
            ))}
          </fieldset>
        )}
      </div>
      {doubt && (
        <div class="finding warning" role="alert">
          <span>This time {doubt.problem} in your time zone, because the clocks change. Choose</span>
          {doubt.choicesMs.map((each) => (
            <button key={each} type="button" onClick={() => choose(each)}>
              {new Date(each).toLocaleTimeString('en-GB', { timeZoneName: 'shortOffset' })}
            </button>
          ))}
        </div>
      )}
      <div class="track">
        <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
          {sharesOf(spans, fromMs, lastMs).map(({ start, width }) => (
            <rect key={start} x={start} width={Math.max(width, 0.002)} height={1} />
          ))}
        </svg>
        <input
          type="range"
          aria-label="Drag to a moment"
          aria-valuetext={formatDateTime(shownMs)}
          min={fromMs}
          max={lastMs}
          step={1000}
          value={shownMs}
          onInput={(event) => setDraggedMs(Number(event.currentTarget.value))}
          onChange={(event) => {
            setDraggedMs(undefined);
            choose(Number(event.currentTarget.value));
          }}
        />
      </div>
      <div class="ends muted">
        <span>{formatDateTime(fromMs)}</span>
        {spans.length > 1 && <span>Moments in the gaps cannot be restored.</span>}
        <span>{formatDateTime(lastMs)}</span>
      </div>
    </div>
  );
}
