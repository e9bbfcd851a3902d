import type { MethodDescriptor } from './codec.ts';
import type { InternalRaftRequest } from './gen/raft-internal.ts';
import { AlarmAction, type RequestOp, type TxnRequest } from './gen/rpc.ts';
import type { services } from './gen/services.ts';
import { emptyBytes } from './wire/bytes.ts';

/** Keys that a request names, and what it does with them. */
export interface KeyUse {
  readonly does: 'compare' | 'range' | 'put' | 'deleterange';
  readonly key: Uint8Array;
  readonly rangeEnd: Uint8Array;
}

/** What servers, proxies and clients know about a method. */
export interface MethodRow<Request = never> {
  /**
   * Who may call it while authentication is on.
   *
   * - `anyone`: credentials are not looked at.
   * - `user`: every identified caller, with the rights on its `lease` and `keys`, if it has any.
   * - `entitled`: whoever has the rights that its `entry` needs, or may read its `keys`.
   * - `steps`: it consists of other operations, each of which is authorized.
   * - `root`: administrators.
   */
  readonly who: 'anyone' | 'user' | 'entitled' | 'steps' | 'root';
  /** The kind of log entry that it becomes. Every member checks the rights that an entry needs when it applies it. */
  readonly entry: keyof InternalRaftRequest | undefined;
  readonly keys: ((request: Request) => readonly KeyUse[]) | undefined;
  /** The lease on whose keys the caller needs the right to read, if it only reads, and otherwise to write. */
  readonly lease: ((request: Request) => bigint) | undefined;
  /** It changes nothing, so it may be repeated. */
  readonly onlyReads: boolean;
  /**
   * When a member catches up with the leader before it looks at the caller. `with-auth`: while authentication is on.
   * `if-led`: the same, but it goes on if that fails. `patiently`: the same, but it waits for as long as that takes.
   * `if-refused`: only before it refuses the caller, since the handler catches up as far as it must. An entry with its
   * caller needs none of them.
   */
  readonly catchesUp: 'always' | 'with-auth' | 'if-led' | 'patiently' | 'if-refused' | 'never';
  /** Which learners serve it: also those that run etcd, or only ours. */
  readonly learners: 'all' | 'ours' | 'none';
  /** What a proxy with a namespace does with it. It refuses what would show keys outside the namespace. */
  readonly namespace: 'pass' | 'translate' | 'refuse';
  /** Its paths in the JSON gateway, below `/v3/`. */
  readonly gateway: readonly string[];
  /** The name of etcd's span within that of the call. */
  readonly span: string | undefined;
  /** A stream that soon ends by itself. */
  readonly isShort: boolean;
  /** Other rows for some requests. The first that matches applies. */
  readonly variants: readonly (readonly [(request: Request) => boolean, MethodRow<Request>])[];
}

/** A row as it is written: what is left out does not apply, or is the strictest choice. */
type Written<Request> = Pick<MethodRow<Request>, 'who' | 'namespace'> &
  Partial<Omit<MethodRow<Request>, 'variants'>> & {
    readonly variants?: readonly (readonly [(request: Request) => boolean, Partial<MethodRow<Request>>])[];
  };

type Services = typeof services;
type Table = {
  readonly [Service in keyof Services]: {
    readonly [Name in keyof Services[Service]]: Services[Service][Name] extends {
      request: { decode(b: never): infer R };
    }
      ? Written<R>
      : never;
  };
};

type Range = Pick<KeyUse, 'key' | 'rangeEnd'>;

const use = (does: KeyUse['does'], { key, rangeEnd = emptyBytes }: Pick<Range, 'key'> & Partial<Range>): KeyUse => ({
  does,
  key,
  rangeEnd,
});
const readOf = (range: Range) => [use('range', range)];

/** Which branches of a transaction, and of those nested in it, have run. */
export interface TxnPath {
  readonly succeeded: boolean;
  readonly responses: readonly { readonly case: string; readonly value: object }[];
}

