import { Gate } from '@quorate/scheduler';
import { allEnded } from '../all-ended.ts';
import { Page, type PageReference } from '../pages/page.ts';
import { fetchedBytesMax, type PageCache } from '../pages/page-cache.ts';
import type { Reader } from '../transaction/reader.ts';
import { gapPagesMax, PageReader, ReadMemory } from './page-reader.ts';
import { TransientPages } from './transient-pages.ts';

/**
 * Reads under way at once. Each waits for its turn in Node's thread pool, so a few hide its delays. More would hold up
 * the log, which needs the same disk.
 */
const readsMax = 64;

/** Pages near each other take one read, up to this many. */
const readPagesMax = 64;

/** Bytes of large pages that one fetch loads. More might push each other out of the cache before they are used. */
const largeBytesMax = fetchedBytesMax;

/** Bytes of one read ahead. A write to the log may have to wait for it. */
const readAheadBytes = 2 * 1024 * 1024;

/** Trees are not as deep as this. It ends the search if pages are evicted as fast as they are loaded. */
const levelsMax = 8;

/** Which pages to bring into memory. */
export interface FetchOptions {
  /** The leaves of all these keys. */
  readonly keys: readonly Uint8Array[];
  /** How many leaves to fetch from each key on. Default: 1. */
  readonly leaves?: number;
  /** Whether the records are about to be read once, with `isTransient`. */
  readonly isTransient?: boolean;
  /** Whether much of the file will follow, in no order. The system is then made to read all of it in the background. */
  readonly readsAhead?: boolean;
  /** Stands for the client that waits. Clients take turns. */
  readonly account?: unknown;
}

/** Brings pages into the cache while everything else goes on. Whoever needs many takes turns with the others. */
export class PageLoader {
  readonly #gate = new Gate({ sizeMax: 1 });
  readonly #transient = new TransientPages();
  #isReadingAhead = false;

  /** Fetches pages of a top-level bucket, and closes the reader. Returns undefined if all of them are in memory. */
  fetch(reader: Reader, bucket: string, options: FetchOptions): Promise<void> | undefined {
    if (options.readsAhead) void this.#readAhead(reader);
    try {
      const tree = reader.root.bucket(bucket)?.tree;
      const root = { id: tree?.rootId ?? 0, checksum: tree?.rootChecksum ?? 0 };
      const missing = root.id === 0 ? [] : missingPages(reader.store.cache, root, options);
      if (missing.length > 0) return this.#fetchAll(reader, root, missing, options);
    } catch {
      // Whoever reads the page gets the error.
    }
    reader.close();
    return undefined;
  }

  /**
   * Brings the file into the system's cache. In order, that takes a tenth of the time of reading its pages one by one.
   */
  async #readAhead({ store: { file }, meta }: Reader): Promise<void> {
    if (file === undefined || this.#isReadingAhead) return;
    this.#isReadingAhead = true;
    const dropped = new Uint8Array(readAheadBytes);
    try {
      for (let at = 0; at < meta.highWater * meta.pageSize; at += readAheadBytes) await file.read(dropped, at);
    } catch {
      // The file was closed, or whoever reads a page there gets the error.
    } finally {
      this.#isReadingAhead = false;
    }
  }

  async #fetchAll(
    reader: Reader,
    root: PageReference,
    first: readonly PageReference[],
    options: FetchOptions,
  ): Promise<void> {
    try {
      let missing = first;
      const allowance = { bytes: largeBytesMax };
      for (let level = 0; level < levelsMax && missing.length > 0 && allowance.bytes > 0; level++) {
        await this.#load(reader, missing, options, allowance);
        missing = missingPages(reader.store.cache, root, options);
      }
    } catch {
      // Whoever reads the page gets the error.
    } finally {
      reader.close();
    }
  }

  async #load(reader: Reader, pages: readonly PageReference[], options: FetchOptions, allowance: { bytes: number }) {
    const groups = neighbours(pages);
    if (options.isTransient && groups.length > pages.length / 4) {
      using _place = await this.#gate.enter(options.account);
      await this.#transient.load(reader, pages, allowance);
      return;
    }
    for (let from = 0; from < groups.length; from += readsMax) {
      using _place = await this.#gate.enter(options.account);
      await allEnded(groups.slice(from, from + readsMax).map((group) => load(reader, group, allowance)));
    }
  }
}

/** The pages on the way to these leaves that have to be loaded next, in the order of the file. */
function missingPages(cache: PageCache, root: PageReference, { keys, leaves = 1 }: FetchOptions): PageReference[] {
  const missing = new Map<number, PageReference>();
  const want = (parent: Page | undefined, index: number) => {
    const id = parent?.child(index) ?? root.id;
    const page = cache.peekTransient(id);
    if (page === undefined) missing.set(id, parent?.childReference(index) ?? root);
    return page;
  };
  for (const key of keys) {
    let parent: Page | undefined;
    let index = 0;
    let page = want(parent, index);
    while (page !== undefined && !page.isLeaf) {
      parent = page;
      index = page.childIndexFor(key);
      page = want(parent, index);
    }
    if (page === undefined || parent === undefined) continue;
    let bytes = page.bytes.length;
    for (let next = index + 1; next < Math.min(index + leaves, parent.count) && bytes < largeBytesMax; next++) {
      // A page that is missing is probably as large as the first.
      bytes += (want(parent, next) ?? page).bytes.length;
    }
  }
  return [...missing.values()].sort((a, b) => a.id - b.id);
}

/** Divides pages with ascending ids into groups, each of which takes one read. */
function neighbours(pages: readonly PageReference[]): PageReference[][] {
  const groups: PageReference[][] = [];
  let last: PageReference[] = [];
  for (const page of pages) {
    const [first] = last;
    if (!first || page.id - (last.at(-1) as PageReference).id > gapPagesMax || page.id - first.id >= readPagesMax) {
      last = [];
      groups.push(last);
    }
    last.push(page);
  }
  return groups;
}

async function load(
  { store, meta }: Reader,
  wanted: readonly PageReference[],
  allowance: { bytes: number },
): Promise<void> {
  using memory = new ReadMemory();
  const pages = await new PageReader(store.cache, store.file, meta.highWater, false, memory).fetch(wanted, allowance);
  for (const page of pages) {
    // Somebody else may have read it meanwhile.
    if (page instanceof Page && store.cache.peek(page.id) === undefined) {
      store.cache.add(new Page(new Uint8Array(page.bytes), page.span, 0));
    }
  }
}
