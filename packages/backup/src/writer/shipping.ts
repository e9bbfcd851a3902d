import type { Clock, Logger } from '@quorate/ports';
import { type History, type SegmentFacts, segmentName } from '../catalog/names.ts';
import { comparePositions, type Position } from '../catalog/position.ts';
import { EntryBlocks } from '../piece/entry.ts';
import { encodePiece, type PieceFormat } from '../piece/piece.ts';
import { encodeSummary } from '../piece/segment.ts';
import type { BackupSource } from '../source/backup-source.ts';
import type { BackupTarget } from '../target/backup-target.ts';
import { lastMsOf, type Marks } from './marks.ts';
import { type Batch, readBatch, type Tail } from './read-batch.ts';

/** How long changes wait for others before they are stored. With the time that storing takes, stays below 10 s. */
const shipAfterMs = 6000;
/** Without changes, a segment says so as often as this. */
const idleMsMax = 30_000;
/** Small segments are merged into one that covers this time, in milliseconds, or this many bytes of changes. */
const mergeMsMax = 10 * 60_000;
const mergeBytesMax = 8 * 1024 * 1024;

/** What all jobs of a writer work with. */
export interface WriterContext {
  readonly source: BackupSource;
  readonly target: BackupTarget;
  readonly format: PieceFormat;
  readonly marks: Marks;
  readonly clock: Clock;
  readonly logger: Logger;
  /** 8 random digits. */
  readonly writer: string;
}

/** Where shipping begins. */
export interface ShippingStart {
  readonly history: History;
  readonly tail: Tail;
  /** For how long writers have run so far. */
  readonly runMs: number;
  /** The segment that `tail` is the end of; undefined if the next one continues none. */
  readonly lastName: string | undefined;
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
  /** the target no longer has the last segment: it was emptied, or another disk is mounted there */
  | 'replaced';

interface Encoded {
  readonly name: string;
  readonly content: Uint8Array;
  readonly facts: SegmentFacts;
}

/** Ships changes to a timeline without a gap, from the time that a member begins to until another one does. */
export class Shipping {
  readonly history: History;
  /** The end of what is stored. */
  tail: Tail;
  /** Bytes of changes that it has stored, before compression. */
  shippedBytes = 0;
  readonly #context: WriterContext;
  readonly #runOffsetMs: number;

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

  constructor(context: WriterContext, { history, tail, runMs, lastName }: ShippingStart) {
    this.#context = context;
    this.history = history;
    this.tail = tail;
    this.#lastName = lastName;
    this.#runOffsetMs = runMs + 1 - context.clock.monotonicMs();
    this.#eraBefore = tail.mark?.era ?? 0;
  }

