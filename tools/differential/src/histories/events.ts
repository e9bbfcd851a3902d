import { setTimeout as sleep } from 'node:timers/promises';
import { services } from '@quorate/protocol';
import type { Chooser } from '../requests/chooser.ts';
import { renewLeases } from './check-agreement.ts';
import { checkMajority, checkMinority } from './check-quorums.ts';
import type { Cluster } from './cluster.ts';
import {
  changeLeases,
  changeUsers,
  compact,
  defragment,
  moveLeader,
  setAlarm,
  toggleAuth,
  writeMany,
} from './data-changes.ts';
import type { Machine } from './machine.ts';
import { add, forceNewCluster, move, promote, remove, restart, restore } from './member-changes.ts';

const votersMax = 4;

/** Something that happens to a cluster, and leaves all its members running. */
export interface ClusterEvent {
  readonly name: string;
  readonly weight: number;
  /** It would lose or change concurrent writes by design. */
  readonly isQuiet?: boolean;
  /** It needs no put, so it can happen under NOSPACE. */
  readonly bearsAlarm?: boolean;
  readonly isPossible?: (cluster: Cluster) => boolean;
  readonly run: (cluster: Cluster, choose: Chooser) => Promise<unknown>;
}

/** One of the items. There must be one. */
export function pick<T>(choose: Chooser, items: readonly T[]): T {
  const item = items[choose.below(items.length)];
  if (item === undefined) throw new RangeError('there is nothing to pick');
  return item;
}

/** So many of the items, in random order. */
export function pickSome<T>(choose: Chooser, items: readonly T[], count = items.length): T[] {
  const rest = [...items];
  return choose.several(count, () => rest.splice(choose.below(rest.length), 1)).flat();
}

/** A running voter to send a request to. */
export function server(cluster: Cluster, choose: Chooser, except?: Machine): Machine {
  return pick(
    choose,
    cluster.servers.filter((machine) => machine !== except),
  );
}

const learnerOf = ({ machines }: Cluster) => machines.find(({ isLearner }) => isLearner);
const isUniform = ({ machines }: Cluster) => new Set(machines.map(({ program }) => program.name)).size === 1;

/** The last member of a program stays, so that a mixed cluster remains mixed and keeps its version. */
const removable = ({ machines, voters }: Cluster) =>
  machines.filter((machine) => voters.some((other) => other !== machine && other.program === machine.program));

/** Adds a member that runs the same program as another, or promotes the learner. etcd 3.5 allows only one. */
async function grow(cluster: Cluster, choose: Chooser): Promise<void> {
  const learner = learnerOf(cluster);
  if (learner !== undefined) await promote(cluster, server(cluster, choose), learner);
  else await add(cluster, server(cluster, choose), pick(choose, cluster.machines).program, choose.percent(80));
}

async function shrink(cluster: Cluster, choose: Chooser): Promise<void> {
  const machine = pick(choose, removable(cluster));
  await remove(cluster, server(cluster, choose, machine), machine);
}

/** A member misses writes and a compaction, or a change of the membership, and may need a snapshot. */
async function fallBehind(cluster: Cluster, choose: Chooser): Promise<void> {
  const machine = pick(choose, cluster.machines);
  cluster.tell(`kill ${machine}`);
  await machine.stop('SIGKILL');
  await writeMany(cluster, server(cluster, choose), choose);
  await changeLeases(cluster, server(cluster, choose), choose);
  await changeUsers(cluster, server(cluster, choose), choose);
  if (choose.percent(50)) await compact(cluster, server(cluster, choose), choose);
  const learner = learnerOf(cluster);
  if (learner?.isUp) await promote(cluster, server(cluster, choose), learner);
  await writeMany(cluster, server(cluster, choose), choose);
  cluster.tell(`start ${machine}`);
  cluster.start(machine);
}

async function killAll(cluster: Cluster): Promise<void> {
  cluster.tell('kill all members, and start them');
  await Promise.all(cluster.machines.map((machine) => machine.stop('SIGKILL')));
  for (const machine of cluster.machines) cluster.start(machine);
}

/** Kills a member in the middle of its background work, with luck. */
async function interrupt(cluster: Cluster, choose: Chooser): Promise<void> {
  const machine = server(cluster, choose);
  await compact(cluster, machine, choose);
  cluster.tell(`begin to defragment ${machine}`);
  const defragmented = cluster.call(machine, services['etcdserverpb.Maintenance'].Defragment, {}).catch(() => {});
  await sleep(choose.below(15));
  await restart(cluster, machine, 'SIGKILL');
  await defragmented;
}

