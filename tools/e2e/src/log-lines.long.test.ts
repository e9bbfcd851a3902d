import { setTimeout as sleep } from 'node:timers/promises';
import { findRealEtcd } from '@quorate/real-etcd';
import { expect, it } from 'vitest';
import { ClusterView } from './cluster/cluster-view.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { Cluster } from './process/cluster.ts';
import type { LogLine } from './process/log-collector.ts';
import type { MemberOptions, MemberProcess } from './process/member-process.ts';

const lineMsMax = 30_000;
/** A healthy peer is only checked every 30 s, and the result that is checked may be 4 s old. */
const proberLineMsMax = 60_000;
/** Keeps the leader in office while its followers, or the leader itself, are paused briefly. */
const patient = ['--election-timeout=5000'];

/** The messages that alerts search the log for. */
const wanted = [
  'elected leader',
  'apply request took too long',
  'waiting for ReadIndex response took too long, retrying',
  'request stats',
  'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk',
  'prober detected unhealthy status',
] as const;

/** Causes each of these conditions in a cluster, and returns the lines logged about them. */
async function provoke(options: MemberOptions): Promise<Record<string, LogLine>> {
  await using cluster = await Cluster.start([options, options, options]);
  using view = new ClusterView();
  const { member: leader } = await view.leader(cluster.members);
  const followers = cluster.members.filter((member) => member !== leader);
  const etcdctl = new Etcdctl('3.5', [leader.endpoint]);
  await etcdctl.output(['put', 'k', 'v']);

  // Longer than any request should take.
  const signal = (name: NodeJS.Signals) => {
    for (const member of followers) member.signal(name);
  };
  signal('SIGSTOP');
  const requests = [etcdctl.output(['get', 'k']), etcdctl.output(['put', 'k', 'secret'])];
  await leader.log.waitFor('waiting for ReadIndex response took too long', lineMsMax);
  signal('SIGCONT');
  await Promise.all(requests);
  const [follower] = followers as [MemberProcess];
  await view.leader(cluster.members);

  const { member: busy } = await view.leader(cluster.members);
  busy.signal('SIGSTOP');
  await sleep(500);
  busy.signal('SIGCONT');
  await busy.log.waitFor('leader failed to send out heartbeat on time', lineMsMax);

  await follower.stop('SIGKILL');
  const [other] = cluster.members.filter((member) => member !== follower) as [MemberProcess];
  await other.log.waitFor('prober detected unhealthy status', proberLineMsMax);

  const lines = cluster.members.flatMap((member) => member.log.parsed());
  return Object.fromEntries(
    wanted.map((message) => {
      const found = lines.filter((line) => line.msg.includes(message));
      // Both a read and a write are slow. The line about the read says more.
      const line =
        found.find((each) => String(each.request ?? each['request content']).startsWith('key:"k"')) ?? found[0];
      if (line === undefined) throw new Error(`nobody logged ${JSON.stringify(message)}`);
      return [message, line];
    }),
  );
}

it('the line of a slow request names its user and counts the keys of a long answer', async () => {
  await using cluster = await Cluster.start([{ flags: ['--warning-unary-request-duration=1us'] }]);
  const [member] = cluster.members as [MemberProcess];
  const etcdctl = new Etcdctl('3.5', [member.endpoint]);
  for (const key of ['k1', 'k2', 'k3']) await etcdctl.output(['put', key, 'v'.repeat(40_000)]);
  await etcdctl.output(['user', 'add', 'root:secret']);
  await etcdctl.output(['auth', 'enable']);
  await etcdctl.output(['--user=root:secret', 'get', '--prefix', 'k']);
  await expect
    .poll(() => member.log.parsed().find((line) => line['response type'] === '/etcdserverpb.KV/Range'))
    .toMatchObject({ user: 'root', 'response count': 3 });
});

const etcd = findRealEtcd('etcd', '3.7');
const remark = 'missing' in etcd ? ` (not compared with etcd's: ${etcd.missing})` : '';

it(`the conditions that alerts are about are logged in etcd’s words${remark}`, async () => {
  const ours = await provoke({ flags: patient });
  expect(ours['apply request took too long']).toMatchObject({
    level: 'warn',
    'expected-duration': '100ms',
    prefix: 'read-only range ',
    request: 'key:"k"',
    response: expect.stringMatching(/^range_response_count:1 size:\d+$/),
  });
  expect(JSON.stringify(ours['request stats'])).not.toContain('secret');
  expect(ours['request stats']).toMatchObject({ 'request content': expect.stringContaining('key:"k"') });
  expect(ours['elected leader']?.msg).toMatch(/^raft\.node: [0-9a-f]+ elected leader [0-9a-f]+ at term \d+$/);
  if ('missing' in etcd) return;
  const theirs = await provoke({ kind: 'etcd', program: [etcd.path], flags: patient });
  const shape = ([message, { caller, ts, logger, msg, ...fields }]: [string, LogLine]) => [
    message,
    { level: fields.level, fields: Object.keys(fields).sort() },
  ];
  expect(Object.entries(ours).map(shape)).toEqual(Object.entries(theirs).map(shape));
}, 300_000);
