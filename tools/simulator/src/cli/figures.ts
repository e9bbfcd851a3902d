import { faultKinds } from '../faults/fault-plan.ts';
import type { RunSummary } from './run-summary.ts';

/** Adds up the results of many runs. */
export class Figures {
  #runs = 0;
  #simulatedMs = 0;
  #events = 0;
  #revisions = 0;
  #acknowledged = 0;
  #terms = 0;
  #undecided = 0;
  #recoveries = 0;
  /** How many runs have reached each mark. */
  readonly marks: Map<string, number> = new Map();
  readonly #faults = new Map<string, number>();

  get runs(): number {
    return this.#runs;
  }

  add(run: RunSummary): void {
    this.#runs++;
    this.#simulatedMs += run.simulatedMs;
    this.#events += run.events;
    this.#revisions += run.revisions;
    this.#acknowledged += run.acknowledged;
    this.#terms += run.terms;
    this.#undecided += run.undecidedHistories;
    this.#recoveries += run.recoveries;
    for (const mark of run.marks.keys()) this.marks.set(mark, (this.marks.get(mark) ?? 0) + 1);
    for (const [kind, count] of run.faultCounts) this.#faults.set(kind, (this.#faults.get(kind) ?? 0) + count);
  }

  /** Formats the totals. `realMs` is the real time that all runs took. */
  describe(realMs: number): string {
    const seconds = Math.max(0.001, realMs / 1000);
    const faults = [...new Set([...faultKinds, ...[...this.#faults.keys()].sort()])]
      .filter((kind) => this.#faults.has(kind))
      .map((kind) => `${kind} ${this.#faults.get(kind)}`);
    const rarest = [...this.marks].sort(([, a], [, b]) => a - b).slice(0, 5);
    return [
      `${this.#runs} seeds, ${(this.#simulatedMs / 3_600_000).toFixed(2)} simulated hours in ${seconds.toFixed(1)} s`,
      `${this.#events} events, ${Math.round(this.#events / seconds)} a second`,
      `${this.#acknowledged} answers to clients, ${this.#revisions} revisions, ${this.#terms} terms with a leader`,
      `${this.#recoveries} copies of disks crashed and recovered`,
      `${this.#undecided} histories of keys that were too long to decide`,
      `faults: ${faults.join(', ') || 'none'}`,
      `seeds that reach the rarest marks: ${rarest.map(([mark, runs]) => `${mark} ${runs}`).join(', ')}`,
    ].join('\n');
  }
}
