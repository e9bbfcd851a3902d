import type { Leaf } from '@quorate/bbolt';
import { crc32c } from '@quorate/crc32c';
import { knob } from '@quorate/ports';
import { mainOf, revisionKey, subOf } from '@quorate/protocol/conventions';
import { KvHasher } from '../hash/kv-hasher.ts';
import type { StoreState } from '../state/store-state.ts';
import type { KeptRevisions } from '../tree-index/kept-revisions.ts';

/**
 * A step stops after this many bytes, whatever the number of records, so that large values do not block the event loop.
 * They take about a millisecond. Each step also waits for a turn or two, so smaller ones make a busy member slow.
 */
const sweepStepBytes = knob('sweepStepBytes', 2 * 1024 * 1024, 200);

/**
 * Removing a record keeps the rest of its leaf in memory until a commit is durable. So a commit is due after this many
 * bytes of such leaves, and the sweep waits for the one before it, which also leaves the disk time for the log.
 */
const thinnedBytesMax = 8 * 1024 * 1024;

/**
 * One transaction thins out this share of the file, or at least this many bytes. The file may grow by as much, because
 * the pages that are freed meanwhile can be reused only after it.
 */
const transactionShare = 1 / 64;
const transactionBytesMin = 1024 * 1024;

/** It reads at most this many times as much. Each new one reads some leaves again. */
const readPerThinnedMax = 8;

/** If the cache has not kept all the leaves of a step, the rest are fetched this many at a time. */
const refetchedLeaves = 4;

/** The records of one leaf that are to be removed, and the sum of their CRCs. */
interface Superfluous {
  readonly keys: Uint8Array[];
  sum: number;
}

/**
 * Removes the records that a compaction does not keep, oldest first, and computes the compaction's hash along the way.
 * It reads the file ahead, past the cache. All records up to its revision must be committed.
 */
export class RecordSweep {
  readonly #state: StoreState;
  readonly #revision: number;
  readonly #kept: KeptRevisions;
  readonly #hasher: KvHasher;
  #batches = this.#scan();
  /** Leaves that have been read, the next one last, and the position in that one. */
  #leaves: Leaf[] = [];
  #index = 0;
  /** The revision of the last record visited. */
  #main = -1;
  #sub = 0;
  #isAtEnd = false;
  readonly #superfluous: Superfluous[] = [];
  /** The last leaf with such a record, and the bytes of all of them: so far, and at the last commit. */
  #thinned: Leaf | undefined;
  #thinnedBytes = 0;
  #committedBytes = 0;
  #committed: Promise<void> | undefined;
  #records = 0;
  #removed = 0;

