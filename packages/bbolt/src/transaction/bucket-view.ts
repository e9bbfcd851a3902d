import type { BucketName, Cursor, ReadBucket } from '../api/bucket.ts';
import { decodeBucketHeader } from '../format/bucket-header.ts';
import { bucketNameBytes } from '../format/keys.ts';
import { bucketRoot, Tree } from '../tree/tree.ts';
import { TreeCursor } from '../tree/tree-cursor.ts';

/** A read-only bucket. */
export class BucketView implements ReadBucket {
  readonly tree: Tree;
  readonly sequence: number;

  constructor(tree: Tree, sequence: number) {
    this.tree = tree;
    this.sequence = sequence;
  }

  get(key: Uint8Array, isTransient?: boolean): Uint8Array | undefined {
    return this.tree.get(key, isTransient);
  }

  cursor(isTransient = false): Cursor {
    return new TreeCursor(this.tree, isTransient);
  }

  forEach(callback: (key: Uint8Array, value: Uint8Array | undefined) => void): void {
    forEachEntry(this.cursor(), callback);
  }

  bucket(name: BucketName): BucketView | undefined {
    const header = this.tree.bucketHeader(bucketNameBytes(name));
    if (header === undefined || header === 'value') {
      return undefined;
    }
    return new BucketView(new Tree(this.tree.context, bucketRoot(header)), decodeBucketHeader(header).sequence);
  }
}

export function forEachEntry(cursor: Cursor, callback: (key: Uint8Array, value: Uint8Array | undefined) => void): void {
  for (let isThere = cursor.first(); isThere; isThere = cursor.next()) {
    callback(cursor.key, cursor.value);
  }
}

/** The names of the buckets directly within a bucket. */
export function bucketNamesIn(bucket: ReadBucket): Uint8Array[] {
  const names: Uint8Array[] = [];
  const cursor = bucket.cursor();
  for (let isThere = cursor.first(); isThere; isThere = cursor.next()) {
    if (cursor.isBucket) {
      names.push(cursor.key);
    }
  }
  return names;
}
