import type { SeededRandom } from '@quorate/ports/simulated';
import { TxnRequest } from '@quorate/protocol';
import type { OnPause } from '@quorate/scheduler';
import { checkNoFalseAlarm } from '../checks/alarm-check.ts';
import { HungLogCheck } from '../checks/hung-log-check.ts';
import { LeaderCheck } from '../checks/leader-check.ts';
import { between, fairWeather, type Weather } from '../cluster/link-weather.ts';
import { hasAutoReplace } from '../cluster/member-settings.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { BadDisks } from './bad-disks.ts';
import { echoMessages, pipelineAppends, spoilStreams, stallLinks } from './bad-streams.ts';
import { keepBareQuorum } from './bare-quorum.ts';
import { briefFaults } from './brief-faults.ts';
import { Comebacks } from './comebacks.ts';
import { failEntries } from './failing-entries.ts';
import { fetchCacheBytesMin } from './failover-drills.ts';
import { describeFault, type FaultKind, isBrief, isIn, type PlannedFault } from './fault-plan.ts';
import { mayLoseData } from './may-lose-data.ts';
import { disarmAlarms, overlapChanges, raiseAlarms } from './odd-requests.ts';
import type { Operator } from './operator.ts';
import {
  badWeather,
  coolCaches,
  crashInOperation,
  diskPart,
  jumpWall,
  makeBusy,
  pauseInSnapshot,
} from './simple-faults.ts';
import { Stalls } from './stalls.ts';
import { Steering } from './steering.ts';
import { spoilRecord } from './wrong-record.ts';

/** An id that never belonged to a member. */
const strangerId = 0xbadn;

/** More committed but unapplied entries than a member allows before it refuses requests. */
const backlogEntries = 5_500;

/** How often a member may wait for a single page while its disk is slow, before it fetches many at once. */
const slowReadsMax = 100;

/** How often to look for processes that have ended and restart them, in milliseconds. */
const superviseMs = 300;

const lateProposals: Weather = { ...fairWeather, duplicatePerMille: 300, latePerMille: 400, lateMsMax: 3_000 };

/** Injects a plan's faults into a cluster, and heals it afterwards. */
export class FaultInjector {
  /** How many faults of each kind occurred. */
  readonly counts = new Map<FaultKind, number>();
  readonly #cluster: SimulatedCluster;
  readonly #operator: Operator;
  readonly #random: SeededRandom;
  readonly #leaders: LeaderCheck;
  readonly #hungLogs: HungLogCheck;
  readonly #badDisks: BadDisks;
  readonly #open = new Set<() => void>();
  /** Faults that wait for a mark. */
  readonly #armed: PlannedFault[] = [];
  #stalls: Stalls | undefined;
  #steering: Steering | undefined;
  #plan: readonly PlannedFault[] = [];
  #openAlarms = 0;
  #isHealed = false;
  #isPlanOver = false;

  constructor(cluster: SimulatedCluster, operator: Operator) {
    this.#cluster = cluster;
    this.#operator = operator;
    this.#random = cluster.random.fork('faults');
    this.#leaders = new LeaderCheck(cluster);
    this.#hungLogs = new HungLogCheck(cluster);
    this.#badDisks = new BadDisks(cluster, operator);
  }

  start(plan: readonly PlannedFault[]): void {
    this.#plan = plan;
    for (const fault of plan) {
      if (fault.after && fault.atMs === 0) this.#armed.push(fault);
      else this.#cluster.clock.setTimer(fault.atMs, () => (fault.after ? this.#armed.push(fault) : this.#begin(fault)));
    }
  }

  /** A member has reached a mark. The fault that has waited longest for it follows at once, or within a few syncs. */
  reached(machine: SimulatedMember, mark: string): void {
    this.#stalls?.reached(machine, mark);
    this.#steering?.reached(machine, mark);
    const at = this.#armed.findIndex(({ after }) => after === mark);
    const [fault] = at < 0 ? [] : this.#armed.splice(at, 1);
    if (!fault) return;
    const random = this.#random.fork(`trigger ${fault.number}`);
    const victim = random.oneIn(4) ? undefined : machine;
    this.#cluster.clock.setTimer(random.oneIn(2) ? 0 : between(random, 0, 8), () => this.#begin(fault, victim));
  }