  /** `kept` is the result of compacting the index to `revision`. */
  constructor(state: StoreState, revision: number, compactRevisionBefore: number, kept: KeptRevisions) {
    this.#state = state;
    this.#revision = revision;
    this.#kept = kept;
    const isKept = (main: number, sub: number) => kept.has(main, sub);
    this.#hasher = new KvHasher({
      compactRevision: compactRevisionBefore,
      revision,
      isKept: kept.size > 0 ? isKept : undefined,
    });
  }

  get hash(): number {
    return this.#hasher.hash;
  }

  /** Records visited so far. */
  get records(): number {
    return this.#records;
  }

  /** Records removed so far. */
  get removed(): number {
    return this.#removed;
  }

  /**
   * Visits up to `recordsMax` records, and resolves when `remove` need not wait for the disk. Resolves with true if
   * fewer were left: as in etcd, a full step is never the last. Visits none while `remove` has left some.
   */
  async step(recordsMax: number): Promise<boolean> {
    const { backend } = this.#state;
    if (this.#thinnedBytes - this.#committedBytes >= thinnedBytesMax) {
      await this.#committed;
      // A failure stops the member, and fails the compaction's last commit.
      this.#committed = backend.forceCommit().catch(() => {});
      this.#committedBytes = this.#thinnedBytes;
    }
    const hasRest = this.#superfluous.length > 0;
    const end = this.#records + (hasRest ? 0 : recordsMax);
    for (let bytes = 0; !this.#isAtEnd && this.#records < end && bytes < sweepStepBytes.max;) {
      const leaf = this.#leaves.at(-1);
      if (leaf === undefined) {
        const { done, value } = await this.#batches.next();
        if (done) this.#isAtEnd = true;
        else this.#leaves = value.toReversed();
      } else if (this.#index < leaf.count) {
        bytes += this.#visit(leaf, this.#index++);
      } else {
        this.#leaves.pop();
        this.#index = 0;
      }
    }
    if (backend.isSlow) {
      const next = hasRest ? this.#superfluous.slice(0, refetchedLeaves) : this.#superfluous;
      await backend.fetch('key', { keys: next.flatMap(({ keys }) => keys), leaves: 2 });
    }
    return this.#isAtEnd;
  }

  /**
   * Removes those of the visited records that are not kept. Stops after a read that had to wait for the disk, and
   * returns false if some are left.
   */
  remove(): boolean {
    const state = this.#state;
    const { slowReads } = state.backend;
    let count = 0;
    for (const { keys, sum } of this.#superfluous) {
      if (state.backend.slowReads > slowReads) break;
      state.backend.deleteRecords(keys);
      this.#removed += keys.length;
      state.recordSum = (state.recordSum - sum) | 0;
      count++;
    }
    this.#superfluous.splice(0, count);
    return this.#superfluous.length === 0;
  }

  /** Ends its transaction. A later step begins another one. */
  async release(): Promise<void> {
    await this.#batches.return();
    this.#batches = this.#scan();
    this.#leaves = [];
    this.#index = 0;
  }

  /** Returns the bytes that it has hashed. */
  #visit(leaf: Leaf, index: number): number {
    const key = leaf.key(index);
    const main = mainOf(key);
    const sub = subOf(key);
    this.#isAtEnd = main > this.#revision;
    // A transaction begins with a whole leaf, which may have records that the one before it read.
    if (this.#isAtEnd || main < this.#main || (main === this.#main && sub <= this.#sub)) return 0;
    const kv = leaf.value(index);
    this.#hasher.add(key, kv);
    if (!this.#kept.has(main, sub)) {
      if (leaf !== this.#thinned || this.#superfluous.length === 0) this.#superfluous.push({ keys: [], sum: 0 });
      const ofLeaf = this.#superfluous.at(-1) as Superfluous;
      // A copy, because the leaf's memory is reused.
      ofLeaf.keys.push(key.slice());
      ofLeaf.sum = (ofLeaf.sum + crc32c(kv, crc32c(key))) | 0;
      if (leaf !== this.#thinned) this.#thinnedBytes += leaf.bytes.length;
      this.#thinned = leaf;
    }
    this.#main = main;
    this.#sub = sub;
    this.#records++;
    return kv.length;
  }

  async *#scan(): AsyncGenerator<readonly Leaf[], void> {
    const { database } = this.#state.backend;
    const transactionBytesMax = Math.max(transactionBytesMin, database.sizeBytes() * transactionShare);
    for (let isCut = true; isCut;) {
      using transaction = database.beginRead();
      const [recordsBefore, thinnedBefore] = [this.#records, this.#thinnedBytes];
      let readBytes = 0;
      isCut = false;
      const from = revisionKey(Math.max(0, this.#main), this.#sub);
      for await (const leaves of transaction.scan('key', from, false, this)) {
        yield leaves;
        // Otherwise a single huge leaf would be read again and again.
        if (this.#records > recordsBefore) for (const leaf of leaves) readBytes += leaf.bytes.length;
        isCut = Math.max(this.#thinnedBytes - thinnedBefore, readBytes / readPerThinnedMax) >= transactionBytesMax;
        if (isCut) break;
      }
    }
  }
}
