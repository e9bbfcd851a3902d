import { parentOf } from '@quorate/ports';
import { Gate } from '@quorate/scheduler';
import { type Catalog, isSuspect, newestKnown, segmentCountOf, sizeOf } from '../catalog/catalog.ts';
import type { BaseBackup } from '../catalog/listed-bases.ts';
import { isFormat1, notesPrefix, requestPrefix, type Timeline, writerOfBase } from '../catalog/names.ts';
import { hasWritten, planPositions } from '../catalog/plan.ts';
import { isBefore, type Position } from '../catalog/position.ts';
import { currentTimelines, type Window, windowsOf } from '../catalog/spans.ts';
import { readHeads, timelinesMax } from '../object/head.ts';
import { type Left, overlapsWithItself } from './begin-shipping.ts';
import { hasNextTimeline, listLatest } from './latest-objects.ts';
import type { Shipping } from './shipping.ts';
import type { WriterContext } from './writer-context.ts';

/** Between two listings, the audit polls notes, heads and the latest objects at this interval, in milliseconds. */
const notesEveryMs = 15_000;
/** The latest objects are polled less often if they are very many, or a folder must be searched for them. */
const latestMsPerObject = 3;
const latestMsPerSegment = 0.1;
/** They reach back at least this many milliseconds of shipping, because a clone's object may arrive late. */
const latestMsMin = 60_000;
/** The whole target is listed again after this time for each of its segments, within these bounds. */
const listMsPerSegment = 100;
const listMsMin = 30_000;
const listMsMax = 3600_000;
/** A timeline has ended after this many milliseconds without a new object. Even idle writers store more often. */
export const endedMsMin = 120_000;

/** What a listing of the target says about the timeline that is being written. */
export interface Coverage {
  /** False until the first listing has ended. Until then, `isComplete` is what the last writer knew. */
  readonly isListed: boolean;
  /** Whether everything that was shipped can be restored. */
  readonly isComplete: boolean;
  /** The newest position that can be restored, and when it was the newest. */
  readonly restorable: { readonly to: Position; readonly runMs: number; readonly atMs: number } | undefined;
  /** When the oldest damaged object was written, in the time that writers have run. */
  readonly damagedRunMs?: number | undefined;
  /** The newest intact base backup, and the bytes of changes after it. */
  readonly base: BaseBackup | undefined;
  readonly changesBytes: number;
  /** When the newest confirmed one was begun, up to the one that a restore takes. */
  readonly confirmedMs: number | undefined;
  /** Who has written that base backup and the changes. */
  readonly writers: readonly string[];
  /** Whether another writer has taken it, and not stored the changes around it. It may be a clone's. */
  readonly isBaseUnproven: boolean;
  /** Whether a restore might take another cluster's base backup, or ask which branch is meant. */
  readonly isInDoubt: boolean;
  /** What had been shipped at the time of the listing. */
  readonly shippedBytes: number;
  /** Whether something newer than that base backup is damaged. */
  readonly hasNewDamage: boolean;
  /** All notes, and those that ask for a base backup. */
  readonly notes: readonly string[];
  readonly requests: readonly string[];
  /** Of all timelines of the cluster. */
  readonly sizeBytes: number;
}

/**
 * What a listing is the first to show about the timeline: damage, a segment of another cluster, a note about a
 * member whose data differs, or another timeline of the same cluster that overlaps with it. Or an operator's request
 * to make this cluster the one that a restore takes.
 */
export type Finding = 'damaged' | 'forked' | 'suspect' | 'overlap' | 'chosen';

/** `isPending` says that a silent member may know an overlapping timeline to be the cluster's own. */
type OnListed = (catalogs: readonly Catalog[], finding: Finding | undefined, isPending: boolean) => void;

/**
 * Keeps the invariant "true gauge" of timelines.md. A target may accept an object and lose it, so only what a listing
 * shows counts as restorable. A large target is listed once an hour, and cheap polls bring the listing forward.
 */
export class Audit {
  readonly shipping: Shipping;
  coverage: Coverage;
  readonly #context: WriterContext;
  readonly #left: Left | undefined;
  readonly #onListed: OnListed;
  /** One listing at a time, so that an older one never replaces a newer one. */
  readonly #gate = new Gate({ sizeMax: 1 });
  readonly #firstAuthRevision: number;
  /** For each timeline, the running time up to which its segments are no news. */
  readonly #knownRunMs = new Map<string, number>();
  /** Polls list from `revision` on. Shipping had reached `next` at `sinceMs`, and they move on to it a minute later. */
  #latest: { readonly revision: number; readonly next: number; readonly sinceMs: number };
  /** The last parts of the base backups that the last poll has seen. */
  #latestBases: readonly string[] = [];
  /** By the last listing. */
  #newestTimeline: Timeline | undefined;
  /** Timelines that no restore takes, unless their cluster writes again, and where their last segments begin. */
  #dormant: readonly (readonly [Timeline, revision: number])[] = [];
  /** By the last listing that was evaluated to its end. */
  #wasWhole: boolean;
  #segmentCount = 0;
  #latestAtMs = 0;
  #notesAtMs = 0;
  #listAtMs = 0;

