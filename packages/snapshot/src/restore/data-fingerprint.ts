import type { Leaf, OpeningScan, ReadTransaction } from '@quorate/bbolt';
import { assert, knob } from '@quorate/ports';
import { LeaseRecord } from '@quorate/protocol';
import { isTombstoneKey, mainOf, readCompactMarks, revisionKeyBytes } from '@quorate/protocol/conventions';
import { KeySet } from './key-set.ts';
import { PairHash } from './pair-hash.ts';
import { RecordKey } from './record-key.ts';

/** Bytes hashed between two pauses: a few milliseconds of work. */
const sliceBytes = knob('fingerprintSliceBytes', 512 * 1024, 1024);

const noBytes = new Uint8Array(0);

/** The data of a cluster that was founded without a restore. */
export const emptyFingerprint: string = fingerprintOf(undefined, { revision: 1, compacted: 0 }, new PairHash().hex());

/**
 * Summarises everything in a database that decides how a log entry is applied, as a short line for people to compare:
 * `revision=5,compacted=0,keys=…,leases=…,auth=…,alarms=…`. Two members of a cluster have the same fingerprint at the
 * same entry, whatever their page layout and however far they are with a compaction. Members of different releases
 * compare it, so the result must never change.
 *
 * `pause` is awaited between slices of the work.
 */
export async function dataFingerprint(transaction: ReadTransaction, pause: () => Promise<unknown>): Promise<string> {
  const scan = new FingerprintScan();
  scan.onStart(transaction);
  let bytes = 0;
  for await (const leaves of transaction.scan(scan.bucket, 'end')) {
    for (const leaf of leaves) {
      scan.onLeaf(leaf);
      if (leaf.count > 0) bytes += leaf.valueEnd(leaf.count - 1) - leaf.keyStart(0);
      if (bytes < sliceBytes.max) continue;
      bytes = 0;
      await pause();
    }
  }
  return scan.fingerprint(transaction);
}

/** Makes the fingerprint from the pages that `Database.open` reads anyway. */
export class FingerprintScan implements OpeningScan {
  readonly bucket = 'key';
  readonly isFromEnd = true;
  readonly #pairs = new PairHash();
  readonly #seen = new KeySet();
  readonly #key = new RecordKey();
  /** Of the records up to this revision, only those count that outlast a compaction. */
  #compacted: number;
  /** The highest revision of a record with content. */
  #newest = 0;

  /** `willBeCompacted`: whether all records are going to be marked as compacted before `fingerprint` is called. */
  constructor(willBeCompacted = false) {
    this.#compacted = willBeCompacted ? Number.POSITIVE_INFINITY : 0;
  }

  onStart(transaction: ReadTransaction): void {
    this.#compacted = Math.max(this.#compacted, compactedRevision(transaction));
  }

  onLeaf(leaf: Leaf): void {
    const { bytes } = leaf;
    for (let index = leaf.count - 1; index >= 0; index--) {
      const start = leaf.keyStart(index);
      const valueStart = leaf.valueStart(index);
      const end = leaf.valueEnd(index);
      // A restore that raises the revision leaves an empty record behind.
      if (end === valueStart) continue;
      // Nearly all records are puts, and a view of each one's name would take a good part of the time.
      const otherName = valueStart - start === revisionKeyBytes ? undefined : leaf.key(index);
      const main = otherName ? mainOf(otherName) : mainOf(bytes, start);
      if (main > this.#newest) this.#newest = main;
      if (main <= this.#compacted) {
        // A compaction keeps the newest record of each key, unless that is a deletion.
        const key = this.#key;
        key.read(bytes, valueStart, end);
        if (!this.#seen.add(key.bytes, key.start, key.end) || (otherName && isTombstoneKey(otherName))) continue;
      }
      this.#pairs.add(bytes, start, valueStart, end);
    }
  }

  /** The same as `dataFingerprint`. Since the scan, the bucket `key` may only have got empty records. Call it once. */
  fingerprint(transaction: ReadTransaction): string {
    const compacted = compactedRevision(transaction);
    assert(
      Math.min(compacted, this.#newest) === Math.min(this.#compacted, this.#newest),
      'the scan took the same records for compacted as the database does',
    );
    const cursor = transaction.bucket(this.bucket)?.cursor();
    const revision = Math.max(1, compacted, cursor?.last() ? mainOf(cursor.key) : 0);
    return fingerprintOf(transaction, { revision, compacted }, this.#pairs.hex());
  }
}

/** The revision in a fingerprint. */
export function revisionOfFingerprint(fingerprint: string): number {
  return Number(/^revision=(\d+)/.exec(fingerprint)?.[1]);
}

/** Ends the fingerprint of a restore that leaves it to the cluster to raise the revision by the clock. */
export const raiseSuffix = ',raise';

/** Whether the cluster that was restored with this fingerprint raises its revision before it first serves. */
export function awaitsRaise(fingerprint: string | undefined): boolean {
  return fingerprint?.endsWith(raiseSuffix) ?? false;
}

function compactedRevision(transaction: ReadTransaction): number {
  const { scheduled = 0, finished = 0 } = readCompactMarks(transaction);
  return Math.max(scheduled, finished);
}

function fingerprintOf(
  transaction: ReadTransaction | undefined,
  { revision, compacted }: { readonly revision: number; readonly compacted: number },
  keys: string,
): string {
  const digest = (buckets: readonly string[], start = '', relevant = (value: Uint8Array) => value) => {
    const hash = new PairHash();
    hash.addText(start);
    for (const name of buckets) {
      hash.addText(name);
      transaction?.bucket(name)?.forEach((key, value = noBytes) => {
        const pair = Buffer.concat([key, relevant(value)]);
        hash.add(pair, 0, key.length, pair.length);
      });
    }
    return hash.hex().slice(0, 8);
  };
  // The remaining time of a lease only matters to the leader, which revokes the lease through the log.
  const leases = digest(['lease'], '', (value) => Buffer.from(String(LeaseRecord.decode(value).ttl)));
  const auth = digest(['authUsers', 'authRoles'], authSettings(transaction));
  const data = `keys=${keys.slice(0, 16)},leases=${leases},auth=${auth},alarms=${digest(['alarm'])}`;
  return `revision=${revision},compacted=${compacted},${data}`;
}

/** A setting that is missing has its default. */
function authSettings(transaction: ReadTransaction | undefined): string {
  const isEnabled = transaction?.get('auth', Buffer.from('authEnabled'))?.[0] === 1;
  const revision = transaction?.get('auth', Buffer.from('authRevision'));
  return `${isEnabled} ${(revision?.length === 8 && Buffer.from(revision).readBigUInt64BE()) || 1}`;
}
