import { SimulatedDisk } from '@quorate/ports/simulated';
import { PutRequest } from '@quorate/protocol';
import { recoverDisk } from '../checks/recovered-disk.ts';
import { asRoot } from '../clients/as-root.ts';
import { directories } from '../cluster/disk-trouble.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { passTime } from '../run/pass-time.ts';
import { recoveryDrills } from '../run/settings.ts';
import { contentsOf, rollBack, usedBytes } from './damage-file.ts';
import type { Operator } from './operator.ts';
import { spoilRecord } from './wrong-record.ts';

const databasePath = `${directories.database}/db`;
const pageBytes = 4096;
const sectorBytes = 512;

/** After so long, a write is in every member's database, in milliseconds. */
const settledMs = 1_500;

/** How long each step may take, a replacement included, in milliseconds. */
const stepMsMax = 60_000;

/**
 * Stages one accident in a healthy cluster of three, and waits until the cluster is whole again. Random faults almost
 * never hit the right bytes, or the right members in the right order, for these.
 */
export class RecoveryDrill {
  readonly #cluster: SimulatedCluster;
  readonly #operator: Operator;

  constructor(cluster: SimulatedCluster, operator: Operator) {
    this.#cluster = cluster;
    this.#operator = operator;
  }

  async run(): Promise<void> {
    const { members, settings, random, trace, violations } = this.#cluster;
    const drill = recoveryDrills[settings.recoveryDrill - 1];
    if (!drill || settings.members !== 3) return;
    await this.#settle();
    const first = random.fork('recovery drill').below(3);
    const [victim, second, third] = [...members, ...members].slice(first);
    if (!victim || !second || !third || violations.first) return;
    trace.tell('fault', () => `drill: ${drill}`);
    const { disk } = victim;
    const older = disk.copy();
    const forget = (lose: () => void) => this.#forgetWrites(victim, second, third, lose);
    const stage = {
      'lost disk in a bare quorum': () => forget(() => revert(victim, new SimulatedDisk())),
      'older log in a bare quorum': () => forget(() => revert(victim, older)),
      'hole in the log in a bare quorum': () => forget(() => zeroSectorWith(disk, 'write 15')),
      'flipped bit beside zeros': () => this.#flipBesideZeros(),
      'zeroed page ends': () => this.#zeroPageEnds(victim),
      'copy of a wrong member': () => this.#copyWrongMember(victim, second, third),
      'older directory': () => this.#rollBackAll(victim, older),
      'older database': () => this.#loseDatabase(victim, older, databasePath),
      'deleted database directory': () => this.#loseDatabase(victim, undefined, directories.database),
      'member runs etcd': () => this.#runEtcd(victim, [second, third]),
      'torn write in a bare quorum': () => this.#carryOnWithout(second, () => tearLastWrite(victim)),
      'move in a bare quorum': () => this.#carryOnWithout(second, () => this.#moveAndVouch(victim)),
      'backup of a running member': () => this.#restoreFiles(victim, older, second, third),
      'older image in a bare quorum': () => this.#revertAfterSeen(victim, older, second, third),
    };
    await stage[drill]();
    if (!this.#cluster.mayStop) await this.#settle();
  }

  /**
   * Two members acknowledge writes, and one of them forgets those. Its database cannot show that. It then meets the
   * third, while the only member that has the writes is down.
   */
  async #forgetWrites(victim: SimulatedMember, complete: SimulatedMember, lagging: SimulatedMember, lose: () => void) {
    takeDown(lagging);
    await this.#write();
    takeDown(complete);
    this.#damage(victim, 'log');
    lose();
    if (victim.disk.paths().includes(databasePath)) zeroDatabaseHeader(victim.disk);
    await this.#pass(settledMs);
    lagging.heldDown--;
    await this.#pass(15 * this.#cluster.settings.electionMs);
    complete.heldDown--;
  }

