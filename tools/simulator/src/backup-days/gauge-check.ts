import { Violation } from '../checks/violation.ts';
import type { BackedUpCluster } from './backed-up-cluster.ts';
import type { BackupProcess } from './backed-up-member.ts';
import { hourMs, periodMs } from './calendar.ts';
import type { Promised } from './restore-check.ts';
import type { World } from './world.ts';

/** The writer notices a change within this many milliseconds. */
const noticeMs = 2000;
/** By how much two clusters may differ in the time that their writers have run, in milliseconds. */
const keepSlackMs = 2 * hourMs;

/** The window with the newest entry of a cluster that the listing promises. */
export function newestOf(all: readonly Promised[], { model }: BackedUpCluster): Promised | undefined {
  const shared = all.map((each) => ({ ...each, last: Math.min(each.last, each.model.lastSharedWith(model)) }));
  return shared.filter(({ first, last }) => first <= last).sort((a, b) => b.last - a.last)[0];
}

/** Damage is known from the next listing on. Until a new leader has one, it goes by what the last one knew. */
export function knowsTarget({ target }: World, { listedMs, electedMs, writer }: BackupProcess): boolean {
  const hasListed = listedMs >= electedMs && writer.status.sizeBytes > 0;
  return target.damagedMs === Number.NEGATIVE_INFINITY || (listedMs > target.damagedMs && hasListed);
}

/** Checks that the leader's gauges promise no more than the listing. Throws a Violation. */
export function checkGauge(world: World, cluster: BackedUpCluster, all: readonly Promised[]): void {
  const { model, leader } = cluster;
  const { calendar, target, nowMs } = world;
  const process = leader?.process;
  if (process === undefined || !knowsTarget(world, process)) return;
  const { isWriting, missingMs, savedMs, savedRevision } = process.writer.status;
  const reach = newestOf(all, cluster)?.last ?? -1;
  const fail = (detail: string) => new Violation('the gauge is true', `${leader?.name} ${detail}; entry ${reach} is`);
  if (savedRevision !== undefined && savedRevision > (model.entries[reach]?.revision ?? 0)) {
    throw fail(`says that revision ${savedRevision} is saved`);
  }
  const savedTimes = savedMs === undefined ? [] : calendar.trueTimesOf(savedMs, noticeMs);
  if (savedTimes.length > 0 && savedTimes.every((trueMs) => model.indexAt(trueMs - noticeMs) > reach)) {
    throw fail(`says that all up to ${savedTimes.join(' or ')} is saved`);
  }
  const unsavedMs = model.entries[reach + 1]?.atMs ?? nowMs;
  // A follower knows the times of single changes for a period. It counts from before them until it reaches the target.
  const knownMs = Math.max(process.startedMs, isWriting ? process.electedMs - periodMs : 0);
  // If damage has left no recovery point, the gauge counts from the listing that showed it.
  const damagedMs = reach < 0 && target.damagedMs >= model.at(0).atMs ? process.listedMs : target.damagedMs;
  const ageMs = nowMs - Math.max(unsavedMs, knownMs, damagedMs);
  const slackMs = noticeMs + (calendar.wasCalm(nowMs - ageMs, nowMs - ageMs) ? periodMs : 0);
  if (missingMs < ageMs - slackMs) throw fail(`says that ${missingMs} ms are missing, not ${ageMs}`);
}

/** Checks that what was promised stays so for `keepMs`, whatever the clock shows, unless it is damaged or evicted. */
export class RetentionCheck {
  readonly #world: World;
  #earlier: { readonly timeline: string; readonly index: number; readonly atMs: number; readonly seenMs: number }[] =
    [];

  constructor(world: World) {
    this.#world = world;
  }

  check(all: readonly Promised[]): void {
    const { schedule, target, nowMs } = this.#world;
    if (schedule.sizeBytesMax !== undefined) return;
    const keptFromMs = nowMs - schedule.keepMs + keepSlackMs;
    this.#earlier = this.#earlier.filter(({ atMs, seenMs }) => atMs > keptFromMs && seenMs > target.damagedMs);
    for (const { timeline, index, atMs } of this.#earlier) {
      const windows = all.filter((each) => each.timeline === timeline);
      if (windows.some(({ first, last, isForked }) => isForked || (first <= index && index <= last))) continue;
      throw new Violation('nothing expires early', `entry ${index} of ${timeline} is gone after ${nowMs - atMs} ms`);
    }
    for (const { timeline, model, last } of all.filter(({ isForked }) => !isForked)) {
      this.#earlier.push({ timeline, index: last, atMs: model.at(last).atMs, seenMs: nowMs });
    }
  }
}
