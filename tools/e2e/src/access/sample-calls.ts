import { randomUUID } from 'node:crypto';
import { AlarmAction, AlarmType, type MethodDescriptor, methods, services } from '@quorate/protocol';
import { type MethodRow, rowFor, rowOf } from '@quorate/protocol/conventions';

/** A request that can be repeated, and that needs rights on `red/` if it needs any on keys. */
export interface SampleCall {
  /** As in the audit log. */
  readonly name: string;
  /** Its name, and which variant it is. */
  readonly title: string;
  readonly method: MethodDescriptor;
  readonly row: MethodRow;
  readonly request: () => object;
  /** Its status if the caller has the right to it. */
  readonly ends: string;
}

/** A lease with the key `red/leased`. */
export const redLease = 0x10n;

const bytes = (text: string) => Buffer.from(text);
const key = bytes('red/k');
const fresh = () => bytes(`red/${randomUUID()}`);
const get = (serializable: boolean) => ({
  request: { case: 'requestRange', value: services['etcdserverpb.KV'].Range.request.create({ key, serializable }) },
});
const put = { request: { case: 'requestPut', value: services['etcdserverpb.KV'].Put.request.create({ key }) } };
const watch = { key, rangeEnd: bytes(''), filters: [], startRevision: 0, watchId: 0n };
const stranger = { id: 0xdeadn, peerUrls: ['http://127.0.0.1:1'] };

type Sample = readonly [name: string, fields: object | (() => object), ends?: string];

/** Methods that are not listed get an empty request. */
const samples: readonly Sample[] = [
  ['KV.Range', { key }],
  ['KV.Range serializable', { key, serializable: true }],
  ['KV.RangeStream', { key }],
  ['KV.Put', { key }],
  ['KV.DeleteRange', () => ({ key: fresh() })],
  ['KV.Txn', { success: [put] }],
  ['KV.Txn reading', { success: [get(false)] }],
  ['KV.Txn serializable', { success: [get(true)] }],
  ['KV.Compact', { revision: 1e9 }, 'OutOfRange'],
  ['Watch.Watch', { requestUnion: { case: 'createRequest', value: watch } }],
  ['Lease.LeaseGrant', { ttl: 600 }],
  ['Lease.LeaseRevoke', { id: 0xdeadn }, 'NotFound'],
  ['Lease.LeaseKeepAlive', { id: redLease }],
  ['Lease.LeaseTimeToLive', { id: redLease }],
  ['Lease.LeaseTimeToLive keys', { id: redLease, keys: true }],
  ['Cluster.MemberAdd', { peerUrls: stranger.peerUrls, isLearner: true }, 'FailedPrecondition'],
  ['Cluster.MemberRemove', stranger, 'NotFound'],
  ['Cluster.MemberUpdate', stranger, 'NotFound'],
  ['Cluster.MemberPromote', stranger, 'NotFound'],
  ['Cluster.MemberList', {}],
  ['Cluster.MemberList linearizable', { linearizable: true }],
  ['Members.Replace', stranger, 'NotFound'],
  ['Maintenance.Alarm', { action: AlarmAction.Deactivate, alarm: AlarmType.Nospace }],
  ['Maintenance.Alarm get', {}],
  ['Maintenance.MoveLeader', { targetId: stranger.id }, 'FailedPrecondition'],
  ['Maintenance.Downgrade', { version: '3.6' }],
  ['Auth.Authenticate', { name: 'rita', password: 'pw' }],
  ['Auth.UserAdd', { name: 'rita', password: 'pw' }, 'FailedPrecondition'],
  ['Auth.UserGet', { name: 'rita' }],
  ['Auth.UserDelete', { name: 'nobody' }, 'FailedPrecondition'],
  ['Auth.UserChangePassword', { name: 'nobody', password: 'pw' }, 'FailedPrecondition'],
  ['Auth.UserGrantRole', { user: 'rita', role: 'red' }],
  ['Auth.UserRevokeRole', { name: 'nina', role: 'red' }, 'FailedPrecondition'],
  ['Auth.RoleAdd', { name: 'red' }, 'FailedPrecondition'],
  ['Auth.RoleGet', { role: 'red' }],
  ['Auth.RoleDelete', { role: 'none' }, 'FailedPrecondition'],
  ['Auth.RoleGrantPermission', { name: 'none', perm: { key, rangeEnd: bytes(''), permType: 0 } }, 'FailedPrecondition'],
  ['Auth.RoleRevokePermission', { role: 'none', key }, 'FailedPrecondition'],
  ['Lock.Lock', () => ({ name: fresh(), lease: redLease })],
  ['Lock.Unlock', () => ({ key: fresh() })],
  ['Election.Campaign', () => ({ name: fresh(), lease: redLease })],
  ['Election.Proclaim', () => ({ leader: { name: key, key: fresh(), rev: 0, lease: 0n } })],
  ['Election.Leader', { name: bytes('red') }],
  ['Election.Observe', { name: bytes('red') }],
  ['Election.Resign', () => ({ leader: { name: key, key: fresh(), rev: 1, lease: 0n } })],
  ['Activity.RevokeEmptyLeases', { dryRun: true }],
  ['Backup.Range', { key }],
  ['Backup.Diff', { key }],
  ['Backup.Recover', { keys: [{ key, rangeEnd: bytes('') }], dryRun: true }],
];

/** At least one call of every method. */
export const sampleCalls: readonly SampleCall[] = [...methods.values()].flatMap((method) => {
  const name = `${method.service.split('.').at(-1)}.${method.name}`;
  const own = samples.filter(([title]) => title.split(' ')[0] === name);
  return (own.length > 0 ? own : [[name, {}] as Sample]).map(([title, fields, ends = 'OK']) => {
    const request = () => method.request.create(typeof fields === 'function' ? fields() : fields) as object;
    return { name, title, method, row: rowFor(rowOf(method), request()), request, ends };
  });
});
