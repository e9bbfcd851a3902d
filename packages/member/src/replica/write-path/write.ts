import type { ConfChange } from '@quorate/protocol';
import type { Account } from '@quorate/scheduler';
import type { Caller } from '../../state/auth/caller.ts';
import type { LoggedRequests, RequestKind } from '../../state/entry/request-envelope.ts';

/** Receives the outcome of a write: one of the two methods is called, once. */
export interface WriteListener<Result> {
  /** The client for which it is written. Its meter gets the time that applying takes. */
  readonly account?: Account | undefined;
  /** The client's call. Once it is cancelled, the write is not proposed any more, and fails unless it is in the log. */
  readonly call?: { readonly cancelled: boolean } | undefined;
  applied(result: Result): void;
  failed(error: unknown): void;
}

/** A request of this member on its way through the log, from its acceptance to its response. */
export interface Write {
  /** See `RequestIds`. */
  readonly number: number;
  readonly kind: RequestKind | 'confChange';
  readonly request: LoggedRequests[RequestKind] | ConfChange;
  readonly caller: Caller;
  /** The data of its log entry. */
  readonly data: Uint8Array;
  /** The time that its reads take on every member, as a number of keys. */
  readonly reads: number;
  /** Set if only this member may propose it, and only as the leader of this term. */
  readonly term: number | undefined;
  /** Monotonic milliseconds. */
  readonly startedMs: number;
  /** The raft term in which it was proposed; 0 if raft has not accepted it, or it was lost for certain. */
  proposedTerm: number;
  /** The commit index when it was proposed. Its entry can only come after that. */
  proposedAfterIndex: number;
  /** Undefined once the write has been answered. */
  listener: WriteListener<never> | undefined;
}
