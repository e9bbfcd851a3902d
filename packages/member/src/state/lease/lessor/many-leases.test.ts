import { Sharing } from '@quorate/scheduler';
import { expect, it, vi } from 'vitest';
import { openLessor } from '../testdata/test-lessor.ts';
import { Expiry } from './expiry.ts';
import { Lessor } from './lessor.ts';
import { leaseSliceItems } from './sort-slices.ts';

const count = 3 * leaseSliceItems.max;
const last = BigInt(count);

function withManyLeases() {
  const opened = openLessor();
  for (let id = 1n; id <= last; id++) opened.lessor.grant(id, 10);
  return opened;
}

it('a new primary comes to its leases in later turns, and serves them meanwhile', async () => {
  const { lessor, clock, expiredIds } = withManyLeases();
  using watch = vi.spyOn(Expiry.prototype, 'watch');
  lessor.promote(1_000);
  expect(watch).not.toHaveBeenCalled();
  expect(lessor.lookup(last)?.remainingTtl).toBe(11);
  expect(lessor.renewAtOnce(last)).toBe(10);
  lessor.revoke(last - 1n);
  await clock.advance(10_000);
  expect(expiredIds).toEqual([[last]]);
  await clock.advance(30_000);
  expect(new Set(expiredIds.flat()).size).toBe(count - 1);
});

it('a primary that steps down before it has come to its leases lets none expire', async () => {
  const { lessor, clock, expiredIds } = withManyLeases();
  lessor.promote(0);
  lessor.demote();
  await clock.advance(60_000);
  expect(expiredIds).toEqual([]);
});

it('all leases that ran out during a pause get more time', async () => {
  const { lessor, clock, expiredIds } = withManyLeases();
  lessor.promote(0);
  await clock.runTurns();
  const monotonicMs = clock.monotonicMs.bind(clock);
  clock.monotonicMs = () => monotonicMs() + 60_000;
  await clock.advance(11_000);
  expect(expiredIds).toEqual([]);
  expect(lessor.lookup(last)?.remainingTtl).toBe(1);
});

it('the leases of a database are read in slices, also across commits', async () => {
  const { lessor, backend, clock } = withManyLeases();
  const reading = Lessor.read(backend, 2, new Sharing({ clock }));
  await backend.forceCommit();
  await clock.runTurns();
  const { byId, digest } = await reading;
  expect([byId.size, digest >>> 0]).toEqual([count, lessor.digest]);
});

it('a check sees single keys only where it does not pass a whole range', () => {
  const { lessor } = openLessor();
  lessor.grant(1n, 10);
  for (let index = 0; index < count; index++) lessor.attach(1n, `a/${index}`);
  lessor.attach(1n, 'b');
  const seen = [...lessor.uncheckedKeys(1n, 'user', (_first, last) => last < 'b')];
  expect(seen).toContain('b');
  expect(seen.length).toBeLessThan(count / 20);
});

it.each(['revoked', 'renewed'])('short leases stay short if others are %s during a takeover', async (what) => {
  const { lessor, clock } = openLessor();
  const ids = Array.from({ length: 4 * count }, (_, at) => BigInt(at + 1));
  const ttlOf = (id: bigint) => (id % 10n === 0n ? 100_000 : 10);
  for (const id of ids) lessor.grant(id, ttlOf(id));
  const some = ids.filter((id) => id % 100n === 0n);
  lessor.checkpoint(some.map((id) => ({ id, remainingTtl: 5 })));
  lessor.promote(0);
  // Some runs are sorted by now, but not merged.
  for (let slice = 0; slice < 20; slice++) await Promise.resolve();
  for (const id of some) {
    if (what === 'revoked') lessor.revoke(id);
    else void lessor.renew(id);
  }
  await clock.runTurns();
  const short = ids.filter((id) => ttlOf(id) === 10);
  expect(Math.max(...short.map((id) => lessor.lookup(id)?.remainingTtl ?? 0))).toBeLessThan(100);
});

it('a list has every lease that stays, and none twice, while others come and go', async () => {
  const { lessor, clock } = withManyLeases();
  const ids = Array.from({ length: count }, (_, at) => BigInt(at + 1));
  const listing = lessor.leases();
  let turns = 0;
  const regrant = () => {
    for (const id of ids.filter((id) => id % 2n === 0n)) {
      lessor.revoke(id);
      lessor.grant(id, 10);
    }
    if (++turns < 3) clock.nextTurn(regrant);
  };
  regrant();
  await clock.runTurns();
  expect(await listing).toEqual(ids);
});

it('a list is of one moment, although each lease gives way to another meanwhile', async () => {
  const { lessor, clock } = withManyLeases();
  const listing = lessor.leases();
  for (let id = 1n; id <= last; id++) {
    lessor.revoke(id);
    lessor.grant(id + last, 10);
  }
  await clock.runTurns();
  expect(await listing).toEqual(Array.from({ length: count }, (_, at) => BigInt(at + 1)));
});
