import { keyChanges, keysOf, type ReadablePoint, RecoveryPlan } from '@quorate/backup/recover';
import { type Call, type EtcdBackend, RpcError } from '@quorate/grpc-server';
import { keyText } from '@quorate/mvcc-store/structures';
import { type BackupRecoverRequest, RecoveryAction, ResponseHeader } from '@quorate/protocol';
import { callingCluster, currentRevision } from './calling-cluster.ts';

/** Plans a recovery with the caller's permissions, and unless it is a dry run, writes until the call is cancelled. */
export async function recoverKeys(
  opened: ReadablePoint,
  { keys, overwrite, dryRun, previewRevision }: BackupRecoverRequest,
  backend: EtcdBackend,
  call: Call,
) {
  const comparedAt = previewRevision || (await currentRevision(backend, call, keys[0]));
  const cluster = callingCluster(backend, call, comparedAt);
  async function* changes() {
    for (const range of keys) yield* keyChanges(keysOf(opened, range), cluster.keys(range));
  }
  // Ranges may overlap, but a transaction can write a key only once.
  const seen = new Set<string>();
  const isNew = (key: Uint8Array) => seen.size < seen.add(keyText(key)).size;
  const plan = await RecoveryPlan.of(cluster, changes(), { overwrites: overwrite, withoutLeases: false }, isNew);
  const respond = (revision: number) => ({ header: ResponseHeader.create({ revision }), revision: opened.revision });
  if (dryRun) return { ...respond(comparedAt), keys: plan.keys, warnings: [...(await plan.warnings())] };
  const { written, changed, unknown, revision, error } = await plan.write({ signal: call.signal });
  if (written.length + changed.length < plan.puts.length) {
    const cause = error ?? call.signal.reason;
    if (!(cause instanceof RpcError) || written.length + unknown.length === 0) throw cause;
    const doubt = unknown.length > 0 ? `, and ${unknown.length} more may have been` : '';
    const done = `${written.length} of ${plan.puts.length} keys were written${doubt}`;
    throw new RpcError(cause.code, `${cause.message} (${done})`, { cause });
  }
  const kept = new Set(changed);
  return {
    ...respond(revision),
    keys: plan.keys.map(({ key, action }) => ({ key, action: kept.has(key) ? RecoveryAction.Keep : action })),
  };
}
