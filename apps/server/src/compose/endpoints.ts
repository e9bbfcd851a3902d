import type { EndpointsBackend } from '@quorate/grpc-server';
import type { Member, MemberBackups } from '@quorate/member';
import { RangeRequest } from '@quorate/protocol';
import { etcdVersion } from '@quorate/protocol/conventions';
import { visibleArguments } from '../config/visible-arguments.ts';
import type { HealthCounts } from '../metrics/health-metrics.ts';
import { memoryUsage } from '../process/process-memory.ts';

/** The response to `/version`. */
export function versionsOf(member: Member): { etcdserver: string; etcdcluster: string; storage: string } {
  const { clusterVersion, storageVersion } = member.state.clusterStore;
  return {
    etcdserver: etcdVersion,
    etcdcluster: clusterVersion ?? 'not_decided',
    storage: storageVersion ?? 'unknown',
  };
}

/** Provides the HTTP endpoints with a member's state. */
export function endpointsBackend(
  member: Member,
  health: HealthCounts,
  metricsText: () => Promise<string>,
  backups: MemberBackups | undefined,
): EndpointsBackend {
  const probe = RangeRequest.create({ key: Uint8Array.of(0), limit: 1, keysOnly: true });
  return {
    version: () => versionsOf(member),
    probeRead: async (serializable) => {
      if (!serializable) {
        member.agreement.requireUndisputed();
        // A quorum confirms reads without its disks. etcd's members do not, and so fail this check.
        if (member.progress.isStalled) throw new Error('no write is committed: the quorum does not store entries');
        await member.linearizableBarrier();
      }
      await member.state.store.rangeSliced(probe);
    },
    damage: () => member.state.damage.found?.problem,
    metrics: metricsText,
    debugVars: () => ({
      cmdline: visibleArguments(),
      memstats: memoryUsage(),
      'raft.status': raftStatus(member),
      ...(backups === undefined ? {} : { backup: backups.description }),
      server: { id: member.id.toString(16), version: etcdVersion, revision: member.state.store.revision },
    }),
    onHealth: (isHealthy) => health.countHealth(isHealthy),
    onCheck: (type, name, hasPassed) => health.countCheck(type, name, hasPassed),
  };
}

/** Raft's status with the field names of etcd's `raft.status`. */
function raftStatus(member: Member): Record<string, unknown> {
  const status = member.raftStatus();
  const hex = (id: bigint) => id.toString(16);
  return {
    id: hex(status.id),
    term: status.hardState.term,
    vote: hex(status.hardState.vote),
    commit: status.hardState.commit,
    lead: hex(status.leaderId),
    raftState: status.role,
    applied: status.appliedIndex,
    progress: Object.fromEntries(
      status.progress.map(({ id, matchIndex, nextIndex, state }) => [
        hex(id),
        { match: matchIndex, next: nextIndex, state },
      ]),
    ),
    leadtransferee: hex(status.transfereeId),
  };
}