  /** The same, but nothing on the victim's disk shows it. Only the third member has seen it further on. */
  async #revertAfterSeen(
    victim: SimulatedMember,
    image: SimulatedDisk,
    complete: SimulatedMember,
    lagging: SimulatedMember,
  ) {
    await this.#write();
    await this.#pass(settledMs);
    takeDown(lagging);
    await this.#write();
    takeDown(complete);
    this.#damage(victim, 'log');
    revert(victim, image);
    await this.#pass(settledMs);
    lagging.heldDown--;
    await this.#pass(15 * this.#cluster.settings.electionMs);
    complete.heldDown--;
  }

  /** Nothing acknowledged is lost, so the other two must take writes. */
  async #carryOnWithout(absent: SimulatedMember, accident: () => unknown): Promise<void> {
    takeDown(absent);
    await this.#write();
    await accident();
    await this.#put('drill', 'after the accident');
    absent.heldDown--;
  }

  async #moveAndVouch(victim: SimulatedMember): Promise<void> {
    move(victim);
    await this.#until('a moved member says that it waits', 100, () => victim.member?.withheldVote !== undefined);
    victim.disk.place('/data/member/up-to-date', new Uint8Array(0));
  }

  /** All directories are copies. One's segments were read long before its other files, as was another's database. */
  async #restoreFiles(victim: SimulatedMember, older: SimulatedDisk, second: SimulatedMember, third: SimulatedMember) {
    const withOlderDatabase = second.disk.copy();
    await this.#write();
    for (const machine of this.#cluster.members) move(machine);
    this.#damage(second, 'database');
    // Otherwise no database may fit its log. The others then rightly wait for the operator, who must give it up.
    if (await this.#canRepairFrom(second, third)) rollBack(second.disk, withOlderDatabase, databasePath);
    victim.hasOlderLog = true;
    const syncedPath = `${directories.log}/synced.tmp`;
    const synced = contentsOf(victim.disk, syncedPath);
    rollBack(victim.disk, older, directories.log);
    victim.disk.place(syncedPath, synced);
    await this.#settle();
    // Its pages were only old, so no check has to allow for them from here on.
    second.hasDamagedPages = false;
  }

  /** Whether the donor, started without a leader, applies the entry after which the other's log begins. */
  async #canRepairFrom(machine: SimulatedMember, donor: SimulatedMember): Promise<boolean> {
    this.#cluster.acting = undefined;
    const random = this.#cluster.random.fork('donor');
    const read = ({ disk, options }: SimulatedMember) => options && recoverDisk(disk.copy(), { ...options, random });
    const [own, other] = [await read(machine), await read(donor)];
    return !own || !other || own.snapshot.index <= Math.max(other.hardState.commit, other.appliedIndex);
  }

  /** The last entry that a follower has acknowledged contains what a torn write leaves, and one wrong bit. */
  async #flipBesideZeros(): Promise<void> {
    const { members, promises, disks } = this.#cluster;
    const marker = 'before zeros';
    await this.#put('drill', `${marker.padEnd(2 * sectorBytes, '.')}${'\0'.repeat(2 * sectorBytes)}.`);
    const acknowledged = ({ id }: SimulatedMember) => promises.of(id).entry?.index ?? 0;
    const victim = members.reduce((one, other) => (acknowledged(other) > acknowledged(one) ? other : one));
    this.#damage(victim, 'log');
    for (const { path, at } of findInLog(victim.disk, marker)) victim.disk.flipBit(path, at, 0);
    disks.damaged(victim);
  }

  /** Pages of a running member lose their checksum and the end of their last value, and so look like etcd's. */
  async #zeroPageEnds(victim: SimulatedMember): Promise<void> {
    for (let at = 0; at < 8; at++) await this.#put(`drill/${at}`, '#'.repeat(1800 + 25 * at));
    await this.#pass(settledMs);
    victim.hasDamagedPages = true;
    const file = Buffer.from(contentsOf(victim.disk, databasePath));
    for (let at = pageBytes - sectorBytes; at < file.length; at += pageBytes) {
      const isEndOfValue = /^#+\0+.{8}$/s.test(file.toString('latin1', at, at + sectorBytes));
      if (isEndOfValue) victim.disk.overwrite(databasePath, at, new Uint8Array(sectorBytes));
    }
    this.#cluster.disks.damaged(victim);
  }

  /** While the only other member is down, one repairs its database from a member that has a wrong record. */
  async #copyWrongMember(copy: SimulatedMember, wrong: SimulatedMember, right: SimulatedMember): Promise<void> {
    const spoil = spoilRecord(this.#cluster, wrong);
    await this.#pass(settledMs);
    takeDown(right);
    spoil?.();
    this.#damage(copy, 'database');
    zeroDatabaseHeader(copy.disk);
    await this.#pass(5 * settledMs);
    right.heldDown--;
    // If it can miss a snapshot, it does so once it has found the difference. The optional checks would stop all
    // writes.
    const { snapshotEntries, corruptCheckMs, initialCorruptCheck } = this.#cluster.settings;
    if (snapshotEntries > 20 || corruptCheckMs > 0 || initialCorruptCheck > 0) return;
    await this.#pass(8 * settledMs);
    if (!right.member?.databaseNotes.notes.disputed) return;
    takeDown(right);
    await this.#write();
    right.heldDown--;
  }

  async #loseDatabase(victim: SimulatedMember, older: SimulatedDisk | undefined, root: string): Promise<void> {
    await this.#write();
    this.#damage(victim, 'database');
    rollBack(victim.disk, older, root);
  }

  /** Only the leader can tell the member that it has forgotten entries, and only if it stays in office. */
  async #rollBackAll(victim: SimulatedMember, older: SimulatedDisk): Promise<void> {
    if (this.#cluster.leader === victim) await Promise.all([this.#operator.moveLeader(), this.#pass(settledMs)]);
    await this.#write();
    this.#damage(victim, 'log');
    victim.hasOlderLog = true;
    rollBack(victim.disk, older, '/data');
    // Unless it replaces itself, it exits and asks for that. `FaultInjector` then has the operator do it.
    await this.#pass(settledMs);
  }

  /** The gRPC layer, which is not simulated, asks `hasEtcdPeer` whether to refuse txns that etcd applies wrongly. */
  async #runEtcd(victim: SimulatedMember, others: readonly SimulatedMember[]): Promise<void> {
    for (const isEtcd of [true, false]) {
      victim.isEtcd = isEtcd;
      victim.crash('all', `${isEtcd ? 'etcd' : 'Quorate'} takes its place`);
      await this.#settle();
      const wrong = others.find(({ member }) => member?.hasEtcdPeer === !isEtcd);
      if (wrong) this.#cluster.violations.add('members know who runs etcd', `${wrong.name} errs about ${victim.name}`);
    }
  }

  /** Kills a member whose files are about to change. With damage to its log, it may refuse to start. */
  #damage(machine: SimulatedMember, part: 'log' | 'database'): void {
    machine.crash('all', 'its files are damaged');
    machine.disk.settle();
    if (part === 'database') machine.hasDamagedPages = true;
    else {
      machine.isDamaged = true;
      this.#cluster.damagedIds.add(machine.id);
    }
  }

  /** Enough for a snapshot in most runs. */
  async #write(): Promise<void> {
    for (let at = 0; at < 25; at++) await this.#put('drill', `write ${at}`.padEnd(100));
    await this.#pass(settledMs);
  }

  /** Repeats the put until it is acknowledged. */
  async #put(key: string, value: string): Promise<void> {
    const put = PutRequest.create({ key: Buffer.from(key), value: Buffer.from(value) });
    let state: 'due' | 'sent' | 'done' = 'due';
    const send = async (leader: SimulatedMember) => {
      state = 'sent';
      const sent = leader.call((member) => member.propose('put', put, PutRequest.encode(put), asRoot(member)));
      state = await sent.then(
        () => 'done' as const,
        () => 'due' as const,
      );
    };
    await this.#until('clients are served again', 1, () => {
      const leader = state === 'due' && this.#cluster.leader;
      if (leader) void send(leader);
      return state === 'done';
    });
  }

  /** Waits until three voters serve and have a new write. */
  async #settle(): Promise<void> {
    const { members, history } = this.#cluster;
    await this.#put('drill', '');
    const { lastRevision } = history;
    const isWhole = ({ id, life, member }: SimulatedMember) =>
      life?.isServing &&
      member?.state.membership.get(id)?.isLearner === false &&
      member.state.store.revision >= lastRevision;
    await this.#until('whole again', 100, () => !this.#operator.isBusy && members.filter(isWhole).length === 3);
    await this.#pass(settledMs);
  }

  async #until(promise: string, lookMs: number, condition: () => boolean): Promise<void> {
    const { clock, violations } = this.#cluster;
    for (const endMs = clock.monotonicMs() + stepMsMax; !violations.first && !condition(); await this.#pass(lookMs)) {
      if (clock.monotonicMs() > endMs) violations.add(promise, `not within ${stepMsMax} ms in a drill`);
    }
  }

  #pass(ms: number): Promise<void> {
    return passTime(this.#cluster.clock, ms, this.#cluster.violations);
  }
}

