import { Database } from '@quorate/bbolt';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { ConfState } from '@quorate/protocol';
import { hexId, revisionAfterRestore, revisionKey } from '@quorate/protocol/conventions';
import { metadataOf } from '@quorate/wal/segments';
import { beforeEach, describe, expect, it } from 'vitest';
import { type ClusterMember, clusterMember } from '../cluster/cluster-member.ts';
import { encodeConfState } from '../cluster/conf-state-json.ts';
import { decodeLogIdentity } from '../cluster/log-identity.ts';
import { encodeMember } from '../cluster/member-json.ts';
import { makeSmallDatabase, readAll } from '../testdata/small-database.ts';
import { awaitsRaise } from './data-fingerprint.ts';
import { unfinishedRestorePath } from './replace-files.ts';
import type { RestoreOptions } from './restore-options.ts';
import { restoreSnapshot } from './restore-snapshot.ts';

const nowMs = Date.UTC(2027, 0, 1);
const clocked = revisionAfterRestore(0, nowMs);
const m = (id: number, more: Partial<ClusterMember> = {}) =>
  clusterMember({ id: BigInt(id), name: `m${id}`, peerUrls: [`http://10.0.0.${id}:2380`], ...more });
const three = [m(1), m(2), m(3)];
const list = 'm1=http://10.0.0.1:2380,m2=http://10.0.0.2:2380,m3=http://10.0.0.3:2380';
const pair = (bucket: string, key: string | Uint8Array, value: string | Uint8Array) =>
  [bucket, Buffer.from(key), Buffer.from(value)] as const;
const inRaft = (voters: number[], learners: number[] = []) =>
  pair(
    'meta',
    'confState',
    encodeConfState(ConfState.create({ voters: voters.map(BigInt), learners: learners.map(BigInt) })),
  );
const atRevision = (revision: number) => pair('key', revisionKey(revision, 0), '');

let disk: SimulatedDisk;

async function change(path: string, ...pairs: ReturnType<typeof pair>[]): Promise<void> {
  const database = await Database.open({ disk, path });
  using transaction = database.beginWrite();
  for (const [bucket, key, value] of pairs) transaction.createBucketIfMissing(bucket).put(key, value);
  await transaction.commit();
  await database.close();
}

/** Makes `/db`, at revision 5. */
async function snapshotOf(members: readonly ClusterMember[], ...pairs: ReturnType<typeof pair>[]): Promise<void> {
  if (await disk.kind('/db')) await disk.remove('/db');
  await makeSmallDatabase(disk, '/db');
  const listed = members.map((member) => pair('members', hexId(member.id), encodeMember(member)));
  await change('/db', pair('members_removed', 'ab', 'removed'), ...listed, ...pairs);
}

const restore = (options: Partial<RestoreOptions>) =>
  restoreSnapshot({ disk, snapshotPath: '/db', skipHashCheck: true, dataDirectory: '/data', nowMs, ...options });

/** Makes the files of a member that has run, in `/data`. */
async function oldMember(options: Partial<RestoreOptions> = {}, ...pairs: ReturnType<typeof pair>[]): Promise<void> {
  const own = { name: 'm1', initialAdvertisePeerUrls: 'http://10.0.0.1:2380' };
  await restore({ ...own, initialCluster: list, bumpRevision: 0, ...options });
  await change('/data/member/snap/db', pair('authUsers', 'later', 'x'), ...pairs);
}

const fingerprintIn = async (walDirectory: string) =>
  decodeLogIdentity((await metadataOf(disk, walDirectory)) ?? new Uint8Array(0)).fingerprint;
const namesOf = (members: readonly ClusterMember[]) => members.map(({ name }) => name).sort();

beforeEach(async () => {
  disk = new SimulatedDisk();
  await snapshotOf(three);
});

