import type { Clock } from '../../clock.ts';
import { type Disk, DiskError, type DiskFile, type OpenMode } from '../../disk.ts';
import type { SeededRandom } from '../seeded-random.ts';
import { DirectoryTree } from './directory-tree.ts';
import { FileNode, type Survival } from './file-node.ts';
import type { DiskOperation, Fault, FaultPlan, OperationKind } from './operation.ts';
import { type FileDevice, SimulatedFile } from './simulated-file.ts';

export type { Survival } from './file-node.ts';

export interface SimulatedDiskOptions {
  /** Decides which operations fail. Can be changed later through `faults`. */
  readonly faults?: FaultPlan;
  /** Measures the duration of operations. Without it, each operation ends in the turn in which it began. */
  readonly clock?: Clock;
  /** Duration of an operation in milliseconds. Requires a clock. Default: 0, which means the next turn. */
  readonly latencyMs?: (operation: DiskOperation) => number;
  /** Maximum total size of all files. Beyond it, writes and truncates fail with `no-space`. Default: no limit. */
  readonly capacityBytes?: number;
  /** Maximum number of open files. Beyond it, `open` fails with `too-many-files`. Default: no limit. */
  readonly openFilesMax?: number;
  /** Records every operation in `operations`. Default: false. */
  readonly record?: boolean;
}

/**
 * A disk in memory that can lose unsynced data, as real ones do. Data is durable after a `sync` of its file, and names
 * after a `syncDirectory` of their directory. `crash` decides what happens to everything else. Operations are counted,
 * so that a test can make each of them fail in turn: run it once to get `operationCount`, then once for each operation.
 */
export class SimulatedDisk implements Disk, FileDevice {
  /** Decides which operations fail. Called before each operation. */
  faults: FaultPlan | undefined;
  /**
   * Makes operations hang: if this returns a promise, the operation ends only once that resolves. Like `latencyMs`, it
   * stays in effect after a crash.
   */
  hangs: ((operation: DiskOperation) => Promise<void> | undefined) | undefined;
  /** Whether nothing is in the system's cache, so that synchronous reads would hold up everything else. */
  hasSlowReads = false;
  /** How many reads did so nevertheless. */
  slowReads = 0;
  /** Called for each synchronous read, so that a simulation can charge its time to the process. */
  onBlockingRead: (() => void) | undefined;
  /** Whether all writes and changes to directories fail with `read-only`. */
  readOnly = false;
  readonly operations: DiskOperation[] = [];
  readonly #options: SimulatedDiskOptions;
  #tree = new DirectoryTree();
  #operationCount = 0;
  #births = 0n;
  #openFiles = 0;
  #powered = true;
  /** Number of crashes. File handles and running operations from before the last one are invalid. */
  #life = 0;

  constructor(options: SimulatedDiskOptions = {}) {
    this.#options = options;
    this.faults = options.faults;
  }

  /** Number of operations so far, including failed ones. */
  get operationCount(): number {
    return this.#operationCount;
  }

  /** False between a simulated power cut and `crash` or `kill`. */
  get powered(): boolean {
    return this.#powered;
  }

  get openFiles(): number {
    return this.#openFiles;
  }

