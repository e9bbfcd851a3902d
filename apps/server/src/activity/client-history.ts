import { allAtOnce } from '@quorate/scheduler';
import { ClientSums } from './client-sums.ts';
import type { ClientTable } from './client-table.ts';

const minuteMs = 60_000;

/** Six hours, as in the console's charts. */
const minutesMax = 360;

/** What is kept of a minute: about 10 kB at most. */
const clientsMax = 5;
const kindsMax = 3;

/** While it lasts, more are kept, so that a steady client is not displaced by a new burst in each period. */
const openClientsMax = 100;
const openKindsMax = 10;

/** The clients from `startMs` to `endMs` on the monotonic clock. */
export interface PastClients {
  readonly startMs: number;
  endMs: number;
  readonly sums: ClientSums;
}

/** The busiest clients of each of the last minutes. */
export class ClientHistory {
  /** The oldest first. */
  readonly #minutes: PastClients[] = [];

  /** Adds a period that is over. */
  add(table: ClientTable, startMs: number, endMs: number): void {
    let minute = this.#minutes.at(-1);
    if (minute === undefined || minute.endMs - minute.startMs >= minuteMs) {
      minute?.sums.keepTop(clientsMax, kindsMax);
      minute = { startMs, endMs, sums: new ClientSums() };
      if (this.#minutes.push(minute) > minutesMax + 1) this.#minutes.shift();
    }
    const [period, connections] = [new ClientSums(), new Map()];
    period.addTable(table, connections);
    allAtOnce(period.addConnections(connections));
    minute.endMs = endMs;
    minute.sums.add(period);
    minute.sums.keepTop(openClientsMax, openKindsMax);
  }

  /** The minute around a time, or all since then; `undefined` if there is none. */
  at(timeMs: number, untilNow: boolean): PastClients | undefined {
    const found = this.#minutes.filter(
      ({ startMs, endMs }, at) =>
        (endMs > timeMs || at === this.#minutes.length - 1) && (untilNow || startMs <= timeMs),
    );
    const [first, last] = [found[0], found.at(-1)];
    if (first === undefined || last === undefined) return undefined;
    const sums = new ClientSums();
    for (const minute of found) sums.add(minute.sums);
    return { startMs: first.startMs, endMs: last.endMs, sums };
  }
}
