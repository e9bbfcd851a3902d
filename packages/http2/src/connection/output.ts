import type { Http2Clock } from '../limits/clock.ts';
import type { Transport } from '../transport/transport.ts';
import { TurnEnd } from './turn-end.ts';

/**
 * No more data is added to a write of this size. Each write costs a system call and, with TLS, a turn of the event
 * loop. Small responses wait behind a millisecond of data at most, at a gigabit per second.
 */
const writeBytesEnough = 112 * 1024;

/** Consecutive writes before other connections get their turn. */
const writesPerTurnMax = 4;

/** Reusable buffers of one size, shared by all connections of the process. */
class BufferPool {
  readonly bytes: number;
  readonly #kept: Buffer[] = [];
  readonly #keptMax: number;

  constructor(bytes: number, keptMax: number) {
    this.bytes = bytes;
    this.#keptMax = keptMax;
  }

  acquire(): Buffer {
    return this.#kept.pop() ?? Buffer.allocUnsafeSlow(this.bytes);
  }

  release(buffer: Buffer): void {
    if (this.#kept.length < this.#keptMax) this.#kept.push(buffer);
  }
}

/**
 * A single answer or event fits into a tiny buffer, and the small responses of one turn into a small one. As many
 * connections as there are pooled buffers can answer in one turn without allocating, for example when one event goes to
 * ten thousand watchers. This matters because allocating memory outside the heap can trigger full garbage collections.
 */
const tiny = new BufferPool(512, 16 * 1024);
const small = new BufferPool(8 * 1024, 1024);

const medium = new BufferPool(32 * 1024, 64);

/** Room for a full write of data, including its last frame. */
const large = new BufferPool(144 * 1024, 16);

const nothing = Buffer.alloc(0);

function acquire(bytesMin: number): Buffer {
  if (bytesMin <= tiny.bytes) return tiny.acquire();
  if (bytesMin <= small.bytes) return small.acquire();
  if (bytesMin <= medium.bytes) return medium.acquire();
  return bytesMin <= large.bytes ? large.acquire() : Buffer.allocUnsafeSlow(bytesMin);
}

function release(buffer: Buffer): void {
  if (buffer.length === tiny.bytes) tiny.release(buffer);
  else if (buffer.length === small.bytes) small.release(buffer);
  else if (buffer.length === medium.bytes) medium.release(buffer);
  else if (buffer.length === large.bytes) large.release(buffer);
}

/** What the output needs from its connection. */
export interface OutputOwner {
  /** There is room, so queued data may be written. */
  onRoom(): void;
  /** The transport did not accept a write immediately. */
  onBlocked(): void;
}

/**
 * Collects the frames of a turn and passes them to the transport in one write. While the transport has not accepted a
 * write, everything else waits here. A connection only holds a buffer while there is output, so idle connections hold
 * none.
 */
export class Output {
  /** Where frames are written. Valid from `reserve` until the next call of any method here. */
  buffer: Buffer = nothing;
  /** Bytes in `buffer`. */
  length = 0;
  /** The transport still holds an earlier write. */
  blocked = false;
  bytesSent = 0;
  readonly #transport: Transport;
  readonly #turnEnd: TurnEnd;
  readonly #owner: OutputOwner;
  /** The buffer that the transport has not accepted yet. */
  #inFlight: Buffer = nothing;
  #scheduled = false;
  #finished = false;

  constructor(transport: Transport, clock: Http2Clock, owner: OutputOwner) {
    this.#transport = transport;
    this.#turnEnd = TurnEnd.of(clock);
    this.#owner = owner;
  }

  /**
   * Reserves `bytes` of output and returns their offset in `buffer`, for the caller to fill in. They are sent at the
   * end of the turn.
   */
  reserve(bytes: number): number {
    const offset = this.length;
    const needed = offset + bytes;
    if (needed > this.buffer.length) this.#grow(needed);
    this.length = needed;
    if (!this.#scheduled) {
      this.#scheduled = true;
      this.#turnEnd.add(this.#flushScheduled);
    }
    return offset;
  }

  /** Whether data may be added. False while the transport is blocked or enough has been collected for a write. */
  get hasRoom(): boolean {
    return !this.blocked && this.length < writeBytesEnough;
  }

  /** Writes the collected output, and whatever the owner adds when asked, until the transport blocks. */
  flush(): void {
    // Output added by the owner is written by the next iteration of this loop, so it need not be scheduled.
    this.#scheduled = true;
    let writes = 0;
    while (this.length > 0 && !this.blocked && !this.#finished && writes < writesPerTurnMax) {
      this.#write();
      writes++;
      if (this.blocked) this.#owner.onBlocked();
      else this.#owner.onRoom();
    }
    if (writes === writesPerTurnMax && this.length > 0) this.#turnEnd.add(this.#flushScheduled);
    else this.#scheduled = false;
  }

  /** The transport has accepted everything. */
  onDrain(): void {
    this.blocked = false;
    release(this.#inFlight);
    this.#inFlight = nothing;
    this.#owner.onRoom();
    this.flush();
  }

  /** Nothing more may be written. Drops the collected output. */
  finish(): void {
    this.#finished = true;
    release(this.buffer);
    this.buffer = nothing;
    this.length = 0;
  }

  #write(): void {
    const buffer = this.buffer;
    const bytes = buffer.subarray(0, this.length);
    this.buffer = nothing;
    this.length = 0;
    this.bytesSent += bytes.length;
    this.blocked = true;
    if (this.#transport.write(bytes)) {
      this.blocked = false;
      release(buffer);
    } else this.#inFlight = buffer;
  }

  readonly #flushScheduled = (): void => {
    this.#scheduled = false;
    this.flush();
  };

  #grow(needed: number): void {
    const larger = acquire(Math.max(needed, Math.min(this.buffer.length * 2, needed * 2)));
    this.buffer.copy(larger, 0, 0, this.length);
    release(this.buffer);
    this.buffer = larger;
  }
}
