import { repeat } from '@quorate/client-core';
import { pause } from '@quorate/ports';
import type { SeededRandom } from '@quorate/ports/simulated';
import type { Workload, WorkloadKind, WorkloadParts } from '../bridge/workload.ts';
import { longHistory } from '../run/settings.ts';
import { type Activity, Application } from './application.ts';
import { ApplicationUser } from './application-user.ts';
import { keepLease, keepRegistered, startJob } from './lease-activities.ts';
import { LeaseSignals } from './lease-signals.ts';
import { leaseKeys } from './leasing-activity.ts';
import { LockActivities } from './lock-activities.ts';
import { copyAccounts, transfer } from './stm-activity.ts';
import { askProgress, followItems, followMirror, keepCache, readInOrder, writeItems } from './view-activities.ts';

/**
 * How long the applications are troubled after the cluster's faults, in milliseconds. Many bugs show only if the
 * cluster and another application carry on meanwhile.
 */
const aloneMs = 10_000;

/** Time for late responses to arrive after that, in milliseconds. */
const settleMs = 3_500;

/** How long the applications run after that, in milliseconds. */
const calmMs = 3_000;

/** The activities whose rounds are short enough to make an application busy. */
const quickActivities = ['job', 'transfer', 'lock'];

/** Programs that use `@quorate/client`. Each seed draws some kinds of activities, which all its applications run. */
class Applications implements Workload {
  readonly #parts: WorkloadParts;
  readonly #random: SeededRandom;
  readonly #signals = new LeaseSignals();
  readonly #locks = new LockActivities(this.#signals);
  readonly #activities: (readonly [string, Activity])[];
  readonly #live = new Set<Application>();
  readonly #troubles: Promise<void>[] = [];
  #started = 0;
  #isTroubling = true;

  constructor(parts: WorkloadParts) {
    this.#parts = parts;
    const random = parts.cluster.random.fork('applications');
    this.#random = random;
    const { hold, observe } = this.#locks;
    const kinds: (readonly [string, Activity])[][] = [
      [
        ['lock', hold],
        ['lock', hold],
        ['lock', hold],
        ['observer', observe],
      ],
      [
        ['lease', keepLease(this.#signals)],
        ['job', startJob(this.#signals)],
        ['registration', keepRegistered],
      ],
      [
        ['transfer', transfer],
        ['transfer', transfer],
        ['copy', copyAccounts],
      ],
      [
        ['cache', keepCache],
        ['mirror', followMirror],
        ['progress', askProgress],
        ['ordered', readInOrder],
      ],
      [['leasing', leaseKeys]],
    ];
    const certain = random.below(kinds.length);
    this.#activities = [
      ['writer', writeItems],
      ['watch', followItems],
      ...kinds.filter((_, index) => index === certain || random.oneIn(3)).flat(),
    ];
  }

  start(): void {
    const { cluster, observed } = this.#parts;
    const prepared = cluster.settings.users > 0 && new ApplicationUser(cluster, observed, 'provisioner').work();
    for (let count = 2 + this.#random.below(2); count > 0; count--) {
      this.#troubles.push(Promise.resolve(prepared).then(() => this.#runAndTrouble()));
    }
    repeat(100, () => this.#signals.check(), cluster.clock);
  }

  async finish(): Promise<void> {
    const { clock } = this.#parts.cluster;
    await pause(clock, aloneMs);
    this.#isTroubling = false;
    for (const application of this.#live) application.hasBadCalls = false;
    await Promise.all([...this.#troubles, pause(clock, settleMs)]);
    const applications = [...this.#live];
    for (const application of applications) application.isCalm = true;
    // Load is no excuse for a lost lease.
    applications[0]?.beBusy(this.#busyName(), 0.8 * calmMs);
    await pause(clock, calmMs);
    for (const application of applications) application.stop();
    for (const application of applications) {
      await application.until('everybody gets a turn', () => application.running.length === 0, 60_000);
    }
    for (const application of applications) await this.#locks.checkEmpty(application);
    await Promise.all(applications.map((application) => application.close()));
    this.#signals.check();
  }

  /** Keeps one application running. It is made busy, blocked, killed and closed. */
  async #runAndTrouble(): Promise<void> {
    const { cluster } = this.#parts;
    const random = this.#random;
    const intervalMsMax = random.oneIn(2) ? 3_000 : 8_000;
    let application = this.#launch();
    for (;;) {
      await pause(cluster.clock, 1 + random.below(intervalMsMax));
      if (!this.#isTroubling) return;
      const trouble = random.below(8);
      if (trouble < 2) application.beBusy(this.#busyName(), random.below(3_000));
      else if (trouble < 6)
        await application.block(trouble < 3 ? 1 + random.below(2_000) : 2_000 + random.below(5_000));
      else {
        if (trouble === 6) application.kill();
        else await application.close();
        this.#live.delete(application);
        application = this.#launch();
      }
    }
  }

  #busyName(): string {
    const names = quickActivities.filter((quick) => this.#activities.some(([name]) => name === quick));
    return names[this.#random.below(Math.max(1, names.length))] ?? '';
  }

  #launch(): Application {
    const application = new Application(this.#parts, `app${++this.#started}`);
    application.hasBadCalls = this.#isTroubling;
    this.#live.add(application);
    for (const [name, activity] of this.#activities) void application.repeat(name, activity);
    return application;
  }
}

export const workload: WorkloadKind = {
  settings: (random) => ({
    // The client reports a loss after nine tenths of the time to live, which allows for no more.
    driftMax: random.oneIn(2) ? 0 : 0.02,
    members: random.oneIn(5) ? 1 : 3,
    // Commits and snapshots after every few entries cost most of a run's time, and clients cannot tell.
    batchOperationsMax: 10_000,
    batchIntervalMs: 500,
    databaseCacheBytes: 4096 * 1024,
    snapshotEntries: random.oneIn(2) ? 300 : 10_000,
    walSegmentBytes: 64 * 1024,
    corruptCheckMs: 0,
    // One of the knobs lets only a few leases expire each second, and applications leave hundreds behind.
    knobPercent: 0,
    faultsMs: 5_000 + random.below(10_000),
    leaseTtlSecondsMax: 10,
    thinkMsMax: 500,
    users: Number(random.oneIn(4)),
    // Members forget tokens when they restart. Short ones could also expire before each use, and then a call may fail.
    tokenTtlMs: 300_000,
    ...(!random.oneIn(3) && longHistory),
  }),
  create: (parts) => new Applications(parts),
};
