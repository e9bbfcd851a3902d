import { DiskError } from '../../disk.ts';
import type { SeededRandom } from '../seeded-random.ts';
import type { FileNode, Survival } from './file-node.ts';

export type DiskNode = FileNode | DirectoryNode;

export class DirectoryNode {
  readonly kind = 'directory';
  /** The entries that a program sees. */
  readonly entries = new Map<string, DiskNode>();
  /** The entries on the medium. */
  durable = new Map<string, DiskNode>();
}

/** An atomic change of directory entries. A rename edits two of them. */
interface Change {
  readonly edits: readonly Edit[];
}

interface Edit {
  readonly directory: DirectoryNode;
  readonly name: string;
  /** The new entry for the name; undefined removes it. */
  readonly node: DiskNode | undefined;
}

interface ResolvedPath {
  readonly directory: DirectoryNode;
  readonly name: string;
  readonly node: DiskNode | undefined;
}

/** The directories of a disk. As in POSIX, changes to them are durable only after the directory is synced. */
export class DirectoryTree {
  readonly root = new DirectoryNode();
  #pending: Change[] = [];

  /** Resolves a path. Its parent directory must exist. */
  find(path: string): ResolvedPath {
    const parts = splitPath(path);
    const name = parts.pop();
    let directory = this.root;
    for (const part of parts) {
      const next = directory.entries.get(part);
      if (next?.kind !== 'directory') throw new DiskError('not-found', path, `cannot find ${path}: no such directory`);
      directory = next;
    }
    return { directory, name: name ?? '', node: name === undefined ? this.root : directory.entries.get(name) };
  }

  findDirectory(path: string): DirectoryNode {
    const { node } = this.find(path);
    if (node?.kind !== 'directory') throw new DiskError('not-found', path, `cannot find ${path}: no such directory`);
    return node;
  }

  change(edits: readonly Edit[]): void {
    for (const { directory, name, node } of edits) {
      if (node === undefined) directory.entries.delete(name);
      else directory.entries.set(name, node);
    }
    this.#pending.push({ edits });
  }

  makeDirectory(path: string): void {
    let directory = this.root;
    for (const name of splitPath(path)) {
      let next = directory.entries.get(name);
      if (next?.kind === 'file')
        throw new DiskError('exists', path, `cannot create directory ${path}: a file is there`);
      if (next === undefined) {
        next = new DirectoryNode();
        this.change([{ directory, name, node: next }]);
      }
      directory = next;
    }
  }

  /** Makes the changes of this directory durable, and also those of other directories on which they depend. */
  sync(synced: DirectoryNode): void {
    const needed = new Set([synced]);
    const kept: Change[] = [];
    const applied: Change[] = [];
    for (const change of this.#pending.toReversed()) {
      if (change.edits.some(({ directory }) => needed.has(directory))) {
        for (const { directory } of change.edits) needed.add(directory);
        applied.push(change);
      } else kept.push(change);
    }
    for (const change of applied.toReversed()) applyDurably(change);
    this.#pending = kept.toReversed();
  }

  /** Makes every change durable. */
  settle(): void {
    for (const change of this.#pending) applyDurably(change);
    this.#pending = [];
  }

  /** Simulates a power cut. Of each directory's unsynced changes, the first few survive, or none, or all. */
  crash(survival: Survival, random: SeededRandom | undefined): void {
    const stopped = new Set<DirectoryNode>();
    for (const change of this.#pending) {
      const keeps = survival === 'all' || (survival !== 'none' && random?.below(2) === 0);
      if (keeps && !change.edits.some(({ directory }) => stopped.has(directory))) applyDurably(change);
      else for (const { directory } of change.edits) stopped.add(directory);
    }
    this.#pending = [];
    restoreDurable(this.root);
  }

  /** Fills an empty tree with copies of another one's files and directories, and of its unsynced changes. */
  copyFrom(original: DirectoryTree): void {
    const copies = new Map<DiskNode, DiskNode>();
    const fill = (directory: DirectoryNode, copy: DirectoryNode): DirectoryNode => {
      copies.set(directory, copy);
      for (const [name, node] of directory.entries) copy.entries.set(name, copyOf(node));
      for (const [name, node] of directory.durable) copy.durable.set(name, copyOf(node));
      return copy;
    };
    const copyOf = <Node extends DiskNode>(node: Node): Node => {
      const copy = copies.get(node) ?? (node.kind === 'file' ? node.copy() : fill(node, new DirectoryNode()));
      copies.set(node, copy);
      return copy as Node;
    };
    fill(original.root, this.root);
    this.#pending = original.#pending.map(({ edits }) => ({
      edits: edits.map(({ directory, name, node }) => ({
        directory: copyOf(directory),
        name,
        node: node && copyOf(node),
      })),
    }));
  }

  /** All files in the tree, with their paths. */
  *files(directory = this.root, prefix = ''): Generator<[path: string, file: FileNode]> {
    for (const [name, node] of directory.entries) {
      if (node.kind === 'file') yield [`${prefix}/${name}`, node];
      else yield* this.files(node, `${prefix}/${name}`);
    }
  }
}

function applyDurably({ edits }: Change): void {
  for (const { directory, name, node } of edits) {
    if (node === undefined) directory.durable.delete(name);
    else directory.durable.set(name, node);
  }
}

function restoreDurable(directory: DirectoryNode): void {
  directory.entries.clear();
  for (const [name, node] of directory.durable) {
    directory.entries.set(name, node);
    if (node.kind === 'directory') restoreDurable(node);
  }
}

/** Splits a path. Relative paths start at the root, which is the working directory of a simulated process. */
function splitPath(path: string): string[] {
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return parts;
}
