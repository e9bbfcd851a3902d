import { findOwnTimeline, isStale, learnStamps } from '../ancestry/own-timeline.ts';
import { readOutlines, segmentCountOf } from '../catalog/catalog.ts';
import { headName } from '../catalog/names.ts';
import { isBefore, type Position } from '../catalog/position.ts';
import { windowsOf } from '../catalog/spans.ts';
import { type Head, readHead, readHeads } from '../object/head.ts';
import type { WriterContext } from './writer-context.ts';

/** How often a follower reads the head of the timeline while it has newer changes, in milliseconds. */
const headEveryMs = 10_000;
/** A follower reports changes that have waited this long, in milliseconds. Large targets are listed less often. */
const patienceMs = 120_000;
const patienceMsPerSegment = 100;
/** A wait of this many milliseconds is longer than usual, and is remembered across a restart. */
const rememberedMsMin = 20_000;
/** During such a wait, a member copies the others' stamps at this interval, in milliseconds. */
const stampsEveryMs = 60_000;

/**
 * The newest position that this member knows to be restorable, whether it leads or not. A new leader counts from it.
 * It also lets a follower notice that the leader does not back up, because it lacks the flag, is etcd, or has another
 * target. No gauge of that leader would tell.
 */
export class SavedPoint {
  /** Since when there has been a later position, by the monotonic clock; undefined if there is none. */
  unsavedSinceMs: number | undefined;
  /** Where the next writer would go on: the end of the newest segment, if this member has applied all of it. */
  shippedRevision = 0;
  readonly #context: WriterContext;
  #position: Position = { revision: 0, step: 0 };
  /** The head that was last found to be this cluster's. */
  #headName: string | undefined;
  #isLate = false;
  #askAtMs = 0;
  #listAtMs = 0;
  #stampsAtMs = 0;

  constructor(context: WriterContext) {
    const { memory, clock } = context;
    this.#context = context;
    void memory.settled.then(() => {
      const wallMs = memory.value.unsavedSinceMs;
      if (wallMs !== undefined) this.unsavedSinceMs = clock.monotonicMs() - Math.max(0, clock.wallMs() - wallMs);
    });
  }

  /** What a follower reports as missing, in milliseconds. */
  get lateMs(): number | undefined {
    return this.#isLate && this.#ageMs >= patienceMs ? this.#ageMs : undefined;
  }

  get #ageMs(): number {
    const nowMs = this.#context.clock.monotonicMs();
    return nowMs - (this.unsavedSinceMs ?? nowMs);
  }

  /** Call it regularly. */
  tick(): void {
    const { source, clock, memory } = this.#context;
    const position = { revision: source.revision, step: source.step ?? 0 };
    if (isBefore(this.#position, position)) this.unsavedSinceMs ??= clock.monotonicMs();
    const ageMs = this.#ageMs;
    const [wallMs, storedMs = Number.POSITIVE_INFINITY] = [clock.wallMs() - ageMs, memory.value.unsavedSinceMs];
    if (ageMs >= rememberedMsMin && Math.abs(wallMs - storedMs) > rememberedMsMin) {
      memory.update({ unsavedSinceMs: Math.round(wallMs) });
    }
    // The last writer may be replaced before the target returns, and its stamp is the proof for the next one.
    if (ageMs >= rememberedMsMin && clock.monotonicMs() >= this.#stampsAtMs) {
      this.#stampsAtMs = clock.monotonicMs() + stampsEveryMs;
      void learnStamps(source, memory);
    }
    if (ageMs < rememberedMsMin && memory.value.unsavedSinceMs !== undefined && this.#position.revision > 0) {
      memory.update({ unsavedSinceMs: undefined });
    }
  }

  /** This member leads, and knows better. */
  set(position: Position | undefined, unsavedSinceMs: number | undefined): void {
    this.#position = position ?? this.#position;
    this.unsavedSinceMs = unsavedSinceMs;
  }

  /** Call it regularly while another member leads. An idle cluster costs no requests. */
  follow(): void {
    const { clock, logger } = this.#context;
    if (this.#ageMs < headEveryMs || clock.monotonicMs() < this.#askAtMs) return;
    // A target that does not respond is asked only once.
    this.#askAtMs = Number.POSITIVE_INFINITY;
    this.#ask()
      .catch((error) => {
        logger.debug('the newest recovery point is unknown', { error });
        return true;
      })
      .then((isSettled) => this.#judge(isSettled));
  }

  /** Resolves with whether there is no other way left to find a newer recovery point. */
  async #ask(): Promise<boolean> {
    const context = this.#context;
    const isOwn = (head: Head | undefined): head is Head => {
      if (!head?.isCovered || head.stamp === undefined) return false;
      const isInLog = context.source.hasApplied?.(head.stamp);
      // Under load, the log keeps only the last few seconds.
      if (!(isInLog ?? head.timeline.id === context.memory.value.timelineId)) return false;
      this.#headName = headName(head.timeline);
      const { end } = head.segment;
      // A clone may have written a segment with a stale stamp. Only a listing can tell, by the last key that changed.
      if (isStale(head.stamp, head.segment) && end.revision > 1) return true;
      if (isInLog) context.memory.update({ timelineId: head.timeline.id });
      if (end.revision <= context.source.revision) this.shippedRevision = end.revision;
      this.#learn(end);
      return true;
    };
    const isKnown = this.#headName !== undefined && isOwn(await readHead(context, this.#headName));
    if (isKnown && this.#ageMs < rememberedMsMin) return false;
    for await (const head of readHeads(context, context.source.clusterId)) if (isOwn(head)) break;
    if (this.#ageMs < patienceMs || context.clock.monotonicMs() < this.#listAtMs) return false;
    await this.#list();
    return true;
  }

  /** The head may be missing, or the log too short for its stamp. */
  async #list(): Promise<void> {
    const { source, target, clock, memory } = this.#context;
    const catalogs = await readOutlines(target, source.clusterId, clock);
    this.#listAtMs = clock.monotonicMs() + Math.max(patienceMs, patienceMsPerSegment * segmentCountOf(catalogs)) / 4;
    const own = (await findOwnTimeline(catalogs, this.#context))?.catalog;
    if (own !== undefined) memory.update({ timelineId: own.timeline.id });
    const to = own && windowsOf(own).at(-1)?.to;
    if (to !== undefined) this.#learn(to);
  }

  #learn(position: Position): void {
    const { marks, isResponsible } = this.#context;
    if (isResponsible() || isBefore(position, this.#position)) return;
    const sinceMs = marks.firstSeenAfter(position);
    // Time marks reach back only some minutes.
    if (sinceMs === undefined || isBefore(this.#position, position)) this.set(position, sinceMs);
  }

  #judge(isSettled: boolean): void {
    const { clock, logger, target, isResponsible } = this.#context;
    const isLate = (isSettled || this.#isLate) && this.#ageMs >= patienceMs && !isResponsible();
    this.#askAtMs = clock.monotonicMs() + headEveryMs;
    if (isLate && !this.#isLate) {
      logger.warn('the leader has not backed up the last few minutes', {
        'backup-to': target.url,
        ...this.#context.adviceFor('backup-failing/leader'),
      });
    }
    this.#isLate = isLate;
  }
}
