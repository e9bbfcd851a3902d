import { type Disk, DiskError, type DiskFile } from '@quorate/ports';
import { DatabaseError } from './database-error.ts';
import { bucketNameText } from './format/keys.ts';
import { branchFlag, elementBytes, leafFlag, pageHeaderBytes, pageSizeMax, pageSizeMin } from './format/layout.ts';
import { checkTrailer, hasTrailer, trailerBytes } from './format/page-trailer.ts';
import { Page, type PageReference, pageLength } from './pages/page.ts';
import { lock } from './storage/open-store.ts';
import { readMetas } from './storage/read-metas.ts';
import { rereading } from './storage/rereading.ts';
import { bucketRoot, depthMax, type TreeRoot, topRoot } from './tree/tree.ts';

/** Keys are text with one character per byte here, so this comes after all of them. */
export const endOfKeys = '\u0100';

/** A range of a bucket's keys, without `to`, and the page that has them. */
export interface Piece {
  readonly from: string;
  readonly to: string;
  /** Its id is 0 if the leaf is inline, or if the bucket's header is damaged. */
  readonly page: PageReference;
  /** Undefined if the page is damaged. */
  readonly leaf: Page | undefined;
}

export interface Entry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** How many pages are looked at to find the page size without a meta page. */
const sampledPages = 256;

/** Bytes in the unused part of a damaged leaf that may differ from zero. More suggest a mix of two versions. */
const strayBytesMax = 8;

/** Reads what is left of a database file, synchronously and without changing it. */
export class DamagedFile implements AsyncDisposable {
  readonly path: string;
  /** The roots of the commits that the meta pages describe, the newest first. */
  readonly commits: readonly TreeRoot[];
  readonly #file: DiskFile;
  readonly #pageSize: number;
  readonly #highWater: number;
  /** Pages that were not what their parents expected. */
  readonly #damaged = new Set<number>();
  #hasPagesOfBbolt = false;

  private constructor(file: DiskFile, commits: readonly TreeRoot[], pageSize: number, fileBytes: number) {
    this.path = file.path;
    this.commits = commits;
    this.#file = file;
    this.#pageSize = pageSize;
    this.#highWater = Math.floor(fileBytes / pageSize);
  }

  /** Opens and locks a file. Rejects with DatabaseError `locked` or `not-a-database`, or with the disk's error. */
  static async open(disk: Disk, path: string): Promise<DamagedFile> {
    const file = rereading(await disk.open(path, 'read'));
    try {
      await lock(file);
      const { meta, older } = await readMetas(file).catch(() => ({ meta: undefined, older: undefined }));
      const commits = [meta, older].filter((each) => each !== undefined).map(topRoot);
      return new DamagedFile(file, commits, meta?.pageSize ?? pageSizeOf(file), await file.size());
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#file.close();
  }

  /** The names of the top-level buckets, as far as they can be read. */
  bucketNames(commit: TreeRoot): string[] {
    return [...this.#tree(commit, false)].flatMap(({ leaf }) =>
      Array.from({ length: leaf?.count ?? 0 }, (_, index) => bucketNameText((leaf as Page).key(index))),
    );
  }

  /** The pieces of a top-level bucket, in order. Between them there are no keys. */
  *pieces(commit: TreeRoot, bucket: string, isBackwards = false): Generator<Piece> {
    for (const { from, to, leaf } of this.#tree(commit, false)) {
      if (bucket < from || bucket >= to) continue;
      const index = leaf?.search(Buffer.from(bucket, 'latin1')) ?? 0;
      if (index < 0) return;
      const root = leaf?.isBucket(index) ? unlessDamaged(() => bucketRoot(leaf.value(index))) : undefined;
      yield* this.#tree(root ?? { rootId: 0, rootChecksum: 0 }, isBackwards);
    }
  }

  *#tree({ rootId, rootChecksum, inlineRoot }: TreeRoot, isBackwards: boolean): Generator<Piece> {
    const page = { id: rootId, checksum: rootChecksum };
    if (inlineRoot) yield { from: '', to: endOfKeys, page, leaf: inlineRoot };
    else yield* this.#under(page, '', endOfKeys, isBackwards, 0);
  }

