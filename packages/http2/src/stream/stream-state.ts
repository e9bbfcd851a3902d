import type { ErrorCode } from '../frame/http2-error.ts';
import { checkHeaders, type OutgoingHeaders } from '../hpack/header-block.ts';
import type { HeaderField } from '../hpack/header-entry.ts';
import type { Http2Stream } from './stream.ts';

/** What a stream needs from its connection. */
export interface StreamOwner {
  /** The limit from `Http2Limits.streamQueueBytesMax`. */
  readonly streamQueueBytesMax: number;
  /**
   * Sends data of a stream with an empty queue immediately, if windows and output allow. Returns false if it must be
   * queued.
   */
  sendNow(stream: StreamState, data: Uint8Array | readonly Uint8Array[], length: number, endStream: boolean): boolean;
  /** The stream has added another `length` bytes to its queue. */
  enqueued(stream: StreamState, length: number): void;
  sendHeaders(streamId: number, headers: OutgoingHeaders, endStream: boolean): void;
  /** This side has sent END_STREAM. */
  localSideDone(stream: StreamState): void;
  /** Ends the stream with RST_STREAM. */
  resetByUs(stream: StreamState, code: ErrorCode): void;
  /**
   * Returns `bytes` of credit to the peer, for the connection's window and, unless the stream is over, for the
   * stream's.
   */
  giveCredit(stream: StreamState, bytes: number): void;
  /** Returns `bytes` of credit for the connection's window. */
  giveConnectionCredit(bytes: number): void;
  /** Increases the stream's window immediately. */
  allow(stream: StreamState, bytes: number): void;
}

/**
 * One stream, kept small because there is one for every request. Holds its windows and the queue waiting for them:
 *
 *     parts[partIndex] from partOffset on │ parts[partIndex + 1] │ …   = queuedBytes, then END_STREAM or trailers
 */
export abstract class StreamState implements Http2Stream {
  readonly id: number;
  protected readonly owner: StreamOwner;
  closed = false;
  remoteEnded = false;
  localEnded = false;
  /** END_STREAM has been written, not just queued. */
  localDone = false;
  /** Bytes that this side may send. Negative after the peer has shrunk its initial window (RFC 9113 section 6.9.2). */
  sendWindow: number;
  /** Bytes that the peer may still send. */
  receiveWindow: number;
  /** Consumed bytes not yet returned to the peer's window. */
  credit = 0;
  /** Bytes delivered but not consumed. */
  unconsumed = 0;
  /** Bytes of DATA still expected according to the content-length; -1 if there was none. */
  contentLeft = -1;
  queuedBytes = 0;
  parts: Uint8Array[] | undefined = undefined;
  partIndex = 0;
  partOffset = 0;
  /** Who waits for the queue to let go of parts, each with the `queueProgress` at which it has. */
  #lenders: { readonly end: number; readonly onTaken: () => void }[] | undefined = undefined;
  trailers: OutgoingHeaders | undefined = undefined;
  /** The stream is in the scheduler's list of streams that can send. */
  ready = false;
  nextReady: StreamState | undefined = undefined;
  /** `onWritable` must be called once the queue has shrunk. */
  owesWritable = false;
  /** Bytes of the queue sent so far, which shows the watchdog that there is progress. */
  queueProgress = 0;
  stalledAt = -1;
  stalledSinceMs = 0;

  constructor(id: number, owner: StreamOwner, sendWindow: number, receiveWindow: number) {
    this.id = id;
    this.owner = owner;
    this.sendWindow = sendWindow;
    this.receiveWindow = receiveWindow;
  }

  /** These methods report the peer's actions to the handler. */
  abstract tellData(bytes: Uint8Array, endStream: boolean, isLent: boolean): void;
  abstract tellTrailers(trailers: readonly HeaderField[]): void;
  abstract tellReset(code: ErrorCode): void;
  abstract tellWritable(): void;

  get writable(): boolean {
    return this.queuedBytes <= this.owner.streamQueueBytesMax;
  }