  constructor(context: WriterContext, shipping: Shipping, coverage: Coverage, left: Left | undefined, then: OnListed) {
    this.#left = left;
    this.#context = context;
    this.shipping = shipping;
    this.coverage = coverage;
    this.#wasWhole = isWhole(coverage);
    this.#firstAuthRevision = shipping.tail.authRevision;
    this.#onListed = then;
    const { revision } = shipping.since;
    this.#latest = { revision, next: revision, sinceMs: context.clock.monotonicMs() };
  }

  /** Whether everything that was shipped can be restored, with its users and roles. */
  get isCovered(): boolean {
    const { isComplete, isInDoubt, isListed, base } = this.coverage;
    const { authRevision } = this.shipping.tail;
    if (this.shipping.isForked) return false;
    return isComplete && !isInDoubt && (isListed ? base?.authRevision : this.#firstAuthRevision) === authRevision;
  }

  get isDue(): boolean {
    return this.#context.clock.monotonicMs() >= this.#notesAtMs;
  }

  async run(): Promise<void> {
    const { source, target, clock } = this.#context;
    if (clock.monotonicMs() < this.#listAtMs) {
      // The verifier has found damage, or an operator waits for a base backup. Both have left a note.
      const notes = await target.list(notesPrefix(this.shipping.timeline));
      // A clone or a rehearsal writes a timeline of its own, so a restore would ask. Its head shows that.
      for await (const { timeline, segment } of readHeads(this.#context, source.clusterId, this.shipping.timeline)) {
        this.#notice(timeline, segment.runMs);
      }
      if (clock.monotonicMs() >= this.#latestAtMs) await this.#readLatest();
      this.#notesAtMs = clock.monotonicMs() + notesEveryMs;
      if (this.#listAtMs > 0 && notes.every(({ name }) => this.coverage.notes.includes(name))) return;
    }
    await this.list();
  }

  list(): Promise<readonly Catalog[]> {
    const { clock } = this.#context;
    return this.#gate.run(async () => {
      const { catalogs, own, branches, shipped } = await this.shipping.list(!this.coverage.isListed);
      const { timeline } = shipped;
      const coverage = coverageOf(catalogs, shipped);
      // A segment is gone, and then the target stops responding. The gauge must not wait for the requests below.
      const { isComplete, restorable, damagedRunMs } = coverage;
      if (!isComplete) this.coverage = { ...this.coverage, isComplete, restorable, damagedRunMs };
      const overlaps = await overlapsWithItself(this.#context, catalogs, this.shipping, this.#left);
      for (const each of catalogs) this.#learn(each.timeline, newestKnown(each).runMs);
      // A running clone stores a segment every few seconds. It is a rival already, so these must cause no listings.
      for (const each of currentTimelines(catalogs)) this.#learn(each.timeline, Number.POSITIVE_INFINITY);
      const others = catalogs.filter((each) => each !== own && !isFormat1(each.timeline));
      const dormant = others.filter((each) => Number.isFinite(this.#knownRunMs.get(each.timeline.id)));
      this.#dormant = dormant.slice(0, timelinesMax).map((each) => [each.timeline, each.changes.at(-1)?.after ?? 0]);
      this.coverage = branches ? { ...coverage, isInDoubt: true } : coverage;
      this.#notesAtMs = clock.monotonicMs() + notesEveryMs;
      this.#listAtMs = clock.monotonicMs() + listPauseMsOf(catalogs);
      [this.#newestTimeline, this.#segmentCount] = [catalogs[0]?.timeline, segmentCountOf(catalogs)];
      // Somebody empties the target. Shipping reports that with its next segment, so it is not called damage here.
      const hasBroken = this.#wasWhole && !isWhole(coverage) && catalogs.length > 0;
      this.#wasWhole = isWhole(coverage);
      const isChosen = own?.notes.some((name) => name.startsWith(requestPrefix(timeline, 'default')));
      const isLeft = isChosen ? 'chosen' : own && isSuspect(own) ? 'suspect' : overlaps ? 'overlap' : undefined;
      // The operator asks for a timeline that a clone has written to as well. Both would read the request and claim
      // the choice, so they must part first.
      const end = branches === 'forked' ? branches : isLeft;
      this.#onListed(catalogs, end ?? (hasBroken ? 'damaged' : undefined), overlaps === undefined);
      return catalogs;
    });
  }

  /** A clone stores one object and dies before its head. No head shows that, but a restore would read the object. */
  async #readLatest(): Promise<void> {
    const { target, clock, begunBases } = this.#context;
    const [{ timeline, position }, nowMs] = [this.shipping, clock.monotonicMs()];
    const { segments, bases, count } = await listLatest(target, timeline, this.#latest.revision);
    // It was a segment in this timeline, which may now end with the clone's data. Shipping ends.
    await this.shipping.hasForeignSegment(segments);
    // It was a base backup, or the start of a new timeline. Only a listing tells those from a former leader's.
    const known = [...this.#latestBases, this.coverage.base?.parts.at(-1)];
    if (bases.some((name) => !known.includes(name) && !begunBases.has(parentOf(name)))) this.#listAtMs = 0;
    if (await hasNextTimeline(target, this.#newestTimeline ?? timeline)) this.#listAtMs = 0;
    this.#latestBases = bases;
    // It was a segment in the timeline of a cluster that the operator had rejected, which makes that a rival again.
    let othersCount = 0;
    for (const [other, revision] of this.#dormant) {
      const latest = await listLatest(target, other, revision);
      for (const segment of latest.segments) this.#notice(other, segment.runMs);
      othersCount += latest.count;
    }
    if (nowMs - this.#latest.sinceMs >= latestMsMin) {
      this.#latest = { revision: this.#latest.next, next: position.revision, sinceMs: nowMs };
    }
    this.#latestAtMs = nowMs + latestMsPerObject * (count + othersCount) + latestMsPerSegment * this.#segmentCount;
  }

  /** A new segment in another timeline causes a listing, but only one: a head may have outlived its segment. */
  #notice(timeline: Timeline, runMs: number): void {
    if (runMs > (this.#knownRunMs.get(timeline.id) ?? -1)) this.#listAtMs = 0;
    this.#learn(timeline, runMs);
  }

  #learn({ id }: Timeline, runMs: number): void {
    this.#knownRunMs.set(id, Math.max(runMs, this.#knownRunMs.get(id) ?? 0));
  }
}

export function listPauseMsOf(catalogs: readonly Catalog[]): number {
  return Math.min(listMsMax, Math.max(listMsMin, listMsPerSegment * segmentCountOf(catalogs)));
}

/** The size of the timelines that nobody writes to any more, in bytes. */
export function endedBytesOf(catalogs: readonly Catalog[], wallMs: number): number {
  const ended = catalogs.filter((catalog) => newestKnown(catalog).atMs <= wallMs - endedMsMin);
  return ended.reduce((sum, catalog) => sum + sizeOf(catalog), 0);
}

function isWhole({ isComplete, hasNewDamage }: Coverage): boolean {
  return isComplete && !hasNewDamage;
}

/** A clone stores a base backup between two segments of its original. Its writer has no segment at that position. */
function isUnproven(
  window: Window,
  base: BaseBackup,
  { position, writer }: Pick<Shipping, 'position' | 'writer'>,
): boolean {
  const its = writerOfBase(base);
  return its !== writer && isBefore(base.position, position) && !hasWritten(window.changes, its, base.position);
}

/** `shipped` must be from before the listing. */
export function coverageOf(
  catalogs: readonly Catalog[],
  shipped: Pick<Shipping, 'timeline' | 'position' | 'shippedBytes' | 'writer'>,
): Coverage {
  const own = catalogs.find(({ timeline }) => timeline.id === shipped.timeline.id);
  const { notes = [], damaged = [] } = own ?? {};
  const last = own && windowsOf(own).at(-1);
  const base = last?.copies.at(-1);
  const since = last?.changes.filter(({ end }) => base !== undefined && isBefore(base.position, end)) ?? [];
  // Schedules go by the newest base backup, and gauges by the one that a restore takes.
  const planned = last && planPositions(last, last.to, last.to)?.copy;
  const upToPlanned = own?.copies.slice(0, planned ? own.copies.indexOf(planned) + 1 : 0);
  return {
    isListed: true,
    isComplete: last !== undefined && !isBefore(last.to, shipped.position),
    restorable: last && { to: last.to, runMs: last.runMs, atMs: last.atMs },
    damagedRunMs: damaged.map(({ runMs }) => runMs).sort((a, b) => a - b)[0],
    base,
    confirmedMs: upToPlanned?.findLast(({ isUnconfirmed }) => !isUnconfirmed)?.atMs,
    changesBytes: since.reduce((sum, { rawBytes }) => sum + rawBytes, 0),
    writers: base === undefined ? [] : [...new Set([writerOfBase(base), ...since.map(({ writer }) => writer)])],
    isBaseUnproven: last !== undefined && base !== undefined && isUnproven(last, base, shipped),
    isInDoubt: last !== undefined && planned !== undefined && isUnproven(last, planned, shipped),
    shippedBytes: shipped.shippedBytes,
    hasNewDamage: damaged.some(({ runMs }) => runMs >= (base?.runMs ?? 0)),
    notes,
    requests: notes.filter((name) => name.startsWith(requestPrefix(shipped.timeline, 'base'))),
    sizeBytes: catalogs.reduce((sum, catalog) => sum + sizeOf(catalog), 0),
  };
}
