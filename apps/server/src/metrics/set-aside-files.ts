import { lstat, readdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { adviceOf } from '@quorate/diagnosis/conditions';
import { type Clock, type Logger, Periodic } from '@quorate/ports';
import { gauge } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

/** How soon the gauge shows that an operator has deleted the files, in milliseconds. */
const measureMs = 5_000;

/** The logs and databases of earlier members in this member's directories. Only an operator deletes them. */
export class SetAsideFiles implements MetricGroup {
  readonly families: MetricGroup['families'] = [
    gauge(
      'quorate_set_aside_bytes',
      'Size of the files that replaced or removed members have left.',
      () => this.#bytes,
    ),
  ];
  readonly #directories: readonly string[];
  readonly #periodic: Periodic;
  #bytes = 0;

  /** @param directories those that a start sets aside: the member's and the log's */
  constructor(clock: Clock, directories: readonly string[]) {
    this.#directories = directories;
    this.#periodic = new Periodic(clock);
  }

  /** Files are set aside only before a start, so a member without any does not look again. */
  async start(logger: Logger): Promise<void> {
    const paths = await this.#measure();
    if (paths.length === 0) return;
    logger.warn('files of replaced or removed members take up space', {
      paths,
      bytes: this.#bytes,
      'what-to-do': adviceOf('hint/set-aside'),
    });
    this.#periodic.every(measureMs, () => this.#measure());
  }

  stop(): void {
    this.#periodic.stop();
  }

  async #measure(): Promise<string[]> {
    const paths = (await Promise.all(this.#directories.map(setAsideBeside))).flat();
    let bytes = 0;
    for (const path of paths) {
      for (const name of await namesIn(path, true)) {
        const stats = await lstat(join(path, name)).catch(() => undefined);
        if (stats?.isFile()) bytes += stats.size;
      }
    }
    this.#bytes = bytes;
    return paths;
  }
}

async function setAsideBeside(directory: string): Promise<string[]> {
  const names = await namesIn(dirname(directory), false);
  const own = names.filter((name) => name.startsWith(`${basename(directory)}.damaged-`));
  return own.sort().map((name) => join(dirname(directory), name));
}

/** A directory may be unreadable, or be deleted at any time. */
const namesIn = (path: string, recursive: boolean) => readdir(path, { recursive }).catch((): string[] => []);
