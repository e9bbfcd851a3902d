import type { IncomingMessage } from 'node:http';
import type {
  HashKVRequest,
  HashKVResponse,
  LeaseInternalRequest,
  LeaseInternalResponse,
  LeaseKeepAliveRequest,
  LeaseKeepAliveResponse,
  SnapshotBody,
} from '@quorate/protocol';

/**
 * The requests that peers send to a member besides raft messages. If a method rejects with an error that has a numeric
 * `peerStatus`, the answer has that HTTP status and the error's text; any other error becomes a 500.
 */
export interface PeerRequests {
  /** Returns the members as a JSON list. */
  members(): string;
  /** Returns the versions as a JSON document. */
  version(): string;
  /** Returns a JSON document that says how to reach this member's JSON gateway. Not in etcd. */
  gateway?(): string;
  /**
   * Promotes a learner; resolves with the members as a JSON list. `authorization` is the request's header, if it has
   * one.
   */
  promote(id: bigint, authorization: string | undefined): Promise<string>;
  /** Replaces the member, given as JSON, if the request proves that it comes from that member. */
  replace?(member: string, request: IncomingMessage): Promise<void>;
  /** `isCopy`: the database came from another member, and has not been confirmed by all voters. */
  hashKv(request: HashKVRequest): Promise<HashKVResponse & { readonly isCopy?: boolean }>;
  /** Resolves with undefined if there is no such lease. */
  renewLease(request: LeaseKeepAliveRequest): Promise<LeaseKeepAliveResponse | undefined>;
  /** Resolves with undefined if there is no such lease. */
  leaseTimeToLive(request: LeaseInternalRequest): Promise<LeaseInternalResponse | undefined>;
  /** Whether a downgrade of the cluster is in progress. */
  downgradeEnabled(): Promise<boolean>;
  /** The database and its SHA-256, for a member that repairs its own. It must include the entry `indexMin`. */
  database?(
    request: { readonly memberId: bigint; readonly indexMin: number },
    incoming: IncomingMessage,
  ): Promise<SnapshotBody>;
}

/**
 * An error with the HTTP status of the answer to the peer. The body is the text or, where peers expect it, JSON
 * `{"message": …}`.
 */
export class PeerRequestError extends Error {
  override readonly name = 'PeerRequestError';
  readonly peerStatus: number;
  readonly asJson: boolean;

  constructor(peerStatus: number, message: string, options?: ErrorOptions & { asJson?: boolean }) {
    super(message, options);
    this.peerStatus = peerStatus;
    this.asJson = options?.asJson ?? false;
  }
}
