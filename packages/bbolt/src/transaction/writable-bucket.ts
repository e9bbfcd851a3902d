import { assert } from '@quorate/ports';
import type { BucketName, Cursor, WriteBucket } from '../api/bucket.ts';
import { DatabaseError } from '../database-error.ts';
import { decodeBucketHeader, encodeBucketHeader } from '../format/bucket-header.ts';
import { bucketNameBytes, bucketNameText, requireKey } from '../format/keys.ts';
import { bucketHeaderBytes, checksumBytes, valueBytesMax } from '../format/layout.ts';
import type { FreedPage } from '../pages/free-pages.ts';
import type { Page } from '../pages/page.ts';
import { encodeNode } from '../tree/encode-node.ts';
import { Node } from '../tree/node.ts';
import { settle } from '../tree/settle.ts';
import { bucketRoot, type TreeRoot } from '../tree/tree.ts';
import { TreeCursor } from '../tree/tree-cursor.ts';
import { WritableTree } from '../tree/writable-tree.ts';
import { forEachEntry } from './bucket-view.ts';

/** Writes a node to its own page, or a page that is already encoded, and returns the page. */
export type WriteNode = (node: Node | Page) => Page;

/** A bucket of the write transaction, with the nested buckets that have been opened. */
export class WritableBucket implements WriteBucket {
  readonly tree: WritableTree;
  /** Called for every change, with the number of bytes it may add. */
  readonly #onChange: (bytes: number) => void;
  readonly #children = new Map<string, WritableBucket>();
  #sequence: number;
  #isTouched = false;
  /**
   * The bucket's header, which `settle` puts into the parent's tree and `write` fills in once the root's page is known.
   * Undefined if the bucket is not written.
   */
  #header: Uint8Array | undefined;

  constructor(tree: WritableTree, sequence: number, onChange: (bytes: number) => void) {
    this.tree = tree;
    this.#sequence = sequence;
    this.#onChange = onChange;
  }

  get(key: Uint8Array, isTransient?: boolean): Uint8Array | undefined {
    return this.tree.get(key, isTransient);
  }

  put(key: Uint8Array, value: Uint8Array): void {
    this.tree.requireOpen();
    requireKey(key);
    if (value.length > valueBytesMax) {
      throw new DatabaseError(
        'value-too-large',
        `the value has ${value.length} bytes; the format allows at most ${valueBytesMax}`,
      );
    }
    if (!this.tree.put(key, value)) {
      throw new DatabaseError('incompatible-value', 'this key is the name of a nested bucket and cannot have a value');
    }
    this.#onChange(key.length + value.length);
  }

  /** Puts the elements of a leaf. If they come after all others, the leaf itself becomes part of the tree. */
  putLeaf(leaf: Node): void {
    this.tree.requireOpen();
    if (this.tree.appendLeaf(leaf, 1)) this.#onChange(leaf.bytes);
    else for (let index = 0; index < leaf.count; index++) this.put(leaf.key(index), leaf.value(index));
  }

  delete(key: Uint8Array): boolean {
    this.tree.requireOpen();
    if (this.tree.deleteNear(key)) {
      this.#onChange(0);
      return true;
    }
    if (this.tree.get(key) === undefined) {
      if (this.tree.bucketHeader(key) !== undefined) {
        throw new DatabaseError('incompatible-value', 'this key is the name of a nested bucket: use deleteBucket');
      }
      return false;
    }
    this.tree.delete(key);
    this.#onChange(0);
    return true;
  }

  deleteAll(keys: readonly Uint8Array[]): number {
    this.tree.requireOpen();
    let deleted = 0;
    for (let at = 0; at < keys.length;) {
      const count = this.tree.deleteFromPage(keys, at);
      for (let change = 0; change < count; change++) this.#onChange(0);
      deleted += count || Number(this.delete(keys[at] as Uint8Array));
      at += count || 1;
    }
    return deleted;
  }

  cursor(isTransient = false): Cursor {
    return new TreeCursor(this.tree, isTransient);
  }

  forEach(callback: (key: Uint8Array, value: Uint8Array | undefined) => void): void {
    forEachEntry(this.cursor(), callback);
  }

