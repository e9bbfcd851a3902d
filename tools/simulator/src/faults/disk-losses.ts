import { hasRun } from '@quorate/member';
import type { SeededRandom } from '@quorate/ports/simulated';
import { AutoReplace } from '../cluster/auto-replace.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { passTime } from '../run/pass-time.ts';
import { damageBlock } from './damage-file.ts';
import { mayLoseData } from './may-lose-data.ts';
import type { Operator } from './operator.ts';

/** The log lines around the steps of a replacement. */
const steps = /replacing a lost|removed member|added member|no usable data|files aside|promot/;

/** More would use up the number of times that a member sets its files aside. */
const damagesMax = 3;

/** How long two replacements may take once all faults have ended, in simulated milliseconds. */
const recoveryMsMax = 90_000;

/** Crashes after each loss, at most. */
const interruptionsMax = 4;

const lookMs = 1_000;

/**
 * Empties disks, damages logs and leaves disks unmounted, and crashes members in the steps of the replacements that
 * follow. A majority always keeps its data. No operator helps.
 */
export class DiskLosses {
  readonly counts = new Map<string, number>();
  readonly #cluster: SimulatedCluster;
  readonly #operator: Operator;
  readonly #auto: AutoReplace;
  readonly #random: SeededRandom;
  readonly #founders: readonly SimulatedMember[];
  readonly #damaged: SimulatedMember[] = [];
  #lossesLeft: number;
  #interruptionsLeft = 0;
  #lastFaultMs = 0;

  constructor(cluster: SimulatedCluster, operator: Operator) {
    this.#operator = operator;
    const auto = new AutoReplace(cluster);
    cluster.autoReplace = auto;
    this.#cluster = cluster;
    this.#auto = auto;
    this.#random = cluster.random.fork('disk losses');
    this.#lossesLeft = cluster.settings.diskLosses;
    this.#founders = [...cluster.members];
    auto.onLine = (machine, message) => {
      if (this.#interruptionsLeft > 0 && steps.test(message) && this.#random.below(4) === 0) this.#interrupt(machine);
    };
  }

  start(): void {
    this.#cluster.clock.setTimer(3 * lookMs, () => this.#look());
  }

  /** Causes the remaining losses, and waits until every founder's machine runs a voter. */
  async finish(): Promise<void> {
    const { clock, violations } = this.#cluster;
    const calmSinceMs = clock.monotonicMs();
    for (; !violations.first; await passTime(clock, 100, violations)) {
      const names = this.#founders.filter((machine) => this.#isLost(machine)).map(({ name }) => name);
      // Other faults may have left no member that can be spared.
      if (names.length === 0 && !(this.#lossesLeft > 0 && this.#founders.some((each) => this.#mayLose(each)))) break;
      if (clock.monotonicMs() > Math.max(calmSinceMs, this.#lastFaultMs) + recoveryMsMax) {
        violations.add('whole again without an operator', `no vote for ${names}`);
      }
    }
    this.#interruptionsLeft = 0;
    this.#lossesLeft = 0;
    for (const { trouble } of this.#founders) trouble.operationsToPowerCut = undefined;
  }

  #look(): void {
    this.#cluster.clock.setTimer(lookMs, () => this.#look());
    for (const each of this.#founders) if (each.member && !this.#isLost(each)) each.hasLostDisk = false;
    if (this.#lossesLeft === 0) return;
    const machine = this.#founders[this.#random.below(this.#founders.length)];
    if (!machine || this.#random.below(2) === 0 || !this.#mayLose(machine)) return;
    this.#lossesLeft--;
    this.#interruptionsLeft = interruptionsMax;
    this.#lastFaultMs = this.#cluster.clock.monotonicMs();
    const choice = this.#random.below(5);
    machine.hasLostDisk = true;
    machine.crash('some', 'something happens to its disk');
    if (choice === 0) {
      this.#unmount(machine);
      return;
    }
    this.#auto.check.lostIds.add(machine.id);
    if (choice <= 2 || this.#damaged.filter((each) => each === machine).length >= damagesMax) {
      this.#change(machine, 'lost-disk', () => machine.disk.removeTree('/data'));
    } else {
      this.#damaged.push(machine);
      if (choice === 3) this.#change(machine, 'lost-log', () => machine.disk.removeTree('/data/member/wal'));
      else this.#change(machine, 'damaged-log', async () => this.#damageLog(machine));
    }
    if (this.#random.below(2) === 0) machine.trouble.operationsToPowerCut = 1 + this.#random.below(30);
  }

  /** A successor may lose its disk too, but only once the others know that it has run. Its flags name only founders. */
  #mayLose(machine: SimulatedMember): boolean {
    const self = machine.member?.state.membership.get(machine.id);
    if (!self || !hasRun(self) || !machine.disk.powered || machine.isDamaged || machine.isLeaving) return false;
    const knowsAnother = this.#founders.some((each) => each !== machine && !each.isGone && !each.mayLackData);
    return knowsAnother && !this.#operator.isBusy && mayLoseData(this.#cluster, machine);
  }

  #isLost(machine: SimulatedMember): boolean {
    const { id, isGone } = machine;
    const isVoter = this.#cluster.running.some(({ member }) => member?.state.membership.get(id)?.isLearner === false);
    return !isGone && (!isVoter || this.#auto.check.lostIds.has(id) || this.#auto.unmounted.has(machine));
  }

  #damageLog({ disk }: SimulatedMember): void {
    const segments = disk.paths().filter((path) => /^\/data\/member\/wal\/.*\.wal$/.test(path));
    const path = segments[this.#random.below(segments.length)] ?? '';
    // Damage further into the last segment could look like a write that was torn.
    const bytes = path === segments.at(-1) ? 40 : Number.POSITIVE_INFINITY;
    damageBlock(disk, { path, bytes }, 'zeroed block', this.#random);
  }

  #unmount(machine: SimulatedMember): void {
    const { disk } = machine;
    this.#auto.unmounted.add(machine);
    this.#change(machine, 'unmounted-disk', () => disk.rename('/data', '/unmounted'));
    const mount = () => {
      if (!disk.powered) return void this.#cluster.clock.setTimer(1, mount);
      // Nobody restarts a member that waits, so it must notice the disk by itself.
      const { faults } = disk;
      this.#auto.unmounted.delete(machine);
      disk.faults = undefined;
      this.#change(machine, 'mounted-disk', () =>
        Promise.all([disk.removeTree('/data'), disk.rename('/unmounted', '/data')]),
      );
      disk.faults = faults;
    };
    this.#cluster.clock.setTimer(1_000 + this.#random.below(8_000), mount);
  }

  /** An operation on a simulated disk takes effect when it is called. */
  #change({ name, disk }: SimulatedMember, kind: string, change: () => Promise<unknown>): void {
    this.#cluster.trace.tell('fault', () => `${kind} at ${name}`);
    this.counts.set(kind, (this.counts.get(kind) ?? 0) + 1);
    change().catch(() => {});
    disk.settle();
  }

  /** Crashes the member that takes a step, the leader or the one that returns, within the next milliseconds. */
  #interrupt(acting: SimulatedMember): void {
    const choices = [acting, acting, this.#cluster.leader, this.#founders.find((each) => this.#isLost(each))];
    const victim = choices[this.#random.below(choices.length)];
    this.#interruptionsLeft--;
    this.#lastFaultMs = this.#cluster.clock.monotonicMs();
    this.#cluster.clock.setTimer(this.#random.below(4), () => victim?.crash('some', 'in the middle of a replacement'));
  }
}
