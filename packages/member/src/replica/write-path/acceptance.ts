import type { Store } from '@quorate/mvcc-store';
import type { DeleteRangeRequest, TxnRequest } from '@quorate/protocol';
import { type Account, limits } from '@quorate/scheduler';
import type { AlarmRegistry } from '../../state/alarm-registry.ts';
import { costOf, type ProposeAlarm, type SpaceQuota } from '../../state/apply/space-quota.ts';
import type { Caller } from '../../state/auth/caller.ts';
import type { Permissions } from '../../state/auth/entry-permissions.ts';
import type { LoggedRequests, RequestKind } from '../../state/entry/request-envelope.ts';
import { MemberError } from '../../state/member-error.ts';
import type { EntrySupport } from '../version/entry-support.ts';
import type { PendingWrites } from './pending-writes.ts';

/** Committed but unapplied entries beyond which new requests are refused, as in etcd. */
const unappliedEntriesMax = 5000;

/** The same limit for lease revocations when they have priority, as in etcd. */
const unappliedBeforeRevokeMax = 2 * unappliedEntriesMax;

/** Writes that read less are never refused because of others. */
const manyReads = 50;

/**
 * Requests that are refused while pending writes hold too much memory. The others keep the cluster running or free
 * space.
 */
const refusedWhenOverloaded: ReadonlySet<RequestKind> = new Set([
  'put',
  'txn',
  'deleteRange',
  'leaseGrant',
  'authenticate',
]);

export interface AcceptanceOptions {
  readonly permissions: Pick<Permissions, 'admit'>;
  /** Resolves when everything committed at the time of the call has been applied here. */
  readonly barrier: () => Promise<void>;
  readonly support: Pick<EntrySupport, 'mayIncludeEtcd'>;
  readonly state: {
    readonly store: Pick<Store, 'checkWrite'>;
    readonly alarms: Pick<AlarmRegistry, 'isAnyActive' | 'requireAllowed'>;
  };
  readonly quota: Pick<SpaceQuota, 'admits'>;
  readonly pending: PendingWrites;
  /** Number of entries that are committed but not yet applied. */
  readonly unappliedEntries: () => number;
  readonly prioritisesLeaseRevoke: boolean | undefined;
  readonly proposeAlarm: ProposeAlarm;
}

/** Decides whether a request may enter the log. */
export class Acceptance {
  readonly #options: AcceptanceOptions;

  constructor(options: AcceptanceOptions) {
    this.#options = options;
  }

  /**
   * Whether the caller may do this, and no alarm forbids it. Returns undefined if so. Otherwise the promise
   * rejects, unless this member only has to catch up with the cluster.
   */
  permit<K extends RequestKind>(kind: K, request: LoggedRequests[K], caller: Caller): Promise<unknown> | undefined {
    const { permissions, barrier } = this.#options;
    const permitted = permissions.admit(kind, request, caller, barrier);
    const allowed = this.#admitUnderAlarms(kind, request);
    return permitted || allowed ? Promise.all([permitted, allowed]) : undefined;
  }

  /** etcd 3.5 heeds only the alarm that changed last, so beside etcd a request that any alarm forbids is not logged. */
  #admitUnderAlarms<K extends RequestKind>(kind: K, request: LoggedRequests[K]): Promise<void> | undefined {
    const { state, support, barrier } = this.#options;
    if (!state.alarms.isAnyActive) return undefined;
    const costBytes = costOf(kind, request);
    try {
      state.alarms.requireAllowed(kind, costBytes);
      return undefined;
    } catch {
      return support.mayIncludeEtcd ? barrier().then(() => state.alarms.requireAllowed(kind, costBytes)) : undefined;
    }
  }

  /**
   * The time that all members need to apply a request, as a number of keys to read.
   *
   * @throws StoreError if the request alone reads or deletes too much
   */
  readsOf(kind: RequestKind, request: unknown, account: Account | undefined): number | Promise<number> {
    const { store } = this.#options.state;
    if (kind === 'txn') return store.checkWrite({ case: 'requestTxn', value: request as TxnRequest }, account);
    if (kind !== 'deleteRange') return 0;
    return store.checkWrite({ case: 'requestDeleteRange', value: request as DeleteRangeRequest }, account);
  }

  /**
   * Whether the member has room for a request of this size: in its memory, in the database, and in the time for its
   * `reads`.
   *
   * @throws MemberError `no-space`, `too-many-requests`
   */
  requireRoom<K extends RequestKind>(kind: K, request: LoggedRequests[K], bytes: number, reads: number): void {
    const { pending, quota, proposeAlarm } = this.#options;
    // Otherwise a few kilobytes of transactions that compare many keys could delay all other writes until they fail.
    const readsTooMuch = reads > manyReads && pending.heldReads > 0 && pending.heldReads + reads > limits.keysRead.max;
    if (readsTooMuch) throw new MemberError('too-many-requests');
    const cost = costOf(kind, request);
    if (cost > 0 && !quota.admits(cost, proposeAlarm)) throw new MemberError('no-space');
    if (!this.#keepsUpWith(kind, bytes)) throw new MemberError('too-many-requests');
  }

  #keepsUpWith(kind: RequestKind, bytes: number): boolean {
    const { pending, unappliedEntries, prioritisesLeaseRevoke } = this.#options;
    const hasPriority = kind === 'leaseRevoke' && prioritisesLeaseRevoke === true;
    const unappliedMax = hasPriority ? unappliedBeforeRevokeMax : unappliedEntriesMax;
    const hasRoom = pending.hasRoomFor(bytes) || (!refusedWhenOverloaded.has(kind) && pending.hasRoomForUpkeep(bytes));
    return hasRoom && unappliedEntries() <= unappliedMax;
  }
}