  bucket(name: BucketName): WritableBucket | undefined {
    this.tree.requireOpen();
    const key = bucketNameBytes(name);
    const text = bucketNameText(key);
    const known = this.#children.get(text);
    if (known !== undefined) {
      return known;
    }
    const header = this.tree.bucketHeader(key);
    if (header === undefined || header === 'value') {
      return undefined;
    }
    const tree = new WritableTree(this.tree.context, bucketRoot(header));
    const bucket = new WritableBucket(tree, decodeBucketHeader(header).sequence, this.#onChange);
    this.#children.set(text, bucket);
    return bucket;
  }

  createBucketIfMissing(name: BucketName): WritableBucket {
    const existing = this.bucket(name);
    if (existing !== undefined) {
      return existing;
    }
    const key = new Uint8Array(bucketNameBytes(name));
    requireKey(key);
    if (this.tree.bucketHeader(key) === 'value') {
      throw new DatabaseError('incompatible-value', 'this key has a value and cannot become a bucket');
    }
    const tree = new WritableTree(this.tree.context, { rootId: 0, rootChecksum: 0 });
    tree.root = new Node(true);
    const bucket = new WritableBucket(tree, 0, this.#onChange);
    this.#children.set(bucketNameText(key), bucket);
    // Add an entry right away, so that cursors see the bucket.
    this.tree.putBucket(key, emptyBucketValue());
    this.#onChange(0);
    return bucket;
  }

  deleteBucket(name: BucketName): boolean {
    const bucket = this.bucket(name);
    if (bucket === undefined) {
      return false;
    }
    const key = bucketNameBytes(name);
    const pages: FreedPage[] = [];
    bucket.#collectPages(pages);
    for (const page of pages) {
      this.tree.context.freed.push(page);
    }
    bucket.#abandon();
    this.#children.delete(bucketNameText(key));
    this.tree.delete(key);
    this.#onChange(0);
    return true;
  }

  get sequence(): number {
    return this.#sequence;
  }

  set sequence(value: number) {
    this.tree.requireOpen();
    if (!Number.isSafeInteger(value) || value < 0) {
      throw new DatabaseError('invalid-option', `a sequence must be a whole number, 0 or more, not ${value}`);
    }
    this.#sequence = value;
    this.touch();
  }

  /** Has the header written, even if the tree does not change. */
  touch(): void {
    this.#isTouched = true;
    this.#onChange(0);
  }

  get fillPercent(): number {
    return this.tree.fillPercent;
  }

  set fillPercent(value: number) {
    this.tree.fillPercent = Math.min(1, Math.max(0.1, value));
  }

  /** Whether the bucket has to be written. */
  get isChanged(): boolean {
    return (
      this.#isTouched || this.tree.root !== undefined || [...this.#children.values()].some((child) => child.isChanged)
    );
  }

  /** Switches an unchanged bucket to the tree of another header. */
  rebase(root: TreeRoot, sequence: number): void {
    this.tree.rebase(root);
    this.#sequence = sequence;
    this.#isTouched = false;
    for (const [text, child] of this.#children) {
      const header = this.tree.bucketHeader(Buffer.from(text, 'latin1'));
      assert(header instanceof Uint8Array, 'a defragmented database has the same buckets');
      child.rebase(bucketRoot(header), decodeBucketHeader(header).sequence);
    }
  }

  /** First half of a commit: everything that reads pages and so can fail. Afterwards every node has its final size. */
  settle(): void {
    for (const [text, child] of this.#children) {
      if (child.isChanged) {
        child.settle();
        child.#header = new Uint8Array(bucketHeaderBytes + (child.#inlineBytes() || checksumBytes));
        this.tree.putBucket(Buffer.from(text, 'latin1'), child.#header);
      }
    }
    settle(this.tree);
  }

  /** Second half of a commit: writes the nodes, nested buckets first, and returns the root. */
  write(writeNode: WriteNode): TreeRoot {
    for (const child of this.#children.values()) {
      if (child.#header !== undefined) {
        child.#writeIntoHeader(child.#header, writeNode);
      }
    }
    if (this.tree.root !== undefined) {
      const page = writeNodes(this.tree.root, writeNode);
      this.tree.rootId = page.id;
      this.tree.rootChecksum = page.checksumForParent();
    }
    return this.tree;
  }

  #writeIntoHeader(header: Uint8Array, writeNode: WriteNode): void {
    const isInline = this.#inlineBytes() > 0;
    const { rootId, rootChecksum } = isInline ? { rootId: 0, rootChecksum: 0 } : this.write(writeNode);
    encodeBucketHeader({ rootId, rootChecksum, sequence: this.#sequence }, header);
    if (isInline) {
      const page = this.tree.root === undefined ? (this.tree.inlineRoot as Page).bytes : inlineBytes(this.tree.root);
      assert(page.length + bucketHeaderBytes === header.length, 'a settled bucket does not change its size');
      header.set(page, bucketHeaderBytes);
    }
  }

  /**
   * Size of the inline page if the bucket is small enough: a leaf without buckets of at most a quarter of a page.
   * Otherwise 0.
   */
  #inlineBytes(): number {
    const { root, inlineRoot, pageSize } = this.tree;
    if (root === undefined) {
      return inlineRoot?.bytes.length ?? 0;
    }
    return root.isLeaf && root.bytes <= pageSize / 4 && !root.hasBuckets ? root.bytes : 0;
  }

  /** Collects the pages of the bucket and of all nested buckets. */
  #collectPages(into: FreedPage[]): void {
    const cursor = this.cursor();
    for (let isThere = cursor.first(); isThere; isThere = cursor.next()) {
      if (cursor.isBucket) {
        const nested = this.bucket(cursor.key) as WritableBucket;
        nested.#collectPages(into);
      }
    }
    this.tree.collectPages(into);
  }

  #abandon(): void {
    for (const child of this.#children.values()) {
      child.#abandon();
    }
    this.#children.clear();
    this.tree.abandon();
  }
}

function writeNodes(node: Node | Page, writeNode: WriteNode): Page {
  if (node instanceof Node) {
    for (let index = 0; index < node.changedChildren.length; index++) {
      const child = node.changedChildren[index];
      if (child !== undefined) {
        const page = writeNodes(child, writeNode);
        node.childIds[index] = page.id;
        node.childChecksums[index] = page.checksumForParent();
      }
    }
  }
  return writeNode(node);
}

function inlineBytes(root: Node): Uint8Array {
  const bytes = new Uint8Array((root.bytes + 3) & ~3);
  encodeNode(root, 0, 0, bytes);
  return bytes.subarray(0, root.bytes);
}

function emptyBucketValue(): Uint8Array {
  const value = new Uint8Array(bucketHeaderBytes * 2);
  value.set(inlineBytes(new Node(true)), bucketHeaderBytes);
  return value;
}
