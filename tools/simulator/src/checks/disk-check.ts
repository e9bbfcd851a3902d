import type { Member } from '@quorate/member';
import type { DiskOperation, SeededRandom, SimulatedDisk, Survival } from '@quorate/ports/simulated';
import type { MachineHost, SimulatedMember } from '../cluster/simulated-member.ts';
import { contentsOf, failSync } from '../faults/damage-file.ts';
import { triggers } from '../faults/fault-plan.ts';
import type { StateModel } from '../model/state-model.ts';
import type { Settings } from '../run/settings.ts';
import type { AgreedHistory } from './agreed-history.ts';
import type { ApplyCheck } from './apply-check.ts';
import {
  type Committed,
  checkDatabase,
  checkElections,
  checkKept,
  checkLog,
  checkPromises,
} from './disk-invariants.ts';
import type { DiskPromises } from './disk-promises.ts';
import type { RaftSafety } from './raft-safety.ts';
import { type RecoveredDisk, recoverDisk } from './recovered-disk.ts';
import { checkStored } from './state-check.ts';
import { Violation } from './violation.ts';

/** The longest time between two recoveries of all disks, in milliseconds, for each of the `recoveryOdds`. */
const roundMsMax = 1_500;

/** How many operations after a mark count as a situation of their own. */
const stepsMax = 6;

/** After a rare mark, every sync among so many operations is torn. */
const tornStepsMax = 16;
/** In so many places, if it is a sync of the log. */
const logTears = 2;

/** Marks that change nothing about what a member writes next. */
const notOfDisks = /^(an expired lease|a renewal|a forwarded|an accepted write|a forced commit)/;

/** Resolves with undefined if the disk is damaged, and the member knows that. */
type Recovery = () => Promise<RecoveredDisk | undefined>;

interface CheckedCluster extends Pick<MachineHost, 'clock' | 'random' | 'violations' | 'acting'> {
  readonly settings: Settings;
  readonly members: readonly SimulatedMember[];
  readonly promises: DiskPromises;
  readonly safety: RaftSafety;
  readonly history: AgreedHistory;
  readonly applies: ApplyCheck;
  readonly model: StateModel;
}

/** What a machine has done last. */
interface Recent {
  readonly earlier: string;
  readonly mark: string;
  /** Operations that changed its disk since the mark. */
  steps: number;
  tornStepsLeft: number;
}

/**
 * Crashes copies of the members' disks while the members go on, and checks what a start would find there. A log that
 * reads back differently is thus found long before it decides an election.
 *
 * A recovery costs as much as a hundred requests, so they are spent on what is rare: the nth time that a run is in the
 * same situation, which is a disk operation and the last two marks, the chance of one falls with the square of n.
 */
export class DiskCheck {
  /** How many disks were recovered. */
  recoveries = 0;
  readonly #cluster: CheckedCluster;
  readonly #random: SeededRandom;
  readonly #recent = new Map<SimulatedMember, Recent>();
  readonly #situations = new Map<string, number>();
  /** Whether a disk has changed since the last round. */
  #hasChanged = false;
  #committed: Committed = { index: 0, term: 0, voters: [] };

  constructor(cluster: CheckedCluster) {
    this.#cluster = cluster;
    this.#random = cluster.random.fork('disk check');
    this.#scheduleRound();
  }

  reached(machine: SimulatedMember, mark: string): void {
    if (notOfDisks.test(mark)) return;
    const { earlier = '', mark: last = '', tornStepsLeft = 0 } = this.#recent.get(machine) ?? {};
    const isRare =
      !triggers.some((common) => common === mark) &&
      this.#isDrawn(mark, Math.ceil(this.#cluster.settings.recoveryOdds / 20));
    const recent = { earlier: last === mark ? earlier : last, mark, steps: 0 };
    this.#recent.set(machine, { ...recent, tornStepsLeft: isRare ? tornStepsMax : tornStepsLeft });
  }

  /** Call it before an operation takes effect. */
  operates(machine: SimulatedMember, { kind, path }: DiskOperation): void {
    const recent = this.#recent.get(machine);
    if (!recent || kind === 'read' || kind === 'open' || kind === 'lock') return;
    this.#hasChanged = true;
    if (kind === 'remove') this.#checkRemoval(machine, path);
    if (kind === 'rename') this.#checkOverwrite(machine, path);
    // A crash finds the most unsynced data before a sync, and the result of a sync before the next operation.
    const operation = `${Math.min(recent.steps++, stepsMax)}, ${kind === 'sync'}, ${path.includes('wal')}`;
    const isTorn = recent.tornStepsLeft-- > 0 && kind === 'sync';
    const { settings, violations } = this.#cluster;
    if (!isTorn && !this.#isDrawn(`${recent.earlier}, ${recent.mark}, ${operation}`, settings.recoveryOdds)) return;
    const synced = kind === 'sync' ? path : undefined;
    for (let copies = isTorn && path.includes('wal') ? logTears : 1; copies > 0; copies--) {
      const recover = this.#copy(machine, `before a ${kind} of ${path}`, isTorn ? 'torn' : 'some', synced);
      if (recover) violations.checkLater(recover);
    }
  }

  /** Call it when a disk was damaged: the start that follows must notice that, or lack nothing. */
  damaged(machine: SimulatedMember): void {
    const recover = this.#copy(machine, 'after damage', 'some');
    if (recover) this.#cluster.violations.checkLater(recover);
  }

  /** Call it when the log was replaced with a copy: the start that follows must not vote with it. */
  copied({ name, options, disk }: SimulatedMember): void {
    if (!options) return;
    const [copy, random] = [disk.copy(), this.#random.fork('copied')];
    this.#cluster.violations.checkLater(async () => {
      this.#cluster.acting = undefined;
      const recovered = await recoverDisk(copy, { ...options, random }).catch(() => undefined);
      if (recovered?.hasDoubt === false) throw new Violation('no blind vote', `${name} trusts it`);
    });
  }

