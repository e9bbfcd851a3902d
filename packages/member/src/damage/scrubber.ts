import { type Clock, DiskError, type Timer } from '@quorate/ports';
import type { MemberState } from '../state/member-state.ts';
import { damageIn, problemIn } from './database-damage.ts';

/** Each pass waits first as if it had read this many bytes, so that a small database is not read all the time. */
const restBytes = 10 * 1024 * 1024;

/** Reads the whole database again and again, slowly, so that damage is found before a client or a restart finds it. */
export class Scrubber {
  readonly #state: MemberState;
  readonly #clock: Clock;
  readonly #bytesPerSecond: number;
  #timer: Timer | undefined;
  #isStopped = false;

  constructor(state: MemberState, clock: Clock, bytesPerSecond: number) {
    this.#state = state;
    this.#clock = clock;
    this.#bytesPerSecond = bytesPerSecond;
  }

  start(): void {
    if (this.#isStopped) return;
    void this.#waitFor(restBytes)
      .then(() => this.#pass())
      .then(() => this.start());
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  /** Never resolves after `stop`. */
  #waitFor(bytes: number): Promise<void> {
    return new Promise((resolve) => {
      this.#timer = this.#clock.setTimer((1000 * bytes) / this.#bytesPerSecond, resolve);
    });
  }

  async #pass(): Promise<void> {
    const { damage, backend } = this.#state;
    const { reports } = damage;
    // A leader's snapshot may replace the database.
    const isWanted = () => !this.#isStopped && backend === this.#state.backend;
    try {
      for await (const bytes of backend.database.scrub()) {
        if (!isWanted()) return;
        await this.#waitFor(bytes);
      }
      // A compaction may have freed the page, or the disk may work again.
      if (isWanted() && damage.reports === reports && damage.found?.kind === 'pages') damage.clear();
    } catch (error) {
      const isUnreadable = error instanceof DiskError && error.code === 'io';
      if (isWanted() && (isUnreadable || damageIn(error))) damage.report({ kind: 'pages', problem: problemIn(error) });
    }
  }
}
