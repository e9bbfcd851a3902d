import { Entry, MessageType, PutRequest, RaftMessage } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { IncompleteLogError } from '../../state/member-error.ts';
import {
  coldValue,
  damageColdValue,
  databasePath,
  filesOf,
  RepairingCluster,
  stoppedFollower,
} from '../../testdata/repairing-cluster.ts';
import { memberOf, type TestMember } from '../../testdata/test-cluster.ts';
import type { ReplicaParts } from '../replica-parts.ts';

type Files = ReadonlyMap<string, Uint8Array>;

async function rollBack({ disk }: TestMember, files: Files, prefix: string): Promise<void> {
  for (const path of disk.paths()) if (path.startsWith(prefix)) await disk.remove(path);
  for (const [path, content] of files) if (path.startsWith(prefix)) disk.place(path, content);
}

/** Two members have acknowledged a write that the third lacks, and all are down. `old` and `image` lack it too. */
async function writtenByTwo(seed = 1) {
  const cluster = await RepairingCluster.started(3);
  const complete = cluster.leader;
  const [victim, lagging] = cluster.followers as [TestMember, TestMember];
  await cluster.clock.advance(500);
  const [old, image] = [filesOf(victim.disk), victim.disk.copy()];
  cluster.network.isolate(lagging.id);
  await complete.put('acknowledged', 'by two');
  for (const member of cluster.members) {
    member.crash();
    member.starts += 10 * seed;
  }
  await cluster.clock.advance(10_000);
  cluster.network.heal();
  return { cluster, complete, victim, lagging, old, image };
}

const hasLeader = ({ running }: RepairingCluster) => running.some(({ member }) => member.leadership.isLeader);

/** Expects that nobody leads after `absentMs`. Then starts the absent member, and leaves time for an election. */
async function expectNoLeaderUntilStartOf(cluster: RepairingCluster, absent: TestMember, absentMs: number) {
  await cluster.clock.advance(absentMs);
  expect(hasLeader(cluster)).toBe(false);
  await absent.start();
  await cluster.clock.advance(8000);
}

it.each([
  [
    'has lost its header',
    ({ disk }: TestMember) =>
      disk.place(databasePath, (disk.contents(databasePath) as Uint8Array).slice().fill(0, 0, 8192)),
  ],
  ['is missing', ({ disk }: TestMember) => disk.remove(databasePath)],
])('a member whose log lacks its end and whose database %s waits for the complete copy', async (_name, damage) => {
  const { cluster, complete, victim, lagging, old } = await writtenByTwo();
  await rollBack(victim, old, '/data/member/wal');
  await damage(victim);
  await lagging.start();
  await victim.start();
  await cluster.clock.advance(5000);
  await victim.restart();
  await expectNoLeaderUntilStartOf(cluster, complete, 70_000);
  for (const member of cluster.members) expect(await member.get('acknowledged')).toBe('by two');
  expect(victim.member.databaseNotes.notes.doubt).toBeUndefined();
});

it.each([1, 2, 3])('an older image of a disk does not outvote a complete copy that runs (%i)', async (seed) => {
  const { cluster, complete, victim, lagging, image } = await writtenByTwo(seed);
  victim.disk.revertTo(image);
  await lagging.start();
  await victim.start();
  await cluster.clock.advance(0.8 * cluster.optionsOf(victim).electionMs);
  await complete.start();
  await cluster.clock.advance(8000);
  expect(await lagging.get('acknowledged')).toBe('by two');
});

type Written = Awaited<ReturnType<typeof writtenByTwo>>;

const syncedEndPath = '/data/member/wal/synced.tmp';

const loseEnd =
  (damage: (disk: TestMember['disk']) => unknown) =>
  async ({ victim, image }: Written) => {
    victim.disk.revertTo(image);
    await damage(victim.disk);
  };

