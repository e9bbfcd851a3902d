import {
  CompactedError,
  type EtcdClient,
  isEtcdError,
  prefix,
  type WatchBatch,
  type WatchEvent,
  type Watcher,
} from '@quorate/client';
import { goQuote, losslessBytes } from '@quorate/go-text';
import { Event, EventType, KeyValue, WatchResponse } from '@quorate/protocol';
import type { Flags } from '../../arguments/flags.ts';
import { runChild } from '../../child/run-child.ts';
import type { CommandContext } from '../../command-spec.ts';
import { explainError, serverText } from '../../connection/explain-error.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { writeText } from '../../ctl-io.ts';
import { print } from '../../printing/print.ts';
import { untilInterrupted } from '../../prompt/until-interrupted.ts';
import type { WatchTarget } from './watch-arguments.ts';
import { eventName, watchPrintout } from './watch-printout.ts';

/**
 * Starts a watch that resumes where it stopped when a member is lost.
 *
 * @throws {CtlError} if `--prefix` is combined with a range end
 */
export function beginWatch(
  client: EtcdClient,
  { key, rangeEnd }: WatchTarget,
  flags: Flags,
  signal: AbortSignal,
): Watcher {
  if (rangeEnd !== undefined && flags.bool('prefix')) {
    throw badArguments('`range_end` and `--prefix` are mutually exclusive');
  }
  const selector = flags.bool('prefix')
    ? prefix(losslessBytes(key))
    : { key: losslessBytes(key), rangeEnd: losslessBytes(rangeEnd ?? '') };
  return client.watch(selector, {
    startRevision: flags.number('rev'),
    prevKv: flags.bool('prev-kv'),
    progressNotify: flags.bool('progress-notify'),
    signal,
  });
}

/**
 * Prints the events of a watch until it is interrupted or the server ends it. In that case, also prints why, and
 * resolves with a hint on what to try next, if there is one.
 *
 * @throws {CtlError} if the watch cannot continue, or if the command run on its events fails
 */
export async function followWatch(
  context: CommandContext,
  watcher: Watcher,
  target: WatchTarget,
): Promise<string | undefined> {
  try {
    for await (const batch of watcher.batches()) await showBatch(context, target, batch);
    return undefined;
  } catch (error) {
    // Learners reject the whole stream. Any other error without a header did not come from the server.
    const isRefusal = isEtcdError(error) && (error.header !== undefined || error.code === 'not-supported-for-learner');
    const explained = explainError(error, context);
    if (!isRefusal) throw explained;
    const compactRevision = error instanceof CompactedError ? error.compactRevision : 0;
    const reason =
      error.code === 'compacted' ? 'etcdserver: mvcc: required revision has been compacted' : serverText(error);
    writeText(context.io.stderr, `watch was canceled (${reason})\n`);
    await print(
      context,
      watchPrintout(WatchResponse.create({ header: error.header, canceled: true, compactRevision })),
    );
    return explained instanceof CtlError ? explained.hint : undefined;
  }
}

/** Prints events or the watch's progress, and runs the command, if any, on each event. */
async function showBatch(context: CommandContext, { command }: WatchTarget, batch: WatchBatch): Promise<void> {
  const { io } = context;
  const [events, revision] = [batch.events.map(eventOf), String(batch.header?.revision ?? 0)];
  if (events.length === 0) io.stdout.write(`progress notify: ${revision}\n`);
  await print(context, watchPrintout(WatchResponse.create({ header: batch.header, events })));
  for (const { type, kv } of command.length === 0 ? [] : events) {
    if (io.interrupted.aborted) return;
    const variables = {
      ETCD_WATCH_REVISION: revision,
      ETCD_WATCH_EVENT_TYPE: goQuote(eventName(type)),
      ETCD_WATCH_KEY: goQuote(kv?.key ?? ''),
      ETCD_WATCH_VALUE: goQuote(kv?.value ?? ''),
    };
    // As with etcdctl, an interrupt ends the watch at once, and leaves the command to finish.
    const failure = await untilInterrupted(
      io,
      runChild(io, command, { variables }).catch((error: Error) => error),
    );
    if (!failure) continue;
    writeText(io.stderr, `command [${command.map(goQuote).join(' ')}] error (${failure.message})\n`);
    throw new CtlError(exitCode.error, '');
  }
}

/** Converts an event back to the protocol message. */
export function eventOf(event: WatchEvent): Event {
  const { prevKv } = event;
  if (event.type === 'put') return Event.create({ type: EventType.Put, kv: event.kv, prevKv });
  const kv = KeyValue.create({ key: event.key, modRevision: event.revision });
  return Event.create({ type: EventType.Delete, kv, prevKv });
}
