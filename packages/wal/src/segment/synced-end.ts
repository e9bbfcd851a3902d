import { crc32c } from '@quorate/crc32c';
import type { Clock, Disk, DiskFile, Timer, UrgentDisk } from '@quorate/ports';

/** A position in the log: the number of a segment, and bytes from its start. */
export interface SyncedEnd {
  readonly sequence: number;
  readonly offset: number;
  /** When the file with this position was created, by `Disk.birthOf`; 0 if that was not known. */
  readonly birth?: bigint;
}

/** etcd ignores names that end like this. It only appends, so the position stays true. */
export const syncedEndName = 'synced.tmp';

/** Sequence, offset and birth as 64-bit numbers, and their checksum. It fits in a sector, so it is never torn. */
const fileBytes = 28;

/** How long the file may lag behind the log, in milliseconds. Under load, one write then covers hundreds of others. */
const lagMsMax = 200;

/** The file is opened anew after so many writes, and at the end, in case somebody has deleted or replaced it. */
const keptWritesMax = 25;

/** The position up to which the log is known to have been synced; undefined if the file is missing or damaged. */
export async function readSyncedEnd(disk: Disk, directory: string): Promise<SyncedEnd | undefined> {
  const path = `${directory}/${syncedEndName}`;
  if ((await disk.kind(path)) !== 'file') return undefined;
  const bytes = Buffer.alloc(fileBytes);
  const file = await disk.open(path, 'read');
  await file.read(bytes, 0).finally(() => file.close());
  return decodeSyncedEnd(bytes);
}

function encodeSyncedEnd({ sequence, offset, birth }: Required<SyncedEnd>): Buffer {
  const bytes = Buffer.alloc(fileBytes);
  bytes.writeBigUInt64LE(BigInt(sequence), 0);
  bytes.writeBigUInt64LE(BigInt(offset), 8);
  bytes.writeBigInt64LE(birth, 16);
  bytes.writeUInt32LE(crc32c(bytes, 0, 0, 24), 24);
  return bytes;
}

export function decodeSyncedEnd(bytes: Buffer): SyncedEnd | undefined {
  if (bytes.length < fileBytes || bytes.readUInt32LE(24) !== crc32c(bytes, 0, 0, 24)) return undefined;
  const [sequence, offset] = [Number(bytes.readBigUInt64LE(0)), Number(bytes.readBigUInt64LE(8))];
  return { sequence, offset, birth: bytes.readBigInt64LE(16) };
}

/** What `synced.tmp` is worth. */
export type Provenance =
  /** the member has written it here */
  | 'own'
  /** it is the same file, but a program may have overwritten it with a copy */
  | 'retouched'
  | 'copied'
  /** or damaged */
  | 'missing';

export async function provenanceOf(disk: Disk, directory: string, end: SyncedEnd | undefined): Promise<Provenance> {
  const path = `${directory}/${syncedEndName}`;
  if (end === undefined) return 'missing';
  if (end.birth && ((await disk.birthOf(path)) ?? end.birth) !== end.birth) return 'copied';
  return (await disk.wasRetouched?.(path)) ? 'retouched' : 'own';
}

/** `synced.tmp`, open for writing. */
interface OpenFile {
  readonly file: DiskFile;
  readonly birth: bigint;
  /** The same file, through the ordinary way to the disk. */
  toSync?: DiskFile;
}

/**
 * Records how far the log has been synced, because a log that lost its end looks like a shorter one. A position is
 * written only after its sync, so the file may lag, but is never ahead.
 *
 * Positions are written in order, through the log's own way to the disk. One that nobody waits for is synced through
 * the ordinary way, so that no append waits for that sync, nor for whatever that sync waits for.
 */
export class SyncedEndWriter {
  readonly #disk: Disk;
  readonly #urgent: UrgentDisk;
  readonly #directory: string;
  readonly #path: string;
  readonly #clock: Clock | undefined;
  readonly #noSync: boolean;
  #unwritten: SyncedEnd | undefined;
  #timer: Timer | undefined;
  #isDue = false;
  #isLogBusy = false;
  #isNameDurable = false;
  #writing: Promise<void> | undefined;
  /** Set from the start of a write that nobody waits for until the end of its sync. */
  #background: Promise<void> | undefined;
  /** Stays open between such writes, which would otherwise take seven trips to other threads instead of two. */
  #kept: OpenFile | undefined;
  #keptWritesLeft = 0;
  /** The newest position, if it was written only through `#kept`. */
  #unsaved: SyncedEnd | undefined;

