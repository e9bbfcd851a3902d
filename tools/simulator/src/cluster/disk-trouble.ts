import { mark } from '@quorate/ports';
import type { DiskOperation, Fault, FaultPlan, SeededRandom, Survival } from '@quorate/ports/simulated';
import { between } from './link-weather.ts';

const sectorBytes = 512;

/** The log and the database can be on separate disks, which fail independently. */
export type DiskPart = 'log' | 'database' | 'all';

/** The log prepares its files next to its directory, so its path is used as a prefix. */
export const directories: Readonly<Record<DiskPart, string>> = {
  log: '/data/member/wal',
  database: '/data/member/snap',
  all: '/',
};

/** The current problems of a member's disk. */
export class DiskTrouble {
  /** The maximum delay of every write and sync on `slowPart`, in milliseconds. Reads take a fiftieth. */
  slowMsMax = 0;
  slowPart: DiskPart = 'all';
  /** A further delay of every read, in milliseconds. */
  readMs = 0;
  /** How often its log has begun to hang. */
  logHangs = 0;
  isFull = false;
  /** Makes all further syncs fail. */
  syncsFail = false;
  /** Makes single syncs of files or directories fail. */
  failsSync: ((operation: DiskOperation) => boolean) | undefined;
  /** Makes so many further reads of the database fail. */
  readsToFail = 0;
  /** How many more operations to allow before a power cut. Undefined for no power cut. */
  operationsToPowerCut: number | undefined;
  /** Ends the process at the first operation for which it returns how much unsynced data survives. */
  crashesAt: ((operation: DiskOperation) => Survival | undefined) | undefined;
  /** Called when the process has ended in an operation. */
  onCrash: (survival: Survival) => void = () => {};
  /** Called before each operation takes effect. */
  onOperation: (operation: DiskOperation) => void = () => {};
  readonly #random: SeededRandom;
  readonly #hung = new Set<{ readonly part: DiskPart; readonly released: Promise<void> }>();
  /** What has become of the pages of a failed sync, which stay readable until the power fails. */
  #failedSync: 'cached' | 'read' | undefined;

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  /** A member has opened its files. */
  opened(): void {
    if (this.#failedSync !== 'cached') return;
    this.#failedSync = 'read';
    mark('a member starts after a failed sync');
  }

  lostPower(): void {
    if (this.#failedSync === 'read') mark('the power fails after a failed sync and a start');
    this.#failedSync = undefined;
  }

  /** Whether an operation may end with an error. */
  get mayFail(): boolean {
    return this.isFull || this.syncsFail || this.failsSync !== undefined || this.readsToFail > 0;
  }

  /** Whether writes to the log currently hang without an error. */
  get isLogHung(): boolean {
    return [...this.#hung].some(({ part }) => part !== 'database');
  }

  /** How long a read of the database takes, in milliseconds. */
  get databaseReadMs(): number {
    return this.readMs + (this.slowPart === 'log' ? 0 : this.slowMsMax / 50);
  }

  /**
   * Makes all further writes to a part of the disk hang, neither finishing nor failing, until the returned function is
   * called.
   */
  hang(part: DiskPart): () => void {
    const { promise: released, resolve } = Promise.withResolvers<void>();
    const hung = { part, released };
    if (part !== 'database' && !this.isLogHung) this.logHangs++;
    this.#hung.add(hung);
    return () => {
      this.#hung.delete(hung);
      resolve();
    };
  }

  readonly hangs = ({ kind, path }: DiskOperation): Promise<void> | undefined => {
    if (kind === 'read' || kind === 'open' || kind === 'lock') return undefined;
    for (const { part, released } of this.#hung) if (path.startsWith(directories[part])) return released;
    return undefined;
  };

  readonly latencyMs = ({ kind, path }: DiskOperation): number => {
    const slowMs = path.startsWith(directories[this.slowPart]) ? this.slowMsMax : 0;
    if (kind === 'sync' || kind === 'sync-directory') return between(this.#random, 0.3, 2 + slowMs);
    if (kind === 'write' || kind === 'truncate') return between(this.#random, 0.01, 0.1 + slowMs / 4);
    return kind === 'read' ? this.readMs + slowMs / 50 : 0;
  };

  readonly faults: FaultPlan = (operation: DiskOperation): Fault | undefined => {
    const { kind, path, position = 0 } = operation;
    this.onOperation(operation);
    const isCut = this.operationsToPowerCut !== undefined && --this.operationsToPowerCut <= 0;
    const survival = isCut ? 'some' : this.crashesAt?.(operation);
    if (survival !== undefined) {
      if (isCut) this.operationsToPowerCut = undefined;
      else this.crashesAt = undefined;
      this.onCrash(survival);
      return { kind: this.#random.below(2) === 0 ? 'power-cut-after' : 'power-cut-before' };
    }
    if ((this.syncsFail && kind === 'sync') || (kind.startsWith('sync') && this.failsSync?.(operation))) {
      this.#failedSync = 'cached';
      mark('a sync fails');
      return { kind: 'fail', code: 'io' };
    }
    if (this.readsToFail > 0 && kind === 'read' && path.startsWith(directories.database)) {
      this.readsToFail--;
      return { kind: 'fail', code: 'io' };
    }
    if (!this.isFull) return undefined;
    // A file system runs out of whole blocks. A record that ended within a sector would rightly pass for damage.
    const bytes = Math.max(0, sectorBytes * this.#random.below(5) - (position % sectorBytes));
    if (kind === 'write') return { kind: 'short-write', bytes, code: 'no-space' };
    return kind === 'create' || kind === 'make-directory' ? { kind: 'fail', code: 'no-space' } : undefined;
  };
}
