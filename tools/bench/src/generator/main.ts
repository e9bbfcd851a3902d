import type { GeneratorReport, GeneratorTask } from './generator-task.ts';
import { runCalls } from './run-calls.ts';
import { runFill } from './run-fill.ts';
import { startGreedy } from './run-greedy.ts';

/**
 * The generator process: reads its task from its argument and prints its report. It exits when its input closes, so it
 * never outlives the benchmark.
 */
process.stdin.on('end', () => process.exit(1)).resume();

const task: GeneratorTask = JSON.parse(process.argv[2] ?? '{}');
console.log(JSON.stringify(await run(task)));
if (task.kind !== 'greedy') process.exit(0);

async function run(task: GeneratorTask): Promise<GeneratorReport> {
  switch (task.kind) {
    case 'fill':
      return runFill(task);
    case 'calls':
      return runCalls(task);
    case 'greedy':
      await startGreedy(task);
      return { requests: 0, seconds: 0, p50Micros: 0, p99Micros: 0, maxMicros: 0 };
  }
}
