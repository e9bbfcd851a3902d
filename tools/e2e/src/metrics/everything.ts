import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { ClusterView } from '../cluster/cluster-view.ts';
import { memberRow } from '../cluster/membership.ts';
import { Etcdctl } from '../etcdctl/etcdctl.ts';
import type { Cluster } from '../process/cluster.ts';
import { type MemberOptions, MemberProcess } from '../process/member-process.ts';
import { eventually } from '../scenarios/suite/gateway.ts';
import type { MetricsWatch } from './scrape.ts';

/** How many entries separate two snapshots. A member that falls too far behind one gets the whole database. */
const snapshotEntries = 60;

/** Flags with low limits and short intervals, so that everything that can happen to a member happens soon. */
export const busyFlags = [
  `--snapshot-count=${snapshotEntries}`,
  '--snapshot-catchup-entries=5',
  '--metrics=extensive',
  '--warning-apply-duration=1us',
  '--watch-progress-notify-interval=100ms',
];

/** Calls a member's gateway and ignores the result. */
async function post(member: MemberProcess, path: string, body: object, timeoutMs = 10_000): Promise<void> {
  const signal = AbortSignal.timeout(timeoutMs);
  await fetch(`${member.endpoint}/v3/${path}`, { method: 'POST', body: JSON.stringify(body), signal })
    .then((response) => response.text())
    .catch(() => undefined);
}

/** Sends every kind of request to each of three members. */
export async function everyKindOfTraffic(cluster: Cluster, metrics: MetricsWatch): Promise<void> {
  const etcdctl = new Etcdctl('3.5', cluster.endpoints);
  const [first] = cluster.members as [MemberProcess];
  const watch = etcdctl.start(['watch', '--interactive']);
  watch.send('watch --progress-notify --prefix k');
  await eventually('watcher', async () => {
    const texts = await Promise.all(cluster.endpoints.map(async (url) => (await fetch(`${url}/metrics`)).text()));
    assert.match(texts.join('\n'), /^etcd_debugging_mvcc_watcher_total [1-9]/m);
  });
  for (const member of cluster.members) {
    const ask = new Etcdctl('3.5', [member.endpoint]);
    for (const key of ['k1', 'k2', 'k3']) await ask.output(['put', key, 'value']);
    await ask.output(['get', '--prefix', 'k']);
    await ask.output(['get', '--consistency=s', 'k1']);
    await ask.output(['txn'], 'value("k1") = "value"\n\nput k1 other\nput k4 v\n\nget k1\n\n');
    await ask.output(['txn'], 'version("k1") > "0"\n\nget k1\n\nget k2\n\n');
    await ask.output(['del', 'k2']);
    for (const path of ['health', 'livez', 'readyz', 'health?serializable=true'])
      await fetch(`${member.endpoint}/${path}`);
    await ask.output(['endpoint', 'hashkv']);
    await post(member, 'maintenance/hash', {});
    await ask.output(['snapshot', 'save', `${member.folder}/saved.db`]);
    await ask.output(['defrag']);
  }
  await watch.printed('k1');
  await metrics.look(cluster.members);
  await watch.interrupt();
  await leases(etcdctl);
  await etcdctl.output(['compaction', '--physical', '5']);
  await etcdctl.output(['user', 'add', 'alice:secret']);
  await post(first, 'maintenance/alarm', { action: 'ACTIVATE', memberID: '1', alarm: 'NOSPACE' });
  await fetch(`${first.endpoint}/health`);
}

/** Clears the alarm that `everyKindOfTraffic` leaves behind, which would block further writes. */
export async function disarm(cluster: Cluster): Promise<void> {
  await new Etcdctl('3.5', cluster.endpoints).output(['alarm', 'disarm']);
}

async function leases(etcdctl: Etcdctl): Promise<void> {
  const grant = async (seconds: number) =>
    /lease (\S+) granted/.exec(await etcdctl.output(['lease', 'grant', String(seconds)]))?.[1] ?? '';
  const kept = await grant(60);
  await etcdctl.output(['lease', 'keep-alive', '--once', kept]);
  await etcdctl.output(['lease', 'revoke', kept]);
  await etcdctl.output(['put', 'short', 'v', '--lease', await grant(2)]);
  await eventually('expiry', async () => assert.equal(await etcdctl.output(['get', 'short']), ''));
}

/**
 * Causes every kind of fault: a member so far behind that it needs the database, a new learner, a frozen leader, and a
 * lost quorum.
 */
export async function everyKindOfFault(cluster: Cluster, options: MemberOptions, watch: MetricsWatch): Promise<void> {
  using view = new ClusterView();
  const { members } = cluster;
  const { member: leader } = await view.leader(members);
  const [follower, other] = members.filter((member) => member !== leader) as [MemberProcess, MemberProcess];

  await follower.stop('SIGKILL');
  for (let n = 0; n < 3 * snapshotEntries; n++) await post(leader, 'kv/put', { key: btoa('f'), value: btoa(`${n}`) });
  await sleep(5500);
  await watch.look(members);
  follower.restart();
  await follower.ready();
  await watch.look(members);

  await learner(cluster, options);
  await watch.look(members);

  leader.signal('SIGSTOP');
  await post(other, 'kv/range', { key: btoa('f') });
  await view.leader([follower, other]);
  leader.signal('SIGCONT');
  await view.leader(members);
  await watch.look(members);

  const { member: alone } = await view.leader(members);
  const rest = members.filter((member) => member !== alone);
  for (const member of rest) member.signal('SIGSTOP');
  await Promise.all([
    post(alone, 'kv/put', { key: btoa('f') }, 9000),
    post(alone, 'kv/range', { key: btoa('f') }, 9000),
  ]);
  await watch.look([alone]);
  for (const member of rest) member.signal('SIGCONT');
  await view.leader(members);
  await watch.look(members);
}

/** Adds a learner. The first attempt to promote it comes too early, and a later one succeeds. */
async function learner(cluster: Cluster, options: MemberOptions): Promise<void> {
  const etcdctl = new Etcdctl('3.5', cluster.endpoints);
  await using added = await MemberProcess.prepare({ ...options, name: 'm4' });
  const until = (words: readonly string[]) => eventually(words.join(' '), () => etcdctl.output(words));
  await until(['member', 'add', 'm4', '--learner', `--peer-urls=${added.peerUrl}`]);
  const [id = ''] = await memberRow(cluster.members, added);
  await etcdctl.run(['member', 'promote', id]);
  added.start([...cluster.members, added], 'existing');
  await until(['member', 'promote', id]);
  await until(['member', 'remove', id]);
}