  *#under(reference: PageReference, from: string, to: string, isBackwards: boolean, depth: number): Generator<Piece> {
    const page = depth > depthMax ? undefined : this.page(reference);
    const keyAt = (index: number) => bucketNameText((page as Page).key(index));
    const isInPlace = page && (depth === 0 || (page.count > 0 && keyAt(0) === from && keyAt(page.count - 1) < to));
    if (!isInPlace) this.#damaged.add(reference.id);
    else if (!hasTrailer(page.words)) this.#hasPagesOfBbolt = true;
    if (!isInPlace || page.isLeaf) {
      yield { from, to, page: reference, leaf: isInPlace ? page : undefined };
      return;
    }
    for (let step = 0; step < page.count; step++) {
      const index = isBackwards ? page.count - 1 - step : step;
      const end = index + 1 < page.count ? keyAt(index + 1) : to;
      yield* this.#under(page.childReference(index), keyAt(index), end, isBackwards, depth + 1);
    }
  }

  /** A page; undefined if it is damaged. */
  page({ id, checksum }: PageReference): Page | undefined {
    return unlessDamaged(() => {
      const page = this.#unchecked(id);
      page?.validate(id, Number.POSITIVE_INFINITY, checksum);
      return page;
    });
  }

  /**
   * Every page that looks intact, whether it is in use or was so once, except those to skip. Call it after `pieces`,
   * which finds out whether pages without a trailer are to be expected.
   */
  *intactPages(isSkipped: (id: number) => boolean, acceptsUnsealed = this.#hasPagesOfBbolt): Generator<Page> {
    for (let id = 2; id < this.#highWater; id++) {
      const page = isSkipped(id) ? undefined : this.page({ id, checksum: 0 });
      if (page === undefined) continue;
      // Without a trailer, only the header of a later page tells that the end of this one has been reused.
      const later = Array.from({ length: page.span - 1 }, (_, index) => index + 1);
      const isReused = later.some((at) => isHeaderOf(id + at, page.bytes.subarray(at * this.#pageSize)));
      if (checkTrailer(page.bytes) === 'good' || (acceptsUnsealed && !isReused && !this.#damaged.has(id))) yield page;
    }
  }

  /** What the elements of a damaged leaf say. Any of it may be wrong. Undefined for an element that makes no sense. */
  remains({ page: { id } }: Piece): (Entry | undefined)[] {
    const page = unlessDamaged(() => this.#unchecked(id));
    // With a good trailer it is an earlier page, whose replacement was lost.
    if (!page?.isLeaf || checkTrailer(page.bytes) === 'good') return [];
    const { bytes, count } = page;
    if (count === 0 || page.keyStart(0) !== pageHeaderBytes + count * elementBytes || page.keyStart(0) > bytes.length) {
      return [];
    }
    const unused = bytes.subarray(page.valueEnd(count - 1), -trailerBytes);
    if (unused.filter((byte) => byte !== 0).length > strayBytesMax) return [];
    return Array.from({ length: count }, (_, index) =>
      page.valueEnd(index) <= bytes.length ? { key: page.key(index), value: page.value(index) } : undefined,
    );
  }

  #unchecked(id: number): Page | undefined {
    if (id < 2 || id >= this.#highWater) return undefined;
    const first = read(this.#file, id * this.#pageSize, this.#pageSize);
    if (!isHeaderOf(id, first)) return undefined;
    const length = pageLength(first, id, this.#pageSize, this.#highWater);
    const bytes = length > first.length ? read(this.#file, id * this.#pageSize, length) : first;
    return new Page(bytes, length / this.#pageSize, 0);
  }
}

function read(file: DiskFile, position: number, length: number): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(length);
  file.readNow(bytes, position);
  return bytes;
}

function isHeaderOf(id: number, bytes: Uint8Array): boolean {
  const view = new DataView(bytes.buffer, bytes.byteOffset, pageHeaderBytes);
  return view.getBigUint64(0, true) === BigInt(id) && [branchFlag, leafFlag].includes(view.getUint16(8, true));
}

/** The page size with which a page has its own id. */
function pageSizeOf(file: DiskFile): number {
  for (let id = 2; id < sampledPages; id++) {
    for (let size = pageSizeMin; size <= pageSizeMax; size *= 2) {
      if (unlessDamaged(() => isHeaderOf(id, read(file, id * size, pageHeaderBytes)))) return size;
    }
  }
  throw new DatabaseError('not-a-database', `${file.path} is not a bbolt database, or nothing is left of it`);
}

function unlessDamaged<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof DatabaseError || (error instanceof DiskError && error.code === 'io')) return undefined;
    throw error;
  }
}
