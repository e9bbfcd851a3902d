import type { Compare } from '@quorate/protocol';
import type { CallOptions } from '../connection/call-options.ts';
import type { Session, SessionOptions } from '../session/session.ts';

/** Options for acquiring a lock. `timeoutMs` limits the wait, `signal` ends it. */
export interface LockOptions extends SessionOptions {
  /** The session to hold the lock with. By default, the lock creates its own. */
  readonly session?: Session | undefined;
}

/**
 * A lock that is held. `await using` releases it at the end of the block. If it was lost, the release rejects with
 * `lease-lost`, unless `signal` has told the program, or it has used `isHeld()` or `revision` to guard its writes.
 */
export interface HeldLock extends AsyncDisposable {
  /** The key that represents this holder in the queue. */
  readonly key: Uint8Array;
  /**
   * Fencing token: every later holder of the lock has a higher one. Pass it to the resource that the lock protects, so
   * that it can reject requests from earlier holders.
   */
  readonly revision: number;
  /**
   * Fires when the lock is released or lost, because the session ended or someone deleted the key. Stop the protected
   * work then.
   */
  readonly signal: AbortSignal;
  /** A transaction condition that holds while the lock is still held. */
  isHeld(): Compare;
  release(options?: CallOptions): Promise<void>;
}

/**
 * A named lock. Clients that want it wait in a queue.
 *
 * @example
 * ```ts
 * import { EtcdClient, op } from '@quorate/client';
 *
 * await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:2379' });
 * await using lock = await client.mutex('locks/invoice').acquire({ ttlSeconds: 15, timeoutMs: 5_000 });
 * const { succeeded } = await client.kv.txn().if(lock.isHeld()).do(op.put('invoice', 'sent')).commit();
 * console.log(succeeded, lock.revision);
 * ```
 */
export interface Mutex {
  readonly name: Uint8Array;
  /** Waits in the queue for the lock, also through outages. Rejects with `lease-lost`, `aborted` or `timeout`. */
  acquire(options?: LockOptions): Promise<HeldLock>;
  /** Acquires the lock if it is free. Otherwise resolves with `undefined`, also if the same session holds it. */
  tryAcquire(options?: LockOptions): Promise<HeldLock | undefined>;
  /**
   * Runs `work` while holding the lock, and returns its result or throws its error. Rejects with `lease-lost` and
   * `mayHaveExecuted` if the lock was lost before the work ended. If the lock cannot be released
   * afterwards, it ends with its lease, and the channel `quorate.client.notice` says so.
   */
  with<T>(work: (lock: HeldLock) => Promise<T> | T, options?: LockOptions): Promise<T>;
}
