// Follows deploy/README.md on a real cluster: installs the chart, then deletes, kills, scales, adds, removes, restarts
// and recovers members while a client writes, and restores a backup. tools/e2e/helm-chart.sh starts the cluster and
// this.

import { deepStrictEqual } from 'node:assert';
import { execFile } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { say } from '../process/say.ts';
import { inRepository } from '../programs/repository.ts';
import { eventually } from '../scenarios/suite/gateway.ts';
import { Writer } from './writer.ts';

const [work = ''] = process.argv.slice(2);
const chart = inRepository('deploy/helm/quorate');

async function run(program: string, ...args: string[]): Promise<string> {
  return (await promisify(execFile)(program, args, { maxBuffer: 1 << 28 })).stdout;
}
const kubectl = (line: string) => run('kubectl', ...line.split(' '));
const quoratectl = (pod: string, line: string) => kubectl(`exec ${pod} -- quoratectl ${line}`);
const until = <T>(what: string, attempt: () => Promise<T>) => eventually(`success of ${what}`, attempt, 180_000, 1000);

const rolledOut = (release = 'quorate') => kubectl(`rollout status statefulset/${release} --timeout=300s`);

/** Waits until all members are connected and have a leader. */
const healthy = () => until('endpoint health', () => quoratectl('quorate-0', 'endpoint health --cluster'));

async function upgrade(...settings: string[]): Promise<void> {
  await run('helm', 'upgrade', 'quorate', chart, '--reuse-values', ...settings.flatMap((each) => ['--set', each]));
}

async function leader(): Promise<string> {
  const statuses = JSON.parse(await quoratectl('quorate-0', 'endpoint status --cluster --write-out=json'));
  // biome-ignore lint/suspicious/noExplicitAny: the command's own shape
  const found = statuses.find(({ Status: { leader, header } }: any) => leader === header.member_id);
  return new URL(found.Endpoint).hostname.split('.')[0] ?? '';
}

async function memberId(name: string): Promise<string> {
  const lines = (await quoratectl('quorate-0', 'member list')).split('\n');
  return lines.find((line) => line.includes(`${name}.`))?.split(',')[0] ?? '';
}

const peerUrl = (pod: string) => `https://${pod}.quorate-peers.default.svc:2380`;

async function expectGreeting(pod: string): Promise<void> {
  const value = await quoratectl(pod, 'get greeting --print-value-only');
  if (value !== 'hello\n') throw new Error(`the greeting on ${pod} is "${value}"`);
}

/** A claim is only deleted once its pod is gone, and the next pod gets a new one. */
async function loseVolume(pod: string): Promise<void> {
  await kubectl(`delete persistentvolumeclaim data-${pod} --wait=false`);
  await kubectl(`delete pod ${pod}`);
}

/** Kills a pod's only container, as the kernel does when memory runs out. It restarts in the same pod. */
async function killContainer(pod: string): Promise<void> {
  const status = (field: string) => kubectl(`get pod ${pod} --output=jsonpath={.status.containerStatuses[0].${field}}`);
  const id = (await status('containerID')).replace('containerd://', '');
  const restarts = await status('restartCount');
  await run('ctr', '--namespace', 'k8s.io', 'tasks', 'kill', '--signal', 'SIGKILL', id);
  await until(`the restart of ${pod}`, async () => {
    if ((await status('restartCount')) === restarts) throw new Error('not restarted yet');
  });
}

async function addMember(ordinal: number): Promise<void> {
  const pod = `quorate-${ordinal}`;
  await until('member add', () => quoratectl('quorate-0', `member add ${pod} --peer-urls=${peerUrl(pod)}`));
  await upgrade(`replicaCount=${ordinal + 1}`);
  await rolledOut();
  await healthy();
  await expectGreeting(pod);
}

async function removeMember(ordinal: number): Promise<void> {
  const pod = `quorate-${ordinal}`;
  await until('member remove', async () => quoratectl('quorate-0', `member remove ${await memberId(pod)}`));
  await upgrade(`replicaCount=${ordinal}`);
  await kubectl(`wait --for=delete pod/${pod} --timeout=120s`);
  await rolledOut();
  await healthy();
}

/** Scales the stateful set down without removing members, and up again. They must all return as who they were. */
async function scaleAndReturn(replicas: number, scale: (replicas: number) => Promise<unknown>): Promise<void> {
  const identities = async () => [
    await kubectl('get persistentvolumeclaims --output=jsonpath={.items[*].metadata.uid}'),
    await quoratectl('quorate-0', 'member list'),
  ];
  const before = await identities();
  await scale(replicas);
  for (let ordinal = replicas; ordinal < 3; ordinal++)
    await kubectl(`wait --for=delete pod/quorate-${ordinal} --timeout=120s`);
  await scale(3);
  await rolledOut();
  await healthy();
  deepStrictEqual(await identities(), before);
}

