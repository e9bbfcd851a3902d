import type { Database } from '@quorate/bbolt';
import { isTombstoneKey, mainOf } from '@quorate/protocol/conventions';
import { KeyValue } from '@quorate/protocol';
import type { PointQuery } from '../../restore/found-point.ts';

/** The key file of the encrypted recording. */
export const keyFile: Uint8Array = Buffer.from('2a'.repeat(32));

/** What `FORMAT.json` says about `FORMAT-plain.br` and `FORMAT-encrypted.br`, which have the same changes. */
export interface StoredBackup {
  readonly commit: string;
  /** The wall clock when the recording ended. */
  readonly endMs: number;
  /** What that commit itself restored. */
  readonly restores: readonly { readonly query: PointQuery; readonly revision: number; readonly content: string }[];
}

/** The live keys, users, roles and leases of a database, and how far it is compacted. */
export function contentOf(database: Database): string {
  using transaction = database.beginRead();
  const lines = new Map<string, string>();
  transaction.bucket('key')?.forEach((record, kv = new Uint8Array(0)) => {
    const { key, value, version, createRevision, modRevision, lease } = KeyValue.decode(kv);
    const name = `${Buffer.from(key)}`;
    if (isTombstoneKey(record) || kv.length === 0) lines.delete(name);
    else lines.set(name, `${name}=${Buffer.from(value)}@${version}/${createRevision}/${modRevision}/${lease}`);
  });
  const state: string[] = [];
  for (const bucket of ['auth', 'authRoles', 'authUsers', 'lease']) {
    transaction.bucket(bucket)?.forEach((key, value = new Uint8Array(0)) => {
      const name = bucket === 'lease' ? Buffer.from(key).readBigInt64BE() : Buffer.from(key);
      state.push(`${bucket}/${name}=${Buffer.from(value).toString('base64')}`);
    });
  }
  const compaction = transaction.get('meta', Buffer.from('scheduledCompactRev'));
  return [...[...lines.values()].sort(), ...state, `compacted=${compaction ? mainOf(compaction) : 0}`].join(' ');
}
