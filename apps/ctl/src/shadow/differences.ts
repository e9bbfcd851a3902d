import { isUtf8 } from 'node:buffer';
import type { Cursor, ReadBucket, ReadTransaction } from '@quorate/bbolt';
import type { Backend } from '@quorate/mvcc-store';
import { keyText } from '@quorate/ports/internal';
import { AuthRole, AuthUser, isTombstoneKey, KeyValue, LeaseRecord, mainOf } from '@quorate/protocol';

/** Where etcd and Quorate differ. It never contains a value. */
export type Difference = { readonly what: string; readonly revision: number; readonly key?: string };

/** Bytes of records that are compared in one reading, so that it usually ends before etcd's next commit. */
const readingBytesMax = 2 * 1024 ** 2;

/**
 * Compares the stored versions of keys, byte for byte, from a record's key up to a revision. Returns the first
 * difference, the record to continue with, or undefined at the end. Releases of etcd differ in which deletions they
 * keep up to `compacted`, and no hash includes those.
 */
export function compareRecords(
  etcd: ReadTransaction,
  own: Backend,
  { from, to, compacted }: { readonly from: Uint8Array; readonly to: number; readonly compacted: number },
): Difference | Uint8Array | undefined {
  const [theirs, ours] = [(etcd.bucket('key') as ReadBucket).cursor(), own.bucket('key').cursor()];
  const keyAt = (cursor: Cursor, isThere: boolean) => {
    for (let isMore = isThere; isMore && mainOf(cursor.key) <= to; isMore = cursor.next()) {
      const { key } = cursor;
      if (!isTombstoneKey(key) || mainOf(key) > compacted) return key;
    }
    return undefined;
  };
  let [a, b] = [keyAt(theirs, theirs.seek(from)), keyAt(ours, ours.seek(from))];
  for (let bytes = 0; a || b; [a, b] = [keyAt(theirs, theirs.next()), keyAt(ours, ours.next())]) {
    const order = a && b ? Buffer.compare(a, b) : a ? -1 : 1;
    const { key, value = key } = order <= 0 ? theirs : ours;
    if (order !== 0 || Buffer.compare(value, ours.value as Uint8Array) !== 0) {
      const what =
        order === 0
          ? 'etcd and Quorate stored different changes'
          : `only ${order < 0 ? 'etcd' : 'Quorate'} has a change`;
      return { what, revision: mainOf(key), key: keyText(KeyValue.decode(value).key) };
    }
    if (bytes > readingBytesMax) return Uint8Array.from(key);
    bytes += key.length + value.length;
  }
  return undefined;
}

const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString('hex');

/** For each bucket: what an entry is called, and the part of its value that must be the same on all members. */
const buckets = {
  lease: { noun: 'lease', describe: (value) => String(LeaseRecord.decode(value).ttl) },
  authUsers: {
    noun: 'user',
    describe(value) {
      const { password, roles, options } = AuthUser.decode(value);
      return JSON.stringify([hex(password), roles.toSorted(), options?.noPassword ?? false]);
    },
  },
  authRoles: {
    noun: 'role',
    describe: (value) =>
      AuthRole.decode(value)
        .keyPermission.map(({ permType, key, rangeEnd }) => `${permType} ${hex(key)} ${hex(rangeEnd)}`)
        .sort()
        .join(),
  },
  auth: { noun: 'setting', describe: hex },
  alarm: { noun: 'alarm', describe: hex },
} satisfies Record<string, { noun: string; describe(value: Uint8Array): string }>;

/** Leases, users, roles and alarms, by names such as `user alice`. */
export type Tables = ReadonlyMap<string, string>;

export function readTables(database: { bucket(name: keyof typeof buckets): ReadBucket | undefined }): Tables {
  const tables = new Map<string, string>();
  for (const name of Object.keys(buckets) as (keyof typeof buckets)[]) {
    const { noun, describe } = buckets[name];
    database.bucket(name)?.forEach((key, value = key) => {
      const isText = name.startsWith('auth');
      // A record with such a name cannot be decoded.
      tables.set(`${noun} ${isText ? keyText(key) : hex(key)}`, isText && !isUtf8(key) ? '' : describe(value));
    });
  }
  return tables;
}

/** One and a half of etcd's longest election timeout, in seconds. It raises shorter TTLs to that share of its own. */
const leastTtlMax = 75;

/** One number for all TTLs that etcd always raises, and one for all that it never does. */
export const shortTtlOf = (ttl: number) => Math.min(Math.max(ttl, 0), leastTtlMax);

/** Says what differs first; undefined if nothing does. `askedTtls` has the `shortTtlOf` each grant in the log. */
export function compareTables(theirs: Tables, ours: Tables, askedTtls: ReadonlySet<number>): string | undefined {
  let leastTtl = leastTtlMax;
  for (const [name, ttl] of theirs) if (name.startsWith('lease ')) leastTtl = Math.min(leastTtl, Number(ttl));
  for (const [name, value] of theirs) {
    const own = ours.get(name);
    if (own === undefined) return `only etcd has the ${name}`;
    const isRaised = name.startsWith('lease ') && Number(value) === leastTtl && Number(own) < leastTtl;
    if (own !== value && !(isRaised && askedTtls.has(shortTtlOf(Number(own))))) return `the ${name} differs`;
  }
  const surplus = [...ours.keys()].find((name) => !theirs.has(name));
  return surplus && `only Quorate has the ${surplus}`;
}