it.each([
  ['copied', 'returns', ({ victim, old }: Written) => rollBack(victim, old, '/data')],
  ['copied', 'is given up', ({ victim, old }: Written) => rollBack(victim, old, '/data')],
  ['copied', 'returns, also if the record of its end is lost', loseEnd((disk) => disk.remove(syncedEndPath))],
  ['copied', 'returns, also if the record of its end is damaged', loseEnd((disk) => disk.flipBit(syncedEndPath, 9, 1))],
])('a member whose log is %s waits for a voter until that %s', async (doubt, fate, damage) => {
  const written = await writtenByTwo();
  const { cluster, complete, victim, lagging } = written;
  await damage(written);
  // The first start is killed as soon as it has removed the evidence.
  victim.disk.faults = (each) =>
    each.kind === 'write' && each.path.endsWith('synced.tmp') ? { kind: 'power-cut-after' } : undefined;
  await expect(victim.start()).rejects.toThrow();
  victim.disk.kill();
  await lagging.start();
  await victim.start();
  expect(victim.member.databaseNotes.notes.doubt).toBe(doubt);
  const { electionMs } = cluster.optionsOf(victim);
  await cluster.clock.advance(200 * electionMs);
  expect(hasLeader(cluster)).toBe(false);
  if (fate.startsWith('returns')) await complete.start();
  else {
    await victim.stop();
    victim.lostMemberIds = [complete.id];
    await victim.start();
  }
  await cluster.clock.advance(8 * electionMs);
  expect(await victim.get('acknowledged')).toBe(fate.startsWith('returns') ? 'by two' : undefined);
});

it('an older copy also waits for a voter that was added since', async () => {
  const cluster = await RepairingCluster.started(2);
  const [victim, lagging] = [cluster.leader, cluster.follower];
  const old = filesOf(victim.disk);
  await cluster.clock.advance(6000);
  await cluster.finish(victim.member.membershipRequests.add(memberOf(3n)));
  const complete = cluster.addJoining(3n);
  await complete.start();
  await cluster.clock.advance(2000);
  cluster.network.isolate(lagging.id);
  await victim.put('acknowledged', 'by two');
  for (const member of [victim, complete]) member.crash();
  await rollBack(victim, old, '/data');
  cluster.network.heal();
  await victim.start();
  await expectNoLeaderUntilStartOf(cluster, complete, 20_000);
  expect(await lagging.get('acknowledged')).toBe('by two');
});

it('an older copy gives no quorum to a leader that stood still while it was deposed', async () => {
  const cluster = await RepairingCluster.started(3);
  const deposed = cluster.leader;
  const old = cluster.followers.map((member) => [member, filesOf(member.disk)] as const);
  const { term, committedIndex: commit } = deposed.member.status();
  deposed.crash();
  await cluster.clock.advance(5000);
  await cluster.leader.put('acknowledged', 'by two');
  for (const [member] of old) member.crash();
  await cluster.clock.advance(10_000);
  const [victim, files] = old[0] as (typeof old)[0];
  victim.end = undefined;
  await rollBack(victim, files, '/data');
  await victim.start();
  const sent: MessageType[] = [];
  cluster.network.intercept = ({ type }) => sent.push(type) < 0;
  // What it sends once it runs again, until it has found out that it has no quorum.
  for (let ms = 0; ms < 2 * cluster.optionsOf(victim).electionMs; ms += 100) {
    const heartbeat = { type: MessageType.MsgHeartbeat, from: deposed.id, to: victim.id, term, commit };
    cluster.network.release(RaftMessage.create(heartbeat));
    await cluster.clock.advance(100);
  }
  expect(victim.end).toBeUndefined();
  expect(sent).toEqual([]);
});

it('a member that falls into doubt does not confirm a deposed leader with its own read', async () => {
  const cluster = await RepairingCluster.started(3);
  const [victim, other] = cluster.followers as [TestMember, TestMember];
  // For all that the victim knows, the other member has moved on to a later term.
  cluster.network.isolate(other.id);
  const { parts } = victim.member as unknown as { parts: ReplicaParts };
  parts.guard.seenFurtherOn();
  await cluster.clock.advance(10);
  let isConfirmed = false;
  parts.reads.barrier().then(
    () => (isConfirmed = true),
    () => {},
  );
  await cluster.clock.advance(500);
  expect([victim.member.databaseNotes.notes.doubt, isConfirmed]).toEqual(['copied', false]);
});

it('a member in doubt follows a leader that has a quorum without it, and does not depose it', async () => {
  const cluster = await RepairingCluster.started(3, { preVote: false });
  const victim = await stoppedFollower(cluster);
  const { term } = cluster.leader.member.status();
  await rollBack(victim, filesOf(victim.disk), '/data');
  await victim.start();
  expect(victim.member.databaseNotes.notes.doubt).toBe('copied');
  await cluster.clock.advance(5000);
  expect(victim.member.databaseNotes.notes.doubt).toBeUndefined();
  expect(victim.member.status().term).toBe(term);
});

