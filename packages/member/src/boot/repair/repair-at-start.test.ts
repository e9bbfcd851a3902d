import { silentLogger } from '@quorate/ports';
import type { SimulatedDisk } from '@quorate/ports/simulated';
import { revisionKey } from '@quorate/protocol/conventions';
import { expect, it, vi } from 'vitest';
import {
  coldValue,
  damageColdValue,
  databasePath,
  filesOf,
  RepairingCluster,
  stoppedFollower,
} from '../../testdata/repairing-cluster.ts';
import type { TestMember } from '../../testdata/test-cluster.ts';

it('keeps its vote, and entries that the source lacks, so no acknowledged write is lost', async () => {
  const cluster = await RepairingCluster.started(3);
  const { leader } = cluster;
  const [victim, lagging] = cluster.followers as [TestMember, TestMember];
  cluster.network.isolate(lagging.id);
  await leader.put('acknowledged', 'by two');
  const { term, vote } = victim.member.raftStatus().hardState;
  leader.crash();
  await victim.stop();
  damageColdValue(victim);
  await victim.start();
  expect(victim.peek('cold')).toBe(coldValue);
  expect(victim.member.raftStatus().hardState).toMatchObject({ term, vote });
  cluster.network.heal();
  await cluster.clock.advance(5000);
  expect(await lagging.get('acknowledged')).toBe('by two');
});

it('refuses a database from before the beginning of its log, names the restore, and changes nothing', async () => {
  const cluster = await RepairingCluster.started(3, { snapshotEntries: 5 });
  cluster.repair = { restoreCommand: 'quoratectl backup restore --from here' };
  const { leader } = cluster;
  const [victim, lagging] = cluster.followers as [TestMember, TestMember];
  cluster.network.isolate(lagging.id);
  for (let at = 0; at < 20; at++) await leader.put('hot', `${at}`);
  await victim.stop();
  cluster.silent.add(leader.id);
  damageColdValue(victim);
  const before = filesOf(victim.disk);
  await expect(victim.start()).rejects.toThrow(
    /page \d+ .*is damaged.*it has applied only.*backup restore --from here/,
  );
  expect([...filesOf(victim.disk).keys()]).toEqual([...before.keys()]);
  expect(Buffer.compare(victim.disk.contents(databasePath) as Uint8Array, before.get(databasePath) as Uint8Array)).toBe(
    0,
  );
});

it.each(['page', 'KeyValue'])('takes no database that is cut short, or has a damaged %s', async (what) => {
  const cluster = await RepairingCluster.started(3);
  const victim = await stoppedFollower(cluster);
  const source = cluster.leader.member;
  cluster.repair = {
    async *fetchDatabase(_urls, request) {
      const body = await source.databaseFor(request);
      for await (const chunk of body.chunks) yield chunk.length === 32 ? chunk.subarray(1) : chunk;
      body.close();
    },
  };
  damageColdValue(victim);
  await expect(victim.start()).rejects.toThrow('does not match its hash');
  cluster.repair = {};
  for (const other of cluster.running) {
    if (what === 'page') damageColdValue(other);
    else other.member.state.backend.put('key', revisionKey(1, 0), Uint8Array.of(0x0a, 9));
  }
  await expect(victim.start()).rejects.toThrow(new RegExp(`no other member has sent its own(?=.*damaged).*${what}`));
});

it.each([
  ['is missing', (disk: SimulatedDisk) => disk.remove(databasePath)],
  ['is empty', (disk: SimulatedDisk) => disk.place(databasePath, new Uint8Array(0))],
  [
    'is cut short',
    (disk: SimulatedDisk) => disk.place(databasePath, disk.contents(databasePath)?.slice(0, 20_000) as Uint8Array),
  ],
  ['is not a database', (disk: SimulatedDisk) => disk.place(databasePath, new Uint8Array(100_000).fill(7))],
])('repairs a database that %s', async (_name, damage) => {
  const cluster = await RepairingCluster.started(3, { snapshotEntries: 5 });
  const victim = await stoppedFollower(cluster);
  await damage(victim.disk);
  await victim.start();
  expect(await victim.get('cold')).toBe(coldValue);
});

