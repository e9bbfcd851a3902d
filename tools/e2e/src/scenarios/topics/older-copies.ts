import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { MemberProcess } from '../../process/member-process.ts';
import { call, eventually, holds, listening, writes } from '../suite/gateway.ts';
import type { Scenario } from '../suite/scenario.ts';
import { chart } from '../suite/setups.ts';

/** Starts the two that lack the write. They must wait for the third, which brings it back. */
async function expectWait([complete, victim, lagging]: readonly [
  MemberProcess,
  MemberProcess,
  MemberProcess,
]): Promise<void> {
  lagging.restart();
  await listening([lagging]);
  victim.restart();
  const outcome = /waits for all voters before it votes|ready to serve|"(panic|fatal)"/;
  const from = victim.log.raw.length;
  await eventually('outcome', () => !victim.isRunning || victim.log.raw.slice(from).some((it) => outcome.test(it)));
  assert.match(victim.log.tail(100), /waits for all voters before it votes/);
  complete.restart();
  await holds([complete, lagging], ['acknowledged']);
  if (victim.isRunning) await holds([victim], ['acknowledged']);
}

/** Only `complete` and `victim` have a write. While `complete` is down, `victim` returns without it. */
function withoutVote(loss: string, path: string, damage = 'true'): Scenario {
  return {
    name: `a member ${loss} makes no quorum with one that lags`,
    etcdFails: 'It exits, or the two lose an acknowledged write.',
    async run(world) {
      const members = await world.cluster();
      const [complete, victim, lagging] = members;
      await Promise.all([lagging.stop(), victim.stop()]);
      world.shell(`cp -a ${victim.dataDir}/${path} old`);
      victim.restart();
      await writes([complete, victim], 'acknowledged');
      await Promise.all([complete.stop('SIGKILL'), victim.stop('SIGKILL')]);
      world.shell(`cd ${victim.dataDir}; rm -r ${path}; cp -a ${world.folder}/old ${path}; ${damage}`);
      await expectWait(members);
    },
  };
}

/** Members tell each other their positions once a second. */
async function seesAllCaughtUp(member: MemberProcess): Promise<void> {
  const { raftIndex } = await call<{ raftIndex: string }>(member, 'maintenance/status');
  const seen = () => [...readFileSync(`${member.dataDir}/member/positions`, 'utf8').matchAll(/&\w+=\d+-(\d+)/g)];
  await eventually('positions', () => seen().filter(([, index]) => Number(index) >= Number(raftIndex)).length === 2);
}

/** Nothing in the victim's files shows that they are a copy, but `lagging` has seen it further on. */
const overwrittenInPlace: Scenario = {
  name: 'a member whose files were overwritten with old ones makes no quorum with one that has seen it further on',
  etcdFails: 'The two lose an acknowledged write.',
  async run(world) {
    const members = await world.cluster();
    const [complete, victim, lagging] = members;
    await victim.stop();
    world.shell(`cp -a ${victim.dataDir}/member old`);
    victim.restart();
    await writes(members, 'seen');
    if (world.kind === 'quorate') await seesAllCaughtUp(lagging);
    await lagging.stop();
    await writes([complete, victim], 'acknowledged');
    await Promise.all([complete.stop('SIGKILL'), victim.stop('SIGKILL')]);
    world.shell(`cp -a old/. ${victim.dataDir}/member/`);
    await expectWait(members);
  },
};

/** Members that return on older copies of their files. */
export const olderCopies: readonly Scenario[] = [
  withoutVote('on an older copy of its directory', 'member'),
  overwrittenInPlace,
  withoutVote(
    'with an older log, and a database without a header,',
    'member/wal',
    'dd if=/dev/zero of=member/snap/db bs=8192 count=1 conv=notrunc',
  ),
  {
    name: 'a member on an older copy says what to do, and with --auto-replace has itself replaced',
    setup: chart,
    etcdFails: 'It panics.',
    async run(world) {
      const members = await world.cluster();
      const [victim, ...others] = members;
      // The leader that the others elect meanwhile stays, and learns how much the member has.
      await victim.stop();
      await writes(others);
      world.shell(`cp -a ${victim.dataDir}/member old`);
      victim.restart();
      for (let at = 0; at < 5; at++) await writes(members, 'later');
      await victim.stop();
      const rollBack = `rm -r ${victim.dataDir}/member; cp -a old ${victim.dataDir}/member`;
      world.shell(rollBack);
      victim.restart(victim.kind, world.kind === 'quorate' ? ['--auto-replace=false'] : []);
      await eventually('exit', () => !victim.isRunning);
      assert.equal((await victim.ended()).code, 1);
      assert.match(victim.log.tail(), /may be an old copy.*quoratectl member replace/);
      world.shell(rollBack);
      victim.restart();
      await victim.log.waitFor('set the damaged files aside', 120_000);
      await holds([victim], ['later']);
    },
  },
];