it('a cluster whose directories have all been copied starts, and no longer needs every member', async () => {
  const { cluster, complete, victim } = await writtenByTwo();
  for (const member of cluster.members) await rollBack(member, filesOf(member.disk), '/data');
  for (const member of cluster.members) await member.start();
  await cluster.clock.advance(8000);
  for (const member of cluster.members) member.crash();
  for (const member of cluster.members.filter((each) => each !== complete)) await member.start();
  await cluster.clock.advance(8000);
  expect(await victim.get('acknowledged')).toBe('by two');
});

it.each(['its first start', 'a later start'])(
  'a member that has lost its disk and starts alone gives no majority to one that lags, in %s',
  async (start) => {
    const { cluster, complete, victim, lagging } = await writtenByTwo();
    await victim.disk.removeTree('/data');
    await victim.start();
    await cluster.clock.advance(3000);
    if (start === 'a later start') await victim.restart();
    await lagging.start();
    await cluster.clock.advance(8000);
    expect(victim.end).toMatchObject({ error: { message: expect.stringContaining('already been bootstrapped') } });
    await victim.restart();
    await expectNoLeaderUntilStartOf(cluster, complete, 70_000);
    expect(await lagging.get('acknowledged')).toBe('by two');
  },
);

it('a member that has lost its disk gives no majority with the part of the log that it has got back', async () => {
  const cluster = await RepairingCluster.started(3);
  const [victim, lagging] = cluster.followers as [TestMember, TestMember];
  const complete = cluster.leader;
  await cluster.clock.advance(500);
  cluster.network.isolate(lagging.id);
  await complete.put('acknowledged', 'by two');
  for (const member of [victim, complete]) member.crash();
  await victim.disk.removeTree('/data');
  cluster.network.heal();
  await victim.start();
  // What a leader that died meanwhile may have sent.
  const { term } = lagging.member.status();
  const entries = [Entry.create({ term, index: 4 })];
  const append = { type: MessageType.MsgApp, term, logTerm: 1, index: 3, commit: 4, entries };
  cluster.network.release(RaftMessage.create({ ...append, from: complete.id, to: victim.id }));
  await cluster.clock.advance(100);
  expect(victim.member.status().committedIndex).toBe(4);
  await victim.restart();
  await expectNoLeaderUntilStartOf(cluster, complete, 70_000);
  expect(await lagging.get('acknowledged')).toBe('by two');
});

it('a founder that starts late for the first time makes a majority', async () => {
  const cluster = new RepairingCluster(3);
  const late = cluster.members[2] as TestMember;
  for (const member of cluster.members.slice(0, 2)) await member.start();
  await cluster.clock.advance(5000);
  await cluster.leader.put('acknowledged', 'by two');
  cluster.leader.crash();
  await late.start();
  await cluster.clock.advance(8000);
  expect(await late.get('acknowledged')).toBe('by two');
});

it('a member on an older copy ends when the leader shows that, and remembers it', async () => {
  const cluster = await RepairingCluster.started(3);
  const victim = cluster.follower;
  const old = filesOf(victim.disk);
  await victim.put('later', '1');
  await cluster.clock.advance(500);
  await victim.stop();
  await rollBack(victim, old, '/data');
  await victim.start();
  await cluster.clock.advance(1000);
  expect(victim.end).toEqual({ kind: 'failed', error: expect.any(IncompleteLogError) });
  await victim.restart();
  expect(victim.member.databaseNotes.notes.doubt).toBe('unchecked');
});

it.each(['older database', 'deleted member/snap'])(
  'two members repair themselves from the third: %s',
  async (fault) => {
    const cluster = await RepairingCluster.started(3, { snapshotEntries: 5 });
    const { leader, followers } = cluster;
    cluster.repair = { knownPeerUrls: [[`http://m${leader.id}:2380`]] };
    const old = followers.map(({ disk }) => filesOf(disk));
    for (let at = 0; at < 12; at++) await leader.put('hot', `${at}`);
    await cluster.clock.advance(500);
    for (const member of followers) await member.stop();
    await cluster.clock.advance(3000);
    for (const [at, member] of followers.entries()) {
      if (fault === 'older database') await rollBack(member, old[at] as Files, databasePath);
      else await member.disk.removeTree('/data/member/snap');
      await member.start();
      expect(member.disk.paths().some((path) => path.endsWith('.snap'))).toBe(true);
    }
    await cluster.clock.advance(8000);
    for (const member of followers)
      expect([await member.get('hot'), await member.get('cold')]).toEqual(['11', coldValue]);
  },
);

