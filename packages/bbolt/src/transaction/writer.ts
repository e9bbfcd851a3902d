import { assert, knob } from '@quorate/ports';
import type { BucketName, WriteBucket } from '../api/bucket.ts';
import type { CommitMeasures } from '../api/options.ts';
import type { WriteTransaction } from '../api/transaction.ts';
import { DatabaseError } from '../database-error.ts';
import type { Meta } from '../format/meta.ts';
import { trailerBytes } from '../format/page-trailer.ts';
import type { FreedPage } from '../pages/free-pages.ts';
import { Page } from '../pages/page.ts';
import type { PageStore } from '../storage/page-store.ts';
import { encodeNode } from '../tree/encode-node.ts';
import { Node } from '../tree/node.ts';
import { topRoot } from '../tree/tree.ts';
import { WritableTree, type WritableTreeContext } from '../tree/writable-tree.ts';
import { addChecksums } from './add-checksums.ts';
import { bucketNamesIn } from './bucket-view.ts';
import { WritableBucket } from './writable-bucket.ts';

/**
 * Full pages that wait for the commit to give them a place, which takes it a few milliseconds. Further ones get theirs
 * as they are filled. That wastes a page if one of them changes again, so usual transactions stay below this number.
 */
const unplacedPages = knob('unplacedPages', 2_048, 1);

/** The write transaction. Collects changes in the root bucket and commits them to the store. */
export class Writer implements WriteTransaction {
  #store: PageStore;
  readonly #commitsInFlightMax: number;
  readonly #onEnd: (pagesWritten: number) => void;
  readonly #measures: CommitMeasures | undefined;
  #base: Meta;
  readonly #freed: FreedPage[] = [];
  readonly #context: WritableTreeContext;
  /** The bucket of buckets. */
  readonly root: WritableBucket;
  readonly #pages: Page[] = [];
  #highWater: number;
  #fullPages = 0;
  #isWiping = false;
  #changes = 0;
  #changedBytes = 0;

