import { type HistoryOptions, runHistory } from './run-history.ts';

// A process that runs the histories which `main.ts` sends it. One process for all would be the slowest part of each.
process.on('message', async ({ seed, options }: { seed: number; options: HistoryOptions }) => {
  process.send?.(await runHistory(seed, options));
});
process.on('disconnect', () => process.exit());
