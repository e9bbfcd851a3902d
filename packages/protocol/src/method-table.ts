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
  /**
   * What a proxy with a namespace does with it. Every row says so itself, and takes it from no other.
   *
   * - `pass`: it shows and changes nothing that belongs to other namespaces.
   * - `translate`: it names keys or leases, and the proxy confines it to those of the namespace.
   * - `refuse`: it concerns the whole cluster.
   */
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

const ofKeys = { who: 'entitled' } as const;
const ofSteps = { who: 'steps' } as const;
const ofLeases = { who: 'user' } as const;
const ofBackup = { who: 'entitled', catchesUp: 'if-led' } as const;
const status = { who: 'user', onlyReads: true } as const;
const open = { who: 'anyone', onlyReads: true } as const;
/** Its entry, if any, has no caller, so the member that receives it decides alone. */
const clusterChange = { who: 'root', catchesUp: 'always' } as const;
/** Needed most when the quorum is lost. */
const ofMember = { who: 'root', catchesUp: 'if-led' } as const;
const auth = (entry: keyof InternalRaftRequest, path: string) =>
  ({ who: 'root', entry, gateway: [`auth/${path}`] }) as const;

const table: Table = {
  'etcdserverpb.KV': {
    Range: {
      ...ofKeys,
      namespace: 'translate',
      keys: readOf,
      onlyReads: true,
      learners: 'all',
      gateway: ['kv/range'],
      span: 'range',
      variants: [[({ serializable }) => !serializable, { catchesUp: 'always', learners: 'none' }]],
    },
    RangeStream: {
      ...ofSteps,
      namespace: 'translate',
      keys: readOf,
      onlyReads: true,
      span: 'range_streaming',
      isShort: true,
    },
    Put: {
      ...ofKeys,
      namespace: 'translate',
      entry: 'put',
      keys: (put) => [use('put', put)],
      gateway: ['kv/put'],
      span: 'put',
    },
    DeleteRange: {
      ...ofKeys,
      namespace: 'translate',
      entry: 'deleteRange',
      keys: (range) => [use('deleterange', range)],
      gateway: ['kv/deleterange'],
      span: 'delete_range',
    },
    Txn: {
      ...ofKeys,
      namespace: 'translate',
      entry: 'txn',
      keys: (txn) => keysOfTxn(txn),
      gateway: ['kv/txn'],
      span: 'txn',
      variants: [
        [hasOnly(isSerializable), { entry: undefined, onlyReads: true }],
        [hasOnly(isRange), { entry: undefined, onlyReads: true, catchesUp: 'always' }],
      ],
    },
    // All namespaces share the revisions, so it would delete the history of others.
    Compact: {
      ...clusterChange,
      namespace: 'refuse',
      entry: 'compaction',
      gateway: ['kv/compaction'],
      span: 'compact',
    },
  },
  'etcdserverpb.Watch': {
    Watch: {
      ...ofKeys,
      namespace: 'translate',
      keys: ({ requestUnion }) => (requestUnion?.case === 'createRequest' ? readOf(requestUnion.value) : []),
      onlyReads: true,
      catchesUp: 'patiently',
      gateway: ['watch'],
    },
  },
  'etcdserverpb.Lease': {
    LeaseGrant: {
      ...ofLeases,
      namespace: 'translate',
      entry: 'leaseGrant',
      catchesUp: 'with-auth',
      gateway: ['lease/grant'],
      span: 'lease_grant',
    },
    LeaseRevoke: {
      ...ofLeases,
      namespace: 'translate',
      entry: 'leaseRevoke',
      catchesUp: 'with-auth',
      gateway: ['lease/revoke', 'kv/lease/revoke'],
      span: 'lease_revoke',
    },
    LeaseKeepAlive: {
      ...ofLeases,
      namespace: 'translate',
      lease: ({ id }) => id,
      gateway: ['lease/keepalive'],
      span: 'lease_renew',
    },
    LeaseTimeToLive: {
      ...status,
      namespace: 'translate',
      gateway: ['lease/timetolive', 'kv/lease/timetolive'],
      variants: [[({ keys }) => keys, { lease: ({ id }) => id, catchesUp: 'if-refused' }]],
    },
    LeaseLeases: { ...status, namespace: 'translate', gateway: ['lease/leases', 'kv/lease/leases'] },
  },
  'etcdserverpb.Cluster': {
    MemberAdd: { ...clusterChange, namespace: 'refuse', gateway: ['cluster/member/add'] },
    MemberRemove: { ...clusterChange, namespace: 'refuse', gateway: ['cluster/member/remove'] },
    MemberUpdate: { ...clusterChange, namespace: 'refuse', gateway: ['cluster/member/update'] },
    MemberPromote: { ...clusterChange, namespace: 'refuse', gateway: ['cluster/member/promote'] },
    MemberList: {
      ...status,
      namespace: 'pass',
      // A learner that is there for snapshots shows with it that it has all acknowledged writes.
      learners: 'ours',
      gateway: ['cluster/member/list'],
      variants: [[({ linearizable }) => linearizable, { catchesUp: 'always' }]],
    },
  },
  'etcdserverpb.Maintenance': {
    Alarm: {
      ...clusterChange,
      namespace: 'refuse',
      entry: 'alarm',
      gateway: ['maintenance/alarm'],
      variants: [
        [({ action }) => action === AlarmAction.Get, { ...status, namespace: 'pass', catchesUp: 'with-auth' }],
      ],
    },
    Status: { ...status, namespace: 'pass', learners: 'all', gateway: ['maintenance/status'] },
    // etcd refuses to defragment a learner, although its database grows like any other.
    Defragment: { ...ofMember, namespace: 'refuse', learners: 'ours', gateway: ['maintenance/defragment'] },
    Hash: { ...ofMember, namespace: 'refuse', onlyReads: true, gateway: ['maintenance/hash'] },
    HashKV: { ...ofMember, namespace: 'refuse', onlyReads: true, gateway: ['maintenance/hashkv'] },
    Snapshot: {
      ...ofMember,
      namespace: 'refuse',
      onlyReads: true,
      learners: 'all',
      gateway: ['maintenance/snapshot'],
      isShort: true,
    },
    // Only the leader serves it, and one whose database hangs must be able to.
    MoveLeader: { ...ofMember, namespace: 'refuse', gateway: ['maintenance/transfer-leadership'] },
    Downgrade: { ...clusterChange, namespace: 'refuse', gateway: ['maintenance/downgrade'] },
  },
  'etcdserverpb.Auth': {
    AuthEnable: { ...auth('authEnable', 'enable'), namespace: 'refuse' },
    AuthDisable: { ...auth('authDisable', 'disable'), namespace: 'refuse' },
    AuthStatus: { ...auth('authStatus', 'status'), namespace: 'pass', who: 'entitled', onlyReads: true },
    Authenticate: { who: 'anyone', namespace: 'pass', gateway: ['auth/authenticate'] },
    UserAdd: { ...auth('authUserAdd', 'user/add'), namespace: 'refuse' },
    // With this and RoleGet, clients find out which keys they may read.
    UserGet: { ...auth('authUserGet', 'user/get'), namespace: 'pass', who: 'entitled', onlyReads: true },
    UserList: { ...auth('authUserList', 'user/list'), namespace: 'refuse', onlyReads: true },
    UserDelete: { ...auth('authUserDelete', 'user/delete'), namespace: 'refuse' },
    UserChangePassword: { ...auth('authUserChangePassword', 'user/changepw'), namespace: 'refuse' },
    UserGrantRole: { ...auth('authUserGrantRole', 'user/grant'), namespace: 'refuse' },
    UserRevokeRole: { ...auth('authUserRevokeRole', 'user/revoke'), namespace: 'refuse' },
    RoleAdd: { ...auth('authRoleAdd', 'role/add'), namespace: 'refuse' },
    RoleGet: { ...auth('authRoleGet', 'role/get'), namespace: 'translate', who: 'entitled', onlyReads: true },
    RoleList: { ...auth('authRoleList', 'role/list'), namespace: 'refuse', onlyReads: true },
    RoleDelete: { ...auth('authRoleDelete', 'role/delete'), namespace: 'refuse' },
    RoleGrantPermission: { ...auth('authRoleGrantPermission', 'role/grant'), namespace: 'refuse' },
    RoleRevokePermission: { ...auth('authRoleRevokePermission', 'role/revoke'), namespace: 'refuse' },
  },
  'v3lockpb.Lock': {
    Lock: { ...ofSteps, namespace: 'translate', gateway: ['lock/lock'] },
    Unlock: { ...ofSteps, namespace: 'translate', gateway: ['lock/unlock'] },
  },
  'v3electionpb.Election': {
    Campaign: { ...ofSteps, namespace: 'translate', gateway: ['election/campaign'] },
    Proclaim: { ...ofSteps, namespace: 'translate', gateway: ['election/proclaim'] },
    Leader: { ...ofSteps, namespace: 'translate', onlyReads: true, gateway: ['election/leader'] },
    Observe: { ...ofSteps, namespace: 'translate', onlyReads: true, gateway: ['election/observe'] },
    Resign: { ...ofSteps, namespace: 'translate', gateway: ['election/resign'] },
  },
  'grpc.health.v1.Health': {
    Check: { ...open, namespace: 'pass' },
    Watch: { ...open, namespace: 'pass' },
    List: { ...open, namespace: 'pass' },
  },
  'quoratepb.Activity': {
    Status: { ...ofMember, onlyReads: true, learners: 'ours', namespace: 'refuse', gateway: ['activity/status'] },
    RevokeEmptyLeases: { ...clusterChange, namespace: 'refuse', gateway: ['activity/revoke'] },
  },
  'quoratepb.Backup': {
    Status: { ...status, namespace: 'refuse', gateway: ['backup/status'] },
    Range: { ...ofBackup, namespace: 'refuse', keys: readOf, onlyReads: true, gateway: ['backup/range'] },
    Diff: { ...ofBackup, namespace: 'refuse', keys: readOf, onlyReads: true, gateway: ['backup/diff'] },
    // Its writes are transactions, which are authorized like any other. Its list of keys may be empty.
    Recover: {
      ...ofBackup,
      namespace: 'refuse',
      who: 'user',
      keys: ({ keys }) => keys.flatMap(readOf),
      gateway: ['backup/recover'],
    },
  },
  'quoratepb.Build': { Status: { ...open, namespace: 'pass', learners: 'ours', gateway: ['build/status'] } },
  'quoratepb.Members': { Replace: { ...clusterChange, namespace: 'refuse', gateway: ['cluster/member/replace'] } },
  'quoratepb.Support': {
    Certificates: { ...status, namespace: 'refuse', learners: 'ours', gateway: ['support/certificates'] },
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
