import { expect, it } from 'vitest';
import { databasePath, filesOf, RepairingCluster } from '../testdata/repairing-cluster.ts';
import type { TestMember } from '../testdata/test-cluster.ts';

type Files = ReadonlyMap<string, Uint8Array>;
type Three = [TestMember, TestMember, TestMember];

async function putBack({ disk }: TestMember, files: Files): Promise<void> {
  await disk.removeTree('/data');
  for (const [path, content] of files) disk.place(path, content);
}

/** Resolves when nothing of the crashed members runs any more. */
async function crash({ clock }: RepairingCluster, members: readonly TestMember[]): Promise<void> {
  for (const member of members) member.crash();
  await clock.advance(10_000);
  for (const member of members) member.end = undefined;
}

const move = (member: TestMember) => putBack(member, filesOf(member.disk));
const hasLeader = ({ running }: RepairingCluster) => running.some(({ member }) => member.leadership.isLeader);
const isReady = ({ running }: RepairingCluster) => running.every(({ isPublished }) => isPublished);
const lastSegment = ({ disk }: TestMember) => disk.paths().findLast((path) => path.endsWith('.wal')) as string;

it('a member with a torn last write makes a majority while the third is down', async () => {
  const cluster = await RepairingCluster.started(3);
  const [down, torn] = cluster.followers as Three;
  down.crash();
  await cluster.leader.put('kept', 'v');
  await cluster.clock.advance(1000);
  const image = torn.disk.copy();
  // A write that is torn was never acknowledged.
  cluster.network.intercept = ({ from }) => from === torn.id;
  await expect(cluster.leader.put('later', 'torn here')).rejects.toThrow();
  await crash(cluster, [torn]);
  cluster.network.intercept = undefined;
  const bytes = Buffer.from(torn.disk.contents(lastSegment(torn)) ?? []);
  torn.disk.revertTo(image);
  torn.disk.place(lastSegment(torn), bytes.subarray(0, bytes.indexOf('torn here')));
  await torn.start();
  expect(torn.disk.paths().some((path) => path.endsWith('.broken'))).toBe(true);
  await cluster.clock.runUntil(() => isReady(cluster), 8000);
  expect(await torn.get('kept')).toBe('v');
});

const parts = { database: /\/snap\//, segments: /\.wal$/, rest: /\.tmp$|recovery$/ };

it.each(
  [1, 3].flatMap((size) =>
    ['database segments rest', 'segments rest database', 'rest segments database'].map((order) => ({ size, order })),
  ),
)('backups of $size running members start if they have read: $order', async ({ size, order }) => {
  const cluster = await RepairingCluster.started(size, { snapshotEntries: 5, walSegmentsMax: 0 });
  const backups = cluster.members.map(() => new Map<string, Uint8Array>());
  for (const part of order.split(' ') as (keyof typeof parts)[]) {
    for (let at = 0; at < 12; at++) await cluster.leader.put(`before ${part}`, `${at}`);
    await cluster.clock.advance(1000);
    for (const [at, { disk }] of cluster.members.entries()) {
      for (const [path, content] of filesOf(disk)) if (parts[part].test(path)) backups[at]?.set(path, content);
    }
  }
  await crash(cluster, cluster.members);
  for (const [at, member] of cluster.members.entries()) await putBack(member, backups[at] as Files);
  for (const round of ['restored', 'restarted']) {
    for (const member of cluster.members) await member.start();
    await cluster.clock.runUntil(() => isReady(cluster), 8000);
    await cluster.leader.put(round, 'v');
    for (const member of cluster.members) {
      const values = [
        await member.get('before database'),
        await member.get('before segments'),
        await member.get('restored'),
      ];
      expect(values).toEqual(['11', '11', 'v']);
    }
    await crash(cluster, cluster.members);
  }
});

it('a copy of a database is not adopted by the log of a cluster that it does not belong to', async () => {
  const [cluster, other] = [await RepairingCluster.started(3), await RepairingCluster.started(1)];
  for (let at = 0; at < 20; at++) await other.leader.put('other', `${at}`);
  await other.clock.advance(1000);
  const member = cluster.members[2] as TestMember;
  await member.stop();
  await putBack(member, filesOf(member.disk).set(databasePath, other.leader.disk.contents(databasePath) as Uint8Array));
  await expect(member.start()).rejects.toThrow('they do not belong together');
});

it.each([
  ['a move', move],
  ['a power cut', async () => {}],
])('after %s of all members, the first election succeeds', async (_name, fault) => {
  const cluster = await RepairingCluster.started(3);
  await crash(cluster, cluster.members);
  for (const member of cluster.members) await fault(member);
  for (const member of cluster.members) await member.start();
  const startedMs = cluster.clock.monotonicMs();
  await cluster.clock.runUntil(() => isReady(cluster), 30_000);
  expect(cluster.clock.monotonicMs() - startedMs).toBeLessThan(2000);
});

it('a moved member votes once the operator says that it is up to date, and the third may return', async () => {
  const cluster = await RepairingCluster.started(3);
  const [down, moved] = cluster.followers as Three;
  for (const member of [down, moved]) await member.stop();
  await move(moved);
  const path = '/data/member/up-to-date';
  moved.disk.place(path, new Uint8Array(0));
  await cluster.clock.advance(5000);
  await moved.start();
  await cluster.clock.advance(20_000);
  expect([hasLeader(cluster), moved.member.withheldVote]).toEqual([false, { doubt: 'copied', awaited: [down.id] }]);
  moved.disk.place(path, new Uint8Array(0));
  await cluster.clock.runUntil(() => isReady(cluster), 10_000);
  expect([moved.disk.paths().includes(path), moved.member.withheldVote]).toEqual([false, undefined]);
  await moved.put('later', 'v');
  await down.start();
  await cluster.clock.runUntil(() => isReady(cluster), 8000);
  expect(await down.get('later')).toBe('v');
});

it.each([
  { elections: 0, laterWrites: 0, preVote: true },
  { elections: 0, laterWrites: 60, preVote: true },
  { elections: 4, laterWrites: 1, preVote: true },
  { elections: 4, laterWrites: 1, preVote: false },
])(
  'a member that was given up is turned away with its newer entries: %o',
  async ({ elections, laterWrites, preVote }) => {
    const cluster = await RepairingCluster.started(3, { preVote });
    const givenUp = cluster.leader;
    const [victim, lagging] = cluster.followers as Three;
    const old = filesOf(victim.disk);
    await crash(cluster, [lagging]);
    for (let at = 0; at < elections; at++) {
      await cluster.finish(cluster.leader.member.moveLeader((at % 2 === 0 ? victim : givenUp).id));
    }
    for (let at = 0; at < 30; at++) await givenUp.put('given up', `${at}`);
    await cluster.clock.advance(1000);
    await crash(cluster, [givenUp, victim]);
    await putBack(victim, old);
    victim.lostMemberIds = [givenUp.id];
    for (const member of [victim, lagging]) await member.start();
    await cluster.clock.runUntil(() => isReady(cluster), 20_000);
    for (let at = 0; at < laterWrites; at++) await victim.put('later', `${at}`);
    // It meets the others without a leader, and without the flag.
    for (const member of [victim, lagging]) await member.stop();
    victim.lostMemberIds = [];
    for (const member of cluster.members) await member.start();
    await cluster.clock.advance(20_000);
    expect(givenUp.end).toMatchObject({ error: { message: expect.stringContaining('has continued without writes') } });
    await lagging.put('last', 'v');
    expect([victim.end, lagging.end, await victim.get('given up')]).toEqual([undefined, undefined, undefined]);
  },
);
