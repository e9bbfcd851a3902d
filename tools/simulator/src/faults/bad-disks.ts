import type { SeededRandom, SimulatedDisk } from '@quorate/ports/simulated';
import { hex16 } from '@quorate/protocol/conventions';
import { decodeSyncedEnd, syncedEndName } from '@quorate/wal/segments';
import { directories } from '../cluster/disk-trouble.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { type BlockDamage, blockDamages, contentsOf, damageBlock, rollBack, usedBytes } from './damage-file.ts';
import { mayBeMember, mayLoseData } from './may-lose-data.ts';
import type { Operator } from './operator.ts';

const databasePath = `${directories.database}/db`;
const syncedEndPath = `${directories.log}/${syncedEndName}`;

/** After so long, a write has been synced and its acknowledgement has arrived, in milliseconds. */
const settledMs = 1_500;

/**
 * Damages what the members have synced. Each fault copies the disk when it begins and strikes when it ends, so that it
 * can bring back older content. Unless the run is a `wreck`, a majority stays sound.
 */
export class BadDisks {
  readonly #cluster: SimulatedCluster;
  readonly #operator: Operator;

  constructor(cluster: SimulatedCluster, operator: Operator) {
    this.#cluster = cluster;
    this.#operator = operator;
  }

  /** The members whose files were damaged or lost, until the cluster has removed them. */
  get damaged(): SimulatedMember[] {
    return this.#cluster.members.filter((machine) => machine.mayLackData && mayBeMember(this.#cluster, machine));
  }

  /** Damages the database, or one that was fetched to replace it. The member must repair that by itself. */
  damagePages(drawn: SimulatedMember, random: SeededRandom): () => void {
    // A member whose pages were damaged never counts as sound again, so it is the first choice.
    const isAnother = this.#cluster.settings.wreck > 0 && random.oneIn(2);
    const machine = (!isAnother && this.damaged.find(({ hasDamagedPages }) => hasDamagedPages)) || drawn;
    const { disk } = machine;
    const older = disk.copy();
    return () => {
      if (!this.#mayDamage(machine)) return;
      machine.hasDamagedPages = true;
      machine.pagesDamagedIn = machine.life;
      if (random.oneIn(4)) machine.crash('some', 'pages of its database are damaged');
      for (const path of disk.paths().filter((each) => /\/snap\/db(\.fetched)?$/.test(each))) {
        // Often enough to hit pages in use.
        for (let left = 1 + random.below(6); left > 0; left--) {
          this.#damage(machine, { path, bytes: usedBytes(disk, path), older: contentsOf(older, path) }, random);
        }
      }
    };
  }

  /** Damages, rolls back or deletes files of a member that is down. It may refuse to start. */
  damageFiles(machine: SimulatedMember, random: SeededRandom): () => void {
    const { trace } = this.#cluster;
    const { disk } = machine;
    const older = disk.copy();
    return () => {
      if (!this.#mayDamage(machine) || machine.hasLostDisk || !machine.options || !disk.powered) return;
      machine.crash('all', 'its files are damaged');
      disk.settle();
      this.#note(machine);
      const segments = disk.paths().filter((path) => path.startsWith(`${directories.log}/`) && path.endsWith('.wal'));
      const others = disk.paths().filter((path) => !path.endsWith('.wal'));
      const groups = [segments, segments.slice(-1), [databasePath], others].filter(() => random.oneIn(2));
      for (const paths of groups) {
        const path = paths[random.below(Math.max(1, paths.length))] ?? databasePath;
        const bytes = path === segments.at(-1) ? recordedBytes(disk, path) : usedBytes(disk, path);
        this.#damage(machine, { path, bytes, older: contentsOf(older, path) }, random);
      }
      if (groups.length > 0 && !random.oneIn(4)) return;
      const roots = [databasePath, directories.database, ...segments.slice(0, -1).slice(-1)];
      const root = roots[random.below(roots.length)] ?? databasePath;
      const isDeleted = random.oneIn(3);
      trace.tell('fault', () => `${root} of ${machine.name} is ${isDeleted ? 'deleted' : 'rolled back'}`);
      rollBack(disk, isDeleted ? undefined : older, root);
      this.#cluster.disks.damaged(machine);
    };
  }

  /**
   * Brings back an older log, alone or with all other files. A start must notice that the files are copies. But nothing
   * shows an older image of the whole disk, so the fault waits until the others have committed something without it.
   */
  rollBackLog(machine: SimulatedMember, random: SeededRandom): () => void {
    const { clock, history } = this.#cluster;
    const [older, id] = [machine.life?.isServing && machine.disk.copy(), machine.id];
    return () => {
      if (!older || machine.id !== id || !machine.disk.powered || !this.#maySpare(machine)) return;
      machine.crash('all', 'an older copy of its files is put back');
      if (random.oneIn(2)) {
        return this.#rollBack(machine, older, random.oneIn(3) ? directories.log : '/data');
      }
      machine.heldDown++;
      clock.setTimer(settledMs, () => {
        const { lastRevision } = history;
        clock.setTimer(settledMs, () => {
          machine.heldDown--;
          const isSafe = history.lastRevision > lastRevision + 1 && machine.id === id && this.#maySpare(machine);
          if (isSafe) this.#rollBack(machine, older);
        });
      });
    };
  }

  #rollBack(machine: SimulatedMember, older: SimulatedDisk, root?: string): void {
    this.#cluster.trace.tell('fault', () => `${root ?? 'the disk'} of ${machine.name} is rolled back`);
    this.#note(machine);
    if (root === undefined) machine.disk.revertTo(older);
    else {
      rollBack(machine.disk, older, root);
      this.#cluster.disks.copied(machine);
    }
    machine.hasOlderLog = true;
  }

  #damage(machine: SimulatedMember, file: Parameters<typeof damageBlock>[1], random: SeededRandom): void {
    const damage = blockDamages[random.below(blockDamages.length)] as BlockDamage;
    const at = damageBlock(machine.disk, file, damage, random);
    if (at === undefined) return;
    this.#cluster.trace.tell('fault', () => `${damage} at ${at} in ${file.path} of ${machine.name}`);
    this.#cluster.disks.damaged(machine);
  }

  #note(machine: SimulatedMember): void {
    machine.isDamaged = true;
    this.#cluster.damagedIds.add(machine.id);
  }

  #maySpare(machine: SimulatedMember): boolean {
    return !this.#operator.isBusy && !machine.hasLostDisk && mayLoseData(this.#cluster, machine);
  }

  #mayDamage(machine: SimulatedMember): boolean {
    const cluster = this.#cluster;
    if (!this.#operator.isBusy && mayLoseData(cluster, machine)) return true;
    if (cluster.settings.wreck === 0 || machine.isGone) return false;
    cluster.mayStop = true;
    return true;
  }
}

/** How much of the newest segment is known to be synced. Damage beyond that may be just what a power cut leaves. */
function recordedBytes(disk: SimulatedDisk, segment: string): number {
  const end = decodeSyncedEnd(Buffer.from(contentsOf(disk, syncedEndPath)));
  return end && segment.startsWith(`${directories.log}/${hex16(end.sequence)}-`) ? end.offset : 0;
}
