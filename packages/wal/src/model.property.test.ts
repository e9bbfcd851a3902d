import { largeValueSizes, SeededRandom, SimulatedDisk, VirtualClock } from '@quorate/ports/simulated';
import type { Entry, HardState } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { Wal } from './index.ts';
import { committedEntries } from './replay/committed-entries.ts';
import { directory, metadata, origin, someEntries } from './testdata/history.ts';
import { inspectWal } from './testdata/inspect-wal.ts';

const seeds = process.env.QUORATE_CASES === 'many' ? 500 : 40;

const told = (entries: readonly Entry[]) => entries.map(({ index, term, data }) => `${index}@${term}:${data.length}`);

/** Uses a log as raft does, and keeps beside it what the log must contain. */
class Model {
  readonly #random: SeededRandom;
  readonly #place: { disk: SimulatedDisk; directory: string; segmentBytes: number; clock: VirtualClock };
  readonly #largeBytes: () => number | undefined;
  #wal!: Wal;
  #snapshot = origin;
  /** The entries after the snapshot. */
  #entries: Entry[] = [];
  #state: HardState = { term: 1, vote: 0n, commit: 0 };
  #pending: Promise<unknown>[] = [];

  constructor(random: SeededRandom) {
    this.#random = random;
    this.#largeBytes = largeValueSizes(random, 100);
    const segmentBytes = [100, 500, 2_000, 20_000][random.below(4)] as number;
    this.#place = { disk: new SimulatedDisk(), directory, segmentBytes, clock: new VirtualClock() };
  }

  async run(): Promise<void> {
    await this.#place.disk.makeDirectory('/data');
    this.#place.disk.settle();
    this.#wal = await Wal.create({ ...this.#place, metadata });
    this.#append(this.#state, []);
    const all = [
      () => this.#extend(this.#lastIndex),
      () => this.#overwrite(),
      () => this.#commit(),
      () => this.#append({ ...this.#state, term: this.#state.term + 1, vote: BigInt(this.#random.below(3)) }, []),
      () => this.#takeSnapshot(),
      () => this.#receiveSnapshot(),
      () => this.#release(),
      () => this.#place.clock.advance(this.#random.below(150)),
      () => this.#reopen(),
    ];
    // Each run leaves some kinds of step out, because one kind undoes what another builds up.
    const steps = all.filter((_, at) => at === 0 || this.#random.below(4) > 0);
    for (let count = 0; count < 40; count++) {
      await steps[this.#random.below(steps.length)]?.();
      if (this.#random.below(2) === 0) await this.#settle();
    }
    await this.#reopen();
    await this.#wal.close();
    expect(this.#place.disk.openFiles).toBe(0);
  }

  get #lastIndex(): number {
    return this.#snapshot.index + this.#entries.length;
  }

  #between(low: number, high: number): number {
    return low + this.#random.below(high - low + 1);
  }

  #settle(): Promise<unknown> {
    return Promise.all(this.#pending.splice(0));
  }

  #append(state: HardState | undefined, entries: Entry[]): void {
    const [first] = entries;
    if (first) this.#entries = [...this.#entries.slice(0, first.index - this.#snapshot.index - 1), ...entries];
    this.#state = state ?? this.#state;
    this.#pending.push(this.#wal.append(state, entries));
  }

  #extend(after: number, state?: HardState): void {
    const [count, usualBytes] = [this.#between(1, 6), this.#random.below(150)];
    this.#append(state, someEntries(count, after, (state ?? this.#state).term, this.#largeBytes() ?? usualBytes));
  }

  #overwrite(): void {
    this.#extend(this.#between(this.#state.commit, this.#lastIndex), { ...this.#state, term: this.#state.term + 1 });
  }

  #commit(): void {
    const commit = Math.min(this.#lastIndex, this.#between(this.#state.commit, this.#lastIndex + 3));
    this.#append({ ...this.#state, commit }, []);
  }

  #takeSnapshot(): void {
    const count = this.#state.commit - this.#snapshot.index;
    const last = this.#entries.splice(0, Math.min(count, this.#between(0, 2 * count))).at(-1);
    if (last === undefined) return;
    this.#snapshot = { index: last.index, term: last.term };
    this.#pending.push(this.#wal.saveSnapshot({ ...this.#snapshot, confState: undefined }));
  }

  /** A leader's snapshot within the log or beyond it. A crash may come before the hard state that installs it. */
  async #receiveSnapshot(): Promise<void> {
    const term = this.#state.term + 1;
    const snapshot = { index: this.#between(this.#state.commit + 1, this.#lastIndex + 5), term };
    this.#append({ ...this.#state, term }, []);
    await this.#wal.saveSnapshot({ ...snapshot, confState: undefined });
    if (this.#random.below(2) === 0) {
      await this.#reopen();
      // The leader then sends the entries that the snapshot covers, or the snapshot again.
      const after = Math.min(this.#lastIndex, snapshot.index - 1);
      if (this.#random.below(2) === 0) {
        return this.#append(
          { ...this.#state, commit: snapshot.index },
          someEntries(snapshot.index - after, after, term),
        );
      }
      await this.#wal.saveSnapshot({ ...snapshot, confState: undefined });
    }
    [this.#snapshot, this.#entries] = [snapshot, []];
    this.#append({ ...this.#state, commit: snapshot.index }, []);
  }

  async #release(): Promise<void> {
    await this.#settle();
    this.#wal.releaseTo(this.#snapshot.index);
    await this.#wal.purge(this.#between(1, 3));
  }

  async #reopen(): Promise<void> {
    const { disk } = this.#place;
    const isClean = this.#random.below(2) === 0;
    if (!isClean) {
      await this.#settle();
      disk.faults = () => ({ kind: 'power-cut-before' });
    }
    await this.#wal.close();
    disk.faults = undefined;
    disk.crash('some', this.#random);
    const inspection = await inspectWal(disk, directory);
    if (inspection.condition === 'damaged') throw inspection.error;
    expect(inspection).toMatchObject({ from: this.#snapshot });
    const { wal, entries, hardState } = await Wal.open({ ...this.#place, from: this.#snapshot });
    expect(told(entries)).toEqual(told(this.#entries));
    // A crash may lose a commit index, and nothing else.
    const commit = isClean ? this.#state.commit : Math.min(hardState.commit, this.#state.commit);
    expect(hardState).toEqual({ ...this.#state, commit });
    const committed: Entry[] = [];
    for await (const some of committedEntries(disk, directory, this.#snapshot.index + 1)) committed.push(...some);
    expect(told(committed)).toEqual(told(entries.slice(0, Math.min(committed.length, commit - this.#snapshot.index))));
    [this.#wal, this.#state] = [wal, hardState];
  }
}

it('a log is a plain array, through appends, overwrites, snapshots, cuts, releases and crashes', async () => {
  for (let seed = 0; seed < seeds; seed++) {
    await new Model(new SeededRandom(seed)).run().catch((cause) => {
      throw new Error(`seed ${seed}: ${cause.message}`, { cause });
    });
  }
});
