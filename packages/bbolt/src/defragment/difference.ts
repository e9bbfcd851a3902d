import { decodeBucketHeader } from '../format/bucket-header.ts';
import { compareKeys } from '../format/keys.ts';
import type { Page } from '../pages/page.ts';
import type { PageBitmap } from '../pages/page-bitmap.ts';
import type { WritableBucket } from '../transaction/writable-bucket.ts';
import { bucketRoot, Tree } from '../tree/tree.ts';
import { LeafPacker } from './leaf-packer.ts';

/** Path of a bucket: its names from the top level down. */
export type BucketPath = readonly Uint8Array[];

/** A bucket as of one commit. */
export interface BucketVersion {
  readonly tree: Tree;
  readonly sequence: number;
}

export interface DifferenceTarget {
  /** The bucket at a path in the open write transaction. Created if missing. */
  bucketAt(path: BucketPath): WritableBucket;
}

/**
 * Updates a bucket in the target from one commit to a later one, or fills it if `from` is undefined. Pages are never
 * changed in place, so a page that belongs to both commits is identical in both, and so is everything under it. The
 * work is therefore proportional to what changed. Yields after every page that it reads or packs, so that the caller
 * can pause or commit the target. Each time, it yields how many pages of the file it has read.
 *
 * `pages` contains the pages of the earlier commit, and afterwards those of the later one. Both commits must be held
 * open by readers, so that none of their pages are reused.
 */
export function* applyDifference(
  from: BucketVersion | undefined,
  to: BucketVersion,
  pages: PageBitmap,
  target: DifferenceTarget,
  path: BucketPath = [],
): Generator<number> {
  const shared = new Set<number>();
  const added: number[] = [];
  const packer = new LeafPacker(to.tree.context.pageSize);
  for (const page of differentPages(to.tree, (id) => pages.has(id) && shared.add(id) !== undefined)) {
    added.push(page.id);
    if (page.isLeaf && from === undefined && !hasBuckets(page)) {
      packer.add(page);
      if (packer.isFull) yield* putPacked(packer, target, path);
    } else if (page.isLeaf) {
      yield* putPacked(packer, target, path);
      putValues(from, page, target.bucketAt(path));
      for (let index = 0; index < page.count; index++) {
        if (page.isBucket(index)) {
          yield* applyBucket(from, to, page.key(index), pages, target, path);
        }
      }
    }
    yield page.span;
  }
  yield* putPacked(packer, target, path);
  if (from !== undefined) {
    yield* removeGone(from, to, shared, pages, target, path);
  }
  for (const id of added) {
    pages.add(id);
  }
  const bucket = target.bucketAt(path);
  if (path.length > 0 && bucket.sequence !== to.sequence) {
    bucket.sequence = to.sequence;
  }
}

function* applyBucket(
  from: BucketVersion | undefined,
  to: BucketVersion,
  name: Uint8Array,
  pages: PageBitmap,
  target: DifferenceTarget,
  path: BucketPath,
): Generator<number> {
  const parent = target.bucketAt(path);
  if (parent.get(name) !== undefined) {
    parent.delete(name);
  }
  const later = nested(to, name) as BucketVersion;
  yield* applyDifference(from && nested(from, name), later, pages, target, [...path, name]);
}

function* removeGone(
  from: BucketVersion,
  to: BucketVersion,
  shared: ReadonlySet<number>,
  pages: PageBitmap,
  target: DifferenceTarget,
  path: BucketPath,
): Generator<number> {
  for (const page of differentPages(from.tree, (id) => shared.has(id))) {
    pages.delete(page.id);
    for (let index = 0; page.isLeaf && index < page.count; index++) {
      const key = page.key(index);
      const isThere = to.tree.get(key) !== undefined;
      if (page.isBucket(index)) {
        const gone = nested(from, key);
        if (gone !== undefined && nested(to, key) === undefined) {
          forgetPages(gone, pages);
          target.bucketAt(path).deleteBucket(key);
        }
      } else if (!isThere && target.bucketAt(path).get(key) !== undefined) {
        target.bucketAt(path).delete(key);
      }
    }
    yield page.span;
  }
}

function* putPacked(packer: LeafPacker, target: DifferenceTarget, path: BucketPath): Generator<number> {
  for (const leaf of packer.take()) {
    target.bucketAt(path).putLeaf(leaf);
    yield 0;
  }
}

function hasBuckets(leaf: Page): boolean {
  for (let index = 0; index < leaf.count; index++) if (leaf.isBucket(index)) return true;
  return false;
}

function nested(parent: BucketVersion, name: Uint8Array): BucketVersion | undefined {
  const header = parent.tree.bucketHeader(name);
  return header instanceof Uint8Array
    ? { tree: new Tree(parent.tree.context, bucketRoot(header)), sequence: decodeBucketHeader(header).sequence }
    : undefined;
}

function putValues(from: BucketVersion | undefined, leaf: Page, bucket: WritableBucket): void {
  for (let index = 0; index < leaf.count; index++) {
    if (leaf.isBucket(index)) {
      continue;
    }
    const key = leaf.key(index);
    const value = leaf.value(index);
    if (from !== undefined) {
      const before = from.tree.get(key);
      if (before !== undefined && compareKeys(before, value) === 0) {
        continue;
      }
      bucket.deleteBucket(key);
    }
    bucket.put(key, value);
  }
}

/** Forgets the pages of a deleted bucket, because they may be reused with different content. */
function forgetPages(bucket: BucketVersion, pages: PageBitmap): void {
  for (const page of differentPages(bucket.tree, () => false)) {
    pages.delete(page.id);
    for (let index = 0; page.isLeaf && index < page.count; index++) {
      if (page.isBucket(index)) {
        forgetPages(nested(bucket, page.key(index)) as BucketVersion, pages);
      }
    }
  }
}

/** The pages of a tree in key order. If `isLeftOut` returns true for a page, everything under it is skipped too. */
function* differentPages(tree: Tree, isLeftOut: (id: number) => boolean): Generator<Page> {
  if (tree.inlineRoot !== undefined) {
    yield tree.inlineRoot;
    return;
  }
  const stack = [{ id: tree.rootId, checksum: tree.rootChecksum }];
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    if (isLeftOut(next.id)) {
      continue;
    }
    const page = tree.context.pages.page(next.id, next.checksum);
    yield page;
    for (let index = page.count - 1; !page.isLeaf && index >= 0; index--) {
      stack.push(page.childReference(index));
    }
  }
}
