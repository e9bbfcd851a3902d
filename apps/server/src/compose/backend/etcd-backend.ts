import type { EtcdBackend, MemberView } from '@quorate/grpc-server';
import type { Member } from '@quorate/member';
import type { Clock, Logger } from '@quorate/ports';
import type { Activity } from '../../activity/activity.ts';
import type { AuditLog } from '../../audit/audit-log.ts';
import { auditedBackend } from '../../audit/audited-backend.ts';
import type { MemberTracing } from '../../tracing/member-tracing.ts';
import { createAuthBackend } from './auth-backend.ts';
import { CallIdentity } from './call-identity.ts';
import { MemberClusterBackend } from './cluster-backend.ts';
import { MemberKvBackend } from './kv-backend.ts';
import { MemberLeaseBackend } from './lease-backend.ts';
import { type MaintenanceOptions, MemberMaintenanceBackend } from './maintenance-backend.ts';

export interface EtcdBackendOptions extends MaintenanceOptions {
  readonly clock: Clock;
  /** `--client-cert-auth`: the common name of a client certificate is a user name. */
  readonly clientCertAuth: boolean;
  readonly logger: Logger;
  readonly activity?: Activity | undefined;
  readonly auditLog?: AuditLog | undefined;
  readonly tracing?: MemberTracing | undefined;
}

/** Makes a member available to etcd's services. */
export function createEtcdBackend(member: Member, options: EtcdBackendOptions): EtcdBackend {
  const identity = new CallIdentity(member, options.clientCertAuth, options.logger);
  const untraced: EtcdBackend = {
    member: memberState(member),
    kv: new MemberKvBackend(member, identity, options.clock, options.logger),
    watch: {
      open: (sink, call) => {
        const source = member.state.watchHub.open(sink);
        if (call) options.activity?.addWatchStream(call, source);
        return source;
      },
      permit: ({ key, rangeEnd }, call) =>
        identity.as(call, (caller) => {
          member.state.damage.requireNotOutvoted();
          member.admission.permissions.requireRead(caller, key, rangeEnd);
        }),
    },
    lease: new MemberLeaseBackend(member, identity, options.activity),
    cluster: new MemberClusterBackend(member, identity, () => options.clock.wallMs()),
    maintenance: new MemberMaintenanceBackend(member, identity, options),
    auth: createAuthBackend(member, identity),
  };
  const backend = options.tracing?.backend(member, untraced) ?? untraced;
  return options.auditLog ? auditedBackend(backend, (call) => identity.of(call), options.auditLog) : backend;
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
