import { expect, it, onTestFinished, vi } from 'vitest';
import { parseTime } from './parse-time.ts';

const now = Date.UTC(2027, 0, 5, 14, 7);

it.each([
  ['5 minutes ago', now - 300_000],
  ['1 hour ago', now - 3_600_000],
  ['30s ago', now - 30_000],
  ['30 secs ago', now - 30_000],
  ['1 min ago', now - 60_000],
  ['2 hrs ago', now - 7_200_000],
  ['2 days ago', now - 172_800_000],
  ['2027-01-05T14:02:30Z', Date.UTC(2027, 0, 5, 14, 2, 30)],
  ['2027-01-05 14:02+01:00', Date.UTC(2027, 0, 5, 13, 2)],
  ['2027-01-05T14:02', new Date(2027, 0, 5, 14, 2).getTime()],
])('%s', (text, ms) => {
  expect(parseTime(text, now)).toBe(ms);
});

it.each([
  '',
  'yesterday',
  '14:02',
  '5 minutes',
  '2027-13-05T14:02',
  '2027-02-30T14:02',
  '5 months ago',
  '5 mo ago',
  '5 minuts ago',
])('not "%s"', (text) => {
  expect(() => parseTime(text, now)).toThrow('is not a moment');
});

it.each([
  ['2027-10-31T02:30', "occurs twice in this machine's time zone: write 2027-10-31T00:30:00Z or 2027-10-31T01:30:00Z"],
  ['2027-03-28 02:30', 'does not occur'],
])('%s is refused in Berlin, with the choices', (text, message) => {
  vi.stubEnv('TZ', 'Europe/Berlin');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(() => parseTime(text, now)).toThrow(message);
  expect(parseTime('2027-10-31T03:00', now)).toBe(Date.UTC(2027, 9, 31, 2));
  expect(parseTime('2027-10-31T02:30+02:00', now)).toBe(Date.UTC(2027, 9, 31, 0, 30));
});
