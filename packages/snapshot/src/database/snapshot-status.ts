import { Database, type ReadTransaction } from '@quorate/bbolt';
import { crc32c } from '@quorate/crc32c';
import { type Clock, type Disk, knob } from '@quorate/ports';
import { KeyValue } from '@quorate/protocol';
import { isTombstoneKey, mainOf } from '@quorate/protocol/conventions';
import { Turns } from '@quorate/scheduler';
import { SnapshotError } from '../snapshot-error.ts';
import type { Progress } from './save-snapshot.ts';

/** The output of `etcdutl snapshot status`. */
export interface SnapshotStatus {
  /** CRC-32C over the name, keys and values of every bucket. */
  readonly hash: number;
  /** The newest revision in the file; 0 if there is none. */
  readonly revision: number;
  /** Number of live keys at that revision, as shown by etcdutl 3.7. */
  readonly totalKey: number;
  /** Number of key-value pairs in all buckets, including old revisions. etcdutl 3.5 shows this as `totalKey`. */
  readonly totalPairs: number;
  /** Size of the database in bytes, up to its highest page. */
  readonly totalSize: number;
  /** The storage version in the file, such as `3.6.0`; empty before etcd 3.6. */
  readonly version: string;
}

export interface StatusOptions {
  /** Lets the work yield to the event loop from time to time. Without it, the work never yields. */
  readonly clock?: Clock;
  /**
   * Called during the summary that follows the integrity check, with the bytes of keys and values processed so far and
   * the size of the database.
   */
  readonly onProgress?: Progress;
}

/** Pairs between two looks at the clock, and between two reports of progress. */
const pairsPerLook = knob('statusPairsPerLook', 100, 1);
const pairsPerReport = 10_000;

/** Maximum number of problems reported for a damaged database. More would not help, and there could be millions. */
const problemsMax = 20;

/**
 * Checks the database in a snapshot file, or a copied `db`, as `bbolt check` does, and summarises it. Rejects with
 * `corrupt`.
 */
export async function databaseSnapshotStatus(
  disk: Disk,
  path: string,
  options: StatusOptions = {},
): Promise<SnapshotStatus> {
  const database = await Database.open({ disk, path, readOnly: true });
  try {
    await checkIntegrity(database, options);
    using transaction = database.beginRead();
    return await sumUp(transaction, options);
  } finally {
    await database.close();
  }
}

async function checkIntegrity(database: Database, { clock }: StatusOptions): Promise<void> {
  const problems: string[] = [];
  let count = 0;
  for await (const problem of database.check(clock === undefined ? {} : { clock })) {
    count++;
    if (problems.length < problemsMax) problems.push(problem);
  }
  if (count === 0) return;
  const message = `snapshot file integrity check failed. ${count} errors found.\n${problems.join('\n')}`;
  throw new SnapshotError('corrupt', message);
}

async function sumUp(transaction: ReadTransaction, { clock, onProgress }: StatusOptions): Promise<SnapshotStatus> {
  const pace = clock && new Turns(clock).pace();
  const totalSize = transaction.sizeBytes;
  const keys = new LiveKeys();
  let hash = 0;
  let totalPairs = 0;
  let doneBytes = 0;
  for (const name of transaction.bucketNames()) {
    hash = crc32c(name, hash);
    const isKeyBucket = Buffer.compare(name, keyBucket) === 0;
    const cursor = transaction.bucket(name)?.cursor();
    for (let found = cursor?.first(); cursor !== undefined && found; found = cursor.next()) {
      const { key, value = noBytes } = cursor;
      hash = crc32c(value, crc32c(key, hash));
      if (isKeyBucket) keys.see(key, value);
      doneBytes += key.length + value.length;
      if (++totalPairs % pairsPerReport === 0) onProgress?.(doneBytes, totalSize);
      if (totalPairs % pairsPerLook.max === 0 && pace?.isOver) await pace.pause();
    }
  }
  const version = new TextDecoder().decode(transaction.get('meta', new TextEncoder().encode('storageVersion')));
  return { hash, revision: keys.revision, totalKey: keys.count, totalPairs, totalSize, version };
}

const keyBucket = new TextEncoder().encode('key');
const noBytes = new Uint8Array(0);

/**
 * Counts live keys while reading the `key` bucket. It is ordered by revision, so a key's last record shows whether the
 * key is live. As in etcdutl, the empty record that a restore with an increased revision leaves behind counts as a key.
 */
class LiveKeys {
  revision = 0;
  readonly #live = new Set<string>();

  get count(): number {
    return this.#live.size;
  }

  see(key: Uint8Array, value: Uint8Array): void {
    this.revision = mainOf(key);
    const name = latin1(KeyValue.decode(value).key);
    if (isTombstoneKey(key)) this.#live.delete(name);
    else this.#live.add(name);
  }
}

/** Bytes as a string with one character per byte, so that different bytes always give different strings. */
function latin1({ buffer, byteOffset, length }: Uint8Array): string {
  return Buffer.from(buffer, byteOffset, length).toString('latin1');
}
