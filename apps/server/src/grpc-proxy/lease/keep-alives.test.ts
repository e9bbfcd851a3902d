import { hostRuntime } from '@quorate/client-core';
import { RpcError, StatusCode } from '@quorate/grpc-server';
import type { ReplyHandler } from '@quorate/grpc-server/client';
import { LeaseKeepAliveResponse } from '@quorate/protocol';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Upstream } from '../../upstream/upstream.ts';
import { KeepAlives } from './keep-alives.ts';

it('a renewal is not answered by one that was sent before it, but those that wait share the next', async () => {
  const write = vi.fn();
  let member: ReplyHandler | undefined;
  const stream = async (_path: string, _caller: unknown, handler: ReplyHandler) => {
    member = handler;
    return { write };
  };
  const keepAlives = new KeepAlives({ stream, runtime: hostRuntime } as unknown as Upstream);
  const renew = async () => LeaseKeepAliveResponse.decode(await keepAlives.renew(5n, [])).ttl;
  const renewals = [renew(), renew(), renew()];
  for (const ttl of [10, 20]) {
    await new Promise(setImmediate);
    member?.message(LeaseKeepAliveResponse.encode(LeaseKeepAliveResponse.create({ id: 5n, ttl })));
  }
  expect([await Promise.all(renewals), write.mock.calls.length]).toEqual([[10, 20, 20], 2]);
  member?.end(undefined);
});

it('more streams are opened while the members owe many answers, and a repeated renewal opens none', () => {
  const runtime = { clock: { setTimer: () => ({ cancel() {} }) } };
  const keepAlives = new KeepAlives({ stream: () => new Promise(() => {}), runtime } as unknown as Upstream);
  const streamsFor = (leases: number) => {
    for (let id = 0n; id < leases; id++) void keepAlives.renew(id, []);
    return keepAlives.size;
  };
  expect([4, 4, 400, 2000].map(streamsFor)).toEqual([1, 1, 100, 256]);
});

it('a renewal goes to the next member if one is silent', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const silent = { write() {}, cancel: vi.fn() };
  const response = LeaseKeepAliveResponse.encode(LeaseKeepAliveResponse.create({ id: 5n, ttl: 5 }));
  const stream = vi
    .fn(async (_path: string, _caller: unknown, { message }: ReplyHandler) => ({ write: () => message(response) }))
    .mockResolvedValueOnce(silent);
  const renewed = vi.fn();
  void new KeepAlives({ stream, runtime: hostRuntime } as unknown as Upstream).renew(5n, []).then(renewed);
  await vi.advanceTimersByTimeAsync(2_000);
  expect([renewed.mock.calls, silent.cancel.mock.calls.length]).toEqual([[[response]], 1]);
});

it('a renewal goes to the next member if one has no room for its stream', async () => {
  const response = LeaseKeepAliveResponse.encode(LeaseKeepAliveResponse.create({ id: 5n, ttl: 5 }));
  const full = new RpcError(StatusCode.ResourceExhausted, 'etcdserver: too many requests');
  const stream = vi
    .fn(async (_path: string, _caller: unknown, { message }: ReplyHandler) => ({ write: () => message(response) }))
    .mockImplementationOnce(async (_path, _caller, { end }) => ({ write: () => end(full), cancel() {} }));
  expect(await new KeepAlives({ stream, runtime: hostRuntime } as unknown as Upstream).renew(5n, [])).toBe(response);
});

it.each([
  ['waits behind a download on a slow link', 40, 0],
  ['does not wait for a member that sends only a little else', 1, 3],
])('a renewal %s', async (_, bytesPerMs, cancels) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const response = LeaseKeepAliveResponse.encode(LeaseKeepAliveResponse.create({ id: 5n, ttl: 60 }));
  const cancel = vi.fn();
  const stream = async (_path: string, _caller: unknown, { message }: ReplyHandler) => ({
    write: () => setTimeout(() => message(response), 20_000),
    cancel,
    get connectionBytesReceived() {
      return 1e9 + bytesPerMs * performance.now();
    },
  });
  const keepAlives = new KeepAlives({ stream, runtime: hostRuntime } as unknown as Upstream);
  const renewed = keepAlives.renew(5n, []).catch(() => undefined);
  await vi.advanceTimersByTimeAsync(20_000);
  expect([await renewed, cancel.mock.calls.length]).toEqual([cancels === 0 ? response : undefined, cancels]);
});