const steps: Record<string, () => Promise<void>> = {
  async 'an upgrade from a chart that deletes volumes, then scaled to none and to one, and back'() {
    await upgrade();
    for (const replicas of [0, 1])
      await scaleAndReturn(replicas, (to) => kubectl(`scale statefulset/quorate --replicas=${to}`));
    await scaleAndReturn(1, (to) => upgrade(`replicaCount=${to}`));
  },

  async 'all pods deleted at once'() {
    await kubectl('delete pods --selector=app.kubernetes.io/instance=quorate');
    await healthy();
    await rolledOut();
  },

  async 'each pod deleted, and the leader'() {
    for (const pod of ['quorate-0', 'quorate-1', 'quorate-2', await leader()]) {
      await kubectl(`delete pod ${pod}`);
      await rolledOut();
      await healthy();
      say(`  deleted ${pod}; longest write ${writer.takeLongestMs()} ms`);
    }
  },

  async 'a container killed'() {
    await killContainer(await leader());
    await rolledOut();
    await healthy();
  },

  async 'three members to five'() {
    for (const ordinal of [3, 4]) await addMember(ordinal);
  },

  async 'five members to three'() {
    for (const ordinal of [4, 3]) await removeMember(ordinal);
  },

  async 'a member added on the volume of a removed one'() {
    await kubectl('get persistentvolumeclaim data-quorate-3');
    await addMember(3);
    await removeMember(3);
  },

  async 'an upgrade that restarts all, and its rollback'() {
    await upgrade('flags.auto-compaction-retention=2h');
    await rolledOut();
    await healthy();
    await run('helm', 'rollback', 'quorate');
    await rolledOut();
    await healthy();
  },

  async 'a lost volume'() {
    const id = await memberId('quorate-1');
    await loseVolume('quorate-1');
    await until('a vote for the successor', async () => {
      const list = await quoratectl('quorate-0', 'member list');
      if (list.includes(id) || !/ quorate-1, .*false$/m.test(list)) throw new Error(list);
    });
    await rolledOut();
    await healthy();
  },

  async 'a backup, and a release restored from it'() {
    await kubectl('create job --from=cronjob/quorate-backup now');
    await kubectl('wait --for=condition=Complete job/now --timeout=180s');
    const file = /quorate-\w+\.db/.exec(await kubectl('logs job/now'))?.[0] ?? '';
    const restore = ['--set', 'restore.existingClaim=quorate-backup', '--set', `restore.file=${file}`];
    await run('helm', 'install', 'second', chart, ...restore);
    await rolledOut('second-quorate');
    await expectGreeting('second-quorate-0');
    await run('helm', 'uninstall', 'second');
  },

  async 'a drained node: one member may go'() {
    await kubectl('drain node --force --timeout=20s').catch(() => '');
    const left = (await kubectl('get pods --selector=app.kubernetes.io/instance=quorate --no-headers')).match(
      / 1\/1 /g,
    );
    if (left?.length !== 2) throw new Error(`${left?.length ?? 0} members are left, not 2`);
    await kubectl('uncordon node');
    await rolledOut();
    await healthy();
  },

  async 'uninstalled and installed again: the data is still there'() {
    await writer.stop();
    await run('helm', 'uninstall', 'quorate', '--wait');
    await kubectl('wait --for=delete pod --selector=app.kubernetes.io/instance=quorate --timeout=60s');
    await run('helm', 'install', 'quorate', chart);
    await rolledOut();
    await expectGreeting('quorate-0');
  },

  // The only member has no quorum from `member add` until the second one runs.
  async 'three members to one, and to two on the old volume'() {
    for (const ordinal of [2, 1]) await removeMember(ordinal);
    await addMember(1);
  },
};

// Earlier releases of the chart had this policy.
const earlierChart = join(work, 'earlier-chart');
cpSync(chart, earlierChart, { recursive: true });
const template = join(earlierChart, 'templates/cluster.yaml');
writeFileSync(template, readFileSync(template, 'utf8').replace('whenScaled: Retain', 'whenScaled: Delete'));
await run('helm', 'install', 'quorate', earlierChart);
await rolledOut();
say('installed');
await quoratectl('quorate-0', 'put greeting hello');
const secret = JSON.parse(await kubectl('get secret quorate-client-tls --output=json')).data;
for (const [name, content] of Object.entries(secret))
  writeFileSync(join(work, name), Buffer.from(String(content), 'base64'));
const writer = new Writer({
  endpoints: 'https://quorate.default.svc.cluster.local:2379',
  tls: { caFile: join(work, 'ca.crt'), certFile: join(work, 'tls.crt'), keyFile: join(work, 'tls.key') },
});
for (const [name, step] of Object.entries(steps)) {
  say(name);
  await step();
  const endMs = performance.now();
  await until('put', async () => writer.expectWriteAfter(endMs));
  await writer.expectAll(() => until('get', () => quoratectl('quorate-0', 'get --prefix written/ --keys-only')));
  say(`  longest write ${writer.takeLongestMs()} ms`);
}
say('done');