describe('the revision', () => {
  it.each<[string, Partial<RestoreOptions>, number, boolean, boolean]>([
    ['of one member is that of the clock', {}, clocked, true, true],
    ['of several members jumps, and awaits the clock', { member: 'm1' }, 1e9 + 5, true, true],
    ['stays with 0', { member: 'm1', bumpRevision: 0 }, 5, false, false],
    ['rises by exactly what is asked for', { member: 'm1', bumpRevision: 7 }, 12, true, false],
    ['is the default with only markCompacted', { markCompacted: true }, clocked, true, true],
    ['can stay and be compacted', { bumpRevision: 0, markCompacted: true }, 5, true, false],
  ])('%s', async (_, options, to, isCompacted, isAwaited) => {
    const { revisions, walDirectory } = await restore(options);
    expect(revisions).toEqual({ from: 5, to, isCompacted, awaitsRaise: isAwaited });
    const fingerprint = await fingerprintIn(walDirectory);
    expect(fingerprint).toContain(`revision=${to},compacted=${isCompacted ? to : 0},`);
    expect(awaitsRaise(fingerprint)).toBe(isAwaited);
  });

  it('stays in a temporary database', async () => {
    expect((await restore({ isTemporary: true })).revisions.to).toBe(5);
  });

  it('awaits the clock of the member if the caller has none', async () => {
    const { revisions } = await restoreSnapshot({ disk, snapshotPath: '/db', skipHashCheck: true });
    expect(revisions).toMatchObject({ to: 1e9 + 5, awaitsRaise: true });
  });

  it('of several members does not run ahead of the clock', async () => {
    await snapshotOf(three, atRevision(clocked - 100));
    expect((await restore({ member: 'm1' })).revisions.to).toBe(clocked - 99);
  });

  it('counts from a compaction that has removed the newest records', async () => {
    await snapshotOf(three, pair('meta', 'finishedCompactRev', revisionKey(900, 0)));
    expect((await restore({ bumpRevision: 10 })).revisions.to).toBe(910);
  });

  it('passes that of old files that are ahead of the clock', async () => {
    await snapshotOf([m(1)]);
    await oldMember({ initialCluster: 'm1=http://10.0.0.1:2380' }, atRevision(2 * clocked));
    expect((await restore({ member: 'm1' })).revisions.to).toBeGreaterThan(2 * clocked);
  });

  it('needs a flag if only one of several members can know that', async () => {
    await oldMember({}, atRevision(2 * clocked));
    const refusal = await restore({ member: 'm1' }).then(String, String);
    const bumpRevision = Number(/--bump-revision (\d+)$/.exec(refusal)?.[1]);
    expect((await restore({ member: 'm1', bumpRevision })).revisions.to).toBeGreaterThan(2 * clocked);
  });
});

describe('the members of the snapshot', () => {
  it('form the same new cluster on each machine, whatever its clock and its old files', async () => {
    await oldMember();
    const all = [
      await restore({ member: 'm1' }),
      await restore({ member: 'm2', dataDirectory: '/two', nowMs: nowMs + 9000 }),
      await restore({ name: 'm3', dataDirectory: '/three' }),
    ];
    for (const { members } of all) expect(members).toEqual(all[0]?.members);
    expect(new Set(await Promise.all(all.map(({ walDirectory }) => fingerprintIn(walDirectory)))).size).toBe(1);
    expect(all.map(({ members, memberId }) => members.find(({ id }) => id === memberId)?.peerUrls)).toEqual(
      three.map(({ peerUrls }) => peerUrls),
    );
    expect(all.filter(({ memberId }) => memberId <= 3n)).toEqual([]);
  });

  it('form another cluster from other data, or with another token', async () => {
    const first = await restore({ member: 'm1' });
    const second = await restore({ member: 'm1', initialClusterToken: 'again' });
    await snapshotOf(three, pair('authUsers', 'other', 'x'));
    const third = await restore({ member: 'm1' });
    expect(new Set([first, second, third].map(({ clusterId }) => clusterId)).size).toBe(3);
  });

  it('leave out learners and those that never started, and include a learner that raft has promoted', async () => {
    const members = [m(1), m(2, { isLearner: true }), m(3), m(4, { name: '' })];
    await snapshotOf(members, inRaft([1, 2, 4], [3]));
    await expect(restore({ member: 'm3' })).rejects.toThrow('m3 is a learner in /db. Restore m1, m2,');
    const restored = await restore({ member: 'm1' });
    expect([namesOf(restored.members), namesOf(restored.leftOut)]).toEqual([
      ['m1', 'm2'],
      ['', 'm3'],
    ]);
  });

  it.each([
    ['whether its learners were promoted', [m(1), m(2, { isLearner: true })], []],
    ['the same name', [m(1), m(2, { name: 'm1' })], []],
    ["differ from raft's configuration", three, [inRaft([1])]],
    ['no member that has started', [], []],
    ['cannot be read', [], [pair('members', '1', '{')]],
  ])('are not guessed: %s', async (doubt, members, pairs) => {
    await snapshotOf(members, ...pairs);
    await expect(restore({ member: 'm1' })).rejects.toThrow(doubt);
    expect(namesOf((await restore({ member: 'm1', initialCluster: list })).members)).toEqual(['m1', 'm2', 'm3']);
  });

  it('give way to those that have joined since, if the operator says so', async () => {
    await snapshotOf([m(1)]);
    await oldMember();
    await expect(restore({ member: 'm1' })).rejects.toThrow(`--initial-cluster ${list}.`);
    expect((await restore({ member: 'm1', initialCluster: list })).members).toHaveLength(3);
  });
});

