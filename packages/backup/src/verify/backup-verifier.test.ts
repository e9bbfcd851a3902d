import { silentLogger } from '@quorate/ports';
import { expect, it, vi } from 'vitest';
import { BackupError } from '../backup-error.ts';
import { readCatalogs } from '../catalog/catalog.ts';
import { lastCheck, storeCheck } from '../catalog/notes.ts';
import { FaultyTarget } from '../testdata/faulty-target.ts';
import { clusterId, compressionNow, SmallCluster } from '../testdata/small-cluster.ts';
import { BackupVerifier } from './backup-verifier.ts';
import { QuietTimes } from './quiet-times.ts';
import type { BackupVerifierOptions } from './restore-and-compare.ts';

const second = 1000;
const minute = 60 * second;

function verifierOf(cluster: SmallCluster, options: Partial<BackupVerifierOptions> = {}): BackupVerifier {
  const { target, store, disk, clock } = cluster;
  const verifier = new BackupVerifier({
    target,
    clusterId,
    store,
    disk,
    clock,
    compression: compressionNow,
    logger: silentLogger,
    folder: '/verified',
    everyMs: 20 * minute,
    requireSpace() {},
    isResponsible: () => true,
    ...options,
  });
  verifier.start();
  return verifier;
}

/** A cluster whose keys changed, with a compaction, while it was backed up. */
async function busyCluster(seed = 1) {
  const cluster = await SmallCluster.create(seed);
  const writer = cluster.writer();
  writer.start();
  const change = async (steps: number) => {
    for (let step = 0; step < steps; step++) {
      const key = `key-${cluster.random.below(10)}`;
      if (cluster.random.below(4) === 0) cluster.delete(key);
      else cluster.put(key, `value ${step}`);
      await cluster.clock.advance(second);
    }
  };
  await change(50);
  cluster.compact(cluster.store.revision - 10);
  await change(20);
  return { cluster, writer, change };
}

it('a cluster verifies its backups from time to time, and every member knows when', async () => {
  const { cluster, change } = await busyCluster();
  const verifier = verifierOf(cluster);
  const other = verifierOf(cluster, { isResponsible: () => false });
  await change(90);
  const { verifiedMs, verifiedRevision, problem } = verifier.status;
  expect(problem).toBeUndefined();
  expect(verifiedRevision).toBeGreaterThan(60);
  await cluster.clock.advance(10 * minute);
  expect(verifier.status.verifiedMs).toBe(verifiedMs);
  await cluster.clock.advance(12 * minute);
  expect([verifiedRevision, verifier.status.verifiedRevision]).toContain(other.status.verifiedRevision);
  expect(verifier.status.verifiedMs).toBeGreaterThan(verifiedMs ?? Number.POSITIVE_INFINITY);
  const [catalog] = await readCatalogs(cluster.target, clusterId);
  expect(catalog?.checks).toHaveLength(1);
  expect(lastCheck(catalog ? [catalog] : [])?.atMs).toBe(verifier.status.verifiedMs);
  expect(await cluster.disk.kind('/verified')).toBeUndefined();
});

it.each([1, 2, 3, 4, 5])('members that have compacted more or less agree with the backup (seed %i)', async (seed) => {
  const { cluster, writer, change } = await busyCluster(seed);
  writer.stop();
  const { store, clock } = cluster;
  cluster.compact(store.revision - cluster.random.below(5));
  await clock.advance(second);
  await change(5);
  const verifier = verifierOf(cluster);
  await clock.advance(90 * second);
  expect(verifier.status).toMatchObject({ problem: undefined, failures: 0 });
  expect(verifier.status.verifiedMs).toBeDefined();
});

