import { type RunOptions, simulate } from '../run/simulate.ts';
import { summaryOf } from './run-summary.ts';

/** A worker process for `--jobs`. It runs the seeds it is sent, and replies with a summary of each. */
process.on('message', (options) => void simulate(options as RunOptions).then((run) => process.send?.(summaryOf(run))));
