import { isDeepStrictEqual } from 'node:util';
import { services } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import { type Cluster, Fault } from './cluster.ts';
import type { ListedMember, Machine } from './machine.ts';
import { type Program, runTool } from './programs.ts';

/** A difference counts after this many milliseconds and rounds, because late writes cause brief ones. */
const differenceMsMax = 8_000;
const differingRoundsMax = 10;

/** Members round a lease's time down, and the clocks of processes are read at different moments. */
const leaseSlackSeconds = 2;

const { 'etcdserverpb.Auth': auth, 'etcdserverpb.Lease': lease, 'etcdserverpb.Maintenance': maintenance } = services;
const text = (bytes: Uint8Array) => Buffer.from(bytes).toString();

class Difference extends Error {}

/**
 * Requires that every member holds what was acknowledged, and the same as the others: keys, hashes, members with their
 * roles and URLs, users, leases and alarms.
 */
export async function checkAgreement(cluster: Cluster): Promise<void> {
  let [rounds, since] = [0, 0];
  await cluster.until('the members agree', async () => {
    try {
      await compare(cluster);
    } catch (error) {
      if (!(error instanceof Difference)) throw error;
      since ||= Date.now();
      throw ++rounds >= differingRoundsMax && Date.now() - since > differenceMsMax ? new Fault(error.message) : error;
    }
  });
}

async function compare(cluster: Cluster): Promise<void> {
  const { machines, voters } = cluster;
  await Promise.all(machines.map((machine) => compareMembers(cluster, machine)));
  const keys = await Promise.all(machines.map((machine) => keysOf(cluster, machine)));
  requireSame('keys and revision', machines, keys);
  const hashes = voters.map(async (machine) => {
    const { hash, compactRevision } = await cluster.call(machine, maintenance.HashKV, {});
    return [`hash ${hash}`, `compacted at ${compactRevision}`];
  });
  requireSame('hash', voters, await Promise.all(hashes));
  await Promise.all(voters.flatMap((machine) => [compareAccess(cluster, machine), compareLeases(cluster, machine)]));
  for (const machine of voters) {
    const { alarms } = await cluster.call(machine, maintenance.Alarm, {});
    const { alarmOf } = cluster.ledger;
    const raised = alarms.map(({ memberId, alarm }) => `${alarm} of ${hexId(memberId)}`);
    requireLines(`the alarms of ${machine}`, raised, alarmOf === undefined ? [] : [`1 of ${hexId(alarmOf)}`]);
  }
}

function requireLines(what: string, found: readonly string[], wanted: readonly string[]): void {
  if (isDeepStrictEqual(found.toSorted(), wanted.toSorted())) return;
  const only = (some: readonly string[], others: readonly string[]) =>
    JSON.stringify(some.filter((line) => !others.includes(line)).slice(0, 5));
  throw new Difference(`${what}: found ${only(found, wanted)} in place of ${only(wanted, found)}`);
}

function requireSame(what: string, machines: readonly Machine[], lines: readonly string[][]): void {
  for (const [index, machine] of machines.entries()) {
    requireLines(`the ${what} of ${machine}, compared with ${machines[0]}`, lines[index] ?? [], lines[0] ?? []);
  }
}

async function compareMembers(cluster: Cluster, machine: Machine): Promise<void> {
  const all = [...cluster.machines, ...cluster.absent];
  const line = ({ id, name, peerUrls, clientUrls, isLearner }: ListedMember) => {
    const isExcused = machine.program.kind === 'etcd' && all.some((other) => other.id === id && other.isMislisted);
    return `${name} ${hexId(id)} ${isLearner || isExcused ? 'learner' : 'voter'} ${peerUrls} ${clientUrls}`;
  };
  const wanted = all.map(({ id, name, peerUrl, process, isLearner }) =>
    line({ id, name, peerUrls: [peerUrl], clientUrls: [process.endpoint], isLearner }),
  );
  requireLines(`the members that ${machine} tells peers`, (await machine.membersForPeers()).map(line), wanted);
  if (machine.isLearner) return;
  const { members } = await cluster.call(machine, services['etcdserverpb.Cluster'].MemberList, {});
  requireLines(`the members that ${machine} lists`, members.map(line), wanted);
}

async function keysOf(cluster: Cluster, machine: Machine): Promise<string[]> {
  const everything = { key: Buffer.from([0]), rangeEnd: Buffer.from([0]), serializable: machine.isLearner };
  const { header, kvs } = await cluster.call(machine, services['etcdserverpb.KV'].Range, everything);
  const contradiction = cluster.ledger.contradiction(new Map(kvs.map(({ key, value }) => [text(key), text(value)])));
  if (contradiction !== undefined) throw new Difference(`at ${machine}, ${contradiction}`);
  const lines = kvs.map((kv) => [text(kv.key), kv.createRevision, kv.modRevision, kv.version, kv.lease].join(' '));
  return [`revision ${header?.revision}`, ...lines];
}

