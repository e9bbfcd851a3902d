import type { DiskOperation, SeededRandom } from '@quorate/ports/simulated';
import { TxnRequest } from '@quorate/protocol';
import { type DiskPart, directories } from '../cluster/disk-trouble.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import type { BriefKind } from './fault-plan.ts';
import { mayLoseData } from './may-lose-data.ts';
import type { Operator } from './operator.ts';
import { diskPart } from './simple-faults.ts';

interface Target {
  readonly cluster: SimulatedCluster;
  readonly operator: Operator;
  readonly machine: SimulatedMember;
  readonly random: SeededRandom;
}

/** Causes a fault, and returns a function that ends it. Returns undefined if there is nothing to affect. */
type Fault = (target: Target) => (() => void) | undefined;

/** `AimedClient` hears of it, and makes the calls. */
const calls: Fault = () => () => {};

/** The faults that `Steering` adds to those of the plan. See `briefKinds`. */
export const briefFaults: Readonly<Record<BriefKind, Fault>> = {
  'slow-database': (target) => slowDown(target, 'database'),
  'slow-log': (target) => slowDown(target, 'log'),
  'hung-database': ({ machine }) => machine.trouble.hang('database'),
  'hung-log': ({ machine }) => machine.trouble.hang('log'),
  'late-turns': ({ machine, random }) => {
    if (machine.lateMs) return undefined;
    machine.lateMs = () => 1 + random.below(10);
    return () => {
      machine.lateMs = undefined;
    };
  },
  'late-messages': ({ cluster: { members, network }, machine, random }) => {
    const ms = 20 + random.below(200);
    for (const { id } of members) network.stall(id, machine.id, ms);
    return () => {};
  },
  'failing-requests': ({ machine }) => {
    machine.failingRequests++;
    return () => void machine.failingRequests--;
  },
  'new-term': changeTerm,
  'later-power-cut': ({ machine, random }) => {
    const { life } = machine;
    return () => machine.life === life && machine.crash(random.oneIn(2) ? 'some' : 'none', 'the power goes');
  },
  'failing-sync-once': failOneSync,
  'cold-bad-page': reportBadPage,
  'full-database': fillDatabase,
  'left-behind': leaveBehind,
  writes: calls,
  overwrites: calls,
  'compact-all': calls,
  'forwarded-writes': calls,
  'large-deletions': calls,
  'forced-commits': calls,
  'database-copies': calls,
  'member-changes': calls,
  'lease-calls': calls,
};

function slowDown({ machine: { trouble }, random }: Target, part: DiskPart): ReturnType<Fault> {
  if (trouble.slowMsMax > 0) return undefined;
  const msMax = 10 + random.below(70);
  [trouble.slowMsMax, trouble.slowPart] = [msMax, part];
  return () => {
    if (trouble.slowMsMax === msMax) trouble.slowMsMax = 0;
  };
}

/** The first attempt may meet a cluster without a leader, or choose a member that is down. */
function changeTerm({ cluster, operator, machine }: Target): () => void {
  const { latestTerm } = cluster.rules;
  const isTarget = (id: bigint) => id !== machine.id && cluster.running.some((each) => each.id === id);
  const attempt = () => {
    if (cluster.rules.latestTerm > latestTerm) return;
    void operator.moveLeader(isTarget);
    timer = cluster.clock.setTimer(200, attempt);
  };
  let timer = cluster.clock.setTimer(0, attempt);
  return () => timer.cancel();
}

/** Later syncs succeed, although they do not store what this one has lost. The process may die before it cleans up. */
function failOneSync({ machine, random }: Target): () => void {
  const { trouble } = machine;
  const directory = directories[diskPart(random)];
  let left = random.below(4);
  const dies = ({ kind }: DiskOperation) => (kind === 'read' ? undefined : 'all');
  machine.spoilDisk(() => {
    trouble.failsSync = ({ path }) => {
      if (!path.startsWith(directory) || left-- !== 0) return false;
      if (random.oneIn(2)) trouble.crashesAt = dies;
      return true;
    };
  });
  return () => {
    trouble.failsSync = undefined;
    if (trouble.crashesAt === dies) trouble.crashesAt = undefined;
  };
}

/**
 * Lets one member's database seem larger by the quota, as if it awaited a defragmentation. That begins a moment later,
 * when writes are under way. Really filling it would cost as much as a whole run.
 */
function fillDatabase({ cluster, machine, random }: Target): ReturnType<Fault> {
  const state = machine.member?.state;
  if (!state) return undefined;
  const sizes = ['sizeBytes', 'sizeInUseBytes'] as const;
  const timer = cluster.clock.setTimer(1 + random.below(10), () => {
    for (const size of sizes) {
      const get = () => state.backend.database[size]() + cluster.settings.quotaBytes;
      Object.defineProperty(state, size, { get, configurable: true });
    }
  });
  return () => {
    timer.cancel();
    for (const size of sizes) Reflect.deleteProperty(state, size);
  };
}

/**
 * Tells a member of a damaged page, as each pass of its scrub would. In a database as small as ours, requests soon need
 * any page that is really damaged, and the member then restarts.
 */
function reportBadPage({ cluster, machine }: Target): ReturnType<Fault> {
  const { life, member } = machine;
  if (!life || !member || !mayLoseData(cluster, machine)) return undefined;
  const { backend, damage } = member.state;
  const report = () => {
    const isThere = machine.member === member && member.state.backend === backend;
    if (isThere && !damage.found) damage.report({ kind: 'pages', problem: 'a page has an injected fault' });
  };
  machine.hasDamagedPages = true;
  damage.onChange(report);
  life.clock.run(report);
  return () => {};
}

/** A member hears nothing until another one leads, and has dropped the entries that it needs. */
function leaveBehind({ cluster, machine }: Target): ReturnType<Fault> {
  const { clock, leader, members, network, running, settings } = cluster;
  const isInVain = settings.snapshotEntries > 300 || running.length < 3;
  if (!leader?.member || isInVain || !network.isOpen(leader.id, machine.id)) return undefined;
  const neededIndex = leader.member.appliedIndex + 3;
  const nothing = TxnRequest.create();
  let entriesLeft = 2 * settings.snapshotEntries + settings.catchUpEntries + 12;
  const blocks = members.map(({ id }) => network.block(id, machine.id));
  if (leader === machine) blocks.push(...members.map(({ id }) => network.block(machine.id, id)));
  const end = () => {
    for (const unblock of blocks.splice(0)) unblock();
  };
  const look = () => {
    const other = cluster.leader === machine ? undefined : cluster.leader;
    const member = other?.member;
    if (member && member.appliedIndex > neededIndex && !member.requestAt(neededIndex)) end();
    if (blocks.length === 0) return;
    // These txns change nothing, and so cost little.
    for (let left = other && entriesLeft > 0 ? 12 : 0; left > 0; left--, entriesLeft--) {
      other?.call((each) => each.propose('txn', nothing, TxnRequest.encode(nothing))).catch(() => {});
    }
    clock.setTimer(20, look);
  };
  look();
  return end;
}
