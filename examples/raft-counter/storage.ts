// A node's files: a write-ahead log, and snapshots of the state machine. No step is atomic with the next one, so their
// order decides what a crash leaves behind:
//
//   1. the snapshot's file      Alone, it is ignored.
//   2. its record in the log    It counts only once the stored commit index has reached it.
//   3. entries, then hard state The commit index is written last, so it never points beyond what is stored.
//   4. removing older files     Only after all of this is synced.

import { mkdirSync } from 'node:fs';
import { NodeDisk } from '@quorate/node-ports';
import { type ConfState, MemoryStorage, type RaftSnapshot, type Ready } from '@quorate/raft';
import { loadNewestSnapFile, purgeSnapFiles, saveSnapFile } from '@quorate/snapshot';
import { hasWal, validSnapshotRecords, Wal } from '@quorate/wal';

/** Entries that stay in memory behind a snapshot, so that a node that is only a little behind does not need it. */
const catchUpEntries = 5;

const disk = new NodeDisk();

export class Storage {
  /** What raft reads. It gets only what is on disk. */
  readonly memory = new MemoryStorage();
  readonly #folder: string;
  readonly #wal: Wal;

  private constructor(folder: string, wal: Wal) {
    this.#folder = folder;
    this.#wal = wal;
  }

  /** Creates the files, or reads the newest snapshot that counts and the log after it. */
  static async open(folder: string): Promise<Storage> {
    const directory = `${folder}/wal`;
    mkdirSync(folder, { recursive: true });
    if (!(await hasWal(disk, directory))) {
      return new Storage(folder, await Wal.create({ disk, directory, metadata: new Uint8Array(0) }));
    }
    const from = (await validSnapshotRecords(disk, directory)).at(-1) ?? { index: 0, term: 0 };
    const { snapshot } = await loadNewestSnapFile(disk, folder, ({ index }) => index === from.index);
    if (from.index > 0 && snapshot === undefined)
      throw new Error(`${folder} lacks the snapshot of entry ${from.index}`);
    const { wal, hardState, entries } = await Wal.open({ disk, directory, from });
    const storage = new Storage(folder, wal);
    if (snapshot) storage.memory.applySnapshot(snapshot);
    storage.memory.setHardState(hardState);
    storage.memory.append(entries);
    return storage;
  }

  /** Stores what raft asks for. Resolves when the messages of this Ready may be sent. */
  async store({ snapshot, entries, hardState }: Ready): Promise<void> {
    if (snapshot) await this.#save(snapshot);
    await this.#wal.append(hardState, entries);
    if (snapshot) this.memory.applySnapshot(snapshot);
    this.memory.append(entries);
    if (hardState) this.memory.setHardState(hardState);
  }

  /** Stores the state machine as of an applied entry, and drops what that makes needless. */
  async compact(index: number, confState: ConfState, data: Uint8Array): Promise<void> {
    await this.#save(this.memory.createSnapshot(index, confState, data));
    if (index - catchUpEntries >= this.memory.firstIndex()) this.memory.compact(index - catchUpEntries);
    this.#wal.releaseTo(index);
    await this.#wal.purge(1);
    // Files of a leader's snapshots that a crash has interrupted may be newer than this one.
    const { snapshot: newest } = await loadNewestSnapFile(disk, this.#folder);
    if (newest?.metadata.index === index) await purgeSnapFiles(disk, this.#folder, 1);
  }

  async #save(snapshot: RaftSnapshot): Promise<void> {
    await saveSnapFile(disk, this.#folder, snapshot);
    await this.#wal.saveSnapshot(snapshot.metadata);
  }
}
