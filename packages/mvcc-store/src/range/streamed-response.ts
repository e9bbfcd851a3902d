import { assert, type Clock, type Timer } from '@quorate/ports';
import { type Account, type HeldBytes, type Holding, limits, type Sharing, type Slices } from '@quorate/scheduler';
import { blockBytes, ChunkWriter } from '../result/chunk-writer.ts';
import { encodeRangeResponse, encodeTxnResponse, type ReplyHeader, rangeFrame } from '../result/encode-response.ts';
import type { StreamedResult } from '../result/results.ts';
import type { StoreState } from '../state/store-state.ts';
import { StoreError } from '../store-error.ts';
import { isSliceFull, RangeChunk } from './range-chunk.ts';
import { pause, RangeCursor } from './range-cursor.ts';
import { isInKeyOrder } from './range-order.ts';
import { type RangeScan, rangeSliceBytes } from './range-scan.ts';
import { requireSendable } from './response-size.ts';
import { SortedCursor } from './sorted-cursor.ts';

type Cursor = RangeCursor | SortedCursor;

/** Versions up to this many bytes share their pages. The more of them a chunk has, the fewer reads each takes. */
const smallVersionBytes = 512;
const slicesPerChunkOfSmall = 4;

/** Why the store ends a response early: the error for its reader, and the cause for the log. */
const cutOffs = {
  slow: ['compacted', 'the client read too slowly while a compaction waited for it'],
  compacted: ['compacted', 'its revision is compacted in the database that replaced this one'],
  closed: ['closed', 'the store was closed'],
} as const;

/** What a streamed response needs from its store and its request. */
export interface StreamContext {
  readonly header: ReplyHeader;
  readonly account: Account;
  readonly sharing: Sharing;
  readonly clock: Clock;
  /** The state that the store serves now; undefined once it is closed. */
  readonly currentState: () => StoreState | undefined;
}

/**
 * A response to ranges whose length is known, and whose bytes are read as its client takes them.
 *
 * Until the last chunk is read, it pins its revision. It holds no page and no transaction, so only a compaction beyond
 * that revision has to wait. If the client then takes too long, the response fails with `compacted`.
 */
export class StreamedResponse implements StreamedResult {
  readonly length: number;
  readonly summary: Uint8Array;
  readonly versions: readonly number[];
  readonly #context: StreamContext;
  /** What is left to read, the next one last. */
  readonly #segments: (Uint8Array | Cursor)[];
  readonly #revision: number;
  readonly #chunks: ReturnType<Sharing['streams']['open']>;
  readonly #chunkBytesMax: number;
  readonly #largestBytes: number;
  readonly #bytesOfAllPages: number;
  readonly #writer = new ChunkWriter();
  /** Counts the order of sorted ranges. */
  readonly #holding: Holding;
  #state: StoreState;
  #unpin: () => void;
  #unreadBytes: number;
  /** Set once a compaction waits. */
  #deadline: Timer | undefined;
  #failure: StoreError | undefined;
  #cutOffCause: string | undefined;
  #cutOffListener: ((cause: string) => void) | undefined;

  /**
   * Measures the response to one range, or to the ranges of a txn if `succeeded` is given. The caller pins their
   * revisions until then.
   *
   * @throws StoreError `answer-too-large`, `answer-beyond-memory`
   */
  static *measure(
    state: StoreState,
    scans: readonly RangeScan[],
    context: StreamContext,
    held: HeldBytes,
    revision: number,
    succeeded?: boolean,
  ): Slices<StreamedResponse> {
    const { header, account } = context;
    const isTxn = succeeded !== undefined;
    const txnStart = isTxn ? encodeTxnResponse(header, { revision, succeeded, responses: [] }) : undefined;
    const segments: (Uint8Array | Cursor)[] = txnStart ? [txnStart] : [];
    const use = { keys: 0, bytes: 0 };
    let summary = txnStart;
    for (const scan of scans) {
      const cursor = new (isInKeyOrder(scan.request) ? RangeCursor : SortedCursor)(scan.request, scan.revision);
      yield* cursor instanceof RangeCursor ? cursor.measure(state, account, use) : cursor.measure(state, held);
      const result = { kvs: [], more: cursor.more, count: cursor.count, revision };
      const { start, end } = rangeFrame(isTxn ? undefined : header, result, cursor.bytes);
      segments.push(start, cursor, end);
      summary ??= encodeRangeResponse(header, result);
    }
    assert(summary !== undefined, 'a response has a range');
    return new StreamedResponse(state, segments, summary, context);
  }

