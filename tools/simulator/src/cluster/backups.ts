import { zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { type BackupTarget, BackupWriter, type Compression, DatabaseSource, FolderTarget } from '@quorate/backup';
import type { Member } from '@quorate/member';
import { silentLogger } from '@quorate/ports';
import { type SeededRandom, SimulatedDisk, type VirtualClock } from '@quorate/simulated-ports';
import type { Life } from './member-life.ts';

/** Time between two copies of the database in milliseconds, short enough for several in a run. */
const copyEveryMs = 10_000;
/** Longest time that the place for backups needs for an object, in milliseconds. */
const latencyMsMax = 800;

/** Compresses without the thread pool, which a virtual clock does not wait for. */
export const compressionNow: Compression = {
  compress: async (block) => zstdCompressSync(block),
  decompress: async (block) => zstdDecompressSync(block),
};

/** The continuous backups of the simulated cluster, in a place that is slow and fails every now and then. */
export class Backups {
  readonly target: BackupTarget;
  /** Whether the place fails sometimes. Ends with the other faults. */
  isUnreliable = true;
  /**
   * The cluster's revision whenever a member lost the changes that it keeps for backups, because it restarted or took
   * over a database. From then on, a compaction may leave a gap.
   */
  readonly forgottenAt: number[] = [];
  readonly #seen = new Set<bigint>();
  readonly #clock: VirtualClock;
  readonly #random: SeededRandom;

  constructor(clock: VirtualClock, random: SeededRandom) {
    this.#clock = clock;
    this.#random = random;
    this.target = new FolderTarget(new SimulatedDisk(), '/backups');
  }

  /** A member has started, and may have to write backups. `revisionNow` is the newest of the cluster. */
  opened(life: Life, member: Member, revisionNow: () => number): void {
    const { clock } = life;
    if (this.#seen.has(member.id)) this.forgottenAt.push(revisionNow());
    this.#seen.add(member.id);
    member.state.store.onRestore(() => this.forgottenAt.push(revisionNow()));
    new BackupWriter({
      source: new DatabaseSource({ clusterId: '000000000000c1a5', store: member.state.store, log: member }),
      target: this.#seenBy(life),
      clock,
      copyEveryMs,
      random: this.#random,
      compression: compressionNow,
      logger: silentLogger,
      isResponsible: () => member.leadership.isLeader,
    }).start();
  }

  /** The place as one process reaches it. When the process dies, nothing in it continues. */
  #seenBy(life: Life): BackupTarget {
    const reach = async <T>(work: () => Promise<T>): Promise<T> => {
      await this.#travel(life);
      const result = await work();
      await this.#travel(life);
      return result;
    };
    const { target } = this;
    return {
      url: target.url,
      put: (name, content) => reach(() => target.put(name, content)),
      get: (name) => reach(() => target.get(name)),
      has: (name) => reach(() => target.has(name)),
      list: (prefix) => reach(() => target.list(prefix)),
      remove: (names) => reach(() => target.remove(names)),
    };
  }

  async #travel({ clock }: Life): Promise<void> {
    const ms = this.#random.below(latencyMsMax);
    const isLost = this.isUnreliable && this.#random.below(10) === 0;
    await new Promise<void>((resolve) => this.#clock.setTimer(ms, resolve));
    if (clock.isDead) await new Promise(() => {});
    if (isLost) throw new Error('the place for backups did not respond');
  }
}
