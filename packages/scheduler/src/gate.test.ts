import { expect, it } from 'vitest';
import { Gate, type Place } from './gate.ts';

/** A gate, and the order in which work was let in. */
function setUp(options: ConstructorParameters<typeof Gate>[0]) {
  const gate = new Gate(options);
  const begun: string[] = [];
  const request = (name: string, size = 1, account: unknown = name) => {
    return gate.request(account, size, () => begun.push(name));
  };
  return { gate, begun, request };
}

it('work begins in order, and only as much at a time as there is room for', () => {
  const { begun, request } = setUp({ sizeMax: 10 });
  const places = [request('a', 6), request('b', 5), request('c', 4)];
  expect(begun).toEqual(['a']);
  places[0]?.leave();
  places[0]?.leave();
  expect(begun).toEqual(['a', 'b', 'c']);
});

it('something larger than all the room gets in alone', () => {
  const { begun, request } = setUp({ sizeMax: 10 });
  const small = request('small');
  const large = request('large', 20);
  request('next');
  expect(begun).toEqual(['small']);
  small.leave();
  expect(begun).toEqual(['small', 'large']);
  large.leave();
  expect(begun).toEqual(['small', 'large', 'next']);
});

it('whoever gives up before it is let in takes no room', () => {
  const { gate, begun, request } = setUp({ sizeMax: 1 });
  const first = request('a');
  request('b').leave();
  request('c');
  first.leave();
  expect(begun).toEqual(['a', 'c']);
  expect(gate.tryEnter()).toBeUndefined();
});

it('accounts take turns', () => {
  const { begun, request } = setUp({ sizeMax: 1 });
  const places: Place[] = [];
  for (const name of ['a', 'a', 'a', 'b', 'c', 'b']) places.push(request(name));
  for (const place of places) place.leave();
  expect(begun.join('')).toMatch(/^aabc/);
});

it('only so many may wait, in total and for each account', () => {
  const { gate, request } = setUp({ sizeMax: 1, waitingMax: 3, waitingPerAccountMax: 2 });
  for (const name of ['a', 'a', 'a']) request(name);
  expect([gate.mayWait('a'), gate.mayWait('b')]).toEqual([false, true]);
  request('b');
  expect(gate.mayWait('c')).toBe(false);
});

it('work that grows beyond the room waits, except for the oldest', async () => {
  const { request } = setUp({ sizeMax: 10 });
  const [first, second] = [request('a', 4), request('b', 4)];
  expect(first.grow(4)).toBeUndefined();
  let goesOn = false;
  const waiting = second.grow(1)?.then(() => {
    goesOn = true;
  });
  expect(first.grow(100)).toBeUndefined();
  await Promise.resolve();
  expect(goesOn).toBe(false);
  first.leave();
  await waiting;
  expect(goesOn).toBe(true);
});

it('the account with the most places loses its oldest to one with fewer', () => {
  const gate = new Gate({ sizeMax: 3 });
  const lost: string[] = [];
  const enter = (account: string, name: string) => gate.tryEnter(account, () => lost.push(name)) !== undefined;
  expect([enter('a', 'a1'), enter('a', 'a2'), enter('a', 'a3'), enter('a', 'a4')]).toEqual([true, true, true, false]);
  expect([enter('b', 'b1'), enter('b', 'b2')]).toEqual([true, false]);
  expect(lost).toEqual(['a1']);
});

it('a place can be held for a block', async () => {
  const gate = new Gate({ sizeMax: 1 });
  const order: string[] = [];
  const hold = async (name: string) => {
    using _place = await gate.enter();
    order.push(`${name} in`);
    await Promise.resolve();
    order.push(`${name} out`);
  };
  await Promise.all([hold('a'), hold('b')]);
  expect(order).toEqual(['a in', 'a out', 'b in', 'b out']);
  expect(gate.tryEnter()).toBeDefined();
});

it('work that fails makes room for the next, which does not begin earlier', async () => {
  const gate = new Gate({ sizeMax: 1 });
  const first = Promise.withResolvers<never>();
  let hasBegun = false;
  const failed = gate.run(() => first.promise);
  const next = gate.run(async () => {
    hasBegun = true;
    return 'done';
  });
  await new Promise(setImmediate);
  expect(hasBegun).toBe(false);
  first.reject(new Error('broken'));
  await expect(failed).rejects.toThrow('broken');
  expect(await next).toBe('done');
});

it.each(['b', 'c'])('when the first waiter gives up, the next one begins if it fits (account %s)', (account) => {
  const { begun, request } = setUp({ sizeMax: 10 });
  request('a', 6);
  const large = request('b', 8);
  request('c', 4, account);
  expect(begun).toEqual(['a']);
  large.leave();
  expect(begun).toEqual(['a', 'c']);
});
