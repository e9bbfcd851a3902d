import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { BenchOptions } from '../options/bench-options.ts';
import { removeAtEnd } from '../process/clean-up.ts';
import { layOut } from '../report/table.ts';
import { runDataCases } from './data-cases.ts';
import { runLogCases } from './log-cases.ts';
import type { Suffering } from './probed-cluster.ts';

/** The most CPU time that a turn may take, in milliseconds. */
const turnCpuMsMax = 100;

/** Runs everything that is known to freeze a member. Resolves with whether all cases stayed within the limits. */
export async function runFreezes(program: string, options: BenchOptions, say: (line: string) => void) {
  const directory = mkdtempSync(resolve(options.directory, 'quorate-freezes-'));
  removeAtEnd(directory);
  const results: (Suffering & { readonly name: string; readonly isMet: boolean })[] = [];
  const report = (name: string, suffering: Suffering) => {
    const isMet = suffering.cpuMs <= turnCpuMsMax && suffering.elections === 0 && suffering.lostLeases === 0;
    results.push({ name, isMet, ...suffering });
    const { seconds, cpuMs, elections, lostLeases } = suffering;
    const harm = `${elections} election(s), ${lostLeases} lost lease(s)`;
    say(`${name}: ${seconds.toFixed(1)} s, longest turn ${Math.round(cpuMs)} ms of CPU time, ${harm}`);
    if (lostLeases > 0) say(`  the benchmark's own longest turn took ${Math.round(suffering.ownTurnMs)} ms`);
    if (!isMet && suffering.stall !== undefined) say(`  ${JSON.stringify(suffering.stall)}`);
  };
  const setting = { program, keys: options.bulkKeys, directory, report };
  await runDataCases(setting);
  await runLogCases(setting);
  const heading = ['', '', 'longest turn: CPU ms', 'ms', 'elections', 'lost leases', 'slowest put: ms'];
  const rows = results.map(({ name, isMet, cpuMs, tookMs, elections, lostLeases, slowestPutMs }) => [
    isMet ? 'met' : 'NOT MET',
    name,
    ...[cpuMs, tookMs, elections, lostLeases, slowestPutMs].map((figure) => `${Math.round(figure)}`),
  ]);
  say(`\n${layOut([heading, ...rows], 2)}`);
  mkdirSync(options.out, { recursive: true });
  writeFileSync(join(options.out, 'freezes.json'), `${JSON.stringify(results, null, 2)}\n`);
  return results.every(({ isMet }) => isMet);
}