it('does not repair without the option, or with a log that has lost its end', async () => {
  const cluster = await RepairingCluster.started(3, { snapshotEntries: 5 });
  const victim = await stoppedFollower(cluster);
  const old = filesOf(victim.disk);
  await victim.start();
  await victim.put('later', '1');
  await victim.stop();
  damageColdValue(victim);
  cluster.repair = undefined;
  await expect(victim.start()).rejects.toThrow(/page \d+ .*is damaged.*remove this member/);

  cluster.repair = {};
  await victim.disk.removeTree('/data/member/wal');
  for (const [path, content] of old) if (path.includes('/wal/')) victim.disk.place(path, content);
  await expect(victim.start()).rejects.toThrow('the log lost its end');
});

it('repairs a database that cannot be read, but not because of a log that cannot', async () => {
  const cluster = await RepairingCluster.started(3);
  const victim = await stoppedFollower(cluster);
  const isRepaired = () => victim.disk.paths().includes(`${databasePath}.damaged`);
  const failReads = (isBad: (path: string) => boolean) => {
    victim.disk.faults = ({ kind, path }) =>
      kind === 'read' && isBad(path) ? { kind: 'fail', code: 'io' } : undefined;
  };
  failReads((path) => path.endsWith('.wal'));
  await expect(victim.start()).rejects.toThrow('cannot read');
  failReads((path) => path === databasePath && !isRepaired());
  await victim.start();
  expect(isRepaired()).toBe(true);
  expect(await victim.get('cold')).toBe(coldValue);
});

it('passes over a database without a cluster version, which etcd 3.7 has under a leader of 3.5', async () => {
  const cluster = await RepairingCluster.started(3);
  const victim = await stoppedFollower(cluster);
  const [first, second] = cluster.running as [TestMember, TestMember];
  const version = first.member.state.clusterStore.clusterVersion;
  expect(version).toBeDefined();
  first.member.state.backend.delete('cluster', Buffer.from('clusterVersion'));
  damageColdValue(victim);
  cluster.silent.add(second.id);
  await expect(victim.start()).rejects.toThrow('its database has no cluster version');
  cluster.silent.clear();
  await victim.start();
  expect(victim.member.state.clusterStore.clusterVersion).toBe(version);
});

it.each([true, false])('warns only if compactions keep the donors from being compared: %s', async (isCompacting) => {
  const warn = vi.fn();
  const cluster = await RepairingCluster.started(3, { logger: { ...silentLogger, warn } });
  const victim = await stoppedFollower(cluster);
  cluster.repair = {
    async hashOf(urls, _request, revision) {
      if (revision > 0 && isCompacting) throw new Error('required revision has been compacted');
      return { hash: 1, compactRevision: 5, revision: urls.includes(`http://m${cluster.leader.id}:2380`) ? 11 : 10 };
    },
  };
  damageColdValue(victim);
  await victim.start();
  expect(victim.peek('cold')).toBe(coldValue);
  const warnings = warn.mock.calls.filter(([message]) => message.startsWith('cannot compare'));
  expect(warnings).toHaveLength(isCompacting ? 1 : 0);
});

it('waits longer for the others to start if its database is large, and says why', async () => {
  const warn = vi.fn();
  const cluster = await RepairingCluster.started(3, { logger: { ...silentLogger, warn } });
  const victim = await stoppedFollower(cluster);
  damageColdValue(victim);
  const open = victim.disk.open.bind(victim.disk);
  vi.spyOn(victim.disk, 'open').mockImplementation(async (path, ...rest) => {
    const file = await open(path, ...rest);
    if (path === databasePath) vi.spyOn(file, 'size').mockResolvedValue(2 ** 31);
    return file;
  });
  for (const { id } of cluster.running) cluster.silent.add(id);
  await expect(victim.start()).rejects.toThrow('no other member has sent its own');
  const error = expect.stringContaining('no other member has sent its own');
  expect(warn).toHaveBeenCalledWith('cannot repair the damaged database yet', { error });
  cluster.clock.setTimer(30_000, () => {
    cluster.silent.clear();
    vi.mocked(victim.disk.open).mockRestore();
  });
  await victim.start();
  expect(victim.peek('cold')).toBe(coldValue);
});
