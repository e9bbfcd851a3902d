import { leaseGrantCost, putCost, txnCost } from '@quorate/mvcc-store/responses';
import { AlarmAction, AlarmRequest, AlarmType, type PutRequest, type TxnRequest } from '@quorate/protocol';
import type { Sharing } from '@quorate/scheduler';
import type { LoggedRequests, RequestKind } from '../entry/request-envelope.ts';
import type { MemberState } from '../member-state.ts';

/** Estimates how many bytes a request adds to the database, as etcd does; 0 for kinds that never add any. */
export function costOf<K extends RequestKind>(kind: K, request: LoggedRequests[K]): number {
  // TypeScript does not narrow the request's type by its kind.
  if (kind === 'put') return putCost(request as PutRequest);
  if (kind === 'txn') return txnCost(request as TxnRequest);
  return kind === 'leaseGrant' ? leaseGrantCost : 0;
}

/**
 * Share of the quota that must be free inside a full file, so that writes are accepted into it. The file may grow by
 * the same share meanwhile, because large values need adjacent pages.
 */
const reusableShare = 0.1;

export interface SpaceQuotaOptions {
  readonly memberId: bigint;
  readonly quotaBytes: number;
  readonly state: Pick<MemberState, 'sizeBytes' | 'sizeInUseBytes' | 'alarms'>;
  readonly sharing: Pick<Sharing, 'isShortOfMemory'>;
}

/** Sends an alarm request through the log. */
export type ProposeAlarm = (request: AlarmRequest, raw: Uint8Array) => Promise<unknown>;

/** Enforces the maximum size of the database (`--quota-backend-bytes`). */
export class SpaceQuota {
  readonly #options: SpaceQuotaOptions;
  #isRaisingAlarm = false;
  #hasAskedForAlarm = false;

  constructor(options: SpaceQuotaOptions) {
    this.#options = options;
  }

  /**
   * Whether the database would stay within its quota after growing by this many bytes. A compaction does not shrink the
   * file but makes room in it. In etcd, that does not count until the file has been defragmented.
   */
  hasRoomFor(bytes: number): boolean {
    const { quotaBytes, state } = this.#options;
    const excess = state.sizeBytes + bytes - quotaBytes;
    if (excess < 0) return true;
    const margin = reusableShare * quotaBytes;
    return excess < margin && state.sizeInUseBytes + bytes < quotaBytes - margin;
  }

  /**
   * Like `hasRoomFor`, but also raises the NOSPACE alarm for the whole cluster if there is no room. Without memory for
   * the index, this member alone refuses writes.
   */
  admits(bytes: number, propose: ProposeAlarm): boolean {
    if (this.#options.sharing.isShortOfMemory) return false;
    if (this.hasRoomFor(bytes)) return true;
    void this.raiseAlarm(propose);
    return false;
  }

  /** Raises this member's NOSPACE alarm, unless it is raised or on its way. Never rejects. */
  async raiseAlarm(propose: ProposeAlarm): Promise<void> {
    const { memberId, state } = this.#options;
    if (this.#isRaisingAlarm || state.alarms.isRaised(memberId, AlarmType.Nospace)) return;
    this.#isRaisingAlarm = true;
    this.#hasAskedForAlarm = true;
    const request = AlarmRequest.create({ action: AlarmAction.Activate, memberId, alarm: AlarmType.Nospace });
    try {
      await propose(request, AlarmRequest.encode(request));
    } catch {
      // The next refused request tries again.
    } finally {
      this.#isRaisingAlarm = false;
    }
  }

  /** Whether `raiseAlarm` has been at work since the last call. */
  takeAskedForAlarm(): boolean {
    const hasAsked = this.#hasAskedForAlarm;
    this.#hasAskedForAlarm = this.#isRaisingAlarm;
    return hasAsked;
  }
}
