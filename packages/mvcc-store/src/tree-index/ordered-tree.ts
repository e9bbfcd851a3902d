import { assert, knob } from '@quorate/ports';
import type { Computation } from '@quorate/scheduler';
import type { KeyEntries } from './key-entries.ts';
import { indexNodeKeys, KeyList } from './key-list.ts';
import { RecordMemory } from './record-memory.ts';

/** Entries in a leaf and children in a branch when a tree is built, with room for keys that are added later. */
const builtShare = 3 / 4;
/** Building this many leaves, or branches, takes a few milliseconds. */
const leavesPerSlice = knob('leavesPerSlice', 100, 1);

/** A leaf is its list of entries. Reaching a separate one would be another miss in the processor's cache. */
class Leaf extends KeyList {
  /** Stored in each entry, to find its leaf. */
  readonly number: number;
  parent: Branch | undefined = undefined;
  /** Number of live keys in the leaf. */
  live = 0;
  /** No entry in it was written after this revision. */
  newest = 0;
  next: Leaf | undefined = undefined;
  previous: Leaf | undefined = undefined;

  constructor(number: number, keys: KeyEntries, memory: RecordMemory, sorted: ArrayLike<number>) {
    super(keys, memory, sorted);
    this.number = number;
  }
}

class Branch {
  parent: Branch | undefined = undefined;
  live = 0;
  newest = 0;
  children: (Leaf | Branch)[];
  /** For each child but the first, an entry whose key is a lower bound of the child's keys. The branch owns them. */
  readonly bounds: KeyList;

  constructor(children: (Leaf | Branch)[], bounds: KeyList) {
    this.children = children;
    this.bounds = bounds;
  }
}

/**
 * The position of a key, or where it would be inserted: the index of the child in each branch from the root down, then
 * the index in the leaf.
 */
type Path = readonly number[];

/**
 * A B-tree of entries in key order. Every node stores how many live keys are below it and the newest revision that
 * wrote one. To count the keys at a revision, nodes that have not changed since need not be visited.
 *
 * ```
 *            branch (live 9, newest 31)
 *           /                \
 *   leaf (5, 17)  <-next->  leaf (4, 31)
 * ```
 */
export class OrderedTree {
  readonly #keys: KeyEntries;
  readonly #lists = new RecordMemory();
  /** By number, from 1 on. */
  readonly #leaves: (Leaf | undefined)[] = [undefined];
  readonly #freeNumbers: number[] = [];
  #root: Leaf | Branch;
  #size = 0;
  /** The path of the last search. */
  #path: number[] = [];
  /**
   * The leaf where the last search ended, and the key it was for. A key that was not found is often added next, which
   * then needs no second search. Undefined once the tree has changed.
   */
  #pathLeaf: Leaf | undefined;
  #pathSeek = 0;
  /** Whether the last search found its key. */
  #isFound = false;
  #countStoppedAt = 0;
  #looked = 0;
  #looksMax = 0;

  constructor(keys: KeyEntries) {
    this.#keys = keys;
    this.#root = this.#newLeaf([]);
  }

  /** Builds a tree of entries that are in key order, in slices. */
  static *of(keys: KeyEntries, sorted: Int32Array): Computation<OrderedTree> {
    const tree = new OrderedTree(keys);
    if (sorted.length === 0) return tree;
    tree.#freeLeaf(tree.#root as Leaf);
    tree.#root = yield* tree.#build(sorted);
    tree.#size = sorted.length;
    return tree;
  }

  /** Number of entries, including those of deleted keys. */
  get size(): number {
    return this.#size;
  }

  /** Number of live keys. */
  get live(): number {
    return this.#root.live;
  }

  /** The entry with the sought key; 0 for none. */
  find(): number {
    const leaf = this.#search();
    return this.#isFound ? leaf.at(this.#path.at(-1) as number) : 0;
  }