/** etcd 3.4 and 3.5 keep these in the log and in the `.snap` files. */
async function putV2Key(cluster: Cluster, choose: Chooser): Promise<void> {
  const machine = pick(choose, cluster.servers);
  cluster.tell(`put a key of the v2 API through ${machine}`);
  await cluster.until(`${machine} puts a key of the v2 API`, async () => {
    const body = new URLSearchParams({ value: 'value', ...(choose.percent(50) && { ttl: '2' }) });
    const url = `${machine.process.endpoint}/v2/keys/folder/${cluster.ledger.nextNumber()}`;
    const response = await fetch(url, { method: 'PUT', body, signal: AbortSignal.timeout(5_000) });
    if (!response.ok) throw new Error(await response.text());
  });
}

export const minorityEvent: ClusterEvent = {
  name: 'minority',
  weight: 2,
  isQuiet: true,
  isPossible: ({ voters }) => voters.length > 1,
  run: (c, choose) => checkMinority(c, pickSome(choose, c.voters, c.voters.length - c.quorum || 1)),
};

export const events: readonly ClusterEvent[] = [
  { name: 'writes', weight: 4, isQuiet: true, run: (c, choose) => writeMany(c, server(c, choose), choose) },
  { name: 'lease', weight: 4, run: (c, choose) => changeLeases(c, server(c, choose), choose) },
  { name: 'keep-alive', weight: 2, bearsAlarm: true, run: (c, choose) => renewLeases(c, server(c, choose)) },
  { name: 'user', weight: 4, run: (c, choose) => changeUsers(c, server(c, choose), choose) },
  { name: 'authentication', weight: 3, run: (c, choose) => toggleAuth(c, server(c, choose)) },
  { name: 'alarm', weight: 2, run: (c, choose) => setAlarm(c, server(c, choose), true) },
  { name: 'compaction', weight: 4, isQuiet: true, run: (c, choose) => compact(c, server(c, choose), choose) },
  { name: 'defragmentation', weight: 3, bearsAlarm: true, run: (c, choose) => defragment(c, server(c, choose)) },
  { name: 'interrupted defragmentation', weight: 2, isQuiet: true, run: interrupt },
  { name: 'leader change', weight: 4, bearsAlarm: true, run: (c, choose) => moveLeader(c, server(c, choose)) },
  {
    name: 'kill',
    weight: 3,
    bearsAlarm: true,
    run: (c, choose) => restart(c, pick(choose, c.machines), choose.oneOf(['SIGKILL', 'SIGKILL', 'SIGTERM'])),
  },
  { name: 'kill of all', weight: 1, bearsAlarm: true, run: killAll },
  { name: 'falling behind', weight: 3, isQuiet: true, isPossible: (c) => c.voters.length > 2, run: fallBehind },
  { name: 'growth', weight: 7, bearsAlarm: true, isPossible: (c) => c.voters.length < votersMax, run: grow },
  { name: 'removal', weight: 4, bearsAlarm: true, isPossible: (c) => removable(c).length > 0, run: shrink },
  {
    name: 'move',
    weight: 4,
    bearsAlarm: true,
    run: (c, choose) => move(c, server(c, choose), pick(choose, c.voters)),
  },
  {
    name: 'move of a learner',
    weight: 12,
    bearsAlarm: true,
    isPossible: (c) => learnerOf(c) !== undefined,
    run: (c, choose) => move(c, server(c, choose), learnerOf(c) ?? pick(choose, c.voters)),
  },
  {
    name: 'restore',
    weight: 2,
    isQuiet: true,
    bearsAlarm: true,
    isPossible: isUniform,
    run: (c, choose) => restore(c, server(c, choose), pick(choose, c.machines).program, choose.oneOf([1, 3])),
  },
  {
    name: 'force-new-cluster',
    weight: 2,
    isQuiet: true,
    bearsAlarm: true,
    isPossible: isUniform,
    run: (c, choose) => forceNewCluster(c, server(c, choose)),
  },
  {
    name: 'v2 key',
    weight: 6,
    isPossible: (c) => c.settings.ETCD_ENABLE_V2 === 'true' && c.machines.every((m) => m.program.kind === 'etcd'),
    run: putV2Key,
  },
  minorityEvent,
  {
    name: 'majority',
    weight: 2,
    isPossible: ({ voters }) => voters.length > 2,
    run: (c, choose) => checkMajority(c, pickSome(choose, c.voters, c.voters.length - c.quorum)),
  },
];
