import type { Stats } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import type { Clock } from '@quorate/ports';
import type { ReadFile } from '../config/read-config.ts';
import { inTurn, noteDevice } from '../tls/file-system-turns.ts';
import { withoutPauses } from './without-pauses.ts';

/** A file system that has not responded within so many milliseconds hangs. */
const responseMsMax = 3_000;

/** Far more than the largest bundle of authorities. */
const fileBytesMax = 16 * 1024 * 1024;

/** Paths with a turn that is overdue. This outlives the member, which starts again after each repair. */
const hanging = new Set<string>();

/** Gives the synchronous code of a start its files, without blocking on a file system that hangs. */
export class StartFiles {
  readonly #clock: Clock;
  readonly #parsed = new Map<string, { readonly input: unknown; readonly result: Promise<unknown> }>();

  constructor(clock: Clock) {
    this.#clock = withoutPauses(clock);
  }

  /** Runs `work` in the turn of the path's file system. Rejects if that hangs, and adds no work to it then. */
  async at<Result>(path: string, work: (found: Stats | Error) => Promise<Result>): Promise<Result> {
    const hang = () => new Error(`the file system of ${path} does not respond`);
    if (hanging.has(path)) throw hang();
    const turn = inTurn(path, async () => {
      const found = await stat(path).catch((error: Error) => error);
      if ('dev' in found) noteDevice(path, found.dev);
      return work(found);
    }).finally(() => hanging.delete(path));
    const { promise: late, reject } = Promise.withResolvers<never>();
    const timer = this.#clock.setTimer(responseMsMax, () => {
      hanging.add(path);
      reject(hang());
    });
    return Promise.race([turn, late]).finally(() => timer.cancel());
  }

  /**
   * Reads the files, and settles as `parse` does with them. Parsing takes milliseconds, so it is repeated only if the
   * files or `settings` differ from the last call with this `name`. Resolves with undefined if a file was handed to the
   * process as a pipe, such as /dev/stdin, which cannot be read again.
   */
  async parse<Result>(
    name: string,
    paths: readonly string[],
    settings: unknown,
    parse: (read: ReadFile) => Result | Promise<Result>,
  ): Promise<Result | undefined> {
    const files = new Map<string, Buffer | Error>();
    for (const path of new Set(paths.filter((each) => each !== ''))) {
      const contents = await this.at(path, (found) => contentsOf(path, found).catch((error: Error) => error));
      if (contents === undefined) return undefined;
      files.set(path, contents);
    }
    const read = (path: string) => {
      const contents = files.get(path) ?? new Error(`${path} was not read`);
      if (contents instanceof Error) throw contents;
      return contents;
    };
    const input = [settings, files];
    let last = this.#parsed.get(name);
    if (!last || !isDeepStrictEqual(last.input, input)) last = { input, result: Promise.resolve(read).then(parse) };
    this.#parsed.set(name, last);
    return last.result as Promise<Result>;
  }
}

async function contentsOf(path: string, found: Stats | Error): Promise<Buffer | undefined> {
  const isHandedOver = /^\/(dev\/(stdin$|fd\/)|proc\/)/.test(path);
  if (isHandedOver) return undefined;
  if (!('dev' in found)) throw found;
  if (found.isFIFO()) throw new Error(`${path} is a pipe, so a start would wait until something writes to it`);
  if (found.size > fileBytesMax) throw new Error(`${path} has more than ${fileBytesMax} bytes`);
  return found.isCharacterDevice() ? Buffer.alloc(0) : readFile(path);
}
