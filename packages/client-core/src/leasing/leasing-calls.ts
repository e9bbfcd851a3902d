import {
  Compare,
  CompareResult,
  CompareTarget,
  type RangeRequest,
  type RangeResponse,
  type TxnRequest,
  type TxnResponse,
} from '@quorate/protocol';
import type { KeyRange } from '../keys/key-range.ts';
import type { KeySpace } from '../keys/key-space.ts';
import type { TimerClock } from '../waiting/timer.ts';

/** Written to an owner's key to ask the owner to release it, as all of etcd's leasing clients do. */
export const revocation: Uint8Array = Buffer.from('REVOKE');

/** Whoever a call is made for may lose interest. */
export interface Cancellable {
  readonly signal?: AbortSignal | undefined;
}

/** What leasing needs of its surroundings. `Options` say on whose behalf a call is made. */
export interface LeasingCalls<Options extends Cancellable> {
  /** The keys that say who owns what. */
  readonly owners: KeySpace;
  /** The most bytes of values to keep. */
  readonly bytesMax: number;
  /** Defaults to the machine's. */
  readonly clock?: TimerClock | undefined;
  /** Fires when no more calls can be made, so that writers stop waiting. */
  readonly closed?: AbortSignal | undefined;
  /**
   * The lease of those keys; undefined while it is not certain to be alive. It must ask the clock, because timers are
   * late in a process that was blocked.
   */
  lease(): bigint | undefined;
  range(request: RangeRequest, options: Options): Promise<RangeResponse>;
  txn(request: TxnRequest, options: Options): Promise<TxnResponse>;
  /** The same for transactions that do no harm if they are executed twice. Some are for the owner itself. */
  repeatableTxn(request: TxnRequest, options?: Options): Promise<TxnResponse>;
  /** Gives up the lease, and so all keys, because one of them could not be released. */
  giveUp(): void;
  /** Creates the error for a write that always found new owners, or whose response makes no sense. */
  failure(code: 'conflict' | 'unknown', message: string): Error;
}

/** A condition that is true if no key in the range exists. */
export function missing({ key, rangeEnd }: KeyRange): Compare {
  return { ...created(key, 0), rangeEnd };
}

/** A condition that is true if a key is the one created at this revision. */
export function created(key: Uint8Array, revision: number): Compare {
  const targetUnion = { case: 'createRevision', value: revision } as const;
  return Compare.create({ key, target: CompareTarget.Create, result: CompareResult.Equal, targetUnion });
}

/** A condition that is true if a key is attached to this lease. With 0, it is true of a missing key too. */
export function attachedTo(key: Uint8Array, lease: bigint): Compare {
  const targetUnion = { case: 'lease', value: lease } as const;
  return Compare.create({ key, target: CompareTarget.Lease, result: CompareResult.Equal, targetUnion });
}

/** A key as the key of a `Map`. */
export function idOf(key: Uint8Array): string {
  return Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1');
}
