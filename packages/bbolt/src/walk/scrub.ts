import { DatabaseError, damagedFile } from '../database-error.ts';
import type { Page } from '../pages/page.ts';
import { decodeBucketHeader } from '../transaction/bucket-header.ts';
import type { Reader } from '../transaction/reader.ts';
import { circle, depthMax } from '../tree/tree.ts';
import { PageReader } from './page-reader.ts';

/** Leaves that one step reads at most. Each step also reads the few pages above them. */
const stepLeaves = 64;

const first = new Uint8Array(0);

/**
 * Reads every page in use from the file and checks it, in steps, bypassing the cache. Yields the bytes of each step.
 * Between steps it keeps only a key and no transaction, so it may take hours without making the file grow. Nested
 * buckets are left out. Throws `corrupt` or the disk's error.
 */
export async function* scrub(beginReader: () => Reader): AsyncGenerator<number, void> {
  // The top-level buckets. Small ones are part of the pages that list them.
  const names: Uint8Array[] = [];
  yield* scrubTree(
    beginReader,
    async ({ root }) => root,
    (leaf) => {
      for (let index = 0; index < leaf.count; index++) names.push(leaf.key(index).slice());
    },
  );
  for (const name of names) yield* scrubTree(beginReader, (step) => step.rootOf(name));
}

async function* scrubTree(
  beginReader: () => Reader,
  rootOf: (step: Step) => Promise<number>,
  onLeaf?: (leaf: Page) => void,
): AsyncGenerator<number, void> {
  for (let from: Uint8Array | undefined = first; from !== undefined; ) {
    const reader = beginReader();
    const step = new Step(reader);
    try {
      await reader.store.flushed();
      const root = await rootOf(step);
      if (root === 0) return;
      const { leaves, next }: Leaves = await step.leavesFrom(root, from, stepLeaves);
      if (onLeaf) leaves.forEach(onLeaf);
      from = next;
    } finally {
      reader.close();
    }
    yield step.bytes;
  }
}

interface Leaves {
  readonly leaves: readonly Page[];
  /** The first key after them; undefined at the end of the tree. */
  readonly next: Uint8Array | undefined;
}

/** Reads pages of one commit from the file. */
class Step {
  bytes = 0;
  readonly root: number;
  readonly #path: string | undefined;
  readonly #pages: PageReader;

  constructor({ store, meta }: Reader) {
    this.root = meta.root;
    this.#path = store.file?.path;
    this.#pages = new PageReader(store.cache, store.file, meta.highWater, store.file !== undefined);
  }

  /** The root page of a top-level bucket; 0 if it has none or is gone. */
  async rootOf(name: Uint8Array): Promise<number> {
    const [leaf] = (await this.leavesFrom(this.root, name, 1)).leaves;
    for (let index = 0; leaf !== undefined && index < leaf.count; index++) {
      if (Buffer.compare(leaf.key(index), name) === 0) return decodeBucketHeader(leaf.value(index)).rootId;
    }
    return 0;
  }

  /** The leaf of a key, and up to `count` in all of those that follow under the same branch. */
  async leavesFrom(root: number, key: Uint8Array, count: number): Promise<Leaves> {
    let page = (await this.#read([root]))[0] as Page;
    if (page.isLeaf) return { leaves: [page], next: undefined };
    let next: Uint8Array | undefined;
    for (let depth = 0; depth <= depthMax; depth++) {
      const branch = page;
      const index = branch.childIndexFor(key);
      page = (await this.#read([branch.child(index)]))[0] as Page;
      const moreCount = page.isLeaf ? Math.min(count, branch.count - index) - 1 : 0;
      const moreIds = Array.from({ length: moreCount }, (_, at) => branch.child(index + 1 + at));
      const pages = [page, ...(moreCount > 0 ? await this.#read(moreIds) : [])];
      if (index + pages.length < branch.count) next = branch.key(index + pages.length).slice();
      if (page.isLeaf) return { leaves: pages, next };
    }
    throw circle(root);
  }

  async #read(ids: readonly number[]): Promise<Page[]> {
    return (await this.#pages.fetch(ids)).map((page) => {
      if (page instanceof DatabaseError) throw damagedFile(this.#path, page.message, { cause: page });
      this.bytes += page.bytes.length;
      return page;
    });
  }
}
