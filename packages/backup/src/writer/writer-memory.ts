import type { Disk } from '@quorate/ports';
import { type Logger, parentOf } from '@quorate/ports';
import { readFile, writeDurably } from '@quorate/snapshot';
import type { Milestones } from '../piece/segment.ts';

export interface KnownPlaceOptions {
  readonly disk: Disk;
  /** The file that remembers the target. Its folder must exist. */
  readonly path: string;
}

/** What a member knows about its backups, and cannot read from a target that does not respond. */
export interface Remembered {
  /** The timeline that its data was last found to belong to. */
  readonly timelineId?: string | undefined;
  /** Of its cluster's log. */
  readonly milestones?: Milestones | undefined;
  /** Since when changes have been waiting, by the wall clock, if that is long. */
  readonly unsavedSinceMs?: number | undefined;
  /** Members whose data differs, until the target has a note about them. */
  readonly suspects?: readonly string[] | undefined;
}

/** Keeps that across restarts, in a file beside the one of `KnownPlace`. Without options, only in memory. */
export class WriterMemory {
  value: Remembered = {};
  /** Resolves when the file has been read, and all changes so far are written. Never rejects. */
  settled: Promise<void>;
  readonly isDurable: boolean;
  /** Whether the file was written on another host or in another directory, and no timeline was confirmed since. */
  hasMoved = false;
  readonly #write: () => Promise<void>;

  /** `owner` names the cluster and the target. A file about others is ignored. */
  constructor(options: KnownPlaceOptions | undefined, owner: string, logger: Logger, host?: string) {
    const [disk, path] = [options?.disk, `${options?.path}.state`];
    this.isDurable = disk !== undefined;
    // Docker names each new container with 12 random digits.
    const place = host?.replace(/^[\da-f]{12}:/, ':');
    let storedPlace: string | undefined;
    this.#write = async () => {
      const content = Buffer.from(
        JSON.stringify({ owner, place: this.hasMoved ? storedPlace : place, value: this.value }),
      );
      if (disk === undefined) return;
      await writeDurably(disk, parentOf(path), path, content).catch((error) =>
        logger.warn('cannot record the state of the backups', { path, error }),
      );
    };
    const read = async () => {
      const stored = disk && JSON.parse(Buffer.from(await readFile(disk, path)).toString());
      if (stored?.owner !== owner) return;
      this.value = { ...stored.value, ...this.value };
      storedPlace = stored.place;
      this.hasMoved = storedPlace !== undefined && storedPlace !== place;
    };
    this.settled = read().catch(() => {});
  }

  /** The file may have outlived the member's data. Call this at the start, before a snapshot can advance `step`. */
  forgetMilestonesAfter(step: number): void {
    this.settled = this.settled.then(() => {
      const all = Object.entries(this.value.milestones ?? {});
      const reached = all.filter(([index]) => Number(index) <= step);
      if (reached.length === all.length) return;
      this.value = { ...this.value, milestones: Object.fromEntries(reached) };
      return this.#write();
    });
  }

  update(change: Remembered): void {
    const value = { ...this.value, ...change };
    const hasArrived = this.hasMoved && change.timelineId !== undefined;
    if (hasArrived) this.hasMoved = false;
    else if (JSON.stringify(value) === JSON.stringify(this.value)) return;
    this.value = value;
    this.settled = this.settled.then(this.#write);
  }
}