/** The keys of a transaction: of the branches that have run if `path` is given, and otherwise of all. */
export function keysOfTxn(txn: TxnRequest, path?: TxnPath): KeyUse[] {
  const uses: KeyUse[] = [];
  addKeysOfTxn(txn, path, uses);
  return uses;
}

function addKeysOfTxn({ compare, success, failure }: TxnRequest, path: TxnPath | undefined, uses: KeyUse[]): void {
  for (const each of compare) uses.push(use('compare', each));
  const operations = path ? (path.succeeded ? success : failure) : [...success, ...failure];
  for (const [index, { request }] of operations.entries()) {
    if (request === undefined) continue;
    if (request.case === 'requestTxn') addKeysOfTxn(request.value, path?.responses[index]?.value as TxnPath, uses);
    else if (request.case === 'requestPut') uses.push(use('put', request.value));
    else uses.push(use(request.case === 'requestRange' ? 'range' : 'deleterange', request.value));
  }
}

/** As in etcd, a nested transaction counts as a write. */
const isRange = ({ request }: RequestOp) => request?.case === 'requestRange';
const isSerializable = ({ request }: RequestOp) => request?.case === 'requestRange' && request.value.serializable;
const hasOnly = (isOne: (operation: RequestOp) => boolean) => (txn: TxnRequest) =>
  txn.success.every(isOne) && txn.failure.every(isOne);

const ofKeys = { who: 'entitled', namespace: 'translate' } as const;
const ofSteps = { who: 'steps', namespace: 'translate' } as const;
const ofLeases = { who: 'user', namespace: 'pass' } as const;
const ofBackup = { who: 'entitled', namespace: 'refuse', catchesUp: 'if-led' } as const;
const status = { who: 'user', namespace: 'pass', onlyReads: true } as const;
const open = { who: 'anyone', namespace: 'pass', onlyReads: true } as const;
/** Its entry, if any, has no caller, so the member that receives it decides alone. */
const clusterChange = { who: 'root', namespace: 'pass', catchesUp: 'always' } as const;
/** Needed most when the quorum is lost. */
const ofMember = { who: 'root', namespace: 'pass', catchesUp: 'if-led' } as const;
const auth = (entry: keyof InternalRaftRequest, path: string) =>
  ({ who: 'root', namespace: 'pass', entry, gateway: [`auth/${path}`] }) as const;

