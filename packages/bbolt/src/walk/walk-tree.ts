import type { Pace } from '@quorate/scheduler';
import type { DatabaseError } from '../database-error.ts';
import { decodeBucketHeader } from '../format/bucket-header.ts';
import { bucketNameText } from '../format/keys.ts';
import type { Meta } from '../format/meta.ts';
import type { Page, PageReference } from '../pages/page.ts';
import { PageBitmap } from '../pages/page-bitmap.ts';
import { inlinePage } from '../tree/tree.ts';
import type { PageReader } from './page-reader.ts';

/** Stands for the name of every nested bucket. No top-level bucket has this name, because names are not empty. */
const nestedBucket = '';

/** A key in a branch. Refers to the page, because an array for every key would cost more than the comparisons. */
interface Bound {
  readonly page: Page;
  readonly index: number;
}

/** The pages of one bucket that are equally far from its root. They are all leaves, or all branches. */
interface Level {
  hasLeaves?: boolean;
  below?: Level;
}

/** A page that another one refers to, with bounds for its keys: at least `min`, below `max`. */
interface Expected extends PageReference {
  readonly min: Bound | undefined;
  readonly max: Bound | undefined;
  /** The top-level bucket it belongs to; undefined for the bucket of buckets, which may contain only buckets. */
  readonly bucket: string | undefined;
  readonly level: Level;
}

export interface WalkOptions {
  readonly reader: PageReader;
  /** Called with every problem. May throw to end the walk. */
  readonly onProblem: (problem: string) => void;
  /** Called with every intact page. */
  readonly onPage?: (page: Page) => void;
  /**
   * Called with the leaves of every top-level bucket and its name, with one character per byte. The leaves of a bucket
   * come in the order of their keys. They are valid only during the call.
   */
  readonly onLeaf?: (leaf: Page, bucket: string) => void;
  /** Whether the leaves of a bucket come in descending order instead. */
  readonly isFromEnd?: boolean;
  /** Called before each batch of pages is checked. May throw to end the walk. */
  readonly beforeBatch?: () => void;
  /** Awaited between batches. */
  readonly pace?: Pace;
}

/**
 * Visits every page that a tree reaches, nested buckets included, and checks that each is intact, is referred to only
 * once, and has its keys in order and within the bounds given by its parent. All leaves of a bucket must be at the same
 * depth. Returns the set of pages reached, including overflow pages.
 */
export async function walkTree(meta: Meta, options: WalkOptions): Promise<PageBitmap> {
  const walk = new Walk(options);
  await walk.run(meta);
  return walk.reached;
}

function expectedRoot(id: number, checksum: number, bucket: string | undefined): Expected {
  return { id, checksum, min: undefined, max: undefined, bucket, level: {} };
}

class Walk {
  readonly reached = new PageBitmap();
  readonly #options: WalkOptions;
  /**
   * Pages still to visit, the next one last. Depth-first order keeps it short: it holds the children of at most one
   * batch per level.
   */
  readonly #stack: Expected[] = [];
  /** Children of the current batch, in order. */
  #children: Expected[] = [];
  /** Leaves of the current batch, in order. */
  #leaves: { readonly leaf: Page; readonly bucket: string }[] = [];

  constructor(options: WalkOptions) {
    this.#options = options;
  }

  async run({ root, rootChecksum }: Meta): Promise<void> {
    const { pace, reader } = this.#options;
    this.#stack.push(expectedRoot(root, rootChecksum, undefined));
    let batch = this.#nextBatch();
    let fetched = reader.fetch(batch);
    try {
      while (batch.length > 0) {
        const visited = batch;
        const pages = await fetched;
        this.#options.beforeBatch?.();
        this.#stack.push(...visited.slice(pages.length).reverse());
        for (let index = 0; index < pages.length; index++) {
          this.#visit(visited[index] as Expected, pages[index] as Page | DatabaseError);
        }
        this.#stack.push(...this.#children.reverse());
        this.#children = [];
        // The next pages are read while the caller processes the leaves of these.
        batch = this.#nextBatch();
        fetched = reader.fetch(batch);
        this.#passOnLeaves();
        if (pace?.isOver) await pace.pause();
      }
    } finally {
      // The caller may close the file next.
      await fetched.catch(() => {});
    }
  }