  /** Adds an entry for the sought key, which must not be in the tree yet. */
  add(entry: number): void {
    const leaf = this.#search();
    assert(!this.#isFound, 'a key has one entry');
    leaf.insert(this.#path.at(-1) as number, entry);
    this.#pathLeaf = undefined;
    this.#keys.setLeaf(entry, leaf.number);
    this.#size++;
    noteWrite(leaf, this.#keys.isDeleted(entry) ? 0 : 1, this.#keys.main(entry));
    if (leaf.length === indexNodeKeys.max) this.#splitLeaf(leaf);
  }

  /**
   * Updates the tree after a write to an entry. `liveChange` is 1 if that created the key, -1 if it deleted it,
   * otherwise 0.
   */
  wrote(entry: number, liveChange: number): void {
    noteWrite(this.#leafOf(entry), liveChange, this.#keys.main(entry));
  }

  /** Removes an entry whose key is deleted. */
  remove(entry: number): void {
    const leaf = this.#leafOf(entry);
    const index = leaf.all.indexOf(entry);
    assert(index >= 0 && this.#keys.isDeleted(entry), 'a dead entry is in its leaf');
    leaf.remove(index);
    this.#pathLeaf = undefined;
    this.#size--;
    if (leaf.length < indexNodeKeys.max / 4) this.#joinLeaf(leaf);
  }

  /**
   * Calls `visit` for every entry from `start` up to `end` (undefined: to the last), in order and including deleted
   * keys, until it returns false. The tree must not gain or lose entries meanwhile.
   */
  visit(start: Uint8Array, end: Uint8Array | undefined, visit: (entry: number) => boolean): void {
    if (end !== undefined && Buffer.compare(start, end) >= 0) return;
    const last = end === undefined ? undefined : this.#searchFor(end);
    const lastIndex = this.#path.at(-1) as number;
    let leaf: Leaf | undefined = this.#searchFor(start);
    let index = this.#path.at(-1) as number;
    for (; leaf !== undefined; leaf = leaf.next, index = 0) {
      const stop = leaf === last ? lastIndex : leaf.length;
      for (; index < stop; index++) {
        if (!visit(leaf.at(index))) return;
      }
      if (leaf === last) return;
    }
  }

  /**
   * Roughly how many entries there are from `start` up to `end` (undefined: to the last), including those of deleted
   * keys. Counts whole leaves.
   */
  span(start: Uint8Array, end: Uint8Array | undefined): number {
    if (end !== undefined && Buffer.compare(start, end) >= 0) return 0;
    const last = end === undefined ? undefined : this.#searchFor(end);
    let size = 0;
    for (let leaf: Leaf | undefined = this.#searchFor(start); leaf !== undefined; leaf = leaf.next) {
      size += leaf.length;
      if (leaf === last) break;
    }
    return size;
  }

  /**
   * How many keys from `start` up to `end` (undefined: to the last) exist at `revision`. After looking at about
   * `looksMax` of them one by one, it stops at the entry `countStoppedAt`, which is not counted.
   */
  count(start: Uint8Array, end: Uint8Array | undefined, revision: number, looksMax = Number.POSITIVE_INFINITY): number {
    this.#countStoppedAt = 0;
    this.#looked = 0;
    this.#looksMax = looksMax;
    if (end !== undefined && Buffer.compare(start, end) >= 0) return 0;
    this.#searchFor(start);
    const from = this.#path.slice();
    if (end !== undefined) this.#searchFor(end);
    return this.#countIn(this.#root, 0, from, end === undefined ? undefined : this.#path, revision);
  }

  /** Where the last count stopped; 0 if it is complete. */
  get countStoppedAt(): number {
    return this.#countStoppedAt;
  }

  /** How many keys the last count looked at one by one. */
  get countLooked(): number {
    return this.#looked;
  }

  /** Counts the keys of a node between two paths. A path is undefined if the whole node is within that bound. */
  #countIn(node: Leaf | Branch, depth: number, from: Path | undefined, to: Path | undefined, revision: number): number {
    if (this.#countStoppedAt !== 0) return 0;
    if (from === undefined && to === undefined && node.newest <= revision) return node.live;
    let count = 0;
    const first = from?.[depth] ?? 0;
    if (node instanceof Leaf) {
      const end = to?.[depth] ?? node.length;
      if (first >= end) return 0;
      if (this.#looked >= this.#looksMax) {
        this.#countStoppedAt = node.at(first);
        return 0;
      }
      this.#looked += end - first;
      for (let index = first; index < end; index++) {
        if (this.#keys.isAliveAt(node.at(index), revision)) count++;
      }
      return count;
    }
    const last = to?.[depth] ?? node.children.length - 1;
    for (let index = first; index <= last; index++) {
      count += this.#countIn(
        node.children[index] as Leaf | Branch,
        depth + 1,
        index === first ? from : undefined,
        index === last ? to : undefined,
        revision,
      );
    }
    return count;
  }

  *#build(sorted: Int32Array): Computation<Leaf | Branch> {
    let nodes: (Leaf | Branch)[] = [];
    let lowest: number[] = [];
    let previous: Leaf | undefined;
    const fanOutBuilt = builtShare * indexNodeKeys.max;
    for (let from = 0; from < sorted.length; from += fanOutBuilt) {
      const leaf = this.#newLeaf(sorted.subarray(from, from + fanOutBuilt));
      this.#adopt(leaf);
      leaf.previous = previous;
      if (previous !== undefined) previous.next = leaf;
      previous = leaf;
      nodes.push(leaf);
      lowest.push(from === 0 ? 0 : this.#keys.createBound(sorted[from] as number));
      if (nodes.length % leavesPerSlice.max === 0) yield;
    }
    while (nodes.length > 1) {
      const branches: Branch[] = [];
      const lowestOfBranches: number[] = [];
      for (let from = 0; from < nodes.length; from += fanOutBuilt) {
        const [first, ...others] = lowest.slice(from, from + fanOutBuilt);
        const branch = new Branch(nodes.slice(from, from + fanOutBuilt), this.#listOf(others));
        for (const child of branch.children) child.parent = branch;
        recount(branch);
        branches.push(branch);
        lowestOfBranches.push(first as number);
        if (branches.length % leavesPerSlice.max === 0) yield;
      }
      nodes = branches;
      lowest = lowestOfBranches;
    }
    return nodes[0] as Leaf | Branch;
  }

  #searchFor(key: Uint8Array): Leaf {
    this.#keys.seek(key, 0, key.length);
    return this.#search();
  }

  /** Finds the leaf of the sought key. The path ends at the first entry whose key is not below it. */
  #search(): Leaf {
    const keys = this.#keys;
    if (this.#pathLeaf !== undefined && this.#pathSeek === keys.seekCount) return this.#pathLeaf;
    const path = this.#path;
    let node = this.#root;
    let depth = 0;
    let sharedBytes = 0;
    for (; node instanceof Branch; depth++) {
      const bound = node.bounds.search(sharedBytes);
      const index = bound < 0 ? ~bound : bound + 1;
      path[depth] = index;
      sharedBytes = Math.max(sharedBytes, node.bounds.sharedBefore(index));
      node = node.children[index] as Leaf | Branch;
    }
    const found = node.search(sharedBytes);
    this.#isFound = found >= 0;
    path[depth] = found < 0 ? ~found : found;
    if (path.length > depth + 1) path.length = depth + 1;
    this.#pathLeaf = node;
    this.#pathSeek = keys.seekCount;
    return node;
  }

  #leafOf(entry: number): Leaf {
    return this.#leaves[this.#keys.leaf(entry)] as Leaf;
  }

  #listOf(sorted: ArrayLike<number>): KeyList {
    return new KeyList(this.#keys, this.#lists, sorted);
  }

  #newLeaf(sorted: ArrayLike<number>): Leaf {
    const number = this.#freeNumbers.pop() ?? this.#leaves.length;
    const leaf = new Leaf(number, this.#keys, this.#lists, sorted);
    this.#leaves[number] = leaf;
    return leaf;
  }

  #splitLeaf(leaf: Leaf): void {
    // Splitting the last leaf at its end leaves it full, which suits keys added in order. Other leaves are split in
    // half.
    const at = leaf.next === undefined ? leaf.length - 1 : leaf.length >>> 1;
    const right = this.#newLeaf(leaf.all.subarray(at));
    leaf.truncate(at);
    right.next = leaf.next;
    right.previous = leaf;
    if (right.next !== undefined) right.next.previous = right;
    leaf.next = right;
    this.#adopt(right);
    leaf.live -= right.live;
    this.#addSibling(leaf, right, this.#keys.createBound(right.at(0)));
  }

  /** Takes over the entries of a leaf that was just created. */
  #adopt(leaf: Leaf): void {
    for (const entry of leaf.all) {
      this.#keys.setLeaf(entry, leaf.number);
      if (!this.#keys.isDeleted(entry)) leaf.live++;
      leaf.newest = Math.max(leaf.newest, this.#keys.main(entry));
    }
  }

  #addSibling(left: Leaf | Branch, right: Leaf | Branch, lowest: number): void {
    const parent = left.parent;
    if (parent === undefined) {
      const root = new Branch([left, right], this.#listOf([lowest]));
      left.parent = root;
      right.parent = root;
      recount(root);
      this.#root = root;
      return;
    }
    right.parent = parent;
    const index = parent.children.indexOf(left) + 1;
    parent.children.splice(index, 0, right);
    parent.bounds.insert(index - 1, lowest);
    if (parent.bounds.length === indexNodeKeys.max) this.#splitBranch(parent);
  }

  #splitBranch(branch: Branch): void {
    const last = branch.children.length - 1;
    const isRightmost = branch.parent === undefined || branch.parent.children.at(-1) === branch;
    const at = isRightmost ? last - 1 : branch.children.length >>> 1;
    const right = new Branch(branch.children.splice(at), this.#listOf(branch.bounds.all.subarray(at)));
    branch.bounds.truncate(at);
    for (const child of right.children) child.parent = right;
    recount(branch);
    recount(right);
    this.#addSibling(branch, right, branch.bounds.remove(at - 1));
  }

  /** Merges a leaf with few entries into its left sibling, if they fit. */
  #joinLeaf(leaf: Leaf): void {
    const parent = leaf.parent;
    if (parent === undefined) return;
    const index = parent.children.indexOf(leaf);
    const left = index > 0 ? (parent.children[index - 1] as Leaf) : undefined;
    if (leaf.length > 0) {
      if (left === undefined || left.length + leaf.length >= indexNodeKeys.max) return;
      for (const entry of leaf.all) this.#keys.setLeaf(entry, left.number);
      left.append(leaf.all);
      left.live += leaf.live;
      left.newest = Math.max(left.newest, leaf.newest);
    }
    if (leaf.previous !== undefined) leaf.previous.next = leaf.next;
    if (leaf.next !== undefined) leaf.next.previous = leaf.previous;
    this.#freeLeaf(leaf);
    this.#removeChild(parent, index);
  }

  #freeLeaf(leaf: Leaf): void {
    leaf.free();
    this.#leaves[leaf.number] = undefined;
    this.#freeNumbers.push(leaf.number);
  }

  #removeChild(branch: Branch, index: number): void {
    branch.children.splice(index, 1);
    // The first child then needs no bound.
    if (branch.bounds.length > 0) this.#keys.free(branch.bounds.remove(Math.max(index - 1, 0)));
    const { parent, children } = branch;
    if (children.length > (parent === undefined ? 1 : 0)) return;
    branch.bounds.free();
    if (parent === undefined) {
      this.#root = children[0] ?? this.#newLeaf([]);
      this.#root.parent = undefined;
    } else {
      this.#removeChild(parent, parent.children.indexOf(branch));
    }
  }
}

function noteWrite(leaf: Leaf, liveChange: number, revision: number): void {
  for (let node: Leaf | Branch | undefined = leaf; node !== undefined; node = node.parent) {
    node.live += liveChange;
    if (revision > node.newest) node.newest = revision;
  }
}

function recount(branch: Branch): void {
  branch.live = 0;
  branch.newest = 0;
  for (const { live, newest } of branch.children) {
    branch.live += live;
    if (newest > branch.newest) branch.newest = newest;
  }
}
