import type { Call, DatabaseCopy, MaintenanceBackend } from '@quorate/grpc-server';
import { type Member, MemberError } from '@quorate/member';
import type { Defragmenter } from '@quorate/member/internal';
import {
  AlarmAction,
  type AlarmMember,
  type AlarmRequest,
  AlarmResponse,
  AlarmType,
  AlarmTypeTable,
  DowngradeAction,
  DowngradeInfo,
  type DowngradeRequest,
  DowngradeResponse,
  etcdVersion,
  formatMinorVersion,
  type HashKVRequest,
  HashKVResponse,
  HashResponse,
  parseVersion,
  ResponseHeader,
  StatusResponse,
  serverErrors,
} from '@quorate/protocol';
import { databaseDamagedPrefix } from '@quorate/protocol/internal';
import type { Place, Sharing } from '@quorate/sharing';
import type { CallIdentity } from './call-identity.ts';

export interface MaintenanceOptions {
  readonly defragmenter: Defragmenter;
  readonly quotaBytes: number;
  readonly sharing: Sharing;
}

/** Maintenance of one member: status, alarms, defragmentation, hashes, snapshots, leadership, downgrades. */
export class MemberMaintenanceBackend implements MaintenanceBackend {
  readonly #member: Member;
  readonly #identity: CallIdentity;
  readonly #options: MaintenanceOptions;

  constructor(member: Member, identity: CallIdentity, options: MaintenanceOptions) {
    this.#member = member;
    this.#identity = identity;
    this.#options = options;
  }

  async alarm(request: AlarmRequest, raw: Uint8Array, call: Call): Promise<AlarmResponse> {
    if (request.action === AlarmAction.Get) await this.#requireIdentity(call);
    else await this.#requireAdministrator(call);
    const { alarms, revision } = await this.#member.propose('alarm', request, raw, undefined, call);
    return AlarmResponse.create({ header: ResponseHeader.create({ revision }), alarms: [...alarms] });
  }

  async status(call: Call): Promise<StatusResponse> {
    await this.#requireIdentity(call);
    const { state } = this.#member;
    const { leaderId, term, committedIndex, appliedIndex, isLearner } = this.#member.status();
    const { database } = state.backend;
    const { downgrade, storageVersion } = state.clusterStore;
    const errors = this.alarms().map(
      ({ memberId, alarm }) => `memberID:${memberId} alarm:${AlarmTypeTable.names.get(alarm) ?? alarm}`,
    );
    if (state.damage.found) errors.push(`${databaseDamagedPrefix}${state.damage.found.problem}`);
    return StatusResponse.create({
      header: ResponseHeader.create({ revision: state.store.revision }),
      version: etcdVersion,
      dbSize: database.sizeBytes(),
      dbSizeInUse: database.sizeInUseBytes(),
      dbSizeQuota: Number.isFinite(this.#options.quotaBytes) ? this.#options.quotaBytes : 0,
      leader: leaderId,
      raftIndex: committedIndex,
      raftTerm: term,
      raftAppliedIndex: appliedIndex,
      errors: leaderId === 0n ? [serverErrors['no-leader'][1], ...errors] : errors,
      isLearner,
      storageVersion: storageVersion ?? '',
      downgradeInfo: DowngradeInfo.create({ enabled: downgrade.enabled, targetVersion: downgrade.targetVersion }),
    });
  }

  async defragment(call: Call): Promise<void> {
    await this.#requireAdministrator(call);
    await this.#options.defragmenter.defragment();
  }

  async hash(call: Call): Promise<HashResponse> {
    await this.#requireAdministrator(call);
    await this.#member.state.flush();
    const { hash, revision } = await this.#member.state.store.hash();
    return HashResponse.create({ header: ResponseHeader.create({ revision }), hash });
  }

  async hashKv({ revision }: HashKVRequest, call: Call): Promise<HashKVResponse> {
    await this.#requireAdministrator(call);
    const { revision: current, ...hashed } = await this.#member.state.store.hashKv(revision);
    return HashKVResponse.create({ header: ResponseHeader.create({ revision: current }), ...hashed });
  }

  async snapshot(call: Call): Promise<DatabaseCopy> {
    const { permissions } = this.#member.admission;
    const caller = await this.#identity.of(call);
    permissions.requireAdministrator(caller);
    // Each reads the whole database, and holds some megabytes until the client has read them.
    const place = this.#options.sharing.snapshots.tryEnter(call.peer.account);
    if (place === undefined) throw new MemberError('too-many-requests');
    const { state } = this.#member;
    try {
      const { database } = await state.copy();
      // The copy may have waited, and so be from after the caller lost the right to it.
      const refusal = permissions.administratorError(caller);
      if (refusal) {
        database.close();
        throw refusal;
      }
      return {
        sizeBytes: database.sizeBytes,
        storageVersion: state.clusterStore.storageVersion ?? '',
        chunks: inPlace(place, database.chunks()),
      };
    } catch (error) {
      place.leave();
      throw error;
    }
  }

  async moveLeader(targetId: bigint, call: Call): Promise<void> {
    await this.#requireAdministrator(call);
    await this.#member.moveLeader(targetId);
  }

  async downgrade({ action, version }: DowngradeRequest, call: Call): Promise<DowngradeResponse> {
    await this.#requireAdministrator(call);
    await this.#member.linearizableBarrier();
    // A member that lagged may only now know that the caller has no right to this.
    await this.#requireAdministrator(call);
    const { clusterStore, store } = this.#member.state;
    const current = clusterStore.clusterVersion;
    let { revision } = store;
    if (action === DowngradeAction.Cancel) {
      // As in etcd, cancelling succeeds even if no downgrade is in progress.
      if (clusterStore.downgrade.enabled) ({ revision } = await this.#member.version.setDowngrade(false, '', call));
    } else {
      const target = downgradeTarget(version, current);
      if (clusterStore.downgrade.enabled) throw new MemberError('downgrade-in-process');
      if (action === DowngradeAction.Enable) {
        ({ revision } = await this.#member.version.setDowngrade(true, target, call));
      }
    }
    const decided = parseVersion(current ?? '');
    return DowngradeResponse.create({
      header: ResponseHeader.create({ revision }),
      version: decided ? formatMinorVersion(decided) : 'not_decided',
    });
  }

  alarms(): readonly AlarmMember[] {
    return this.#member.state.alarms.list(AlarmType.None);
  }

  async #requireIdentity(call: Call): Promise<void> {
    this.#member.admission.permissions.requireIdentity(await this.#identity.of(call));
  }

  async #requireAdministrator(call: Call): Promise<void> {
    this.#member.admission.permissions.requireAdministrator(await this.#identity.of(call));
  }
}

/** Leaves the place once the snapshot has been read or given up. */
async function* inPlace(place: Place, chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  using _place = place;
  yield* chunks;
}

/** Returns the target version of a downgrade, which must be exactly one minor version below the cluster's. */
function downgradeTarget(version: string, clusterVersion: string | undefined): string {
  const target = parseVersion(version);
  if (!target) throw new MemberError('wrong-downgrade-version-format');
  const current = parseVersion(clusterVersion ?? '');
  if (!current) throw new MemberError('cluster-version-unavailable');
  if (target.major !== current.major || target.minor !== current.minor - 1) {
    throw new MemberError('invalid-downgrade-target-version');
  }
  return `${target.major}.${target.minor}.0`;
}
