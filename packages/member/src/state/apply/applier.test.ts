import {
  AlarmAction,
  AlarmRequest,
  AlarmType,
  PutRequest,
  RangeRequest,
  type RequestOp,
  TxnRequest,
} from '@quorate/protocol';
import { validSnapshotRecords } from '@quorate/wal';
import { expect, it } from 'vitest';
import type { MemberOptions } from '../../replica/member-options.ts';
import { memberOf, TestCluster, type TestMember } from '../../testdata/test-cluster.ts';

/** Three members. Member 1 has settings of its own. */
async function started(
  ofFirst: Partial<MemberOptions> = {},
  ofAll = {},
): Promise<[TestCluster, TestMember, TestMember]> {
  const cluster = new TestCluster(3, ofAll);
  const usual = cluster.optionsOf.bind(cluster);
  cluster.optionsOf = (member) => ({ ...usual(member), ...(member.id === 1n ? ofFirst : {}) });
  await cluster.start();
  await cluster.clock.runUntil(
    () => cluster.running.every(({ member }) => member.state.membership.list().every(({ name }) => name !== '')),
    10_000,
  );
  return [cluster, ...(cluster.members as [TestMember, TestMember])];
}

async function readAll<T>(cluster: TestCluster, read: (member: TestMember['member']) => T): Promise<T[]> {
  for (const { member } of cluster.running) await cluster.finish(member.linearizableBarrier());
  return cluster.running.map(({ member }) => read(member));
}

const addLearner = (cluster: TestCluster, { member }: TestMember, id: bigint) =>
  cluster.finish(member.membershipRequests.add({ ...memberOf(id), isLearner: true }));

const put = (key: string): RequestOp => ({
  request: { case: 'requestPut', value: PutRequest.create({ key: Buffer.from(key) }) },
});

it('the limit on learners is that of the member that was asked, on all members', async () => {
  const [cluster, generous, strict] = await started({ learnersMax: 2 });
  const sizes = () => readAll(cluster, ({ state }) => state.membership.list().length);
  await addLearner(cluster, strict, 4n);
  await expect(addLearner(cluster, strict, 5n)).rejects.toMatchObject({ code: 'too-many-learners' });
  expect(await sizes()).toEqual([4, 4, 4]);
  await addLearner(cluster, generous, 5n);
  expect(await sizes()).toEqual([5, 5, 5]);
});

it('no second learner is proposed beside etcd 3.5', async () => {
  const [cluster, generous] = await started({ learnersMax: 2 }, { holdsClusterVersion: true });
  cluster.network.entryKinds.set(3n, 'etcd');
  await addLearner(cluster, generous, 4n);
  await expect(addLearner(cluster, generous, 5n)).rejects.toMatchObject({ code: 'too-many-learners' });
});

it('under a held 3.5, a snapshot keeps that etcd from replaying and refusing a second learner', async () => {
  const [cluster, first] = await started({}, { learnersMax: 2, holdsClusterVersion: true });
  const recordedLearners = async () => {
    await cluster.clock.advance(1_000);
    const logs = await Promise.all(cluster.running.map(({ disk }) => validSnapshotRecords(disk, '/data/member/wal')));
    return logs.map((records) => records.at(-1)?.confState?.learners ?? []);
  };
  await addLearner(cluster, first, 4n);
  expect(await recordedLearners()).toEqual([[], [], []]);
  await addLearner(cluster, first, 5n);
  expect(await recordedLearners()).toEqual(Array(3).fill([4n, 5n]));
});

it('members with different election timeouts store the same lease', async () => {
  const [cluster, , other] = await started({ electionMs: 4000 });
  await other.grant(1n, 3);
  const stored = await readAll(cluster, ({ state }) => {
    const records: string[] = [];
    state.backend.bucket('lease').forEach((_, value) => void records.push(Buffer.from(value ?? []).toString('hex')));
    return records.join();
  });
  expect(stored).toEqual(Array(3).fill('08011003'));
});

it('beside etcd, a request that an alarm forbids does not enter the log', async () => {
  const [cluster, first] = await started();
  cluster.network.entryKinds.set(3n, 'etcd');
  const request = AlarmRequest.create({ action: AlarmAction.Activate, memberId: 9n, alarm: AlarmType.Nospace });
  await cluster.finish(first.member.propose('alarm', request, AlarmRequest.encode(request)));
  const { appliedIndex } = first.member;
  await expect(first.put('k', 'v')).rejects.toMatchObject({ code: 'no-space' });
  expect(first.member.appliedIndex).toBe(appliedIndex);
  expect(await first.delete('k')).toBe(0);
});

it('a txn with an unknown sort order is applied by no member', async () => {
  const [cluster, first] = await started();
  const value = RangeRequest.create({ key: Buffer.from('k'), sortOrder: 7 as never });
  const request = TxnRequest.create({ success: [put('k'), { request: { case: 'requestRange', value } }] });
  const proposed = cluster.finish(first.member.propose('txn', request, TxnRequest.encode(request)));
  await expect(proposed).rejects.toMatchObject({ code: 'invalid-sort-option' });
  expect(await readAll(cluster, ({ state }) => state.store.revision)).toEqual([1, 1, 1]);
});

it('a write that finds the database full only when it is applied raises the alarm', async () => {
  const [cluster, first] = await started();
  const accepted = first.put('k', 'v');
  Object.defineProperty(first.member.state, 'sizeBytes', { value: 2 ** 40 });
  await expect(accepted).rejects.toMatchObject({ code: 'no-space' });
  await first.delete('k');
  expect(await readAll(cluster, ({ state }) => state.alarms.isRaised(1n, AlarmType.Nospace))).not.toContain(false);
});
