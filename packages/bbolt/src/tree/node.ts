import { compareKeys } from '../format/keys.ts';
import { checksumBytes, elementBytes, pageHeaderBytes } from '../format/layout.ts';
import type { Page } from '../pages/page.ts';

const keysBesideSplitMin = 2;

/** A leaf or branch with up to this many keys is never split. It takes overflow pages instead, as in bbolt. */
export const overflowKeysMax: number = 2 * keysBesideSplitMin;

/** Bytes of a child in its branch, besides its key. */
const childBytes = elementBytes + checksumBytes;

/** Shared by all nodes for the lists that they do not need, which saves memory in large transactions. */
const none: readonly never[] = Object.freeze([]);

/**
 * A leaf or branch changed by the write transaction, with the page's elements in arrays. It has the same methods for
 * reading as `Page`. Nodes exist only during a write transaction, and each is written to its own page at commit.
 */
export class Node {
  readonly isLeaf: boolean;
  readonly keys: Uint8Array[] = [];
  /** Of a leaf. */
  readonly values: Uint8Array[];
  /** Of a leaf with nested buckets: whether each value is a bucket header. */
  #buckets: boolean[] | undefined;
  /** For a branch: the children's page ids. Meaningless for children that have changed. */
  readonly childIds: number[];
  /** For a branch: the checksums of those pages. */
  readonly childChecksums: number[];
  /** For a branch: the children that have changed. A page among them is full and not in the file yet. */
  readonly changedChildren: (Node | Page | undefined)[];
  /** Size in bytes when encoded as a page. */
  bytes = pageHeaderBytes;
  /** Whether elements have been removed, so that it may have to be merged with a neighbour. */
  shrunk = false;

  constructor(isLeaf: boolean) {
    this.isLeaf = isLeaf;
    this.values = isLeaf ? [] : (none as unknown as Uint8Array[]);
    this.childIds = isLeaf ? (none as unknown as number[]) : [];
    this.childChecksums = isLeaf ? (none as unknown as number[]) : [];
    this.changedChildren = isLeaf ? (none as unknown as Node[]) : [];
  }

  static fromPage(page: Page): Node {
    const node = new Node(page.isLeaf);
    for (let index = 0; index < page.count; index++) {
      if (page.isLeaf) {
        node.append(page.key(index), page.value(index), page.isBucket(index));
      } else {
        node.appendChild(page.key(index), page.child(index), page.childChecksum(index), undefined);
      }
    }
    return node;
  }

  get count(): number {
    return this.keys.length;
  }

  key(index: number): Uint8Array {
    return this.keys[index] as Uint8Array;
  }

  value(index: number): Uint8Array {
    return this.values[index] as Uint8Array;
  }

  child(index: number): number {
    return this.childIds[index] as number;
  }

  childChecksum(index: number): number {
    return this.childChecksums[index] as number;
  }

  isBucket(index: number): boolean {
    return this.#buckets !== undefined && this.#buckets[index] === true;
  }

  get hasBuckets(): boolean {
    return this.#buckets?.includes(true) === true;
  }

