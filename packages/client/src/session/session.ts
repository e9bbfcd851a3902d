import type { TimerClock } from '@quorate/client-core';
import { type CallOptions, callOptionsIn } from '../connection/call-options.ts';
import { awaitRelease } from '../connection/end-of-scope.ts';
import type { LeaseLostError } from '../errors/etcd-error.ts';
import type { Lease, Leases } from '../lease/lease.ts';

export interface SessionOptions extends CallOptions {
  /** How long locks and candidacies outlive a process that dies, in seconds. Defaults to 60. */
  readonly ttlSeconds?: number | undefined;
}

/**
 * A lease that shows that a process is alive. Locks and candidacies are attached to it, and end when it does.
 *
 * @example
 * ```ts
 * import { EtcdClient } from '@quorate/client';
 *
 * await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:2379' });
 * await using session = await client.session({ ttlSeconds: 15 });
 * await using first = await client.mutex('locks/one').acquire({ session });
 * await using second = await client.mutex('locks/two').acquire({ session });
 * console.log(first.revision < second.revision, session.signal.aborted);
 * ```
 */
export interface Session extends AsyncDisposable {
  readonly lease: Lease;
  /** Fires when the session ends. If the lease was lost, the reason is a {@link LeaseLostError}. */
  readonly signal: AbortSignal;
  /** Ends the session, and releases all locks and candidacies attached to it. Waits 5 s unless given `timeoutMs`. */
  close(options?: CallOptions): Promise<void>;
}

/** The Go client's default. It leaves enough time to elect a new leader and to find it. */
const ttlSecondsDefault = 60;

/** Starts a session with its own lease. */
export async function createSession(leases: Leases, clock: TimerClock, options: SessionOptions): Promise<Session> {
  const lease = await leases.grant(options.ttlSeconds ?? ttlSecondsDefault, callOptionsIn(options));
  return {
    lease,
    signal: lease.signal,
    close: (callOptions) => awaitRelease(clock, 'the session', callOptions, lease.revoke(callOptions)),
    [Symbol.asyncDispose]: () => lease[Symbol.asyncDispose](),
  };
}