const table: Table = {
  'etcdserverpb.KV': {
    Range: {
      ...ofKeys,
      keys: readOf,
      onlyReads: true,
      learners: 'all',
      gateway: ['kv/range'],
      span: 'range',
      variants: [[({ serializable }) => !serializable, { catchesUp: 'always', learners: 'none' }]],
    },
    RangeStream: { ...ofSteps, keys: readOf, onlyReads: true, span: 'range_streaming', isShort: true },
    Put: { ...ofKeys, entry: 'put', keys: (put) => [use('put', put)], gateway: ['kv/put'], span: 'put' },
    DeleteRange: {
      ...ofKeys,
      entry: 'deleteRange',
      keys: (range) => [use('deleterange', range)],
      gateway: ['kv/deleterange'],
      span: 'delete_range',
    },
    Txn: {
      ...ofKeys,
      entry: 'txn',
      keys: (txn) => keysOfTxn(txn),
      gateway: ['kv/txn'],
      span: 'txn',
      variants: [
        [hasOnly(isSerializable), { entry: undefined, onlyReads: true }],
        [hasOnly(isRange), { entry: undefined, onlyReads: true, catchesUp: 'always' }],
      ],
    },
    Compact: { ...clusterChange, entry: 'compaction', gateway: ['kv/compaction'], span: 'compact' },
  },
  'etcdserverpb.Watch': {
    Watch: {
      ...ofKeys,
      keys: ({ requestUnion }) => (requestUnion?.case === 'createRequest' ? readOf(requestUnion.value) : []),
      onlyReads: true,
      catchesUp: 'patiently',
      gateway: ['watch'],
    },
  },
  'etcdserverpb.Lease': {
    LeaseGrant: {
      ...ofLeases,
      entry: 'leaseGrant',
      catchesUp: 'with-auth',
      gateway: ['lease/grant'],
      span: 'lease_grant',
    },
    LeaseRevoke: {
      ...ofLeases,
      entry: 'leaseRevoke',
      catchesUp: 'with-auth',
      gateway: ['lease/revoke', 'kv/lease/revoke'],
      span: 'lease_revoke',
    },
    LeaseKeepAlive: { ...ofLeases, lease: ({ id }) => id, gateway: ['lease/keepalive'], span: 'lease_renew' },
    LeaseTimeToLive: {
      ...status,
      namespace: 'translate',
      gateway: ['lease/timetolive', 'kv/lease/timetolive'],
      variants: [[({ keys }) => keys, { lease: ({ id }) => id, catchesUp: 'if-refused' }]],
    },
    LeaseLeases: { ...status, gateway: ['lease/leases', 'kv/lease/leases'] },
  },
  'etcdserverpb.Cluster': {
    MemberAdd: { ...clusterChange, gateway: ['cluster/member/add'] },
    MemberRemove: { ...clusterChange, gateway: ['cluster/member/remove'] },
    MemberUpdate: { ...clusterChange, gateway: ['cluster/member/update'] },
    MemberPromote: { ...clusterChange, gateway: ['cluster/member/promote'] },
    MemberList: {
      ...status,
      // A learner that is there for snapshots shows with it that it has all acknowledged writes.
      learners: 'ours',
      gateway: ['cluster/member/list'],
      variants: [[({ linearizable }) => linearizable, { catchesUp: 'always' }]],
    },
  },
  'etcdserverpb.Maintenance': {
    Alarm: {
      ...clusterChange,
      entry: 'alarm',
      gateway: ['maintenance/alarm'],
      variants: [[({ action }) => action === AlarmAction.Get, { ...status, catchesUp: 'with-auth' }]],
    },
    Status: { ...status, learners: 'all', gateway: ['maintenance/status'] },
    // etcd refuses to defragment a learner, although its database grows like any other.
    Defragment: { ...ofMember, learners: 'ours', gateway: ['maintenance/defragment'] },
    Hash: { ...ofMember, onlyReads: true, gateway: ['maintenance/hash'] },
    HashKV: { ...ofMember, onlyReads: true, gateway: ['maintenance/hashkv'] },
    Snapshot: { ...ofMember, onlyReads: true, learners: 'all', gateway: ['maintenance/snapshot'], isShort: true },
    // Only the leader serves it, and one whose database hangs must be able to.
    MoveLeader: { ...ofMember, gateway: ['maintenance/transfer-leadership'] },
    Downgrade: { ...clusterChange, gateway: ['maintenance/downgrade'] },
  },
  'etcdserverpb.Auth': {
    AuthEnable: auth('authEnable', 'enable'),
    AuthDisable: auth('authDisable', 'disable'),
    AuthStatus: { ...auth('authStatus', 'status'), who: 'entitled', onlyReads: true },
    Authenticate: { who: 'anyone', namespace: 'pass', gateway: ['auth/authenticate'] },
    UserAdd: auth('authUserAdd', 'user/add'),
    UserGet: { ...auth('authUserGet', 'user/get'), who: 'entitled', onlyReads: true },
    UserList: { ...auth('authUserList', 'user/list'), onlyReads: true },
    UserDelete: auth('authUserDelete', 'user/delete'),
    UserChangePassword: auth('authUserChangePassword', 'user/changepw'),
    UserGrantRole: auth('authUserGrantRole', 'user/grant'),
    UserRevokeRole: auth('authUserRevokeRole', 'user/revoke'),
    RoleAdd: auth('authRoleAdd', 'role/add'),
    RoleGet: { ...auth('authRoleGet', 'role/get'), who: 'entitled', onlyReads: true },
    RoleList: { ...auth('authRoleList', 'role/list'), onlyReads: true },
    RoleDelete: auth('authRoleDelete', 'role/delete'),
    RoleGrantPermission: auth('authRoleGrantPermission', 'role/grant'),
    RoleRevokePermission: auth('authRoleRevokePermission', 'role/revoke'),
  },
  'v3lockpb.Lock': {
    Lock: { ...ofSteps, gateway: ['lock/lock'] },
    Unlock: { ...ofSteps, gateway: ['lock/unlock'] },
  },
  'v3electionpb.Election': {
    Campaign: { ...ofSteps, gateway: ['election/campaign'] },
    Proclaim: { ...ofSteps, gateway: ['election/proclaim'] },
    Leader: { ...ofSteps, onlyReads: true, gateway: ['election/leader'] },
    Observe: { ...ofSteps, onlyReads: true, gateway: ['election/observe'] },
    Resign: { ...ofSteps, gateway: ['election/resign'] },
  },
  'grpc.health.v1.Health': { Check: open, Watch: open, List: open },
  'quoratepb.Activity': {
    Status: { ...ofMember, onlyReads: true, learners: 'ours', namespace: 'refuse', gateway: ['activity/status'] },
    RevokeEmptyLeases: { ...clusterChange, namespace: 'refuse', gateway: ['activity/revoke'] },
  },
  'quoratepb.Backup': {
    Status: { ...status, namespace: 'refuse', gateway: ['backup/status'] },
    Range: { ...ofBackup, keys: readOf, onlyReads: true, gateway: ['backup/range'] },
    Diff: { ...ofBackup, keys: readOf, onlyReads: true, gateway: ['backup/diff'] },
    // Its writes are transactions, which are authorized like any other. Its list of keys may be empty.
    Recover: { ...ofBackup, who: 'user', keys: ({ keys }) => keys.flatMap(readOf), gateway: ['backup/recover'] },
  },
  'quoratepb.Build': { Status: { ...open, learners: 'ours', gateway: ['build/status'] } },
  'quoratepb.Members': { Replace: { ...clusterChange, gateway: ['cluster/member/replace'] } },
  'quoratepb.Support': {
    Certificates: { ...status, learners: 'ours', gateway: ['support/certificates'] },
    CheckStart: { ...status, learners: 'ours', namespace: 'refuse', gateway: ['support/checkstart'] },
    Metrics: { ...status, learners: 'ours', namespace: 'refuse', gateway: ['support/metrics'] },
    Report: { ...ofMember, onlyReads: true, learners: 'ours', namespace: 'refuse', gateway: ['support/report'] },
  },
  'quoratepb.Usage': { Status: { ...status, learners: 'ours', namespace: 'refuse', gateway: ['usage/status'] } },
};

