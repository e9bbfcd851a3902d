import { basename } from 'node:path';
import { loadTool, processIo, runCtl } from '@quorate/ctl';
import { replaceNodeLookups } from '@quorate/discovery/internal';
import { endBySignal, ignoreSignalsLikeGo } from '@quorate/node-ports';
import { programWorks } from './program-works.ts';

/** The exit status of a command that was interrupted while it waited. */
const interruptedStatus = 5;

/** Runs the command line that this process was called with, and exits. */
export async function start(): Promise<never> {
  ignoreSignalsLikeGo();
  replaceNodeLookups();
  const name = process.env.QUORATECTL_NAME ?? basename(process.argv[1] ?? '');
  const io = processIo();
  const status = await runCtl(await loadTool(name, programWorks), process.argv.slice(2), io);
  if (status === interruptedStatus && io.interrupted.aborted) endBySignal(io.interrupted.reason, status);
  process.exit(status);
}
