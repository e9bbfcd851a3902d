import type { Clock, Timer } from '@quorate/ports';
import { cursor } from '@quorate/protocol/wire';
import { findRequestId } from '../../state/entry/request-envelope.ts';
import { MemberError } from '../../state/member-error.ts';
import { BacklogLimit } from './backlog-limit.ts';
import type { RequestIds } from './request-ids.ts';
import type { Write, WriteListener } from './write.ts';
import { WriteRing } from './write-ring.ts';
import type { WriteTimeouts } from './write-timeouts.ts';

/** Time between two checks for expired writes. Timeouts are several seconds long, so half a second does not matter. */
const sweepIntervalMs = 500;

/**
 * Approximate memory of a write besides the bytes of its entry. Because of it, `limits.writes` never allows more than
 * 65,536 writes.
 */
const writeOverheadBytes = 2048;

/** Bytes that upkeep, such as compactions, may hold on top of the limit for all other writes. */
const upkeepBytesMax = 8 * 1024 * 1024;

export interface PendingWritesOptions {
  readonly clock: Clock;
  readonly ids: Pick<RequestIds, 'numberOf'>;
  readonly timeoutMs: number;
  /** What they may hold together, however fast the disk is. */
  readonly bytesMax: number;
  /** Writes that are lost fail before their timeout. */
  readonly timeouts: Pick<WriteTimeouts, 'isLost' | 'errorOf'>;
  /** Called for every answered write, with the seconds since it started. */
  readonly onAnswered: (write: Write, succeeded: boolean, seconds: number) => void;
}

/**
 * This member's writes that are not applied yet. Each is answered exactly once: with its result when its entry is
 * applied, or with an error after the request timeout. An entry that is applied after the timeout still takes effect,
 * but its result is dropped.
 */
export class PendingWrites {
  readonly #options: PendingWritesOptions;
  readonly #writes = new WriteRing();
  readonly #limit: BacklogLimit;
  /** Totals since the start; the difference is what pending writes hold. */
  #addedBytes = 0;
  #answeredBytes = 0;
  #heldReads = 0;
  /** When the newest write that has been applied started. */
  #appliedStartMs = Number.NEGATIVE_INFINITY;
  #lastSweep = { atMs: 0, answeredBytes: 0 };
  #sweep: Timer | undefined;

  constructor(options: PendingWritesOptions) {
    this.#options = options;
    this.#limit = new BacklogLimit(options.bytesMax);
  }

  /** Changes what they may hold together. */
  resize(bytesMax: number): void {
    this.#limit.resize(bytesMax);
  }

  get size(): number {
    return this.#writes.size;
  }

  /**
   * Whether a write of this size may be added; always true if none is pending. A slow disk can delay writes
   * indefinitely, so beyond the limit the member refuses new ones instead of holding more and more in memory.
   */
  hasRoomFor(bytes: number): boolean {
    return this.#writes.size === 0 || this.#heldBytes + bytes + writeOverheadBytes <= this.#limit.bytes;
  }

  /**
   * Like `hasRoomFor`, for writes that keep the cluster running, such as compactions. They must not have to wait until
   * clients write less.
   */
  hasRoomForUpkeep(bytes: number): boolean {
    return this.#heldBytes + bytes + writeOverheadBytes <= this.#limit.bytesMax + upkeepBytesMax;
  }

  /** The time that the reads of all pending writes take on every member, as a number of keys. */
  get heldReads(): number {
    return this.#heldReads;
  }

