import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { accessSync, constants, statSync } from 'node:fs';
import { goQuote, losslessBytes } from '@quorate/go-text';
import { endsWithTerminal } from '@quorate/node-ports/process';
import { CtlError, exitCode } from '../ctl-error.ts';
import type { CtlIo } from '../ctl-io.ts';
import { systemReason } from '../text/system-reason.ts';

/** Go's names of the signals that usually end a program. */
const signalNames: Readonly<Record<string, string>> = { SIGINT: 'interrupt', SIGKILL: 'killed', SIGTERM: 'terminated' };

interface ChildOptions {
  /** Added to the environment. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Standard input. By default the command gets none, so that it cannot take that of a loop around the tool. */
  readonly input?: 'inherit' | 'ignore';
  readonly onStart?: (child: ChildProcess) => void;
}

/**
 * Runs a command with the outputs and descriptors of this process, in its process group.
 *
 * @throws {CtlError} with the message and the status of etcdctl, if the command cannot be started or fails
 */
export async function runChild(
  io: Pick<CtlIo, 'env' | 'descriptors'>,
  command: readonly string[],
  options: ChildOptions = {},
): Promise<void> {
  const env = { ...io.env, ...options.variables };
  const { descriptors = [] } = io;
  const others = Array.from({ length: Math.max(2, ...descriptors) }, (_, index) => index + 1);
  const stdio = [
    options.input ?? 'ignore',
    ...others.map((fd) => (fd < 3 || descriptors.includes(fd) ? fd : 'ignore')),
  ];
  const [name = ''] = command;
  const obstacle = whyNotRunnable(name, env.PATH);
  if (obstacle !== undefined) throw new CtlError(exitCode.error, obstacle);
  // The command must survive a hangup if we do, but Node starts it with every signal at its default.
  const nohup = endsWithTerminal() || whyNotRunnable('nohup', env.PATH) ? [] : ['nohup'];
  const [program = '', ...args] = withExactBytes([...nohup, ...command], env);
  const run = async () => {
    const child = spawn(program, args, { stdio, env });
    options.onStart?.(child);
    return await once(child, 'exit');
  };
  const [code, signal] = await run().catch((error: unknown) => {
    throw new CtlError(exitCode.error, `fork/exec ${name}: ${systemReason(error)}`);
  });
  if (signal !== null) throw new CtlError(255, `signal: ${signalNames[signal] ?? signal}`);
  if (code !== 0) throw new CtlError(code, `exit status ${code}`);
}

function whyNotRunnable(name: string, path = '/usr/bin:/bin'): string | undefined {
  if (name === '') return 'exec: no command';
  if (!name.includes('/')) {
    const isFound = path.split(':').some((folder) => whyNotRunnable(`${folder || '.'}/${name}`) === undefined);
    return isFound ? undefined : `exec: ${goQuote(name)}: executable file not found in $PATH`;
  }
  try {
    accessSync(losslessBytes(name), constants.X_OK);
    return statSync(losslessBytes(name)).isFile() ? undefined : `fork/exec ${name}: permission denied`;
  } catch (error) {
    // Node's `--permission` hides the file, and may let it run all the same.
    if ((error as NodeJS.ErrnoException).code === 'ERR_ACCESS_DENIED') return undefined;
    return `fork/exec ${name}: ${systemReason(error)}`;
  }
}

/** Node passes on nothing but UTF-8. A shell can make the other bytes of arguments and variables. */
function withExactBytes(words: readonly string[], env: CtlIo['env']): readonly string[] {
  const variables = Object.entries(env).filter(([, value]) => value?.isWellFormed() === false);
  if (variables.length === 0 && words.every((word) => word.isWellFormed())) return words;
  const made = (text: string) => `'"$(printf '\\${losslessBytes(text)[0]?.toString(8)}')"'`;
  const quoted = (text: string) => `'${text.replaceAll("'", "'\\''").replace(/\p{Cs}/gu, made)}'`;
  const exports = variables.map((pair) => `export ${quoted(pair.join('='))}; `);
  return ['/bin/sh', '-c', `${exports.join('')}exec ${words.map(quoted).join(' ')}`];
}
