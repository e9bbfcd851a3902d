import type { IncomingMessage } from 'node:http';
import type {
  HashKVRequest,
  HashKVResponse,
  LeaseInternalRequest,
  LeaseKeepAliveRequest,
  LeaseKeepAliveResponse,
} from '@quorate/protocol';
import type { SnapshotBody } from '@quorate/protocol/conventions';
import type { RenewalOutcome, TimesOutcome } from '../framing/lease-batch.ts';
import type { LeaseAsker, LeaseResponse } from '../framing/lease-question.ts';

/** What Quorate members add to a hash. */
export interface HashProvenance {
  /** The member's database came from another one, and no independent member has confirmed it. */
  readonly isCopy?: boolean;
  /** The member knows that a majority has other keys. */
  readonly isOutvoted?: boolean;
}

/** The revisions after `from` up to `to` as a compaction at `floor` leaves them, and the asker's hash and position. */
export type HashRangeRequest = Readonly<Record<'from' | 'to' | 'floor' | 'hash' | 'index' | 'revision', number>> & {
  /** 1 asks for the running sum of all records up to `to`, instead of reading them. */
  readonly summed?: number;
};

/**
 * The requests that peers send to a member besides raft messages. If a method rejects with an error that has a numeric
 * `peerStatus`, the response has that HTTP status and the error's text; any other error becomes a 500.
 */
export interface PeerRequests {
  /** Throws to refuse a request, raft messages included. Anybody may ask for the members and the versions. */
  admit?(request: IncomingMessage): void;
  /** Returns the members as a JSON list. */
  members(): string;
  /** Returns checksums of the users and leases, which are sent with the members. Not in etcd. */
  digests?(): string;
  /** Returns how far it has seen the members' logs, which is sent with them too. Not in etcd. */
  positions?(): string;
  /** Returns the versions as a JSON document. */
  version(): string;
  /** Returns a JSON document that says how to reach this member's JSON gateway. Not in etcd. */
  gateway?(): string;
  /** Returns a JSON object with the checksums that this member remembers of the log, by index. Not in etcd. */
  stamps?(): string;
  /** Resolves with what this member says about its backup target and another member's probe in it. Not in etcd. */
  backupTarget?(probe: string): Promise<object>;
  /**
   * Promotes a learner; resolves with the members as a JSON list. `authorization` is the request's header, if it has
   * one.
   */
  promote(id: bigint, authorization: string | undefined): Promise<string>;
  /** Replaces the member, given as JSON, if the request proves that it comes from that member. */
  replace?(member: string, request: IncomingMessage): Promise<void>;
  hashKv(request: HashKVRequest): Promise<HashKVResponse & HashProvenance>;
  /** Hashes a range of revisions. Not in etcd. */
  hashRange?(request: HashRangeRequest): Promise<HashKVResponse & HashProvenance>;
  /** Resolves with undefined if there is no such lease. */
  renewLease(request: LeaseKeepAliveRequest): Promise<LeaseKeepAliveResponse | undefined>;
  /** Renews many leases, and resolves with the outcomes in the same order. Not in etcd. */
  renewLeases(ids: readonly bigint[]): Promise<readonly RenewalOutcome[]>;
  /** Resolves with the times of many leases, in the same order. Not in etcd. */
  leaseTimes(ids: readonly bigint[], asker?: LeaseAsker): Promise<readonly TimesOutcome[]>;
  /** Resolves with undefined if there is no such lease. */
  leaseTimeToLive(request: LeaseInternalRequest, asker?: LeaseAsker): Promise<LeaseResponse | undefined>;
  /** Whether a downgrade of the cluster is in progress. */
  downgradeEnabled(): Promise<boolean>;
  /** The database and its SHA-256, for a member that repairs its own. It must include the entry `indexMin`. */
  database?(
    request: { readonly memberId: bigint; readonly indexMin: number; readonly ticket?: string | undefined },
    incoming: IncomingMessage,
  ): Promise<SnapshotBody>;
}

/**
 * An error with the HTTP status of the response to the peer. The body is the text or, where peers expect it, JSON
 * `{"message": …}`.
 */
export class PeerRequestError extends Error {
  override readonly name = 'PeerRequestError';
  readonly peerStatus: number;
  readonly asJson: boolean;
  /** Healthy members get this response, so it is not logged. */
  readonly isRoutine: boolean;

  constructor(peerStatus: number, message: string, options?: ErrorOptions & { asJson?: boolean; isRoutine?: boolean }) {
    super(message, options);
    this.peerStatus = peerStatus;
    this.asJson = options?.asJson ?? false;
    this.isRoutine = options?.isRoutine ?? false;
  }
}
