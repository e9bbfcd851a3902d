import { type Disk, type Logger, parentOf } from '@quorate/ports';
import { readFile, writeDurably } from '@quorate/snapshot/files';
import type { Lineage } from '../ancestry/rivals.ts';
import type { LogStamp, Milestones } from '../object/segment.ts';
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
  /** Of its cluster's log. */
  readonly milestones?: Milestones | undefined;
  /** The entries of the log with which its last segments end. */
  readonly stamps?: Milestones | undefined;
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
  readonly isDurable: boolean;
  /** Whether the file was written on another host or in another directory, and no timeline was confirmed since. */
  hasMoved = false;
  readonly #options: MemoryOptions | undefined;
  readonly #write: () => Promise<void>;

  /** `owner` names the cluster and the target. A file about others is ignored. */
  constructor(options: MemoryOptions | undefined, owner: string, logger: Logger, host?: string) {
    const [disk, path] = [options?.disk, `${options?.path}.state`];
    this.isDurable = disk !== undefined;
    this.#options = options;
    // Docker names each new container with 12 random digits.
    const stableHost = host?.replace(/^[\da-f]{12}:/, ':');
    let storedHost: string | undefined;
    this.#write = async () => {
      const content = JSON.stringify({ owner, place: this.hasMoved ? storedHost : stableHost, value: this.value });
      if (disk === undefined) return;
      await writeDurably(disk, parentOf(path), path, Buffer.from(content)).catch((error) =>
        logger.warn('cannot record the state of the backups', { path, error }),
      );
    };
    const read = async () => {
      const stored = disk && JSON.parse(Buffer.from(await readFile(disk, path)).toString());
      if (stored?.owner !== owner) return;
      this.value = { ...stored.value, ...this.value };
      storedHost = stored.place;
      this.hasMoved = storedHost !== undefined && storedHost !== stableHost;
    };
    this.settled = read().catch(() => {});
  }

  /** Call this at the start, before the source advances. The file may have outlived the member's data. */
  startAt(step: number): void {
    this.settled = this.settled.then(() => {
      const { milestones, stamps } = this.value;
      if (Object.keys({ ...milestones, ...stamps }).every((index) => Number(index) <= step)) return;
      this.value = { ...this.value, milestones: reachedBy(step, milestones), stamps: reachedBy(step, stamps) };
      return this.#write();
    });
  }

  addStamp({ index, crc }: LogStamp): void {
    const stamps: Milestones = { ...this.value.stamps, [index]: crc };
    this.update({ stamps: Object.fromEntries(Object.entries(stamps).slice(-stampsMax)) });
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
    const hasArrived = this.hasMoved && change.timelineId !== undefined;
    const value = { ...this.value, ...change };
    if (hasArrived) this.hasMoved = false;
    else if (JSON.stringify(value) === JSON.stringify(this.value)) return;
    this.value = value;
    this.settled = this.settled.then(this.#write);
  }
}

export function reachedBy(step: number, milestones: Milestones = {}): Milestones {
  return Object.fromEntries(Object.entries(milestones).filter(([index]) => Number(index) <= step));
}
