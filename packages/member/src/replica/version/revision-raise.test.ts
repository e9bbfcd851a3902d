import { silentLogger } from '@quorate/ports';
import {
  AlarmAction,
  AlarmRequest,
  AlarmType,
  MessageType,
  type RaftMessage,
  RevisionRaiseRequest,
} from '@quorate/protocol';
import { clockedRevisionMin, revisionAfterRestore, revisionJump } from '@quorate/protocol/conventions';
import { restoreSnapshot } from '@quorate/snapshot';
import { expect, it } from 'vitest';
import { isRaise } from '../../state/entry/request-envelope.ts';
import { TestCluster, TestMember } from '../../testdata/test-cluster.ts';

const initialCluster = 'a=http://a:2380,b=http://b:2380,c=http://c:2380';
const hasRaise = ({ entries }: RaftMessage) => entries.some(({ data }) => isRaise(data));
const storeOf = ({ member }: TestMember) => member.state.store;

function raise({ member }: TestMember, revision: number) {
  const request = RevisionRaiseRequest.create({ revision });
  return member.propose('revisionRaise', request, RevisionRaiseRequest.encode(request));
}

/** Three members that were restored one by one from a snapshot with `a=1`. None runs. */
async function restored(prepare?: (source: TestMember) => unknown) {
  const old = await TestCluster.started(1);
  await old.leader.put('a', '1');
  await old.finish(Promise.resolve(prepare?.(old.leader)));
  await old.finish(old.leader.member.state.flush());
  const database = old.leader.disk.contents('/data/member/snap/db') ?? new Uint8Array(0);
  const lines: string[] = [];
  const logger = { ...silentLogger, info: (message: string) => lines.push(message) };
  const cluster = new TestCluster(0, { logger, walSegmentBytes: 32 * 1024 });
  // The clock's revision is then above the threshold.
  const wallMs = cluster.clock.wallMs.bind(cluster.clock);
  const offsetMs = Date.UTC(2027, 0, 1) - wallMs();
  cluster.clock.wallMs = () => wallMs() + offsetMs;
  for (const name of 'abc') {
    const { disk } = new TestMember(cluster, 0n);
    disk.place('/snapshot', database);
    const files = { disk, snapshotPath: '/snapshot', skipHashCheck: true, dataDirectory: '/data' };
    const { memberId } = await restoreSnapshot({
      ...files,
      name,
      initialCluster,
      initialAdvertisePeerUrls: `http://${name}:2380`,
    });
    disk.settle();
    cluster.addJoining(memberId).disk.revertTo(disk);
  }
  const start = async (members: readonly TestMember[]) => {
    for (const member of members) await member.start();
    await cluster.clock.runUntil(() => members.every(({ isPublished, end }) => isPublished || end), 20_000);
  };
  const expectSame = async () => {
    await cluster.clock.advance(2000);
    const hashes = await cluster.finish(Promise.all(cluster.running.map((each) => storeOf(each).hashKv(0))));
    expect(hashes).toEqual(hashes.map(() => hashes[0]));
    expect(hashes[0]?.compactRevision).toBeGreaterThan(clockedRevisionMin);
  };
  const [a, b, c] = cluster.members as [TestMember, TestMember, TestMember];
  return { cluster, a, b, c, lines, start, expectSame };
}

it('each member has the revision of the clock when it is published, and a late one gets it from the log', async () => {
  const { cluster, a, b, c, lines, start, expectSame } = await restored();
  const least = revisionAfterRestore(0, cluster.clock.wallMs());
  await start([a, b]);
  const { revision } = storeOf(a);
  expect(revision).toBeGreaterThan(least);
  expect(revision).toBeLessThanOrEqual(revisionAfterRestore(0, cluster.clock.wallMs()));
  expect(await b.put('b', '2')).toBe(revision + 1);
  await start([c]);
  await a.restart();
  await expectSame();
  expect([await c.get('a'), storeOf(a).revision, storeOf(a).compactRevision]).toEqual(['1', revision + 1, revision]);
  expect(lines).not.toContain('applied snapshot');
});

