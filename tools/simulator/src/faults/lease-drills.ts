import type { SeededRandom } from '@quorate/ports/simulated';
import { administer } from '../clients/exchange.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import type { EntryKinds } from '../cluster/simulated-network.ts';
import { passTime } from '../run/pass-time.ts';
import { leaseDrills, type Settings } from '../run/settings.ts';
import { LargeRemoval, settingsOfLargeRemoval } from './large-removal.ts';

const ttlSeconds = 5;
const distantLeases = 1_000;
const stalledLeases = 12;

/** Far from the ids that other clients choose. */
const firstId = 1n << 62n;

/** How often etcd's client for Go sends the renewals that are due, in milliseconds. */
const roundMs = 500;

/** How long each step may take, in milliseconds. */
const stepMsMax = 60_000;

/** The settings that a drill needs in place of those that were drawn. */
export function settingsOfLeaseDrill({ leaseDrill }: Settings): Partial<Settings> {
  const drill = leaseDrills[leaseDrill - 1];
  if (!drill) return {};
  const asInProduction = { electionMs: 1000, leaseCheckpointSeconds: 300 };
  if (drill === 'stalled disks') return asInProduction;
  // With a snapshot or a copy of the disk for every few entries, so many leases would take minutes.
  const log = { snapshotEntries: 10_000, walSegmentBytes: 512 * 1024, batchOperationsMax: 10_000, recoveryOdds: 400 };
  if (drill === 'large revocation' || drill === 'large deletion')
    return { ...asInProduction, ...log, ...settingsOfLargeRemoval };
  // The election timeout is the manual's for this distance.
  return { ...asInProduction, ...log, batchIntervalMs: 500, electionMs: 1500 };
}

/**
 * Checks that a renewed lease lives. Under random faults any lease may be lost, so a drill stages one hardship that
 * leases must survive, with the limits of production, while their holders renew them as etcd's client for Go does.
 */
export class LeaseDrill {
  readonly #cluster: SimulatedCluster;
  readonly #random: SeededRandom;
  /** For each lease that is held, where it is renewed, and from when. */
  readonly #held = new Map<bigint, { readonly machine: SimulatedMember; dueMs: number }>();

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.#random = cluster.random.fork('lease drill');
  }

  async run(): Promise<void> {
    const cluster = this.#cluster;
    const drill = leaseDrills[cluster.settings.leaseDrill - 1];
    if (!drill) return;
    await this.#until('live again', () => !!cluster.leader && cluster.members.every(({ life }) => life?.isServing));
    cluster.trace.tell('fault', () => `drill: ${drill}`);
    const stage = {
      'distant leader': () => this.#keepAtDistance(undefined),
      'distant leader that runs etcd': () => this.#keepAtDistance('etcd'),
      'stalled disks': () => this.#stallDisks(),
      'large revocation': () => this.#removeMany('revocation'),
      'large deletion': () => this.#removeMany('deletion'),
    };
    await stage[drill]();
  }

  async #keepAtDistance(announced: EntryKinds | undefined): Promise<void> {
    const { network, members, leader, model } = this.#cluster;
    const follower = members.find((machine) => machine !== leader);
    if (!follower) return;
    const { isOrdered } = network;
    Object.assign(network, { announced, isOrdered: true, distanceMs: this.#random.oneIn(3) ? 40 : 75 });
    await this.#grant(distantLeases, [follower]);
    await this.#keep(2 * ttlSeconds * 1000);
    this.#held.clear();
    await this.#until('every lease ends', () => ![...model.latest.leases.keys()].some((id) => id >= firstId));
    Object.assign(network, { announced: undefined, isOrdered, distanceMs: 0 });
  }

  async #stallDisks(): Promise<void> {
    const { members } = this.#cluster;
    await this.#grant(stalledLeases, members);
    await this.#keep(roundMs * this.#random.below(5));
    const stalled = this.#random.oneIn(3) ? members.filter(() => this.#random.oneIn(2)) : members;
    const releases = stalled.map(({ trouble }) => trouble.hang(this.#random.oneIn(3) ? 'log' : 'all'));
    await this.#keep(8_000 + this.#random.below(12_000));
    for (const release of releases) release();
    await this.#keep(ttlSeconds * 1000);
  }

  async #removeMany(how: 'revocation' | 'deletion'): Promise<void> {
    const { members, clock, violations } = this.#cluster;
    const removal = new LargeRemoval(this.#cluster, firstId - 1n);
    await this.#keepUntil(removal.fill());
    await this.#grant(stalledLeases, members);
    const term = this.#cluster.leader?.member?.term;
    const startedMs = clock.monotonicMs();
    await this.#keepUntil(removal.run(how));
    if (this.#cluster.leader?.member?.term !== term)
      violations.add(
        'a large request causes no election',
        `there was one within ${clock.monotonicMs() - startedMs} ms`,
      );
    await this.#keep(ttlSeconds * 1000);
  }

  async #keepUntil(work: Promise<void>): Promise<void> {
    const { clock, violations } = this.#cluster;
    let isDone = false;
    const untilMs = clock.monotonicMs() + stepMsMax;
    work.then(
      () => {
        isDone = true;
      },
      (error) => violations.addError('a large request ends', error),
    );
    while (!isDone && !violations.first) {
      if (clock.monotonicMs() > untilMs) violations.add('a large request ends', `not so after ${stepMsMax} ms`);
      await this.#keep(roundMs);
    }
  }

  /** A grant that fails, because of a quota for example, gives no lease to hold. */
  async #grant(count: number, machines: readonly SimulatedMember[]): Promise<void> {
    for (let at = 0; at < count; at++) {
      const [id, machine] = [firstId + BigInt(at), machines[at % machines.length] as SimulatedMember];
      machine
        .call((member) => administer(this.#cluster, member, 'LeaseGrant', { ttl: ttlSeconds, id }))
        .then(() => this.#held.set(id, { machine, dueMs: 0 }))
        .catch(() => {});
    }
    await this.#keep(2 * roundMs);
  }

  async #keep(ms: number): Promise<void> {
    const { clock, model, violations } = this.#cluster;
    for (let leftMs = ms; leftMs > 0 && !violations.first; leftMs -= roundMs) {
      for (const [id, holder] of this.#held) {
        if (holder.dueMs > clock.monotonicMs()) continue;
        holder.machine
          .call((member) => administer(this.#cluster, member, 'LeaseKeepAlive', { id }))
          .then(() => Object.assign(holder, { dueMs: clock.monotonicMs() + (ttlSeconds * 1000) / 3 }))
          .catch(() => {});
      }
      await passTime(clock, roundMs, violations);
      const lost = [...this.#held.keys()].filter((id) => !model.latest.leases.has(id)).length;
      if (lost > 0) violations.add('a renewed lease lives', `${lost} of ${this.#held.size} have expired`);
    }
  }

  async #until(promise: string, isThere: () => boolean): Promise<void> {
    const { clock, violations } = this.#cluster;
    const untilMs = clock.monotonicMs() + stepMsMax;
    while (!isThere() && !violations.first) {
      if (clock.monotonicMs() > untilMs) violations.add(promise, `not so after ${stepMsMax} ms`);
      await passTime(clock, 100, violations);
    }
  }
}
