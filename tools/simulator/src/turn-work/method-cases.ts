import { assert } from '@quorate/ports';
import {
  AlarmAction,
  Compare,
  CompareTarget,
  DeleteRangeRequest,
  DowngradeAction,
  type MethodDescriptor,
  Permission,
  RangeRequest,
  type RequestOp,
  SortOrder,
  SortTarget,
  services,
} from '@quorate/protocol';
import { keysOf, latin1 } from '../clients/random-requests.ts';
import { data, dataLease, putOf, value, type Workbench } from './workbench.ts';

/** Does some work on a member, and calls `measured` once. */
export type Case = (bench: Workbench) => Promise<unknown>;

/** Cases by name, or the reason why there is none. */
export type Cases = Readonly<Record<string, Case>> | { readonly without: string };

type Services = typeof services;

const kv = services['etcdserverpb.KV'];
const lease = services['etcdserverpb.Lease'];
const cluster = services['etcdserverpb.Cluster'];
const maintenance = services['etcdserverpb.Maintenance'];
const auth = services['etcdserverpb.Auth'];
const lock = services['v3lockpb.Lock'];
const election = services['v3electionpb.Election'];
const health = services['grpc.health.v1.Health'];
const activity = services['quoratepb.Activity'];
const backup = services['quoratepb.Backup'];

/** A case that is one call. */
function calling<Request, Response>(
  method: MethodDescriptor<Request, Response>,
  request: Partial<Request> = {},
  user = 'root',
): Case {
  return (bench) => bench.measured(() => bench.call(method, request, user));
}

/** The cases of a method that has only one. */
function once<Request, Response>(method: MethodDescriptor<Request, Response>, request: Partial<Request> = {}): Cases {
  return { 'a call': calling(method, request) };
}

export function after(prepare: Case, run: Case): Case {
  return (bench) => prepare(bench).then(() => run(bench));
}

const rangeOf = (init: Partial<RangeRequest>): RequestOp => ({
  request: { case: 'requestRange', value: RangeRequest.create(init) },
});
const deletionOf = (init: Partial<DeleteRangeRequest>): RequestOp => ({
  request: { case: 'requestDeleteRange', value: DeleteRangeRequest.create(init) },
});
const txnOf = (success: RequestOp[]): RequestOp => ({
  request: { case: 'requestTxn', value: { compare: [], success, failure: [] } },
});
const byValue = { ...data, sortTarget: SortTarget.Value, sortOrder: SortOrder.Descend };
const allValuesEqual = Compare.create({ ...data, target: CompareTarget.Value, targetUnion: { case: 'value', value } });
const other = { key: latin1('other'), value };
const oneKey = { key: latin1('data/0'), value, lease: dataLease };
const perm = Permission.create(keysOf('a', 'b'));
const peerUrls = ['http://m2:2380'];

/** A change of roles makes a lease forget which of its keys a user has been checked for. */
const changeRoles: Case = async (bench) => {
  await bench.call(auth.RoleAdd, { name: 'passing' });
  await bench.call(auth.RoleDelete, { role: 'passing' });
};

async function txnSucceeds(bench: Workbench, success: RequestOp[]): Promise<void> {
  const { succeeded } = await bench.call(kv.Txn, { compare: [allValuesEqual], success });
  assert(succeeded, 'the comparison holds for all keys');
}

function catchingUp(fragment: boolean): Case {
  return async (bench) => {
    await bench.call(kv.DeleteRange, data);
    await bench.measured(() => bench.watch({ startRevision: bench.revision, fragment })());
  };
}

/** A case with a learner, which the cluster has no longer afterwards. */
function withLearner(run: (bench: Workbench, id: bigint) => Promise<unknown>): Cases {
  const withIt: Case = async (bench) => {
    const { member } = await bench.call(cluster.MemberAdd, { peerUrls, isLearner: true });
    await run(bench, member?.id ?? 0n);
    for (const { id } of bench.member.state.membership.list())
      if (id !== 1n) await bench.call(cluster.MemberRemove, { id });
  };
  return { 'a call': withIt };
}

