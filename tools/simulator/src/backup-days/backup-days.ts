import { requestDefault } from '@quorate/backup/catalog';
import { Database } from '@quorate/bbolt';
import type { SeededRandom } from '@quorate/ports/simulated';
import { outcome } from '../checks/backup-check.ts';
import { Violation } from '../checks/violation.ts';
import { BackedUpCluster } from './backed-up-cluster.ts';
import type { BackedUpMember } from './backed-up-member.ts';
import { dayMs, hourMs, minuteMs, periodMs } from './calendar.ts';
import { ClusterModel } from './cluster-model.ts';
import { checkGauge, knowsTarget, newestOf, RetentionCheck } from './gauge-check.ts';
import { RestoreCheck, readPromises } from './restore-check.ts';
import type { World } from './world.ts';

/** How long a member that stops waits for its last changes to be stored, in milliseconds. */
const flushMs = 10_000;
/** Without further changes, all are stored after this many milliseconds. */
const settleMs = 9000;
/** In calm hours, a clone and its original notice each other within a few ticks, in milliseconds. */
const partingMsMax = 6 * periodMs;
/** The end of a timeline is listed within this many milliseconds. */
const auditMs = 18_000;
/** The verifier waits up to six hours for a quiet time, and an hour after a failure. */
const verifierPatienceMs = 8 * hourMs;
/** Backups outlast `keepMs` by at most this: the time in which no writer ran, and steps of the clock. */
const expiryLateMsMax = 2 * dayMs;
/** A longer run has longer calm hours, and so no more than about thirty spells of faults. */
const denseDaysMax = 6;

/** Days of a cluster's backups: troubled minutes, in which faults occur and overlap, and calm hours between them. */
export class BackupDays {
  readonly models: ClusterModel[];
  readonly #world: World;
  readonly #restores: RestoreCheck;
  readonly #retention: RetentionCheck;
  /** Decides when the cluster is degraded. */
  readonly #degrading: SeededRandom;
  /** The cluster, and sometimes a second one that writes to the same target. */
  #clusters: BackedUpCluster[] = [];
  /** The last true time at which the target had trouble. */
  #troubledMs = 0;
  /** Timelines with a wrong value of a cluster that is gone. */
  readonly #unknowable = new Set<string>();
  /** Clusters that an operator has made the default. */
  readonly #chosen = new Set<ClusterModel>();
  #chosenMs = Number.NEGATIVE_INFINITY;

  constructor(world: World) {
    this.#world = world;
    this.models = world.models;
    this.#restores = new RestoreCheck(world);
    this.#retention = new RetentionCheck(world);
    this.#degrading = world.random.fork('degraded');
  }

  /** Throws a Violation. */
  async run(days: number): Promise<void> {
    const world = this.#world;
    this.#clusters = [await BackedUpCluster.start(world, this.#newModel(), [undefined, undefined, undefined])];
    while (world.nowMs < days * dayMs) {
      for (let count = 4 + world.random.below(8); count > 0 && world.nowMs < days * dayMs; count--) {
        await this.#trouble((1 + world.random.below(2)) * periodMs);
        const calmMs = world.pick([1, 12, 72, 144]) * periodMs * Math.max(1, days / denseDaysMax);
        await this.#calm(Math.min(calmMs, Math.max(0, days * dayMs - world.nowMs)));
      }
      await this.#checkHealing();
      if (world.random.oneIn(2)) await this.#runClone();
      else await this.#runDyingClone();
    }
  }

