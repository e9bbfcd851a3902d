import { isDeepStrictEqual } from 'node:util';
import { DiskError, knob } from '@quorate/ports';
import type { ScrubOptions } from '../api/options.ts';
import { DatabaseError, damagedFile } from '../database-error.ts';
import { decodeBucketHeader } from '../format/bucket-header.ts';
import type { Page, PageReference } from '../pages/page.ts';
import { readMetas } from '../storage/read-metas.ts';
import type { Reader } from '../transaction/reader.ts';
import { circle, depthMax } from '../tree/tree.ts';
import { PageReader, ReadMemory } from './page-reader.ts';

/** Leaves that one step reads at most. Each step also reads the few pages above them. */
const scrubbedLeaves = knob('scrubbedLeaves', 64, 1);

/** It reads fewer if they are large: about this many bytes. */
const stepBytes = 512 * 1024;

const first = new Uint8Array(0);

/**
 * Reads every page in use from the file and checks it, in steps, bypassing the cache. Yields the bytes of each step.
 * Between steps it keeps only a key and no transaction, so it may take hours without making the file grow. Nested
 * buckets are left out. Throws `corrupt` or the disk's error.
 */
export async function* scrub(beginReader: () => Reader, options: ScrubOptions): AsyncGenerator<number, void> {
  async function inStep<Result>(work: (step: Step) => Promise<Result>, mayRepeat = true): Promise<Result> {
    try {
      using reader = beginReader();
      await reader.store.flushed();
      using memory = new ReadMemory();
      return await work(new Step(reader, memory));
    } catch (error) {
      const isOfDisk = error instanceof DiskError || (error instanceof DatabaseError && error.code === 'corrupt');
      if (!isOfDisk || !mayRepeat || !options.beforeRepeat) throw error;
      await options.beforeRepeat(error);
      return inStep(work, false);
    }
  }

  async function* scrubTree(name: Uint8Array | undefined, onLeaf?: (leaf: Page) => void): AsyncGenerator<number, void> {
    for (let from: Uint8Array | undefined = first; from !== undefined;) {
      yield await inStep(async (step) => {
        const root = name === undefined ? step.root : await step.rootOf(name);
        const found: Leaves | undefined = root && (await step.leavesFrom(root, from as Uint8Array, scrubbedLeaves.max));
        if (onLeaf) found?.leaves.forEach(onLeaf);
        from = found?.next;
        return step.bytes;
      });
    }
  }

  const { onMetaRewritten } = options;
  if (onMetaRewritten && (await inStep((step) => step.rewriteDamagedMeta()))) onMetaRewritten();
  // The top-level buckets. Small ones are part of the pages that list them.
  const names: Uint8Array[] = [];
  yield* scrubTree(undefined, (leaf) => {
    for (let index = 0; index < leaf.count; index++) names.push(leaf.key(index).slice());
  });
  for (const name of names) yield* scrubTree(name);
}

interface Leaves {
  readonly leaves: readonly Page[];
  /** The first key after them; undefined at the end of the tree. */
  readonly next: Uint8Array | undefined;
}

/** Reads pages of one commit from the file. */
class Step {
  bytes = 0;
  readonly root: PageReference;
  readonly #reader: Reader;
  readonly #pages: PageReader;

  constructor(reader: Reader, memory: ReadMemory) {
    const { store, meta } = reader;
    this.root = { id: meta.root, checksum: meta.rootChecksum };
    this.#reader = reader;
    this.#pages = new PageReader(store.cache, store.file, meta.highWater, store.file !== undefined, memory);
  }

  /** Writes the newest meta page again if the file does not have it. Resolves with whether it did. */
  async rewriteDamagedMeta(): Promise<boolean> {
    const { store, meta } = this.#reader;
    if (store.file === undefined) return false;
    const stored = await readMetas(store.file);
    // A later commit writes its own.
    if (store.latest !== meta || isDeepStrictEqual(stored.meta, meta)) return false;
    await store.commits.enqueue({ pages: [], meta });
    return true;
  }

  /** The root page of a top-level bucket; undefined if it has none or is gone. */
  async rootOf(name: Uint8Array): Promise<PageReference | undefined> {
    const [leaf] = (await this.leavesFrom(this.root, name, 1)).leaves;
    const index = leaf?.search(name) ?? -1;
    if (leaf === undefined || index < 0) return undefined;
    const { rootId, rootChecksum } = decodeBucketHeader(leaf.value(index));
    return rootId === 0 ? undefined : { id: rootId, checksum: rootChecksum };
  }

  /** The leaf of a key, and up to `count` in all of those that follow under the same branch. */
  async leavesFrom(root: PageReference, key: Uint8Array, count: number): Promise<Leaves> {
    let page = (await this.#read([root]))[0] as Page;
    if (page.isLeaf) return { leaves: [page], next: undefined };
    let next: Uint8Array | undefined;
    for (let depth = 0; depth <= depthMax; depth++) {
      const branch = page;
      const index = branch.childIndexFor(key);
      page = (await this.#read([branch.childReference(index)]))[0] as Page;
      const fitting = Math.ceil(stepBytes / page.bytes.length);
      const moreCount = page.isLeaf ? Math.min(count, fitting, branch.count - index) - 1 : 0;
      const more = Array.from({ length: moreCount }, (_, at) => branch.childReference(index + 1 + at));
      const pages = [page, ...(moreCount > 0 ? await this.#read(more) : [])];
      if (index + pages.length < branch.count) next = branch.key(index + pages.length).slice();
      if (page.isLeaf) return { leaves: pages, next };
    }
    throw circle(root.id);
  }

  async #read(pages: readonly PageReference[]): Promise<Page[]> {
    return (await this.#pages.fetch(pages)).map((page) => {
      if (page instanceof DatabaseError)
        throw damagedFile(this.#reader.store.file?.path, page.message, { cause: page });
      this.bytes += page.bytes.length;
      return page;
    });
  }
}
