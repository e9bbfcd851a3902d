import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Inputs } from './inputs.ts';
import type { Part } from './parts.ts';
import type { Result, Setting } from './run-part.ts';

/**
 * The result of each part for each set of inputs that it has run with. These are not in turbo's cache, because that
 * keeps no failures and evicts entries, so a red part would get a second attempt.
 */
export class KeptResults {
  readonly #setting: Setting;
  readonly #inputsOf: (part: Part) => Inputs;

  constructor(setting: Setting, inputsOf: (part: Part) => Inputs) {
    this.#setting = setting;
    this.#inputsOf = inputsOf;
  }

  find(part: Part): Result | undefined {
    const path = `${this.#stemOf(part)}.json`;
    return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : undefined;
  }

  /** Keeps the result and the log of a part that has just ended, if they say something about its inputs. */
  keep(part: Part, result: Result): Result {
    const { root, folder, signal } = this.#setting;
    const changed = this.#inputsOf(part).findChange();
    if (changed !== undefined) {
      return { ...result, outcome: 'INCOMPLETE', notes: [`${changed} has changed meanwhile`, ...result.notes] };
    }
    // A part that lacked a program can pass once that is installed.
    if (signal.aborted || result.outcome === 'INCOMPLETE') return result;
    const stem = this.#stemOf(part);
    const notes = result.outcome === 'FAILED' ? [...result.notes, `see ${relative(root, stem)}.log`] : [];
    mkdirSync(join(folder, 'kept'), { recursive: true });
    copyFileSync(join(folder, `${part.name}.log`), `${stem}.log`);
    writeFileSync(`${stem}.new`, JSON.stringify({ ...result, notes }), { flush: true });
    renameSync(`${stem}.new`, `${stem}.json`);
    return { ...result, notes };
  }

  #stemOf(part: Part): string {
    return join(this.#setting.folder, 'kept', `${part.name}-${this.#inputsOf(part).fingerprint}`);
  }
}
