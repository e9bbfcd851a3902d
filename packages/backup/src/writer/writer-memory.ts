import { type Disk, type Logger, parentOf } from '@quorate/ports';
import { readFile, writeDurably } from '@quorate/snapshot/files';
import type { Lineage } from '../ancestry/rivals.ts';
import type { Stamps } from '../object/segment.ts';
import { restoredFromFile } from '../restore/restore-backup.ts';

/** A timeline's last segment may be followed by some that never arrived, or by those of another timeline. */
const stampsMax = 64;

export interface MemoryOptions {
  readonly disk: Disk;
  /** The file that remembers the target. Its folder must exist. */
  readonly path: string;
  /** The folder `member` of the data directory, in which a restore says where the data comes from. */
  readonly memberFolder?: string;
}

/** What a member knows about its backups, and cannot read from a target that does not respond. */
export interface Remembered {
  /** The timeline that its data was last found to belong to. */
  readonly timelineId?: string | undefined;
  /** The entries of the log with which its cluster's last segments end. */
  readonly stamps?: Stamps | undefined;
  /** Since when changes have been waiting, by the wall clock, if that is long. */
  readonly unsavedSinceMs?: number | undefined;
  /** Members whose data differs, until the target has a note about them. */
  readonly suspects?: readonly string[] | undefined;
}

/** Keeps that across restarts, in a file beside the one of `KnownTarget`. Without options, only in memory. */
export class WriterMemory {
  value: Remembered = {};
  /** Resolves when the file has been read, and all changes so far are written. Never rejects. */
  settled: Promise<void>;
  /** The timeline that this process has found to be its own. The file may be a copy of another cluster's. */
  confirmedTimelineId: string | undefined;
  readonly #options: MemoryOptions | undefined;
  readonly #write: () => Promise<void>;

  /** `owner` names the cluster and the target. A file about others is ignored. */
  constructor(options: MemoryOptions | undefined, owner: string, logger: Logger) {
    const [disk, path] = [options?.disk, `${options?.path}.state`];
    this.#options = options;
    this.#write = async () => {
      const content = JSON.stringify({ owner, value: this.value });
      if (disk === undefined) return;
      await writeDurably(disk, parentOf(path), path, Buffer.from(content)).catch((error) =>
        logger.warn('cannot record the state of the backups', { path, error }),
      );
    };
    const read = async () => {
      const stored = disk && JSON.parse(Buffer.from(await readFile(disk, path)).toString());
      // 0.4.0 trusts the milestones in this file, and nothing here keeps them up to date.
      if (stored?.owner === owner) this.value = { ...stored.value, milestones: undefined, ...this.value };
    };
    this.settled = read().catch(() => {});
  }

  /** Call this at the start, before the source advances. The file may have outlived the member's data. */
  startAt(step: number): void {
    this.settled = this.settled.then(() => {
      const { stamps = {} } = this.value;
      if (Object.keys(stamps).every((index) => Number(index) <= step)) return;
      this.value = { ...this.value, stamps: reachedBy(step, stamps) };
      return this.#write();
    });
  }

  /** Adds those up to a step, and keeps the newest ones. */
  addStamps(added: Stamps, step: number): void {
    const stamps = Object.entries({ ...this.value.stamps, ...reachedBy(step, added) });
    this.update({ stamps: Object.fromEntries(stamps.sort(([a], [b]) => Number(a) - Number(b)).slice(-stampsMax)) });
  }

  /** What a restore has recorded, for a cluster whose first timeline begins at `nowMs`. */
  async restoredFrom(nowMs: number): Promise<Lineage['restoredFrom']> {
    const { disk, memberFolder } = this.#options ?? {};
    if (disk === undefined || memberFolder === undefined) return undefined;
    return readFile(disk, `${memberFolder}/${restoredFromFile}`)
      .then((content) => JSON.parse(Buffer.from(content).toString(), (_, value) => value ?? nowMs))
      .catch(() => undefined);
  }

  update(change: Remembered): void {
    this.confirmedTimelineId = change.timelineId ?? this.confirmedTimelineId;
    const value = { ...this.value, ...change };
    if (JSON.stringify(value) === JSON.stringify(this.value)) return;
    this.value = value;
    this.settled = this.settled.then(this.#write);
  }
}

function reachedBy(step: number, stamps: Stamps): Stamps {
  return Object.fromEntries(Object.entries(stamps).filter(([index]) => Number(index) <= step));
}
