import type { RaftMessage } from '@quorate/protocol';
import type { PeerHandler, SnapshotBody } from '@quorate/protocol/conventions';
import type { ClusterMember } from '@quorate/snapshot/cluster';

/**
 * Connects this member with the others. Delivery is best effort, as raft expects: a message may be lost, duplicated or
 * late. Messages to a member that was not added are dropped.
 */
export interface PeerTransport {
  /** Sets the receiver of messages; called once, before anything else. */
  setHandler(handler: PeerHandler): void;
  /**
   * Sends messages to the members in their `to`, none of them MsgSnap. Must not block, and drops messages when its
   * buffers are full. It only borrows the data of their entries, so it encodes them before it returns.
   */
  send(messages: readonly RaftMessage[]): void;
  /** Sends a MsgSnap followed by the database, and reports the result to `PeerHandler.reportSnapshot`. */
  sendSnapshot(message: RaftMessage, body: SnapshotBody): void;
  addPeer(id: bigint, urls: readonly string[]): void;
  updatePeer(id: bigint, urls: readonly string[]): void;
  removePeer(id: bigint): void;
  /** Since when (monotonic milliseconds) the member has been reachable without a break; undefined when it is not. */
  activeSinceMs(id: bigint): number | undefined;
  /**
   * The kinds of entries that a member has announced to be able to apply, besides those that every member can; `etcd`
   * for a member that runs etcd, undefined for one that has not connected yet.
   */
  entryKindsOf(id: bigint): ReadonlySet<string> | 'etcd' | undefined;
  /** Where messages to this id go. It knows that also of a sender that is no member here yet. */
  urlsOf(id: bigint): readonly string[] | undefined;
  /** Closes all connections. */
  stop(): Promise<void>;
}

/** Decides with whom a transport exchanges messages. */
export interface PeerGate {
  /** What the member shows of its origin, with every request and response. */
  readonly shown: string;
  /** Why a member that shows this must be refused, if it must. Without an id, only the origins are compared. */
  refusal(
    id: bigint | undefined,
    shown: { origin?: string | undefined; fingerprint?: string | undefined },
  ): string | undefined;
}

/** The member that forwards a question to the leader, and its raft term when it does. */
export interface Asker {
  readonly memberId: bigint;
  readonly term: number;
}

/** In seconds. The remaining time is negative if the lease has expired and waits to be revoked. */
export interface LeaseTimes {
  readonly grantedTtl: number;
  readonly remainingTtl: number;
}

/** The details of a lease that clients may see. */
export interface LeaseTimeToLive extends LeaseTimes {
  readonly keys: readonly Uint8Array[];
  /** In place of `keys`, if the caller allows it: the parts of that field of a `LeaseTimeToLiveResponse`. */
  readonly encodedKeys?: readonly Uint8Array[];
  /** The revision of the leader's users and roles, if authentication is on and the leader tells it. */
  readonly authRevision?: number;
}

/** A lease's TTL in seconds if it was renewed. After `undecided`, ask again. */
export type RenewalOutcome = number | 'not-found' | 'undecided';

/**
 * Requests to other members besides raft messages. Each goes to one member, by its peer URLs. For the leader these are
 * determined when a request is sent, because another one may lead by then.
 */
export interface RemoteMembers {
  /** The member's server version, `3.7.1`. Rejects if it does not answer in time. */
  serverVersion(urls: readonly string[]): Promise<string>;
  /** Asks the leader to renew a lease. Resolves with its TTL in seconds, or undefined if the lease does not exist. */
  renewLease(leaderUrls: () => readonly string[], id: bigint, timeoutMs?: number): Promise<number | undefined>;
  /**
   * Renews many leases in one request, at a leader that runs Quorate. The outcomes are in the same order. Resolves with
   * undefined if a proxy refuses the route, as one does that only allows etcd's.
   */
  renewLeases(
    urls: readonly string[],
    ids: readonly bigint[],
    timeoutMs: number,
  ): Promise<readonly RenewalOutcome[] | undefined>;
  /** Like `renewLeases`, but only asks for their times. The leader must have announced `batchesLeaseTimes`. */
  leaseTimes(
    urls: readonly string[],
    ids: readonly bigint[],
    timeoutMs: number,
    asker: Asker,
  ): Promise<readonly (LeaseTimes | 'not-found')[] | undefined>;
  /** Asks the leader about a lease; undefined if the lease does not exist. */
  leaseTimeToLive(
    leaderUrls: () => readonly string[],
    id: bigint,
    withKeys: boolean,
    timeoutMs?: number,
    asker?: Asker,
  ): Promise<LeaseTimeToLive | undefined>;
  /**
   * Asks the leader to promote a learner on behalf of the token's owner; resolves with the members after that. Rejects
   * with a MemberError if the leader refuses.
   */
  promote(urls: readonly string[], id: bigint, authorization: string | undefined): Promise<readonly ClusterMember[]>;
}