  /** During a start, the notes on the disk say whether the database is an unconfirmed copy. */
  #checkRemoval({ name, disk, life }: SimulatedMember, path: string): void {
    if (!path.includes('/db.damaged') || life?.endpoint) return;
    if (!Buffer.from(contentsOf(disk, '/data/member/recovery')).includes('"copy"')) return;
    this.#cluster.violations.add('disputed data is kept', `${name} deletes ${path}`);
  }

  /** A leader's snapshot is about to become the database. A repair names its file after a far higher index. */
  #checkOverwrite({ name, disk }: SimulatedMember, path: string): void {
    if (!/\/0000[\da-f]+\.snap\.db$/.test(path)) return;
    const paths = disk.paths();
    if (!paths.includes('/data/member/snap/db') || paths.some((each) => each.includes('/member/snap/db.damaged')))
      return;
    if (!Buffer.from(contentsOf(disk, '/data/member/recovery')).includes('"disputed"')) return;
    this.#cluster.violations.add('disputed data is kept', `${name} overwrites its database with ${path}`);
  }

  #isDrawn(situation: string, odds: number): boolean {
    const count = (this.#situations.get(situation) ?? 0) + 1;
    this.#situations.set(situation, count);
    return this.#random.oneIn(Math.min(2 ** 32, odds * count * count));
  }

  #scheduleRound(): void {
    this.#cluster.clock.setTimer(this.#random.below(roundMsMax * this.#cluster.settings.recoveryOdds), () => {
      if (this.#hasChanged) this.#round();
      this.#hasChanged = false;
      this.#scheduleRound();
    });
  }

  /** The power fails everywhere at once. */
  #round(): void {
    for (const { member } of this.#cluster.members) {
      const { index = 0, term = 0, confState } = member?.state.consistentIndex ?? {};
      if (index > this.#committed.index && confState) this.#committed = { index, term, voters: confState.voters };
    }
    const committed = this.#committed;
    const copies = this.#cluster.members.flatMap((machine) => this.#copy(machine, 'with all others', 'some') ?? []);
    this.#cluster.violations.checkLater(async () => {
      const disks: RecoveredDisk[] = [];
      for (const recover of copies) disks.push(...[await recover()].filter((disk) => disk !== undefined));
      checkElections(disks, committed);
    });
  }

  /**
   * Copies a disk now, and returns its check. Damage excuses only a refusal to start. `synced` is the file that is
   * being synced, which may fail on the copy.
   */
  #copy(machine: SimulatedMember, when: string, survival: Survival, synced?: string): Recovery | undefined {
    const { clock, promises, safety, history, applies, model, violations } = this.#cluster;
    const { options, id, mayLackData } = machine;
    if (!options || machine.isGone || machine.hasLostDisk || machine.hasOlderLog) return undefined;
    const disk = machine.disk.copy();
    const promised = promises.of(machine.id);
    const random = this.#random.fork(`copy ${this.#random.word()}`);
    let hasMadeLog = false;
    const recover = async (how: string, crashed: SimulatedDisk) => {
      const who = `${machine.name}, ${how} at ${(atMs / 1000).toFixed(6)} s ${when},`;
      this.recoveries++;
      // Its marks must cause no fault.
      this.#cluster.acting = undefined;
      const inspect = (state: Member['state']) =>
        violations.guard(() => {
          applies.compare(who, state);
          checkStored(who, state, model);
        });
      const recovered = await recoverDisk(crashed, { ...options, random }, mayLackData ? undefined : inspect).catch(
        (error) => {
          if (!mayLackData) throw new Violation('a member starts again', `${who} does not: ${String(error)}`);
        },
      );
      hasMadeLog = mayLackData && recovered?.isNew === true;
      if (!recovered || hasMadeLog || (mayLackData && recovered.memberId !== id)) return;
      checkPromises(who, recovered, promised);
      checkLog(who, recovered, safety);
      checkDatabase(who, recovered, history);
      return { who, recovered };
    };
    const atMs = clock.monotonicMs();
    return async () => {
      const hasFailed = synced !== undefined && random.oneIn(6) && (await failSync(disk, synced));
      const isKilled = hasFailed || (survival === 'some' && random.oneIn(3));
      const killed = isKilled ? await recover(hasFailed ? 'killed after a failed sync' : 'killed', disk) : undefined;
      // That start asks no other member, so a log that it has made in place of lost files is not the member's.
      if (hasMadeLog) return undefined;
      disk.crash(hasFailed && random.oneIn(2) ? 'none' : survival, random);
      const later = await recover(killed ? 'started and without power after a kill' : 'without power', disk);
      if (killed && later && !mayLackData) checkKept(killed.who, killed.recovered, later.recovered);
      return later?.recovered;
    };
  }
}
