import { type ChildProcess, fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { RunOptions } from '../run/simulate.ts';
import type { Runner } from './run-seeds.ts';
import type { RunSummary } from './run-summary.ts';

/** Simulated disks allocate so many buffers that V8 would spend a quarter of the time on full collections. */
const rareCollections = [
  '--external-memory-accounted-in-global-limit',
  '--initial-old-space-size=768',
  '--retain-maps-for-n-gc=100',
  '--no-flush-bytecode',
  '--single-threaded-gc',
];

/** Starts processes that each run one seed at a time. `close` ends them. */
export function startWorkers(count: number): Runner {
  const path = fileURLToPath(new URL('worker.ts', import.meta.url));
  const idle = Array.from({ length: count }, () =>
    fork(path, [], { execArgv: [...process.execArgv, ...rareCollections], serialization: 'advanced' }),
  );
  const all = [...idle];
  return {
    jobs: count,
    async run(options) {
      const worker = idle.pop();
      if (!worker) throw new Error('more seeds at a time than workers');
      const summary = await ask(worker, options);
      idle.push(worker);
      return summary;
    },
    close() {
      for (const worker of all) worker.disconnect();
    },
  };
}

function ask(worker: ChildProcess, options: RunOptions): Promise<RunSummary> {
  return new Promise((resolve, reject) => {
    const onExit = (code: number | null, signal: string | null) =>
      reject(new Error(`the process that ran seed ${options.seed} ended with ${code ?? signal}`));
    worker.once('exit', onExit);
    worker.once('message', (summary) => {
      worker.off('exit', onExit);
      resolve(summary as RunSummary);
    });
    worker.send(options);
  });
}