  #passOnLeaves(): void {
    for (const { leaf, bucket } of this.#leaves) this.#options.onLeaf?.(leaf, bucket);
    this.#leaves = [];
  }

  #nextBatch(): Expected[] {
    return this.#stack.splice(Math.max(0, this.#stack.length - this.#options.reader.batchPages)).reverse();
  }

  #visit(expected: Expected, page: Page | DatabaseError): void {
    const { onProblem } = this.#options;
    if (page instanceof Error) {
      onProblem(page.message);
      return;
    }
    for (let id = page.id; id < page.id + page.span; id++) {
      if (!this.reached.add(id)) {
        onProblem(`page ${id} is referred to more than once`);
        return;
      }
    }
    this.#options.onPage?.(page);
    this.#checkBounds(expected, page);
    const { bucket, level } = expected;
    level.hasLeaves ??= page.isLeaf;
    if (level.hasLeaves !== page.isLeaf) onProblem(`page ${page.id} is at a depth that has both leaves and branches`);
    if (page.isLeaf) this.#visitLeaf(page, bucket);
    else this.#visitBranch(page, expected);
  }

  #visitBranch(page: Page, expected: Expected): void {
    const { bucket } = expected;
    expected.level.below ??= {};
    const level = expected.level.below;
    const children: Expected[] = [];
    let min: Bound = { page, index: 0 };
    for (let index = 0; index < page.count; index++) {
      const next: Bound = { page, index: index + 1 };
      const max = next.index < page.count ? next : expected.max;
      children.push({ id: page.child(index), checksum: page.childChecksum(index), min, max, bucket, level });
      min = next;
    }
    this.#children.push(...(this.#options.isFromEnd ? children.reverse() : children));
  }

  #checkBounds({ min, max }: Expected, page: Page): void {
    const { onProblem } = this.#options;
    if (page.count === 0) {
      if (min !== undefined) {
        onProblem(`page ${page.id} is an empty leaf under a branch`);
      }
      return;
    }
    if (min !== undefined && page.compareKey(0, min.page, min.index) !== 0) {
      onProblem(`page ${page.id} does not begin with the key that its parent gives for it`);
    }
    if (max !== undefined && page.compareKey(page.count - 1, max.page, max.index) >= 0) {
      onProblem(`page ${page.id} holds keys that its parent places in the page after it`);
    }
  }

  #visitLeaf(leaf: Page, bucket: string | undefined): void {
    if (bucket && this.#options.onLeaf !== undefined) this.#leaves.push({ leaf, bucket });
    for (let index = 0; index < leaf.count; index++) {
      if (leaf.isBucket(index)) {
        const name = bucket === undefined ? bucketNameText(leaf.key(index)) : nestedBucket;
        this.#visitBucket(leaf, index, name);
      } else if (bucket === undefined) {
        this.#options.onProblem(`page ${leaf.id}: element ${index} is a value where only buckets can be`);
      }
    }
  }

  #visitBucket(leaf: Page, index: number, name: string): void {
    const value = leaf.value(index);
    const { rootId, rootChecksum } = decodeBucketHeader(value);
    if (rootId !== 0) {
      this.#children.push(expectedRoot(rootId, rootChecksum, name));
      return;
    }
    try {
      const inline = inlinePage(value);
      if (inline.isLeaf) this.#visitLeaf(inline, name);
      else this.#options.onProblem(`page ${leaf.id}: the inline bucket of element ${index} is not a leaf`);
    } catch (error) {
      this.#options.onProblem(`page ${leaf.id}: the inline bucket of element ${index}: ${(error as Error).message}`);
    }
  }
}