it('a member that serves no longer has the entry in the part of its log that etcd would read', async () => {
  const { a, b, c, start } = await restored();
  await start([a, b, c]);
  for (const member of [a, b, c]) member.crash();
  for (const each of [a, b, c]) {
    await each.start();
    const { member } = each;
    const entries = Array.from({ length: member.raftStatus().lastIndex }, (_, at) => member.requestAt(at + 1));
    expect(entries.filter((data) => data && isRaise(data))).toEqual([]);
    each.crash();
  }
});

it('the entry has no effect once a member is published', async () => {
  const cluster = await TestCluster.started(3);
  expect(await cluster.finish(raise(cluster.leader, 1e12))).toEqual({ revision: 1 });
});

it('alarms and authentication do not stop it', async () => {
  const { a, b, c, start, expectSame } = await restored(async ({ member }) => {
    for (const alarm of [AlarmType.Nospace, AlarmType.Corrupt]) {
      const request = AlarmRequest.create({ action: AlarmAction.Activate, memberId: 7n, alarm });
      await member.propose('alarm', request, AlarmRequest.encode(request));
    }
    const { auth } = member.state;
    auth.apply(
      {
        kind: 'authUserAdd',
        request: { name: 'root', password: '', hashedPassword: '', options: { noPassword: true } },
      },
      0,
    );
    auth.apply({ kind: 'authUserGrantRole', request: { user: 'root', role: 'root' } }, 0);
    auth.apply({ kind: 'authEnable', request: {} }, 0);
  });
  await start([a, b, c]);
  expect(a.member.state.auth.isEnabled).toBe(true);
  await expectSame();
});

it.each([0, 2, 4, 600])('members agree after a power cut %i ms after the entry was sent', async (ms) => {
  const { cluster, a, b, c, start, expectSame } = await restored();
  let isSent = false;
  cluster.network.intercept = (message) => {
    isSent ||= hasRaise(message);
    return false;
  };
  for (const member of [a, b, c]) await member.start();
  await cluster.clock.runUntil(() => isSent, 10_000);
  await cluster.clock.advance(ms);
  for (const member of [a, b, c]) member.crash();
  await cluster.clock.advance(1000);
  await start([a, b, c]);
  await expectSame();
});

it.each([
  ['etcd', 0],
  ['an earlier release', 0],
  ['etcd', 60],
] as const)('a late member that runs %s gets the database, and never the entry (%i large keys)', async (runs, keys) => {
  const { cluster, a, b, c, lines, start, expectSame } = await restored(async (source) => {
    for (let key = 0; key < keys; key++) await source.put(`large ${key}`, 'v'.repeat(10_000));
  });
  const sent: RaftMessage[] = [];
  cluster.network.intercept = (message) => {
    if (message.to === c.id && hasRaise(message)) sent.push(message);
    return message.from === c.id && message.type === MessageType.MsgPreVote;
  };
  // It follows the leader up to the entry before it says what it runs, so the log on disk could serve it.
  await c.start();
  cluster.network.entryKinds.delete(c.id);
  await start([a, b]);
  expect(lines).not.toContain('applied snapshot');
  cluster.network.entryKinds.set(c.id, runs === 'etcd' ? runs : new Set());
  await cluster.clock.runUntil(() => c.isPublished, 15_000);
  await expectSame();
  expect(sent).toEqual([]);
  expect(lines.filter((line) => line === 'applied snapshot')).toHaveLength(1);
});

it('beside a member that cannot apply it, the jump of the restore has to do', async () => {
  const { cluster, a, b, c, start } = await restored();
  for (const { id } of [a, b, c]) cluster.network.entryKinds.set(id, 'etcd');
  await start([a, b, c]);
  expect(await a.put('b', '2')).toBe(revisionJump + 3);
});

it('if the restore has made no jump, the member ends and names the flag', async () => {
  const { cluster, a, b, c } = await restored((source) => storeOf(source).raise(2 * clockedRevisionMin));
  cluster.network.entryKinds.set(c.id, 'etcd');
  for (const member of [a, b]) await member.start();
  await cluster.clock.runUntil(() => (a.end ?? b.end) !== undefined, 10_000);
  expect(a.end ?? b.end).toMatchObject({
    error: { message: expect.stringMatching(/the member c \(.* each of them again with --bump-revision 1000000000/) },
  });
  expect([a.isPublished, b.isPublished]).toEqual([false, false]);
});