function takeDown(machine: SimulatedMember): void {
  machine.crash('all', 'it is killed in a drill');
  machine.heldDown++;
}

function move(machine: SimulatedMember): void {
  machine.crash('all', 'its directory is moved');
  rollBack(machine.disk, machine.disk.copy(), '/data');
}

/** A power cut has kept a later sector of a write, and lost the first. */
function tearLastWrite(machine: SimulatedMember): void {
  const { disk } = machine;
  machine.crash('none', 'the power fails during a write');
  const path = disk.paths().findLast((each) => each.endsWith('.wal')) ?? '';
  const at = (Math.floor(usedBytes(disk, path) / sectorBytes) + 2) * sectorBytes;
  if (at < contentsOf(disk, path).length) disk.overwrite(path, at, Uint8Array.of(0xff));
}

function revert(machine: SimulatedMember, image: SimulatedDisk): void {
  machine.hasOlderLog = true;
  machine.disk.revertTo(image);
}

function zeroDatabaseHeader(disk: SimulatedDisk): void {
  for (const at of [0, pageBytes]) disk.overwrite(databasePath, at, new Uint8Array(pageBytes));
}

function zeroSectorWith(disk: SimulatedDisk, text: string): void {
  for (const { path, at } of findInLog(disk, text)) {
    const start = at - (at % sectorBytes);
    disk.overwrite(path, start, new Uint8Array(Math.min(sectorBytes, contentsOf(disk, path).length - start)));
  }
}

function findInLog(disk: SimulatedDisk, text: string): { readonly path: string; readonly at: number }[] {
  const segments = disk.paths().filter((path) => path.endsWith('.wal'));
  return segments
    .map((path) => ({ path, at: Buffer.from(contentsOf(disk, path)).lastIndexOf(text) }))
    .filter(({ at }) => at >= 0);
}
