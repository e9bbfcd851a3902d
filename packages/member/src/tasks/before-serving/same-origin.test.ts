import { pause } from '@quorate/ports';
import { VirtualClock } from '@quorate/simulated-ports';
import { expect, it } from 'vitest';
import { SameOrigin } from './same-origin.ts';

/**
 * One letter for the fingerprint of each voter, the local one first. `-` has none or is down, and `?` hangs. A capital
 * letter has not called yet, but answers.
 */
function among(letters: string) {
  const clock = new VirtualClock();
  const announced = [...letters].map((letter) => letter.match(/[a-z]/)?.[0]);
  const fingerprintOf = (id: bigint) => announced[Number(id)];
  const errors: Error[] = [];
  const asked: number[] = [];
  const answering = [...letters];
  const origin = new SameOrigin({
    clock,
    memberId: 0n,
    fingerprint: fingerprintOf(0n),
    fingerprintOf,
    async ask(id, timeoutMs) {
      asked.push(Number(id));
      const letter = answering[Number(id)];
      if (letter !== '?') return letter?.match(/\w/)?.[0].toLowerCase();
      await pause(clock, timeoutMs);
      throw new Error('timed out');
    },
    voterIds: () => answering.map((_letter, id) => BigInt(id)),
    onRefused: (error) => errors.push(error),
  });
  return { clock, origin, errors, asked, announced, answering };
}

it.each([
  ['a', 'serves'],
  ['a--', 'serves'],
  ['aab', 'serves'],
  ['aab--', 'serves'],
  ['-ab', 'serves'],
  ['aAb', 'serves'],
  ['ab', 'gives up'],
  ['abb', 'gives up'],
  ['abc', 'gives up'],
  ['ab-', 'waits, and does not serve with a leader'],
  ['aB-', 'waits, and does not serve with a leader'],
  ['abb--', 'waits, and does not serve with a leader'],
  ['aaBB-', 'waits, and does not serve with a leader'],
])('among %s, the first %s', async (letters, expected) => {
  const { clock, origin, errors } = among(letters);
  origin.start();
  await clock.advance(5000);
  const refused = 'waits, and does not serve with a leader';
  const outcome = errors[0] ? 'gives up' : (await origin.confirm()) ? 'serves' : refused;
  expect(outcome).toBe(expected);
  expect(errors).toHaveLength(expected === 'serves' ? 0 : 1);
});

it.each([
  ['aa?', [], 0],
  ['aaa??', [], 0],
  ['-??', [], 0],
  ['aA?', [1, 2], 0],
  ['aa--?', [2, 3, 4], 0],
  ['a-?', [1, 2], 2000],
])('among %s, the first asks %j, and serves after %i ms', async (letters, ids, expectedMs) => {
  const { clock, origin, asked } = among(letters);
  const startMs = clock.monotonicMs();
  const served = origin.confirm().then((may) => may && clock.monotonicMs() - startMs);
  await clock.advance(5000);
  expect([asked, await served]).toEqual([ids, expectedMs]);
});

it('counts a member with other data that stops calling during the wait', async () => {
  const { clock, origin, errors, announced } = among('ab--?');
  const may = origin.confirm();
  announced[1] = undefined;
  await clock.advance(5000);
  expect(await may).toBe(false);
  expect(errors[0]?.message).toContain('member 1 with b');
});

it.each([
  ['is silent', '?', false],
  ['was restored again', 'A', true],
  ['has no fingerprint any more', '-', true],
])('after a member with other data has stopped calling and %s (%s), it may serve: %s', async (_, letter, expected) => {
  const { clock, origin, announced, answering } = among('ab-');
  origin.start();
  await clock.advance(1500);
  [announced[1], answering[1]] = [undefined, letter];
  await clock.advance(5000);
  const may = origin.confirm();
  await clock.advance(5000);
  expect(await may).toBe(expected);
});

it('does not count a member with other data that was removed since', async () => {
  const { clock, origin, answering } = among('a-b');
  origin.start();
  await clock.advance(1500);
  answering.pop();
  expect(await origin.confirm()).toBe(true);
});

it('ends without an error if it is stopped during the wait', async () => {
  const { clock, origin, errors } = among('aB-??');
  const may = origin.confirm();
  await clock.advance(100);
  origin.stop();
  await clock.advance(5000);
  expect([await may, errors]).toEqual([false, []]);
});
