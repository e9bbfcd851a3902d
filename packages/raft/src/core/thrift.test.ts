import { ConfChange, ConfChangeType, MessageType } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { bytes, Group, text } from '../testing/group.ts';

/** A group whose leader, node 1, has found that node 2 responds first. */
function thriftyGroup(size = 3): Group {
  const group = new Group(size, { thrifty: true });
  group.elect(1);
  group.tick(1);
  group.propose(1, 'first');
  group.seen.length = 0;
  return group;
}

const appendsTo = (group: Group, id: number) =>
  group.seen
    .filter(({ type, to }) => type === MessageType.MsgApp && to === BigInt(id))
    .map(({ entries, commit }) => `[${entries.map(({ data }) => text(data))}] ${commit}`);

const lastApplied = (group: Group, id: number) => text(group.member(id).applied.at(-1)?.data ?? bytes(''));

it('a reserve gets an entry and its commit in one message', () => {
  const group = thriftyGroup();
  group.propose(3, 'a');
  expect(appendsTo(group, 2)).toEqual(['[a] 3', '[] 4']);
  expect(appendsTo(group, 3)).toEqual(['[a] 4']);
  expect(lastApplied(group, 3)).toBe('a');
});

it('five nodes have two reserves', () => {
  const group = thriftyGroup(5);
  group.propose(1, 'a');
  expect([2, 3, 4, 5].map((id) => appendsTo(group, id).length)).toEqual([2, 2, 1, 1]);
});

it.each<[string, (group: Group) => void]>([
  ['the next tick', (group) => group.member(1).raw.tick()],
  ['a call of replicateToAll', (group) => group.member(1).raw.replicateToAll()],
  ['a transfer of leadership', (group) => group.member(1).raw.transferLeader(3n)],
  ['much data', (group) => group.member(1).raw.propose(new Uint8Array(100_000))],
  [
    'a configuration change',
    (group) =>
      group
        .member(1)
        .raw.proposeConfChange(ConfChange.create({ type: ConfChangeType.ConfChangeRemoveNode, nodeId: 2n })),
  ],
])('an entry that the chosen follower has not acknowledged goes to the reserve after %s', (_, happen) => {
  const group = thriftyGroup();
  group.isolate(2);
  group.propose(1, 'a');
  expect(group.member(1).raw.withheldIndex).toBe(4);
  expect(appendsTo(group, 3)).toEqual([]);
  happen(group);
  group.settle();
  expect(group.member(3).applied.map(({ data }) => text(data))).toContain('a');
  expect(group.member(1).raw.withheldIndex).toBeUndefined();
});

it('the follower that responds takes the place of one that is gone', () => {
  const group = thriftyGroup();
  group.isolate(2);
  group.tick(1);
  for (const data of ['a', 'b']) group.propose(1, data);
  expect(lastApplied(group, 1)).toBe('b');
});

it('a reserve that has missed its message catches up after the next tick', () => {
  const group = thriftyGroup();
  group.isolate(3);
  group.propose(1, 'a');
  group.heal();
  group.tick(1);
  expect(lastApplied(group, 3)).toBe('a');
});
