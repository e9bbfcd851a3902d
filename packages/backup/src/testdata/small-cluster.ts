import { zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { Database } from '@quorate/bbolt';
import { Backend, Store } from '@quorate/mvcc-store';
import { silentLogger } from '@quorate/ports';
import { CompactionRequest, DeleteRangeRequest, PutRequest } from '@quorate/protocol';
import { Sharing, allAtOnce, type Computation } from '@quorate/scheduler';
import { SeededRandom, SimulatedDisk, VirtualClock } from '@quorate/ports/simulated';
import type { EncryptionKey } from '../object/encryption-key.ts';
import type { PointQuery } from '../restore/found-point.ts';
import { restoreBackup } from '../restore/restore-backup.ts';
import { DatabaseSource } from '../source/database-source.ts';
import { FolderTarget } from '../target/folder-target.ts';
import { BackupWriter, type BackupWriterOptions } from '../writer/backup-writer.ts';

/** Zstandard without the thread pool, which a virtual clock does not wait for. */
export const compressionNow = {
  compress: async (block: Uint8Array) => zstdCompressSync(block),
  decompress: async (block: Uint8Array) => zstdDecompressSync(block),
};

export const clusterId = '00000000000000c1';

/** A store with its backups in a folder, under a virtual clock. */
export class SmallCluster {
  readonly clock = new VirtualClock();
  readonly random: SeededRandom;
  readonly disk = new SimulatedDisk();
  readonly target = new FolderTarget(this.disk, '/backups');
  readonly store: Store;
  readonly backend: Backend;

  private constructor(backend: Backend, store: Store, random: SeededRandom, clock: VirtualClock) {
    this.backend = backend;
    this.store = store;
    this.random = random;
    this.clock = clock;
  }

  static async create(seed = 1, processBytes = Number.POSITIVE_INFINITY): Promise<SmallCluster> {
    const clock = new VirtualClock();
    const sharing = new Sharing({ clock, processBytes });
    const backend = new Backend({ database: Database.inMemory(), clock, onFailure: (error) => Promise.reject(error) });
    const store = await Store.open({ backend, clock, sharing, compactionPauseMs: 1 });
    return new SmallCluster(backend, store, new SeededRandom(seed), clock);
  }

  writer(options: Partial<BackupWriterOptions> = {}): BackupWriter {
    const { clock, random, target, store } = this;
    const source = new DatabaseSource({ clusterId, store, clock });
    const compression = compressionNow;
    return new BackupWriter({
      source, target, clock, random, compression, logger: silentLogger, isResponsible: () => true,
      ...options,
    });
  }

  put(key: string, value: string): void {
    this.store.put(PutRequest.create({ key: Buffer.from(key), value: Buffer.from(value) }));
  }

  delete(key: string): void {
    allAtOnce(this.store.deleteRangeSliced(DeleteRangeRequest.create({ key: Buffer.from(key) })) as Computation<unknown>);
  }

  hash(): Promise<string> {
    return hashOf(this.store, this.clock);
  }

  compact(revision: number): void {
    this.store.compact(CompactionRequest.create({ revision }).revision);
  }
}

/** Restores a recovery point, and returns the hash of all its keys and the restored leases. */
export async function restored(cluster: SmallCluster, query: PointQuery, key?: EncryptionKey) {
  const { disk, target } = cluster;
  const dataDirectory = `/restored-${disk.operationCount}`;
  const { revision } = await restoreBackup({
    disk, target, key, dataDirectory, compression: compressionNow, bumpRevision: 0,
    ...query,
  });
  const database = await Database.open({ disk, path: `${dataDirectory}/member/snap/db` });
  const clock = new VirtualClock();
  const backend = new Backend({ database, clock, onFailure: () => {} });
  const store = await Store.open({ backend, clock, compactionPauseMs: 1 });
  await clock.advance(3_600_000);
  const hashed = hashOf(store, clock);
  await clock.runTurns();
  const leases: string[] = [];
  backend.bucket('lease').forEach((id) => {
    leases.push(Buffer.from(id).toString('latin1'));
  });
  const result = { revision, hash: await hashed, leases };
  await store.close();
  await backend.close();
  await database.close();
  return result;
}

export async function hashOf(store: Store, clock: VirtualClock): Promise<string> {
  const hashing = store.hashKv(0);
  await clock.runTurns();
  const { hash, compactRevision, revision } = await hashing;
  return `${hash} at ${revision} from ${compactRevision}`;
}
