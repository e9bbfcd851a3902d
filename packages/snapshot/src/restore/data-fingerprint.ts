import { createHash, type Hash } from 'node:crypto';
import type { ReadTransaction } from '@quorate/bbolt';
import { crc32c } from '@quorate/crc32c';
import { knob } from '@quorate/ports';
import { KeyValue, LeaseRecord } from '@quorate/protocol';
import { isTombstoneKey, mainOf, readCompactMarks } from '@quorate/protocol/conventions';

/** Bytes hashed between two pauses: a few milliseconds of work. */
const sliceBytes = knob('fingerprintSliceBytes', 512 * 1024, 1024);

/** A `Set` holds only 2^24 values, so the keys are spread over several. */
const keySets = 16;

const noBytes = new Uint8Array(0);

/** The data of a cluster that was founded without a restore. */
export const emptyFingerprint: string = fingerprintOf(undefined, { revision: 1, compacted: 0 }, createHash('sha256'));

/**
 * Summarises everything in a database that decides how a log entry is applied, as a short line for people to compare:
 * `revision=5,compacted=0,keys=…,leases=…,auth=…,alarms=…`. Two members of a cluster have the same fingerprint at the
 * same entry, whatever their page layout and however far they are with a compaction. Members of different releases
 * compare it, so the result must never change.
 *
 * `pause` is awaited between slices of the work.
 */
export async function dataFingerprint(transaction: ReadTransaction, pause: () => Promise<unknown>): Promise<string> {
  const { scheduled = 0, finished = 0 } = readCompactMarks(transaction);
  const compacted = Math.max(scheduled, finished);
  const cursor = transaction.bucket('key')?.cursor();
  const revision = Math.max(1, compacted, cursor?.last() ? mainOf(cursor.key) : 0);
  const keys = createHash('sha256');
  const survivors = new Survivors();
  let bytes = 0;
  for await (const leaves of transaction.scan('key', 'end')) {
    for (const leaf of leaves) {
      for (let index = leaf.count - 1; index >= 0; index--) {
        const [key, value] = [leaf.key(index), leaf.value(index)];
        // A restore that raises the revision leaves an empty record behind.
        if (value.length > 0 && (mainOf(key) > compacted || survivors.includes(key, value))) addPair(keys, key, value);
        bytes += key.length + value.length;
        if (bytes < sliceBytes.max) continue;
        bytes = 0;
        await pause();
      }
    }
  }
  return fingerprintOf(transaction, { revision, compacted }, keys);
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

/** Decides which records outlast a compaction. It must be asked about them from the newest to the oldest. */
class Survivors {
  readonly #seen = Array.from({ length: keySets }, () => new Set<string>());

  includes(recordKey: Uint8Array, record: Uint8Array): boolean {
    const { key } = KeyValue.decode(record);
    const seen = this.#seen[crc32c(key) % keySets] as Set<string>;
    const { size } = seen;
    seen.add(Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1'));
    return seen.size > size && !isTombstoneKey(recordKey);
  }
}

function fingerprintOf(
  transaction: ReadTransaction | undefined,
  { revision, compacted }: { readonly revision: number; readonly compacted: number },
  keys: Hash,
): string {
  const digest = (buckets: readonly string[], start = '', relevant = (value: Uint8Array) => value) => {
    const hash = createHash('sha256').update(start);
    for (const name of buckets) {
      hash.update(name);
      transaction?.bucket(name)?.forEach((key, value = noBytes) => {
        addPair(hash, key, relevant(value));
      });
    }
    return hash.digest('hex').slice(0, 8);
  };
  // The remaining time of a lease only matters to the leader, which revokes the lease through the log.
  const leases = digest(['lease'], '', (value) => Buffer.from(String(LeaseRecord.decode(value).ttl)));
  const auth = digest(['authUsers', 'authRoles'], authSettings(transaction));
  const data = `keys=${keys.digest('hex').slice(0, 16)},leases=${leases},auth=${auth},alarms=${digest(['alarm'])}`;
  return `revision=${revision},compacted=${compacted},${data}`;
}

/** A setting that is missing has its default. */
function authSettings(transaction: ReadTransaction | undefined): string {
  const isEnabled = transaction?.get('auth', Buffer.from('authEnabled'))?.[0] === 1;
  const revision = transaction?.get('auth', Buffer.from('authRevision'));
  return `${isEnabled} ${(revision?.length === 8 && Buffer.from(revision).readBigUInt64BE()) || 1}`;
}

function addPair(hash: Hash, key: Uint8Array, value: Uint8Array): void {
  const head = Buffer.allocUnsafe(8 + key.length);
  head.writeUInt32BE(key.length, 0);
  head.writeUInt32BE(value.length, 4);
  head.set(key, 8);
  hash.update(head).update(value);
}
