import { hostRuntime } from '@quorate/client-core';
import { LeaseGrantResponse, LeaseKeepAliveResponse } from '@quorate/protocol';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Upstream } from '../../upstream/upstream.ts';
import type { KeepAlives } from './keep-alives.ts';
import { OwnLease } from './own-lease.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

it('a renewal that fails is repeated soon, and a lease that nobody renews is given up before it expires', async () => {
  const ttl = 60;
  const ask = vi.fn(async () => LeaseGrantResponse.create({ id: 5n, ttl }));
  const renew = vi.fn(async () => LeaseKeepAliveResponse.encode(LeaseKeepAliveResponse.create({ id: 5n, ttl })));
  const lost = vi.fn();
  const lease = new OwnLease({
    upstream: { ask, runtime: hostRuntime } as unknown as Upstream,
    keepAlives: { renew } as unknown as KeepAlives,
    ttlSeconds: ttl,
    granted: async () => undefined,
    lost,
  });
  renew.mockRejectedValueOnce(new Error('cut off'));
  await vi.advanceTimersByTimeAsync(21_000);
  expect([renew.mock.calls.length, lease.id]).toEqual([2, 5n]);
  renew.mockRejectedValue(new Error('cut off'));
  await vi.advanceTimersByTimeAsync(53_000);
  expect([lease.id, lost.mock.calls.length]).toEqual([5n, 0]);
  await vi.advanceTimersByTimeAsync(2_000);
  expect(lost).toHaveBeenCalledOnce();
  await lease.stop();
});

it('a lease whose renewal hangs is replaced, and a late answer does not bring it back', async () => {
  let id = 0n;
  const ask = async () => LeaseGrantResponse.create({ id: ++id, ttl: 60 });
  const late = Promise.withResolvers<Uint8Array>();
  const lost = vi.fn();
  const lease = new OwnLease({
    upstream: { ask, runtime: hostRuntime } as unknown as Upstream,
    keepAlives: { renew: () => late.promise } as unknown as KeepAlives,
    ttlSeconds: 60,
    granted: async () => undefined,
    lost,
  });
  await vi.advanceTimersByTimeAsync(58_000);
  late.resolve(LeaseKeepAliveResponse.encode(LeaseKeepAliveResponse.create({ id: 1n, ttl: 60 })));
  await vi.advanceTimersByTimeAsync(1);
  expect(lost).toHaveBeenCalledOnce();
  expect(lease.id).toBeGreaterThan(1n);
  await lease.stop();
});

it('a lease counts as lost while it is being revoked', async () => {
  const revoked = Promise.withResolvers<object>();
  const ask = vi.fn(() => revoked.promise).mockResolvedValueOnce(LeaseGrantResponse.create({ id: 5n, ttl: 60 }));
  const lease = new OwnLease({
    upstream: { ask, runtime: hostRuntime } as unknown as Upstream,
    keepAlives: {} as KeepAlives,
    ttlSeconds: 60,
    granted: async () => undefined,
    lost() {},
  });
  await vi.advanceTimersByTimeAsync(1);
  expect(lease.id).toBe(5n);
  const stopped = lease.stop();
  await vi.advanceTimersByTimeAsync(1);
  expect([ask.mock.calls.length, lease.id]).toEqual([2, undefined]);
  revoked.resolve({});
  await stopped;
});
