import type { EtcdBackend, MemberView } from '@quorate/grpc-server';
import type { Member } from '@quorate/member';
import type { Clock, Logger } from '@quorate/ports';
import { memberIdFromPeerUrls } from '@quorate/snapshot/cluster';
import type { Activity } from '../activity/activity.ts';
import { createAuthBackend } from './auth-backend.ts';
import { createClusterBackend } from './cluster-backend.ts';
import { createKvBackend } from './kv-backend.ts';
import { createLeaseBackend } from './lease-backend.ts';
import { createMaintenanceBackend, type MaintenanceOptions } from './maintenance-backend.ts';
import type { Pipeline } from './pipeline.ts';
import { createWatchBackend } from './watch-backend.ts';

export interface EtcdBackendOptions extends MaintenanceOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly activity?: Activity | undefined;
  /** Chooses the id of a member that is added. Default: from its URLs and the time, as in etcd. */
  readonly newMemberId?: (peerUrls: readonly string[]) => bigint;
}

/** Makes a member available to etcd's services. Every operation enters the pipeline. */
export function createEtcdBackend(pipeline: Pipeline, options: EtcdBackendOptions): EtcdBackend {
  const { clock, logger, activity } = options;
  const { newMemberId = (urls) => memberIdFromPeerUrls(urls, '', Math.floor(clock.wallMs() / 1000)) } = options;
  return {
    member: memberState(pipeline.member),
    kv: createKvBackend(pipeline, clock, logger),
    watch: createWatchBackend(pipeline, activity),
    lease: createLeaseBackend(pipeline, activity),
    cluster: createClusterBackend(pipeline, newMemberId),
    maintenance: createMaintenanceBackend(pipeline, options),
    auth: createAuthBackend(pipeline),
  };
}

function memberState(member: Member): MemberView {
  return {
    clusterId: member.clusterId,
    memberId: member.id,
    raftTerm: () => member.term,
    revision: () => member.state.store.revision,
    hasLeader: () => member.leadership.hasLeader,
    isElecting: () => member.leadership.isElecting,
    nextLeader: () => member.leadership.nextLeader(),
    isLearner: () => member.state.membership.get(member.id)?.isLearner ?? false,
    hasEtcdPeer: () => member.hasEtcdPeer,
    isCapable: () => member.state.clusterStore.clusterVersion !== undefined,
    onLeaderLost: (listener) => member.leadership.onLeaderLost(listener),
  };
}
