import assert from 'node:assert/strict';
import { inspect } from 'node:util';
import type { ServiceError } from '@grpc/grpc-js';
import type { MemberProcess } from '@quorate/e2e';
import {
  AlarmAction,
  AlarmRequest,
  AlarmType,
  isOpenEnd,
  type MethodDescriptor,
  PermissionType,
  type RequestOp,
  services,
  type TxnRequest,
} from '@quorate/protocol';
import { isUnsafeThrough, parseVersion, type UnsafeWrite, wantedEtcd } from '@quorate/protocol/conventions';
import { named } from '../compare/difference.ts';
import { Chooser } from '../requests/chooser.ts';
import type { KnownState } from '../requests/known-state.ts';
import { type Call, drawStep } from '../requests/step.ts';
import type { CalledCluster } from './called-cluster.ts';
import type { MixedCluster } from './mixed-cluster.ts';

const kv = services['etcdserverpb.KV'];
const lease = services['etcdserverpb.Lease'];
const auth = services['etcdserverpb.Auth'];
const writes = new Set<MethodDescriptor>([
  kv.Put,
  kv.DeleteRange,
  kv.Txn,
  kv.Compact,
  lease.LeaseGrant,
  lease.LeaseRevoke,
]);

/**
 * Everything is compared after this many writes, and the revisions after each. NOSPACE is on in every third stretch.
 */
const stretch = 25;

/**
 * Sends random writes through all members of a new cluster: at times under NOSPACE, and from a third of the way as root
 * or a user with few rights. Rejects at the first difference between the members. Resolves with how often each kind of
 * member gave each response, as `etcd: ok`.
 */
export async function runMixed(cluster: MixedCluster, seed: number, count: number): Promise<Map<string, number>> {
  const isOutdated = hasGaps(await cluster.etcdVersion());
  const outcomes = new Map<string, number>();
  const state = { revision: 1, compactedRevision: 0 };
  const authFrom = Math.floor(count / 3);
  for (let number = 0; number < count; number++) {
    const chooser = Chooser.ofRequest(seed, number);
    const isFull = Math.floor(number / stretch) % 3 === 2;
    if (number === authFrom) await enableAuth(cluster);
    if (number % stretch === 0) {
      await requireSameContents(cluster, `seed ${seed}, before write ${number}`);
      await setNoSpace(cluster, chooser.oneOf(cluster.members), isFull);
    }
    const step = drawWrite(chooser, state);
    const user = number >= authFrom && chooser.percent(60) ? 'limited' : 'root';
    const avoidsEtcd = mayPutAndDelete(step) || (isOutdated && mayPassGap(step, user, isFull));
    const member =
      !avoidsEtcd && chooser.percent(50) ? cluster.etcd : chooser.oneOf([cluster.quorate, cluster.otherQuorate]);
    const outcome = await cluster.call(member, step.method, step.request, user).then(
      () => 'ok',
      ({ details }: ServiceError) => details,
    );
    outcomes.set(`${member.kind}: ${outcome}`, (outcomes.get(`${member.kind}: ${outcome}`) ?? 0) + 1);
    const revisions = await cluster.revisions();
    if (new Set(revisions).size > 1) {
      const request = inspect(named(step.method.request, step.request), { depth: null });
      assert.fail(
        `seed ${seed}: revisions ${revisions} after write ${number} by ${user} through ${member.name} (${outcome}): ${request}`,
      );
    }
    state.revision = revisions[0] ?? 0;
    if (step.method === kv.Compact && outcome === 'ok' && 'revision' in step.request) {
      state.compactedRevision = Number(step.request.revision);
    }
  }
  await cluster.crash(cluster.otherQuorate);
  await cluster.logIn('root');
  await requireSameContents(cluster, `seed ${seed}, after a restart`);
  return outcomes;
}

