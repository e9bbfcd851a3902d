import { basename } from 'node:path';
import { loadTool, processIo, runCtl } from '@quorate/ctl';
import { replaceNodeLookups } from '@quorate/go-net';
import { endBySignal, endProgram, ignoreSignalsLikeGo } from '@quorate/node-ports/process';
import { exactArguments, exactEnvironment, inheritedDescriptors } from './inheritance.ts';
import { version } from './version.ts';

/** The exit status of a command that was interrupted while it waited. */
const interruptedStatus = 5;
const badArgumentsStatus = 128;

/** Runs the command line that this process was called with, and exits. */
export async function start(): Promise<never> {
  const descriptors = inheritedDescriptors();
  ignoreSignalsLikeGo();
  replaceNodeLookups();
  const name = process.env.QUORATECTL_NAME ?? basename(process.argv[1] ?? '');
  const io = Object.assign(processIo(), { descriptors, env: exactEnvironment() });
  const args = exactArguments();
  if (args === undefined) {
    const stderr = 'Error: an argument is not valid UTF-8, or contains U+FFFD. Use txn or standard input\n';
    return await endProgram(badArgumentsStatus, { stderr });
  }
  const status = await runCtl(await loadTool(name, version), args, io);
  if (status === interruptedStatus && io.interrupted.aborted) endBySignal(io.interrupted.reason, status);
  process.exit(status);
}
