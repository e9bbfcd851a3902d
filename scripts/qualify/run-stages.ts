import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Part, Stage } from './parts.ts';
import { type Result, runPart, type Setting } from './run-part.ts';

/** The results of all parts. */
export interface Verdict {
  /** Whether each part has run, passed, and left nothing out. */
  readonly isGreen: boolean;
  /** In Markdown, with the notes of the parts. */
  readonly table: string;
}

/** Runs each part once, also after another has failed, and keeps `table.md` in the setting's folder up to date. */
export async function runStages(stages: readonly Stage[], setting: Setting): Promise<Verdict> {
  const parts = stages.flat(2);
  const results = new Map<Part, Result>();
  const runLane = async (lane: readonly Part[]) => {
    for (const part of lane) {
      if (setting.signal.aborted) return;
      setting.print(`\n${part.name}: ${part.command}\n`);
      results.set(part, await runPart(part, setting));
      writeFileSync(join(setting.folder, 'table.md'), tableOf(parts, results));
    }
  };
  for (const lanes of stages) await Promise.all(lanes.map(runLane));
  return { isGreen: parts.every((part) => results.get(part)?.outcome === 'passed'), table: tableOf(parts, results) };
}

function tableOf(parts: readonly Part[], results: ReadonlyMap<Part, Result>): string {
  const width = Math.max(4, ...parts.map(({ name }) => name.length));
  const row = (name: string, planned: string, minutes: string, result: string) =>
    `| ${name.padEnd(width)} | ${planned.padStart(7)} | ${minutes.padStart(7)} | ${result} |\n`;
  const rows = parts.map((part) => {
    const { seconds = 0, outcome = 'NOT RUN' } = results.get(part) ?? {};
    return row(part.name, String(part.minutes), (seconds / 60).toFixed(1), outcome);
  });
  const notes = parts.flatMap((part) => results.get(part)?.notes.map((note) => `- ${part.name}: ${note}\n`) ?? []);
  return [row('part', 'planned', 'minutes', 'result'), row('---', '---:', '---:', '---'), ...rows, '\n', ...notes].join(
    '',
  );
}
