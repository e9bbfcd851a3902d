import { BackupError, type Catalog, reachableSpans, readCatalogs } from '@quorate/backup';
import { isBefore, pointId, readEnd, shortIdOf, windowsOf } from '@quorate/backup/catalog';
import { mark } from '@quorate/ports';
import type { SeededRandom, VirtualClock } from '@quorate/ports/simulated';
import { type Backups, compressionNow } from '../cluster/backups.ts';
import type { AgreedHistory } from './agreed-history.ts';
import { differenceOf, keyLinesAt, restoreContent } from './restored-content.ts';
import { Violation } from './violation.ts';

/** Recovery points that are restored in each window. */
const restoresPerWindow = 6;

/**
 * Checks that the newest state is backed up, that nothing is missing before it unless members had forgotten it, and
 * that recovery points come back with the keys, users, roles and leases that they had. Throws a Violation.
 */
export async function checkBackups(backups: Backups, history: AgreedHistory, random: SeededRandom): Promise<void> {
  const catalogs = await readCatalogs(backups.target);
  const newest = Math.max(0, ...catalogs.flatMap(reachableSpans).map(({ toRevision }) => toRevision));
  if (newest !== history.lastRevision) {
    throw new Violation('backups are complete', `they reach revision ${newest}, the cluster ${history.lastRevision}`);
  }
  const [needless] = [...backups.timelines].find(([, isNeedless]) => isNeedless) ?? [];
  if (needless !== undefined) throw new Violation('one cluster has one timeline', `${needless} is another one`);
  checkGaps(catalogs, backups.forgottenAt);
  const positions = [...backups.states].map(([step, { revision }]) => ({ revision, step }));
  for (const catalog of catalogs) {
    for (const { from, to } of windowsOf(catalog)) {
      const within = positions.filter((position) => !isBefore(position, from) && !isBefore(to, position));
      for (let count = 0; count < Math.min(restoresPerWindow, within.length); count++) {
        const position = within[random.below(within.length)] ?? to;
        await checkPoint(
          backups,
          history,
          position.step,
          pointId({ ...position, timeline: shortIdOf(catalog.timeline) }),
        );
      }
    }
  }
  for (const catalog of catalogs) await checkTakeovers(backups, history, catalog);
  const lastStep = Math.max(...backups.states.keys());
  await checkPoint(backups, history, lastStep, undefined).catch(async (error: unknown) => {
    const [latest, ...earlier] = catalogs;
    if (latest === undefined || !(error instanceof BackupError && error.code === 'ambiguous')) throw error;
    const last = { revision: newest, step: lastStep };
    const continued = catalogs.find((each) => windowsOf(each).some(({ to }) => !isBefore(to, last))) ?? latest;
    const lackStamps = await Promise.all(earlier.map((each) => lacksStamp(backups, each)));
    if (continued === latest && !lackStamps.includes(true) && !earlier.some(isUnprovable)) throw error;
    // The last window may begin at a later entry, which has no request.
    const step = Math.max(lastStep, windowsOf(continued).at(-1)?.from.step ?? 0);
    const point = pointId({ revision: newest, step, timeline: shortIdOf(continued.timeline) });
    const { compactRevision } = await checkPoint(backups, history, lastStep, point);
    // A writer goes back to an earlier timeline only if neither stamp nor last record proves a later one.
    for (const later of catalogs.slice(0, catalogs.indexOf(continued))) {
      const isCompacted = later.changes.every(({ to }) => to <= compactRevision);
      if (!isCompacted || !(await lacksStamp(backups, later))) throw error;
    }
  });
}

