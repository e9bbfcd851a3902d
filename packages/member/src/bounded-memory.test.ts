import { PutRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { TestCluster } from './testdata/test-cluster.ts';

const mebibyte = 2 ** 20;

it('with the disk of its database hung, a member holds a bounded number of bytes and says that it is overloaded', async () => {
  const cluster = await TestCluster.started(1, { quotaBytes: Number.POSITIVE_INFINITY });
  const [only] = cluster.members;
  if (!only) throw new Error('no member');
  const { member, disk } = only;
  const released = Promise.withResolvers<void>();
  disk.hangs = ({ kind, path }) => (kind === 'sync' && path.endsWith('/db') ? released.promise : undefined);
  const value = Buffer.alloc(mebibyte, 'x');
  const outcomes: string[] = [];
  for (let at = 0; at < 400; at++) {
    const request = PutRequest.create({ key: Buffer.from(`k${at % 10}`), value });
    member.propose('put', request, PutRequest.encode(request)).then(
      () => outcomes.push('applied'),
      (error: Error) => outcomes.push(error.message),
    );
    await cluster.clock.advance(10);
  }
  await cluster.clock.advance(1_000);
  const applied = outcomes.filter((outcome) => outcome === 'applied').length;
  // Eight commits wait for the disk, and the open transaction grows to its limit plus one batch at most.
  expect(applied).toBeGreaterThan(16);
  expect(applied).toBeLessThan(160);
  expect(member.status().pendingProposals).toBeLessThan(130);
  expect(outcomes.filter((outcome) => outcome === 'etcdserver: too many requests').length).toBeGreaterThan(100);
  released.resolve();
  disk.hangs = undefined;
  await cluster.clock.advance(1_000);
  await only.put('after', '1');
  expect(await only.get('after')).toBe('1');
  await only.stop();
}, 240_000);
