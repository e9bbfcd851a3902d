import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  type DatabaseEvent,
  databaseAfter,
  databaseStatusOf,
  type LogEvent,
  logAfter,
  logStatusOf,
} from './statuses.ts';

const logAfterAll = (...events: LogEvent[]) => events.reduce(logAfter, logStatusOf({}));
const databaseAfterAll = (...events: DatabaseEvent[]) => events.reduce(databaseAfter, databaseStatusOf({}));
const doubted = { kind: 'doubted', doubt: 'copied' } as const;
const copied = { kind: 'copied', copy: { revision: 2 } } as const;
const outvoted = { kind: 'outvoted', wrong: { problem: 'it differs', trusted: ['2', '3'] } } as const;

it('filling a new log does not end a doubt, and catching up does', () => {
  expect(logAfterAll({ kind: 'found-unused' }, { kind: 'filled' }).name).toBe('normal');
  expect(logAfterAll({ kind: 'found-unused' }, doubted, { kind: 'filled' }).name).toBe('recovering');
  expect(logAfterAll({ kind: 'shown-outdated', acknowledged: 7 }, doubted)).toMatchObject({ name: 'outdated' });
  expect(logAfterAll({ kind: 'shown-outdated', acknowledged: 7 }, { kind: 'caught-up' })).toEqual({ name: 'normal' });
});

it('a log catches up only after a doubt, and a new one only once it is filled', () => {
  expect(() => logAfterAll({ kind: 'caught-up' })).toThrow('caught-up does not lead from normal');
  expect(() => logAfterAll({ kind: 'found-unused' }, doubted, { kind: 'caught-up' })).toThrow('from recovering to new');
});

it('an outvoted database stays so until the copy is in its place, and the copy is its own once confirmed', () => {
  expect(databaseAfterAll(outvoted, copied).name).toBe('outvoted');
  expect(databaseAfterAll(outvoted, copied, { kind: 'cleared' }).name).toBe('copy');
  expect(databaseAfterAll(outvoted, copied, { kind: 'cleared' }, { kind: 'confirmed' })).toEqual({ name: 'own' });
});

it('only a copy is confirmed, and only a majority outvotes', () => {
  expect(() => databaseAfterAll({ kind: 'confirmed' })).toThrow('confirmed does not lead from own');
  expect(() => databaseAfterAll({ ...outvoted, wrong: { problem: '', trusted: [] } })).toThrow('from own to wrong');
});

const page = readFileSync(new URL('../../../../docs/recovery.md', import.meta.url), 'utf8');

/** The cells of the page's row for an event. */
function documented(kind: string): string[] {
  const row = page.split('\n').findLast((line) => line.startsWith(`| \`${kind}\` |`)) ?? '';
  const cells = row.split('|').slice(3, -1);
  return cells.map((cell) => cell.replaceAll('`', '').trim());
}

/** For each status, the names of those that the event leads to from any of its examples. */
function actual<Status extends { name: string }>(statuses: Status[][], after: (before: Status) => Status): string[] {
  const namesAfter = (before: Status) => {
    try {
      return [after(before).name];
    } catch {
      return [];
    }
  };
  return statuses.map((examples) => [...new Set(examples.flatMap(namesAfter))].join(', '));
}

it.each<LogEvent>([
  { kind: 'found-unused' },
  doubted,
  { kind: 'shown-outdated', acknowledged: 7 },
  { kind: 'filled' },
  { kind: 'caught-up' },
])('the page on recovery shows where $kind leads a log', (event) => {
  const notes = [{ isNew: true }, {}, { doubt: 'copied' }, { doubt: 'copied', acknowledged: 7 }] as const;
  const statuses = notes.map((each) => [logStatusOf(each)]);
  expect(documented(event.kind)).toEqual(actual(statuses, (before) => logAfter(before, event)));
});

const foundWrong = { kind: 'found-wrong', wrong: { problem: 'it contradicts itself', trusted: [] } } as const;

it.each<DatabaseEvent>([copied, { kind: 'confirmed' }, foundWrong, outvoted, { kind: 'cleared' }])(
  'the page on recovery shows where $kind leads a database',
  (event) => {
    const statuses = [
      [databaseAfterAll()],
      [databaseAfterAll(copied)],
      ...[foundWrong, outvoted].map((cause) => [databaseAfterAll(cause), databaseAfterAll(cause, copied)]),
    ];
    expect(documented(event.kind)).toEqual(actual(statuses, (before) => databaseAfter(before, event)));
  },
);