/** A writer may not have seen the changes since the last segment. Its first one must make up for them. */
async function checkTakeovers(backups: Backups, history: AgreedHistory, catalog: Catalog): Promise<void> {
  // Entries without a request have no state of their own.
  const stepAt = (at: Parameters<typeof isBefore>[0]) =>
    [...backups.states].findLast(([step, { revision }]) => !isBefore(at, { revision, step }))?.[0] ?? 0;
  for (const [at, { writer, kind, start, end }] of catalog.changes.entries()) {
    const isRestorable = windowsOf(catalog).some(({ from, to }) => !isBefore(end, from) && !isBefore(to, end));
    if (writer === catalog.changes[at - 1]?.writer || !isRestorable) continue;
    const [before, after] = [start, end].map((position) => backups.states.get(stepAt(position))?.state.join());
    if (kind === 'gap' && at > 0 && before !== after) mark('a writer of backups has missed changes of leases or users');
    // A segment that was split ends at step 0: after the entry that made its last revision, which may revoke a lease.
    const split =
      end.step === 0 ? [...backups.states].find(([, { revision }]) => revision === end.revision) : undefined;
    const point = pointId({ ...end, timeline: shortIdOf(catalog.timeline) });
    await checkPoint(backups, history, split?.[0] ?? stepAt(end), point);
  }
}

/**
 * Whether a timeline ends where a log had no request, or its stamp has left with a member. `timelines` has shown that
 * its last record is gone too.
 */
async function lacksStamp(backups: Backups, catalog: Catalog): Promise<boolean> {
  const { target, unloggedAt, dropsWholeLog, orphaned, droppedIndex } = backups;
  const end = await readEnd(catalog, { target, format: { compression: compressionNow } });
  const stampIndex = end?.summary?.stamp?.index ?? Number.POSITIVE_INFINITY;
  if (orphaned.has(catalog.timeline.id) && stampIndex <= droppedIndex) return true;
  if (end === undefined || end.segment.to <= 1 || !(dropsWholeLog || unloggedAt.has(end.segment.to))) return false;
  return end.summary?.stamp === undefined || end.summary.stamp.isStale === true;
}

/** Base backups with keys, but no stored change: nothing tells the next leader that they are of its own cluster. */
function isUnprovable({ copies, changes }: Catalog): boolean {
  return copies.some(({ revision }) => revision > 1) && changes.every(({ to }) => to <= 1);
}

/** Changes are stored without a gap, whatever is compacted, as long as no member has forgotten anything. */
function checkGaps(catalogs: readonly Catalog[], forgottenAt: readonly number[]): void {
  const untilRevision = Math.min(...forgottenAt);
  const stored = catalogs
    .flatMap(({ changes }) => changes.filter(({ after, to }) => to > after && to <= untilRevision))
    .sort((a, b) => a.after - b.after);
  let reached = stored[0]?.after ?? 0;
  for (const { after, to } of stored) {
    if (after > reached) {
      throw new Violation('a compaction leaves no gap in the backups', `${reached} to ${after} is missing`);
    }
    reached = Math.max(reached, to);
  }
}

/** Restores the state after an entry of the log. Without a point, that is the newest one. */
async function checkPoint(backups: Backups, history: AgreedHistory, index: number, point: string | undefined) {
  const { target, states, forgottenAt } = backups;
  const { revision = 0, state = [] } = states.get(index) ?? {};
  const found = await restoreContent({ target, compression: compressionNow, ...(point ? { point } : {}) });
  const fail = (promise: string, detail: string) => new Violation(promise, `${point ?? 'the newest state'} ${detail}`);
  const wrongKeys = differenceOf(keyLinesAt(history, revision), found.keys);
  if (wrongKeys !== undefined) throw fail('a recovery point has its keys', wrongKeys);
  if (found.missingLeases.length > 0) throw fail('no key outlives its lease', `lacks ${found.missingLeases.join()}`);
  if (!found.hasExactState && (point === undefined || forgottenAt.length === 0)) {
    throw fail('states are exact unless nobody saw them', 'is not');
  }
  const wrongState = found.hasExactState ? differenceOf(state, found.state) : undefined;
  if (wrongState !== undefined) throw fail('a recovery point has its users, roles and leases', wrongState);
  return found;
}

/** Lets time pass on a clock until work on it has ended. */
export async function outcome<T>(work: Promise<T>, clock: VirtualClock): Promise<T> {
  let isOver = false;
  const end = (): void => {
    isOver = true;
  };
  work.then(end, end);
  await clock.runTurns();
  while (!isOver) await clock.advance(10);
  return work;
}
