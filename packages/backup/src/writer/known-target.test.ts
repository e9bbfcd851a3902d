import { silentLogger } from '@quorate/ports';
import { describe, expect, it } from 'vitest';
import { readCatalogs } from '../catalog/catalog.ts';
import { reachableSpans } from '../catalog/spans.ts';
import { FolderTarget } from '../target/folder-target.ts';
import { clusterId, SmallCluster } from '../testdata/small-cluster.ts';
import type { BackupWriter } from './backup-writer.ts';

const second = 1000;

/** A cluster whose members remember the target, and a function that writes for some seconds while one of them leads. */
async function rememberingCluster() {
  const cluster = await SmallCluster.create();
  const { clock, disk, store } = cluster;
  await disk.makeDirectory('/data');
  let leader = 0;
  const start = (id: number): BackupWriter => {
    const memory = { disk, path: `/data/${id}` };
    const writer = cluster.writer({ memory, isResponsible: () => leader === id });
    writer.start();
    return writer;
  };
  const write = async (seconds: number): Promise<void> => {
    for (let step = 0; step < seconds; step++) {
      cluster.put('a', String(step));
      await clock.advance(second);
    }
  };
  const reached = async (): Promise<number> =>
    (await readCatalogs(cluster.target, clusterId)).flatMap(reachableSpans)[0]?.toRevision ?? 0;
  const lead = (id: number): void => {
    leader = id;
  };
  return { cluster, disk, store, start, write, reached, lead };
}

it('an empty folder that had backups gets none, until its disk is mounted again', async () => {
  const { disk, store, start, write, reached } = await rememberingCluster();
  const writer = start(0);
  await write(20);
  await disk.rename('/backups', '/unmounted');
  await disk.makeDirectory('/backups');
  await write(30);
  expect(writer.status.problem).toContain('mount its disk');
  writer.stop();
  // Nor after a restart.
  const next = start(0);
  await write(30);
  expect(next.status.problem).toContain('mount its disk');
  expect(await disk.list('/backups')).toEqual([]);
  await disk.removeTree('/backups');
  await disk.rename('/unmounted', '/backups');
  await write(70);
  next.stop();
  expect(next.status.problem).toBeUndefined();
  expect(await reached()).toBeGreaterThan(store.revision - 10);
});

it('a member that takes over knows of backups that others have written', async () => {
  const { disk, start, write, lead } = await rememberingCluster();
  const writers = [start(1), start(0)].reverse();
  await write(3);
  await disk.rename('/backups', '/unmounted');
  lead(1);
  await write(20);
  expect(writers[1]?.status.problem).toContain('mount its disk');
  for (const writer of writers) writer.stop();
});

it('a member whose folder is not the one of the leader says so', async () => {
  const { cluster, disk, start } = await rememberingCluster();
  const warnings: string[] = [];
  const follower = (name: string, target: FolderTarget) => {
    const logger = { ...silentLogger, warn: (message: string) => warnings.push(`${name}: ${message}`) };
    return cluster.writer({ target, logger, memory: { disk, path: `/data/${name}` }, isResponsible: () => false });
  };
  const followers = [follower('shared', cluster.target), follower('apart', new FolderTarget(disk, '/local'))];
  const leader = start(0);
  for (const writer of followers) writer.start();
  await cluster.clock.advance(700 * second);
  for (const writer of [leader, ...followers]) writer.stop();
  expect(warnings).toEqual(['apart: the leader has not backed up the last few minutes']);
});

it('backups start over in a folder that was emptied if somebody allows it, and only once', async () => {
  const { disk, store, start, write, reached, cluster } = await rememberingCluster();
  const writer = start(0);
  await write(20);
  await disk.removeTree('/backups');
  await write(10);
  expect(writer.status.problem).toContain('create the file begin-anew');
  await cluster.target.put('begin-anew', new Uint8Array(0));
  await write(70);
  expect(await reached()).toBeGreaterThan(store.revision - 10);
  await disk.removeTree('/backups');
  await write(10);
  writer.stop();
  expect(writer.status.problem).toContain('create the file begin-anew');
});

describe('a bucket that was emptied', () => {
  it.each(['while a member writes', 'while none runs'])('gets new backups and is reported: %s', async (when) => {
    const { cluster, disk, store, write, reached } = await rememberingCluster();
    // Unlike a folder, it cannot be empty because a disk is not mounted.
    const target = Object.assign(new FolderTarget(disk, '/backups'), { mayBeUnmounted: false });
    const warnings: string[] = [];
    const logger = { ...silentLogger, warn: (message: string) => warnings.push(message) };
    const start = (): BackupWriter => {
      const writer = cluster.writer({ target, logger, memory: { disk, path: '/data/place' } });
      writer.start();
      return writer;
    };
    let writer = start();
    await write(20);
    expect(writer.status.restarts).toBe(0);
    if (when === 'while none runs') writer.stop();
    await disk.removeTree('/backups');
    if (when === 'while none runs') writer = start();
    await write(40);
    writer.stop();
    expect(warnings.at(-1)).toContain('had backups of this cluster and has none any more');
    expect(writer.status).toMatchObject({ restarts: 1, problem: undefined });
    expect(await reached()).toBeGreaterThan(store.revision - 10);
  });
});
