import { Node } from './node.ts';
import type { WritableTree } from './writable-tree.ts';

/** Fill of the two halves when merging with a neighbour made a node too large. */
const evenFill = 0.5;

/**
 * Prepares a changed tree for writing. Leaves and branches that lost most of their elements are merged with a
 * neighbour, and empty ones are removed. Every separator becomes the first key of its child, which bbolt relies on when
 * it writes. The root ends up as a leaf or with at least two children. This reads pages, so it can fail, but the tree
 * remains valid throughout.
 */
export function settle(tree: WritableTree): void {
  if (tree.root === undefined) {
    return;
  }
  tree.forgetPositions();
  settleChildren(tree, tree.root);
  while (tree.root.isTooLarge(tree.pageRoom)) {
    tree.growRoot();
  }
  lowerRoot(tree);
}

function settleChildren(tree: WritableTree, branch: Node): void {
  for (let index = 0; index < branch.changedChildren.length; index++) {
    const child = branch.changedChildren[index];
    if (child instanceof Node && !child.isLeaf) {
      settleChildren(tree, child);
      index += tree.splitChild(branch, index, tree.fillPercent) - 1;
    }
  }
  if (branch.changedChildren.some((child) => child instanceof Node && child.isUnderfull(tree.pageSize))) {
    mergeChildren(tree, branch);
  }
  for (let index = 0; index < branch.changedChildren.length; index++) {
    const child = branch.changedChildren[index];
    if (child !== undefined && child.count > 0) {
      branch.replaceKey(index, child.key(0));
    }
  }
}

function mergeChildren(tree: WritableTree, branch: Node): void {
  let index = 0;
  while (index < branch.count) {
    const child = branch.changedChildren[index];
    if (!(child instanceof Node) || !child.isUnderfull(tree.pageSize)) {
      index++;
    } else if (child.count === 0) {
      branch.removeChild(index);
    } else if (branch.count === 1) {
      return;
    } else {
      index = mergeWithNeighbour(tree, branch, index);
    }
  }
}

/** Returns the index to continue with: the merged node again if it is still too small, otherwise the next one. */
function mergeWithNeighbour(tree: WritableTree, branch: Node, index: number): number {
  const leftIndex = index > 0 ? index - 1 : index;
  const left = tree.nodeAt(branch, leftIndex);
  const right = tree.nodeAt(branch, leftIndex + 1);
  left.absorb(right);
  branch.removeChild(leftIndex + 1);
  const parts = tree.splitChild(branch, leftIndex, evenFill);
  left.shrunk = parts === 1;
  return left.isUnderfull(tree.pageSize) ? leftIndex : leftIndex + parts;
}

function lowerRoot(tree: WritableTree): void {
  while (tree.root !== undefined && !tree.root.isLeaf && tree.root.count < 2) {
    const { root } = tree;
    if (root.count === 0) {
      tree.root = new Node(true);
    } else {
      tree.root = root.changedChildren[0] === undefined ? undefined : tree.nodeAt(root, 0);
      tree.rootId = tree.root === undefined ? root.child(0) : 0;
      tree.rootChecksum = root.childChecksum(0);
    }
  }
}
