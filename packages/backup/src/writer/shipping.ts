import { assert, parentOf } from '@quorate/ports';
import { otherBranchesOf } from '../ancestry/other-branches.ts';
import { isSameCluster, readSegmentEnd, relationTo } from '../ancestry/own-timeline.ts';
import { ignoreUnreadable } from '../backup-error.ts';
import { type Catalog, newestRunMs, readOutlines, type Segment } from '../catalog/catalog.ts';
import type { BaseBackup } from '../catalog/listed-bases.ts';
import { headName, type SegmentFacts, segmentName, type Timeline, writerOfBase } from '../catalog/names.ts';
import { comparePositions, isBefore, type Position } from '../catalog/position.ts';
import { encodeObject } from '../object/encoding.ts';
import { EntryBlocks } from '../object/entry.ts';
import { readHead, type StoredHead } from '../object/head.ts';
import { lastMsOf, mergeBytesMax, mergeMsMax, type Summary } from '../object/segment.ts';
import { type Batch, readBatch, type Tail } from './read-batch.ts';
import type { WriterContext } from './writer-context.ts';

/** How long changes wait for others before they are stored. With the time that storing takes, stays below 10 s. */
const shipAfterMs = 6000;
/** Without changes, a segment says so as often as this. */
const idleMsMax = 30_000;

/** Where shipping begins. */
export interface ShippingStart {
  readonly timeline: Timeline;
  readonly tail: Tail;
  /** For how long writers have run so far. */
  readonly runMs: number;
  /** The segment that `tail` is the end of; undefined if the next one continues none. */
  readonly last: Segment | undefined;
}

/** What a call of `ship` has achieved. */
export type ShipResult =
  /** everything up to the time of the call is stored */
  | 'current'
  /** there is more than fits into one segment */
  | 'behind'
  /** records that were not stored have been compacted */
  | 'lost'
  /** the source no longer continues what is stored: another cluster has taken its place */
  | 'diverged'
  /** another cluster has written to the timeline: a clone of this one, or the one that this is a clone of */
  | 'forked'
  /** the target no longer has the last segment: it was emptied, or another disk is mounted there */
  | 'replaced';

interface Listing {
  readonly catalogs: readonly Catalog[];
  readonly own: Catalog | undefined;
  /** What would make a restore ask: a clone's objects, or segments that the next base backup makes irrelevant. */
  readonly branches: 'forked' | 'stray' | undefined;
  /** As of before the listing. */
  readonly shipped: Pick<Shipping, 'timeline' | 'position' | 'shippedBytes' | 'writer'>;
}

interface Encoded {
  readonly name: string;
  readonly content: Uint8Array;
  readonly facts: SegmentFacts;
}

/** Ships changes to a timeline without a gap, from the time that a member begins to until another one does. */
export class Shipping {
  readonly timeline: Timeline;
  /** Segments that end after this position are compared with the source, if other writers have stored them. */
  readonly since: Position;
  readonly #context: WriterContext;
  readonly #stored = new Map<string, number>();
  #shippedBytes = 0;
  #tail: Tail;
  #isForked = false;
  #runOffsetMs: number;
  /** Segments beside the branch that agree with it. The verifier reads them again. */
  readonly #agreeing = new Set<string>();
  /** For each other writer, its last segment that was compared. */
  readonly #compared = new Map<string, string>();
  /** The segment that the head named when it was last stored, and the storing that is under way. */
  #announcedName: string | undefined;
  #announcing: Promise<void> | undefined;
  #lastName: string | undefined;
  /** When the source was last read, and when a segment was last stored, by the monotonic clock. */
  #readMs = Number.NEGATIVE_INFINITY;
  #storedMs = Number.NEGATIVE_INFINITY;
  /** A segment that the target has not accepted yet. */
  #pending: { readonly batch: Batch; readonly encoded: Encoded } | undefined;
  /** Small segments that will be merged. */
  #small: { readonly batch: Batch; readonly name: string; readonly facts: SegmentFacts }[] = [];
  #merging: Promise<void> | undefined;
  #isListing = false;
  /** The clock's era before the small segments. */
  #eraBefore: number;

  constructor(context: WriterContext, { timeline, tail, runMs, last }: ShippingStart) {
    this.#context = context;
    this.timeline = timeline;
    this.#tail = tail;
    this.#lastName = last?.name;
    this.#announcedName = last?.name;
    this.since = last?.start ?? tail.end;
    if (last !== undefined) this.#compared.set(last.writer, last.name);
    this.#runOffsetMs = runMs + 1 - context.clock.monotonicMs();
    this.#eraBefore = tail.mark?.era ?? 0;
  }