  /**
   * Simulates a power cut and a restart. Open files become invalid and locks are released. `survival` decides how much
   * unsynced data is kept; for `some` and `torn`, `random` chooses. Afterwards no more faults are injected.
   */
  crash(survival: Survival, random?: SeededRandom): void {
    this.kill();
    this.#tree.crash(survival, random);
    for (const [, file] of this.#tree.files()) file.crash(survival, random);
  }

  /**
   * Simulates the death of the process, as by `kill -9`. Like `crash`, but unsynced data stays in the system's cache:
   * the next process reads it, and a later power cut can still take it away.
   */
  kill(): void {
    this.#life++;
    this.#openFiles = 0;
    this.#powered = true;
    this.faults = undefined;
    for (const [, file] of this.#tree.files()) file.lockedBy = undefined;
  }

  /** An independent disk without options, in the state that `kill` would leave now. Not counted. */
  copy(): SimulatedDisk {
    const copy = new SimulatedDisk();
    copy.#tree.copyFrom(this.#tree);
    copy.#births = this.#births;
    return copy;
  }

  /** Returns to an earlier `copy`, as a virtual machine returns to a snapshot. Nothing shows that. Not counted. */
  revertTo(earlier: SimulatedDisk): void {
    this.kill();
    this.#tree = new DirectoryTree();
    this.#tree.copyFrom(earlier.#tree);
    if (earlier.#births > this.#births) this.#births = earlier.#births;
    this.settle();
  }

  /** Makes everything durable, as after a long time without writes. */
  settle(): void {
    this.#tree.settle();
    for (const [, file] of this.#tree.files()) file.settle();
  }

  /** A file's content as a reader would see it; undefined if it does not exist. Not counted. */
  contents(path: string): Uint8Array | undefined {
    const { node } = this.#tree.find(path);
    if (node?.kind !== 'file') return undefined;
    const bytes = new Uint8Array(node.size);
    node.read(bytes, 0);
    return bytes;
  }

  /** Creates a durable file and its parent directories. Not counted. */
  place(path: string, content: Uint8Array): void {
    this.#tree.makeDirectory(`${path}/..`);
    const { directory, name } = this.#tree.find(path);
    const node = this.#newFile();
    node.write(content, 0);
    node.settle();
    this.#tree.change([{ directory, name, node }]);
    this.#tree.settle();
  }

  /** Flips one bit (0 … 7) of one byte on the medium. Not counted. */
  flipBit(path: string, position: number, bit: number): void {
    const { node } = this.#tree.find(path);
    if (node?.kind !== 'file' || position >= node.size) throw new Error(`no byte ${position} in ${path}`);
    node.flipBit(position, bit);
  }

  /** Replaces bytes on the medium, within one block of 4,096. Not counted. */
  overwrite(path: string, position: number, bytes: Uint8Array): void {
    const { node } = this.#tree.find(path);
    const end = position + bytes.length;
    if (node?.kind !== 'file' || end > node.size) throw new Error(`no byte ${end - 1} in ${path}`);
    node.overwrite(position, bytes);
  }

  /** The paths of all files, sorted. Not counted. */
  paths(): string[] {
    return [...this.#tree.files()].map(([path]) => path).sort();
  }

  async open(path: string, mode: OpenMode): Promise<DiskFile> {
    const creates = mode === 'create' || mode === 'create-new';
    const missing = this.#tree.find(path).node === undefined;
    return this.perform(creates && missing ? 'create' : 'open', path, 0, () => this.#openNow(path, mode));
  }

  async list(path: string): Promise<string[]> {
    this.#checkPower(path);
    return [...this.#tree.findDirectory(path).entries.keys()].sort();
  }

  async kind(path: string): Promise<'file' | 'directory' | undefined> {
    this.#checkPower(path);
    try {
      return this.#tree.find(path).node?.kind;
    } catch {
      return undefined;
    }
  }

  async birthOf(path: string): Promise<bigint> {
    this.#checkPower(path);
    const { node } = this.#tree.find(path);
    if (node?.kind !== 'file') throw new DiskError('not-found', path, `cannot look at ${path}: no such file`);
    return node.birth;
  }

  makeDirectory(path: string): Promise<void> {
    return this.perform('make-directory', path, 0, () => this.#tree.makeDirectory(path));
  }

  rename(from: string, to: string): Promise<void> {
    return this.perform('rename', from, 0, () => {
      const source = this.#tree.find(from);
      const target = this.#tree.find(to);
      if (source.node === undefined) throw new DiskError('not-found', from, `cannot rename ${from}: no such file`);
      const { node } = target;
      if (node?.kind === 'directory' && (source.node.kind === 'file' || node.entries.size > 0)) {
        throw new DiskError('exists', to, `cannot rename ${from} to ${to}: a directory is there`);
      }
      this.#tree.change([
        { directory: source.directory, name: source.name, node: undefined },
        { directory: target.directory, name: target.name, node: source.node },
      ]);
    });
  }

  remove(path: string): Promise<void> {
    return this.perform('remove', path, 0, () => {
      const { directory, name, node } = this.#tree.find(path);
      if (node?.kind !== 'file') throw new DiskError('not-found', path, `cannot remove ${path}: no such file`);
      this.#tree.change([{ directory, name, node: undefined }]);
    });
  }

  removeTree(path: string): Promise<void> {
    return this.perform('remove-tree', path, 0, () => {
      const { directory, name, node } = this.#tree.find(path);
      if (node !== undefined) this.#tree.change([{ directory, name, node: undefined }]);
    });
  }

  syncDirectory(path: string): Promise<void> {
    return this.perform('sync-directory', path, 0, () => this.#tree.sync(this.#tree.findDirectory(path)));
  }

  /**
   * Performs a counted operation. `effect` runs during the call; the promise settles when the operation is
   * over.
   */
  async perform<T>(
    kind: OperationKind,
    path: string,
    bytes: number,
    effect: (shortTo?: number) => T,
    position?: number,
  ): Promise<T> {
    const operation = this.#count(kind, path, bytes);
    const result = this.#takeEffect(position === undefined ? operation : { ...operation, position }, effect);
    const life = this.#life;
    await this.#duration(operation);
    if (life !== this.#life) throw powerError(path);
    return result;
  }

  /** The same, synchronously. */
  performNow<T>(kind: OperationKind, path: string, bytes: number, effect: () => T): T {
    if (this.hasSlowReads) this.slowReads++;
    this.onBlockingRead?.();
    return this.#takeEffect(this.#count(kind, path, bytes), effect);
  }

  /** Throws `no-space` if there is no room for `growthBytes` more. */
  reserve(path: string, growthBytes: number): void {
    const { capacityBytes } = this.#options;
    if (capacityBytes === undefined || growthBytes <= 0) return;
    let used = 0;
    for (const [, file] of this.#tree.files()) used += file.size;
    if (used + growthBytes > capacityBytes) throw new DiskError('no-space', path, `no space left for ${path}`);
  }

  #openNow(path: string, mode: OpenMode): DiskFile {
    const { directory, name, node } = this.#tree.find(path);
    if (node?.kind === 'directory') throw new DiskError('io', path, `cannot open ${path}: it is a directory`);
    if (node !== undefined && mode === 'create-new') {
      throw new DiskError('exists', path, `cannot create ${path}: it is there`);
    }
    if (node === undefined && (mode === 'read' || mode === 'read-write')) {
      throw new DiskError('not-found', path, `cannot open ${path}: no such file`);
    }
    if (this.#openFiles >= (this.#options.openFilesMax ?? Number.POSITIVE_INFINITY)) {
      throw new DiskError('too-many-files', path, `cannot open ${path}: too many open files`);
    }
    const file = node ?? this.#newFile();
    if (node === undefined) this.#tree.change([{ directory, name, node: file }]);
    this.#openFiles++;
    const life = this.#life;
    return new SimulatedFile(this, path, file, mode !== 'read', {
      isAlive: () => life === this.#life,
      closed: () => this.#openFiles--,
    });
  }

  #newFile(): FileNode {
    return Object.assign(new FileNode(), { birth: ++this.#births });
  }

  #count(kind: OperationKind, path: string, bytes: number): DiskOperation {
    this.#checkPower(path);
    const operation = { number: ++this.#operationCount, kind, path, bytes };
    if (this.#options.record) this.operations.push(operation);
    return operation;
  }

  #takeEffect<T>(operation: DiskOperation, effect: (shortTo?: number) => T): T {
    const { kind, path } = operation;
    if (this.readOnly && changesMedium(kind))
      throw new DiskError('read-only', path, `the disk of ${path} is read-only`);
    const fault: Fault | undefined = this.faults?.(operation);
    switch (fault?.kind) {
      case undefined:
        return effect();
      case 'fail':
        throw new DiskError(fault.code, path, `cannot ${kind} ${path}: injected failure`);
      case 'short-write':
        if (kind === 'write') effect(Math.min(fault.bytes, operation.bytes));
        throw new DiskError(fault.code, path, `cannot ${kind} ${path}: injected failure after ${fault.bytes} bytes`);
      case 'power-cut-after':
        effect();
        this.#powered = false;
        throw powerError(path);
      case 'power-cut-before':
        this.#powered = false;
        throw powerError(path);
    }
  }

  async #duration(operation: DiskOperation): Promise<void> {
    const { clock, latencyMs } = this.#options;
    const hung = this.hangs?.(operation);
    if (hung) await hung;
    if (clock === undefined) return;
    const ms = latencyMs?.(operation) ?? 0;
    await new Promise<void>((resolve) => {
      if (ms > 0) clock.setTimer(ms, resolve);
      else clock.nextTurn(resolve);
    });
  }

  #checkPower(path: string): void {
    if (!this.#powered) throw powerError(path);
  }
}

const harmless: ReadonlySet<OperationKind> = new Set(['open', 'read', 'lock', 'sync', 'sync-directory']);

function changesMedium(kind: OperationKind): boolean {
  return !harmless.has(kind);
}

function powerError(path: string): DiskError {
  return new DiskError('io', path, `the power of the disk of ${path} is off`);
}
