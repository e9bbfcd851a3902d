import type { SemanticVersion } from './etcd-version.ts';

interface UnsafeWriteRow {
  /** The words of docs/coming-from-etcd.md. */
  readonly write: string;
  /** By minor version of etcd 3, the first patch release through which it is safe. Others were never affected. */
  readonly safeFrom: Readonly<Record<number, number>>;
  /** Whether the cause is a check of permissions or alarms that etcd leaves out. */
  readonly isUnchecked?: boolean;
}

const never = Number.POSITIVE_INFINITY;

const rows = {
  'forbidden-in-transaction': {
    write: "a transaction that its user may not make because of a nested operation, or a put's `prev_kv` or lease",
    safeFrom: { 5: 30, 6: 12 },
    isUnchecked: true,
  },
  'nested-put-without-space': {
    write: 'a put in a nested transaction under `NOSPACE`',
    safeFrom: { 5: 33, 6: 14, 7: 1 },
    isUnchecked: true,
  },
  'forbidden-deletion-without-space': {
    write: 'a deletion that its user may not make, under `NOSPACE`',
    safeFrom: { 5: 36 },
    isUnchecked: true,
  },
  'two-alarms': { write: 'any write, once `NOSPACE` and `CORRUPT` have been raised together', safeFrom: { 5: never } },
  'failing-range': {
    write: 'a transaction that writes, with a range that is compacted, in the future or forbidden',
    safeFrom: { 5: never, 6: never },
  },
  'put-and-delete': {
    write: 'a transaction that puts a key and deletes it too',
    safeFrom: { 5: never, 6: never, 7: never },
  },
  'surplus-learner': {
    write: 'a learner beyond `--max-learners`, while etcd lists another learner as a voter',
    // Which release of 3.6 has ended this is not known.
    safeFrom: { 5: 31, 6: never },
  },
  'name-not-utf8': { write: 'a user or role whose name is not UTF-8', safeFrom: { 5: never, 6: never } },
  'v2-write': { write: 'a write to the v2 API', safeFrom: { 5: never } },
} satisfies Record<string, UnsafeWriteRow>;

export type UnsafeWrite = keyof typeof rows;

/** The writes that can make members differ if they are sent through an etcd member of a mixed cluster. */
export const unsafeWrites: Readonly<Record<UnsafeWrite, UnsafeWriteRow>> = rows;

export function isUnsafeThrough(write: UnsafeWrite, { minor, patch }: SemanticVersion): boolean {
  return patch < (unsafeWrites[write].safeFrom[minor] ?? 0);
}

/** The first patch release of a minor version that checks an entry's permissions and alarms in full; 0 if all do. */
export function fullChecksIn(minor: number): number {
  return Math.max(...Object.values(unsafeWrites).map((row) => (row.isUnchecked && row.safeFrom[minor]) || 0));
}
