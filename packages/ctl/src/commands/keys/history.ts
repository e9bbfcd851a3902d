import { CompactedError, type EtcdClient, isEtcdError, type WatchEvent } from '@quorate/client';
import { Event, type KeyValue } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { explainError } from '../../connection/explain-error.ts';
import { pastChanges } from '../../connection/past-changes.ts';
import { badArguments } from '../../ctl-error.ts';
import { messageJson } from '../../format/message-json.ts';
import { field, keyValueFields, untyped } from '../../printing/message-printout.ts';
import { type Printout, print } from '../../printing/print.ts';
import type { OutputPart } from '../../printing/text-writer.ts';
import { ElapsedTime } from '../../progress/elapsed-time.ts';
import { inSnapshotIfLarge, StallRefused } from '../usage/in-snapshot-if-large.ts';
import { eventOf } from '../watch/follow-watch.ts';
import { versionsSinceCreation } from './versions-since-creation.ts';

/** `history <key>`: prints the changes of a key, oldest first. */
export async function history(context: CommandContext): Promise<void> {
  const { args, flags, io } = context;
  const [key] = args;
  if (key === undefined || args.length > 1) throw badArguments('history takes one key');
  if (flags.isGiven('restore')) return await (await import('./restore-version.ts')).restoreVersion(context, key);
  using cluster = await Cluster.connect(context);
  try {
    const changes = await changesOf(context, cluster, key);
    if (changes.length === 0) {
      const { missingKey } = await import('./missing-key.ts');
      io.stderr.write(`${await missingKey(context, cluster, key)}\n`);
    }
    const differences = flags.bool('diff') ? await differencesOf(changes) : undefined;
    const first = -flags.number('limit');
    await print(context, historyPrintout(changes.slice(first), differences?.slice(first)));
    if (io.stderr.isTerminal && changes.length > 1)
      io.stderr.write('To write an old value again, add --restore REVISION.\n');
  } catch (error) {
    throw explainError(error, context);
  }
}

/** Everything that the server still knows: what was left at the last compaction, and all changes since. */
async function changesOf(context: CommandContext, cluster: Cluster, key: string): Promise<readonly WatchEvent[]> {
  const { io } = context;
  // The server looks through all changes of all keys.
  using _ = new ElapsedTime(io.stderr, 'searching');
  const signal = io.interrupted;
  const client = await cluster.client();
  const copied = await inSnapshotIfLarge(context, cluster, (file) => file.changes(Buffer.from(key))).catch(
    (error: unknown) => {
      if (!(error instanceof StallRefused)) throw error;
      return changesWithoutWatch(context, client, key, error);
    },
  );
  if (copied) return copied;
  const { revision: latest } = await client.kv.range(key, { keysOnly: true, signal });
  try {
    return await changesFrom(client, key, 1, latest, signal);
  } catch (error) {
    if (!isEtcdError(error) || !(error instanceof CompactedError)) throw error;
    const { compactRevision } = error;
    const { kvs } = await client.kv.range(key, { revision: compactRevision, signal });
    const left = kvs.filter(({ modRevision }) => modRevision < compactRevision).map(putOf);
    return [...left, ...(await changesFrom(client, key, compactRevision, latest, signal))];
  }
}

/** The changes that single reads can find, provided that these are all that were asked for. */
async function changesWithoutWatch(
  { flags, io }: CommandContext,
  client: EtcdClient,
  key: string,
  refusal: StallRefused,
): Promise<readonly WatchEvent[]> {
  const limit = flags.number('limit') > 0 ? flags.number('limit') : Number.POSITIVE_INFINITY;
  // One more, which --diff compares the first with.
  const { versions, isComplete } = await versionsSinceCreation(client, key, limit + 1, io.interrupted);
  if (isComplete || versions.length >= limit) return versions.map(putOf);
  if (versions.length === 0) throw refusal;
  const since = `--limit ${versions.length} shows the changes since the key was created, at no cost to etcd.`;
  throw new StallRefused(refusal.exitCode, refusal.message, `${since} For earlier ones:\n${refusal.hint}`);
}

async function changesFrom(
  client: EtcdClient,
  key: string,
  startRevision: number,
  latest: number,
  signal: AbortSignal,
): Promise<readonly WatchEvent[]> {
  const changes: WatchEvent[] = [];
  for await (const events of pastChanges(client, key, startRevision, latest, signal)) changes.push(...events);
  return changes;
}

function putOf(kv: KeyValue): WatchEvent {
  return { type: 'put', key: kv.key, kv, prevKv: undefined, revision: kv.modRevision };
}

/** For each change, the difference to the value before. */
async function differencesOf(changes: readonly WatchEvent[]): Promise<readonly OutputPart[][][]> {
  const { changeLines } = await import('../diff/change-lines.ts');
  const values = changes.map((change) => (change.type === 'put' ? change.kv.value : undefined));
  return await Promise.all(values.map((value, index) => changeLines(values[index - 1], value)));
}

function historyPrintout(changes: readonly WatchEvent[], differences?: readonly OutputPart[][][]): Printout {
  return {
    simple: (out) => {
      for (const [index, change] of changes.entries()) {
        if (change.type === 'delete') {
          out.line(`revision ${change.revision}: deleted`);
          continue;
        }
        out.line(`revision ${change.revision}: version ${change.kv.version}`);
        if (differences === undefined) out.bytesLine(change.kv.value);
        for (const line of differences?.[index] ?? []) out.line(...line);
      }
    },
    fields: (out) => {
      for (const change of changes) {
        const { kv } = eventOf(change);
        field(out, 'Type', change.type === 'put' ? 'PUT' : 'DELETE');
        if (kv !== undefined) keyValueFields(out, '', kv);
      }
    },
    json: () => changes.map((change) => messageJson(untyped(Event), eventOf(change))),
  };
}
