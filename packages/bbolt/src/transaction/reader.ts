import type { BucketName, ReadBucket } from '../api/bucket.ts';
import type { Leaf, ReadTransaction } from '../api/transaction.ts';
import type { Meta } from '../format/meta.ts';
import type { PageStore } from '../storage/page-store.ts';
import { Tree, type TreeContext, topRoot } from '../tree/tree.ts';
import { scanLeaves } from '../walk/scan-leaves.ts';
import { BucketView, bucketNamesIn } from './bucket-view.ts';

/** A read transaction: a meta, and a claim that keeps the pages it reaches from being reused. */
export class Reader implements ReadTransaction {
  readonly meta: Meta;
  readonly store: PageStore;
  readonly root: BucketView;
  readonly #context: TreeContext;
  readonly #onClose: () => void;

  constructor(store: PageStore, onClose: () => void) {
    this.store = store;
    this.meta = store.claimLatest();
    this.#context = { pages: store.cache, pageSize: store.pageSize, isOpen: true };
    this.root = new BucketView(new Tree(this.#context, topRoot(this.meta)), this.meta.rootSequence);
    this.#onClose = onClose;
  }

  get transactionId(): number {
    return this.meta.transactionId;
  }

  get sizeBytes(): number {
    return this.meta.highWater * this.meta.pageSize;
  }

  bucket(name: BucketName): ReadBucket | undefined {
    return this.root.bucket(name);
  }

  get(bucket: BucketName, key: Uint8Array): Uint8Array | undefined {
    return this.root.bucket(bucket)?.get(key);
  }

  async *scan(
    bucket: BucketName,
    from?: Uint8Array | 'end',
    endsSoon?: boolean,
    owner?: object,
  ): AsyncGenerator<readonly Leaf[]> {
    const tree = this.root.bucket(bucket)?.tree;
    if (tree !== undefined) yield* scanLeaves(this.store, this.meta.highWater, tree.rootPage(), from, endsSoon, owner);
  }

  bucketNames(): Uint8Array[] {
    return bucketNamesIn(this.root);
  }

  close(): void {
    if (this.#context.isOpen) {
      this.#context.isOpen = false;
      this.store.releaseClaim(this.meta);
      this.#onClose();
    }
  }

  [Symbol.dispose](): void {
    this.close();
  }
}
