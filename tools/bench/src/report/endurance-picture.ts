import type { Course, EnduranceSample } from '../scenarios/measure-endurance.ts';
import type { SideName } from '../servers/server-program.ts';
import { colours, margin, svgDocument, text, titleHeight, width } from './picture.ts';

const [left, right] = [margin + 44, width - margin];
const plotHeight = 130;
/** With its title above, and the minutes below. */
const panelHeight = plotHeight + 62;

interface Panel {
  readonly title: string;
  /** One for each line of a server. */
  readonly values: (sample: EnduranceSample) => readonly (number | undefined)[];
  readonly isLogarithmic?: boolean;
}

const panels: readonly Panel[] = [
  { title: 'anonymous memory of each member, MB', values: ({ memoryMB }) => memoryMB },
  { title: 'open descriptors', values: ({ descriptors }) => descriptors },
  { title: 'data directory, MB', values: ({ diskMB }) => diskMB },
  { title: 'p99 of writes and consistent reads, ms', values: ({ p99Ms }) => [p99Ms], isLogarithmic: true },
];

/** The events that are marked. Lists are too many. */
const marks: Readonly<Record<string, string>> = { compaction: '▾', snapshot: '●', certificates: '◆', restart: '✕' };

type Courses = Readonly<Record<SideName, Course>>;

/** Draws what the members of both servers used over time, as a standalone SVG. */
export function drawEndurance(title: string, subtitle: string, courses: Courses): string {
  const endSeconds = Math.max(...Object.values(courses).map(({ samples }) => samples.at(-1)?.seconds ?? 0));
  const xOf = (seconds: number) => left + (seconds / endSeconds) * (right - left);
  const minutes = ticksUpTo(endSeconds / 60, 12).filter((minute) => minute * 60 <= endSeconds);
  const parts = panels.flatMap((panel, index) => {
    const top = titleHeight + index * panelHeight + 30;
    return [
      text(margin, top - 14, panel.title, 'panel'),
      ...minutes.map((minute) => text(xOf(minute * 60), top + plotHeight + 16, `${minute}`, 'small middle')),
      ...drawPanel(panel, courses, top, xOf),
    ];
  });
  const y = titleHeight + panels.length * panelHeight + 6;
  for (const { seconds, name } of courses.quorate.events) {
    if (marks[name]) parts.push(text(xOf(seconds), y, marks[name], 'small middle'));
  }
  const key = Object.entries(marks).map(([name, mark]) => `${mark} ${name}`);
  parts.push(text(left, y + 22, `minutes; Quorate’s steps: ${key.join(', ')}`, 'small'));
  return svgDocument(title, subtitle, y + 22, parts);
}

function drawPanel(panel: Panel, courses: Courses, top: number, xOf: (seconds: number) => number): string[] {
  const all = Object.values(courses).flatMap(({ samples }) => samples.flatMap(panel.values));
  const most = Math.max(2, ...all.map((value) => value ?? 0));
  const ticks = panel.isLogarithmic
    ? Array.from({ length: Math.ceil(Math.log10(most)) + 1 }, (_, power) => 10 ** power)
    : ticksUpTo(most, 5);
  const scale = (value: number) => (panel.isLogarithmic ? Math.log10(Math.max(1, value)) : value);
  const yOf = (value: number) => top + plotHeight * (1 - scale(value) / scale(Math.max(...ticks)));
  const grid = ticks.flatMap((tick) => [
    `<path d="M${left} ${yOf(tick).toFixed(1)}H${right}" stroke="#eee"/>`,
    text(left - 6, Math.round(yOf(tick)) + 4, tick.toLocaleString('en'), 'small end'),
  ]);
  const lines = (['etcd', 'quorate'] as const).flatMap((side) => {
    const points = courses[side].samples.flatMap((sample) =>
      panel.values(sample).flatMap((value, line) => (value ? { line, x: xOf(sample.seconds), y: yOf(value) } : [])),
    );
    return [...Map.groupBy(points, ({ line }) => line).values()].map((ofLine) => {
      const list = ofLine.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' ');
      return `<polyline points="${list}" fill="none" stroke="${colours[side]}" stroke-width="1.5"/>`;
    });
  });
  return [...grid, ...lines];
}

/** Round numbers from 0 to `most` or just above, in at most `stepsMax` steps. */
function ticksUpTo(most: number, stepsMax: number): number[] {
  const unit = 10 ** Math.floor(Math.log10(most / stepsMax));
  const step = unit * ([1, 2, 5].find((times) => times * unit * stepsMax >= most) ?? 10);
  return Array.from({ length: Math.ceil(most / step) + 1 }, (_, index) => Number((index * step).toPrecision(6)));
}
