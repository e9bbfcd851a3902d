import { RangeRequest, services } from '@quorate/protocol';
import { afterGrace, describeUnwritten, type PlannedWrite, writeKeys } from '@quorate/protocol/writing';
import type { CommandContext } from '../../command-spec.ts';
import type { Cluster } from '../../connection/cluster.ts';
import { explainError } from '../../connection/explain-error.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';
import { visibleKey } from '../../text/visible-key.ts';

/** Keys that are written at the same time. More are not faster, and delay other clients. */
const keysAtOnceMax = 64;
const { Range, Txn } = services['etcdserverpb.KV'];

export async function readKey(cluster: Cluster, key: Uint8Array, revision = 0) {
  return (await cluster.read(Range, RangeRequest.create({ key, revision }))).kvs[0];
}

/** Writes each key in a revision of its own. Unless all are written, it names the others and throws a CtlError. */
export async function writePlan(
  context: CommandContext,
  cluster: Cluster,
  plan: readonly PlannedWrite[],
  onWritten?: (writes: readonly PlannedWrite[]) => Promise<void>,
): Promise<void> {
  const { stderr, interrupted } = context.io;
  const options = { signal: afterGrace(interrupted) };
  const get = async (key: Uint8Array) => (await cluster.read(Range, RangeRequest.create({ key }), options)).kvs[0];
  const batches = plan.map((write) => [write]);
  const report = await writeKeys(
    { read: (keys) => Promise.all(keys.map(get)), txn: (request) => cluster.call(Txn, request, 'write', options) },
    Map.groupBy(batches, (_, index) => Math.floor(index / keysAtOnceMax)).values(),
    { signal: interrupted, onWritten },
  );
  const error = explainError(report.error, context);
  if (report.written.length === plan.length) return void (error && stderr.write(`Warning: ${Object(error).message}\n`));
  stderr.write(describeUnwritten(plan, report, visibleKey, stderr.isTerminal));
  if (interrupted.aborted) throw new CtlError(exitCode.interrupted, 'context canceled');
  const name = Buffer.from(report.changed[0] ?? []);
  throw error ?? new CtlError(exitCode.error, `${name} was changed by somebody else meanwhile, and was left like that`);
}