  /** For how long writers have run, in milliseconds. Only the monotonic clock advances it. */
  get runMs(): number {
    return Math.trunc(this.#context.clock.monotonicMs() + this.#runOffsetMs);
  }

  get position(): Position {
    return this.tail.end;
  }

  /** Whether the target has the segment that ends at `position`. */
  get hasStored(): boolean {
    return this.#lastName !== undefined;
  }

  /** Until it has stored a segment, the age of the last one that another writer stored. Changes may be that old. */
  get inheritedAgeMs(): number {
    const { mark } = this.tail;
    return mark === undefined || Number.isFinite(this.#storedMs) ? 0 : this.#context.clock.wallMs() - lastMsOf(mark);
  }

  get isDue(): boolean {
    const { source, marks, clock } = this.#context;
    const nowMs = clock.monotonicMs();
    if (this.#pending !== undefined || source.isPieceFull?.(this.position.revision)) return true;
    const waitingSinceMs = source.step === undefined ? this.#readMs : marks.firstSeenAfter(this.position);
    return (waitingSinceMs ?? nowMs) <= nowMs - shipAfterMs || this.#storedMs <= nowMs - idleMsMax;
  }

  /** Stores the changes since the last call, at most one segment of them. */
  async ship(): Promise<ShipResult> {
    const { source, marks, target, clock } = this.#context;
    const isRetry = this.#pending !== undefined;
    if (this.#pending === undefined) {
      this.#readMs = clock.monotonicMs();
      const batch = await readBatch(source, marks, this.tail);
      if (typeof batch === 'string') return batch;
      const isIdle = comparePositions(batch.summary.end, this.position) === 0;
      if (isIdle && this.#storedMs > this.#readMs - idleMsMax) return 'current';
      this.#pending = { batch, encoded: await this.#encode(batch) };
    }
    const { batch, encoded } = this.#pending;
    if (this.#lastName !== undefined && !(await target.has(this.#lastName))) return 'replaced';
    await target.put(encoded.name, encoded.content);
    this.#pending = undefined;
    this.#lastName = encoded.name;
    this.#storedMs = clock.monotonicMs();
    this.tail = batch.tail;
    this.shippedBytes += encoded.facts.rawBytes;
    marks.forget(this.position);
    this.#small.push({ batch, name: encoded.name, facts: encoded.facts });
    this.#merging = this.#mergeIfDue();
    await this.#merging;
    return batch.isComplete && !isRetry ? 'current' : 'behind';
  }

  /** Runs a listing. One that overlaps with a merge may lack both the small segments and the large one. */
  async withoutMerges<Result>(list: () => Promise<Result>): Promise<Result> {
    this.#isListing = true;
    try {
      await this.#merging;
      return await list();
    } finally {
      this.#isListing = false;
    }
  }

  async #encode({ summary, blocks, kind, tail }: Batch): Promise<Encoded> {
    const { format, writer, clock } = this.#context;
    const { start, end, marks } = summary;
    const times = marks.length > 0 ? marks.flatMap((mark) => [mark.fromMs, lastMsOf(mark)]) : [clock.wallMs()];
    const facts = {
      start,
      end,
      after: start.revision,
      to: end.revision,
      kind,
      writer,
      authRevision: tail.authRevision,
      fromMs: times.reduce((a, b) => Math.min(a, b)),
      mostMs: times.reduce((a, b) => Math.max(a, b)),
      toMs: times.at(-1) ?? 0,
      era: tail.mark?.era ?? 0,
      runMs: this.runMs,
      rawBytes: blocks.reduce((sum, { length }) => sum + length, 0),
    };
    const content = await encodePiece([encodeSummary({ ...summary, timelineId: this.history.id }), ...blocks], format);
    return { name: segmentName(this.history, facts, content.length), content, facts };
  }

  /** Replaces small segments by one, so that a month does not need hundreds of thousands of objects. */
  async #mergeIfDue(): Promise<void> {
    const { target, logger } = this.#context;
    const small = this.#small;
    const [first, last] = [small[0], small.at(-1)];
    if (first === undefined || last === undefined) return;
    const rawBytes = small.reduce((sum, { facts }) => sum + facts.rawBytes, 0);
    if (last.facts.runMs - first.facts.runMs < mergeMsMax && rawBytes < mergeBytesMax) return;
    if (this.#isListing && rawBytes < mergeBytesMax) return;
    this.#small = [];
    // Names show when the clock was set, and which base backup has the users of a polled cluster.
    const areAlike = small.every(
      ({ facts }) => facts.era === this.#eraBefore && facts.authRevision === first.facts.authRevision,
    );
    this.#eraBefore = last.facts.era;
    if (first === last || this.#isListing || !areAlike) return;
    try {
      const { name, content } = await this.#encode(
        mergedBatch(
          first.batch,
          small.slice(1).map(({ batch }) => batch),
        ),
      );
      await target.put(name, content);
      this.#lastName = name;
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
    marks: [...first.summary.marks, ...others.flatMap(({ summary }) => summary.marks.slice(1))],
    compactions: [...first.summary.compactions, ...others.flatMap(({ summary }) => summary.compactions.slice(1))],
    gaps: batches.flatMap(({ summary }) => summary.gaps),
  };
  const kind = batches.find((batch) => batch.kind !== 'exact')?.kind ?? 'exact';
  return { ...last, summary, kind, blocks: entries.finish() };
}
