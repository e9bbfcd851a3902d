import { createHash } from 'node:crypto';
import { type RestoreBackupOptions, type RestoredBackup, restoreBackup } from '@quorate/backup';
import { Database } from '@quorate/bbolt';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { KeyValue } from '@quorate/protocol';
import { isTombstoneKey, mainOf } from '@quorate/protocol/conventions';
import { textOf } from '../model/key-model.ts';
import type { AgreedHistory } from './agreed-history.ts';

/** The buckets with users, roles and leases. */
export const stateBuckets = ['auth', 'authRoles', 'authUsers', 'lease'] as const;

/** A member's data directory, restored from a backup. */
export interface RestoredContent extends RestoredBackup {
  readonly disk: SimulatedDisk;
  /** The live keys as `keyLine` writes them, and users, roles and leases as `stateLine` does. Both are sorted. */
  readonly keys: readonly string[];
  readonly state: readonly string[];
  /** The leases that keys are attached to and that do not exist. */
  readonly missingLeases: readonly bigint[];
  /** The revision that the member starts with, and the one up to which its history is compacted. */
  readonly startRevision: number;
  readonly compactRevision: number;
  /** Covers all of the above, and the history. */
  readonly digest: string;
}

type KeyFacts = Pick<KeyValue, 'version' | 'createRevision' | 'modRevision' | 'lease'>;

export function keyLine(key: string, value: string, { version, createRevision, modRevision, lease }: KeyFacts): string {
  return `${key}=${value}@${version}/${createRevision}/${modRevision}/${lease}`;
}

/** The keys that exist at a revision. */
export function keyLinesAt(history: AgreedHistory, revision: number): string[] {
  return history.keys().flatMap((key) => {
    const change = history.keyAt(key, revision);
    return change === undefined ? [] : [keyLine(key, change.value, change)];
  });
}

export function stateLine(bucket: string, key: Uint8Array, value: Uint8Array = new Uint8Array(0)): string {
  return `${bucket}/${Buffer.from(key).toString('hex')}=${Buffer.from(value).toString('hex')}`;
}

/** The revision that an object reaches if it is a segment; otherwise 0. */
export function endRevisionOf(name: string): number {
  return Number(/\/segments\/\d+-\d+-(\d+)-/.exec(name)?.[1] ?? 0);
}

/** Nothing reads the log of a restored member here, and filling it with zeros would take much of a restore's time. */
class DiskWithoutLog extends SimulatedDisk {
  override async open(...words: Parameters<SimulatedDisk['open']>): ReturnType<SimulatedDisk['open']> {
    const file = await super.open(...words);
    if (words[0].includes('/member/wal')) file.write = file.writeDurably = async () => {};
    return file;
  }
}

/** Restores a member, and reads its database without the code of the store. No virtual time passes. */
export async function restoreContent(options: Omit<RestoreBackupOptions, 'disk'>): Promise<RestoredContent> {
  const disk = new DiskWithoutLog();
  const restored = await restoreBackup({ bumpRevision: 0, ...options, disk });
  const database = await Database.open({ disk, path: `${restored.snapDirectory}/db`, readOnly: true });
  const content = contentOf(database);
  await database.close();
  return { ...restored, ...content, disk };
}

/** Reads a database without the code of the store. */
export function contentOf(database: Database) {
  using transaction = database.beginRead();
  const hash = createHash('sha256');
  const live = new Map<string, KeyValue>();
  let startRevision = 1;
  transaction.bucket('key')?.forEach((record, value = new Uint8Array(0)) => {
    hash.update(record).update(value);
    startRevision = mainOf(record);
    const kv = KeyValue.decode(value);
    if (isTombstoneKey(record)) live.delete(textOf(kv.key));
    else if (value.length > 0) live.set(textOf(kv.key), kv);
  });
  const state: string[] = [];
  for (const bucket of stateBuckets) {
    transaction.bucket(bucket)?.forEach((key, value) => void state.push(stateLine(bucket, key, value)));
  }
  const compaction = transaction.get('meta', Buffer.from('scheduledCompactRev'));
  const compactRevision = compaction === undefined ? 0 : mainOf(compaction);
  const leases = new Set([...live.values()].map(({ lease }) => lease));
  return {
    keys: [...live].map(([key, kv]) => keyLine(key, `${Buffer.from(kv.value)}`, kv)).sort(),
    state: state.sort(),
    missingLeases: [...leases].filter((id) => id !== 0n && transaction.get('lease', leaseKey(id)) === undefined),
    startRevision,
    compactRevision,
    digest: hash.update(`${state.join()} ${compactRevision}`).digest('hex'),
  };
}

export function leaseKey(id: bigint): Uint8Array {
  const key = Buffer.alloc(8);
  key.writeBigInt64BE(id);
  return key;
}

/** What one list of lines lacks and has too much; undefined if they are equal. */
export function differenceOf(expected: readonly string[], found: readonly string[]): string | undefined {
  const [expectedLines, foundLines] = [new Set(expected), new Set(found)];
  const lacking = expected.filter((line) => !foundLines.has(line));
  const extra = found.filter((line) => !expectedLines.has(line));
  return lacking.length + extra.length === 0 ? undefined : `lacks [${lacking.join(' ')}] and has [${extra.join(' ')}]`;
}
