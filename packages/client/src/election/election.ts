import type { Compare } from '@quorate/protocol';
import type { CallOptions } from '../connection/call-options.ts';
import type { BytesLike } from '../kv/bytes.ts';
import type { Session, SessionOptions } from '../session/session.ts';

/** Options of a campaign. `timeoutMs` limits the wait, `signal` ends it. */
export interface CampaignOptions extends SessionOptions {
  /** The session to campaign with. By default, the campaign creates its own. */
  readonly session?: Session | undefined;
}

/** The current leader, as any client can see it. */
export interface ElectedLeader {
  readonly key: Uint8Array;
  /** The value that the leader has proclaimed. */
  readonly value: Uint8Array;
  /** Revision at which the candidacy began. Every later leader has a higher one. */
  readonly revision: number;
  /** Revision of the last proclamation. */
  readonly modRevision: number;
  readonly leaseId: bigint;
}

/**
 * An election that was won. `await using` resigns at the end of the block. If the office was lost, resigning rejects
 * with `lease-lost`, unless `signal` has told the program, or it has used `isLeader()` or `revision` to guard its
 * writes.
 */
export interface Leadership extends AsyncDisposable {
  readonly key: Uint8Array;
  /** Fencing token: every later leader has a higher one. */
  readonly revision: number;
  /** Fires when the leadership is lost or given up. Stop acting as the leader then. */
  readonly signal: AbortSignal;
  /** A transaction condition that holds while this candidate is still the leader. */
  isLeader(): Compare;
  /** Changes the proclaimed value. Rejects with `not-elected` if this candidate is no longer the leader. */
  proclaim(value: BytesLike, options?: CallOptions): Promise<void>;
  resign(options?: CallOptions): Promise<void>;
}

/**
 * A named election. One candidate leads at a time, and the others wait in a queue.
 *
 * @example
 * ```ts
 * import { EtcdClient, text } from '@quorate/client';
 *
 * await using client = new EtcdClient({ endpoints: 'http://127.0.0.1:2379' });
 * const election = client.election('offices/mayor');
 * await using leadership = await election.campaign('Ada', { ttlSeconds: 15 });
 * for await (const leader of election.observe()) {
 *   console.log(leader && text(leader.value), leadership.signal.aborted);
 *   break;
 * }
 * ```
 */
export interface Election {
  readonly name: Uint8Array;
  /** Waits until elected, also through outages. Rejects with `lease-lost`, `aborted` or `timeout`. */
  campaign(value: BytesLike, options?: CampaignOptions): Promise<Leadership>;
  /** The current leader, or `undefined` if there is none. */
  leader(options?: CallOptions): Promise<ElectedLeader | undefined>;
  /** Yields the current leader, and again whenever the leader or its value changes; `undefined` while there is none. */
  observe(options?: { readonly signal?: AbortSignal | undefined }): AsyncIterableIterator<ElectedLeader | undefined>;
}
