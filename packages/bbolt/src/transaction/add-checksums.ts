import { Node } from '../tree/node.ts';
import type { WritableBucket } from './writable-bucket.ts';

/** Branches that one commit writes anew. They take a few milliseconds, and have some 50 MiB of leaves below them. */
const pagesMax = 128;

/**
 * Stores some of the checksums that a file lacks, because bbolt or an earlier release wrote it. Only the pages that
 * refer to others are written anew, about one in a hundred. `known` has `checksumForParent` of each page, by its id, as
 * the file was opened.
 */
export function addChecksums(root: WritableBucket, known: Uint32Array): void {
  let pagesLeft = pagesMax;

  function addToBucket(bucket: WritableBucket): void {
    const { tree } = bucket;
    if (tree.root === undefined) {
      if (tree.inlineRoot !== undefined || tree.rootChecksum !== 0) return;
      tree.rootChecksum = known[tree.rootId] ?? 0;
      if (tree.rootChecksum !== 0) bucket.touch();
      if (tree.rootChecksum !== 0 || pagesLeft-- <= 0) return;
    }
    addToNode(bucket, tree.rootNode());
  }

  function addToNode(bucket: WritableBucket, node: Node): void {
    for (let index = 0; index < node.count; index++) {
      if (node.isBucket(index)) addToBucket(bucket.bucket(node.key(index)) as WritableBucket);
      if (node.isLeaf) continue;
      const changed = node.changedChildren[index];
      if (changed === undefined) node.childChecksums[index] ||= known[node.child(index)] ?? 0;
      const isDue =
        changed === undefined ? node.childChecksum(index) === 0 && pagesLeft-- > 0 : changed instanceof Node;
      if (isDue) addToNode(bucket, bucket.tree.nodeAt(node, index));
    }
  }

  addToBucket(root);
}
