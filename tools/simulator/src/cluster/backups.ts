import { zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { type BackupTarget, type Compression, FolderTarget } from '@quorate/backup';
import type { BackupStorage, Member } from '@quorate/member';
import { type SeededRandom, SimulatedDisk, type VirtualClock } from '@quorate/ports/simulated';
import { endRevisionOf, stateBuckets, stateLine } from '../checks/restored-content.ts';
import type { Settings } from '../run/settings.ts';
import type { Life } from './member-life.ts';

/** The longest way to a near and a far target, in milliseconds. Only a near one lets a brief leader store anything. */
const latenciesMsMax = [20, 20, 800];

/** How long changes may wait before members copy each other's stamps, in milliseconds. See `timelines.md`. */
const stampsCopiedAfterMs = 20_000;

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
  /**
   * The revisions at which a member started, took over a database, or recorded a snapshot while it was alone. Its
   * log may have had no request then.
   */
  readonly unloggedAt: Set<number> = new Set();
  /** Whether members drop their whole log at each snapshot. It may then have no request at any revision. */
  readonly dropsWholeLog: boolean;
  /** Users, roles and leases after each request, by its index in the log, and at 0 those before the first. */
  readonly states: Map<number, { readonly revision: number; readonly state: readonly string[] }> = new Map();
  /** The timelines that were begun, and whether their writers could have continued another one. */
  readonly timelines: Map<string, boolean> = new Map();
  /** The timelines whose last segment is by a member that was removed before the others had to copy its stamps. */
  readonly orphaned: Set<string> = new Set();
  /** The last entry that a log lacked when its member began a timeline. */
  droppedIndex = 0;
  readonly #lastSegments = new Map<string, { readonly memberId: bigint; readonly atMs: number }>();
  /** The timelines in the order in which they got data, again after each change to another. */
  readonly #written: string[] = [];
  readonly #seen = new Set<bigint>();
  readonly #clock: VirtualClock;
  readonly #random: SeededRandom;
  readonly #firstRevision: number;
  readonly #latencyMsMax: number;

  constructor(clock: VirtualClock, random: SeededRandom, { firstRevision, catchUpEntries }: Settings) {
    this.dropsWholeLog = catchUpEntries === 0;
    this.#firstRevision = firstRevision;
    this.#clock = clock;
    this.#random = random;
    this.#latencyMsMax = latenciesMsMax[random.below(latenciesMsMax.length)] as number;
    this.target = new FolderTarget(new SimulatedDisk(), '/backups');
  }

  /** A member has started, and may have to write backups. `revisionNow` is the newest of the cluster. */
  opened(member: Member, revisionNow: () => number): void {
    if (this.states.size === 0) this.#record(0, member);
    if (this.#seen.has(member.id)) this.forgottenAt.push(revisionNow());
    this.#seen.add(member.id);
    const { store } = member.state;
    this.unloggedAt.add(store.revision);
    store.onRestore(() => {
      this.forgottenAt.push(revisionNow());
      this.unloggedAt.add(store.revision);
    });
  }

  storageOf(life: Life, member: Member): BackupStorage {
    return { target: this.#seenBy(life, member), compression: compressionNow, requireSpace() {} };
  }

  /** A member has applied a request, and has not counted its entry yet. */
  applied(member: Member): void {
    if (!this.states.has(member.appliedIndex + 1)) this.#record(member.appliedIndex + 1, member);
    const { membership } = member.state;
    for (const [timeline, { memberId, atMs }] of this.#lastSegments) {
      const isSoon = this.#clock.monotonicMs() - atMs < stampsCopiedAfterMs;
      if (isSoon && membership.removedIds().includes(memberId)) this.orphaned.add(timeline);
    }
  }

  /** An only member keeps no entries behind a snapshot. */
  recordedSnapshot({ state: { membership, store } }: Member): void {
    if (membership.list().length === 1) this.unloggedAt.add(store.revision);
  }

  #record(index: number, { state: { backend, store } }: Member): void {
    const state: string[] = [];
    for (const bucket of stateBuckets) {
      backend.bucket(bucket).forEach((key, value) => void state.push(stateLine(bucket, key, value)));
    }
    this.states.set(index, { revision: store.revision, state });
  }

  /** The target as one process reaches it. When the process dies, nothing in it continues. */
  #seenBy(life: Life, member: Member): BackupTarget {
    const reach = async <T>(work: () => Promise<T>): Promise<T> => {
      await this.#travel(life);
      const result = await work();
      await this.#travel(life);
      return result;
    };
    const { target } = this;
    let listedRevision = 0;
    let sawBase = false;
    let sawKeysMs = Number.POSITIVE_INFINITY;
    const put = (name: string, content: Uint8Array): Promise<void> => {
      const [, timeline] = name.split('/');
      // A probe belongs to no timeline.
      if (timeline === undefined) return target.put(name, content);
      // Without the last stored record, nothing may be left to prove that a timeline is the cluster's own.
      // Nor does a writer wait for a silent member's proof while nothing could be restored anyway.
      const mayLackProof =
        this.forgottenAt.length > 0 && (member.state.store.compactRevision >= listedRevision || !sawBase);
      // What arrives after a writer has begun its timeline cannot have stopped it.
      const sawKeys = sawKeysMs <= Number(timeline.split('-')[1]);
      // A former leader's late base backup makes timelines overlap, just as a late segment does.
      const isWritten = name.includes('/segments/') || name.endsWith('.last') || !this.timelines.has(timeline);
      if (isWritten && this.#written.at(-1) !== timeline) this.#written.push(timeline);
      if (name.includes('/segments/')) {
        this.#lastSegments.set(timeline, { memberId: member.id, atMs: this.#clock.monotonicMs() });
        this.orphaned.delete(timeline);
      }
      if (!this.timelines.has(timeline)) {
        let dropped = member.appliedIndex;
        while (dropped > 0 && member.requestAt(dropped) !== undefined) dropped--;
        this.droppedIndex = Math.max(this.droppedIndex, dropped);
        // While one leader begins a timeline, another may continue the last one, or begin one with the same number. A
        // writer settles that with another one, and with a second if objects arrive late again.
        const numbers = this.#written.map((id) => Number.parseInt(id, 10));
        const isConcurrent = numbers.slice(-4).some((number, at, last) => number <= (last[at - 1] ?? 0));
        this.timelines.set(timeline, sawKeys && !mayLackProof && !isConcurrent);
      }
      return target.put(name, content);
    };
    const list: BackupTarget['list'] = async (prefix) => {
      const objects = await reach(() => target.list(prefix));
      for (const { name } of objects) listedRevision = Math.max(listedRevision, endRevisionOf(name));
      sawBase ||= objects.some(({ name }) => name.endsWith('.last'));
      if (listedRevision > this.#firstRevision) sawKeysMs = Math.min(sawKeysMs, life.clock.wallMs());
      return objects;
    };
    return {
      url: target.url,
      put: (name, content) => reach(() => put(name, content)),
      get: (name) => reach(() => target.get(name)),
      has: (name) => reach(() => target.has(name)),
      list,
      remove: (names) => reach(() => target.remove(names)),
    };
  }

  async #travel({ clock }: Life): Promise<void> {
    const ms = this.#random.below(this.#latencyMsMax);
    const isLost = this.isUnreliable && this.#random.below(10) === 0;
    await new Promise<void>((resolve) => this.#clock.setTimer(ms, resolve));
    if (clock.isDead) await new Promise(() => {});
    if (isLost) throw new Error('the place for backups did not respond');
  }
}
