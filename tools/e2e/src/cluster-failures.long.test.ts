import { describe, expect, it } from 'vitest';
import { KvClient } from './client/kv-client.ts';
import { ClusterView } from './cluster/cluster-view.ts';
import { forgetfulDisk } from './disk/forgetful-disk.ts';
import { WriteLoad } from './load/write-load.ts';
import { Cluster } from './process/cluster.ts';
import type { MemberProcess } from './process/member-process.ts';
import { hasManyCases } from './programs/cases.ts';

const three = [{}, {}, {}];
const others = (cluster: Cluster, gone: MemberProcess) => cluster.members.filter((member) => member !== gone);
const endpointsOf = (members: readonly MemberProcess[]) => members.map((member) => member.endpoint);

describe('three members under 1,000 writes a second', () => {
  it('transfer leadership in exactly one term when the leader is stopped', async () => {
    await using cluster = await Cluster.start(three);
    using view = new ClusterView();
    await using load = new WriteLoad({ endpoints: cluster.endpoints, perSecond: 1000 });
    for (let stop = 0; stop < 3; stop++) {
      await load.more(500);
      const { member: leader, term } = await view.leader(cluster.members);
      const staying = others(cluster, leader);
      load.target(endpointsOf(staying));
      const ended = leader.stop('SIGTERM');
      // Without a transfer, the others would first wait for the election timeout.
      await leader.log.waitFor('leadership transfer finished', 120_000);
      expect((await view.leader(staying)).term).toBe(term + 1);
      expect(await ended).toEqual({ code: null, signal: 'SIGTERM' });
      await load.more(200);
      leader.restart();
      await leader.ready();
      load.target(cluster.endpoints);
    }
    await load.stop();
    await view.expectNothingLost(load, cluster.members);
    cluster.assertCleanLogs();
  });

  it('continue without a frozen leader, which becomes a follower when resumed', async () => {
    await using cluster = await Cluster.start(three);
    using view = new ClusterView();
    await using load = new WriteLoad({ endpoints: cluster.endpoints, perSecond: 1000 });
    await load.more(500);
    const { member: frozen, term } = await view.leader(cluster.members);
    const staying = others(cluster, frozen);
    load.target(endpointsOf(staying));
    frozen.signal('SIGSTOP');
    await load.more(20);
    expect((await view.leader(staying)).term).toBeGreaterThan(term);
    await Promise.all(staying.map(({ log }) => log.waitFor('lost TCP streaming connection with remote peer', 60_000)));
    frozen.signal('SIGCONT');
    // It must not still consider itself the leader.
    const client = new KvClient(frozen.endpoint);
    const read = await client.range('load/');
    expect(read.size).toBeGreaterThanOrEqual(load.acknowledged.size - 2000);
    client.close();
    load.target(cluster.endpoints);
    await load.more(500);
    await load.stop();
    await view.expectNothingLost(load, cluster.members);
    cluster.assertCleanLogs();
  });
});

describe('one member of three', () => {
  it.each([
    { fault: 'were killed', environment: {} },
    ...(hasManyCases ? [{ fault: 'lost their power', environment: forgetfulDisk }] : []),
  ])('recovers with the others after all $fault at once', async ({ environment }) => {
    await using cluster = await Cluster.start(three.map(() => ({ environment })));
    using view = new ClusterView();
    await using load = new WriteLoad({ endpoints: cluster.endpoints, perSecond: 1000 });
    await load.more(1000);
    await Promise.all(cluster.members.map((member) => member.stop('SIGKILL')));
    for (const member of cluster.members) member.restart();
    await Promise.all(cluster.members.map((member) => member.ready()));
    await load.more(200);
    await load.stop();
    await view.expectNothingLost(load, cluster.members);
    cluster.assertCleanLogs();
  });
});
