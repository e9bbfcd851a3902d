import { ProgramOutput } from '@quorate/node-ports';
import { endsWithTerminal } from '@quorate/node-ports/process';
import type { CtlIo } from './ctl-io.ts';

/** The process that a tool runs in. The first interrupt lets the command finish, the second ends the process. */
export function processIo(): CtlIo {
  const interrupting = new AbortController();
  const signals = ['SIGINT', 'SIGTERM', ...(endsWithTerminal() ? (['SIGHUP'] as const) : [])] as const;
  for (const signal of signals) {
    process.once(signal, () => {
      interrupting.abort(signal);
      // A command that must outlive its child listens too.
      process.on(signal, () => process.listenerCount(signal) === 1 && process.exit(1));
    });
  }
  return {
    // Opened when a command reads it.
    get stdin() {
      return process.stdin;
    },
    stdout: new ProgramOutput(1, interrupting.signal),
    stderr: new ProgramOutput(2, interrupting.signal),
    env: process.env,
    interrupted: interrupting.signal,
  };
}
