import { expect, it, onTestFinished } from 'vitest';
import { RepairingCluster, stoppedFollower } from '../testdata/repairing-cluster.ts';
import { type Action, type Decision, decide, type Findings, findings, rules } from './decide.ts';

const names = Object.keys(findings) as (keyof Findings)[];
const all = names.reduce<object[]>(
  (partial, name) => partial.flatMap((found) => findings[name].map((value) => ({ ...found, [name]: value }))),
  [{}],
) as Findings[];
const decided = all.map((found) => ({ found, rule: decide(found) }));

/** Expects that whatever leads to one of these actions meets one of the conditions. */
function expectOnlyIf(actions: readonly Action[], ...anyOf: ((found: Findings) => boolean)[]): void {
  const condition = (found: Findings) => anyOf.some((each) => each(found));
  expect(decided.find(({ found, rule }) => actions.includes(rule.action) && !condition(found))).toBeUndefined();
}

const hasLog = ({ log }: Findings) => !['short', 'damaged', 'none'].includes(log);
const isEmpty = ({ log, database }: Findings) => log === 'none' && database === 'none';

it('every combination has an outcome, and every rule decides one', () => {
  expect(new Set(decided.map(({ rule }) => rule))).toEqual(new Set(rules));
});

it('a member votes freely only with an intact log and database', () => {
  expectOnlyIf(['start'], ({ log, database }) => log === 'intact' && database === 'intact');
  expectOnlyIf(['start-with-doubt'], ({ database }) => database === 'intact' || database === 'none');
});

it('a member keeps its id only with its log, and no other database hides a loss', () => {
  expectOnlyIf(['start', 'start-with-doubt', 'fetch', 'install', 'install-with-doubt'], hasLog);
  expectOnlyIf(['replay', 'adopt'], (found) => hasLog(found) && ['behind', 'ahead'].includes(found.database));
  expectOnlyIf(['install'], ({ database }) => database === 'intact' || database === 'damaged');
  expectOnlyIf(['fetch'], ({ database, repair }) => repair === 'on' && !['intact', 'foreign'].includes(database));
  expectOnlyIf(['fetch'], ({ database, mount }) => database !== 'missing' || mount === 'present');
});

it('a new log is never created over files, and under --auto-replace only with an unused id', () => {
  expectOnlyIf(['bootstrap'], ({ log, replace }) => log === 'none' && replace === 'off');
  expectOnlyIf(
    ['join'],
    (found) => isEmpty(found) && ['founding', 'added', 'unused', 'successor'].includes(found.peers),
  );
  expectOnlyIf(['join'], ({ peers, past }) => peers !== 'added' || past === 'none');
  expectOnlyIf(['join'], ({ peers, past }) => peers !== 'founding' || past !== 'has-run');
  expectOnlyIf(['join'], ({ peers, past, replace }) => peers !== 'founding' || past === 'none' || replace === 'off');
});

it('a member gives up its id and its files only with the flag, a quorum of the others and its disk', () => {
  const isLost = (found: Findings) => found.replace === 'on' && (!hasLog(found) || found.log === 'outdated');
  // A founder's log holds nothing.
  const isSpent = ({ past, replace }: Findings) => past === 'founded' || (past === 'removed' && replace === 'on');
  // Only these two actions can lead to the report of a successor.
  const neverAsks = (found: Findings) =>
    !['ask', 'find-successor'].includes(decide({ ...found, peers: 'unasked' }).action);
  expectOnlyIf(['replace', 'ask'], isLost);
  expectOnlyIf(['find-successor'], isSpent);
  expectOnlyIf(['set-aside'], isLost, isSpent, neverAsks);
  expectOnlyIf(['replace'], ({ replace }) => replace === 'on');
  expectOnlyIf(['replace'], ({ mount }) => mount === 'present');
  expectOnlyIf(
    ['replace'],
    ({ peers, past }) => /^(un)?used$/.test(peers) || (peers === 'unlisted' && past === 'replacing'),
  );
  expectOnlyIf(['set-aside'], ({ peers }) => peers === 'successor');
});

it('--auto-replace stops no member that could run without it', () => {
  expectOnlyIf(['stop'], (found) => {
    const isUnderWay = found.past === 'replacing' || found.mount === 'unproven';
    return (
      found.replace === 'off' || !hasLog(found) || isUnderWay || decide({ ...found, replace: 'off' }).action === 'stop'
    );
  });
});

/** Starts a member whose files are intact, with one more row on top of the table. */
async function startWith(...rows: readonly Omit<Decision, 'reason'>[]) {
  const follower = await stoppedFollower(await RepairingCluster.started(3));
  const table = rules as Decision[];
  table.unshift(...rows.map((row) => ({ ...row, reason: 'the new row says so' })));
  onTestFinished(() => void table.splice(0, rows.length));
  await follower.start();
  return follower.member.databaseNotes;
}

it('a new row takes effect by itself: one that doubts', async () => {
  expect((await startWith({ when: {}, action: 'start-with-doubt' })).log.name).toBe('recovering');
});

it('a new row takes effect by itself: one that fetches', async () => {
  expect((await startWith({ when: { past: ['none'] }, action: 'fetch' })).database.name).toBe('copy');
});

it('a new row takes effect by itself: one that stops', async () => {
  await expect(startWith({ when: {}, action: 'stop' })).rejects.toThrow('The member stops: the new row says so');
});
