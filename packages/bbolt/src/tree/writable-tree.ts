import { assert, knob } from '@quorate/ports';
import { compareKeys } from '../format/keys.ts';
import { trailerBytes } from '../format/page-trailer.ts';
import type { FreedPage } from '../pages/free-pages.ts';
import { Page } from '../pages/page.ts';
import type { PageCache, Transience } from '../pages/page-cache.ts';
import { Node } from './node.ts';
import { circle, depthMax, Tree, type TreeContext, type TreeRoot } from './tree.ts';

export interface WritableTreeContext extends TreeContext {
  pages: PageCache;
  /** Collects the pages that changes replace. */
  readonly freed: FreedPage[];
  /** Encodes a node as a page that has no place in the file yet. */
  readonly encode: (node: Node) => Page;
  /** Gives such a page its place, if the commit has enough others to place. Returns whether it did. */
  readonly placeAhead: (page: Page) => boolean;
}

/**
 * Nothing is appended to a leaf of the file that has this many pages. Writing it again would leave a hole that its
 * successors are too large for, and a new leaf wastes less than a page.
 */
const closedLeafSpan = knob('closedLeafSpan', 32, 2);

/**
 * A tree that the write transaction can change. Changed pages are replaced by nodes, from the root down, so a descent
 * passes through nodes first and then through pages. A node is split when it outgrows a page; merging waits until
 * `settle`. Leaves that ascending keys have filled are encoded at once: a page takes less memory than a node, and the
 * commit then has less to do while everything else waits.
 */
export class WritableTree extends Tree {
  declare readonly context: WritableTreeContext;
  readonly pageSize: number;
  /** Bytes in a page available to a node: all but the trailer. */
  readonly pageRoom: number;
  /** The root as a node, once anything has changed. `rootId` is then 0. */
  root: Node | undefined;
  fillPercent = 0.5;
  /** The rightmost leaf, if it is a node. Ascending keys are appended to it without a descent. */
  #tail: Node | undefined;
  /** Where a key was removed last. A compaction removes many from one leaf after the other. */
  #thinned: Node | undefined;
  #thinnedAt = 0;
  readonly #path: Node[] = [];
  readonly #pathIndexes: number[] = [];

  constructor(context: WritableTreeContext, root: TreeRoot) {
    super(context, root);
    this.pageSize = context.pageSize;
    this.pageRoom = context.pageSize - trailerBytes;
  }

  override get isWritable(): boolean {
    return true;
  }

  override top(): Page | Node {
    return this.root ?? this.rootPage();
  }

  override childOf(parent: Page | Node, index: number, transience: Transience = false): Page | Node {
    if (!(parent instanceof Node)) {
      return this.pageUnder(parent, index, transience);
    }
    const changed = parent.changedChildren[index];
    if (changed instanceof Page && !(transience && changed.isLeaf)) {
      changed.seen = true;
    }
    return changed ?? this.pageUnder(parent, index, transience);
  }

  override get(key: Uint8Array, isTransient = false): Uint8Array | undefined {
    this.requireOpen();
    let node = this.root;
    if (node === undefined) {
      return this.getUnder(this.rootPage(), key, isTransient);
    }
    while (!node.isLeaf) {
      const child = this.childOf(node, node.childIndexFor(key), isTransient);
      if (child instanceof Page) {
        return this.getUnder(child, key, isTransient);
      }
      node = child;
    }
    const index = node.search(key);
    return index >= 0 && !node.isBucket(index) ? node.value(index) : undefined;
  }

