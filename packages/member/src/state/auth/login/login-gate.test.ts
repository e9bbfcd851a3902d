import { VirtualClock } from '@quorate/ports/simulated';
import { limits } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { LoginGate } from './login-gate.ts';

const wrong = async () => false;
const right = async () => true;

/** Runs a login to completion, and reports how long it took and how it ended. */
async function login(clock: VirtualClock, gate: LoginGate, name: string, address: string, check = wrong) {
  const startedMs = clock.monotonicMs();
  let end: string | undefined;
  gate.check(name, address, check).then(
    (isRight) => {
      end = isRight ? 'right' : 'wrong';
    },
    (error: Error) => {
      end = error.message;
    },
  );
  await clock.runUntil(() => end !== undefined, 10_000);
  return { ms: clock.monotonicMs() - startedMs, end };
}

it('makes only those who guess passwords wait longer and longer', async () => {
  const clock = new VirtualClock();
  const gate = new LoginGate({ clock, checksMax: 1 });
  const waits: number[] = [];
  for (let i = 0; i < 11; i++) waits.push((await login(clock, gate, 'root', '10.0.0.1')).ms);
  expect(waits).toEqual([0, 0, 0, 0, 0, 100, 200, 400, 800, 1000, 1000]);
  expect(gate.failures).toBe(11);
  expect((await login(clock, gate, 'root', '10.0.0.2', right)).ms).toBe(0);
  expect((await login(clock, gate, 'other', '10.0.0.1', right)).ms).toBe(0);
  const parallel = await Promise.all(Array.from({ length: 6 }, () => login(clock, gate, 'root', '10.0.0.1')));
  expect(parallel.filter(({ end }) => end === 'etcdserver: too many requests')).toHaveLength(3);
  await clock.advance(10_000);
  expect(await login(clock, gate, 'root', '10.0.0.1', right)).toEqual({ ms: 0, end: 'right' });
  expect((await login(clock, gate, 'root', '10.0.0.1')).ms).toBe(0);
});

it('slows down an address that tries many names, except users who logged in from there before', async () => {
  const clock = new VirtualClock();
  const gate = new LoginGate({ clock, checksMax: 1 });
  await login(clock, gate, 'known', '10.0.0.1', right);
  for (let i = 0; i < 60; i++) await login(clock, gate, `guess ${i}`, '10.0.0.1');
  expect((await login(clock, gate, 'guess', '10.0.0.1')).ms).toBe(500);
  expect((await login(clock, gate, 'known', '10.0.0.1', right)).ms).toBe(0);
  expect((await login(clock, gate, 'guess', '10.0.0.2')).ms).toBe(0);
});

it('serves addresses in turn, however many logins one of them sends', async () => {
  const gate = new LoginGate({ clock: new VirtualClock(), checksMax: 1 });
  const order: string[] = [];
  const check = (who: string) => async () => {
    order.push(who);
    return true;
  };
  const flood = Array.from({ length: 300 }, (_, i) => gate.check(`u${i}`, 'flood', check('flood')));
  const guest = gate.check('guest', 'guest', check('guest'));
  const results = await Promise.allSettled([...flood, guest]);
  expect(order.indexOf('guest')).toBeLessThan(3);
  expect(results.filter(({ status }) => status === 'rejected')).toEqual([]);
});

it('leaves places to other addresses when a crowd has taken half of them', async () => {
  const gate = new LoginGate({ clock: new VirtualClock(), checksMax: 1 });
  const crowd = Array.from({ length: limits.logins.max / 2 }, () => gate.check('u', 'crowd', right));
  await expect(gate.check('u', 'crowd', right)).rejects.toThrow('too many requests');
  expect(await gate.check('u', 'guest', right)).toBe(true);
  expect(new Set(await Promise.all(crowd))).toEqual(new Set([true]));
});

it('ends a login when its client gives up, and never checks its password', async () => {
  const gate = new LoginGate({ clock: new VirtualClock(), checksMax: 1 });
  const slow = Promise.withResolvers<boolean>();
  const first = gate.check('u', 'here', () => slow.promise);
  const client = new AbortController();
  const late = gate.check('u', 'here', () => Promise.reject(new Error('checked')), client.signal);
  const last = gate.check('u', 'here', right);
  client.abort(new Error('deadline'));
  await expect(late).rejects.toThrow('deadline');
  slow.resolve(true);
  expect([await first, await last, gate.failures]).toEqual([true, true, 0]);
});

it('checks only so many guesses that are sent at once, and still lets known users in', async () => {
  const gate = new LoginGate({ clock: new VirtualClock(), checksMax: 1 });
  await gate.check('known', 'here', right);
  const guesses = Promise.allSettled(Array.from({ length: 1000 }, () => gate.check('root', 'here', wrong)));
  expect(await gate.check('known', 'here', right)).toBe(true);
  expect((await guesses).filter(({ status }) => status === 'fulfilled')).toHaveLength(256);
});
