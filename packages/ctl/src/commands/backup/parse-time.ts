import { timeText } from '@quorate/backup/catalog';
import { doubtOfLocalTime } from '@quorate/browsing/views';
import { badArguments } from '../../ctl-error.ts';

const dayMs = 86_400_000;
const unitMs: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: dayMs, w: 604_800_000 };

/** Months and years have no fixed length. */
const ago = /^(\d+) ?(s(?:ec(?:ond)?s?)?|m(?:in(?:ute)?s?)?|h(?:(?:ou)?rs?)?|d(?:ays?)?|w(?:eeks?)?) ago$/i;

/** Parses a time, such as `2027-01-05T14:02` in the machine's time zone, or `5 minutes ago`. */
export function parseTime(text: string, nowMs: number): number {
  const [, count, unit = ''] = ago.exec(text.trim()) ?? [];
  if (count !== undefined) return nowMs - Number(count) * (unitMs[unit.charAt(0).toLowerCase()] ?? 0);
  const [, year, month, day] = /^(\d{4})-(\d\d)-(\d\d)/.exec(text.trim()) ?? [];
  const isDay = new Date(Date.UTC(Number(year), Number(month) - 1, Number(day))).getUTCDate() === Number(day);
  const ms = isDay && /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d/.test(text.trim()) ? Date.parse(text.trim()) : Number.NaN;
  if (!Number.isNaN(ms)) return requireUnique(text.trim(), ms);
  throw badArguments(`"${text}" is not a moment: write 2027-01-05T14:02, 2027-01-05T14:02:30Z or "5 minutes ago"`);
}

function requireUnique(text: string, ms: number): number {
  const doubt = /^[\d-]{10}[T ][\d:.]+$/.test(text) ? doubtOfLocalTime(text) : undefined;
  if (doubt === undefined) return ms;
  const choices = doubt.choicesMs.map(timeText).join(' or ');
  throw badArguments(`"${text}" ${doubt.problem} in this machine's time zone: write ${choices}`);
}
