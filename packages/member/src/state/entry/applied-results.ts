import type { DeleteRangeResult, PutResult, TxnResult } from '@quorate/mvcc-store';
import type { AlarmMember, Entry } from '@quorate/protocol';
import type { AuthRequestKind, AuthResults } from '../auth/store/auth-requests.ts';
import type { RequestKind } from './request-envelope.ts';

/** Part of the result of every applied request. */
export interface Applied {
  /**
   * The store's revision right after the request, for the response header: a client that watches from there misses
   * nothing.
   */
  readonly revision: number;
}

type AppliedAuthResults = { [K in AuthRequestKind]: AuthResults[K] & Applied };

/** The result of each kind of request. */
export interface AppliedResults extends Record<Exclude<RequestKind, AuthRequestKind>, Applied>, AppliedAuthResults {
  put: PutResult;
  deleteRange: DeleteRangeResult;
  txn: TxnResult;
  /** `done` resolves when the compacted records have been deleted. */
  compaction: Applied & { readonly done: Promise<void> };
  /** `ttl` is the granted TTL in seconds. */
  leaseGrant: Applied & { readonly id: bigint; readonly ttl: number };
  /** The alarms that were listed, raised or cleared. */
  alarm: Applied & { readonly alarms: readonly AlarmMember[] };
}

/** An entry whose request was applied or refused. */
export interface AppliedEntry {
  readonly entry: Entry;
  readonly error: Error | undefined;
  /** The call of this member's client that made the request. */
  readonly call: object | undefined;
}
