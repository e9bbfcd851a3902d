import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { hostRuntime } from '../waiting/runtime.ts';
import { MemberHealth } from './member-health.ts';
import { type RotatedMember, Rotation } from './rotation.ts';

class FakeMember extends MemberHealth implements RotatedMember {
  readonly address: { readonly name: string };
  isReady = true;
  readonly connect = vi.fn();
  readonly close = vi.fn();

  constructor(name: string) {
    super();
    this.address = { name };
  }
}

let rotation: Rotation<FakeMember>;
const members = new Map<string, FakeMember>();
const member = (name: string) => members.get(name) as FakeMember;
const picks = (count: number, isForLearners = false) =>
  Array.from({ length: count }, () => rotation.pick(isForLearners)?.address.name)
    .sort()
    .join('');

function use(names: string): void {
  const addresses = [...names].map((name) => ({ name }));
  rotation.replace(addresses, ({ name }) => {
    members.set(name, new FakeMember(name));
    return member(name);
  });
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['performance', 'setTimeout', 'clearTimeout'] });
  rotation = new Rotation();
  use('abc');
});
afterEach(() => {
  vi.useRealTimers();
});

it('connected members take turns, and the others are asked to connect', () => {
  expect(picks(6)).toBe('aabbcc');
  member('b').isReady = false;
  expect(picks(4)).toMatch(/^aa?cc?/);
  expect(member('b').connect).toHaveBeenCalled();
});

it('a member that failed is avoided for longer each time, unless there is no other', () => {
  member('a').failed(performance.now());
  member('a').failed(performance.now());
  expect(picks(4)).toBe('bbcc');
  vi.advanceTimersByTime(200);
  expect(picks(3)).toBe('abc');
  for (const name of 'abc') member(name).failed(performance.now());
  expect(picks(1)).not.toBe('');
  member('c').succeeded();
  expect(picks(2)).toBe('cc');
});

it('learners get what they serve, and everything else only if nobody votes', () => {
  member('a').rejectedAsLearner(performance.now());
  expect([picks(2), picks(3, true)]).toEqual(['bc', 'abc']);
  member('b').isReady = false;
  member('c').isReady = false;
  expect([rotation.pick(false), rotation.areLearners]).toEqual([undefined, false]);
  use('a');
  expect([picks(1), rotation.areLearners]).toEqual(['a', true]);
  member('a').votes();
  expect(rotation.areLearners).toBe(false);
});

it('members that stay keep their connections, and callers hear of the change', async () => {
  const [a, b] = [member('a'), member('b')];
  const heard = rotation.changes.next(1_000);
  use('add');
  expect(await heard).toBe(true);
  expect([member('a') === a, a.close.mock.calls.length, b.close.mock.calls.length]).toEqual([true, 0, 1]);
  expect(rotation.members.map(({ address }) => address.name)).toEqual(['a', 'd']);
});

it('a caller that stays gets one member until that fails, however long ago', () => {
  const first = rotation.stay(false);
  expect([rotation.stay(false), rotation.stay(true)]).toEqual([first, first]);
  first?.failed(performance.now());
  first?.succeeded();
  vi.advanceTimersByTime(60_000);
  const second = rotation.stay(false);
  expect(second).not.toBe(first);
  expect(rotation.stay(false)).toBe(second);
  use([...'abc'].filter((name) => member(name) !== second).join(''));
  expect(rotation.stay(false)).not.toBe(second);
});

it('a member that keeps calls waiting is left, and avoided until it responds', () => {
  const first = rotation.stay(false) as FakeMember;
  first.asked(performance.now());
  vi.advanceTimersByTime(900);
  first.asked(performance.now());
  expect(rotation.stay(false)).toBe(first);
  vi.advanceTimersByTime(100);
  expect(rotation.stay(false)).not.toBe(first);
  expect(picks(4)).not.toContain(first.address.name);
  first.succeeded();
  expect(picks(3)).toBe('abc');
});

it('callers that stay spread over the members, whichever connects first', () => {
  const chosen = [0, 1, 2].map((lot) => {
    rotation = new Rotation({ ...hostRuntime, random: { ...hostRuntime.random, below: () => lot } });
    use('abc');
    for (const name of 'bc') member(name).isReady = false;
    expect(rotation.stay(false)).toBe(member('a'));
    for (const name of 'bc') member(name).isReady = true;
    return rotation.stay(false)?.address.name;
  });
  expect(chosen).toEqual(['a', 'b', 'c']);
});