  sendData(data: Uint8Array | readonly Uint8Array[], endStream: boolean): boolean {
    if (this.closed || this.localEnded) return this.writable;
    const length = data instanceof Uint8Array ? data.length : totalBytes(data);
    if (length === 0 && !endStream) return this.writable;
    this.localEnded = endStream;
    if (this.queuedBytes === 0 && this.owner.sendNow(this, data, length, endStream)) return true;
    this.parts ??= [];
    if (data instanceof Uint8Array) this.parts.push(data);
    else for (const part of data) this.parts.push(part);
    this.queuedBytes += length;
    this.owner.enqueued(this, length);
    if (this.writable) return true;
    this.owesWritable = true;
    return false;
  }

  whenTaken(onTaken: () => void): void {
    if (this.queuedBytes === 0) onTaken();
    else {
      this.#lenders ??= [];
      this.#lenders.push({ end: this.queueProgress + this.queuedBytes, onTaken });
    }
  }

  #tellLenders(progress: number): void {
    const lenders = this.#lenders;
    while (lenders?.[0] !== undefined && lenders[0].end <= progress) lenders.shift()?.onTaken();
  }

  sendTrailers(trailers: OutgoingHeaders): void {
    if (this.closed || this.localEnded) return;
    checkHeaders(trailers);
    this.localEnded = true;
    if (this.queuedBytes > 0) this.trailers = trailers;
    else this.#sendLast(trailers);
  }

  /** Called when the queue is empty but END_STREAM was not sent with its last frame. */
  sendQueuedTrailers(): void {
    const trailers = this.trailers;
    this.trailers = undefined;
    if (trailers !== undefined) this.#sendLast(trailers);
  }

  reset(code: ErrorCode): void {
    if (!this.closed) this.owner.resetByUs(this, code);
  }

  consumed(bytes: number): void {
    const counted = Math.min(bytes, this.unconsumed);
    if (counted <= 0) return;
    this.unconsumed -= counted;
    this.owner.giveCredit(this, counted);
  }

  stored(bytes: number): void {
    const counted = Math.min(bytes, this.unconsumed);
    if (counted <= 0) return;
    this.unconsumed -= counted;
    this.owner.giveConnectionCredit(counted);
  }

  allow(bytes: number): void {
    if (bytes > 0) this.owner.allow(this, bytes);
  }

  /** Drops the queued data and trailers. */
  clearQueue(): void {
    this.parts = undefined;
    this.partIndex = 0;
    this.partOffset = 0;
    this.queuedBytes = 0;
    this.trailers = undefined;
    this.owesWritable = false;
    this.#tellLenders(Number.POSITIVE_INFINITY);
  }

  /** Copies `length` bytes from the front of the queue to `target` and removes them. */
  takeQueued(target: Uint8Array, offset: number, length: number): void {
    const parts = this.parts as Uint8Array[];
    let at = offset;
    const end = offset + length;
    while (at < end) {
      const part = parts[this.partIndex] as Uint8Array;
      const taken = Math.min(part.length - this.partOffset, end - at);
      target.set(part.subarray(this.partOffset, this.partOffset + taken), at);
      at += taken;
      this.partOffset += taken;
      if (this.partOffset < part.length) continue;
      parts[this.partIndex++] = sent;
      this.partOffset = 0;
    }
    this.queuedBytes -= length;
    this.queueProgress += length;
    if (this.queuedBytes > 0) this.#compact(parts);
    else this.#restart(parts);
    this.#tellLenders(this.queueProgress);
  }

  /** Removes parts that were sent from the list once they are most of it. */
  #compact(parts: Uint8Array[]): void {
    if (this.partIndex < 64 || this.partIndex * 2 < parts.length) return;
    parts.splice(0, this.partIndex);
    this.partIndex = 0;
  }

  #restart(parts: Uint8Array[]): void {
    parts.length = 0;
    this.partIndex = 0;
    this.partOffset = 0;
  }

  #sendLast(trailers: OutgoingHeaders): void {
    this.owner.sendHeaders(this.id, trailers, true);
    this.owner.localSideDone(this);
  }
}

/** Replaces a part that was sent, so that its memory can be freed. */
const sent = new Uint8Array(0);

function totalBytes(parts: readonly Uint8Array[]): number {
  let total = 0;
  for (let index = 0; index < parts.length; index++) total += (parts[index] as Uint8Array).length;
  return total;
}
