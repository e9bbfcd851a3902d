import type { ClusterSource } from '@quorate/diagnosis';
import type { Member } from '@quorate/member';
import { AlarmRequest, AlarmTypeTable } from '@quorate/protocol';
import { etcdVersion, hexId } from '@quorate/protocol/conventions';
import { MetricRegistry, progressMetrics } from '@quorate/server/parts';
import { asRoot } from '../clients/as-root.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';

/** `--command-timeout` */
const timeoutMs = 5_000;

/** What `quoratectl doctor` sees of a simulated cluster, with the server's own metrics of progress. */
export function doctorSource(cluster: SimulatedCluster): ClusterSource {
  const { clock, network } = cluster;
  const pause = (ms: number) => new Promise<void>((resolve) => clock.setTimer(ms, resolve));
  const ask = <Answer>(memberId: string | undefined, question: (member: Member) => Answer | Promise<Answer>) => {
    const isAsked = ({ id, isRunning, life }: SimulatedCluster['members'][number]) =>
      memberId === undefined ? isRunning && life?.isServing : hexId(id) === memberId;
    const late = pause(timeoutMs).then(() => Promise.reject(new Error('no response')));
    return Promise.race([late, cluster.members.find(isAsked)?.call(question) ?? late]);
  };
  const metricsOf = (member: Member) =>
    [
      `etcd_server_id{server_id="${hexId(member.id)}"} 1`,
      `etcd_server_proposals_applied_total ${member.status().appliedIndex}`,
      ...member.state.membership.list().map(({ id }) => {
        const isActive = network.connectedSinceMs(member.id, id) !== undefined;
        return `etcd_network_active_peers{Remote="${hexId(id)}"} ${Number(isActive)}`;
      }),
      new MetricRegistry([progressMetrics(member)]).text(),
    ].join('\n');
  return {
    call: <Answer>(path: string, request: object, memberId?: string) =>
      ask(memberId, async (member) => {
        const header = { member_id: `${member.id}`, cluster_id: `${member.clusterId}` };
        return { header, ...(await respond(member, path, request)) } as Answer;
      }),
    fetchText: (_path, memberId) => ask(memberId, metricsOf),
    keyText: String,
    pause,
  };
}

/** The gateway's JSON, as far as the checks of the quorum read it. */
async function respond(member: Member, path: string, request: object): Promise<object> {
  if (path === 'maintenance/alarm') {
    const list = AlarmRequest.create();
    await member.propose('alarm', list, AlarmRequest.encode(list), asRoot(member));
    const alarms = member.state.alarms.list(list.alarm);
    return {
      alarms: alarms.map((each) => ({ memberID: `${each.memberId}`, alarm: AlarmTypeTable.names.get(each.alarm) })),
    };
  }
  if (path === 'cluster/member/list') {
    if ('linearizable' in request) await member.linearizableBarrier();
    const members = member.state.membership.list();
    return { members: members.map(({ id, name, isLearner }) => ({ ID: `${id}`, name, isLearner })) };
  }
  if (path !== 'maintenance/status') return {};
  const { leaderId, term, committedIndex, appliedIndex, isLearner } = member.status();
  const indexes = { raftTerm: term, raftIndex: committedIndex, raftAppliedIndex: appliedIndex };
  return { version: etcdVersion, leader: `${leaderId}`, isLearner, ...indexes };
}
