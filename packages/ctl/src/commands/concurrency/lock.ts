import type { ChildProcess } from 'node:child_process';
import { addAbortListener } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import type { HeldLock } from '@quorate/client';
import { losslessBytes, losslessText } from '@quorate/go-text';
import { RangeRequest, services } from '@quorate/protocol';
import { jobProcesses } from '../../child/job-processes.ts';
import { runChild } from '../../child/run-child.ts';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import type { CtlIo } from '../../ctl-io.ts';
import { print } from '../../printing/print.ts';
import { rangePrintout } from '../kv/kv-printouts.ts';
import { closeTimeoutMs, untilEnd, withSession } from './held-session.ts';

/** How often to look whether a job that was told to stop has ended. */
const pollMs = 100;

const lostMessage = 'the lock was lost while the command ran';

/** `lock <lockname> [command…]`: holds the lock until the command has ended or, without one, until interrupted. */
export async function lock(context: CommandContext): Promise<void> {
  const { args, flags, io, tool } = context;
  const [name, ...command] = args;
  if (name === undefined) throw badArguments('lock takes a lock name argument and an optional command to execute');
  using cluster = await Cluster.connect(context);
  const client = await cluster.client();
  await withSession(context, client, flags.number('ttl'), async (session) => {
    const held = await client.mutex(losslessBytes(name)).acquire({ session, signal: io.interrupted });
    const response = await cluster.read(services['etcdserverpb.KV'].Range, RangeRequest.create({ key: held.key }));
    if (response.count === 0 || held.signal.aborted) throw new CtlError(exitCode.error, 'lock lost on init');
    if (command.length === 0) {
      await print(context, rangePrintout(response));
      return await untilEnd(held.signal, io.interrupted, 'session expired');
    }
    io.interrupted.throwIfAborted();
    // etcdctl gives the command no input, and a loop around it may rely on that.
    const input = tool.name === 'etcdctl' ? 'ignore' : 'inherit';
    const failure = await runJob(io, command, held, response.header?.revision ?? held.revision, input);
    if (held.signal.aborted) throw new CtlError(exitCode.error, '');
    // The news of a loss may still be on its way.
    const key = await client.kv.get(held.key, { timeoutMs: closeTimeoutMs }).catch(() => held.key);
    if (key === undefined) throw new CtlError(exitCode.error, lostMessage);
    if (failure !== undefined) throw failure;
  });
}

/**
 * Runs the command, and resolves with its error if it fails. An interrupt is passed on to it. After any signal, all
 * that it has started must end before the lock is released. If the lock is lost, all of them are told to stop.
 */
export async function runJob(
  io: CtlIo,
  command: readonly string[],
  held: HeldLock,
  revision: number,
  input: 'inherit' | 'ignore',
) {
  const variables = { ETCD_LOCK_KEY: losslessText(held.key), ETCD_LOCK_REV: String(revision) };
  let child: ChildProcess | undefined;
  let job: number[] = [];
  const first = () => (child?.pid !== undefined && (child.exitCode ?? child.signalCode) === null ? [child.pid] : []);
  const look = () => {
    job = jobProcesses([...first(), ...job], `ETCD_LOCK_KEY=${variables.ETCD_LOCK_KEY}`);
    return job;
  };
  // Where processes cannot be found, stopping a script would leave its child running without the lock.
  using _interrupt = addAbortListener(io.interrupted, () => terminate(look().filter((id) => id === child?.pid)));
  using _loss = addAbortListener(held.signal, () => {
    terminate(new Set([...first(), ...look()]));
    io.stderr.write(`Error: ${lostMessage}\n`);
  });
  // If a second signal ended this process, the lock would expire while the job runs.
  const [signals, stay] = [['SIGINT', 'SIGTERM', 'SIGHUP'], () => {}];
  for (const signal of signals) process.on(signal, stay);
  const onStart = (started: ChildProcess) => {
    child = started;
  };
  const failure = await runChild(io, command, { variables, input, onStart }).catch((error: unknown) => error);
  const isCutShort = io.interrupted.aborted || held.signal.aborted || child?.signalCode;
  while (isCutShort && look().length > 0) await setTimeout(pollMs);
  for (const signal of signals) process.off(signal, stay);
  return failure;
}

function terminate(ids: Iterable<number>): void {
  for (const id of ids) {
    try {
      process.kill(id);
    } catch {
      // It has just ended, or belongs to another user.
    }
  }
}
