// Follows deploy/README.md on a real cluster: installs the chart, then deletes, kills, adds, removes, restarts and
// recovers members while a client writes, and restores a backup. tools/e2e/helm-chart.sh starts the cluster and this.

import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { say } from '../process/say.ts';
import { inRepository } from '../programs/repository.ts';
import { Writer } from './writer.ts';

const [work = ''] = process.argv.slice(2);
const chart = inRepository('deploy/helm/quorate');

async function run(program: string, ...args: string[]): Promise<string> {
  return (await promisify(execFile)(program, args, { maxBuffer: 1 << 28 })).stdout;
}
const kubectl = (line: string) => run('kubectl', ...line.split(' '));
const quoratectl = (pod: string, line: string) => kubectl(`exec ${pod} -- quoratectl ${line}`);

async function until<T>(what: string, attempt: () => Promise<T>, secondsMax = 180): Promise<T> {
  for (const endMs = performance.now() + secondsMax * 1000; ; await new Promise((next) => setTimeout(next, 1000))) {
    try {
      return await attempt();
    } catch (error) {
      if (performance.now() > endMs) throw new Error(`${what} failed for ${secondsMax} s`, { cause: error });
    }
  }
}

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

const steps: Record<string, () => Promise<void>> = {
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
    for (const ordinal of [3, 4]) {
      const pod = `quorate-${ordinal}`;
      await until('member add', () => quoratectl('quorate-0', `member add ${pod} --peer-urls=${peerUrl(pod)}`));
      await upgrade(`replicaCount=${ordinal + 1}`);
      await rolledOut();
    }
    await healthy();
  },

  async 'five members to three'() {
    for (const ordinal of [4, 3]) {
      await until('member remove', async () =>
        quoratectl('quorate-0', `member remove ${await memberId(`quorate-${ordinal}`)}`),
      );
      await upgrade(`replicaCount=${ordinal}`);
      await rolledOut();
    }
    await healthy();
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
    await writer.finish();
    await run('helm', 'uninstall', 'quorate', '--wait');
    await kubectl('wait --for=delete pod --selector=app.kubernetes.io/instance=quorate --timeout=60s');
    await run('helm', 'install', 'quorate', chart);
    await rolledOut();
    await expectGreeting('quorate-0');
  },
};

await run('helm', 'install', 'quorate', chart);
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
  say(`  longest write ${writer.takeLongestMs()} ms`);
}
await writer.finish();
say('done');
