import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { gateway } from './browser/gateway.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

type Three = [MemberProcess, MemberProcess, MemberProcess];

const patience = { timeout: 60_000, interval: 500 };

function ctl(members: readonly MemberProcess[], ...words: string[]) {
  const endpoints = `--endpoints=${members.map(({ endpoint }) => endpoint)}`;
  return promisify(execFile)(inRepository('bin/quoratectl'), [endpoints, ...words]).then(
    (output) => ({ ...output, code: 0 }),
    (failure: { stdout: string; stderr: string; code: number }) => failure,
  );
}

const doctor = async (members: readonly MemberProcess[], ...flags: string[]) =>
  (await ctl(members, 'doctor', ...flags)).stdout;

const succeeds = (members: readonly MemberProcess[], ...words: string[]) =>
  expect.poll(() => ctl(members, ...words), patience).toMatchObject({ code: 0 });

it('the founder of a second cluster is named through any endpoints, and the advice ends the split', async () => {
  await using cluster = await Cluster.start([{}, {}, {}]);
  const [a, b, c] = cluster.members as Three;
  await a.stop();
  await a.wipe();
  // It would found nothing while they call, and give way to them while it is empty.
  for (const other of [b, c]) other.signal('SIGSTOP');
  a.start([a]);
  await a.ready();
  await succeeds([a], 'put', 'key', 'value');
  for (const other of [b, c]) other.signal('SIGCONT');
  let report = '';
  for (const asked of [[b], [a, b, c]]) {
    await expect.poll(async () => (report = await doctor(asked)), patience).toContain('Found 1 problem.');
    expect(report).toContain('CRITICAL: m1 does not belong to the cluster of m2 and m3');
    expect(report).not.toContain('member remove');
  }
  expect(await doctor([a])).toMatch(/CRITICAL: Another cluster, .* takes m1 for one of its members/);

  await a.stop();
  await a.wipe();
  await succeeds([b, c], ...(/"quoratectl (member replace \w+)"/.exec(report)?.[1] ?? '').split(' '));
  a.start([a, b, c]);
  await expect.poll(() => doctor([a, b, c]), patience).toMatch(/^Any one member .*Found no problems/s);
});

it('members that all advertise the URL of the first get a yes, and the log and doctor agree on CORRUPT', async () => {
  await using members = new AsyncDisposableStack();
  const all = await Promise.all(['m1', 'm2', 'm3'].map((name) => MemberProcess.prepare({ name })));
  const [a, b, c] = all.map((member) => members.use(member)) as Three;
  // On one machine, this is what 127.0.0.1 looks like from the host of m1.
  const initial = `--initial-cluster=${all.map(({ name, peerUrl }) => `${name}=${peerUrl}`)}`;
  const own = ({ endpoint }: MemberProcess) => endpoint.replace('127.0.0.1', 'localhost');
  for (const member of all) member.startWith([initial, `--advertise-client-urls=${a.endpoint},${own(member)}`]);
  await Promise.all(all.map((member) => member.ready()));
  for (const name of ['m1', 'm3']) await succeeds([a], 'doctor', `--can-stop=${name}`);

  const { header } = (await gateway(c.endpoint, 'maintenance/status', {})) as { header: { member_id: string } };
  await gateway(a.endpoint, 'maintenance/alarm', { action: 'ACTIVATE', memberID: header.member_id, alarm: 'CORRUPT' });
  await a.log.waitFor('alarm raised', patience.timeout);
  const steps = String(a.log.parsed().find(({ msg }) => msg === 'alarm raised')?.['what-to-do']);
  expect(await doctor([a])).toContain(`The data of m3 differs from that of the others. ${steps}\n\n`);
  await c.stop();
  await c.wipe();
  for (const [, words = ''] of steps.matchAll(/"etcdctl (.*?)"/g)) await succeeds([a, b], ...words.split(' '));
  c.start(all, 'existing');
  await expect.poll(() => doctor([a]), patience).toContain('Found no problems');
});

it('members with different JWT keys are told so, and the same keys cure it', async () => {
  await using members = new AsyncDisposableStack();
  const [a, b] = [members.use(await MemberProcess.prepare()), members.use(await MemberProcess.prepare({ name: 'm2' }))];
  const keyOf = ({ folder }: MemberProcess) => join(folder, 'jwt.key');
  for (const member of [a, b]) {
    writeFileSync(keyOf(member), member.name);
    member.startWith([
      `--initial-cluster=m1=${a.peerUrl},m2=${b.peerUrl}`,
      `--auth-token=jwt,sign-method=HS256,priv-key=${keyOf(member)}`,
      '--bcrypt-cost=4',
    ]);
  }
  await Promise.all([a.ready(), b.ready()]);
  await gateway(a.endpoint, 'auth/user/add', { name: 'root', password: 'secret' });
  await gateway(a.endpoint, 'auth/user/grant', { user: 'root', role: 'root' });
  await gateway(a.endpoint, 'auth/enable', {});
  const root = '--user=root:secret';
  const report = await ctl([a], 'doctor', root);
  expect(report).toMatchObject({ code: 2, stdout: expect.stringMatching(/status of m2: .* the same key files/) });
  expect(report.stdout).not.toMatch(/add --user|not responding|replace it/);
  const { token } = await gateway(a.endpoint, 'auth/authenticate', { name: 'root', password: 'secret' });
  expect((await ctl([b], 'get', 'k', `--auth-jwt-token=${token}`)).stderr).toContain('another key than its issuer');

  writeFileSync(keyOf(b), a.name);
  await b.bounce('SIGTERM');
  await succeeds([a], 'doctor', root);

  // The manual's loop goes on for the statuses 1 and 2.
  const statusFor = async (...flags: string[]) => (await ctl([a], 'doctor', '--can-stop=m2', ...flags)).code;
  expect([await statusFor(root), await statusFor('--user=root:wrong'), await statusFor()]).toEqual([1, 128, 128]);
});
