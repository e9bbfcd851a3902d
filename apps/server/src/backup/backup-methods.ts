import { comparedKeys, keyChanges, keysOf, type Moment, type ReadableMoment, Recovery } from '@quorate/backup';
import {
  type AnyMethod,
  type Call,
  type EtcdBackend,
  etcdError,
  fillHeader,
  RpcError,
  StatusCode,
  unary,
} from '@quorate/grpc-server';
import type { Member } from '@quorate/member';
import type { MemberBackups } from '@quorate/member/internal';
import { keyText } from '@quorate/mvcc-store/internal';
import {
  BackupDiffResponse,
  type BackupKeys,
  type BackupMoment,
  BackupRangeResponse,
  type BackupRecoverRequest,
  BackupRecoverResponse,
  type KeyValue,
  RangeRequest,
  services,
} from '@quorate/protocol';
import type { CallIdentity } from '../compose/backend/call-identity.ts';
import { callingCluster } from './calling-cluster.ts';
import { collectPage } from './page.ts';

const service = services['quoratepb.Backup'];
const unconfirmed =
  'This recovery point needs an unconfirmed base backup: no majority of the members was found to have the same keys.';
const none = new Uint8Array(0);

/** The service `quoratepb.Backup`. Callers need the same permissions as for the current keys. */
export function backupMethods(
  backups: MemberBackups,
  backend: EtcdBackend,
  identity: CallIdentity,
  replica: Pick<Member, 'admission' | 'linearizableBarrier'>,
): AnyMethod[] {
  const { member } = backend;
  return [
    unary(service.Status, async (_request, _raw, call) => {
      await backend.maintenance.status(call);
      return fillHeader(member, await backups.describe());
    }),
    unary(service.Range, async ({ moment, limit, keysOnly, ...range }, _raw, call) => {
      await requireRead(backend, call, range, moment);
      const read = async (opened: ReadableMoment) => {
        const { items, nextKey } = await collectPage(keysOf(opened, range), limit, ({ value }) =>
          keysOnly ? 0 : value.length,
        );
        // The newest point may be from after the caller lost its permission. The other methods read the cluster again.
        if (opened.revision > member.revision()) await replica.linearizableBarrier();
        replica.admission.permissions.requireRead(await identity.of(call), range.key, range.rangeEnd);
        return { revision: opened.revision, kvs: keysOnly ? items.map(withoutValue) : items, nextKey };
      };
      return fillHeader(member, BackupRangeResponse.create(await readMoment(backups, moment, read)));
    }),
    unary(service.Diff, async ({ moment, limit, keysOnly, ...range }, _raw, call) => {
      await requireRead(backend, call, range, moment);
      const read = async (opened: ReadableMoment) => {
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
      return fillHeader(member, BackupDiffResponse.create(await readMoment(backups, moment, read)));
    }),
    unary(service.Recover, async (request, _raw, call) => {
      for (const range of request.keys) await requireRead(backend, call, range, request.moment);
      const read = (opened: ReadableMoment) => recover(opened, request, callingCluster(backend, call));
      return fillHeader(member, BackupRecoverResponse.create(await readMoment(backups, request.moment, read)));
    }),
  ];
}

/** Asks for the same range of the cluster, which checks the caller and ends up in the audit log. */
async function requireRead(
  backend: EtcdBackend,
  call: Call,
  { key, rangeEnd }: BackupKeys,
  moment: BackupMoment | undefined,
): Promise<void> {
  if (key.length === 0) throw etcdError('empty-key');
  const request = RangeRequest.create({ key, rangeEnd, limit: 1, keysOnly: true, serializable: true });
  const { revision, atMs } = momentOf(moment);
  // The moment is only for the audit log.
  const logged = { ...request, moment: revision ?? (atMs && new Date(atMs).toISOString()) };
  await backend.kv.range(logged, RangeRequest.encode(request), call);
}

function momentOf({ atMs = 0, revision = 0 }: Partial<BackupMoment> = {}): Moment {
  if (revision > 0) return { revision };
  return atMs > 0 ? { atMs } : {};
}

async function readMoment<Result extends object>(
  backups: MemberBackups,
  moment: BackupMoment | undefined,
  read: (moment: ReadableMoment) => Promise<Result>,
) {
  try {
    const result = await backups.moments.read(momentOf(moment), async (opened) => {
      const { warnings = [], ...result } = { warnings: undefined, ...(await read(opened)) };
      return { ...result, warnings: opened.isUnconfirmed ? [unconfirmed, ...warnings] : warnings };
    });
    return 'doneBytes' in result ? { opening: result } : result;
  } catch (error) {
    if (!(error instanceof Error) || error.name !== 'BackupError') throw error;
    throw new RpcError(StatusCode.FailedPrecondition, error.message, { cause: error });
  }
}

async function recover(
  opened: ReadableMoment,
  { keys, overwrite, dryRun }: BackupRecoverRequest,
  cluster: ReturnType<typeof callingCluster>,
) {
  const recovery = await Recovery.begin(cluster, overwrite);
  // Ranges may overlap, but a transaction can write a key only once.
  const seen = new Set<string>();
  for (const range of keys) {
    for await (const change of keyChanges(keysOf(opened, range), cluster.keys(range))) {
      const name = keyText(change.key);
      if (!seen.has(name)) recovery.add(change);
      seen.add(name);
    }
  }
  const plan = { revision: opened.revision, keys: recovery.plan };
  if (dryRun) return { ...plan, warnings: [...(await recovery.warnings())] };
  const { revision } = await recovery.write();
  return { ...plan, header: { clusterId: 0n, memberId: 0n, raftTerm: 0, revision } };
}

function withoutValue(kv: KeyValue): KeyValue {
  return { ...kv, value: none };
}
