import { setTimeout as wait } from 'node:timers/promises';
import { type DetachedState, openDetachedState } from '@quorate/member';
import { NodeClock, NodeDisk, NodeRandom } from '@quorate/node-ports';
import { DiskError, unlessAborted } from '@quorate/ports';
import { type Entry, EntryType } from '@quorate/protocol';
import { Sharing, type Slices } from '@quorate/scheduler';
import type { SnapshotPosition } from '@quorate/wal';
import { committedEntries } from '@quorate/wal/segments';
import { DifferenceError } from './differences.ts';
import { readEtcd } from './etcd-files.ts';
import { hasEverHad, learnerAddedBy } from './members.ts';
import type { Run } from './run.ts';
import { shortTtlOf } from './tables.ts';
import { UnsafeWriteFinder } from './unsafe-write-finder.ts';

/** In milliseconds: for how long the log may lack entries that the database has, and how often to look. */
const logLagMsMax = 5000;
const pollMs = 200;

const disk = new NodeDisk();

/** The snapshot in the scratch folder, to which Quorate's code applies etcd's log. */
export class Replay {
  readonly state: DetachedState['state'];
  /** The `shortTtlOf` each grant that was applied. */
  readonly askedTtls = new Set<number>();
  readonly #run: Run;
  readonly #applier: DetachedState['applier'];
  readonly #finder: UnsafeWriteFinder;
  readonly #log: AsyncGenerator<Entry[], void>;
  #target: SnapshotPosition = { index: 0, term: 0 };
  /** Committed entries that were read, and lie beyond the target. */
  #unapplied: Entry[] = [];

  private constructor(run: Run, own: DetachedState) {
    const { index } = own.state.consistentIndex;
    this.state = own.state;
    this.#run = run;
    this.#applier = own.applier;
    this.#finder = new UnsafeWriteFinder(own, run.onUnsafeWrite);
    this.#log = committedEntries(disk, run.walDirectory, index + 1, () => this.#target);
    run.progress.index = index;
  }

  static async open(run: Run): Promise<Replay> {
    const clock = new NodeClock();
    const opening = openDetachedState(run.scratch.databasePath, {
      clock,
      disk,
      random: new NodeRandom(),
      sharing: new Sharing({ clock, processBytes: run.memoryBytesMax }),
      fail: (error) => run.giveUp(`cannot write the scratch database: ${(error as Error).message}`),
      onRequest(logged, index, error) {
        if (logged.kind === 'leaseGrant') replay.askedTtls.add(shortTtlOf(logged.request.ttl));
        replay.#finder.request(logged, index, error);
      },
      onMemberChanged: ({ kind }, { isLearner }) => kind === 'add' && isLearner && replay.#finder.learner(),
    });
    const replay: Replay = new Replay(run, await unlessAborted(opening, run.ended));
    return replay;
  }

  async close(): Promise<void> {
    await this.#log.return();
    await this.state.close();
  }

  /** Rejects with a DifferenceError if Quorate cannot apply an entry, and with another error if the log lacks one. */
  async applyUpTo(target: SnapshotPosition): Promise<void> {
    const { state } = this;
    const { ended, progress, giveUp } = this.#run;
    this.#target = target;
    for (let readMs = performance.now(); state.consistentIndex.index < target.index; ended.throwIfAborted()) {
      if (this.#unapplied.length === 0) {
        const { done, value } = await this.#log.next();
        if (done || (value.length === 0 && performance.now() - readMs > logLagMsMax)) {
          throw new Error(
            `etcd's log lacks entry ${progress.index + 1}, as after a purge or a snapshot from the leader`,
          );
        }
        if (value.length === 0) await wait(pollMs);
        this.#unapplied = value;
      }
      const entries = await this.#take(target.index - state.consistentIndex.index);
      if (entries.length === 0) continue;
      for (let room = state.roomForChanges(); room; room = state.roomForChanges()) await room;
      try {
        for (const entry of entries) this.#finder.entry(entry);
        await state.store.sharing.turns.runUrgently(this.#apply(entries));
      } catch (error) {
        if (error instanceof DiskError) giveUp(error.message);
        ended.throwIfAborted();
        const what = `Quorate cannot apply entry ${state.consistentIndex.index + 1}: ${(error as Error).message}`;
        throw new DifferenceError({ what, revision: state.store.revision });
      }
      progress.index = state.consistentIndex.index;
      readMs = performance.now();
    }
  }

  *#apply(entries: readonly Entry[]): Slices<void> {
    while (!this.#applier.apply(entries)) yield this.#applier.wait;
  }

  /** etcd's `--max-learners` is not known, so its database says whether it has accepted a further learner. */
  async #take(countMax: number): Promise<Entry[]> {
    const nextLearner = this.#unapplied.findIndex((entry, at) => at > 0 && learnerAddedBy(entry) !== undefined);
    const [first, ...rest] = this.#unapplied.splice(0, nextLearner < 0 ? countMax : Math.min(countMax, nextLearner));
    if (first === undefined) return [];
    const id = learnerAddedBy(first);
    if (id === undefined || !this.state.membership.list().some(({ isLearner }) => isLearner)) return [first, ...rest];
    const { value: isAccepted } = await readEtcd(this.#run, (etcd) => hasEverHad(etcd, id));
    return [isAccepted ? first : { ...first, type: EntryType.EntryNormal, data: new Uint8Array(0) }, ...rest];
  }
}