  private constructor(
    state: StoreState,
    segments: (Uint8Array | Cursor)[],
    summary: Uint8Array,
    context: StreamContext,
  ) {
    const cursors = segments.filter((segment): segment is Cursor => !(segment instanceof Uint8Array));
    this.length = segments.reduce((sum, each) => sum + (each instanceof Uint8Array ? each.length : each.bytes), 0);
    requireSendable(this.length);
    this.summary = summary;
    this.versions = cursors.map(({ versions }) => versions);
    this.#context = context;
    this.#segments = segments.reverse();
    this.#unreadBytes = this.length;
    this.#revision = Math.min(...cursors.map(({ revision }) => revision));
    this.#largestBytes = Math.max(...cursors.map(({ largestBytes }) => largestBytes));
    this.#bytesOfAllPages = Math.max(...cursors.map(({ bytesOfAllPages }) => bytesOfAllPages));
    const isOfSmall = this.length <= smallVersionBytes * this.versions.reduce((sum, versions) => sum + versions);
    this.#chunkBytesMax = rangeSliceBytes.max * (isOfSmall ? slicesPerChunkOfSmall : 1);
    this.#chunks = context.sharing.streams.open(context.account, this.#chunkBytesMax + this.#largestBytes);
    this.#state = state;
    this.#unpin = state.pins.pin(this.#revision, this.#onAwaited);
    this.#holding = context.sharing.responses.holdingOf(context.account);
    for (const cursor of cursors) if (cursor instanceof SortedCursor) this.#holding.add(cursor.heldBytes);
  }

  async read(heldBytes?: number): Promise<readonly Uint8Array[] | undefined> {
    this.#writer.reclaim(heldBytes);
    try {
      if (this.#unreadBytes === 0) {
        this.close();
        return undefined;
      }
      // Chunks grow with what the client has taken, so one that does not read holds little.
      const bytesMax = Math.min(this.#chunkBytesMax, Math.max(blockBytes, this.length - this.#unreadBytes));
      // The version that fills a chunk may be the largest.
      return await this.#chunks.read(this.#readChunk(bytesMax), bytesMax + this.#largestBytes);
    } catch (error) {
      this.#reportCutOff(error instanceof Error ? error.message : String(error));
      this.close();
      throw error;
    }
  }

  onCutOff(listener: (cause: string) => void): void {
    if (this.#cutOffCause === undefined) this.#cutOffListener = listener;
    else listener(this.#cutOffCause);
  }

  close(): void {
    this.#end('closed');
    this.#chunks.close();
    this.#holding.release();
  }

  *#readChunk(bytesMax: number): Slices<Uint8Array[]> {
    const { account } = this.#context;
    const chunk = new RangeChunk(this.#writer, bytesMax);
    const use = { keys: 0, bytes: 0 };
    for (let segment = this.#segments.at(-1); segment && !chunk.isFull; segment = this.#segments.at(-1)) {
      if (segment instanceof Uint8Array) this.#writer.write(segment);
      else {
        yield* this.#fetch((state) => (segment instanceof RangeCursor ? segment.fetch(state, account) : undefined));
        segment.read(this.#state, use, chunk);
      }
      const isRead = segment instanceof Uint8Array || segment.isRead;
      if (isRead) this.#segments.pop();
      if (!isRead || isSliceFull(use)) yield* pause(use);
    }
    while (!chunk.isFilled) {
      yield* this.#fetch((state) => chunk.fetch(state, account));
      chunk.fill(this.#state);
      if (!chunk.isFilled) yield;
    }
    const parts = this.#writer.takeChunk();
    for (const part of parts) this.#unreadBytes -= part.length;
    const isRead = this.#segments.every((segment) => segment instanceof Uint8Array && segment.length === 0);
    assert(isRead ? this.#unreadBytes === 0 : this.#unreadBytes >= 0, 'a response is as long as was measured');
    if (this.#unreadBytes === 0) this.#end('closed');
    return parts;
  }

  /** Waits for pages if the disk is slow. The revision is still pinned if it returns. */
  *#fetch(fetch: (state: StoreState) => Promise<void> | undefined): Slices<void> {
    const fetched = this.#failure ? undefined : fetch(this.#state);
    const { sharing, clock } = this.#context;
    if (fetched) this.#state.readAheadFor(this.#bytesOfAllPages, sharing.processBytes, clock.monotonicMs());
    // The database must stay open until its pages have arrived, even if the response ends meanwhile.
    if (fetched) yield fetched.finally(this.#state.pins.pin(this.#revision));
    if (this.#failure) throw this.#failure;
  }

  readonly #onAwaited = (isFinal: boolean): void => {
    if (isFinal) this.#followStore();
    else this.#deadline ??= this.#context.clock.setTimer(limits.slowStream.max, () => this.#cutOff('slow'));
  };

  /** A database that replaces this one has the same history, unless that was compacted. */
  #followStore(): void {
    const state = this.#context.currentState();
    if (state === undefined) this.#cutOff('closed');
    else if (state.compactRevision > this.#revision) this.#cutOff('compacted');
    else {
      this.#deadline?.cancel();
      this.#deadline = undefined;
      this.#unpin();
      this.#state = state;
      this.#unpin = state.pins.pin(this.#revision, this.#onAwaited);
    }
  }

  #cutOff(kind: keyof typeof cutOffs): void {
    const [code, cause] = cutOffs[kind];
    this.#reportCutOff(cause);
    this.#end(code);
  }

  /** Reports nothing if the response has ended before, whether by a failure or by its reader. */
  #reportCutOff(cause: string): void {
    if (this.#failure) return;
    this.#cutOffCause = cause;
    this.#cutOffListener?.(cause);
  }

  #end(code: 'closed' | 'compacted'): void {
    if (this.#unreadBytes > 0) this.#failure ??= new StoreError(code);
    this.#deadline?.cancel();
    this.#unpin();
  }
}
