import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { stopAndChange } from './damage/stop-and-change.ts';
import { hashesOf } from './harm/probe.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

const program = inRepository('bin/quoratectl');
const patience = { timeout: 120_000, interval: 1000 };
const testMsMax = 600_000;
let folder: string;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-backup-content-'));
});
afterAll(() => rm(folder, { recursive: true, force: true }));

function until(probe: () => string | Promise<string>, wanted: string | RegExp): Promise<void> {
  return vi.waitFor(async () => expect(await probe()).toMatch(wanted), patience);
}

/** Everything that the command prints. */
function ctl(...words: string[]): Promise<string> {
  return new Promise((resolve) => execFile(program, words, (_, stdout, stderr) => resolve(stdout + stderr)));
}

const at = ({ endpoint }: MemberProcess, ...words: string[]) => ctl(`--endpoints=${endpoint}`, ...words);
const logOf = ({ log }: MemberProcess) =>
  log
    .parsed()
    .map((line) => JSON.stringify(line))
    .join('\n');

async function lead(member: MemberProcess, { endpoints }: Cluster): Promise<void> {
  const [, id = ''] = (await at(member, 'endpoint', 'status')).split(', ');
  await until(() => ctl(`--endpoints=${endpoints}`, 'move-leader', id), 'transferred');
}

/** How the keys of a recovery point, by default the newest, differ from a member's. */
const diff = (target: string, member: MemberProcess, ...flags: string[]) =>
  at(member, 'backup', 'diff', `--from=${target}`, ...flags);

it.concurrent(
  'a leader with a wrong value stores no base backup, and the next one does',
  async () => {
    const target = join(folder, 'diverged');
    await using cluster = await Cluster.start([{}, { kind: 'etcd' }, {}]);
    const [odd, etcd, sound] = cluster.members as [MemberProcess, MemberProcess, MemberProcess];
    await at(odd, 'put', 'k', 'value');
    await lead(sound, cluster);
    await stopAndChange(odd);
    odd.restart('quorate', [`--backup-to=${target}`]);
    await odd.ready();
    await lead(odd, cluster);
    await until(() => logOf(odd), 'a majority has other keys');
    expect(await (await fetch(`${odd.endpoint}/metrics`)).text()).toContain('quorate_database_damaged 1');
    expect(await diff(target, sound)).toContain('no complete base backup');
    await sound.bounce('SIGTERM', 'quorate', [`--backup-to=${target}`]);
    await lead(sound, cluster);
    await until(() => logOf(sound), 'backed up the whole database');
    expect(await diff(target, sound)).not.toMatch(/changed k|Error/);
    expect(await at(odd, 'get', 'k')).toContain('its keys differ');
    expect(await hashesOf([etcd])).toBe(0);
  },
  testMsMax,
);

it.concurrent.for([
  { verdict: 'the operator removes it', size: 2 },
  { verdict: 'a majority outvotes it while it is down', size: 3 },
])('the backups of a member that differs are suspect once $verdict', { timeout: testMsMax }, async ({ size }) => {
  const target = join(folder, `overruled-${size}`);
  await using cluster = await Cluster.start(Array.from({ length: size }, () => ({ flags: [`--backup-to=${target}`] })));
  const [odd, sound, third] = cluster.members as [MemberProcess, MemberProcess, MemberProcess?];
  const list = () => ctl('backup', 'list', `--from=${target}`);
  const [, id = ''] = (await at(odd, 'endpoint', 'status')).split(', ');
  await lead(odd, cluster);
  await at(odd, 'put', 'k', 'value');
  await until(list, /, [12], 2, /);
  await third?.stop();
  await stopAndChange(odd);
  odd.restart();
  await until(() => logOf(sound), 'refusing writes');
  expect(await list()).not.toContain('is suspect');
  if (third) await odd.stop().then(() => third.restart());
  else await until(() => at(sound, 'member', 'remove', id), 'removed');
  await until(list, 'is suspect');
  await until(() => diff(target, sound), /^$/);
});