  constructor(
    store: PageStore,
    commitsInFlightMax: number,
    onEnd: (pagesWritten: number) => void,
    measures?: CommitMeasures,
  ) {
    store.reclaim();
    this.#measures = measures;
    this.#store = store;
    this.#commitsInFlightMax = commitsInFlightMax;
    this.#onEnd = onEnd;
    this.#base = store.latest;
    this.#highWater = this.#base.highWater;
    this.#context = {
      pages: store.cache,
      pageSize: store.pageSize,
      isOpen: true,
      freed: this.#freed,
      encode: (node) => {
        const page = this.#encode(node);
        page.sealAhead();
        return page;
      },
      placeAhead: (page) => {
        this.#fullPages += page.span;
        if (this.#fullPages <= unplacedPages.max) return false;
        this.#writeNode(page);
        return true;
      },
    };
    this.root = new WritableBucket(
      new WritableTree(this.#context, topRoot(this.#base)),
      this.#base.rootSequence,
      (bytes) => {
        this.#changes++;
        this.#changedBytes += bytes;
      },
    );
  }

  get transactionId(): number {
    return this.#base.transactionId + 1;
  }

  get changes(): number {
    return this.#changes;
  }

  /** Total size of the keys and values put, in bytes. */
  get changedBytes(): number {
    return this.#changedBytes;
  }

  /** The ids of the pages that this transaction has taken so far. No commit has them yet, but they are not free. */
  *takenIds(): Generator<number, void> {
    for (const { id, span } of this.#pages) for (let page = 0; page < span; page++) yield id + page;
  }

  /** Moves the transaction, which must have no changes, to the latest commit of another store. */
  rebase(store: PageStore): void {
    assert(this.#changes === 0, 'only a transaction without changes moves');
    this.#store = store;
    this.#base = store.latest;
    this.#highWater = this.#base.highWater;
    this.#context.pages = store.cache;
    this.#freed.length = 0;
    this.root.rebase(topRoot(this.#base), this.#base.rootSequence);
  }

  /** Has the commit overwrite every free page, since they still hold what was deleted. They are then free again. */
  wipeFreePages(): void {
    this.#isWiping = true;
    while (this.#store.free.freeCount > 0) {
      const { id, span } = this.#writeNode(new Node(true));
      this.#freed.push({ id, span, writtenBy: this.transactionId });
    }
    this.root.touch();
  }

  bucket(name: BucketName): WriteBucket | undefined {
    return this.root.bucket(name);
  }

  createBucketIfMissing(name: BucketName): WriteBucket {
    return this.root.createBucketIfMissing(name);
  }

  deleteBucket(name: BucketName): boolean {
    return this.root.deleteBucket(name);
  }

  get(bucket: BucketName, key: Uint8Array): Uint8Array | undefined {
    return this.root.bucket(bucket)?.get(key);
  }

  bucketNames(): Uint8Array[] {
    return bucketNamesIn(this.root);
  }

  commit(): Promise<void> {
    this.root.tree.requireOpen();
    const { commits } = this.#store;
    if (commits.failure !== undefined) {
      return Promise.reject(commits.failure);
    }
    if (!this.root.isChanged) {
      this.#end();
      return this.#store.flushed();
    }
    if (commits.inFlight >= this.#commitsInFlightMax) {
      throw new DatabaseError(
        'commit-queue-full',
        `${commits.inFlight} commits are waiting for the disk: await commitCapacity() before the next commit`,
      );
    }
    const startedMs = this.#nowMs();
    // Checksums need new branches, which would grow a file that has no free page left.
    if (this.#store.knownChecksums && !this.#isWiping) addChecksums(this.root, this.#store.knownChecksums);
    this.root.settle();
    const settledMs = this.#nowMs();
    const { rootId, rootChecksum } = this.root.write((node) => this.#writeNode(node));
    this.#freeWrittenFreelist();
    const meta: Meta = {
      ...this.#base,
      root: rootId,
      rootChecksum,
      freelist: undefined,
      highWater: this.#highWater,
      transactionId: this.transactionId,
    };
    this.#store.cache.highWater = this.#highWater;
    const durable = this.#store.accept(meta, this.#pages, this.#freed);
    this.#measure(startedMs, settledMs, durable);
    this.#end();
    return durable;
  }

  #nowMs(): number {
    return this.#measures?.clock.monotonicMs() ?? 0;
  }

  #measure(startedMs: number, settledMs: number, durable: Promise<void>): void {
    const measures = this.#measures;
    if (measures === undefined) {
      return;
    }
    const writtenMs = this.#nowMs();
    measures.rebalances.observe((settledMs - startedMs) / 1000);
    measures.spills.observe((writtenMs - settledMs) / 1000);
    // Without `this`, which would keep all nodes in memory until the disk has the commit.
    const { clock, writes } = measures;
    durable.then(
      () => writes.observe((clock.monotonicMs() - writtenMs) / 1000),
      () => {},
    );
  }

  rollback(): void {
    if (!this.#context.isOpen) return;
    const { cache, free } = this.#store;
    for (const id of this.takenIds()) {
      cache.drop(id);
      if (id < this.#base.highWater) free.addFree(id);
    }
    this.#pages.length = 0;
    this.#end();
  }

  [Symbol.dispose](): void {
    this.rollback();
  }

  #end(): void {
    this.#context.isOpen = false;
    this.#onEnd(this.#pages.length);
  }

  #encode(node: Node): Page {
    const span = Math.ceil((node.bytes + trailerBytes) / this.#store.pageSize);
    const { memory, bytes } = this.#store.cache.allocator.allocate(span);
    encodeNode(node, 0, span, bytes);
    return new Page(bytes, span, this.transactionId, memory);
  }

  #writeNode(node: Node | Page): Page {
    const { free, cache } = this.#store;
    const page = node instanceof Page ? node : this.#encode(node);
    const { span } = page;
    let id = free.allocate(span, this.#base.highWater);
    if (id === undefined) {
      id = this.#highWater;
      this.#highWater += span;
    }
    page.place(id);
    cache.install(page);
    this.#pages.push(page);
    return page;
  }

  /** Frees the pages of a written free list, because it is not written again. */
  #freeWrittenFreelist(): void {
    const { freelist } = this.#base;
    if (freelist !== undefined) {
      this.#freed.push({ id: freelist, span: this.#store.freelistSpan, writtenBy: 0 });
    }
  }
}