  /** Long work begins in the process that has this clock. */
  beginsWork(clock: object): OnPause | undefined {
    const steering = this.#steering;
    const machine = steering && this.#cluster.members.find(({ life }) => life?.clock === clock);
    const onPause = machine && steering.pauses.follow(machine);
    return onPause && (() => (this.#steering === steering ? onPause() : undefined));
  }

  /** Ends all active faults and starts no more. */
  heal(): void {
    this.#isHealed = true;
    this.#steering = undefined;
    this.#isPlanOver = true;
    for (const end of [...this.#open]) end();
  }

  /** After `heal`, allows steered faults again until the next `heal`. Returns undefined if the plan has no steering. */
  resumeSteering(): Steering | undefined {
    const fault = this.#plan.find(({ kind }) => kind === 'steering');
    this.#isHealed = !fault;
    return fault && this.#steer(fault.number, this.#random.fork('openings'));
  }

  /** Whether it also disarms the alarms that members raise for lack of space, since it has caused them. */
  get disarmsAll(): boolean {
    return this.counts.has('full-database');
  }

  get hasOpenFaults(): boolean {
    return this.#open.size > 0;
  }

  #steer(number: number, random: SeededRandom): Steering {
    this.#steering = new Steering(this.#cluster, random, (kind, machine, lastsMs) =>
      this.#cause({ number, kind, atMs: 0, lastsMs }, machine, random),
    );
    return this.#steering;
  }

  /** Starts the processes, and restarts those that end, like a service manager. */
  supervise(): void {
    this.#leaders.look();
    this.#hungLogs.look();
    checkNoFalseAlarm(this.#cluster);
    const { leader, rules, leaseTimes, violations } = this.#cluster;
    rules.look(superviseMs);
    const current = leader?.member?.term === rules.latestTerm ? leader.member : undefined;
    violations.guard(() => leaseTimes.look(current, leader?.life?.clock.aheadMs));
    if (this.#openAlarms === 0) disarmAlarms(this.#cluster, this.disarmsAll);
    for (const member of this.#cluster.members) if (this.#cluster.wasTold(member)) member.start();
    this.#replaceLost();
    this.#operator.endFutileWaits();
    this.#cluster.clock.setTimer(superviseMs, () => this.supervise());
  }

  /** Replaces a member whose data turned out to be damaged. */
  #replaceLost(): void {
    const lost = this.#badDisks.damaged.find(({ isGone }) => isGone);
    if (lost && !this.#operator.isBusy && this.#cluster.running.length > 0) void this.#operator.replace(lost);
  }

  #begin(fault: PlannedFault, victim?: SimulatedMember): void {
    if (this.#isPlanOver) return;
    const random = this.#random.fork(`fault ${fault.number}`);
    this.#cluster.trace.tell('fault', () => describeFault(fault));
    const machine = victim ?? this.#victim(random);
    if (!machine) return;
    this.#cause(fault, machine, random);
    if (fault.also)
      this.#cause({ ...fault, ...fault.also, lastsMs: fault.lastsMs + fault.also.lastsMs }, machine, random);
  }

  #cause(
    { number, kind, lastsMs }: PlannedFault,
    machine: SimulatedMember,
    random: SeededRandom,
  ): (() => void) | undefined {
    const end = this.#isHealed ? undefined : this.#inject(kind, machine, random, number);
    if (end === undefined) return undefined;
    this.#cluster.happened(machine, kind);
    this.counts.set(kind, (this.counts.get(kind) ?? 0) + 1);
    const endOnce = () => {
      if (!this.#open.delete(endOnce)) return;
      this.#cluster.trace.tell('fault', () => `${number}: ${kind} ends`);
      end();
    };
    this.#open.add(endOnce);
    this.#cluster.clock.setTimer(lastsMs, endOnce);
    return endOnce;
  }

  /** Causes a fault, and returns a function that ends it. Returns undefined if there is nothing to affect. */
  #inject(kind: FaultKind, machine: SimulatedMember, random: SeededRandom, number: number): (() => void) | undefined {
    // The operator who fills the database relies on the alarm to stay.
    if (kind === 'full-database' && this.#plan.some((each) => isIn(each, 'fill-space'))) return undefined;
    if (isBrief(kind)) return briefFaults[kind]({ cluster: this.#cluster, operator: this.#operator, machine, random });
    switch (kind) {
      case 'steering':
        this.#steer(number, random);
        return () => {};
      case 'kill':
        return this.#takeDown([machine], () => machine.crash('all', 'it is killed'));
      case 'stop':
        return this.#takeDown([machine], () => machine.stop());
      case 'late-proposals':
        this.#cluster.network.proposalWeather = lateProposals;
        this.#cluster.clock.setTimer(random.below(300), () => void this.#operator.moveLeader());
        return () => {
          this.#cluster.network.proposalWeather = undefined;
        };
      case 'power-cut':
        return this.#takeDown([machine], () =>
          machine.crash(random.below(2) === 0 ? 'some' : 'none', 'the power goes'),
        );
      case 'power-cut-of-all':
        return this.#takeDown(this.#cluster.members, (each) => each.crash('some', 'the power goes everywhere'));
      case 'power-cut-in-operation':
        return crashInOperation(machine, 'some', random);
      case 'kill-in-operation':
        return crashInOperation(machine, 'all', random);
      case 'bare-quorum':
        return keepBareQuorum(this.#cluster, random);
      case 'stalls':
        this.#stalls = new Stalls(this.#cluster, random);
        return () => {
          this.#stalls = undefined;
        };
      case 'bad-streams':
        return spoilStreams(this.#cluster, random);
      case 'far-apart':
        this.#cluster.network.distanceMs = 20 + random.below(130);
        return () => {
          this.#cluster.network.distanceMs = 0;
        };
      case 'eager-leaders':
        return pipelineAppends(this.#cluster, random);
      case 'busy-process':
        return makeBusy(this.#cluster.members, random);
      case 'pause':
        machine.pause();
        return () => machine.resume();
      case 'isolate':
        return this.#cut([machine], () => true);
      case 'split': {
        const machines = this.#cluster.members.filter(({ isGone }) => !isGone);
        const size = random.oneIn(2) ? machines.length >> 1 : random.below(machines.length);
        return this.#cut(
          Array.from({ length: size }, () => machines.splice(random.below(machines.length), 1)).flat(),
          () => true,
        );
      }
      case 'cold-caches':
        return coolCaches(this.#cluster.members, random);
      case 'stalled-links':
        return stallLinks(this.#cluster, random);
      case 'comebacks':
        return new Comebacks(this.#cluster, this.#operator, random).begin();
      case 'hold-ups':
        return this.#cluster.holdUps?.begin(random);
      case 'echoes':
        return echoMessages(this.#cluster, random);
      case 'overlapping-changes':
        return overlapChanges(this.#cluster, random);
      case 'alarms':
        raiseAlarms(this.#cluster, random);
        this.#openAlarms++;
        return () => void this.#openAlarms--;
      case 'one-way': {
        const isInward = random.below(2) === 0;
        return this.#cut([machine], (direction) => (direction === 'in') === isInward);
      }
      case 'bad-weather':
        this.#cluster.network.weather = badWeather(random);
        return () => {
          this.#cluster.network.weather = fairWeather;
        };
      case 'slow-disk':
        machine.trouble.slowMsMax = (20 + random.below(1500)) * (random.below(4) === 0 ? 10 : 1);
        machine.trouble.slowPart = diskPart(random);
        return this.#slowReads(machine);
      case 'hung-disk':
        return machine.trouble.hang(diskPart(random));
      case 'full-disk':
        machine.spoilDisk((trouble) => {
          trouble.isFull = true;
        });
        return () => {
          machine.trouble.isFull = false;
        };
      case 'failing-sync':
        machine.spoilDisk((trouble) => {
          trouble.syncsFail = true;
        });
        return () => {
          machine.trouble.syncsFail = false;
        };
      case 'failing-read':
      case 'failing-read-once':
        machine.hadFailingReads ||= kind === 'failing-read' || machine.trouble.readsToFail > 0;
        machine.spoilDisk((trouble) => {
          trouble.readsToFail = kind === 'failing-read' ? Number.POSITIVE_INFINITY : 1;
        });
        return () => {
          machine.trouble.readsToFail = 0;
        };
      case 'failing-entries':
        return failEntries(this.#cluster, random);
      case 'backlog':
        return this.#restartWithBacklog(machine);
      case 'damaged-files':
        return this.#badDisks.damageFiles(machine, random);
      case 'damaged-pages':
        return this.#badDisks.damagePages(machine, random);
      case 'wrong-record':
        return spoilRecord(this.#cluster, machine);
      case 'older-log':
        return this.#badDisks.rollBackLog(machine, random);
      case 'replace-member': {
        // Operators can lose a cluster by removing a healthy member while another may be lost, so a damaged one goes
        // first. One that replaces itself, or may have done so, is left alone.
        const [target = machine] = this.#badDisks.damaged;
        const isLosing = this.#operator.isBusy || this.#cluster.members.some(({ hasLostDisk }) => hasLostDisk);
        const replacesItself = hasAutoReplace(this.#cluster.settings) && target.isDamaged && !target.isGone;
        if (isLosing || replacesItself || !mayLoseData(this.#cluster, target)) return undefined;
        void this.#operator.replace(target);
        return () => {};
      }
      case 'move-leader':
        void this.#operator.moveLeader();
        return () => {};
      case 'compact':
        void this.#operator.compact();
        return () => {};
      case 'defragment':
        return this.#defragment(machine, random);
      case 'jump-wall':
        return jumpWall(this.#cluster, machine, random);
      case 'pause-in-snapshot':
        return pauseInSnapshot(this.#cluster, random);
      case 'add-learner':
        if (this.#operator.isBusy || this.#badDisks.damaged.length > 0) return undefined;
        void this.#operator.visitAsLearner(1_000 + random.below(8_000));
        return () => {};
      case 'fill-space':
        if (this.#operator.isBusy) return undefined;
        void this.#operator.fillSpace(500 + random.below(4_000));
        return () => {};
      case 'stranger': {
        const { endpoint, clock } = machine.life ?? {};
        clock?.run(() => endpoint?.handler.removedFromCluster(strangerId));
        return () => {};
      }
    }
  }

  /** Nothing is in the system's cache, so a synchronous read would hold up the whole member. */
  #slowReads(machine: SimulatedMember): () => void {
    const { disk, trouble, name, member } = machine;
    const before = disk.slowReads;
    disk.hasSlowReads = trouble.slowPart !== 'log';
    return () => {
      trouble.slowMsMax = 0;
      disk.hasSlowReads = false;
      const reads = disk.slowReads - before;
      const { databaseCacheBytes, keysMax } = this.#cluster.settings;
      if (databaseCacheBytes < fetchCacheBytesMin) return;
      // A range of older versions may need a page for every two keys, and then evicts what it has fetched.
      const evictedMax = databaseCacheBytes < (keysMax / 2) * 4096 ? keysMax / 2 : 0;
      // A start reads synchronously, and holds up nobody.
      if (reads <= slowReadsMax + evictedMax || !member || machine.member !== member) return;
      this.#cluster.violations.add('a member does not stand still while it reads', `${name} did so ${reads} times`);
    };
  }

  /** Picks the leader in two out of three cases, since most problems involve it. */
  #victim(random: SeededRandom): SimulatedMember | undefined {
    const { leader } = this.#cluster;
    if (leader && random.below(3) !== 0) return leader;
    const choice = this.#cluster.members.filter(({ isGone }) => !isGone);
    return choice[random.below(Math.max(1, choice.length))];
  }

  /**
   * Kills a member whose log holds so many unapplied entries that, after a restart, it must apply some before it can
   * accept a request.
   */
  #restartWithBacklog(machine: SimulatedMember): () => void {
    let isOver = false;
    let end = () => {};
    const nothing = TxnRequest.create();
    const raw = TxnRequest.encode(nothing);
    this.#cluster.leader
      // These txns change nothing, so the database keeps the index it was last written with.
      ?.call((leader) => Promise.all(Array.from({ length: backlogEntries }, () => leader.propose('txn', nothing, raw))))
      .then(() => {
        if (!isOver) end = this.#takeDown([machine], () => machine.crash('all', 'it is killed with a long log'));
      })
      .catch((error) => this.#cluster.trace.tell('fault', () => `there is no backlog: ${String(error)}`));
    return () => {
      isOver = true;
      end();
    };
  }

  #takeDown(machines: readonly SimulatedMember[], crash: (machine: SimulatedMember) => void): () => void {
    const down = [...machines];
    for (const machine of down) {
      crash(machine);
      machine.heldDown++;
    }
    return () => {
      for (const machine of down) machine.heldDown--;
    };
  }

  /** Blocks traffic into and out of a part of the cluster, in the directions that `isCut` selects. */
  #cut(part: readonly SimulatedMember[], isCut: (direction: 'in' | 'out') => boolean): () => void {
    const { network, members } = this.#cluster;
    const unblock: (() => void)[] = [];
    for (const inside of part) {
      for (const outside of members) {
        if (part.includes(outside)) continue;
        if (isCut('out')) unblock.push(network.block(inside.id, outside.id));
        if (isCut('in')) unblock.push(network.block(outside.id, inside.id));
      }
    }
    return () => {
      for (const open of unblock) open();
    };
  }

  /** Defragments a member now, or the next member that receives a snapshot from the leader, as soon as it does. */
  #defragment(machine: SimulatedMember, random: SeededRandom): () => void {
    const { network, clock, members } = this.#cluster;
    if (random.below(2) === 0) {
      void this.#operator.defragment(machine);
      return () => {};
    }
    const afterMs = random.below(40);
    network.onSnapshotArriving = (receiver) =>
      clock.setTimer(afterMs, () => {
        const found = members.find(({ id }) => id === receiver);
        if (found && !this.#isHealed) void this.#operator.defragment(found);
      });
    return () => {};
  }
}