it('an older copy does not apply entries that were overwritten since', async () => {
  const cluster = await RepairingCluster.started(3);
  const victim = cluster.leader;
  cluster.network.isolate(victim.id);
  const lost = PutRequest.create({ key: Buffer.from('lost') });
  for (let at = 0; at < 10; at++) victim.member.propose('put', lost, PutRequest.encode(lost)).catch(() => {});
  await cluster.clock.advance(5000);
  await victim.stop();
  const old = filesOf(victim.disk);
  cluster.network.heal();
  await victim.start();
  await cluster.clock.advance(3000);
  await victim.stop();
  await rollBack(victim, old, '/data');
  await victim.start();
  await cluster.clock.advance(1000);
  expect(victim.peek('lost')).toBeUndefined();
  expect(victim.end).toEqual({ kind: 'failed', error: expect.any(IncompleteLogError) });
});

it('a member that has lost the URLs of the others with member/snap says where to list them', async () => {
  const cluster = await RepairingCluster.started(3, { snapshotEntries: 5 });
  const victim = await stoppedFollower(cluster);
  await victim.disk.removeTree('/data/member/snap');
  await expect(victim.start()).rejects.toThrow('list them in --initial-cluster');
});

it('no database is fetched onto a disk that may not be mounted', async () => {
  const cluster = await RepairingCluster.started(3, { snapshotEntries: 5, walDirectory: '/log' });
  const victim = await stoppedFollower(cluster);
  await victim.disk.removeTree('/data');
  for (let attempt = 0; attempt < 2; attempt++)
    await expect(victim.start()).rejects.toThrow('the disk for /data is mounted');
});

it('a doubt is not noted on a disk that may not be mounted', async () => {
  const cluster = await RepairingCluster.started(3, { snapshotEntries: 5, walDirectory: '/log' });
  const victim = await stoppedFollower(cluster);
  await rollBack(victim, filesOf(victim.disk), '/log');
  await victim.disk.rename('/data', '/unmounted');
  await expect(victim.start()).rejects.toThrow('the disk for /data is mounted');
  await victim.disk.removeTree('/data');
  await victim.disk.rename('/unmounted', '/data');
  await victim.start();
  expect(victim.member.databaseNotes.notes.doubt).toBe('copied');
});

it('what was set aside stays until a comparison has confirmed the result, even if space is short', async () => {
  const cluster = await RepairingCluster.started(3);
  const victim = cluster.follower;
  const setAside = () =>
    victim.disk
      .paths()
      .filter((path) => path.includes('db.damaged'))
      .sort();
  const repair = async () => {
    if (victim.isRunning) await victim.stop();
    damageColdValue(victim);
    await victim.start();
  };
  await repair();
  const first = victim.disk.contents(`${databasePath}.damaged`)?.slice() as Uint8Array;
  cluster.repair = { freeBytes: async () => 0 };
  await expect(repair()).rejects.toThrow('too little space');
  cluster.repair = {};
  await victim.start();
  expect(setAside()).toEqual([`${databasePath}.damaged`, `${databasePath}.damaged-2`]);
  expect(Buffer.compare(victim.disk.contents(`${databasePath}.damaged`) as Uint8Array, first)).toBe(0);
  const { databaseNotes } = victim.member;
  await cluster.finish(databaseNotes.confirm(databaseNotes.copy));
  await repair();
  expect(setAside()).toEqual([`${databasePath}.damaged`]);
});

it('unreadable notes count as a wrong database, and the `db.copied` of an earlier release as a copy', async () => {
  const cluster = await RepairingCluster.started(3);
  const victim = await stoppedFollower(cluster);
  victim.disk.place(`${databasePath}.copied`, new Uint8Array(0));
  await victim.start();
  expect(victim.member.databaseNotes.copy).toBeDefined();
  await victim.stop();
  victim.disk.flipBit('/data/member/recovery', 12, 1);
  await victim.start();
  expect(victim.member.state.damage.found?.kind).toBe('content');
});
