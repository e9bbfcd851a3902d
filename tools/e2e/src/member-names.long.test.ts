import { execFile } from 'node:child_process';
import { expect, it, vi } from 'vitest';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

const patience = { timeout: 60_000, interval: 250 };

/** Resolves with the exit status, and all that the command has printed. */
function quoratectl(members: readonly MemberProcess[], line: string): Promise<string> {
  const words = [`--endpoints=${members.map(({ endpoint }) => endpoint)}`, ...line.split(' ')];
  return new Promise((resolve) => {
    execFile(inRepository('bin/quoratectl'), words, (error, stdout, stderr) =>
      resolve(`${error?.code ?? 0} ${stdout}${stderr}`),
    );
  });
}

it('commands take a member by its name, also one that looks like an id, and blame the right one', async () => {
  await using cluster = await Cluster.start([{ name: 'db3' }, { name: 'db4' }, { name: 'm5' }]);
  const [db3, db4] = cluster.members as [MemberProcess, MemberProcess];
  const ctl = (line: string) => quoratectl(cluster.members, line);
  const succeeds = (line: string) => vi.waitFor(async () => expect(await ctl(line)).toMatch(/^0 /), patience);
  const idOf = async (name: string) => new RegExp(`(\\w+), \\w+, ${name},`).exec(await ctl('member list'))?.[1] ?? '';
  const id = await idOf('db4');
  expect(await ctl('move-leader db4')).toMatch(new RegExp(`^0 Leadership transferred from \\w+ to ${id}\n`));
  expect(await ctl(`doctor --can-stop 00${id.toUpperCase()}`)).toContain('db4');
  expect(await ctl('member remove m9')).toMatch(/^128 Error: no member is called "m9"\nHint: Name one of .*db4 \(/);
  expect(await ctl('member remove db9')).toMatch(/^1 .*member not found\nHint: Give a name or an ID/);
  expect(await ctl(`member update db4 --peer-urls=${db4.peerUrl}`)).toContain(`${id} updated`);
  expect(await ctl('member promote db4')).toContain('can only promote a learner');
  for (const name of ['db4', id])
    expect(await ctl(`member add ${name} --learner --peer-urls=http://127.0.0.1:1`)).toMatch(
      /^128 .*nothing was added/,
    );

  await db3.stop('SIGKILL');
  const hint = (await ctl('--command-timeout=2s move-leader db3')).split('Hint: ')[1];
  expect(hint).toMatch(`db3 has not taken over, and ${db4.endpoint} still leads`);
  // The first endpoint is down.
  await succeeds('move-leader m5');
  await succeeds('member replace db3');
  expect(await ctl('member list')).toMatch(/, unstarted, db3, .*, true/);
  await succeeds('member remove db3');
  expect(await ctl('member list')).not.toContain('db3');
});

it('a word that fits two members is refused', async () => {
  await using first = await MemberProcess.single({ name: 'twin' });
  await using second = await MemberProcess.prepare({ name: 'twin' });
  const ctl = (line: string) => quoratectl([first], line);
  await ctl(`member add other --learner --peer-urls=${second.peerUrl}`);
  second.startWith([
    `--initial-cluster=other=${first.peerUrl},twin=${second.peerUrl}`,
    '--initial-cluster-state=existing',
  ]);
  await second.ready();
  await vi.waitFor(async () => expect((await ctl('member list')).match(/ twin,/g)).toHaveLength(2), patience);
  for (const command of ['member remove', 'member promote', 'member replace', 'move-leader', 'doctor --can-stop'])
    expect(await ctl(`${command} twin`)).toMatch(/^128 Error: several members are called "twin"/);
});
