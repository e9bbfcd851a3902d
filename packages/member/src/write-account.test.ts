import { PutRequest } from '@quorate/protocol';
import { Account } from '@quorate/scheduler';
import { expect, it, vi } from 'vitest';
import { nobody } from './state/auth/caller.ts';
import { TestCluster } from './testdata/test-cluster.ts';

it("tells the meter of a write's account how long applying took", async () => {
  const cluster = await TestCluster.started(1);
  const [only] = cluster.members;
  if (!only) throw new Error('no member');
  const account = new Account();
  account.meter = { addTime: vi.fn() };
  const listener = { account, applied: vi.fn(), failed: vi.fn() };
  const request = PutRequest.create({ key: Buffer.from('k') });
  only.member.write('put', request, PutRequest.encode(request), nobody, listener);
  await cluster.clock.advance(100);
  expect(listener.applied).toHaveBeenCalledOnce();
  expect(account.meter.addTime).toHaveBeenCalledExactlyOnceWith(expect.any(Number));
  await only.stop();
});
