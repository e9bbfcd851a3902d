import { setTimeout as sleep } from 'node:timers/promises';
import { Entry, InternalRaftRequest, MessageType, PutRequest, RaftMessage } from '@quorate/protocol';
import { findRealEtcd } from '@quorate/real-etcd';
import { expect, it } from 'vitest';
import { KvClient } from './client/kv-client.ts';
import { ClusterView } from './cluster/cluster-view.ts';
import { Cluster } from './process/cluster.ts';
import type { MemberProcess } from './process/member-process.ts';

/** Writes without a pause at each member while something happens. Resolves with each put's revision or error. */
async function writeDuring(members: readonly MemberProcess[], happen: () => Promise<unknown>): Promise<unknown[]> {
  const outcomes: unknown[] = [];
  let isOver = false;
  const writers = [...members, ...members].map(async ({ endpoint }) => {
    const client = new KvClient(endpoint);
    while (!isOver) outcomes.push(await client.put('key', 'value').then(({ revision }) => revision, String));
    client.close();
  });
  await expect.poll(() => outcomes.length, { timeout: 60_000 }).toBeGreaterThan(10);
  await happen().finally(() => {
    isOver = true;
  });
  await Promise.all(writers);
  return outcomes;
}

it('a transfer, restarts and a killed leader fail no write at the other members, and apply none twice', async () => {
  await using cluster = await Cluster.start([{}, {}, {}]);
  using view = new ClusterView();
  const { members } = cluster;
  const without = (away: MemberProcess) => members.filter((member) => member !== away);
  const [next] = without((await view.leader(members)).member) as [MemberProcess];
  const outcomes = [await writeDuring(members, () => view.moveLeader(members, next))];
  for (const signal of ['SIGTERM', 'SIGKILL'] as const) {
    const { member } = await view.leader(members);
    outcomes.push(await writeDuring(without(member), () => member.stop(signal)));
    member.restart();
    await member.ready();
  }
  const all = outcomes.flat();
  expect(all.filter((outcome) => typeof outcome !== 'number')).toEqual([]);
  expect((await view.status((await view.leader(members)).member)).header?.revision).toBe(1 + all.length);
  await view.expectSame(members);
}, 240_000);

it('a member that stops finishes a write that has to wait for the next leader', async () => {
  await using cluster = await Cluster.start([{}, {}, {}]);
  using view = new ClusterView();
  const { member: leader } = await view.leader(cluster.members);
  const follower = cluster.members.find((member) => member !== leader) as MemberProcess;
  const client = new KvClient(follower.endpoint);
  await client.put('key', 'before');
  const other = cluster.members.find((member) => member !== leader && member !== follower) as MemberProcess;
  other.signal('SIGSTOP');
  await leader.stop('SIGKILL');
  const put = client.put('key', 'during').then(({ revision }) => revision, String);
  const metrics = async () => (await fetch(`${follower.endpoint}/metrics`)).text();
  await expect.poll(metrics, { timeout: 60_000 }).toContain('etcd_server_proposals_pending 1');
  const stopped = follower.stop();
  await sleep(1200);
  other.signal('SIGCONT');
  expect(await put).toBe(3);
  client.close();
  await stopped;
}, 240_000);

const servers = (['3.4', '3.5', '3.6', '3.7'] as const).flatMap((version) => {
  const found = findRealEtcd('etcd', version);
  return 'path' in found ? [{ name: `etcd ${version}`, program: [found.path] }] : [];
});

// Proposing a write again is safe beside these servers only because of this.
it.for(servers)('$name takes a proposal only in the term that it carries', { timeout: 240_000 }, async (server) => {
  await using cluster = await Cluster.start([{ kind: 'etcd', program: server.program, flags: ['--logger=zap'] }]);
  using view = new ClusterView();
  const { member, term } = await view.leader(cluster.members);
  const { clusterId = 0n, memberId = 0n } = (await view.status(member)).header ?? {};
  for (const [key, itsTerm] of Object.entries({ 'k/late': term - 1, 'k/current': term })) {
    const put = PutRequest.create({ key: Buffer.from(key) });
    const entries = [Entry.create({ data: InternalRaftRequest.encode(InternalRaftRequest.create({ id: 7n, put })) })];
    const proposal = { type: MessageType.MsgProp, from: memberId, to: memberId, term: itsTerm, entries };
    const body = RaftMessage.encode(RaftMessage.create({ ...proposal, logTerm: 2 ** 47, index: itsTerm }));
    const headers = {
      'X-Etcd-Cluster-ID': clusterId.toString(16),
      'X-Server-From': memberId.toString(16),
      'X-Server-Version': '3.7.0',
      'X-Min-Cluster-Version': '3.0.0',
    };
    expect((await fetch(`${member.peerUrl}/raft`, { method: 'POST', headers, body })).status).toBe(204);
  }
  const client = new KvClient(member.endpoint);
  await expect.poll(async () => [...(await client.range('k/')).keys()], { timeout: 30_000 }).toEqual(['k/current']);
  client.close();
});
