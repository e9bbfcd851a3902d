const compare = Buffer.compare;

/** A node of a red-black tree (Cormen et al., chapter 13), ordered by the start of the range. */
interface Node {
  readonly start: Uint8Array;
  /** Undefined if the range has no upper bound. */
  readonly end: Uint8Array | undefined;
  isRed: boolean;
  parent: Node | undefined;
  /** Nodes with smaller starts are at 0, others at 1. */
  readonly children: [Node | undefined, Node | undefined];
}

type Side = 0 | 1;

/**
 * Decides whether etcd would allow a range that ends before it starts. Such a range contains no keys, but it decides
 * whether a transaction with such a range is applied or rejected as a whole, and all members of a mixed cluster must
 * agree. etcd searches a balanced tree for a permission on the start of the range, and the end of the range cuts this
 * search short. The result therefore depends on the shape of the tree.
 */
export class ReversedRanges {
  #root: Node | undefined;

  /** `ranges` must be in the order in which the user's roles list them. */
  constructor(ranges: Iterable<{ readonly start: Uint8Array; readonly end: Uint8Array | undefined }>) {
    for (const { start, end } of ranges) this.#insert(start, end);
  }

  covers(key: Uint8Array, rangeEnd: Uint8Array): boolean {
    return isFound(this.#root, key, rangeEnd);
  }

  #insert(start: Uint8Array, end: Uint8Array | undefined): void {
    let parent: Node | undefined;
    let side: Side = 0;
    for (let at = this.#root; at !== undefined; at = at.children[side]) {
      parent = at;
      side = (compare(start, at.start) || compareEnds(end, at.end)) < 0 ? 0 : 1;
    }
    const node: Node = { start, end, isRed: true, parent, children: [undefined, undefined] };
    if (parent === undefined) this.#root = node;
    else parent.children[side] = node;
    this.#balance(node);
  }

  #balance(inserted: Node): void {
    let node = inserted;
    for (let parent = node.parent; parent?.isRed && parent.parent; parent = node.parent) {
      const grandparent = parent.parent;
      const side: Side = grandparent.children[0] === parent ? 0 : 1;
      const uncle = grandparent.children[other(side)];
      if (uncle?.isRed) {
        parent.isRed = false;
        uncle.isRed = false;
        grandparent.isRed = true;
        node = grandparent;
        continue;
      }
      if (parent.children[other(side)] === node) {
        this.#rotate(parent, side);
        [node, parent] = [parent, node];
      }
      parent.isRed = false;
      grandparent.isRed = true;
      this.#rotate(grandparent, other(side));
    }
    if (this.#root) this.#root.isRed = false;
  }

  /** Rotates a node down to one side. Its child on the other side takes its place. */
  #rotate(node: Node, side: Side): void {
    const risen = node.children[other(side)];
    if (risen === undefined) return;
    const moved = risen.children[side];
    node.children[other(side)] = moved;
    if (moved) moved.parent = node;
    risen.parent = node.parent;
    if (node.parent === undefined) this.#root = risen;
    else node.parent.children[node.parent.children[0] === node ? 0 : 1] = risen;
    risen.children[side] = node;
    node.parent = risen;
  }
}

function other(side: Side): Side {
  return side === 0 ? 1 : 0;
}

function compareEnds(a: Uint8Array | undefined, b: Uint8Array | undefined): number {
  if (a === undefined || b === undefined) return Number(a === undefined) - Number(b === undefined);
  return compare(a, b);
}

function isFound(node: Node | undefined, key: Uint8Array, rangeEnd: Uint8Array): boolean {
  if (node === undefined) return false;
  const [smaller, larger] = node.children;
  if (compare(key, node.start) < 0) return isFound(smaller, key, rangeEnd);
  if (compareEnds(key, node.end) < 0) return true;
  // Here the end of the range cuts the search short.
  if (compare(node.start, rangeEnd) >= 0) return false;
  return isFound(smaller, key, rangeEnd) || isFound(larger, key, rangeEnd);
}
