import { isUtf8 } from 'node:buffer';
import type { ReadBucket } from '@quorate/bbolt';
import { keyText } from '@quorate/go-text';
import { AuthRole, AuthUser, LeaseRecord } from '@quorate/protocol';

const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString('hex');

/** For each bucket: what an entry is called, and the part of its value that must be the same on all members. */
const tables = {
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

export type Table = keyof typeof tables;
export const tableNames = Object.keys(tables) as Table[];

/** The rows of a table from a key on, up to `end` if there is one. */
export interface Span {
  readonly table: Table;
  readonly from: Uint8Array;
  readonly end?: Uint8Array | undefined;
}

/** Keys and values, as they are stored. */
export type Rows = readonly (readonly [Uint8Array, Uint8Array])[];

/** Copies rows without decoding them, so that it ends before etcd's next commit. `next` is the first one left out. */
export function readRows(
  database: { bucket(name: Table): ReadBucket | undefined },
  { table, from, end }: Span,
  rowsMax = Number.POSITIVE_INFINITY,
): { readonly rows: Rows; readonly next?: Uint8Array } {
  const rows: [Uint8Array, Uint8Array][] = [];
  const cursor = database.bucket(table)?.cursor();
  for (let isThere = cursor?.seek(from); cursor && isThere; isThere = cursor.next()) {
    const key = Buffer.from(cursor.key);
    if (end && Buffer.compare(key, end) >= 0) break;
    if (rows.length >= rowsMax) return { rows, next: key };
    rows.push([key, Buffer.from(cursor.value ?? key)]);
  }
  return { rows };
}

/** By names such as `user alice`. */
function described(table: Table, rows: Rows): ReadonlyMap<string, string> {
  const { noun, describe } = tables[table];
  const isText = table.startsWith('auth');
  // A record with a name that is not UTF-8 cannot be decoded.
  return new Map(
    rows.map(([key, value]) => [
      `${noun} ${isText ? keyText(key) : hex(key)}`,
      isText && !isUtf8(key) ? '' : describe(value),
    ]),
  );
}

/** One and a half of etcd's longest election timeout, in seconds. It raises shorter TTLs to that share of its own. */
const leastTtlMax = 75;

/** One number for all TTLs that etcd always raises, and one for all that it never does. */
export const shortTtlOf = (ttl: number) => Math.min(Math.max(ttl, 0), leastTtlMax);

/** Says what differs first; undefined if nothing does. `askedTtls` has the `shortTtlOf` each grant in the log. */
export function compareRows(table: Table, ofEtcd: Rows, own: Rows, askedTtls: ReadonlySet<number>): string | undefined {
  const [theirs, ours] = [described(table, ofEtcd), described(table, own)];
  const leastTtl = table === 'lease' ? Math.min(leastTtlMax, ...[...theirs.values()].map(Number)) : undefined;
  for (const [name, value] of theirs) {
    const own = ours.get(name);
    if (own === undefined) return `only etcd has the ${name}`;
    const isRaised = Number(value) === leastTtl && Number(own) < leastTtl;
    if (own !== value && !(isRaised && askedTtls.has(shortTtlOf(Number(own))))) return `the ${name} differs`;
  }
  const surplus = [...ours.keys()].find((name) => !theirs.has(name));
  return surplus && `only Quorate has the ${surplus}`;
}
