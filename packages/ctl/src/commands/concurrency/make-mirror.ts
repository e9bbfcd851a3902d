import { type ClientOptions, copyMirror, isEtcdError } from '@quorate/client';
import { afterGrace } from '@quorate/protocol/writing';
import type { CommandContext } from '../../command-spec.ts';
import { credentialsFrom, tlsOf } from '../../connection/client-settings.ts';
import { Cluster } from '../../connection/cluster.ts';
import { explainError } from '../../connection/explain-error.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { ProgressBar } from '../../progress/progress-bar.ts';
import { keyCount } from '../../text/key-count.ts';

/** How often to print the number of keys copied so far. */
const reportIntervalMs = 30_000;

/** How often to update that number on a terminal. */
const showIntervalMs = 200;

/**
 * `make-mirror <destination>`: copies keys, then their changes, until interrupted. Both clusters must be reachable at
 * the start. If either is lost later, the mirror waits and then continues.
 */
export async function makeMirror(context: CommandContext): Promise<void> {
  const { args, flags, io } = context;
  const [destination] = args;
  if (destination === undefined || args.length > 1) throw badArguments('make-mirror takes one destination argument');
  const destinationPrefix = flags.string('dest-prefix');
  if (destinationPrefix !== '' && flags.bool('no-dest-prefix')) {
    throw badArguments('`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one');
  }
  const extraKeys = (['refuse', 'delete', 'keep'] as const).find((name) => name === flags.string('extra-keys'));
  if (extraKeys === undefined) throw badArguments('--extra-keys must be refuse, delete or keep');
  const prefix = flags.string('prefix');
  using source = await Cluster.connect(context);
  using target = new Cluster(context, await destinationSettings(context, destination));
  const timeoutMs = flags.milliseconds('command-timeout');
  await Promise.all([source.dial(timeoutMs), target.dial(timeoutMs)]);
  const [from, to] = await Promise.all([source.client(), target.client()]);
  let [copied, isComplete] = [0, false];
  const signal = afterGrace(io.interrupted);
  using bar = new ProgressBar(io.stderr, 'mirrored', (keys) => `${keys} keys`);
  const showing = setInterval(() => bar.show(copied, undefined), showIntervalMs);
  const report = setInterval(() => {
    bar[Symbol.dispose]();
    io.stdout.write(`${copied}\n`);
  }, reportIntervalMs);
  try {
    await copyMirror(from, to.kv, {
      prefix,
      destinationPrefix: flags.bool('no-dest-prefix') ? '' : destinationPrefix || undefined,
      revision: flags.number('rev') > 0 ? flags.number('rev') : undefined,
      extraKeys,
      operationsMax: flags.number('max-txn-ops'),
      signal: io.interrupted,
      callOptions: { signal, timeoutMs: Number.POSITIVE_INFINITY },
      onProgress: (keys) => {
        copied += keys;
      },
      onCopied: () => {
        isComplete = true;
      },
    });
    if (!isComplete) throw new CtlError(exitCode.interrupted, 'context canceled');
  } catch (error) {
    bar[Symbol.dispose]();
    if (isEtcdError(error) && error.code === 'conflict') {
      // In the message, because etcdctl prints no hints.
      const ways =
        'Add --extra-keys=delete for an exact copy, or --extra-keys=keep if the destination has keys of its own';
      throw new CtlError(exitCode.error, error.message.replace(/Set extraKeys to [^.]*$/, ways));
    }
    const count = `${Object(error).mayHaveExecuted || signal.aborted ? 'At least ' : ''}${keyCount(copied)}`;
    io.stderr.write(`${count} written, but not ${isComplete ? 'the later changes' : 'the rest of the first copy'}\n`);
    throw explainError(error, context);
  } finally {
    clearInterval(showing);
    clearInterval(report);
  }
}

async function destinationSettings(context: CommandContext, destination: string): Promise<ClientOptions> {
  const { flags } = context;
  const files = {
    cert: flags.string('dest-cert'),
    key: flags.string('dest-key'),
    cacert: flags.string('dest-cacert'),
  };
  const isRequired = !flags.bool('dest-insecure-transport') || /^(https|unixs):/.test(destination);
  const user = flags.string('dest-user');
  return {
    endpoints: destination,
    tls: await tlsOf(files, { isRequired, skipVerify: flags.bool('insecure-skip-tls-verify') }),
    credentials: await credentialsFrom(context, user, flags.string('dest-password'), 'Destination Password: '),
    callTimeoutMs: flags.milliseconds('command-timeout'),
  };
}
