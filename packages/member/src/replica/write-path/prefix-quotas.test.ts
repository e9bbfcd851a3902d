import { silentLogger } from '@quorate/ports';
import { AlarmType, CompactionRequest, PutRequest, RequestOp, StatusCode, TxnRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { TestCluster, type TestMember } from '../../testdata/test-cluster.ts';

const value = 'v'.repeat(1_000);
const refused = {
  code: 'prefix-quota-exceeded',
  grpcCode: StatusCode.FailedPrecondition,
  message: 'etcdserver: prefix quota exceeded: events/ may take 10000 bytes with its history (--quota-prefix)',
};

async function limitedCluster() {
  const warnings: string[] = [];
  const warn = (message: string) => message.includes('prefix') && warnings.push(message);
  const prefixQuotas = [{ prefix: Buffer.from('events/'), limitBytes: 10_000 }];
  const cluster = await TestCluster.started(1, { prefixQuotas, logger: { ...silentLogger, warn } });
  return { cluster, leader: cluster.leader, warnings };
}

const putOf = (key: string) => PutRequest.create({ key: Buffer.from(key), value: Buffer.from(value) });

async function fill(leader: TestMember): Promise<void> {
  for (let i = 0; i < 9; i++) await leader.put('events/1', value);
}

async function compact(cluster: TestCluster, { member }: TestMember): Promise<void> {
  const request = CompactionRequest.create({ revision: member.state.store.revision });
  const { done } = await cluster.finish(member.propose('compaction', request, CompactionRequest.encode(request)));
  await cluster.finish(done);
}

it('history counts, and a refused write is not proposed, raises no alarm and leaves other keys alone', async () => {
  const { leader, warnings } = await limitedCluster();
  await fill(leader);
  expect(warnings).toEqual(['a prefix is near its quota']);
  const { appliedIndex } = leader.member;
  for (const key of ['events/1', 'events/2']) await expect(leader.put(key, value)).rejects.toMatchObject(refused);
  expect(warnings).toEqual(['a prefix is near its quota', 'refused a write beyond the quota of a prefix']);
  await leader.put('events', value);
  expect(leader.member.appliedIndex).toBe(appliedIndex + 1);
  expect(leader.member.state.alarms.list(AlarmType.None)).toEqual([]);
  expect(leader.member.prefixQuotas.list()).toMatchObject([{ refusals: 2 }]);
});

it('the count survives a restart, and a deletion and a compaction make room', async () => {
  const { cluster, leader } = await limitedCluster();
  await fill(leader);
  await leader.stop();
  await cluster.start();
  await leader.delete('events/1');
  await expect(leader.put('events/2', value)).rejects.toMatchObject(refused);
  await compact(cluster, leader);
  await fill(leader);
});

it('a refusal stands until its prefix gets more room, however soon that is used again', async () => {
  const { cluster, leader } = await limitedCluster();
  const { prefixQuotas } = leader.member;
  await fill(leader);
  await expect(leader.put('events/1', value)).rejects.toMatchObject(refused);
  await leader.delete('events/1');
  expect(prefixQuotas.standingRefusals(0)).toBe(1);
  await compact(cluster, leader);
  await fill(leader);
  await leader.put('events/small', 'v'.repeat(200));
  expect(prefixQuotas.standingRefusals(0)).toBe(0);
  await expect(leader.put('events/1', value)).rejects.toMatchObject(refused);
  expect(prefixQuotas.standingRefusals(0)).toBe(1);
});

it('a put counts in any branch of a transaction, however deep', async () => {
  const { cluster, leader } = await limitedCluster();
  await fill(leader);
  const put = RequestOp.create({ request: { case: 'requestPut', value: putOf('events/2') } });
  const inner = RequestOp.create({ request: { case: 'requestTxn', value: TxnRequest.create({ success: [put] }) } });
  const request = TxnRequest.create({ failure: [inner] });
  const proposed = leader.member.propose('txn', request, TxnRequest.encode(request));
  await expect(cluster.finish(proposed)).rejects.toMatchObject(refused);
});

it('writes that are not applied yet count', async () => {
  const { cluster, leader } = await limitedCluster();
  const puts = Array.from({ length: 50 }, (_, i) => putOf(`events/${i}`));
  const all = Promise.allSettled(puts.map((put) => leader.member.propose('put', put, PutRequest.encode(put))));
  expect((await cluster.finish(all)).filter(({ status }) => status === 'fulfilled')).toHaveLength(9);
  await leader.put('events/small', 'v');
});

it('a put that keeps the value costs that value again', async () => {
  const { cluster, leader } = await limitedCluster();
  await leader.put('events/1', value);
  const put = PutRequest.create({ key: Buffer.from('events/1'), ignoreValue: true });
  const all = Array.from({ length: 50 }, () => leader.member.propose('put', put, PutRequest.encode(put)));
  await cluster.finish(Promise.allSettled(all));
  const [{ usedBytes = 0 } = {}] = leader.member.prefixQuotas.list();
  expect(usedBytes).toBeGreaterThan(8_000);
  expect(usedBytes).toBeLessThanOrEqual(10_000);
});