it('a backup that lacks a current key, has another value or a key too many is reported', async () => {
  const { cluster, writer } = await busyCluster();
  cluster.put('old', 'value');
  await cluster.clock.advance(20 * second);
  writer.stop();
  const record = cluster.backend.bucket('key').cursor();
  const damaged = async (change: () => void) => {
    change();
    const verifier = verifierOf(cluster);
    await cluster.clock.advance(90 * second);
    verifier.stop();
    return verifier.status.problem;
  };
  record.seek(Buffer.alloc(0));
  record.last();
  const [key, value] = [Uint8Array.from(record.key), Uint8Array.from(record.value ?? [])];
  expect(await damaged(() => cluster.backend.put('key', key, Buffer.from('other')))).toMatch(/another record/);
  expect(await damaged(() => cluster.backend.delete('key', key))).toMatch(/a record that the cluster lacks/);
  cluster.backend.put('key', key, value);
  expect(await damaged(() => {})).toBeUndefined();
});

it('writer and verifier say when they work on a base backup, and no longer after a failure', async () => {
  const cluster = await SmallCluster.create(1);
  const target = new FaultyTarget(cluster.clock);
  const writer = cluster.writer({ target });
  const [copying, checking] = [new Set<boolean>(), new Set<boolean>()];
  target.onPut = (name) => {
    if (name.includes('/bases/')) copying.add(writer.isCopying);
    return 0;
  };
  const verifier: BackupVerifier = verifierOf(cluster, {
    target,
    requireSpace() {
      checking.add(verifier.isChecking);
      throw new Error('no space');
    },
  });
  writer.start();
  await cluster.clock.advance(90 * second);
  expect([...copying, ...checking]).toEqual([true, true]);
  expect([writer.isCopying, verifier.isChecking, verifier.status.problem]).toEqual([false, false, 'no space']);
});

it.each([
  ['listInPages', new BackupError('target', 'down')],
  ['listInPages', new Error('a folder is not mounted')],
  ['get', new BackupError('target', 'down')],
  ['put', new BackupError('target', 'down')],
] as const)('a target whose %s fails is a problem only if that lasts: %s', async (method, error) => {
  const { cluster, writer } = await busyCluster();
  await cluster.clock.advance(20 * second);
  writer.stop();
  const outage = vi.spyOn(cluster.target, method).mockImplementation(() => {
    throw error;
  });
  const verifier = verifierOf(cluster);
  await cluster.clock.advance(5 * minute);
  expect(verifier.status).toMatchObject({ problem: undefined, verifiedMs: undefined });
  await cluster.clock.advance(70 * minute);
  expect(verifier.status.problem).toBe(error.message);
  outage.mockRestore();
  await cluster.clock.advance(method === 'listInPages' ? 90 * second : 21 * minute);
  expect(verifier.status).toMatchObject({ problem: undefined, verifiedMs: expect.any(Number) });
});

it('a check that somebody else has made ends a problem within seconds', async () => {
  const { cluster } = await busyCluster();
  const requireSpace = () => {
    throw new Error('no space');
  };
  const verifier = verifierOf(cluster, { everyMs: 24 * 60 * minute, requireSpace });
  await cluster.clock.advance(90 * second);
  expect(verifier.status.problem).toBe('no space');
  for (const catalog of await readCatalogs(cluster.target, clusterId))
    await storeCheck(cluster.target, catalog, cluster.store.revision, cluster.clock.wallMs());
  await cluster.clock.advance(11 * second);
  expect(verifier.status.problem).toBeUndefined();
});

it('the quietest quarter of a day is quiet', () => {
  const times = new QuietTimes();
  expect(times.isQuiet).toBe(true);
  const quietHours: number[] = [];
  for (let at = 0, revision = 1; at <= 48 * 6; at++) {
    const hourOfDay = Math.trunc(at / 6) % 24;
    revision += hourOfDay < 7 ? 10 : 1000;
    times.note(at * 600_000, revision);
    if (at > 24 * 6 && times.isQuiet) quietHours.push(hourOfDay);
  }
  expect([...new Set(quietHours)]).toEqual([0, 1, 2, 3, 4, 5, 6]);
});
