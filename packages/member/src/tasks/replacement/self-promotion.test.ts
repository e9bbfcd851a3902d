import { pause, silentLogger } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { clusterMember } from '@quorate/snapshot';
import { expect, it } from 'vitest';
import { markedForPromotion } from '../../state/cluster/successor.ts';
import { SelfPromotion } from './self-promotion.ts';

function learner(memberId = markedForPromotion(7n << 32n)) {
  const clock = new VirtualClock();
  const state = { behindMs: 1, isHealthy: true, clientUrls: ['http://m:2379'], isLearner: true };
  new SelfPromotion({
    memberId,
    clock,
    logger: silentLogger,
    electionMs: 1000,
    membership: { get: (id) => clusterMember({ id, peerUrls: [], ...state }) },
    barrier: () => pause(clock, state.behindMs),
    isHealthy: () => state.isHealthy,
    propose: async () => {
      state.isLearner = false;
      return [];
    },
  }).start();
  return { clock, state };
}

it.each([{ behindMs: 1500 }, { isHealthy: false }, { clientUrls: [] }])(
  'a learner gets a vote ten seconds after it last had %j',
  async (trouble) => {
    const { clock, state } = learner();
    const well = { ...state };
    await clock.advance(9_000);
    Object.assign(state, trouble);
    await clock.advance(30_000);
    expect(state.isLearner).toBe(true);
    Object.assign(state, well);
    await clock.advance(9_900);
    expect(state.isLearner).toBe(true);
    await clock.advance(2_500);
    expect(state.isLearner).toBe(false);
  },
);

it('a plain learner never does', async () => {
  const { clock, state } = learner(7n << 32n);
  await clock.advance(60_000);
  expect(state.isLearner).toBe(true);
});
