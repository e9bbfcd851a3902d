import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { KeptResults } from './kept-results.ts';
import type { Part, Stage } from './parts.ts';
import { type Result, runPart, type Setting } from './run-part.ts';

/** The results of all parts. */
export interface Verdict {
  /** Whether each part has run, passed, and left nothing out. */
  readonly isGreen: boolean;
  /** In Markdown, with the notes of the parts. */
  readonly table: string;
}

/**
 * Runs each part once, also after another has failed, unless a result of it is `kept`. Keeps `table.md` in the setting's
 * folder up to date.
 */
export async function runStages(stages: readonly Stage[], setting: Setting, kept?: KeptResults): Promise<Verdict> {
  const parts = stages.flat(2);
  const earlier = new Map(parts.map((part) => [part, kept?.find(part)]));
  const results = new Map(earlier);
  const table = () => tableOf(parts, results, earlier);
  const writeTable = () => writeFileSync(join(setting.folder, 'table.md'), table());
  const runLane = async (lane: readonly Part[]) => {
    for (const part of lane.filter((each) => earlier.get(each) === undefined)) {
      if (setting.signal.aborted) return;
      setting.print(`\n${part.name}: ${part.command}\n`);
      const result = await runPart(part, setting);
      results.set(part, kept?.keep(part, result) ?? result);
      writeTable();
    }
  };
  mkdirSync(setting.folder, { recursive: true });
  writeTable();
  for (const lanes of stages) await Promise.all(lanes.map(runLane));
  return { isGreen: parts.every((part) => results.get(part)?.outcome === 'passed'), table: table() };
}

type Results = ReadonlyMap<Part, Result | undefined>;

/** A table of `results` in Markdown. Those that are also among the `earlier` ones are marked as kept. */
export function tableOf(parts: readonly Part[], results: Results, earlier = results): string {
  const width = Math.max(4, ...parts.map(({ name }) => name.length));
  const row = (name: string, planned: string, minutes: string, result: string) =>
    `| ${name.padEnd(width)} | ${planned.padStart(7)} | ${minutes.padStart(7)} | ${result} |\n`;
  const rows = parts.map((part) => {
    const { seconds = 0, outcome = 'NOT RUN' } = results.get(part) ?? {};
    return row(
      part.name,
      String(part.minutes),
      (seconds / 60).toFixed(1),
      earlier.get(part) ? `${outcome} (kept)` : outcome,
    );
  });
  const notes = parts.flatMap((part) => results.get(part)?.notes.map((note) => `- ${part.name}: ${note}\n`) ?? []);
  return [row('part', 'planned', 'minutes', 'result'), row('---', '---:', '---:', '---'), ...rows, '\n', ...notes].join(
    '',
  );
}
