import { PutRequest, RangeRequest, RequestOp, TxnRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { TestCluster } from './testdata/test-cluster.ts';

const keys = 1_000;
const value = 'x'.repeat(500);
const putOf = (number: number) =>
  PutRequest.create({ key: Buffer.from(`key${number}`), value: Buffer.from('new'), prevKv: true });

it('previous and older values are fetched from a slow disk for writes, so that nothing else waits', async () => {
  const cluster = await TestCluster.started(1);
  const [member] = cluster.members;
  if (!member) throw new Error('no member');
  for (let at = 0; at < keys; at += 100) {
    const success = Array.from({ length: 100 }, (_, i) => {
      const request = PutRequest.create({ key: Buffer.from(`key${at + i}`), value: Buffer.from(value) });
      return RequestOp.create({ request: { case: 'requestPut', value: request } });
    });
    const txn = TxnRequest.create({ success });
    await cluster.finish(member.member.propose('txn', txn, TxnRequest.encode(txn)));
  }
  const { revision } = member.member.state.store;
  const restart = async () => {
    await member.stop();
    await member.start();
    await cluster.clock.runUntil(() => member.member.leadership.isLeader, 10_000);
    member.disk.hasSlowReads = true;
    member.disk.slowReads = 0;
  };
  await restart();
  const puts = Array.from({ length: keys }, (_, number) => {
    const request = putOf(number);
    return member.member.propose('put', request, PutRequest.encode(request));
  });
  const responses = await cluster.finish(Promise.all(puts));
  expect(responses.every(({ prevKv }) => prevKv !== undefined && prevKv.length > value.length)).toBe(true);
  expect(member.disk.slowReads).toBeLessThan(10);

  await restart();
  const range = RangeRequest.create({ key: Buffer.from('key'), rangeEnd: Buffer.from('kez'), revision });
  const success = [{ request: { case: 'requestRange', value: range } } as const];
  const txn = TxnRequest.create({ success, failure: [{ request: { case: 'requestPut', value: putOf(0) } }] });
  await cluster.finish(member.member.propose('txn', txn, TxnRequest.encode(txn)));
  expect(member.disk.slowReads).toBeLessThan(10);
});
