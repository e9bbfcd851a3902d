import { Violation } from '../checks/violation.ts';
import type { BackedUpCluster } from './backed-up-cluster.ts';
import { hourMs, periodMs } from './calendar.ts';
import type { Promised } from './restore-check.ts';
import type { World } from './world.ts';

/** The writer notices a change within this many milliseconds. */
const noticeMs = 2000;
/** By how much two clusters may differ in the time that their writers have run, in milliseconds. */
const keepSlackMs = 2 * hourMs;

/** The window with the newest entry of a cluster that the listing promises. */
export function newestOf(all: readonly Promised[], { model }: BackedUpCluster): Promised | undefined {
  return all.filter((each) => each.model === model).sort((a, b) => b.last - a.last)[0];
}

/** Checks that the leader's gauges promise no more than the listing. Throws a Violation. */
export function checkGauge(world: World, cluster: BackedUpCluster, all: readonly Promised[]): void {
  const { model, leader } = cluster;
  const { calendar, target, nowMs } = world;
  const process = leader?.process;
  // Damage is known from the next listing on.
  if (process === undefined || process.listedMs <= target.damagedMs) return;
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
  // A process cannot know for how long changes have waited before it ran, or before it first reached the target.
  const knownMs =
    isWriting && reach >= 0 ? Math.max(process.startedMs, process.electedMs - periodMs) : process.electedMs;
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
      if (all.some((each) => each.timeline === timeline && each.first <= index && index <= each.last)) continue;
      throw new Violation('nothing expires early', `entry ${index} of ${timeline} is gone after ${nowMs - atMs} ms`);
    }
    for (const { timeline, model, last } of all) {
      this.#earlier.push({ timeline, index: last, atMs: model.at(last).atMs, seenMs: nowMs });
    }
  }
}
