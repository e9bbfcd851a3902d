import assert from 'node:assert/strict';
import { doctor } from '../suite/doctor.ts';
import { call, eventually, holds, writes } from '../suite/gateway.ts';
import type { Scenario } from '../suite/scenario.ts';
import { chart, held } from '../suite/setups.ts';

function besideLearner(how: 'member replace' | '--auto-replace'): Scenario {
  return {
    name: `after a power cut, ${how} replaces a lost voter beside a standing learner while 3.5 is held`,
    setup: held(how === '--auto-replace' ? chart : undefined),
    isOnlyOurs: true,
    isVariation: how === '--auto-replace',
    async run(world) {
      const options = { flags: ['--max-learners=2'] };
      const voters = await world.cluster(options);
      const [a, b, lost] = voters;
      const learner = await world.member(options);
      const members = [...voters, learner];
      const change = (...words: string[]) =>
        eventually(`${words[0]}`, () => world.tool('etcdctl', `--endpoints=${a.endpoint}`, 'member', ...words));
      await change('add', learner.name, '--learner', `--peer-urls=${learner.peerUrl}`);
      learner.start(members, 'existing');
      await learner.ready();
      await writes(voters, 'before');
      await Promise.all(members.map((member) => member.stop('SIGKILL')));
      await lost.wipe();
      for (const member of [a, b, learner]) member.restart();
      await writes([a, b]);
      if (!world.replacesMembers) {
        // Until it is removed, the absent member may be an etcd, and `member add` must reckon with that.
        await a.log.waitFor('"feature":"several-learners"', 60_000);
        assert.match(await doctor(world, [a]), /only one learner/);
        await change('replace', lost.name);
      }
      lost.restart();
      await holds(voters, ['before']);
      await eventually('promotion', async () => {
        const listed = await call<{ members: { name: string; isLearner?: boolean }[] }>(a, 'cluster/member/list');
        const learners = listed.members.flatMap(({ name, isLearner }) => (isLearner ? [name] : []));
        assert.deepEqual(learners, [learner.name]);
      });
      await eventually('end of the note', async () =>
        assert.doesNotMatch(await doctor(world, [a]), /only one learner/),
      );
    },
  };
}

/** What is special about recoveries while the cluster version is that of etcd 3.5. */
export const heldVersion: readonly Scenario[] = [besideLearner('member replace'), besideLearner('--auto-replace')];
