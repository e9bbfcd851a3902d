import {
  DeleteRangeRequest,
  emptyBytes,
  type KeyValue,
  PutRequest,
  RangeRequest,
  RangeResponse,
} from '@quorate/protocol';
import { hostClock, type TimerClock } from '../waiting/timer.ts';
import { GuardedWrites } from './guarded-writes.ts';
import {
  attachedTo,
  type Cancellable,
  created,
  idOf,
  type LeasingCalls,
  missing,
  revocation,
} from './leasing-calls.ts';

/** Maximum number of owned keys. Each costs the members a key attached to a lease. */
const heldMax = 10_000;

/** Time after releasing a key before it may be owned again, in milliseconds, so that its writers get through. */
const coolDownMs = 500;

/** An owned key. */
interface Held {
  /** The encoded response to a read. */
  readonly bytes: Uint8Array;
  /** The revision from which on it is owned. */
  readonly revision: number;
}

/** Requests to own a key that have no response yet. */
interface Taking {
  requests: number;
  /** The last revision meanwhile at which an owner of the key was asked to release it, or lost it. */
  endedRevision: number;
}

/**
 * Keys that are read from memory until somebody writes them. Each owned key is marked by another one, which is attached
 * to the owner's lease. All clients that write these keys must do so through {@link writes}.
 */
export class LeasedKeys<Options extends Cancellable> {
  readonly writes: GuardedWrites<Options>;
  readonly #calls: LeasingCalls<Options>;
  readonly #clock: TimerClock;
  readonly #held = new Map<string, Held>();
  #heldBytes = 0;
  /** The lease with which keys were last taken. They are released on request even while it is uncertain. */
  #lastLease: bigint | undefined;
  readonly #taking = new Map<string, Taking>();
  /** For each key that was asked for lately, the time until which it is not owned again, earliest first. */
  readonly #cooling = new Map<string, number>();

  constructor(calls: LeasingCalls<Options>) {
    this.#calls = calls;
    this.#clock = calls.clock ?? hostClock;
    this.writes = new GuardedWrites(calls);
  }

  /** Number of keys that can be read without a request. */
  get size(): number {
    return this.#held.size;
  }

  /**
   * Reads one key from memory if it is owned, or else from a member, and tries to own it. Returns the encoded
   * `RangeResponse`, or undefined for a request that the caller has to send itself.
   */
  async read(request: RangeRequest, options: Options): Promise<Uint8Array | undefined> {
    const lease = this.#calls.lease();
    if (lease === undefined || !isPlainGet(request)) return undefined;
    const id = idOf(request.key);
    const held = this.#held.get(id);
    if (held !== undefined) return held.bytes;
    const isCooling = this.#clock.monotonicMs() < (this.#cooling.get(id) ?? 0);
    const isFull = this.#held.size >= heldMax || this.#heldBytes >= this.#calls.bytesMax;
    if (isCooling || isFull) return undefined;
    return await this.#take(id, request.key, lease, options);
  }

  /** To be called for every put of an owner's key. */
  ownerPut({ key, value, lease, createRevision, modRevision }: KeyValue): void {
    if (Buffer.compare(value, revocation) !== 0) return;
    const id = idOf(this.#calls.owners.leaveKey(key));
    const nowMs = this.#clock.monotonicMs();
    this.#cooling.delete(id);
    this.#cooling.set(id, nowMs + coolDownMs);
    for (const [old, untilMs] of this.#cooling) {
      if (untilMs > nowMs) break;
      this.#cooling.delete(old);
    }
    this.#end(id, modRevision);
    if (lease === (this.#calls.lease() ?? this.#lastLease)) void this.#release(Uint8Array.from(key), createRevision);
  }

  /** To be called for every deletion of an owner's key, with its revision. */
  ownerDeleted(key: Uint8Array, revision: number): void {
    this.#end(idOf(this.#calls.owners.leaveKey(key)), revision);
    this.writes.ownerDeleted(key);
  }

  /** To be called when the lease has ended, because others may write the keys from then on. */
  clear(): void {
    this.#held.clear();
    this.#heldBytes = 0;
  }

  async #take(id: string, key: Uint8Array, lease: bigint, options: Options): Promise<Uint8Array | undefined> {
    const owner = this.#calls.owners.enterKey(key);
    const put = { request: { case: 'requestPut', value: PutRequest.create({ key: owner, lease }) } } as const;
    const get = { request: { case: 'requestRange', value: RangeRequest.create({ key }) } } as const;
    // A key with a lease disappears without a write, and so without a request to release it.
    const compare = [missing({ key: owner, rangeEnd: emptyBytes }), attachedTo(key, 0n)];
    const request = { compare, success: [put, get], failure: [get] };
    const taking = this.#taking.get(id) ?? { requests: 0, endedRevision: 0 };
    this.#taking.set(id, taking);
    taking.requests++;
    this.#lastLease = lease;
    try {
      const { succeeded, responses, header } = await this.#calls.repeatableTxn(request, options);
      const response = responses.at(-1)?.response;
      if (response?.case !== 'responseRange') return undefined;
      const bytes = RangeResponse.encode({ ...response.value, header });
      if (!succeeded) return bytes;
      const revision = header?.revision ?? 0;
      // The request to release the key may have overtaken this response.
      if (taking.endedRevision > revision) void this.#release(owner, revision);
      else if (this.#calls.lease() === lease) this.#hold(id, { bytes: Uint8Array.from(bytes), revision });
      return bytes;
    } finally {
      if (--taking.requests === 0) this.#taking.delete(id);
    }
  }

  #hold(id: string, held: Held): void {
    this.#forget(id);
    this.#held.set(id, held);
    this.#heldBytes += held.bytes.length;
  }

  /** Nothing that was read before this revision may be served any more. */
  #end(id: string, revision: number): void {
    const taking = this.#taking.get(id);
    if (taking !== undefined) taking.endedRevision = Math.max(taking.endedRevision, revision);
    if ((this.#held.get(id)?.revision ?? 0) < revision) this.#forget(id);
  }

  #forget(id: string): void {
    this.#heldBytes -= this.#held.get(id)?.bytes.length ?? 0;
    this.#held.delete(id);
  }

  /** The revision keeps a request that arrives late from releasing the key after it has been owned again. */
  async #release(owner: Uint8Array, createRevision: number): Promise<void> {
    const remove = { case: 'requestDeleteRange', value: DeleteRangeRequest.create({ key: owner }) } as const;
    const request = { compare: [created(owner, createRevision)], success: [{ request: remove }], failure: [] };
    // If the key remained, writers would be blocked as long as the lease is renewed.
    await this.#calls.repeatableTxn(request).catch(() => this.#calls.giveUp());
  }
}

/** Whether a request reads the current state of one key. */
function isPlainGet(request: RangeRequest): boolean {
  const { key, rangeEnd, revision, keysOnly, countOnly } = request;
  const bounds = [
    revision,
    request.minModRevision,
    request.maxModRevision,
    request.minCreateRevision,
    request.maxCreateRevision,
  ];
  return key.length > 0 && rangeEnd.length === 0 && !keysOnly && !countOnly && bounds.every((bound) => bound === 0);
}
