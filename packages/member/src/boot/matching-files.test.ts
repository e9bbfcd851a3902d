import { Database } from '@quorate/bbolt';
import { restoreSnapshot } from '@quorate/snapshot';
import { describe, expect, it } from 'vitest';
import { TestCluster } from '../testdata/test-cluster.ts';

/** A member that has its log in `/old`, a snapshot of it with `a=1`, and a later write. */
async function setUp(size = 1) {
  const options = { dataDirectory: '/data', walDirectory: '/old' };
  const cluster = await TestCluster.started(size, options);
  const machine = cluster.leader;
  const { disk } = machine;
  await machine.put('a', '1');
  await cluster.finish(machine.member.state.flush());
  disk.place('/snapshot', disk.contents('/data/member/snap/db') ?? new Uint8Array(0));
  await machine.put('later', 'x');
  for (const each of cluster.running) await each.stop();
  const restore = async (dataDirectory: string, more: Partial<Parameters<typeof restoreSnapshot>[0]> = {}) => {
    await restoreSnapshot({ disk, snapshotPath: '/snapshot', skipHashCheck: true, dataDirectory, ...more });
    options.dataDirectory = dataDirectory;
  };
  const expectRestored = async (walDirectory: string) => {
    options.walDirectory = walDirectory;
    await machine.start();
    expect([await machine.get('a'), await machine.get('later')]).toEqual(['1', undefined]);
  };
  return { cluster, options, machine, disk, restore, expectRestored };
}

it('a restored directory is refused with the old log, each time, and then starts with its own', async () => {
  const { machine, restore, expectRestored } = await setUp();
  await restore('/restored');
  for (let attempt = 0; attempt < 2; attempt++) {
    await expect(machine.start()).rejects.toThrow(/do not belong together: .* written to \/restored\/member\/wal/);
  }
  await expectRestored('/restored/member/wal');
});

const twoMembers = 'default=http://localhost:2380,other=http://other:2380';

it.each([
  { old: 1, initialCluster: 'default=http://localhost:2380', reason: 'the log has no write up to there' },
  { old: 3, initialCluster: twoMembers, reason: 'the log has no write up to there' },
  { old: 1, initialCluster: twoMembers, reason: 'entry 2 has term 1 in the database and term 2 in the log' },
])('so is one without a marker, as etcdutl writes it: $reason', async ({ old, initialCluster, reason }) => {
  const { machine, restore } = await setUp(old);
  await restore('/restored', { initialCluster, isTemporary: true });
  await expect(machine.start()).rejects.toThrow(reason);
});

it('the log of an earlier restore of the same snapshot is refused', async () => {
  const { options, machine, restore, expectRestored } = await setUp();
  await restore('/first', { walDirectory: '/log' });
  await expectRestored('/log');
  await machine.put('later', 'again');
  await machine.stop();
  await restore('/second');
  await expect(machine.start()).rejects.toThrow('do not belong together');
  options.walDirectory = '/empty';
  await expect(machine.start()).rejects.toThrow('there is no log in /empty');
  options.walDirectory = '/log';
  await expect(machine.start()).rejects.toThrow('do not belong together');
  await expectRestored('/second/member/wal');
});

it('a restored database is refused if it was copied into the directory of another restore', async () => {
  const { options, machine, disk, restore } = await setUp();
  await restore('/other', { bumpRevision: 100, markCompacted: true });
  await restore('/restored');
  options.walDirectory = '/restored/member/wal';
  await disk.remove('/restored/member/restored');
  await disk.rename('/other/member/snap/db', '/restored/member/snap/db');
  await expect(machine.start()).rejects.toThrow(
    'at revision 102, but the log begins with a restore of revision 1000000002',
  );
});

it('the log of another cluster is refused', async () => {
  const { cluster, options, machine, restore, expectRestored } = await setUp();
  await restore('/restored');
  await expectRestored('/restored/member/wal');
  await cluster.finish(machine.member.state.flush());
  await machine.stop();
  options.walDirectory = '/old';
  await expect(machine.start()).rejects.toThrow('no member in common');
});

it.each(['none', 'all'] as const)('a restored log may be moved, and survives an early crash (%s)', async (survival) => {
  const { machine, disk, restore, expectRestored } = await setUp();
  await restore('/restored');
  await disk.rename('/restored/member/wal', '/moved');
  disk.settle();
  await expectRestored('/moved');
  await machine.put('b', '2');
  machine.crash(survival);
  await expectRestored('/moved');
  expect(await machine.get('b')).toBe('2');
});

it('a marker that another server left in place means nothing once that server has committed', async () => {
  const { machine, disk, restore, expectRestored } = await setUp();
  await restore('/restored');
  const marker = disk.contents('/restored/member/restored') ?? new Uint8Array(0);
  await disk.rename('/restored/member/wal', '/moved');
  await expectRestored('/moved');
  await machine.stop();
  disk.place('/restored/member/restored', marker);
  await expectRestored('/moved');
  expect(disk.contents('/restored/member/restored')).toBeUndefined();
});

describe('etcdctl 3.4 restores without updating the term and the members in the database', () => {
  async function restoreAsOldEtcdctl(oldToken: string) {
    const test = await setUp();
    const { disk, restore } = test;
    await restore('/old-members', { isTemporary: true, initialClusterToken: oldToken });
    await restore('/restored', { isTemporary: true, initialClusterToken: 'new' });
    const path = '/restored/member/snap/db';
    await disk.rename('/old-members/member/snap/db', path);
    const database = await Database.open({ disk, path });
    const transaction = database.beginWrite();
    transaction.bucket('meta')?.put(Buffer.from('term'), Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 7));
    await transaction.commit();
    await database.close();
    test.options.walDirectory = '/restored/member/wal';
    return test;
  }

  it('the member starts if the members are the same as before', async () => {
    const { expectRestored } = await restoreAsOldEtcdctl('new');
    await expectRestored('/restored/member/wal');
  });

  it('otherwise the error names the cause', async () => {
    const { machine } = await restoreAsOldEtcdctl('old');
    await expect(machine.start()).rejects.toThrow(/etcdctl 3.4 or older.* `quoratectl snapshot restore`/);
  });
});