describe('the old files', () => {
  it.each<[Partial<RestoreOptions>, string]>([
    [{ member: 'm9' }, '/db has no member "m9", only m1, m2, m3'],
    [{ member: 'm2' }, '/data/member belongs to m1, not to m2'],
    [{ name: 'm2' }, 'contradict each other'],
    [{ initialCluster: 'm1=http://10.0.0.1:2380' }, 'only some of the members in /db'],
    [{ initialAdvertisePeerUrls: 'http://other:2380' }, 'm1 has the peer URL http://10.0.0.1:2380'],
    [{ dataDirectory: '/data/member/' }, 'Use --data-dir /data'],
    [{ walDirectory: '/data' }, 'contains member, which is not part of a log'],
    [{ skipHashCheck: false }, 'missing hash'],
  ])('stay as they are for %o', async (options, message) => {
    await oldMember();
    const before = disk.paths();
    await expect(restore({ member: 'm1', ...options })).rejects.toThrow(message);
    expect(disk.paths()).toEqual(before);
  });

  it('are not guessed', async () => {
    await expect(restoreSnapshot({ disk, snapshotPath: '/db', member: 'm1' })).rejects.toThrow('needs the --data-dir');
  });

  it.each(['snap/db', 'wal/lock.tmp'])('stay while a process has locked %s', async (path) => {
    await oldMember();
    await (await disk.open(`/data/member/${path}`, 'read')).lock();
    await expect(restore({ member: 'm1' })).rejects.toMatchObject({ code: 'in-use' });
  });

  it('may be damaged, may be the snapshot, and are set aside each time', async () => {
    await oldMember({ walDirectory: '/log' });
    const options = { member: 'm1', walDirectory: '/log/' };
    const first = await restore({ ...options, snapshotPath: '/data/member/snap/db' });
    expect(first.setAside).toEqual(['/data/member.before-restore-1', '/log.before-restore-1']);
    disk.place('/data/member/snap/db', new Uint8Array(65536).fill(7));
    expect((await restore(options)).setAside).toEqual(['/data/member.before-restore-2', '/log.before-restore-2']);
  });

  it.each([{}, { walDirectory: '/log' }])('outlast a power loss at any operation, with %o', async (where) => {
    await oldMember(where);
    disk.settle();
    const [start, wal] = [disk, where.walDirectory ?? '/data/member/wal'];
    const oldDatabase = Buffer.from(start.contents('/data/member/snap/db') ?? []);
    const oldFingerprint = await fingerprintIn(wal);
    const seen = new Set<string>();
    for (let operation = 1, isReached = true; isReached; operation++) {
      disk = start.copy();
      const number = disk.operationCount + operation;
      disk.faults = (each) => (each.number >= number ? { kind: 'fail', code: 'io' } : undefined);
      await restore({ member: 'm1', ...where }).catch(() => {});
      isReached = disk.operationCount >= number;
      disk.faults = undefined;
      disk.crash('none');
      const databases = disk.paths().filter((path) => /^\/data\/member(\.before-restore-1)?\/snap\/db$/.test(path));
      expect(databases.some((path) => oldDatabase.equals(disk.contents(path) ?? Buffer.of()))).toBe(true);
      if (await disk.kind(unfinishedRestorePath('/data'))) seen.add('no member starts');
      else {
        const isOld = (await readAll(disk, '/data/member/snap/db')).authUsers?.later !== undefined;
        expect((await fingerprintIn(wal)) === oldFingerprint, `operation ${operation}`).toBe(isOld);
        seen.add(isOld ? 'old' : 'new');
      }
      await restore({ member: 'm1', ...where });
      expect(await disk.kind(unfinishedRestorePath('/data'))).toBeUndefined();
    }
    expect([...seen]).toEqual(['old', 'no member starts', 'new']);
  });
});
