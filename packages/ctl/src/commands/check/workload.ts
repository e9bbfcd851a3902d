import { randomBytes } from 'node:crypto';
import { type CallOptions, type ClientOptions, prefix as keysBelow } from '@quorate/client/raw';
import { shellWord } from '@quorate/go-text';
import { CompactionRequest, DefragmentRequest, DeleteRangeRequest, RangeRequest, services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { longCall } from '../../connection/long-call.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';

const kv = services['etcdserverpb.KV'];

/** The names accepted for each workload. */
const aliases: Readonly<Record<string, 's' | 'm' | 'l' | 'xl'>> = {
  s: 's',
  small: 's',
  m: 'm',
  medium: 'm',
  l: 'l',
  large: 'l',
  xl: 'xl',
  xLarge: 'xl',
};

/** The parameters of a check for each workload size. */
export type Workloads<T> = Readonly<Record<'s' | 'm' | 'l' | 'xl', T>>;

/**
 * The workload selected with `--load`.
 *
 * @throws {CtlError} if the name is unknown
 */
export function workloadOf<T>({ flags }: CommandContext, workloads: Workloads<T>): T {
  const name = aliases[flags.string('load')];
  if (name === undefined) throw new CtlError(exitCode.badFeature, `unknown load option ${flags.string('load')}`);
  return workloads[name];
}

/** Maximum number of connections that the clients of a workload share. More would only cost memory. */
const connectionsMax = 16;

/** Opens connections for a number of concurrent clients. */
export async function connectMany(
  context: CommandContext,
  settings: ClientOptions,
  clients: number,
): Promise<Cluster[]> {
  const count = Math.min(clients, connectionsMax);
  return await Promise.all(Array.from({ length: count }, () => Cluster.connectWith(context, settings)));
}

/**
 * Checks that there are no keys under the prefix that a check writes to.
 *
 * @throws {CtlError} if there are any
 */
export async function requireEmpty(cluster: Cluster, prefix: string): Promise<void> {
  const request = RangeRequest.create({ ...keysBelow(Buffer.from(prefix)), limit: 1 });
  const { kvs } = await cluster.read(kv.Range, request);
  if (kvs.length === 0) return;
  throw new CtlError(
    exitCode.invalidInput,
    `prefix ${JSON.stringify(prefix)} has keys. Delete with etcdctl del --prefix ${shellWord(prefix)} first`,
  );
}

/**
 * For the writes of a check and for their deletion: an interrupt does not cut them off, so that none is executed after
 * the keys have been deleted.
 */
export const uncut: CallOptions = { signal: new AbortController().signal };

/**
 * Runs a check that writes keys, and deletes them even if it fails or is interrupted.
 *
 * @throws {CtlError} if it was interrupted
 */
export async function leavingNoKeys<T>(
  context: CommandContext,
  cluster: Cluster,
  prefix: string,
  check: () => Promise<T>,
): Promise<T> {
  let result: T;
  try {
    result = await check();
  } finally {
    await cleanUp(context, cluster, prefix);
  }
  if (context.io.interrupted.aborted) throw new CtlError(exitCode.interrupted, 'context canceled');
  return result;
}

/** Deletes the keys that a check has written. Depending on the flags, also compacts and defragments. */
async function cleanUp(context: CommandContext, cluster: Cluster, prefix: string): Promise<void> {
  const { flags, io } = context;
  const timeoutMs = 30_000;
  // Whoever is in a hurry interrupts a second time, which ends the command at once.
  if (io.interrupted.aborted && io.stderr.isTerminal) io.stderr.write('Deleting the keys of this check\n');
  const request = DeleteRangeRequest.create(keysBelow(Buffer.from(prefix)));
  const { header } = await cluster.write(kv.DeleteRange, request, { ...uncut, timeoutMs });
  if (io.interrupted.aborted) return;
  const options = { timeoutMs, ...longCall(context) };
  if (flags.bool('auto-compact')) {
    const revision = header?.revision ?? 0;
    io.stdout.write(`Compacting with revision ${revision}\n`);
    await cluster.write(kv.Compact, CompactionRequest.create({ revision, physical: true }), options);
    io.stdout.write(`Compacted with revision ${revision}\n`);
  }
  if (!flags.bool('auto-defrag')) return;
  for (const endpoint of cluster.endpoints) {
    io.stdout.write(`Defragmenting ${JSON.stringify(endpoint)}\n`);
    const { Defragment } = services['etcdserverpb.Maintenance'];
    await cluster.write(Defragment, DefragmentRequest.create(), { ...options, endpoint });
    io.stdout.write(`Defragmented ${JSON.stringify(endpoint)}\n`);
  }
}

/** A key that does not exist yet: the prefix followed by `bytes` more bytes. */
export function freshKey(prefix: string, bytes: number): Uint8Array {
  const key = Buffer.alloc(prefix.length + bytes);
  key.write(prefix);
  randomBytes(8).copy(key, prefix.length);
  return key;
}
