import { useState } from 'preact/hooks';
import type { ChartName } from '../../measurements/measurement.ts';
import { nameText } from '../gateway/visible-text.ts';
import { formatTime } from '../parts/format.ts';
import { axisTop } from './axis-top.ts';
import { linePaths } from './line-paths.ts';
import type { Moment } from './moments.ts';

export interface ChartProps {
  readonly title: string;
  readonly name: ChartName;
  readonly moments: readonly Moment[];
  /** Ids and names of the members. Their order determines the colours. */
  readonly members: readonly { readonly id: string; readonly name: string }[];
  readonly format: (value: number) => string;
  /** The step between the units of the values: 1024 for bytes. */
  readonly unit?: number;
}

const width = 300;
const height = 80;
/** Minimum time span of a chart in milliseconds, so that the first values do not jump around. */
const spanMsMin = 60_000;

/**
 * Shows one line per member. The newest values are in the legend. Pointing at the chart shows
 * earlier ones.
 */
export function Chart({ title, name, moments, members, format, unit }: ChartProps) {
  const [pointedAt, setPointedAt] = useState<number>();
  const lastMs = moments.at(-1)?.timeMs ?? 0;
  const spanMs = Math.max(spanMsMin, lastMs - (moments[0]?.timeMs ?? 0));
  const values = moments.flatMap(({ points }) => members.map(({ id }) => points.get(id)?.[name] ?? 0));
  const top = axisTop(Math.max(0, ...values), unit);
  const x = (timeMs: number) => width - ((lastMs - timeMs) / spanMs) * width;
  const placeOf = (timeMs: number, value: number) =>
    `${x(timeMs).toFixed(1)} ${(height - (value / top) * height).toFixed(1)}`;
  const shown = pointedAt === undefined ? moments.at(-1) : moments[pointedAt];
  const pointAt = (event: PointerEvent) => {
    const box = (event.currentTarget as Element).getBoundingClientRect();
    const wanted = lastMs - (1 - (event.clientX - box.left) / box.width) * spanMs;
    const distances = moments.map(({ timeMs }) => Math.abs(timeMs - wanted));
    setPointedAt(distances.indexOf(Math.min(...distances)));
  };
  return (
    <figure class="chart">
      <figcaption>
        <h3>{title}</h3>
        {pointedAt !== undefined && shown && <span class="muted">{formatTime(new Date(shown.timeMs))}</span>}
      </figcaption>
      <div class="plot">
        <div class="axis values">
          {[top, top / 2, 0].map((value) => (
            <span key={value}>{value === 0 ? '0' : format(value).replace('.0', '')}</span>
          ))}
        </div>
        <svg
          viewBox={`0 0 ${width} ${height}`}
          preserveAspectRatio="none"
          aria-hidden="true"
          onPointerMove={pointAt}
          onPointerLeave={() => setPointedAt(undefined)}
        >
          <path class="grid" d={`M0 0H${width}M0 ${height / 2}H${width}`} />
          {members.map(({ id }, index) => {
            const { solid, dashed } = linePaths(moments, id, name, placeOf);
            return (
              <g key={id} class={`line-${index % 5}`}>
                <path class="line" d={solid} />
                {dashed && <path class="paused" d={dashed} />}
              </g>
            );
          })}
          {pointedAt !== undefined && shown && <path class="cursor" d={`M${x(shown.timeMs)} 0V${height}`} />}
        </svg>
        <div class="axis times">
          {moments.length > 0 &&
            [1, 0.5, 0].map((share) => <span key={share}>{timeText(lastMs - share * spanMs, spanMs)}</span>)}
        </div>
      </div>
      <ul class="legend">
        {members.map(({ id, name: memberName }, index) => {
          const value = shown?.points.get(id)?.[name];
          return (
            <li key={id}>
              <span class={`swatch line-${index % 5}`} />
              {nameText(memberName)} <b>{value === undefined ? '–' : format(value)}</b>
            </li>
          );
        })}
      </ul>
    </figure>
  );
}

/** Seconds matter only while the chart is short. */
function timeText(timeMs: number, spanMs: number): string {
  return formatTime(new Date(timeMs)).slice(0, spanMs < 5 * spanMsMin ? 8 : 5);
}