  get #main(): BackedUpCluster {
    return this.#clusters[0] as BackedUpCluster;
  }

  readonly #faults: Readonly<Record<string, () => unknown>> = {
    election: () => this.#anyCluster().elect(),
    crash: () => this.#end(this.#anyCluster(), (member) => member.kill()),
    'power cut': () => this.#anyCluster().kill(),
    'clean stop': () => this.#stopCleanly(this.#anyCluster()),
    'clock step': () => {
      const { calendar, random } = this.#world;
      const byMs = this.#world.pick([10_000, 2 * minuteMs, hourMs, 365 * dayMs]) * (random.oneIn(2) ? 1 : -1);
      calendar.step(calendar.errorMs !== 0 && !random.oneIn(4) ? -calendar.errorMs : byMs);
    },
    'slow target': () => {
      this.#world.target.latencyMsMax = this.#world.pick([500, 5000, 40_000]);
    },
    'failing target': () => {
      this.#world.target.lossPercent = this.#world.pick([10, 30, 100]);
    },
    'full target': () => {
      this.#world.target.capacityBytes = this.#world.target.sizeBytes + this.#world.pick([-50_000, 0, 10_000]);
    },
    damage: () => this.#damage(),
    restore: () => this.#restore(),
    'second cluster': () => this.#toggleSecondCluster(),
    clone: async () => {
      if (this.#clusters.length > 1) return this.#clusters.pop()?.kill();
      // With nothing left to store, both are at the end of the timeline.
      if (this.#world.random.oneIn(2)) await this.#world.clock.advance(settleMs);
      const clone = await this.#main.clone(`c${this.models.length + 1}`);
      if (clone !== undefined) this.#clusters.push(clone);
    },
    divergence: () => (this.#world.random.oneIn(2) ? this.#main.diverge() : this.#main.repair()),
    'lost disks': () => this.#loseDisks(),
    'elections in an outage': async () => {
      const world = this.#world;
      world.target.lossPercent = 100;
      for (let count = 0; count < 4; count++) {
        await this.#pass(world.random.below(40_000), 10_000);
        this.#main.elect();
        await world.clock.advance(world.random.below(5000));
        checkGauge(world, this.#main, await readPromises(world));
      }
      world.target.lossPercent = 0;
    },
  };

  async #trouble(forMs: number): Promise<void> {
    const world = this.#world;
    const { random, target } = world;
    // Each spell has some kinds of faults only, so that rare ones get a chance to matter.
    const kinds = Object.keys(this.#faults).filter(() => random.oneIn(2));
    for (const endMs = world.nowMs + forMs; world.nowMs < endMs;) {
      if (kinds.length > 0 && random.oneIn(2)) {
        const kind = world.pick(kinds);
        world.count(kind);
        await this.#faults[kind]?.();
        world.trace.tell('fault', () => `${kind}; the clock is off by ${world.calendar.errorMs} ms`);
      }
      if (this.#degrading.oneIn(8)) world.isDegraded = !world.isDegraded;
      await this.#pass(random.below(world.pick([3000, 20_000, 60_000])), world.pick([1000, 5000, 60_000]));
      await this.#check();
      if (random.oneIn(3)) await this.#checkGreen();
      if (random.oneIn(5)) target.heal();
      for (const cluster of this.#clusters) if (!random.oneIn(3)) cluster.heal();
    }
  }

  /** The target may stay in trouble for these hours. */
  async #calm(forMs: number): Promise<void> {
    const world = this.#world;
    if (!world.random.oneIn(5)) world.target.heal();
    for (const cluster of this.#clusters) cluster.heal();
    if (!world.random.oneIn(5)) await this.#main.repair();
    const [startMs, wasHealthy] = [world.nowMs, world.target.isHealthy];
    const endMs = Math.ceil((world.nowMs + forMs) / periodMs) * periodMs;
    world.calendar.calmUntil(endMs);
    while (world.nowMs < endMs) {
      await this.#pass(Math.min(2 * hourMs, endMs - world.nowMs), periodMs);
      if (wasHealthy) this.#checkParted(startMs);
      await this.#check();
    }
  }

  #checkParted(startMs: number): void {
    const world = this.#world;
    const late = [...world.target.objects].filter(
      ([name, { storedMs }]) => name.includes('/segments/') && storedMs > startMs + partingMsMax,
    );
    for (const [timeline, segments] of Map.groupBy(late, ([name]) => name.split('/')[1])) {
      const models = new Set(segments.map(([name]) => world.writers.get(name.slice(-8))));
      if (models.size > 1) throw new Violation('clones part ways', `two clusters write to ${timeline}`);
    }
  }

  /** Lets time pass, with pauses of up to `pauseMsMax` between requests, and a compaction in each period. */
  async #pass(forMs: number, pauseMsMax: number): Promise<void> {
    const world = this.#world;
    for (const endMs = world.nowMs + forMs; world.nowMs < endMs;) {
      const period = Math.floor(world.nowMs / periodMs);
      if (!world.target.isHealthy) this.#troubledMs = world.nowMs;
      await world.clock.advance(Math.min(endMs - world.nowMs, world.random.below(pauseMsMax)));
      if (world.violations.first) throw world.violations.first;
      for (const cluster of this.#clusters) {
        if (Math.floor(world.nowMs / periodMs) > period) cluster.compact();
        cluster.churn();
      }
    }
  }

  /** The gauge promises no more than the listing, and what the listing promises can be restored. */
  async #check(): Promise<void> {
    const world = this.#world;
    const all = await readPromises(world);
    this.#retention.check(all);
    for (const cluster of this.#clusters) checkGauge(world, cluster, all);
    const newest = newestOf(all, this.#anyCluster());
    if (newest !== undefined) await this.#restores.byPoint(newest, newest.last);
    await this.#restores.any(all);
  }

  /** If the gauge is green, a restore that names nothing gives the cluster. */
  async #checkGreen(): Promise<void> {
    const world = this.#world;
    await world.clock.advance(settleMs);
    const process = this.#main.leader?.process;
    if (process?.writer.status.missingMs !== 0 || !knowsTarget(world, process) || world.calendar.isCalm) return;
    // What another cluster has just stored shows in the gauge once a listing is evaluated, which a slow target delays.
    const isSlow = !world.target.isHealthy || world.nowMs - this.#troubledMs < periodMs;
    const knownMs = process.writer.status.sizeBytes === 0 ? 0 : process.listedMs - (isSlow ? periodMs : 0);
    const isNews = [...world.target.objects].some(
      ([name, { storedMs }]) => storedMs >= knownMs && this.#isOfOthers(name),
    );
    if (!isNews) await this.#checkNewest(false);
  }

  #isOfOthers(name: string): boolean {
    const { owners, writers } = this.#world;
    const [, timeline = '', folder, rest = ''] = name.split('/');
    if (folder !== 'segments' && folder !== 'bases') return false;
    return (writers.get(rest.slice(-8)) ?? owners.get(timeline)) !== this.#main.model;
  }

  /** If the leader reports rivals, there must be a cause. The operator then makes its cluster the default. */
  async #settleRivals(): Promise<void> {
    const world = this.#world;
    const { rivalTimelines = 0, missingMs } = this.#main.leader?.process?.writer.status ?? {};
    const own = newestOf(await readPromises(world), this.#main);
    if (rivalTimelines === 0 || own === undefined) return;
    if (missingMs === 0) throw new Violation('the gauge is true', 'it is green beside a rival');
    if (this.models.length === 1 && world.target.damagedMs < 0) {
      throw new Violation('one cluster has no rival', `${rivalTimelines} are reported`);
    }
    await this.#checkNewest(true);
    const request = await requestDefault(world.target, own.catalog.timeline, world.nowMs);
    this.#chosen.add(this.#main.model);
    this.#chosenMs = world.nowMs;
    world.count('defaults chosen');
    await this.#calm(2 * hourMs);
    await world.target.remove([request]);
  }

  async #checkNewest(hasRivals: boolean): Promise<void> {
    const { target } = this.#world;
    const { model } = this.#main;
    const all = await readPromises(this.#world);
    const ownSinceMs = model.entries.find(({ author }) => author === model.name)?.atMs ?? 0;
    const isOld = (name = '') => (target.objects.get(name)?.storedMs ?? ownSinceMs) < ownSinceMs;
    const isLost = all.some(
      ({ window, ...each }) =>
        each.model === model.lost && window.from.revision > 1 && isOld(window.copies[0].parts.at(-1)),
    );
    const mustChoose = isLost && target.damagedMs < ownSinceMs && !this.#chosen.has(model);
    await this.#restores.newest(model, model.lastIndex, hasRivals, mustChoose);
  }

  /** Ends all faults. The backups must become whole, be verified, and keep to their limits. */
  async #checkHealing(): Promise<void> {
    const world = this.#world;
    const { target, calendar, schedule } = world;
    const fail = (detail: string) => new Violation('backups become whole again', detail);
    world.trace.tell('run', () => 'faults end');
    if (this.#clusters.length > 1) await this.#toggleSecondCluster();
    if (calendar.errorMs !== 0) calendar.step(-calendar.errorMs);
    target.heal();
    world.isDegraded = false;
    this.#main.heal();
    await this.#main.repair();
    const healedMs = world.nowMs;
    const status = () => this.#main.leader?.process?.verifier.status;
    const isVerified = () => status()?.problem === undefined && (status()?.ageMs ?? dayMs) < world.nowMs - healedMs;
    do {
      if (world.nowMs - healedMs > world.verifyEveryMs + verifierPatienceMs) throw fail(JSON.stringify(status()));
      await this.#calm(2 * hourMs);
    } while (!isVerified());
    await this.#settleRivals();
    await world.clock.advance(minuteMs);
    const { model, leader } = this.#main;
    const { missingMs, problem, savedRevision } = leader?.process?.writer.status ?? {};
    if (missingMs !== 0 || problem !== undefined || savedRevision !== model.last.revision) {
      throw fail(`${missingMs} ms after revision ${savedRevision} of ${model.last.revision} are missing: ${problem}`);
    }
    const newest = newestOf(await readPromises(world), this.#main);
    if (newest?.last !== model.lastIndex || !(await this.#restores.byPoint(newest, newest.last))?.hasExactState) {
      throw fail(`entry ${model.lastIndex} cannot be restored exactly`);
    }
    if (newest.window.copies.at(-1)?.isUnconfirmed) throw fail('the newest base backup is unconfirmed');
    await this.#checkNewest(false);
    const [unmarked] = [...world.unmarked].filter(
      (name) => target.objects.has(name) && !this.#unknowable.has(name.split('/')[1] ?? ''),
    );
    if (unmarked !== undefined) throw new Violation('what a member with wrong data has stored is marked', unmarked);
    const oldestMs = world.nowMs - schedule.keepMs - schedule.copyEveryMs - expiryLateMsMax;
    const [old] = [...target.objects].find(([, { storedMs }]) => storedMs < oldestMs) ?? [];
    // A rival is kept until the operator has chosen, and its time counts from then.
    if (old !== undefined && this.#chosenMs < oldestMs) throw new Violation('old backups expire', old);
    if (target.sizeBytes > 2 * (schedule.sizeBytesMax ?? target.sizeBytes)) {
      throw new Violation('the size limit holds', `the target has ${target.sizeBytes} bytes`);
    }
    world.count('healings');
  }

  /** Among other faults, a clone seldom continues its original's timeline and lasts until they must have parted. */
  async #runClone(): Promise<void> {
    const { clock, random } = this.#world;
    await clock.advance(settleMs);
    const clone = await this.#main.clone(`c${this.models.length + 1}`);
    if (clone === undefined) return;
    this.#clusters.push(clone);
    await clock.advance(settleMs);
    await this.#calm(2 * partingMsMax);
    if (!random.oneIn(4)) await this.#chooseOver(clone);
    this.#clusters.pop()?.kill();
  }

  /** A clone of an idle cluster dies between its first changes and the head that would announce them. */
  async #runDyingClone(): Promise<void> {
    const { clock, target } = this.#world;
    await clock.advance(settleMs);
    const clone = await this.#main.clone(`c${this.models.length + 1}`);
    if (clone === undefined) return;
    const heads = [...target.objects].filter(([name]) => name.includes('.heads/'));
    clone.churn();
    const { version } = target;
    for (let ms = 0; ms < settleMs && target.version === version; ms += 100) await clock.advance(100);
    clone.kill();
    for (const [name, { content }] of heads) await target.put(name, content);
    this.#world.count('clones that die before their head');
    await clock.advance(auditMs);
    if (this.#main.leader?.process?.writer.status.missingMs === 0) await this.#checkNewest(false);
  }

  /** The operator makes the cluster the default, and then it is lost for a while. Its clone must not take its place. */
  async #chooseOver(clone: BackedUpCluster): Promise<void> {
    const world = this.#world;
    const { model } = this.#main;
    const own = newestOf(await readPromises(world), this.#main);
    if (own === undefined) return;
    // A clone that writes meanwhile becomes a rival of the chosen timeline.
    if (!world.random.oneIn(3)) clone.kill();
    const request = await requestDefault(world.target, own.catalog.timeline, world.nowMs);
    this.#chosen.add(model);
    await this.#pass(minuteMs, 10_000);
    await world.target.remove([request]);
    const chosen = newestOf(await readPromises(world), this.#main);
    if (chosen === undefined || chosen.timeline === own.timeline) return;
    world.count('defaults chosen beside a clone');
    // While it has other rivals, a restore asks anyway. So the operator mostly removes the timelines that have ended.
    const kept = [chosen, newestOf(await readPromises(world), clone)].map((each) => each?.catalog.timeline.id);
    if (!world.random.oneIn(4)) world.target.removeTimelinesExcept(kept);
    this.#main.kill();
    clone.heal();
    // Neither its log nor its history shows any more that it is a clone.
    for (let count = 0; count < 200; count++) clone.churn();
    for (let count = 0; count < 2; count++) clone.compact();
    if (world.random.oneIn(3)) clone.kill();
    clone.heal();
    await this.#pass(periodMs, 60_000);
    await this.#restores.newest(model, chosen.last, true);
    this.#main.heal();
  }

  #anyCluster(): BackedUpCluster {
    return this.#world.pick(this.#clusters);
  }

  #newModel(origin?: ConstructorParameters<typeof ClusterModel>[2]): ClusterModel {
    const model = new ClusterModel(`c${this.models.length + 1}`, this.#world.nowMs, origin);
    this.models.push(model);
    return model;
  }

  /** Ends a process, mostly the leader's. */
  #end(cluster: BackedUpCluster, end: (member: BackedUpMember) => void): void {
    end((this.#world.random.oneIn(3) ? undefined : cluster.leader) ?? this.#world.pick(cluster.members));
    if (cluster.leader === undefined) cluster.elect();
  }

  /** The leader flushes, while the next one may already write. */
  async #stopCleanly(cluster: BackedUpCluster): Promise<void> {
    const world = this.#world;
    const member = cluster.leader;
    const process = member?.process;
    if (member === undefined || process === undefined) return;
    process.isStopping = true;
    const flushing = process.writer.flush(flushMs);
    process.isLeader = false;
    if (world.random.oneIn(2)) cluster.elect();
    const isFlushed = await outcome(flushing, world.clock);
    member.kill();
    const reach = newestOf(await readPromises(world), cluster)?.last ?? -1;
    const isKnown = knowsTarget(world, process) && member.wrongIndex === undefined;
    const isHealthy = world.target.isHealthy && world.nowMs - this.#troubledMs > periodMs;
    if (isKnown && (isFlushed ? reach < member.appliedIndex : isHealthy)) {
      const detail = `${member.name} says ${isFlushed}, with entry ${reach} of ${member.appliedIndex} stored`;
      throw new Violation('a clean stop loses nothing', detail);
    }
  }

  /** Damages the last segment, the last base backup, any object, or all of them. */
  #damage(): void {
    const world = this.#world;
    const names = [...world.target.objects.keys()];
    if (names.length === 0) return;
    if (world.random.oneIn(20)) for (const name of names) world.target.damage(name, 'remove');
    const part = world.pick(['/segments/', '/bases/', undefined]);
    const name = (part && names.findLast((each) => each.includes(part))) ?? world.pick(names);
    const how = world.pick(['flip', 'truncate', 'remove'] as const);
    world.trace.tell('fault', () => `${how} ${name}`);
    world.target.damage(name, how);
  }

  /** The cluster is lost. Its members are restored to some recovery point, of whichever timeline, and go on. */
  async #restore(): Promise<void> {
    const restored = await this.#restoredCluster(3);
    if (restored === undefined) return;
    this.#replaceMain(restored);
  }

  /** All members restart on empty disks, and clients write before the first base backup. */
  async #loseDisks(): Promise<void> {
    const model = this.#newModel();
    model.lost = this.#main.model;
    this.#replaceMain(await BackedUpCluster.start(this.#world, model, [undefined, undefined, undefined]));
    for (let count = this.#world.pick([0, 3, 300]); count > 0; count--) this.#main.churn();
  }

  /** Nobody will find out any more whether a member of the old one differed. */
  #replaceMain(cluster: BackedUpCluster): void {
    this.#main.kill();
    this.#clusters[0] = cluster;
    for (const name of this.#world.unmarked) this.#unknowable.add(name.split('/')[1] ?? '');
  }

  /** A second cluster is a new one with the same peer URLs, or a rehearsal of a restore. */
  async #toggleSecondCluster(): Promise<void> {
    const world = this.#world;
    if (this.#clusters.length > 1) return this.#clusters.pop()?.kill();
    const restored = world.random.oneIn(2) ? await this.#restoredCluster(1) : undefined;
    this.#clusters.push(restored ?? (await BackedUpCluster.start(world, this.#newModel(), [undefined])));
  }

  async #restoredCluster(size: number): Promise<BackedUpCluster | undefined> {
    const world = this.#world;
    const first = world.target.flipped.size > 0 ? undefined : await this.#restores.any(await readPromises(world));
    if (!first?.hasExactState || !first.isSound || first.model.isInDoubt(first.index)) return undefined;
    const databases: Database[] = [];
    while (databases.length < size) {
      const { disk, snapDirectory } = databases.length === 0 ? first : await this.#restores.otherMember(first);
      databases.push(await Database.open({ disk, path: `${snapDirectory}/db` }));
    }
    const cluster = await BackedUpCluster.start(world, this.#newModel(first), databases);
    world.trace.tell(cluster.model.name, () => `is restored from ${first.point}+${first.raise}`);
    world.count(first.model.at(0).revision > 1 ? 'restored clusters, from restored ones' : 'restored clusters');
    if (cluster.members.every(({ revision }) => revision === cluster.model.last.revision)) return cluster;
    throw new Violation('raised revisions never go back', `${first.point}+${first.raise} starts at another revision`);
  }
}