/** Rejects unless all members hold the same. */
export async function requireSameContents(cluster: MixedCluster, when: string): Promise<void> {
  const [ofEtcd, ...others] = await cluster.contents();
  for (const contents of others) {
    try {
      assert.deepEqual(contents, ofEtcd);
    } catch (cause) {
      throw new Error(`${when}: Quorate (+) and etcd (-) differ. ${(cause as Error).message}`, { cause });
    }
  }
}

/** Whether this version of etcd lets a kind of write pass that we refuse; by default, any that it does not check. */
export function hasGaps(version: string, write?: UnsafeWrite): boolean {
  const own = parseVersion(version);
  assert(own, `${version} is a version`);
  return write ? isUnsafeThrough(write, own) : wantedEtcd(version) !== undefined;
}

/** The next of a client's actions that is a write. */
export function drawWrite(chooser: Chooser, state: KnownState): Call {
  for (;;) {
    const step = drawStep(chooser, state);
    if (step.kind === 'call' && writes.has(step.method)) return step;
  }
}

/** etcd mishandles some txns that put and delete one key, and only our members refuse them. */
export function mayPutAndDelete({ method, request }: Call): boolean {
  if (method !== kv.Txn) return false;
  const all = operationsOf(request as TxnRequest);
  const isOverlooked = ({ request: operation, isNested }: (typeof all)[number]) =>
    operation?.case === 'requestDeleteRange' && (isNested || isOpenEnd(operation.value.rangeEnd));
  return all.some(isOverlooked) && all.some(({ request: operation }) => operation?.case === 'requestPut');
}

/** The writes that docs/coming-from-etcd.md says not to send through an outdated etcd. */
export function mayPassGap({ method, request }: Call, user: string, isFull: boolean): boolean {
  const isOverlooked = ({ request: operation, isNested }: ReturnType<typeof operationsOf>[number]) =>
    isNested || (operation?.case === 'requestPut' && (operation.value.prevKv || operation.value.lease !== 0n));
  const hasOverlooked = method === kv.Txn && operationsOf(request as TxnRequest).some(isOverlooked);
  return user === 'root' ? isFull && hasOverlooked : isFull || hasOverlooked;
}

function operationsOf({ success, failure }: TxnRequest, isNested = false): (RequestOp & { isNested: boolean })[] {
  return [...success, ...failure].flatMap(({ request }) => [
    { request, isNested: isNested || request?.case === 'requestTxn' },
    ...(request?.case === 'requestTxn' ? operationsOf(request.value, true) : []),
  ]);
}

/** Raises or disarms the NOSPACE alarm. */
export async function setNoSpace(cluster: CalledCluster, through: MemberProcess, isRaised: boolean): Promise<void> {
  const action = isRaised ? AlarmAction.Activate : AlarmAction.Deactivate;
  const request = AlarmRequest.create({ action, memberId: 1n, alarm: AlarmType.Nospace });
  await cluster.call(through, services['etcdserverpb.Maintenance'].Alarm, request);
}

/** The user `limited` may only write the keys that begin with d, and has no right to z and beyond. */
export async function enableAuth(cluster: CalledCluster): Promise<void> {
  let turn = 0;
  const call = (method: MethodDescriptor, fields: object) =>
    cluster.call(cluster.members[++turn % 2] ?? cluster.etcd, method, method.request.create(fields));
  for (const name of ['root', 'limited']) {
    await call(auth.UserAdd, { name, password: name });
    await call(auth.RoleAdd, { name });
    await call(auth.UserGrantRole, { user: name, role: name });
  }
  const { Readwrite, Write } = PermissionType;
  for (const [permType, key, end] of [
    [Readwrite, '\0', 'd'],
    [Write, 'd', 'e'],
    [Readwrite, 'e', 'z'],
  ] as const) {
    const perm = { permType, key: Buffer.from(key), rangeEnd: Buffer.from(end) };
    await call(auth.RoleGrantPermission, { name: 'limited', perm });
  }
  await cluster.call(cluster.etcd, auth.AuthEnable, auth.AuthEnable.request.create());
  for (const name of ['root', 'limited']) await cluster.logIn(name);
}
