import type { SeededRandom } from '@quorate/ports/simulated';
import { PutRequest } from '@quorate/protocol';
import { asRoot } from '../clients/as-root.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import { passTime } from '../run/pass-time.ts';

/** Time between two writes at each member, in milliseconds: while a leader changes, and while a disk is slow. */
const busyMs = 4;
const calmMs = 100;

/** Election timeouts in which leadership must have moved to a better member. Earlier handovers make it take longer. */
const handoverElections = 100;

/** A smaller cache does not even hold the path to a leaf, so each lookup reads several pages again. */
export const fetchCacheBytesMin = 64 * 1024;

/** Keys whose values of 1 KB exceed the smaller caches of a database. */
const coldKeys = 200;
const slowReadMs = 40;
/** Time to apply what is left once the writes end. It takes under a second, or over 20 if each batch waits alone. */
const drainMsMax = 5000;

/**
 * Takes the leader from a healthy cluster in one way after the other, while every member accepts writes. Under random
 * faults a write may always fail. Here, none may at the members that stay.
 */
export class FailoverDrills {
  readonly #cluster: SimulatedCluster;
  readonly #random: SeededRandom;
  #written = 0;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.#random = cluster.random.fork('drills');
  }

  async run(rounds: number): Promise<void> {
    for (let round = 0; round < rounds; round++) {
      await this.#drill((leader) => leader.stop());
      await this.#drill((leader) => leader.crash('all', 'it is killed in a drill'));
      await this.#drill((leader) => this.#moveFrom(leader));
      await this.#missOwnWrite();
    }
    // Each segment and snapshot costs several syncs. With very many, a slow disk falls behind, whoever leads.
    const { walSegmentBytes, snapshotEntries, databaseCacheBytes } = this.#cluster.settings;
    if (walSegmentBytes > 4096 && snapshotEntries > 5) await this.#slowDisk();
    if (databaseCacheBytes >= fetchCacheBytesMin && databaseCacheBytes < coldKeys * 1000) await this.#slowReads();
  }

  async #drill(act: (leader: SimulatedMember) => void): Promise<void> {
    const leader = await this.#settle();
    if (!leader) return;
    const { clock, violations } = this.#cluster;
    const writes = this.#write(busyMs, leader);
    await passTime(clock, 20 + this.#random.below(20), violations);
    act(leader);
    await passTime(clock, 100, violations);
    await writes.end();
  }

  /** A follower forwards a write, and hears nothing more until the next leader has to send it a snapshot. */
  async #missOwnWrite(): Promise<void> {
    const leader = await this.#settle();
    const { clock, network, running, violations } = this.#cluster;
    const deaf = running.find((machine) => machine !== leader);
    if (!leader || !deaf) return;
    const unblock = running.map(({ id }) => network.block(id, deaf.id));
    const own = this.#put(deaf, 0);
    await passTime(clock, 20, violations);
    this.#moveFrom(leader, deaf);
    const writes = this.#write(calmMs / 4, deaf, 1000);
    await passTime(clock, 2000, violations);
    for (const open of unblock) open();
    await writes.end();
    let isAnswered = false;
    void own.then(() => {
      isAnswered = true;
    });
    await this.#until('every request ends', () => isAnswered);
  }

  #moveFrom(leader: SimulatedMember, except?: SimulatedMember): void {
    const others = this.#cluster.running.filter((other) => other !== leader && other !== except);
    const target = others[this.#random.below(others.length)];
    if (target) leader.call((member) => member.moveLeader(target.id)).catch((error) => this.#failed(leader, error));
  }

  /** The member with the highest priority comes to lead, gives way when its disk is slow, and does not return soon. */
  async #slowDisk(): Promise<void> {
    const cluster = this.#cluster;
    const { clock, settings, violations } = cluster;
    await this.#settle();
    const writes = this.#write(calmMs);
    const highest = Math.max(...cluster.running.map(({ priority }) => priority));
    await this.#until('the preferred member leads', () => cluster.leader?.priority === highest);
    const { leader } = cluster;
    if (!leader) return writes.end();
    Object.assign(leader.trouble, { slowMsMax: 100 + this.#random.below(200), slowPart: 'log' });
    await this.#until('a slow leader gives way', () => (cluster.leader ?? leader) !== leader);
    const term = cluster.leader?.member?.term;
    await passTime(clock, 30 * settings.electionMs, violations);
    // The successor was the best that was steady, so one more handover may follow.
    if (cluster.leader === leader || (cluster.leader?.member?.term ?? 0) > (term ?? 0) + 1) {
      violations.add('leadership does not flap', `${cluster.leader?.name} leads after ${leader.name} gave way`);
    }
    leader.trouble.slowMsMax = 0;
    await writes.end();
  }

  /** Writes that read their previous values arrive faster than a member's disk reads one. They must not queue up. */
  async #slowReads(): Promise<void> {
    const { clock, violations } = this.#cluster;
    const writeAll = async (machine: SimulatedMember, valueBytes: number) => {
      for (let at = 0; at < coldKeys; at++) {
        const value = Buffer.alloc(valueBytes, '.');
        const put = PutRequest.create({ key: Buffer.from(`cold/${at}`), value, prevKv: true });
        machine.call((member) => member.propose('put', put, PutRequest.encode(put), asRoot(member))).catch(() => {});
        await passTime(clock, busyMs, violations);
      }
    };
    const slow = await this.#settle();
    if (!slow) return;
    await writeAll(slow, 1000);
    await this.#settle();
    // A restart empties the cache of values.
    slow.stop();
    const leader = await this.#settle();
    if (!leader) return;
    const slowReadsBefore = slow.disk.slowReads;
    [slow.trouble.readMs, slow.disk.hasSlowReads] = [slowReadMs, true];
    await writeAll(leader, 0);
    const commit = leader.member?.raftStatus().hardState.commit ?? 0;
    await passTime(clock, drainMsMax, violations);
    // These caches evict most pages of a batch before it is applied. Reading each once more takes its time.
    const rereadsMax = () => Math.min(slow.disk.slowReads - slowReadsBefore, coldKeys);
    for (let reads = 0; reads < rereadsMax(); reads++) await passTime(clock, slowReadMs, violations);
    const behind = commit - (slow.member?.status().appliedIndex ?? commit);
    if (behind > 0) violations.add('applying keeps up with slow reads', `${slow.name} is ${behind} entries behind`);
    [slow.trouble.readMs, slow.disk.hasSlowReads] = [0, false];
  }

  /** Resolves with the leader once all members have followed it for a while. */
  async #settle(): Promise<SimulatedMember | undefined> {
    const cluster = this.#cluster;
    const follows = ({ isGone, life, member }: SimulatedMember) =>
      isGone || (life?.isServing && member?.leadership.leaderId === cluster.leader?.id);
    await this.#until('live again', () => cluster.leader !== undefined && cluster.members.every(follows));
    await passTime(cluster.clock, 1000, cluster.violations);
    return cluster.violations.first ? undefined : cluster.leader;
  }

  /** Writes at all members but one, until `end` is called. That resolves once all writes are answered. */
  #write(everyMs: number, except?: SimulatedMember, valueBytes = 0): { end(): Promise<void> } {
    const { clock, running } = this.#cluster;
    let underWay = 0;
    const beat = () => {
      timer = clock.setTimer(everyMs, beat);
      for (const machine of running) {
        if (machine === except) continue;
        underWay++;
        void this.#put(machine, valueBytes).then(() => underWay--);
      }
    };
    let timer = clock.setTimer(0, beat);
    return {
      end: () => {
        timer.cancel();
        return this.#until('every request ends', () => underWay === 0);
      },
    };
  }

  async #put(machine: SimulatedMember, valueBytes: number): Promise<void> {
    const value = `${++this.#written}`.padEnd(valueBytes);
    const request = PutRequest.create({ key: Buffer.from('drill'), value: Buffer.from(value) });
    const { history, violations } = this.#cluster;
    const installs = machine.snapshotsInstalled;
    try {
      const { revision } = await machine.call((member) =>
        member.propose('put', request, PutRequest.encode(request), asRoot(member)),
      );
      if (history.keyAt('drill', revision)?.value !== value)
        violations.add('no write is lost', `${value.trim()} is missing`);
    } catch (error) {
      // Users and roles may have changed since the write was accepted.
      if ((error as Error).name === 'AuthError') return;
      // A member cannot know whether a snapshot includes its write.
      if (machine.snapshotsInstalled === installs) this.#failed(machine, error);
    }
  }

  #failed({ name }: SimulatedMember, error: unknown): void {
    this.#cluster.violations.add('a failover fails no request', `${name} responds with ${String(error)}`);
  }

  async #until(promise: string, isThere: () => boolean): Promise<void> {
    const { clock, settings, violations } = this.#cluster;
    const untilMs = clock.monotonicMs() + handoverElections * settings.electionMs;
    while (!isThere() && !violations.first) {
      if (clock.monotonicMs() > untilMs) violations.add(promise, `not so after ${handoverElections} election timeouts`);
      await passTime(clock, 100, violations);
    }
  }
}