/** A case among many candidates or waiters: the keys of the data are under its name. */
function amongMany(run: (bench: Workbench, name: Uint8Array) => Promise<unknown>): Cases {
  return { 'many wait': (bench) => bench.measured(() => run(bench, latin1('data'))) };
}

/** Joins the queue behind all keys of the data, and leaves it again. */
function queueing(method: MethodDescriptor<{ name: Uint8Array; lease: bigint }, unknown>): Cases {
  return amongMany(async (bench, name) => {
    const { watchHub, store } = bench.member.state;
    const call = bench.open(method, { name, lease: dataLease });
    await bench.until(() => watchHub.counts.watchers > 0);
    const { revision } = store;
    call.cancel();
    await bench.until(() => store.revision > revision);
  });
}

function leading(run: (bench: Workbench, leader: Awaited<ReturnType<typeof campaign>>) => Promise<unknown>): Cases {
  const asLeader: Case = async (bench) => {
    const leader = await campaign(bench);
    await bench.measured(() => run(bench, leader));
    await bench.call(kv.DeleteRange, keysOf('office/', 'office0'));
  };
  return { 'a call': asLeader };
}

async function campaign(bench: Workbench) {
  return (await bench.call(election.Campaign, { name: latin1('office'), lease: dataLease })).leader;
}

async function firstResponse<Request, Response>(
  bench: Workbench,
  method: MethodDescriptor<Request, Response>,
  request: Partial<Request>,
): Promise<void> {
  const call = bench.open(method, request);
  await bench.until(() => call.responses.length > 0);
  call.cancel();
}

/** A case with a tenth as many leases as keys. */
function withLeases(run: Case): Case {
  return async (bench) => {
    const ids = Array.from({ length: bench.size / 10 }, (_, at) => BigInt(1_000 + at));
    const all = async (calls: { isEnded: boolean }[]) => bench.until(() => calls.every(({ isEnded }) => isEnded));
    await all(ids.map((id) => bench.open(lease.LeaseGrant, { id, ttl: 1_000_000 })));
    await run(bench);
    await all(ids.map((id) => bench.open(lease.LeaseRevoke, { id })));
  };
}

/** Starts the member with backups, and resolves once they have its revision. */
export async function backUp(bench: Workbench): Promise<void> {
  await bench.start({ backup: { to: '/backups', keyFile: '', keepMs: 86_400_000, verifyEveryMs: 0 } });
  await bench.until(() => bench.services.backups?.status.savedRevision === bench.revision);
}

/**
 * A case that reads the backup of the data after it was deleted. Opening it, which may take several calls, is not
 * measured: this data does not fill one of its batches.
 */
function fromBackup<Request, Response extends { opening: unknown }>(
  method: MethodDescriptor<Request, Response>,
  request: Partial<Request>,
): Cases {
  const reading: Case = async (bench) => {
    await backUp(bench);
    const moment = { atMs: 0, revision: bench.revision };
    await bench.call(kv.DeleteRange, data);
    while ((await bench.call(method, { ...request, moment })).opening !== undefined);
    await bench.measured(() => bench.call(method, { ...request, moment }));
    await bench.start();
  };
  return { 'deleted keys': reading };
}

const ofProcess = { without: 'it describes the process, and reads no keys or leases' };

