import type { KeyRange, RunningCluster } from '@quorate/backup/recover';
import { EtcdClient, prefix } from '@quorate/client';
import { type Connection, createConnection } from '@quorate/client/raw';
import { services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { connectionSettings } from '../../connection/connection-settings.ts';
import { explainError } from '../../connection/explain-error.ts';
import { longCall } from '../../connection/long-call.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';

/**
 * Connects to the running cluster for the time of `work`. Its calls take as long as the data needs: a recovery that a
 * time limit ends could not say what it has written.
 */
export async function withClient<Result>(
  context: CommandContext,
  work: (client: EtcdClient, connection: Connection) => Promise<Result>,
): Promise<Result> {
  const settings = await connectionSettings(context);
  const { timeoutMs = settings.callTimeoutMs, connectTimeoutMs = settings.connectTimeoutMs } = longCall(context);
  const connection = createConnection({ ...settings, callTimeoutMs: timeoutMs, connectTimeoutMs });
  await using client = new EtcdClient(connection);
  try {
    return await work(client, connection);
  } catch (error) {
    const failure = explainError(error, context);
    throw failure !== error && failure instanceof CtlError
      ? new CtlError(
          failure.exitCode === exitCode.interrupted ? failure.exitCode : exitCode.error,
          failure.message,
          failure.hint,
        )
      : error;
  }
}

/** The keys that begin with a prefix; all if it is empty. */
export function keysBelow(begin: string): KeyRange {
  return prefix(begin);
}

/** The cluster behind a client, as a recovery sees it. The signal ends its calls. */
export function clusterOf({ kv, leases }: EtcdClient, { transport }: Connection, signal: AbortSignal): RunningCluster {
  return {
    keys: (range) => kv.scan(range, { signal }),
    get: (key) => kv.get(key, { signal }),
    hasLease: async (id) => (await leases.timeToLive(id, { signal })).grantedTtlSeconds > 0,
    txn: (request) => transport.unary(services['etcdserverpb.KV'].Txn, request, 'write', { signal }),
  };
}