  /** Sets a key. Returns false, without changing anything, if the key is a bucket's name. */
  put(key: Uint8Array, value: Uint8Array): boolean {
    this.version++;
    const tail = this.#tail;
    if (tail !== undefined && tail.count > 0 && compareKeys(key, tail.key(tail.count - 1)) > 0) {
      tail.append(key, value, false);
      if (tail.bytes > this.pageRoom) {
        const parent = this.#descendToLastBranch();
        if (parent !== tail) this.#path.push(tail);
        this.#splitAlongPath(true);
      }
      return true;
    }
    if (tail === undefined && this.#followsClosedLeaf(key)) {
      const next = new Node(true);
      next.append(key, value, false);
      return this.appendLeaf(next, this.fillPercent);
    }
    const leaf = this.#descend(key);
    const index = leaf.search(key);
    if (index < 0) {
      leaf.insert(~index, key, value, false);
    } else if (leaf.isBucket(index)) {
      return false;
    } else {
      leaf.replaceValue(index, value, false);
    }
    this.#splitAlongPath();
    return true;
  }

  #followsClosedLeaf(key: Uint8Array): boolean {
    const last = this.#lastLeafFor(key);
    return last instanceof Page && last.span >= closedLeafSpan.max && endsBefore(last, key);
  }

  /** The last leaf, if `key` belongs there. It stays a page if it is one. */
  #lastLeafFor(key: Uint8Array): Page | Node | undefined {
    let at = this.top();
    for (let depth = 0; !at.isLeaf; depth++) {
      if (depth > depthMax) throw circle(this.rootId);
      if (compareKeys(key, at.key(at.count - 1)) < 0) return undefined;
      at = this.childOf(at, at.count - 1);
    }
    return at;
  }

  /**
   * Adds a leaf behind all others, which stay as they are. Branches that overflow are left `fillPercent` full. Returns
   * false, without changing anything, unless the tree is empty or its last leaf ends before this one.
   */
  appendLeaf(leaf: Node, fillPercent: number): boolean {
    const last = this.#lastLeafFor(leaf.key(0));
    const isRoot = this.top().isLeaf;
    if (last === undefined || !(last.count === 0 ? isRoot : endsBefore(last, leaf.key(0)))) return false;
    this.forgetPositions();
    if (last.count === 0) {
      // This frees its page.
      this.rootNode();
      this.root = leaf;
    } else {
      if (isRoot) this.#putBranchAbove(last);
      const parent = this.#descendToLastBranch();
      const before = parent.changedChildren[parent.count - 1];
      if (before instanceof Node && !before.shrunk) this.#encodeChild(parent, parent.count - 1);
      parent.insertChild(parent.count, leaf);
      this.#splitAlongPath(true, fillPercent);
    }
    this.#tail = leaf;
    return true;
  }

  #putBranchAbove(root: Page | Node): Node {
    const branch = new Node(false);
    if (this.rootId === 0) branch.insertChild(0, this.rootNode());
    else branch.appendChild(root.key(0), this.rootId, this.rootChecksum, undefined);
    this.root = branch;
    this.rootId = 0;
    return branch;
  }

  /** Sets the header of a bucket. The caller must ensure that the name is not a key with a value. */
  putBucket(name: Uint8Array, header: Uint8Array): void {
    this.version++;
    const leaf = this.#descend(name);
    const index = leaf.search(name);
    if (index < 0) {
      leaf.insert(~index, name, header, true);
    } else {
      leaf.replaceValue(index, header, true);
    }
    this.#splitAlongPath();
  }

  /** Removes a key, which must exist. */
  delete(key: Uint8Array): void {
    this.version++;
    const leaf = this.#descend(key);
    const index = leaf.search(key);
    assert(index >= 0, 'a key to be deleted is there');
    leaf.remove(index);
    this.#thinned = leaf;
    this.#thinnedAt = index;
  }

  /** Removes a key without a descent, if it comes soon after the one that was removed last. Returns false if not. */
  deleteNear(key: Uint8Array): boolean {
    const leaf = this.#thinned;
    if (leaf === undefined || this.#thinnedAt >= leaf.count) return false;
    const order = compareKeys(key, leaf.key(this.#thinnedAt));
    if (order < 0 || compareKeys(key, leaf.key(leaf.count - 1)) > 0) return false;
    const index = order === 0 ? this.#thinnedAt : leaf.search(key);
    if (index < 0 || leaf.isBucket(index)) return false;
    this.version++;
    leaf.remove(index);
    this.#thinnedAt = index;
    return true;
  }

  /**
   * Removes the key at `from` and those that follow it in the same leaf, and returns how many. Returns 0 unless the
   * leaf is unchanged so far and has that key. A node would need a copy of the whole leaf until the commit, and only a
   * full garbage collection frees that. So the leaf is only borrowed, and what remains of it is encoded at once.
   */
  deleteFromPage(keys: readonly Uint8Array[], from: number): number {
    const first = keys[from] as Uint8Array;
    let parent = this.rootNode();
    for (let depth = 0; !parent.isLeaf; depth++) {
      if (depth > depthMax) throw circle(this.rootId);
      const index = parent.childIndexFor(first);
      const changed = parent.changedChildren[index];
      const child = changed ?? this.context.pages.borrow(parent.child(index), parent.childChecksum(index));
      if (!child.isLeaf) {
        parent = this.nodeAt(parent, index);
        continue;
      }
      if (changed !== undefined || child.search(first) < 0) return 0;
      for (let at = 0; at < child.count; at++) if (child.isBucket(at)) return 0;
      this.version++;
      const leaf = this.#takeOver(child as Page);
      for (let at = from; at < keys.length; at++) {
        const found = leaf.search(keys[at] as Uint8Array);
        if (found < 0) break;
        leaf.remove(found);
      }
      // `settle` merges only nodes.
      parent.changedChildren[index] = leaf.isUnderfull(this.pageSize) ? leaf.withCopies() : this.context.encode(leaf);
      return child.count - leaf.count;
    }
    return 0;
  }

  /** The child of a node, converted to a node if it is still a page. If the file has the page, it is then freed. */
  nodeAt(parent: Node, index: number): Node {
    const child = parent.changedChildren[index];
    if (child instanceof Node) {
      return child;
    }
    const node = child === undefined ? this.#takeOver(this.pageUnder(parent, index)) : Node.fromPage(child);
    parent.changedChildren[index] = node;
    return node;
  }

  rootNode(): Node {
    if (this.root === undefined) {
      this.root = this.inlineRoot === undefined ? this.#takeOver(this.rootPage()) : Node.fromPage(this.inlineRoot);
      this.inlineRoot = undefined;
      this.rootId = 0;
    }
    return this.root;
  }

  #takeOver(page: Page): Node {
    const node = Node.fromPage(page);
    this.context.freed.push({ id: page.id, span: page.span, writtenBy: page.writtenBy });
    return node;
  }

  /** Descends to the leaf of `key`, converting pages to nodes. Stores the path in `#path`. */
  #descend(key: Uint8Array): Node {
    let node = this.rootNode();
    let isTail = true;
    let depth = 0;
    for (; !node.isLeaf; depth++) {
      const index = node.childIndexFor(key);
      isTail &&= index === node.count - 1;
      this.#path[depth] = node;
      this.#pathIndexes[depth] = index;
      node = this.nodeAt(node, index);
      if (depth > depthMax) {
        throw circle(this.rootId);
      }
    }
    this.#endPath(depth, node);
    if (isTail) {
      this.#tail = node;
    }
    return node;
  }

  /** Stores the path to the parent of the last leaf in `#path`, and returns it; or the root, if that is a leaf. */
  #descendToLastBranch(): Node {
    let node = this.rootNode();
    let depth = 0;
    for (; !node.isLeaf; depth++) {
      this.#path[depth] = node;
      this.#pathIndexes[depth] = node.count - 1;
      if (this.childOf(node, node.count - 1).isLeaf) break;
      node = this.nodeAt(node, node.count - 1);
    }
    this.#endPath(depth, node);
    return node;
  }

  #endPath(depth: number, leaf: Node): void {
    this.#path[depth] = leaf;
    if (this.#path.length > depth + 1) this.#path.length = depth + 1;
  }

  /** `isAppending`: the leaf has grown at its end, and so will the tree. */
  #splitAlongPath(isAppending = false, fillPercent = this.fillPercent): void {
    for (let depth = this.#path.length - 1; depth >= 0; depth--) {
      const node = this.#path[depth] as Node;
      if (!node.isTooLarge(this.pageRoom)) {
        return;
      }
      if (depth === 0) {
        this.growRoot(fillPercent);
        return;
      }
      const parent = this.#path[depth - 1] as Node;
      const index = this.#pathIndexes[depth - 1] as number;
      const parts = this.splitChild(parent, index, fillPercent);
      for (let full = index; isAppending && full < index + parts - 1; full++) this.#encodeChild(parent, full);
    }
  }

  /** Encodes a child that is full, unless it is a branch that depends on what the commit does with its children. */
  #encodeChild(parent: Node, index: number): void {
    this.#thinned = undefined;
    const node = parent.changedChildren[index] as Node;
    if (node.changedChildren.some((child) => child !== undefined) || node.childChecksums.includes(0)) return;
    const page = this.context.encode(node);
    if (node.isLeaf) parent.changedChildren[index] = page;
    // The headers of buckets are filled in by the commit.
    if (node.hasBuckets || !this.context.placeAhead(page)) return;
    // From here on it is like a page of an earlier commit, so neither `settle` nor the commit visits it.
    parent.changedChildren[index] = undefined;
    parent.childIds[index] = page.id;
    parent.childChecksums[index] = page.checksumForParent();
    parent.replaceKey(index, node.key(0));
  }

  /** Switches to another tree. There must be no changes. */
  rebase({ rootId, rootChecksum, inlineRoot }: TreeRoot): void {
    this.rootId = rootId;
    this.rootChecksum = rootChecksum;
    this.inlineRoot = inlineRoot;
    this.root = undefined;
    this.forgetPositions();
  }

  /** Called before nodes are merged, which invalidates all positions. */
  forgetPositions(): void {
    this.version++;
    this.#tail = undefined;
    this.#thinned = undefined;
  }

  /** Splits a root that is too large and puts a new branch above the parts. */
  growRoot(fillPercent: number = this.fillPercent): void {
    this.splitChild(this.#putBranchAbove(this.rootNode()), 0, fillPercent);
  }

  /** Splits a child that is too large into as many parts as needed. Returns the number of parts. */
  splitChild(parent: Node, index: number, fillPercent: number): number {
    let node = parent.changedChildren[index] as Node;
    let parts = 1;
    while (node.isTooLarge(this.pageRoom)) {
      const right = node.splitOff(this.pageRoom * fillPercent);
      parent.insertChild(index + parts, right);
      parts++;
      if (this.#tail === node) {
        this.#tail = right;
      }
      node = right;
    }
    return parts;
  }

  /**
   * Collects all pages of the file that have not changed; the others are already freed. Does not change the tree,
   * because reading may fail.
   */
  collectPages(into: FreedPage[]): void {
    if (this.root !== undefined) {
      this.#collectUnderNode(this.root, into);
    } else if (this.inlineRoot === undefined) {
      this.#collectUnderPage(this.rootPage(), into);
    }
  }

  /** Replaces the tree with an empty leaf, without touching its old pages. */
  abandon(): void {
    this.rebase({ rootId: 0, rootChecksum: 0 });
    this.root = new Node(true);
  }

  #collectUnderNode(node: Node, into: FreedPage[]): void {
    for (let index = 0; index < node.childIds.length; index++) {
      const child = node.changedChildren[index];
      if (child instanceof Node) {
        this.#collectUnderNode(child, into);
      } else if (child === undefined) {
        this.#collectUnderPage(this.pageUnder(node, index), into);
      }
    }
  }

  #collectUnderPage(page: Page, into: FreedPage[]): void {
    into.push({ id: page.id, span: page.span, writtenBy: page.writtenBy });
    for (let index = 0; !page.isLeaf && index < page.count; index++) {
      this.#collectUnderPage(this.pageUnder(page, index), into);
    }
  }
}

function endsBefore(leaf: Page | Node, key: Uint8Array): boolean {
  return leaf.count > 0 && compareKeys(leaf.key(leaf.count - 1), key) < 0;
}