/** All rows get the same shape, which keeps the code that reads them fast. */
function complete({ variants = [], ...written }: Written<never>): MethodRow {
  const unset = { entry: undefined, keys: undefined, lease: undefined, span: undefined, gateway: [], variants: [] };
  const strict = { who: 'root', namespace: 'refuse', onlyReads: false, isShort: false, learners: 'none' } as const;
  const row: MethodRow = { ...unset, ...strict, catchesUp: 'never', ...written };
  return { ...row, variants: variants.map(([matches, changes]) => [matches, { ...row, ...changes }]) };
}

/** The row of every method, by its path. */
export const methodRows: ReadonlyMap<string, MethodRow> = new Map(
  Object.entries(table).flatMap(([service, rows]) =>
    Object.entries<Written<never>>(rows).map(([name, row]) => [`/${service}/${name}`, complete(row)] as const),
  ),
);

/** The row of one of `services`. */
export function rowOf<Request>({
  path,
}: Pick<MethodDescriptor<Request, unknown>, 'path' | 'request'>): MethodRow<Request> {
  const row = methodRows.get(path);
  if (row === undefined) throw new TypeError(`${path} is not a method`);
  return row as MethodRow<Request>;
}

/** The row that applies to one request of a method. */
export function rowFor<Request>(row: MethodRow<Request>, request: Request): MethodRow<Request> {
  for (const variant of row.variants) if (variant[0](request)) return variant[1];
  return row;
}