  get #heldBytes(): number {
    return this.#addedBytes - this.#answeredBytes;
  }

  add(write: Write): void {
    this.#writes.add(write);
    this.#addedBytes += write.data.length + writeOverheadBytes;
    this.#heldReads += write.reads;
    if (this.#sweep === undefined) this.#sweepLater();
  }

  /** All pending writes, oldest first. */
  list(): Write[] {
    return this.#writes.list();
  }

  /** Returns the pending write whose entry has this data, if there is one. */
  find(data: Uint8Array): Write | undefined {
    if (this.#writes.size === 0) return undefined;
    findRequestId(data);
    return this.#get(cursor.low, cursor.high, data);
  }

  /** Like `find`, for a membership change, which carries its id in a different field. */
  findConfChange(id: bigint, data: Uint8Array): Write | undefined {
    return this.#get(Number(BigInt.asIntN(32, id)), Number(BigInt.asIntN(32, id >> 32n)), data);
  }

  /**
   * Compares the data too, because ids of different members can collide: etcd members in a mixed cluster derive theirs
   * from their start time.
   */
  #get(low: number, high: number, data: Uint8Array): Write | undefined {
    const number = this.#options.ids.numberOf(low, high);
    const write = number === 0 ? undefined : this.#writes.get(number);
    // On the leader both are the same array; a follower gets its proposals back as copies.
    if (write === undefined || write.data === data) return write;
    return Buffer.compare(write.data, data) === 0 ? write : undefined;
  }

  /** Answers a write with its result. */
  applied(write: Write, result: unknown): void {
    this.#appliedStartMs = Math.max(this.#appliedStartMs, write.startedMs);
    const listener = this.#take(write, true) as WriteListener<unknown> | undefined;
    listener?.applied(result);
  }

  /** Answers a write with an error. */
  failed(write: Write, error: unknown): void {
    this.#take(write, false)?.failed(error);
  }

  /** Answers all writes with an error, because the member stops. */
  stop(): void {
    this.#sweep?.cancel();
    this.#sweep = undefined;
    const error = new MemberError('stopped');
    for (let write = this.#writes.oldest(); write; write = this.#writes.oldest()) this.failed(write, error);
  }

  #take(write: Write, succeeded: boolean): WriteListener<never> | undefined {
    const { listener } = write;
    if (listener === undefined) return undefined;
    write.listener = undefined;
    this.#writes.delete(write);
    this.#answeredBytes += write.data.length + writeOverheadBytes;
    this.#heldReads -= write.reads;
    const { onAnswered, clock } = this.#options;
    onAnswered(write, succeeded, (clock.monotonicMs() - write.startedMs) / 1000);
    return listener;
  }

  #sweepLater(): void {
    const { clock } = this.#options;
    this.#lastSweep = { atMs: clock.monotonicMs(), answeredBytes: this.#answeredBytes };
    this.#sweep = clock.setTimer(sweepIntervalMs, () => this.#expire());
  }

  /** The oldest write that no later one has overtaken. Those are probably lost, and say nothing about the backlog. */
  #firstInLine(): Write | undefined {
    const isInLine = ({ startedMs }: Write) => startedMs >= this.#appliedStartMs;
    const oldest = this.#writes.oldest();
    return oldest === undefined || isInLine(oldest) ? oldest : this.#writes.list().find(isInLine);
  }

  #expire(): void {
    this.#sweep = undefined;
    const { clock, timeoutMs, timeouts } = this.#options;
    const nowMs = clock.monotonicMs();
    let oldest = this.#writes.oldest();
    this.#limit.adjust({
      waitedMs: nowMs - (this.#firstInLine()?.startedMs ?? nowMs),
      heldBytes: this.#heldBytes,
      answeredBytes: this.#answeredBytes - this.#lastSweep.answeredBytes,
      elapsedMs: nowMs - this.#lastSweep.atMs,
    });
    // All writes have the same timeout, so the oldest expires first. It was also sent to the earliest leader.
    while (oldest !== undefined && (oldest.startedMs <= nowMs - timeoutMs || timeouts.isLost(oldest))) {
      this.failed(oldest, timeouts.errorOf(oldest));
      oldest = this.#writes.oldest();
    }
    if (this.#writes.size > 0) this.#sweepLater();
    else this.#limit.reset();
  }
}
