import type { MaintenanceBackend } from '@quorate/grpc-server';
import type { Defragmenter } from '@quorate/member';
import { type Member, MemberError } from '@quorate/member';
import {
  AlarmType,
  AlarmTypeTable,
  DowngradeAction,
  DowngradeInfo,
  HashKVResponse,
  ResponseHeader,
  StatusResponse,
  serverErrors,
  services,
} from '@quorate/protocol';
import { databaseDamagedPrefix, etcdVersion, formatMinorVersion, parseVersion } from '@quorate/protocol/conventions';
import type { Place, Sharing } from '@quorate/scheduler';
import type { Pipeline } from './pipeline.ts';

const { Alarm, Status, Defragment, Hash, HashKV, Snapshot, MoveLeader, Downgrade } =
  services['etcdserverpb.Maintenance'];

export interface MaintenanceOptions {
  readonly defragmenter: Defragmenter;
  readonly quotaBytes: number;
  readonly sharing: Sharing;
}

/** Maintenance of one member: status, alarms, defragmentation, hashes, snapshots, leadership, downgrades. */
export function createMaintenanceBackend(pipeline: Pipeline, options: MaintenanceOptions): MaintenanceBackend {
  const { member } = pipeline;
  const { state } = member;
  const alarm = pipeline.operation(Alarm, async ({ request, call }) => {
    const { alarms, revision } = await member.propose('alarm', request, Alarm.request.encode(request), undefined, call);
    return { header: ResponseHeader.create({ revision }), alarms: [...alarms] };
  });
  const status = pipeline.operation(Status, () => statusOf(member, options.quotaBytes));
  const defragment = pipeline.operation(Defragment, async () => void (await options.defragmenter.defragment()));
  const hash = pipeline.operation(Hash, async () => {
    await state.flush();
    const { hash, revision } = await state.store.hash();
    return { header: ResponseHeader.create({ revision }), hash };
  });
  const snapshot = pipeline.operation(Snapshot, async ({ account }) => {
    // Each reads the whole database, and holds some megabytes until the client has read them.
    const place = options.sharing.snapshots.tryEnter(account);
    if (place === undefined) throw new MemberError('too-many-requests');
    try {
      const { database } = await state.copy();
      const close = () => {
        database.close();
        place.leave();
      };
      const storageVersion = state.clusterStore.storageVersion ?? '';
      return { sizeBytes: database.sizeBytes, storageVersion, chunks: inPlace(place, database), close };
    } catch (error) {
      place.leave();
      throw error;
    }
  });
  const moveLeader = pipeline.operation(
    MoveLeader,
    ({ request }) => member.moveLeader(request.targetId),
    () => {
      if (!member.leadership.isLeader) throw new MemberError('not-leader');
    },
  );
  return {
    alarm: (request, _raw, call) => alarm(request, call),
    status: (call) => status({}, call),
    defragment: (call) => defragment({}, call),
    hash: (call) => hash({}, call),
    hashKv: pipeline.operation(HashKV, async ({ request }) => {
      const { revision, ...hashed } = await state.store.hashKv(request.revision);
      return HashKVResponse.create({ header: ResponseHeader.create({ revision }), ...hashed });
    }),
    snapshot: (call) => snapshot({}, call),
    moveLeader: (targetId, call) => moveLeader({ targetId }, call),
    downgrade: pipeline.operation(Downgrade, async ({ request: { action, version }, call }) => {
      const { clusterStore } = state;
      const current = clusterStore.clusterVersion;
      let { revision } = state.store;
      if (action === DowngradeAction.Cancel) {
        // As in etcd, cancelling succeeds even if no downgrade is in progress.
        if (clusterStore.downgrade.enabled) ({ revision } = await member.version.setDowngrade(false, '', call));
      } else {
        const target = downgradeTarget(version, current);
        if (clusterStore.downgrade.enabled) throw new MemberError('downgrade-in-process');
        if (action === DowngradeAction.Enable) ({ revision } = await member.version.setDowngrade(true, target, call));
      }
      const decided = parseVersion(current ?? '');
      const header = ResponseHeader.create({ revision });
      return { header, version: decided ? formatMinorVersion(decided) : 'not_decided' };
    }),
    alarms: () => state.alarms.list(AlarmType.None),
  };
}

export function statusOf(member: Member, quotaBytes: number): StatusResponse {
  const { state } = member;
  const { leaderId, term, committedIndex, appliedIndex, isLearner } = member.status();
  const { database } = state.backend;
  const { downgrade, storageVersion } = state.clusterStore;
  const errors = state.alarms
    .list(AlarmType.None)
    .map(({ memberId, alarm }) => `memberID:${memberId} alarm:${AlarmTypeTable.names.get(alarm) ?? alarm}`);
  if (state.damage.found) errors.push(`${databaseDamagedPrefix}${state.damage.found.problem}`);
  return StatusResponse.create({
    header: ResponseHeader.create({ revision: state.store.revision }),
    version: etcdVersion,
    dbSize: database.sizeBytes(),
    dbSizeInUse: database.sizeInUseBytes(),
    dbSizeQuota: Number.isFinite(quotaBytes) ? quotaBytes : 0,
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

/** Leaves the place once the snapshot has been read or given up. */
async function* inPlace(place: Place, copy: { chunks(): AsyncIterable<Uint8Array> }): AsyncGenerator<Uint8Array> {
  using _place = place;
  yield* copy.chunks();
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
