import { describe, expect, it } from 'vitest';
import { ClusterView } from './cluster/cluster-view.ts';
import { type DiskOptions, diskWay } from './disk/member-disk.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { WriteLoad } from './load/write-load.ts';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';

/** Enough for the log and the database in these tests. The log's segments are 64 MB, but start out empty. */
const bytes = 24 * 1024 * 1024;

const noRoom = /ENOSPC: no space left on device, .*; the disk is full: free some space/;
const readOnly = /EROFS: read-only file system, .*; it is not writable: mount the disk read-write/;

/**
 * Expects the member to end by itself. Its last log line must give the reason and the remedy, and no other line may be
 * worse than a warning.
 */
async function expectEnds(member: MemberProcess, reason: RegExp): Promise<void> {
  const from = member.log.raw.length;
  expect(await member.ended()).toEqual({ code: 1, signal: null });
  const bad = member.log
    .parsed()
    .slice(from)
    .filter(({ level }) => !['info', 'warn'].includes(level));
  expect(bad.map(({ level }) => level)).toEqual(['fatal']);
  expect(bad[0]?.error).toMatch(reason);
}

/** A single member on its own disk, with a load of puts. */
async function alone(disk: DiskOptions) {
  const member = await MemberProcess.single({ kind: 'quorate', disk });
  const load = new WriteLoad({ endpoints: [member.endpoint], perSecond: 400 });
  await load.more(200);
  return {
    member,
    load,
    async expectServesAgain() {
      member.restart();
      await member.ready();
      await load.more(200);
      await load.stop();
      expect(await load.lostAt(member.endpoint)).toEqual([]);
    },
    async [Symbol.asyncDispose]() {
      await load.stop();
      await member[Symbol.asyncDispose]();
    },
  };
}

// Uses a separate file system, or injects failures into the member's calls if the system does not allow one. The test
// names show which.
describe(`a member alone (disk: ${diskWay()})`, () => {
  it('stops with an error if its disk is full; with free space it serves again, with all acknowledged data', async () => {
    await using play = await alone({ bytes });
    const { member } = play;
    member.disk.fill();
    await expectEnds(member, noRoom);
    member.restart();
    await expectEnds(member, noRoom);
    member.disk.free();
    await play.expectServesAgain();
  });

  it('still serves reads on a full disk, and reports why it cannot defragment', async () => {
    await using play = await alone({ bytes });
    const { member, load } = play;
    const etcdctl = new Etcdctl('3.5', [member.endpoint]);
    await load.stop();
    // Defragmentation also saves the latest puts to disk.
    await etcdctl.output(['defrag']);
    member.disk.fill();
    const refused = await etcdctl.run(['defrag']);
    expect(refused.stderr).toMatch(noRoom);
    expect(await load.lostAt(member.endpoint)).toEqual([]);
    member.disk.free();
    await etcdctl.output(['defrag']);
    await etcdctl.output(['put', 'k', 'v']);
    member.assertCleanLog();
  });

  it('does not start from a read-only disk; it serves once the disk is writable', async () => {
    await using play = await alone({ bytes });
    const { member } = play;
    await member.stop();
    member.disk.setReadOnly(true);
    member.restart();
    await expectEnds(member, readOnly);
    member.disk.setReadOnly(false);
    await play.expectServesAgain();
  });
});

describe(`one of three members (disk: ${diskWay()})`, () => {
  it.each([
    { which: 'the leader', way: diskWay() },
    { which: 'a follower', way: 'injected' as const },
  ])('ends when its disk fails, while the others go on, and catches up: $which, $way', async ({ which, way }) => {
    const options = { kind: 'quorate' as const, disk: { bytes, way } };
    await using cluster = await Cluster.start([options, options, options]);
    const { members } = cluster;
    using view = new ClusterView();
    await using load = new WriteLoad({ endpoints: cluster.endpoints, perSecond: 400 });
    await load.more(200);
    const { member: leader } = await view.leader(members);
    const failing = which === 'the leader' ? leader : (members.find((member) => member !== leader) as MemberProcess);
    const others = members.filter((member) => member !== failing);
    if (way === 'injected') failing.disk.setReadOnly(true);
    else failing.disk.fill();
    await expectEnds(failing, way === 'injected' ? readOnly : noRoom);
    load.target(others.map(({ endpoint }) => endpoint));
    await load.more(300);
    failing.disk.free();
    failing.restart();
    await failing.ready();
    load.target(cluster.endpoints);
    await load.more(200);
    await load.stop();
    await view.expectNothingLost(load, members);
    for (const member of others) member.assertCleanLog();
  });
});

// The next commit of the database would end the member too, but only after the put has been acknowledged.
it('a put that the WAL cannot take is not acknowledged', async () => {
  await using play = await alone({ bytes, way: 'injected' });
  const { member, load } = play;
  const etcdctl = new Etcdctl('3.5', [member.endpoint]);
  await load.stop();
  // Leaves nothing to commit.
  await etcdctl.output(['defrag']);
  member.disk.fill();
  const ending = expectEnds(member, /\.wal\b.*ENOSPC|ENOSPC.*\.wal\b/);
  const [{ stdout }] = await Promise.all([etcdctl.run(['put', 'k', 'v']), ending]);
  expect(stdout).toBe('');
});
