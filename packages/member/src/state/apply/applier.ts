import { assert, type Logger, mark } from '@quorate/ports';
import {
  AlarmAction,
  type AlarmMember,
  type AlarmRequest,
  AlarmType,
  type LeaseGrantRequest,
  type RevisionRaiseRequest,
} from '@quorate/protocol';
import type { SlicedWork, Slices } from '@quorate/scheduler';
import type { Permissions } from '../auth/entry-permissions.ts';
import { hasRun } from '../cluster/successor.ts';
import type { AppliedResults } from '../entry/applied-results.ts';
import type { LoggedRequest, RequestKind } from '../entry/request-envelope.ts';
import { MemberError } from '../member-error.ts';
import type { MemberState } from '../member-state.ts';
import { reportAlarm } from './report-alarm.ts';
import { costOf, type ProposeAlarm, type SpaceQuota } from './space-quota.ts';

/** The parts of the member that entries change or depend on. */
export interface ApplierTargets {
  readonly state: MemberState;
  readonly permissions: Permissions;
  readonly quota: SpaceQuota;
  readonly proposeAlarm: ProposeAlarm;
  readonly logger: Logger;
  /** Called after the cluster version was set. */
  readonly onClusterVersion: (version: string) => void;
}

/**
 * Executes the requests from the log one by one. The result must be the same on every member, so it may depend only on
 * earlier entries. Errors are results too.
 */
export class Applier {
  readonly #targets: ApplierTargets;
  /** What is left of a request that reads or changes so many keys that it takes several turns. */
  #rest: SlicedWork<AppliedResults[RequestKind]> | undefined;
  #hadRoom = true;

  constructor(targets: ApplierTargets) {
    this.#targets = targets;
  }

  /** Set while the rest of a request waits for the disk. */
  get wait(): Promise<void> | undefined {
    return this.#rest?.wait;
  }

  /**
   * Applies the request in the entry at `index`. Throws the error that the caller receives. Returns undefined if the
   * request is not complete and everything else should run first: then call it again, after `wait`. `isAwaited` tells
   * whether a client of this member waits for the result.
   */
  apply(logged: LoggedRequest, index: number, isAwaited: boolean): AppliedResults[RequestKind] | undefined {
    const result = this.#rest === undefined ? this.#begin(logged, index, isAwaited) : this.#continue(this.#rest);
    if (result === undefined || this.#hadRoom) return result;
    mark('an accepted write exceeds the quota');
    // Only the member that tells a client raises the alarm. Another may merely have a file that awaits defragmentation.
    if (isAwaited) void this.#targets.quota.raiseAlarm(this.#targets.proposeAlarm);
    // As in etcd, requests accepted before the alarm are applied even if they exceed the quota, and their callers get
    // the error as a warning.
    throw new MemberError('no-space');
  }

  #continue(work: SlicedWork<AppliedResults[RequestKind]>): AppliedResults[RequestKind] | undefined {
    this.#rest = undefined;
    if (work.step()) return work.result;
    this.#rest = work;
    return undefined;
  }

  #begin(logged: LoggedRequest, index: number, isAwaited: boolean): AppliedResults[RequestKind] | undefined {
    const { state, permissions, quota } = this.#targets;
    const cost = costOf(logged.kind, logged.request);
    state.alarms.requireAllowed(logged.kind, cost);
    permissions.requireLogged(logged);
    this.#hadRoom = cost === 0 || quota.hasRoomFor(cost);
    return this.#dispatch(logged, index, isAwaited);
  }

  #dispatch(logged: LoggedRequest, index: number, isAwaited: boolean): AppliedResults[RequestKind] | undefined {
    const { state, onClusterVersion } = this.#targets;
    const { store, lessor, auth, clusterStore } = state;
    const { turns } = store.sharing;
    switch (logged.kind) {
      case 'put':
        return store.put(logged.request);
      case 'deleteRange':
        // The deleted keys may fill much memory. The permissions, which depend on `prevKv`, have been checked by now.
        return this.#continue(
          turns.begin(store.deleteRangeSliced(isAwaited ? logged.request : { ...logged.request, prevKv: false })),
        );
      case 'txn':
        return this.#continue(turns.begin(store.writeTxnSliced(logged.request, { isAwaited })));
      case 'compaction':
        return { ...store.compact(logged.request.revision), revision: store.revision };
      case 'leaseGrant':
        return this.#grant(logged.request);
      case 'leaseRevoke':
        return this.#continue(turns.begin(this.#revoke(logged.request.id)));
      case 'leaseCheckpoint':
        lessor.checkpoint(logged.request.checkpoints);
        return { revision: store.revision };
      case 'alarm':
        return { alarms: this.#alarm(logged.request), revision: store.revision };
      case 'clusterVersionSet':
        clusterStore.setClusterVersion(logged.request.ver);
        onClusterVersion(logged.request.ver);
        return { revision: store.revision };
      case 'clusterMemberAttrSet': {
        const { memberId, memberAttributes } = logged.request;
        state.setPublished(memberId, memberAttributes ?? { name: '', clientUrls: [] });
        return { revision: store.revision };
      }
      case 'downgradeInfoSet':
        clusterStore.setDowngrade({
          enabled: logged.request.enabled,
          targetVersion: logged.request.enabled ? logged.request.ver : '',
        });
        return { revision: store.revision };
      case 'revisionRaise':
        this.#raise(logged.request);
        return { revision: store.revision };
      default:
        return { ...auth.apply(logged, index), revision: store.revision };
    }
  }

  *#revoke(id: bigint): Slices<AppliedResults['leaseRevoke']> {
    const { lessor, store } = this.#targets.state;
    yield* store.deleteKeysSliced(yield* lessor.sortKeys(id));
    lessor.revoke(id);
    return { revision: store.revision };
  }

  /** A member that has published itself may have clients, whose history must not vanish under them. */
  #raise({ revision, forced }: RevisionRaiseRequest): void {
    const { state, logger } = this.#targets;
    const from = state.store.revision;
    if (revision <= from || (!forced && state.membership.list().some(hasRun))) return;
    state.store.raise(revision);
    assert(state.store.compactRevision > from, 'no revision twice: the history before a raise is compacted');
    const cause = forced ? 'a forced start' : 'a restore';
    logger.info(`raised the revision after ${cause}, and marked the history compacted`, { from, to: revision });
  }

  #grant({ id, ttl }: LeaseGrantRequest): AppliedResults['leaseGrant'] {
    const { lessor, store } = this.#targets.state;
    return { id, ttl: lessor.grant(id, ttl), revision: store.revision };
  }

  #alarm({ action, memberId, alarm }: AlarmRequest): readonly AlarmMember[] {
    const { alarms } = this.#targets.state;
    switch (action) {
      case AlarmAction.Activate: {
        if (alarm === AlarmType.None) return [];
        const wasRaised = alarms.isRaised(memberId, alarm);
        const raised = alarms.activate(memberId, alarm);
        if (!wasRaised) reportAlarm(raised, 'raised', this.#targets);
        return [raised];
      }
      case AlarmAction.Deactivate: {
        const taken = alarms.deactivate(memberId, alarm);
        if (taken === undefined) return [];
        reportAlarm(taken, 'disarmed', this.#targets);
        return [taken];
      }
      default:
        return alarms.list(alarm);
    }
  }
}
