// Runs our commands with their defaults beside a large etcd that leads another etcd and a Quorate member. None may make
// etcd hash, lose a renewed lease of 2 s, or delay a put for longer than `snapshot save` does. A hash must do that, or
// else the run shows nothing. Exits with 1 otherwise.

import { type ChildProcess, execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs, promisify } from 'node:util';
import { EtcdClient, op } from '@quorate/client';
import { realEtcdProgram } from '@quorate/real-etcd';
import { MemberProcess } from '../process/member-process.ts';
import { say } from '../process/say.ts';
import { inRepository } from '../programs/repository.ts';
import { type Harm, probe } from './probe.ts';

const { values: options } = parseArgs({
  options: {
    keys: { type: 'string', default: '1000000' },
    'value-bytes': { type: 'string', default: '1800' },
    uncompacted: { type: 'boolean', default: false },
    // The data. It is made if the file does not exist.
    snapshot: { type: 'string' },
    only: { type: 'string', default: '' },
  },
});

const patientMs = 1_800_000;
const folder = mkdtempSync(`${tmpdir()}/quorate-harm-`);
const children = new Set<ChildProcess>();
process.once('exit', () => {
  for (const child of children) child.kill('SIGKILL');
  rmSync(folder, { recursive: true, force: true });
});

function run(program: string, ...words: string[]) {
  const running = promisify(execFile)(program, words, { cwd: folder, env: { HOME: folder }, maxBuffer: 2 ** 30 });
  children.add(running.child);
  return running;
}

const ctl = (...words: string[]) => run(inRepository('bin/quoratectl'), ...words);
const flags = [`--quota-backend-bytes=${8 * 1024 ** 3}`];
const asEtcd = { kind: 'etcd', program: [realEtcdProgram('etcd', '3.7')], flags } as const;

async function fill(path: string): Promise<void> {
  await using member = await MemberProcess.single({ ...asEtcd, flags: [...flags, '--unsafe-no-fsync'] });
  await using client = new EtcdClient({ endpoints: member.endpoint, callTimeoutMs: patientMs });
  const value = randomBytes(Number(options['value-bytes']));
  const put = () => op.put(`/registry/pods/${randomBytes(1).toString('hex')}/${randomBytes(8).toString('hex')}`, value);
  for (let count = 0; count < Number(options.keys); count += 125)
    await client.kv
      .txn()
      .do(...Array.from({ length: 125 }, put))
      .commit();
  const { revision } = await client.kv.put('probe', '');
  if (!options.uncompacted) await client.kv.compact(revision, { physical: true });
  await ctl(`--endpoints=${member.endpoint}`, 'snapshot', 'save', path);
}

/** Resolves once a command has written this to its standard error. */
function until(running: ReturnType<typeof run>, text: string): Promise<unknown> {
  const said = new Promise((resolve) => running.child.stderr?.on('data', (line) => line.includes(text) && resolve(0)));
  return Promise.race([said, running.then(() => Promise.reject(new Error(`it ended without saying "${text}"`)))]);
}

async function main(): Promise<boolean> {
  const { snapshot = `${folder}/data.db` } = options;
  if (!existsSync(snapshot)) await fill(snapshot);
  await using leader = await MemberProcess.prepare({ ...asEtcd, name: 'leader' });
  await using follower = await MemberProcess.prepare({ ...asEtcd, name: 'follower' });
  await using ours = await MemberProcess.prepare({ name: 'ours', flags: [...flags, '--leader-priority=-1'] });
  const all = [leader, follower, ours];
  await Promise.all(all.map((member) => ctl('snapshot', 'restore', snapshot, ...member.restoreFlags(all))));
  for (const member of all) member.start(all);
  await Promise.all(all.map((member) => member.ready(undefined, patientMs)));
  await using client = new EtcdClient({ endpoints: leader.endpoint, callTimeoutMs: patientMs });
  const { dbSize } = await client.maintenance.status();
  const [atLeader, atAll] = [`--endpoints=${leader.endpoint}`, `--endpoints=${all.map(({ endpoint }) => endpoint)}`];
  const lead = async () => {
    const { header, leader: leaderId } = await client.maintenance.status();
    if (leaderId !== header?.memberId) await ctl(atAll, 'move-leader', String(header?.memberId.toString(16)));
  };
  await lead();
  say(`etcd has ${(dbSize / 1e9).toFixed(2)} GB`);

  const commands: Record<string, () => Promise<unknown>> = {
    async shadow() {
      const running = ctl(atLeader, 'shadow', `--data-dir=${leader.dataDir}`);
      await until(running, '1 comparison');
      running.child.kill('SIGINT');
      await running;
    },
    async doctor() {
      // It also warns of what a busy machine does to the members.
      const { stdout } = await ctl(atLeader, 'doctor').catch((failure) => failure);
      if (!stdout.includes('All voters agree')) throw new Error(stdout);
    },
    async 'backup run and verify'() {
      const running = ctl(atAll, 'backup', 'run', `--to=${folder}/backups`);
      await until(running, 'backed up the whole database');
      const { stdout, stderr } = await ctl('backup', 'list', `--from=${folder}/backups`);
      if (`${stdout}${stderr}`.includes('unconfirmed')) throw new Error(stdout + stderr);
      await ctl(atLeader, 'backup', 'verify', `--from=${folder}/backups`);
      running.child.kill('SIGINT');
      await running.catch(() => {});
    },
    async 'a start with InitialCorruptCheck'() {
      await ours.stop();
      ours.restart('quorate', ['--feature-gates=InitialCorruptCheck=true']);
      await ours.ready('initial corruption checking passed', patientMs);
    },
    usage: () => ctl(atLeader, 'usage'),
    tree: () => ctl(atLeader, 'tree'),
    history: () => ctl(atLeader, 'history', 'probe'),
  };
  const etcdctl = (...words: string[]) =>
    run(realEtcdProgram('etcdctl', '3.7'), atLeader, '--command-timeout=30m', ...words);
  const measure = async (name: string, work: () => Promise<unknown>) => {
    const harm = await probe(client, [leader, follower], work);
    const { seconds, longestPutMs, atSeconds, lostLeases, hashes } = harm;
    say(
      `${name}: ${seconds} s, longest put ${longestPutMs} ms at ${atSeconds} s, ${lostLeases} leases lost, ${hashes} hashes`,
    );
    return harm;
  };
  await measure('nothing', () => wait(20_000));
  // Most commands take longer than one snapshot, and so meet more of what else delays a put.
  const saving = await measure('snapshot save, three times', async () => {
    for (let count = 0; count < 3; count++) await etcdctl('snapshot', 'save', `${folder}/saved.db`);
    rmSync(`${folder}/saved.db`);
  });
  const isFelt = ({ longestPutMs, lostLeases }: Harm) => lostLeases > 0 || longestPutMs > saving.longestPutMs;
  const failures: string[] = [];
  const hashing = await measure('endpoint hashkv', () => etcdctl('endpoint', 'hashkv'));
  if (!isFelt(hashing) || hashing.hashes === 0) failures.push('a hash does no harm here, so the run shows nothing');
  for (const [name, work] of Object.entries(commands).filter(([name]) => new RegExp(options.only).test(name))) {
    await lead();
    const harm = await measure(name, work).catch((error) => say(`${name}: ${error}`));
    if (!harm) failures.push(`${name} has failed`);
    else if (isFelt(harm) || harm.hashes > 0) failures.push(`${name} does harm`);
  }
  say(failures.length > 0 ? `FAILED: ${failures.join('; ')}` : 'only the hash does harm');
  return failures.length === 0;
}

process.exitCode = (await main()) ? 0 : 1;