  /** With `noSync`, no position would be true, so the file is removed instead. */
  constructor(disk: Disk, directory: string, clock: Clock | undefined, noSync = false) {
    this.#disk = disk;
    this.#urgent = disk.urgent ?? disk;
    this.#directory = directory;
    this.#path = `${directory}/${syncedEndName}`;
    this.#clock = noSync ? undefined : clock;
    this.#noSync = noSync;
  }

  /** Call it before each write to the log. The position waits, so that a disk that hangs gets no more work. */
  logIsBusy(): void {
    this.#isLogBusy = true;
  }

  /** Call it after each write or sync, with the position if that is synced. Writes it soon, but only with a clock. */
  logIsIdle(end: SyncedEnd | undefined): void {
    if (this.#clock === undefined) return;
    this.#isLogBusy = false;
    this.#unwritten = end ?? this.#unwritten;
    if (this.#unwritten === undefined) return;
    if (this.#isDue && this.#writing === undefined && this.#background === undefined) {
      const closed = this.#keptWritesLeft-- > 0 ? undefined : this.#closeKept();
      this.#background = this.#start(this.#writeKept(this.#unwritten))
        .then(() => this.#syncKept())
        .catch(() => (this.#keptWritesLeft = 0))
        .then(() => closed)
        .then(() => (this.#background = undefined));
      return;
    }
    this.#timer ??= this.#clock.setTimer(lagMsMax, () => {
      this.#timer = undefined;
      this.#isDue = true;
      if (!this.#isLogBusy) this.logIsIdle(undefined);
    });
  }

  /** Writes the position now. */
  async save(end: SyncedEnd): Promise<void> {
    while (this.#writing !== undefined) await this.#writing;
    await this.#start(this.#noSync ? this.#disk.remove(this.#path) : this.correct(end));
  }

  /** Replaces a position that is no longer true, or rejects. */
  async correct(end: SyncedEnd): Promise<void> {
    // This may create another file than the one that is kept open.
    [this.#unsaved, this.#keptWritesLeft] = [undefined, 0];
    const { file, birth } = await this.#open();
    try {
      await file.write(encodeSyncedEnd({ ...end, birth }), 0);
      await file.sync();
    } finally {
      await file.close();
    }
    await this.#syncName(this.#urgent);
  }

  async close(): Promise<void> {
    this.#timer?.cancel();
    const end = this.#unwritten ?? this.#unsaved;
    await (end === undefined ? this.#writing : this.save(end));
    await this.#background;
    await this.#closeKept();
  }

  #start(writing: Promise<void>): Promise<void> {
    this.#unwritten = undefined;
    this.#isDue = false;
    this.#writing = writing
      // The log itself is intact, and an older position is still true.
      .catch(() => {})
      .then(() => {
        this.#writing = undefined;
      });
    return this.#writing;
  }

  async #open(): Promise<OpenFile> {
    const file = await this.#urgent.open(this.#path, 'create');
    try {
      // Without a clock, this is a tool that prepares a log, which may then be copied to its member.
      return { file, birth: (this.#clock && (await this.#urgent.birthOf(this.#path))) ?? 0n };
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  async #writeKept(end: SyncedEnd): Promise<void> {
    this.#unsaved = end;
    this.#kept ??= await this.#open();
    await this.#kept.file.write(encodeSyncedEnd({ ...end, birth: this.#kept.birth }), 0);
  }

  async #syncKept(): Promise<void> {
    const kept = this.#kept;
    if (kept === undefined) return;
    kept.toSync ??= await this.#disk.open(this.#path, 'read-write');
    await kept.toSync.sync();
    await this.#syncName(this.#disk);
  }

  async #closeKept(): Promise<void> {
    const kept = this.#kept;
    [this.#kept, this.#keptWritesLeft] = [undefined, keptWritesMax - 1];
    await Promise.allSettled([kept?.file.close(), kept?.toSync?.close()]);
  }

  async #syncName(disk: UrgentDisk): Promise<void> {
    if (!this.#isNameDurable) await disk.syncDirectory(this.#directory);
    this.#isNameDurable = true;
  }
}