it.concurrent(
  'backup run takes no base backup from the etcd member that differs',
  async () => {
    const target = join(folder, 'watched');
    await using cluster = await Cluster.start([{ kind: 'etcd' }, { kind: 'etcd' }, { kind: 'etcd' }]);
    const [odd, sound] = cluster.members as [MemberProcess, MemberProcess];
    await at(odd, 'put', 'k', 'value');
    await stopAndChange(odd);
    odd.restart();
    await odd.ready();
    await at(odd, 'put', 'later', 'value');
    const words = ['backup', 'run', `--to=${target}`, `--endpoints=${cluster.endpoints}`];
    const child = spawn(program, words, {
      env: { PATH: process.env.PATH, HOME: folder },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    const ended = once(child, 'exit');
    let printed = '';
    child.stderr.on('data', (text) => {
      printed += text;
    });
    try {
      await until(() => printed, 'backed up the whole database');
      const verify = (member: MemberProcess) => at(member, 'backup', 'verify', `--from=${target}`);
      expect(await verify(sound)).toMatch(/equals the cluster.*Earlier versions of the keys are not compared/s);
      expect(await verify(odd)).toContain('the key k is not the same');
      expect(await hashesOf(cluster.members)).toBe(0);
    } finally {
      child.kill('SIGINT');
      await ended;
    }
    expect(printed).toContain(`${odd.endpoint} has other keys than a majority`);
    expect(await diff(target, sound)).not.toMatch(/changed k|Error/);
    expect(await diff(target, odd)).toContain('changed k');
  },
  testMsMax,
);

it.concurrent(
  'a clone and its original can both be restored, and the operator chooses',
  async () => {
    const target = join(folder, 'cloned');
    const flags = [`--backup-to=${target}`];
    await using original = await MemberProcess.single({ flags });
    await using clone = await MemberProcess.prepare({ flags });
    await at(original, 'put', 'shared', 'value');
    await until(() => ctl('backup', 'list', `--from=${target}`), /, [12], 2, /);
    original.signal('SIGSTOP');
    await cp(original.dataDir, clone.dataDir, { recursive: true }).finally(() => original.signal('SIGCONT'));
    clone.start([clone]);
    await clone.ready();
    await Promise.all([at(original, 'put', 'of', 'the original'), at(clone, 'put', 'of', 'the clone')]);
    await until(() => logOf(original) + logOf(clone), 'writes to the same timeline');
    for (const member of [original, clone]) {
      const differences = async () => {
        const points = (await diff(target, member)).match(/[\da-f]{8}-\d+-\d+/g) ?? [];
        return Promise.all(
          points.map(async (point) => / of$|Error/m.test(await diff(target, member, `--point=${point}`))),
        );
      };
      await vi.waitFor(async () => expect(new Set(await differences())).toEqual(new Set([true, false])), patience);
    }
  },
  testMsMax,
);

it.concurrent(
  'after a lost disk, restore shows both timelines until one is made the default',
  async () => {
    const target = join(folder, 'lost');
    await using member = await MemberProcess.single({ flags: [`--backup-to=${target}`] });
    const backup = (...words: string[]) => ctl('backup', ...words, `--from=${target}`);
    for (const key of ['a', 'b', 'c']) await at(member, 'put', key, 'old');
    // A stop waits only seconds for the target, which a busy machine can exceed.
    await until(() => backup('base'), 'revision 4');
    await member.stop();
    await member.wipe();
    member.restart('quorate', [`--backup-to=${target}-elsewhere`]);
    await member.ready();
    await at(member, 'put', 'new', 'value');
    await member.stop();
    member.restart();
    await vi.waitFor(async () => expect((await backup('list')).match(/^[\da-f]{16}, /gm)).toHaveLength(2), patience);
    const restore = () => backup('restore', `--data-dir=${join(member.folder, 'restored')}`);
    // The new timeline has a point only once its base backup is stored, but no restore may succeed before that either.
    expect(await restore()).toContain('choose one with --point');
    await until(restore, /choose one with --point: .*revision 2,.*revision 4,/);
    const refusal = await restore();
    expect(refusal).toContain(`:${member.dataDir}"`);
    const [current, old] = refusal.match(/[\da-f]{8}(?=-\d+-\d+)/g) ?? [];
    expect(await backup('remove', `--timeline=${current}`, '--yes')).toContain('is still in use');
    expect(await backup('base', '--make-default=00000000')).toContain('has no timeline 00000000');
    await until(() => logOf(member), `--make-default ${current}`);
    expect(await backup('base', `--make-default=${current}`)).toContain('in the new timeline');
    expect(await restore()).toContain('Restored revision 2');
    await until(() => backup('list'), new RegExp(`is kept until .* backup remove --timeline ${old}`));
    expect(await backup('remove', `--timeline=${old}`, '--yes')).toContain('Removed');
  },
  testMsMax,
);

it.concurrent(
  'a folder that the members do not share is reported, and is not taken for the newest state after its leader died',
  async () => {
    const targets = [1, 2, 3].map((number) => join(folder, `unshared-${number}`));
    await using cluster = await Cluster.start(targets.map((target) => ({ flags: [`--backup-to=${target}`] })));
    const [first, second] = cluster.members as [MemberProcess, MemberProcess];
    const restore = (...flags: string[]) =>
      ctl('backup', 'restore', `--from=${targets[0]}`, `--data-dir=${join(first.folder, 'restored')}`, ...flags);
    await lead(first, cluster);
    await at(first, 'put', 'k', 'old');
    await until(() => ctl('backup', 'list', `--from=${targets[0]}`), /does not see this target/);
    await until(() => ctl('backup', 'list', `--from=${targets[0]}`), /, [12], 2, /);
    expect(await at(second, 'doctor')).toContain('do not share one backup target');
    await first.stop('SIGKILL');
    await until(() => at(second, 'put', 'k', 'new'), 'OK');
    const refusal = await restore();
    expect(refusal).toContain('later changes may be missing');
    expect(await restore(`--point=${/--point (\S+)/.exec(refusal)?.[1]}`)).toContain('Restored revision 2');

    // The way out: all members get the same folder.
    const flags = [`--backup-to=${targets[1]}`];
    first.restart('quorate', flags);
    await first.ready();
    await cluster.members[2]?.bounce('SIGTERM', 'quorate', flags);
    await until(() => diff(targets[1] as string, second), /^$/);
    await vi.waitFor(async () => expect(await at(second, 'doctor')).not.toContain('do not share'), patience);
  },
  testMsMax,
);
