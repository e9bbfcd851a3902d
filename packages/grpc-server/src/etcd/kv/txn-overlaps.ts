import { knob } from '@quorate/ports';
import { type DeleteRangeRequest, isOpenEnd, type RequestOp } from '@quorate/protocol';
import { allAtOnce, type Computation } from '@quorate/scheduler';
import { etcdError } from '../etcd-errors.ts';
import { KeyRanges } from './key-ranges.ts';

/** The keys that a branch puts, and the ranges it deletes. */
interface Writes {
  readonly puts: Set<string>;
  readonly deletes: KeyRanges;
}

/** etcd's rules, or strict ones with the nested transactions taken from the first or from the last. */
type Pass = 'etcd' | 'forward' | 'backward';

/** Greater than every key, because keys have one character per byte. */
const beyondAllKeys = '\u0100';

/** Keys and ranges that are handled in one slice. They take about a millisecond. */
const sliceWrites = knob('overlapSliceWrites', 4_000, 1);

const none: ReadonlySet<string> = new Set();

/** Transactions with more operations than this are rare, and always compare keys. */
const hashedMax = 256;

/** Keys that belong together usually differ near their end. */
const hashedBytesMax = 24;

/** Hashes of keys, in the first free slot from the one that a hash points to. 0 means free. */
const hashes = new Int32Array(4 * hashedMax);

/**
 * Throws etcd's error if a branch of a transaction writes a key twice: two puts, or a put and a delete that covers it.
 * Only one branch of a nested transaction runs, so both may put the same key. Deletes may overlap.
 *
 * Follows etcd's order. The deletes of a level are collected first. Then come the nested transactions in turn, with
 * each one's puts checked against everything collected so far, and last the puts of the level itself. A nested put
 * followed by a nested delete therefore passes. So does every delete to the end of the key space (`range_end` of one
 * zero byte), because etcd treats that range as empty here.
 *
 * If `isStrict` returns true, neither passes. That protects members that run etcd: they can lose such a key in a
 * compaction (etcd#22376), and crash if the put keeps the value or lease of a key that was just deleted.
 */
export function checkOverlaps(operations: readonly RequestOp[], isStrict?: () => boolean): void {
  if (mayOverlap(operations)) allAtOnce(checkOverlapsInSlices(operations, isStrict));
}

/** The same in slices. Each level of a nested transaction handles all writes below it again. */
export function* checkOverlapsInSlices(operations: readonly RequestOp[], isStrict?: () => boolean): Computation<void> {
  const passes: readonly Pass[] = isStrict?.() ? ['forward', 'backward'] : ['etcd'];
  for (const pass of passes) yield* writesOf(operations, pass, { writes: 0 });
}

function mayOverlap(operations: readonly RequestOp[]): boolean {
  // One write cannot overlap itself, and most transactions have just one.
  if (operations.length < 2 && operations[0]?.request?.case !== 'requestTxn') return false;
  return !haveDifferentHashes(operations);
}

/** Whether all operations are puts of keys with different hashes. A fast check for bulk loads. */
function haveDifferentHashes(operations: readonly RequestOp[]): boolean {
  if (operations.length > hashedMax) return false;
  hashes.fill(0);
  for (const { request } of operations) {
    if (request?.case !== 'requestPut') return false;
    const hash = hashOf(request.value.key);
    let slot = hash & (hashes.length - 1);
    for (; hashes[slot] !== 0; slot = (slot + 1) & (hashes.length - 1)) {
      if (hashes[slot] === hash) return false;
    }
    hashes[slot] = hash;
  }
  return true;
}

/** FNV-1a of a key's last bytes, but never 0. */
function hashOf(key: Uint8Array): number {
  let hash = 0x811c9dc5 ^ key.length;
  for (let index = Math.max(0, key.length - hashedBytesMax); index < key.length; index++) {
    hash = Math.imul(hash ^ (key[index] as number), 0x01000193);
  }
  return hash | 0 || 1;
}

/** `slice` counts the work since the last pause. */
function* writesOf(operations: readonly RequestOp[], pass: Pass, slice: { writes: number }): Computation<Writes> {
  const writes: Writes = { puts: new Set(), deletes: new KeyRanges() };
  for (const { request } of operations) {
    if (request?.case === 'requestDeleteRange') addDelete(writes, request.value, pass);
  }
  for (const { request } of pass === 'backward' ? operations.toReversed() : operations) {
    if (request?.case !== 'requestTxn') continue;
    const success = yield* writesOf(request.value.success, pass, slice);
    const failure = yield* writesOf(request.value.failure, pass, slice);
    addNested(writes, success, failure);
    // The ranges are sorted again for the next put.
    slice.writes += 1 + success.puts.size + failure.puts.size + writes.deletes.size;
    if (slice.writes < sliceWrites.max) continue;
    yield;
    slice.writes = 0;
  }
  for (const { request } of operations) {
    if (request?.case === 'requestPut') addPut(writes, text(request.value.key), none);
  }
  return writes;
}

function addDelete(writes: Writes, { key, rangeEnd }: DeleteRangeRequest, pass: Pass): void {
  const start = text(key);
  const end = pass !== 'etcd' && isOpenEnd(rangeEnd) ? beyondAllKeys : text(rangeEnd);
  writes.deletes.add(start, rangeEnd.length === 0 ? `${start}\0` : end);
}

function addNested(writes: Writes, success: Writes, failure: Writes): void {
  for (const key of success.puts) addPut(writes, key, none);
  for (const key of failure.puts) addPut(writes, key, success.puts);
  writes.deletes.addAll(success.deletes);
  writes.deletes.addAll(failure.deletes);
}

/** `alternatives` are the puts of the other branch, which cannot run together with the branch of `key`. */
function addPut(writes: Writes, key: string, alternatives: ReadonlySet<string>): void {
  if (writes.puts.has(key) && !alternatives.has(key)) throw etcdError('duplicate-key');
  if (writes.deletes.covers(key)) throw etcdError('duplicate-key');
  writes.puts.add(key);
}

function text(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1');
}
