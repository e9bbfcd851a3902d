import { AlarmAction, AlarmType, Permission, PermissionType, services } from '@quorate/protocol';
import type { Chooser } from '../requests/chooser.ts';
import type { Cluster } from './cluster.ts';
import type { Machine } from './machine.ts';
import { putNew, writeAny } from './writes.ts';

/** More would make each check slower, and show nothing new. */
const leasesMax = 2;
const usersMax = 3;

const { 'etcdserverpb.Auth': auth, 'etcdserverpb.Lease': lease, 'etcdserverpb.KV': kv } = services;
const maintenance = services['etcdserverpb.Maintenance'];

export async function writeMany(cluster: Cluster, through: Machine, choose: Chooser): Promise<void> {
  const count = choose.oneOf([3, 10, 30]);
  cluster.tell(`write ${count} times through ${through}`);
  for (let done = 0; done < count; done++) {
    await cluster.until(`${through} acknowledges a write`, () => writeAny(cluster, through, choose));
  }
}

/** Grants a lease that outlasts the history, or revokes the oldest. */
export async function changeLeases(cluster: Cluster, through: Machine, choose: Chooser): Promise<void> {
  const { ledger } = cluster;
  const [oldest] = ledger.leases.keys();
  if (oldest !== undefined && ledger.leases.size >= leasesMax) {
    cluster.tell(`revoke lease ${oldest} through ${through}`);
    await cluster.ensure(through, lease.LeaseRevoke, { id: oldest }, /lease not found/);
    ledger.leases.delete(oldest);
    ledger.keys.delete(`leased/${oldest}`);
    return;
  }
  const [id, ttl] = [
    BigInt(ledger.nextNumber() * (choose.percent(10) ? -1 : 1)),
    choose.oneOf([3_600, 86_400, 9_000_000_000]),
  ];
  cluster.tell(`grant lease ${id} for ${ttl} s through ${through}`);
  ledger.leases.set(id, { ttlSeconds: ttl, renewedAtMs: Date.now() });
  await cluster.ensure(through, lease.LeaseGrant, { id, ttl }, /lease already exists/);
  await cluster.ensure(through, kv.Put, { key: Buffer.from(`leased/${id}`), value: Buffer.from('value'), lease: id });
  ledger.keys.set(`leased/${id}`, ['value']);
}

/** Adds a user with a role of the same name, or deletes one of the two. */
export async function changeUsers(cluster: Cluster, through: Machine, choose: Chooser): Promise<void> {
  const { users, roles } = cluster.ledger;
  const name = [...users.keys()].find((user) => user !== 'root');
  if (name === undefined || (users.size < usersMax && choose.percent(60))) {
    return addUser(cluster, through, `user${cluster.ledger.nextNumber()}`);
  }
  if (roles.delete(name)) {
    cluster.tell(`delete the role ${name} through ${through}`);
    await cluster.ensure(through, auth.RoleDelete, { role: name }, /role name not found/);
    users.set(name, []);
  } else {
    cluster.tell(`delete the user ${name} through ${through}`);
    await cluster.ensure(through, auth.UserDelete, { name }, /user name not found/);
    users.delete(name);
  }
}

async function addUser(cluster: Cluster, through: Machine, name: string): Promise<void> {
  cluster.tell(`add the user and role ${name} through ${through}`);
  await cluster.ensure(through, auth.UserAdd, { name, password: name }, /already exists/);
  await cluster.ensure(through, auth.RoleAdd, { name }, /already exists/);
  await cluster.ensure(through, auth.UserGrantRole, { user: name, role: name });
  cluster.ledger.users.set(name, [name]);
  cluster.ledger.roles.set(name, name === 'root' ? [] : [name]);
  if (name === 'root') return;
  const perm = Permission.create({ permType: PermissionType.Readwrite, key: Buffer.from(name) });
  await cluster.ensure(through, auth.RoleGrantPermission, { name, perm });
}

export async function toggleAuth(cluster: Cluster, through: Machine): Promise<void> {
  const { ledger } = cluster;
  if (!ledger.users.has('root')) await addUser(cluster, through, 'root');
  cluster.tell(`${ledger.isAuthEnabled ? 'disable' : 'enable'} authentication through ${through}`);
  if (ledger.isAuthEnabled) await cluster.ensure(through, auth.AuthDisable, {}, /authentication is not enabled/);
  else await cluster.ensure(through, auth.AuthEnable, {}, /user name is empty/);
  ledger.isAuthEnabled = !ledger.isAuthEnabled;
}

/** Raises NOSPACE in the name of a member, or disarms it. */
export async function setAlarm(cluster: Cluster, through: Machine, isRaised: boolean): Promise<void> {
  const { ledger } = cluster;
  if (isRaised === (ledger.alarmOf !== undefined)) return;
  cluster.tell(`${isRaised ? 'raise' : 'disarm'} NOSPACE through ${through}`);
  const memberId = ledger.alarmOf ?? through.id;
  const action = isRaised ? AlarmAction.Activate : AlarmAction.Deactivate;
  await cluster.ensure(through, maintenance.Alarm, { action, memberId, alarm: AlarmType.Nospace });
  ledger.alarmOf = isRaised ? memberId : undefined;
}

/** Compacts at the newest revision, which is often that of a deletion. */
export async function compact(cluster: Cluster, through: Machine, choose: Chooser): Promise<void> {
  const key = Buffer.from('compacted');
  await cluster.until(`${through} acknowledges a write`, () => putNew(cluster, through));
  await cluster.ensure(through, kv.Put, { key });
  const isLastDeletion = choose.percent(50);
  await cluster.ensure(through, kv.DeleteRange, { key });
  if (!isLastDeletion) await cluster.until(`${through} acknowledges a write`, () => putNew(cluster, through));
  const { header } = await cluster.until('the revision is known', () => cluster.call(through, kv.Range, { key }));
  cluster.tell(`compact at ${header?.revision}${isLastDeletion ? ', a deletion,' : ''} through ${through}`);
  await cluster.ensure(through, kv.Compact, { revision: header?.revision ?? 0 }, /has been compacted/);
}

export async function defragment(cluster: Cluster, machine: Machine): Promise<void> {
  cluster.tell(`defragment ${machine}`);
  await cluster.ensure(machine, maintenance.Defragment, {});
}

export async function moveLeader(cluster: Cluster, machine: Machine): Promise<void> {
  cluster.tell(`let ${machine} lead`);
  await cluster.until(`${machine} leads`, async () => {
    const leader = await cluster.leader();
    if (leader !== machine) await cluster.call(leader, maintenance.MoveLeader, { targetId: machine.id });
  });
}