async function compareAccess(cluster: Cluster, machine: Machine): Promise<void> {
  const { ledger } = cluster;
  const lines = (entries: Iterable<readonly [string, string[]]>) =>
    [...entries].map(([name, items]) => `${name}: ${items.toSorted()}`);
  const users = (await cluster.call(machine, auth.UserList, {})).users.map(async (name) => {
    return [name, (await cluster.call(machine, auth.UserGet, { name })).roles] as const;
  });
  requireLines(`the users of ${machine}`, lines(await Promise.all(users)), lines(ledger.users));
  const roles = (await cluster.call(machine, auth.RoleList, {})).roles.map(async (role) => {
    // Releases describe root's rights differently.
    const { perm } = role === 'root' ? { perm: [] } : await cluster.call(machine, auth.RoleGet, { role });
    return [role, perm.map(({ key }) => text(key))] as [string, string[]];
  });
  requireLines(`the roles of ${machine}`, lines(await Promise.all(roles)), lines(ledger.roles));
  if (!ledger.isAuthEnabled) return;
  const outcome = await machine.call(services['etcdserverpb.KV'].Range, { key: Buffer.from('any') }).catch(String);
  if (typeof outcome !== 'string') throw new Difference(`${machine} serves a client that has not logged in`);
}

async function compareLeases(cluster: Cluster, machine: Machine): Promise<void> {
  const listed = (await cluster.call(machine, lease.LeaseLeases, {})).leases.map(({ id }) => String(id));
  requireLines(`the leases of ${machine}`, listed, [...cluster.ledger.leases.keys()].map(String));
  for (const [id, { ttlSeconds, renewedAtMs }] of cluster.ledger.leases) {
    const { ttl, grantedTtl, keys } = await cluster.call(machine, lease.LeaseTimeToLive, { id, keys: true });
    const found = [`granted for ${grantedTtl} s`, ...keys.map(text)];
    requireLines(`lease ${id} at ${machine}`, found, [`granted for ${ttlSeconds} s`, `leased/${id}`]);
    const owed = Math.floor(ttlSeconds - (Date.now() - renewedAtMs) / 1000);
    if (ttl < owed - leaseSlackSeconds) throw new Fault(`at ${machine}, lease ${id} has ${ttl} s left of ${owed} s`);
  }
}

/** Requires that the comparison among Quorate members, which hold the same, has raised no false alarm. */
export function checkLogs({ everyMachine }: Cluster): void {
  const isMislisted = everyMachine.some((machine) => machine.wasMislisted);
  const isAlarm = (line: string) =>
    /members have different|its keys differ|is damaged/.test(line) && !(isMislisted && /different members/.test(line));
  for (const { name, process } of everyMachine) {
    const line = process.log.raw.find(isAlarm);
    if (line !== undefined) throw new Fault(`${name} has logged ${line}`);
  }
}

/** Requires that `doctor` finds nothing critical. */
export function checkDoctor(cluster: Cluster, quorate: Program): Promise<void> {
  cluster.tell('run doctor');
  const endpoints = `--endpoints=${cluster.voters.map(({ process }) => process.endpoint)}`;
  const args = ['doctor', endpoints, '--write-out=json', ...(cluster.ledger.isAuthEnabled ? ['--user=root:root'] : [])];
  return cluster.until('doctor finds nothing critical', async () => {
    const output = await runTool(quorate, args).catch(({ stdout }: { stdout: string }) => stdout);
    const { findings } = JSON.parse(output) as { findings: { level: string; text: string }[] };
    const critical = findings.find(({ level }) => level === 'critical');
    if (critical !== undefined) throw new Error(critical.text);
  });
}

/** Renews every lease through a member, so that the next check finds a renewal that gave less than the full time. */
export async function renewLeases(cluster: Cluster, machine: Machine): Promise<void> {
  for (const [id, known] of cluster.ledger.leases) {
    await cluster.until(`${machine} renews lease ${id}`, async () => {
      const sentAtMs = Date.now();
      const { ttl } = await cluster.call(machine, lease.LeaseKeepAlive, { id });
      if (ttl !== known.ttlSeconds) throw new Fault(`${machine} renews lease ${id} for ${ttl} s`);
      known.renewedAtMs = sentAtMs;
    });
  }
}
