import { spawn } from 'node:child_process';
import type { EtcdError } from '@quorate/client';
import type { Event, WatchResponse } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { serverText } from '../../connection/explain-error.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';
import type { CtlIo } from '../../ctl-io.ts';
import { writeText } from '../../ctl-io.ts';
import { print } from '../../printing/print.ts';
import { goQuote } from '../../text/go-quote.ts';
import { eventName, watchAnswer } from './watch-answer.ts';
import type { WatchTarget } from './watch-arguments.ts';

/** Prints events or the watch's progress, and runs the command, if any, on each event. */
export async function showResponse(
  context: CommandContext,
  { command }: WatchTarget,
  response: WatchResponse,
): Promise<void> {
  const { io } = context;
  if (response.events.length === 0) io.stdout.write(`progress notify: ${response.header?.revision ?? 0}\n`);
  await print(context, watchAnswer(response));
  if (command.length === 0) return;
  for (const event of response.events) {
    const revision = response.header?.revision ?? 0;
    const code = await runOnEvent(command, event, revision, io).catch((error: unknown) => startFailure(command, error));
    if (typeof code === 'number' && code === 0) continue;
    const reason = typeof code === 'number' ? `exit status ${code}` : code;
    io.stderr.write(`command [${command.map((word) => JSON.stringify(word)).join(' ')}] error (${reason})\n`);
    throw new CtlError(exitCode.error, '');
  }
}

/** Reports that the server ended a watch, and why. */
export async function showRefusal(context: CommandContext, response: WatchResponse, error: EtcdError): Promise<void> {
  const reason =
    error.code === 'compacted' ? 'etcdserver: mvcc: required revision has been compacted' : serverText(error);
  writeText(context.io.stderr, `watch was canceled (${reason})\n`);
  await print(context, watchAnswer(response));
}

/**
 * Runs a command with the event in its environment. The command shares our standard output and error. Resolves with its
 * exit code, or rejects if it cannot be started.
 */
function runOnEvent(command: readonly string[], event: Event, revision: number, { env }: CtlIo): Promise<number> {
  const [program = '', ...args] = command;
  const child = spawn(program, args, {
    stdio: ['ignore', 'inherit', 'inherit'],
    env: {
      ...env,
      ETCD_WATCH_REVISION: String(revision),
      ETCD_WATCH_EVENT_TYPE: goQuote(eventName(event.type)),
      ETCD_WATCH_KEY: goQuote(event.kv?.key ?? ''),
      ETCD_WATCH_VALUE: goQuote(event.kv?.value ?? ''),
    },
  });
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('close', (code) => resolve(code ?? 1));
  });
}

function startFailure(command: readonly string[], error: unknown): string {
  const isMissing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
  return isMissing ? `exec: "${command[0]}": executable file not found in $PATH` : String(error);
}