/** What to run for each method. The compiler keeps this complete. Cases run in this order, on the same member. */
export const methodCases: { readonly [Service in keyof Services]: Record<keyof Services[Service], Cases> } = {
  'etcdserverpb.KV': {
    Range: {
      'all keys': calling(kv.Range, data),
      'sorted by value': calling(kv.Range, byValue),
      'counted at a past revision': async (bench) => {
        const { revision } = bench;
        await bench.writeData(dataLease);
        await bench.measured(() => bench.call(kv.Range, { ...data, revision, countOnly: true }));
      },
    },
    RangeStream: { 'all keys': calling(kv.RangeStream, data) },
    Put: {
      'many watchers of the key': async (bench) => {
        const watchers = Array.from({ length: bench.size / 10 }, () => bench.watch(keysOf('data/0')));
        await bench.untilWatching();
        await bench.measured(async () => {
          await bench.call(kv.Put, oneKey);
          for (const hear of watchers) await hear(1);
        });
      },
      'many watched ranges contain the key': async (bench) => {
        const ranges = Array.from({ length: bench.size / 5 }, (_, at) => keysOf('data/0', `data/0/${at}`));
        const watchers = ranges.map((range) => bench.watch(range));
        await bench.untilWatching();
        await bench.measured(async () => {
          await bench.call(kv.Put, oneKey);
          for (const hear of watchers) await hear(1);
        });
      },
      'a user adds to a large lease': after(changeRoles, calling(kv.Put, oneKey, 'app')),
    },
    DeleteRange: {
      'under a watcher': (bench) => bench.measuredUnderWatcher(() => bench.call(kv.DeleteRange, data)),
      'with previous values': calling(kv.DeleteRange, { ...data, prevKv: true }),
      'only deleted keys': after((bench) => bench.call(kv.DeleteRange, data), calling(kv.DeleteRange, data)),
    },
    Txn: {
      'compares and reads': (bench) => bench.measured(() => txnSucceeds(bench, [rangeOf(data)])),
      'compares, writes and reads': (bench) =>
        bench.measured(() => txnSucceeds(bench, [putOf(other), rangeOf(data), rangeOf(byValue)])),
      // Without users, whose permissions are checked for all operations in one turn.
      'nests an operation for each key': async (bench) => {
        const nested = Array.from({ length: bench.size / 50 }, (_, first) => {
          const keys = Array.from({ length: 25 }, (_, at) => latin1(`data/${first * 25 + at}`));
          const puts = keys.map((key) => putOf({ key, value, ignoreLease: true, prevKv: true }));
          return txnOf([...puts, ...keys.map((key) => rangeOf({ key, rangeEnd: key, countOnly: true }))]);
        });
        await bench.call(auth.AuthDisable);
        await bench.measured(() => bench.call(kv.Txn, { success: nested }));
        await bench.call(auth.AuthEnable);
      },
      'deletes under a watcher': (bench) =>
        bench.measuredUnderWatcher(() => txnSucceeds(bench, [deletionOf({ ...data, prevKv: true })])),
    },
    Compact: {
      'all history': (bench) =>
        bench.measured(() => bench.call(kv.Compact, { revision: bench.revision, physical: true })),
    },
  },
  'etcdserverpb.Watch': {
    Watch: {
      'catches up over a large revision': catchingUp(false),
      'the same in fragments': catchingUp(true),
      'catches up over many revisions': async (bench) => {
        const startRevision = bench.revision + 1;
        await bench.writeData(dataLease);
        await bench.measured(() => bench.watch({ startRevision })());
      },
    },
  },
  'etcdserverpb.Lease': {
    LeaseGrant: once(lease.LeaseGrant, { ttl: 1_000_000 }),
    LeaseRevoke: {
      'by a user, under a watcher': after(changeRoles, (bench) =>
        bench.measuredUnderWatcher(() => bench.call(lease.LeaseRevoke, { id: dataLease }, 'app')),
      ),
      'a lease expires under a watcher': async (bench) => {
        const { id } = await bench.call(lease.LeaseGrant, { ttl: 5 });
        await bench.writeData(id);
        await bench.measuredUnderWatcher(() => bench.until(() => !bench.member.state.lessor.has(id)));
      },
    },
    LeaseKeepAlive: { 'by a user': after(changeRoles, calling(lease.LeaseKeepAlive, { id: dataLease }, 'app')) },
    LeaseTimeToLive: {
      'with keys, by a user': after(changeRoles, calling(lease.LeaseTimeToLive, { id: dataLease, keys: true }, 'app')),
    },
    LeaseLeases: { 'by a user': after(changeRoles, withLeases(calling(lease.LeaseLeases, {}, 'app'))) },
  },
  'etcdserverpb.Cluster': {
    MemberAdd: {
      'a call': async (bench) => {
        await bench.measured(() => bench.call(cluster.MemberAdd, { peerUrls, isLearner: true }));
        await bench.call(cluster.MemberRemove, {
          id: bench.member.state.membership.list().find(({ id }) => id !== 1n)?.id ?? 0n,
        });
      },
    },
    MemberRemove: withLearner((bench, id) => calling(cluster.MemberRemove, { id })(bench)),
    MemberUpdate: withLearner((bench, id) =>
      calling(cluster.MemberUpdate, { id, peerUrls: ['http://m3:2380'] })(bench),
    ),
    MemberPromote: { without: 'it needs a second member, and applies the same kind of entry as MemberUpdate' },
    MemberList: once(cluster.MemberList),
  },
  'etcdserverpb.Maintenance': {
    Alarm: once(maintenance.Alarm, { action: AlarmAction.Get }),
    Status: once(maintenance.Status),
    Defragment: once(maintenance.Defragment),
    Hash: once(maintenance.Hash),
    HashKV: once(maintenance.HashKV),
    Snapshot: once(maintenance.Snapshot),
    MoveLeader: once(maintenance.MoveLeader, { targetId: 1n }),
    Downgrade: once(maintenance.Downgrade, { action: DowngradeAction.Validate, version: '3.6' }),
  },
  'etcdserverpb.Auth': {
    AuthDisable: once(auth.AuthDisable),
    AuthEnable: once(auth.AuthEnable),
    AuthStatus: once(auth.AuthStatus),
    Authenticate: once(auth.Authenticate, { name: 'app', password: 'app' }),
    UserAdd: once(auth.UserAdd, { name: 'guest', password: 'guest' }),
    UserGet: once(auth.UserGet, { name: 'app' }),
    UserList: once(auth.UserList),
    UserChangePassword: once(auth.UserChangePassword, { name: 'guest', password: 'new' }),
    RoleAdd: once(auth.RoleAdd, { name: 'guest' }),
    RoleGet: once(auth.RoleGet, { role: 'app' }),
    RoleList: once(auth.RoleList),
    RoleGrantPermission: once(auth.RoleGrantPermission, { name: 'guest', perm }),
    UserGrantRole: once(auth.UserGrantRole, { user: 'guest', role: 'guest' }),
    UserRevokeRole: once(auth.UserRevokeRole, { name: 'guest', role: 'guest' }),
    RoleRevokePermission: once(auth.RoleRevokePermission, { role: 'guest', key: perm.key, rangeEnd: perm.rangeEnd }),
    RoleDelete: once(auth.RoleDelete, { role: 'guest' }),
    UserDelete: once(auth.UserDelete, { name: 'guest' }),
  },
  'v3lockpb.Lock': {
    Lock: queueing(lock.Lock),
    Unlock: once(lock.Unlock, { key: oneKey.key }),
  },
  'v3electionpb.Election': {
    Campaign: queueing(election.Campaign as never),
    Proclaim: leading((bench, leader) => bench.call(election.Proclaim, { leader, value })),
    Leader: amongMany((bench, name) => bench.call(election.Leader, { name })),
    Observe: amongMany((bench, name) => firstResponse(bench, election.Observe, { name })),
    Resign: leading((bench, leader) => bench.call(election.Resign, { leader })),
  },
  'grpc.health.v1.Health': {
    Check: once(health.Check),
    Watch: { 'a call': (bench) => bench.measured(() => firstResponse(bench, health.Watch, {})) },
    List: once(health.List),
  },
  'quoratepb.Activity': {
    Status: { 'many leases': withLeases(calling(activity.Status)) },
    RevokeEmptyLeases: {
      'many leases': withLeases(calling(activity.RevokeEmptyLeases, { client: 'root', dryRun: true })),
    },
  },
  'quoratepb.Backup': {
    Status: { 'a call': (bench) => after(backUp, calling(backup.Status))(bench).then(() => bench.start()) },
    Range: fromBackup(backup.Range, data),
    Diff: fromBackup(backup.Diff, data),
    Recover: fromBackup(backup.Recover, { keys: [data], dryRun: true }),
  },
  'quoratepb.Build': { Status: ofProcess },
  'quoratepb.Members': {
    Replace: { without: 'it needs three members, and applies the entries of MemberRemove and MemberAdd' },
  },
  'quoratepb.Support': { Certificates: ofProcess, CheckStart: ofProcess, Metrics: ofProcess, Report: ofProcess },
  'quoratepb.Usage': { Status: { 'all keys': calling(services['quoratepb.Usage'].Status) } },
};
