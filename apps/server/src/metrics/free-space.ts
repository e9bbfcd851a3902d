import { statfs } from 'node:fs/promises';
import { freeBytesIn } from '@quorate/node-ports/process';
import type { Clock } from '@quorate/ports';
import { gauges } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

/** A scrape waits this long for the file systems, in milliseconds, and then reports what they said last. */
const patienceMs = 200;

/** A member creates a few files for each snapshot and each segment of its log. */
const inodesMin = 16;

/** The bytes that new files in a folder can take. Some file systems count no inodes, and report 0 of 0. */
export async function roomIn(folder: string): Promise<number> {
  const { files, ffree } = await statfs(folder);
  return files > 0 && ffree < inodesMin ? 0 : freeBytesIn(folder);
}

/** The free space of the file systems that hold a member's files. */
export class FreeSpace implements MetricGroup {
  readonly families: MetricGroup['families'] = [
    gauges('quorate_disk_free_bytes', 'Free space on the disk of the database and of the log; 0 without inodes.', () =>
      Array.from(this.#bytes, ([file, bytes]) => [{ file }, bytes]),
    ),
  ];
  readonly #clock: Pick<Clock, 'setTimer'>;
  readonly #measures: Readonly<Record<string, () => Promise<number>>>;
  readonly #bytes = new Map<string, number>();
  /** Only one for each file at a time, because each that hangs takes a thread. */
  readonly #measuring = new Set<string>();

  constructor(clock: Pick<Clock, 'setTimer'>, measures: Readonly<Record<string, () => Promise<number>>>) {
    this.#clock = clock;
    this.#measures = measures;
  }

  /** Call it before a scrape. Never rejects, and resolves soon even if a disk hangs. */
  measure(): Promise<void> {
    const measurements = Object.entries(this.#measures)
      .filter(([file]) => !this.#measuring.has(file))
      .map(async ([file, measure]) => {
        this.#measuring.add(file);
        this.#bytes.set(file, await measure().finally(() => this.#measuring.delete(file)));
      });
    const { promise, resolve } = Promise.withResolvers<void>();
    const timer = this.#clock.setTimer(patienceMs, resolve);
    void Promise.allSettled(measurements).then(() => resolve());
    return promise.finally(() => timer.cancel());
  }
}
