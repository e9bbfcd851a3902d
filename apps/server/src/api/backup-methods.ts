import type { PointQuery } from '@quorate/backup';
import { comparedKeys, keysOf, type ReadablePoint } from '@quorate/backup/recover';
import { type AnyMethod, etcdError, RpcError, StatusCode } from '@quorate/grpc-server';
import type { MemberBackups } from '@quorate/member';
import { type BackupKeys, type BackupMoment, type KeyValue, services } from '@quorate/protocol';
import { callingCluster } from './calling-cluster.ts';
import { type Api, ownMethod } from './own-method.ts';
import { collectPage } from './page.ts';
import { recoverKeys } from './recover-keys.ts';

const service = services['quoratepb.Backup'];
const unconfirmed =
  'This recovery point needs an unconfirmed base backup: no majority of the members was found to have the same keys.';
const none = new Uint8Array(0);

/** The service `quoratepb.Backup`. Callers need the same permissions as for the current keys. */
export function backupMethods(api: Api, backups: MemberBackups): AnyMethod[] {
  const { backend, pipeline } = api;
  return [
    ownMethod(api, service.Status, () => backups.describe()),
    ownMethod(api, service.Range, ({ request: { moment, limit, keysOnly, ...range } }) => {
      const read = async (opened: ReadablePoint) => {
        const { items, nextKey } = await collectPage(keysOf(opened, range), limit, ({ value }) =>
          keysOnly ? 0 : value.length,
        );
        // The newest point may be from after the caller lost its permission. The other methods read the cluster again.
        if (opened.revision > backend.member.revision()) await pipeline.member.linearizableBarrier();
        return { revision: opened.revision, kvs: keysOnly ? items.map(withoutValue) : items, nextKey };
      };
      return readPoint(backups, moment, [range], read);
    }),
    ownMethod(api, service.Diff, ({ request: { moment, limit, keysOnly, ...range }, call }) => {
      const read = async (opened: ReadablePoint) => {
        const keys = comparedKeys(keysOf(opened, range), callingCluster(backend, call).keys(range));
        const { items, nextKey } = await collectPage(keys, limit, ({ isSame, before, after }) =>
          isSame ? undefined : keysOnly ? 0 : (before?.value.length ?? 0) + (after?.value.length ?? 0),
        );
        const changes = items.map(({ key, before, after }) =>
          keysOnly
            ? { key, before: before && withoutValue(before), after: after && withoutValue(after) }
            : { key, before, after },
        );
        return { revision: opened.revision, changes, nextKey };
      };
      return readPoint(backups, moment, [range], read);
    }),
    ownMethod(api, service.Recover, ({ request, call }) => {
      const read = (opened: ReadablePoint) => recoverKeys(opened, request, backend, call);
      return readPoint(backups, request.moment, request.keys, read);
    }),
  ];
}

function queryOf({ atMs = 0, revision = 0 }: Partial<BackupMoment> = {}): PointQuery {
  if (revision > 0) return { revision };
  return atMs > 0 ? { atMs } : {};
}

async function readPoint<Result extends object>(
  backups: MemberBackups,
  moment: BackupMoment | undefined,
  ranges: readonly BackupKeys[],
  read: (point: ReadablePoint) => Promise<Result>,
) {
  if (ranges.some(({ key }) => key.length === 0)) throw etcdError('empty-key');
  try {
    const result = await backups.points.read(queryOf(moment), async (opened) => {
      const { warnings = [], ...result } = { warnings: undefined, ...(await read(opened)) };
      return { ...result, warnings: opened.isUnconfirmed ? [unconfirmed, ...warnings] : warnings };
    });
    return 'doneBytes' in result ? { opening: result } : result;
  } catch (error) {
    if (!(error instanceof Error) || error.name !== 'BackupError') throw error;
    throw new RpcError(StatusCode.FailedPrecondition, error.message, { cause: error });
  }
}

function withoutValue(kv: KeyValue): KeyValue {
  return { ...kv, value: none };
}
