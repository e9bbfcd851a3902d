import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Part } from './parts.ts';
import { type Result, runPart, type Setting } from './run-part.ts';

/** The results of the parts for one state of the sources. Each part has its own files, so machines can share the work. */
export class Qualification {
  /** Has `PART.json` with the results of all attempts, and `PART-ATTEMPT.log` with the output of each. */
  readonly folder: string;
  readonly #sources: string;
  readonly #currentSources: () => string;

  /** `currentSources` names the state of the sources, such as their commit. */
  constructor(parent: string, currentSources: () => string) {
    this.#currentSources = currentSources;
    this.#sources = currentSources();
    this.folder = join(parent, this.#sources);
    mkdirSync(this.folder, { recursive: true });
  }

  /** The parts that have neither passed nor failed. */
  remaining(parts: readonly Part[]): readonly Part[] {
    return parts.filter((part) => this.#latest(part).outcome === 'not run');
  }

  /** Runs parts one after the other. One that is interrupted gets no result. Throws if the sources change. */
  async run(parts: readonly Part[], setting: Setting, say: (line: string) => void): Promise<void> {
    for (const part of parts) {
      const earlier = this.#attempts(part);
      const logPath = join(this.folder, `${part.name}-${earlier.length + 1}.log`);
      say(`${part.name}: ${part.command} > ${logPath}`);
      const result = await runPart(part, logPath, setting);
      if (setting.signal.aborted) return;
      if (this.#currentSources() !== this.#sources) throw new Error(`the sources changed while ${part.name} ran`);
      const path = this.#pathOf(part);
      writeFileSync(`${path}.new`, JSON.stringify([...earlier, result]));
      renameSync(`${path}.new`, path);
      say(`${part.name}: ${result.outcome}`);
    }
  }

  /** 0 if all of these parts have passed, 1 if one has failed, and otherwise 2. */
  exitStatus(parts: readonly Part[]): number {
    if (parts.some((part) => this.#latest(part).outcome === 'failed')) return 1;
    return this.remaining(parts).length > 0 ? 2 : 0;
  }

  /** A Markdown table of the parts, followed by their notes. */
  table(parts: readonly Part[]): string {
    const width = Math.max(4, ...parts.map(({ name }) => name.length));
    const row = (name: string, minutes: string, result: string) =>
      `| ${name.padEnd(width)} | ${minutes.padStart(7)} | ${result} |`;
    const rows = parts.map((part) =>
      row(part.name, (this.#latest(part).seconds / 60).toFixed(1), this.#describe(part)),
    );
    const notes = parts.flatMap((part) => this.#latest(part).notes.map((note) => `- ${part.name}: ${note}`));
    const counts = (['passed', 'failed', 'not run'] as const).map(
      (outcome) => `${parts.filter((part) => this.#latest(part).outcome === outcome).length} ${outcome}`,
    );
    const head = [row('part', 'minutes', 'result'), row('---', '---:', '---')];
    return [[...head, ...rows], notes, [`Parts of ${this.#sources}: ${counts.join(', ')}`]]
      .filter((lines) => lines.length > 0)
      .map((lines) => lines.join('\n'))
      .join('\n\n');
  }

  #describe(part: Part): string {
    const { outcome, notes } = this.#latest(part);
    if (outcome !== 'passed') return outcome.toUpperCase();
    const has = (start: string) => notes.some((note) => note.startsWith(start));
    const hasFailed = this.#attempts(part).some((attempt) => attempt.outcome === 'failed');
    const remarks = [
      has('LEFT OUT') && 'in part',
      has('RETRIED') && 'with retries',
      hasFailed && 'after it had failed',
    ];
    return [outcome, ...remarks.filter(Boolean)].join(', ');
  }

  #latest(part: Part): Result {
    return this.#attempts(part).at(-1) ?? { outcome: 'not run', seconds: 0, notes: [] };
  }

  #attempts(part: Part): readonly Result[] {
    const path = this.#pathOf(part);
    return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : [];
  }

  #pathOf({ name }: Part): string {
    return join(this.folder, `${name}.json`);
  }
}