  /** Records whether a value is a bucket header. Call this before its element is added. */
  #noteBucket(index: number, removed: 0 | 1, isBucket: boolean): void {
    if (isBucket) this.#buckets ??= this.keys.map(() => false);
    this.#buckets?.splice(index, removed, isBucket);
  }

  /** As `Page.search`. */
  search(key: Uint8Array): number {
    let low = 0;
    let high = this.keys.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const order = compareKeys(this.keys[middle] as Uint8Array, key);
      if (order < 0) {
        low = middle + 1;
      } else if (order > 0) {
        high = middle;
      } else {
        return middle;
      }
    }
    return ~low;
  }

  /** As `Page.childIndexFor`. */
  childIndexFor(key: Uint8Array): number {
    const index = this.search(key);
    return index >= 0 ? index : index === -1 ? 0 : ~index - 1;
  }

  append(key: Uint8Array, value: Uint8Array, isBucket: boolean): void {
    this.#noteBucket(this.keys.length, 0, isBucket);
    this.keys.push(key);
    this.values.push(value);
    this.bytes += elementBytes + key.length + value.length;
  }

  insert(index: number, key: Uint8Array, value: Uint8Array, isBucket: boolean): void {
    if (index === this.keys.length) {
      this.append(key, value, isBucket);
      return;
    }
    this.#noteBucket(index, 0, isBucket);
    this.keys.splice(index, 0, key);
    this.values.splice(index, 0, value);
    this.bytes += elementBytes + key.length + value.length;
  }

  replaceValue(index: number, value: Uint8Array, isBucket: boolean): void {
    this.bytes += value.length - this.value(index).length;
    this.values[index] = value;
    this.#noteBucket(index, 1, isBucket);
  }

  /** Removes an element from a leaf. */
  remove(index: number): void {
    this.bytes -= elementBytes + this.key(index).length + this.value(index).length;
    this.keys.splice(index, 1);
    this.values.splice(index, 1);
    this.#buckets?.splice(index, 1);
    this.shrunk = true;
  }

  /** Replaces the keys and values of a leaf with copies, so that it no longer needs the page that it came from. */
  withCopies(): this {
    for (let index = 0; index < this.count; index++) {
      this.keys[index] = new Uint8Array(this.key(index));
      this.values[index] = new Uint8Array(this.value(index));
    }
    return this;
  }

  appendChild(key: Uint8Array, id: number, checksum: number, changed: Node | Page | undefined): void {
    this.keys.push(key);
    this.childIds.push(id);
    this.childChecksums.push(checksum);
    this.changedChildren.push(changed);
    this.bytes += childBytes + key.length;
  }

  /** Adds a child that is not in the file yet. */
  insertChild(index: number, child: Node): void {
    const key = child.key(0);
    if (index === this.keys.length) {
      this.appendChild(key, 0, 0, child);
      return;
    }
    this.keys.splice(index, 0, key);
    this.childIds.splice(index, 0, 0);
    this.childChecksums.splice(index, 0, 0);
    this.changedChildren.splice(index, 0, child);
    this.bytes += childBytes + key.length;
  }

  removeChild(index: number): void {
    this.bytes -= childBytes + this.key(index).length;
    this.keys.splice(index, 1);
    this.childIds.splice(index, 1);
    this.childChecksums.splice(index, 1);
    this.changedChildren.splice(index, 1);
    this.shrunk = true;
  }

  replaceKey(index: number, key: Uint8Array): void {
    this.bytes += key.length - this.key(index).length;
    this.keys[index] = key;
  }

  /** Appends all elements of the neighbour to the right. */
  absorb(right: Node): void {
    for (let index = 0; index < right.count; index++) {
      if (this.isLeaf) {
        this.append(right.key(index), right.value(index), right.isBucket(index));
      } else {
        this.appendChild(
          right.key(index),
          right.child(index),
          right.childChecksum(index),
          right.changedChildren[index],
        );
      }
    }
  }

  /** Whether it has to be split to fit into a page with room for `pageRoom` bytes. */
  isTooLarge(pageRoom: number): boolean {
    return this.bytes > pageRoom && this.count > overflowKeysMax;
  }

  isUnderfull(pageSize: number): boolean {
    return this.shrunk && (this.bytes < pageSize / 4 || this.count < (this.isLeaf ? 1 : 2));
  }

  /**
   * Splits the node. It keeps its first elements, up to `bytesMax` but at least two, and returns the others, at least
   * two, as its right neighbour.
   */
  splitOff(bytesMax: number): Node {
    let index = 0;
    let size = pageHeaderBytes;
    for (; index < this.count - keysBesideSplitMin; index++) {
      const element = this.key(index).length + (this.isLeaf ? elementBytes + this.value(index).length : childBytes);
      if (index >= keysBesideSplitMin && size + element > bytesMax) {
        break;
      }
      size += element;
    }
    const right = new Node(this.isLeaf);
    moveFrom(this.keys, index, right.keys);
    if (this.isLeaf) {
      moveFrom(this.values, index, right.values);
      right.#buckets = this.#buckets?.splice(index);
    } else {
      moveFrom(this.childIds, index, right.childIds);
      moveFrom(this.childChecksums, index, right.childChecksums);
      moveFrom(this.changedChildren, index, right.changedChildren);
    }
    right.bytes = this.bytes - size + pageHeaderBytes;
    this.bytes = size;
    return right;
  }
}

/** Moves the elements from `index` on to the end of another array, without an array in between. */
function moveFrom<Element>(elements: Element[], index: number, to: Element[]): void {
  for (let at = index; at < elements.length; at++) to.push(elements[at] as Element);
  // Setting the length is a call into the engine, which takes longer than removing a few.
  while (elements.length > index) elements.pop();
}
