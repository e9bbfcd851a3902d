import { mkdtemp, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Cluster } from './cluster.ts';
import { History } from './history.ts';
import { describePlan, planOf } from './plan.ts';
import { quorateProgram } from './programs.ts';

export interface HistoryOptions {
  /** The path of the server under test. */
  readonly program: string;
  /** Stays on Quorate for five minutes, which leases need to get a checkpoint. */
  readonly lingers?: boolean;
  /** Keeps the data directories after a failure. */
  readonly keeps?: boolean;
  /** Prints each action. */
  readonly tells?: boolean;
}

export interface Outcome {
  /** `etcd failed` means that the cluster failed a check before Quorate had run on it, or without it. */
  readonly verdict: 'passed' | 'failed' | 'etcd failed';
  /** What happened, for people. */
  readonly report: string;
}

/** Runs the history of a seed. After a failure, it leaves the story and the members' logs in a temporary folder. */
export async function runHistory(seed: number, options: HistoryOptions): Promise<Outcome> {
  const plan = planOf(seed);
  const story: string[] = [];
  await using cluster = new Cluster(plan.settings, (line) => {
    story.push(`${new Date().toISOString().slice(11, 21)} ${line}`);
    if (options.tells) console.log(`seed ${seed} ${story.at(-1)}`);
  });
  const history = new History(cluster, plan, seed);
  try {
    await history.livePast();
    await history.migrate(quorateProgram(options.program), options.lingers ?? false);
    await history.goBack();
    const counts = `${history.steps} steps, ${cluster.ledger.acknowledgedWrites} writes`;
    return { verdict: 'passed', report: `${describePlan(plan)}: ${counts}` };
  } catch (error) {
    const folder = await mkdtemp(join(tmpdir(), `quorate-history-${seed}-`));
    const places = cluster.machines.map(({ name, process }) => `${name}: ${process.dataDir}`);
    if (options.keeps) for (const { process } of cluster.machines) process.keep();
    const lines = [JSON.stringify(plan.settings), ...story, String(error), ...(options.keeps ? places : [])];
    await writeFile(join(folder, 'story.txt'), `${lines.join('\n')}\n`);
    for (const { name, process } of cluster.everyMachine) {
      await writeFile(join(folder, `${name}.log`), process.log.raw.join('\n'));
    }
    const report = [describePlan(plan), `after: ${story.at(-1)}`, (error as Error).message, `see ${folder}`];
    return { verdict: cluster.hasRunQuorate ? 'failed' : 'etcd failed', report: report.join('\n  ') };
  }
}
