import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Authority } from '@quorate/e2e';
import { Cluster } from './cluster.ts';
import { etcdOf, GoHistory, settingsOf } from './go-history.ts';
import { describeGoPlan, type GoPlan } from './go-plan.ts';
import { buildGoClient } from './go-programs.ts';
import { type Program, quorateProgram } from './programs.ts';
import type { HistoryOptions, Outcome } from './run-history.ts';

/** A program that sees this on etcd says nothing about Quorate. */
const stuck = /^waited in vain|^(?!get).* failed: /;

/**
 * Runs a plan on etcd and on Quorate at the same time, and compares what each program has seen. After a failure, it
 * leaves all that, the plan and the logs in a temporary folder.
 */
export async function runGoHistory(plan: GoPlan, options: HistoryOptions): Promise<Outcome> {
  using authority = new Authority();
  const folder = await mkdtemp(join(tmpdir(), 'quorate-go-history-'));
  const files = { goClient: buildGoClient(), certificate: authority.issue('certified'), folder };
  const settings = await settingsOf(plan, files);
  const runOn = async (program: Program): Promise<string[][] | Error> => {
    const story: string[] = [];
    await using cluster = new Cluster(settings, (line) => {
      story.push(`${new Date().toISOString().slice(11, 21)} ${line}`);
      if (options.tells) console.log(`${program.name} ${story.at(-1)}`);
    });
    const seen = await new GoHistory(cluster, plan, program, files).run().catch((error: Error) => error);
    const save = (name: string, text: string) => writeFile(join(folder, `${program.kind}-${name}`), text);
    await save('seen.json', JSON.stringify({ story, seen }, undefined, 1));
    for (const { name, process } of cluster.machines) await save(`${name}.log`, process.log.raw.join('\n'));
    return seen;
  };
  const [expected, actual] = await Promise.all([runOn(etcdOf(plan)), runOn(quorateProgram(options.program))]);
  const failure = async (verdict: Outcome['verdict'], lines: readonly string[]): Promise<Outcome> => {
    await writeFile(join(folder, 'plan.json'), JSON.stringify(plan));
    return { verdict, report: [describeGoPlan(plan), ...lines, `see ${folder}`].join('\n  ') };
  };
  if (actual instanceof Error) return failure('failed', [actual.message]);
  if (expected instanceof Error) return failure('etcd failed', [expected.message]);

  const differences = { failed: [] as string[], 'etcd failed': [] as string[] };
  for (const [index, { route, identity }] of plan.programs.entries()) {
    const [theirs = [], ours = []] = [expected[index], actual[index]];
    const at = [...theirs, undefined].findIndex((line, place) => line !== ours[place] || stuck.test(line ?? ''));
    if (at < 0) continue;
    const lines = [`program ${index} (${route}, ${identity})`, `etcd:    ${theirs[at]}`, `Quorate: ${ours[at]}`];
    differences[stuck.test(theirs[at] ?? '') ? 'etcd failed' : 'failed'].push(lines.join('\n    '));
  }
  const all = Object.values(differences).flat();
  if (all.length > 0) return failure(differences.failed.length > 0 ? 'failed' : 'etcd failed', all);
  await rm(folder, { recursive: true });
  return { verdict: 'passed', report: `${describeGoPlan(plan)}: ${expected.flat().length} observations` };
}