  /** For how long writers have run, in milliseconds. Only the monotonic clock advances it. */
  get runMs(): number {
    return Math.trunc(this.#context.clock.monotonicMs() + this.#runOffsetMs);
  }

  /** Bytes of changes that it has stored, before compression. */
  get shippedBytes(): number {
    return this.#shippedBytes;
  }

  /** The running time of each segment that it has tried to store, by name, until listings leave it out. */
  get stored(): ReadonlyMap<string, number> {
    return this.#stored;
  }

  get writer(): string {
    return this.#context.writer;
  }

  /** The end of what is stored. */
  get tail(): Tail {
    return this.#tail;
  }

  /** Whether another cluster has written to the timeline, so that nothing more may be stored in it. */
  get isForked(): boolean {
    return this.#isForked;
  }

  get position(): Position {
    return this.#tail.end;
  }

  /** Whether the target has the segment that ends at `position`. */
  get hasStored(): boolean {
    return this.#lastName !== undefined;
  }

  /** Until it has stored a segment, the age of the last one that another writer stored. Changes may be that old. */
  get inheritedAgeMs(): number {
    const { mark } = this.#tail;
    return mark === undefined || Number.isFinite(this.#storedMs) ? 0 : this.#context.clock.wallMs() - lastMsOf(mark);
  }

  get isDue(): boolean {
    const { source, marks, clock } = this.#context;
    const nowMs = clock.monotonicMs();
    if (this.#pending !== undefined || this.#isForked || source.isPieceFull?.(this.position.revision)) return true;
    const waitingSinceMs = source.step === undefined ? this.#readMs : marks.firstSeenAfter(this.position);
    return (waitingSinceMs ?? nowMs) <= nowMs - shipAfterMs || this.#storedMs <= nowMs - idleMsMax;
  }

  /** Stores the changes since the last call, at most one segment of them. `isCovered` is for the head. */
  async ship(isCovered: () => boolean): Promise<ShipResult> {
    const { source, marks, target, clock, memory } = this.#context;
    if (this.#isForked) return 'forked';
    const isRetry = this.#pending !== undefined;
    if (this.#pending === undefined) {
      this.#readMs = clock.monotonicMs();
      const batch = await readBatch(source, marks, this.#tail);
      if (typeof batch === 'string') return batch;
      const isIdle = comparePositions(batch.summary.end, this.position) === 0;
      if (isIdle && this.#storedMs > this.#readMs - idleMsMax) return 'current';
      const { stamp } = batch.summary;
      if (stamp) memory.addStamps({ [stamp.index]: stamp.crc }, stamp.index);
      this.#pending = { batch, encoded: await this.#encode(batch) };
      // After a crash, the stamp on disk may be the only proof that the segment is this cluster's.
      await memory.settled;
    }
    const { batch, encoded } = this.#pending;
    assert(comparePositions(batch.summary.start, this.position) === 0, 'no gap: a segment begins where the last ended');
    if (this.#lastName !== undefined) {
      const [isThere, isForked] = await Promise.all([target.has(this.#lastName), this.#hasForeignHead()]);
      if (isForked) return 'forked';
      if (!isThere) return 'replaced';
    }
    await target.put(encoded.name, encoded.content);
    this.#pending = undefined;
    this.#lastName = encoded.name;
    this.#storedMs = clock.monotonicMs();
    // A listing may have added a rival meanwhile.
    this.#tail = { ...batch.tail, rivals: this.#tail.rivals };
    this.#shippedBytes += encoded.facts.rawBytes;
    marks.forget(this.position);
    this.#announce(isCovered);
    this.#small.push({ batch, name: encoded.name, facts: encoded.facts });
    this.#merging = this.#mergeIfDue(isCovered);
    await this.#merging;
    return batch.isComplete && !isRetry ? 'current' : 'behind';
  }

  /**
   * Lists the cluster's timelines, and compares its own with the source. `isFirst` says that it had no listing,
   * which may show a later running time than the head did.
   */
  async list(isFirst: boolean): Promise<Listing> {
    const { source, target, clock } = this.#context;
    // A listing that overlaps with a merge may lack both the small segments and the large one.
    this.#isListing = true;
    try {
      await this.#merging;
      const { timeline, position, shippedBytes, writer } = this;
      const catalogs = await readOutlines(target, source.clusterId, clock);
      const own = catalogs.find((each) => each.timeline.id === timeline.id);
      const branches = await this.#compareWith(own);
      if (isFirst || branches) this.#runOffsetMs += Math.max(0, newestRunMs(catalogs) - this.runMs);
      return { catalogs, own, branches, shipped: { timeline, position, shippedBytes, writer } };
    } finally {
      this.#isListing = false;
    }
  }

  /** Its next segments name these timelines as rivals. */
  addRivals(ids: readonly string[]): void {
    if (ids.length > 0) this.#tail = { ...this.#tail, rivals: [...new Set([...(this.#tail.rivals ?? []), ...ids])] };
  }

  async #compareWith(own: Catalog | undefined): Promise<Listing['branches']> {
    const { changes = [], copies = [] } = own ?? {};
    const [listed, listedRunMs] = [new Set(changes.map(({ name }) => name)), changes.at(-1)?.runMs ?? 0];
    for (const [name, runMs] of this.stored) if (runMs < listedRunMs && !listed.has(name)) this.#stored.delete(name);
    const isForeign = (await this.hasForeignSegment(changes)) || (await this.#hasForeignBase(copies));
    this.#isForked ||= isForeign;
    if (isForeign) return 'forked';
    const others = own === undefined ? [] : await otherBranchesOf(own, this.#context, this.#agreeing);
    for (const { end } of others) {
      const relation = end && (await relationTo(this.#context, end));
      this.#isForked ||= relation !== undefined && !isSameCluster(relation) && this.#context.isResponsible();
      if (this.#isForked) return 'forked';
    }
    return others.length > 0 ? 'stray' : undefined;
  }

  /** Whether a segment proves that another cluster has written to the timeline since this shipping began. */
  async hasForeignSegment(segments: readonly Segment[]): Promise<boolean> {
    // A clone of a running machine has the same writer's id.
    const others = segments.filter(({ name, end }) => !this.stored.has(name) && isBefore(this.since, end));
    for (const segment of new Map(others.map((each) => [each.writer, each])).values()) {
      if (await this.#isForeign(segment)) return true;
    }
    return false;
  }

  /** Resolves when the head names the last segment, or could not be stored. */
  async announced(): Promise<void> {
    while (this.#announcing !== undefined) await this.#announcing;
  }

  /** Whether one of these base backups is provably a clone's, even if no segment of that clone is. */
  async #hasForeignBase(bases: readonly BaseBackup[]): Promise<boolean> {
    const { source, writer, begunBases, isResponsible } = this.#context;
    const isUnknown = (base: BaseBackup) =>
      writerOfBase(base) === writer && !begunBases.has(parentOf(base.parts[0] ?? ''));
    if (bases.some(isUnknown)) return true;
    const isAhead = ({ position }: BaseBackup) =>
      isBefore({ revision: source.revision, step: source.step ?? 0 }, position);
    // Only the steps of a log can be compared.
    if (source.stamp?.() === undefined || !bases.some(isAhead)) return false;
    await source.catchUp?.();
    return bases.some(isAhead) && isResponsible();
  }

  /** A clone of a running machine has even the same writer's id, so only the content tells. */
  async #hasForeignHead(): Promise<boolean> {
    const head = await readHead(this.#context, headName(this.timeline));
    if (head === undefined || head.name === this.#announcedName || head.name === this.#lastName) return false;
    const isApplied = head.stamp && this.#context.source.hasApplied?.(head.stamp);
    return (!isApplied || this.#isAhead(head.segment)) && this.#isForeign(head.segment);
  }

  /** Entries without a request, such as those of a clone's elections, show in no stamp. */
  #isAhead({ kind, end }: Segment): boolean {
    const { source } = this.#context;
    return kind !== 'polled' && source.stamp?.() !== undefined && end.step > (source.step ?? 0);
  }

  async #isForeign(segment: Segment): Promise<boolean> {
    const { isResponsible } = this.#context;
    // A member that no longer leads may never apply what the next leader stores.
    if (this.#compared.get(segment.writer) === segment.name || !isResponsible()) return false;
    const end = await readSegmentEnd(this.timeline, segment, this.#context).catch(ignoreUnreadable);
    const relation = end && (await relationTo(this.#context, end));
    // The source has caught up before a segment is called related.
    const isAhead = relation === 'related' && this.#isAhead(segment);
    if (isAhead || relation === 'foreign') {
      this.#isForked ||= isResponsible();
      return this.#isForked;
    }
    this.#compared.set(segment.writer, segment.name);
    return false;
  }

  /** Stores the head beside the other work. Without it, the next leader and the audit need a listing. */
  #announce(isCovered: () => boolean): void {
    const [name, { stamp }] = [this.#lastName, this.#tail];
    if (name === undefined || this.#announcing !== undefined) return;
    const head: StoredHead = { name, stamp, isCovered: isCovered() };
    this.#announcing = encodeObject([Buffer.from(JSON.stringify(head))], this.#context.format)
      .then((object) => this.#context.target.put(headName(this.timeline), object))
      .then(() => {
        this.#announcedName = name;
      })
      .catch((error) => this.#context.logger.debug('the head of the timeline could not be stored', { error }))
      .finally(() => {
        this.#announcing = undefined;
        if (name !== this.#lastName) this.#announce(isCovered);
      });
  }

  async #encode({ summary, blocks, kind, tail }: Batch): Promise<Encoded> {
    const { format, writer, host, clock } = this.#context;
    const { start, end, marks } = summary;
    const times = marks.length > 0 ? marks.flatMap((mark) => [mark.fromMs, lastMsOf(mark)]) : [clock.wallMs()];
    const range = { start, end, after: start.revision, to: end.revision, era: tail.mark?.era ?? 0, runMs: this.runMs };
    const [fromMs, mostMs] = [times.reduce((a, b) => Math.min(a, b)), times.reduce((a, b) => Math.max(a, b))];
    const [toMs, rawBytes] = [times.at(-1) ?? 0, blocks.reduce((sum, { length }) => sum + length, 0)];
    const facts = { ...range, kind, writer, authRevision: tail.authRevision, fromMs, mostMs, toMs, rawBytes };
    const first: Summary = { ...summary, timelineId: this.timeline.id, host };
    const content = await encodeObject([Buffer.from(JSON.stringify(first)), ...blocks], format);
    const name = segmentName(this.timeline, facts, content.length);
    this.#stored.set(name, facts.runMs);
    return { name, content, facts };
  }

  /** Replaces small segments by one, so that a month does not need hundreds of thousands of objects. */
  async #mergeIfDue(isCovered: () => boolean): Promise<void> {
    const { target, logger } = this.#context;
    const small = this.#small;
    const [first, last] = [small[0], small.at(-1)];
    if (first === undefined || last === undefined) return;
    const rawBytes = small.reduce((sum, { facts }) => sum + facts.rawBytes, 0);
    if (last.facts.runMs - first.facts.runMs < mergeMsMax && rawBytes < mergeBytesMax) return;
    if (this.#isListing && rawBytes < mergeBytesMax) return;
    this.#small = [];
    // Names show when the clock was set, and which base backup has the users of a polled cluster.
    const areMergeable = small.every(
      ({ facts }) => facts.era === this.#eraBefore && facts.authRevision === first.facts.authRevision,
    );
    this.#eraBefore = last.facts.era;
    // Two that fill a segment are not worth compressing and storing everything a second time.
    const countMin = rawBytes < mergeBytesMax ? 2 : 3;
    if (small.length < countMin || this.#isListing || !areMergeable) return;
    try {
      const others = small.slice(1).map(({ batch }) => batch);
      const { name, content } = await this.#encode(mergedBatch(first.batch, others));
      await target.put(name, content);
      this.#lastName = name;
      this.#announce(isCovered);
      // Whoever lists the target now may miss both, and notices that by the head.
      await this.announced();
      await target.remove(small.map((segment) => segment.name).filter((each) => each !== name));
    } catch (error) {
      // The small ones are as good, and expiry removes those that are left beside the large one.
      logger.debug('segments could not be merged', { error });
    }
  }
}

function mergedBatch(first: Batch, others: readonly Batch[]): Batch {
  const batches = [first, ...others];
  const last = others.at(-1) ?? first;
  const entries = new EntryBlocks();
  for (const { blocks } of batches) entries.append(blocks);
  const summary = {
    ...last.summary,
    start: first.summary.start,
    follows: first.summary.follows,
    marks: [...first.summary.marks, ...others.flatMap(({ summary }) => summary.marks.slice(1))],
    compactions: [...first.summary.compactions, ...others.flatMap(({ summary }) => summary.compactions.slice(1))],
    gaps: batches.flatMap(({ summary }) => summary.gaps),
  };
  const kind = batches.find((batch) => batch.kind !== 'exact')?.kind ?? 'exact';
  return { ...last, summary, kind, blocks: entries.finish() };
}
