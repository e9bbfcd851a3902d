import { type ConfChangeSingle, ConfChangeType } from '@quorate/protocol';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { RaftError } from '../raft-error.ts';
import { type Configuration, isJoint, toConfState } from '../tracker/configuration.ts';
import { type TrackedConfiguration, Tracker } from '../tracker/tracker.ts';
import { changeConfiguration, restoreConfiguration } from './changer.ts';
import { parseChanges, type Transition } from './conf-change.ts';

function newTracker(): Tracker {
  return new Tracker(10, Number.POSITIVE_INFINITY);
}

function simple(changes: string): Transition {
  return { kind: 'simple', changes: parseChanges(changes) };
}

const single: fc.Arbitrary<ConfChangeSingle> = fc.record({
  type: fc.constantFrom(...Object.values(ConfChangeType)),
  nodeId: fc.bigInt({ min: 0n, max: 6n }),
});

const transition: fc.Arbitrary<Transition> = fc.oneof(
  fc.record({ kind: fc.constant('simple' as const), changes: fc.array(single, { maxLength: 4 }) }),
  fc.record({
    kind: fc.constant('enter-joint' as const),
    autoLeave: fc.boolean(),
    changes: fc.array(single, { maxLength: 5 }),
  }),
  fc.record({ kind: fc.constant('leave-joint' as const) }),
);

function attempt(tracker: Tracker, one: Transition): TrackedConfiguration | undefined {
  try {
    return changeConfiguration(tracker, 5, one);
  } catch (error) {
    if (error instanceof RaftError && error.code === 'INVALID_CONF_CHANGE') return undefined;
    throw error;
  }
}

function subsets(ids: readonly bigint[]): bigint[][] {
  return Array.from({ length: 1 << ids.length }, (_, mask) => ids.filter((__, at) => mask & (1 << at)));
}

function isQuorum(some: readonly bigint[], { voters, votersOutgoing }: Configuration): boolean {
  const isMajority = (half: ReadonlySet<bigint>) => some.filter((id) => half.has(id)).length * 2 > half.size;
  return isMajority(voters) && (votersOutgoing.size === 0 || isMajority(votersOutgoing));
}

/** Whether every quorum of one configuration shares a node with every quorum of the other, found by trying them all. */
function quorumsIntersect(one: Configuration, other: Configuration): boolean {
  const ids = Array.from(new Set([...one.voters, ...one.votersOutgoing, ...other.voters, ...other.votersOutgoing]));
  const all = subsets(ids);
  // The largest set of nodes outside a quorum is its complement, which must not contain a quorum of the other.
  return all.every(
    (some) =>
      !isQuorum(some, one) ||
      !isQuorum(
        ids.filter((id) => !some.includes(id)),
        other,
      ),
  );
}

describe('changes of membership', () => {
  it('keep the quorums of consecutive configurations intersecting, whatever the changes', async () => {
    await fc.assert(
      fc.property(fc.array(transition, { minLength: 1, maxLength: 12 }), (steps) => {
        const tracker = newTracker();
        tracker.use(changeConfiguration(tracker, 5, simple('v1')));
        for (const one of steps) {
          const next = attempt(tracker, one);
          if (next === undefined) continue;
          expect(quorumsIntersect(tracker.configuration, next.configuration)).toBe(true);
          tracker.use(next);
        }
      }),
      { numRuns: 1_000 },
    );
  });

  it('leave configuration and progress unchanged until they are applied', async () => {
    await fc.assert(
      fc.property(fc.array(transition, { minLength: 1, maxLength: 6 }), transition, (steps, last) => {
        const tracker = newTracker();
        for (const one of steps) {
          const next = attempt(tracker, one);
          if (next) tracker.use(next);
        }
        const before = [toConfState(tracker.configuration), tracker.all.map((progress) => progress.toStatus())];
        attempt(tracker, last);
        expect([toConfState(tracker.configuration), tracker.all.map((progress) => progress.toStatus())]).toEqual(
          before,
        );
      }),
    );
  });

  it('restore the same configuration from storage', async () => {
    await fc.assert(
      fc.property(fc.array(transition, { minLength: 1, maxLength: 8 }), (steps) => {
        const tracker = newTracker();
        for (const one of steps) {
          const next = attempt(tracker, one);
          if (next) tracker.use(next);
        }
        const confState = toConfState(tracker.configuration);
        const restored = restoreConfiguration(newTracker(), 5, confState);
        expect(toConfState(restored.configuration)).toEqual(confState);
        expect(Array.from(restored.byId.keys()).sort()).toEqual(Array.from(tracker.byId.keys()).sort());
        for (const [id, { isLearner }] of restored.byId) expect(isLearner).toBe(tracker.get(id)?.isLearner);
      }),
    );
  });

  it('reject a stored configuration that is inconsistent', () => {
    const confState = { voters: [1n], learners: [1n], votersOutgoing: [], learnersNext: [], autoLeave: false };
    expect(() => restoreConfiguration(newTracker(), 1, confState)).toThrow('comes back with the same voters');
    expect(() => restoreConfiguration(newTracker(), 1, { ...confState, learners: [], autoLeave: true })).toThrow(
      'joint',
    );
  });

  it('need a joint configuration for two voters, not for two learners', () => {
    const tracker = newTracker();
    tracker.use(changeConfiguration(tracker, 5, simple('v1 l2 l3')));
    expect(() => changeConfiguration(tracker, 5, simple('v2 v3'))).toThrow('more than one voter changed');
    const joint = changeConfiguration(tracker, 5, {
      kind: 'enter-joint',
      autoLeave: false,
      changes: parseChanges('v2 v3'),
    });
    expect(isJoint(joint.configuration)).toBe(true);
  });
});

describe('changes in short', () => {
  it('are a letter and an id each', () => {
    expect(parseChanges(' v1  l2 r3 u4 ')).toEqual([
      { type: ConfChangeType.ConfChangeAddNode, nodeId: 1n },
      { type: ConfChangeType.ConfChangeAddLearnerNode, nodeId: 2n },
      { type: ConfChangeType.ConfChangeRemoveNode, nodeId: 3n },
      { type: ConfChangeType.ConfChangeUpdateNode, nodeId: 4n },
    ]);
    expect(() => parseChanges('v')).toThrow('unknown token v');
    expect(() => parseChanges('x1')).toThrow('unknown input: x1');
    expect(() => parseChanges('vx')).toThrow('not a node id');
  });
});
