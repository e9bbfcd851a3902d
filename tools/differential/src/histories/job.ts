import type { GoPlan } from './go-plan.ts';
import { runGoHistory } from './run-go-history.ts';
import { type HistoryOptions, runHistory } from './run-history.ts';

// A process that runs the histories which `main.ts` sends it. One process for all would be the slowest part of each.
process.on('message', async ({ seed, options, goPlan }: { seed: number; options: HistoryOptions; goPlan?: GoPlan }) => {
  process.send?.(await (goPlan ? runGoHistory(goPlan, options) : runHistory(seed, options)));
});
process.on('disconnect', () => process.exit());
