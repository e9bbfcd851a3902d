import { hostRuntime } from '@quorate/client-core';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { StreamReader } from '../connection/stream-call.ts';
import type { Transport } from '../connection/transport.ts';
import { LeaseKeeper } from './lease-keeper.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));

afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

/** A keeper whose server renews leases for ten seconds, or stays silent. */
function startKeeper(responds: boolean): LeaseKeeper {
  const stream = async (_method: unknown, _options: unknown, reader: StreamReader<unknown>) => ({
    endpoint: { failed: () => undefined },
    read: () => undefined,
    write: ({ id }: { id: bigint }) => responds && setTimeout(() => reader.message({ id, ttl: 10 }), 1),
    cancel: () => reader.end(undefined),
  });
  return new LeaseKeeper({
    runtime: hostRuntime,
    closed: new AbortController().signal,
    stream,
  } as unknown as Transport);
}

const newHolder = () => ({ alive: vi.fn(), lost: vi.fn(), closed: vi.fn() });

async function grantOften(keeper: LeaseKeeper, durationMs: number): Promise<void> {
  for (let elapsedMs = 0; elapsedMs < durationMs; elapsedMs += 15) {
    const [id, holder] = [BigInt(100 + elapsedMs), newHolder()];
    keeper.keep(id, 10, performance.now(), holder);
    await vi.advanceTimersByTimeAsync(15);
    keeper.release(id, holder);
  }
}

it('frequent grants do not postpone renewals', async () => {
  const [keeper, holder] = [startKeeper(true), newHolder()];
  keeper.keep(1n, 10, performance.now(), holder);
  await grantOften(keeper, 12_000);
  expect([holder.alive.mock.calls.length, holder.lost.mock.calls.length]).toEqual([3, 0]);
});

it('frequent grants do not postpone the news that a lease is lost', async () => {
  const [keeper, holder] = [startKeeper(false), newHolder()];
  keeper.keep(1n, 10, performance.now(), holder);
  await grantOften(keeper, 9_500);
  expect(holder.lost).toHaveBeenCalledOnce();
});

it('a round of renewals does not look at every lease for each response', async () => {
  const [keeper, holder] = [startKeeper(true), newHolder()];
  for (let id = 1n; id <= 500n; id++) keeper.keep(id, 10, performance.now(), holder);
  const comparisons = vi.spyOn(Math, 'min');
  await vi.advanceTimersByTimeAsync(4_000);
  expect(holder.alive).toHaveBeenCalledTimes(500);
  expect(comparisons.mock.calls.length).toBeLessThan(20 * 500);
});

it('after the machine was suspended, a lease is uncertain until it has been renewed', async () => {
  const keeper = startKeeper(true);
  keeper.keep(1n, 10, performance.now(), newHolder());
  expect(keeper.confirm(1n)).toBe(true);
  vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 60_000);
  expect(keeper.confirm(1n)).toBe(false);
  await vi.advanceTimersByTimeAsync(100);
  expect(keeper.confirm(1n)).toBe(true);
});
