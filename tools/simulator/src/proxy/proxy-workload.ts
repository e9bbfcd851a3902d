import { pause } from '@quorate/ports';
import type { SeededRandom } from '@quorate/ports/simulated';
import type { Workload, WorkloadKind, WorkloadParts } from '../bridge/workload.ts';
import type { ProxyClient, ProxyRun } from './proxy-client.ts';
import { ProxyElectionClient } from './proxy-election-client.ts';
import { ProxyKeyClient } from './proxy-key-client.ts';
import { ProxyLeaseClient } from './proxy-lease-client.ts';
import { ProxyWatchClient } from './proxy-watch-client.ts';
import { type ProxyFlags, SimulatedProxy } from './simulated-proxy.ts';

/** Time for the clients' leases to expire, and for all that a proxy keeps to go, in milliseconds. */
const idleMs = { min: 10_000, max: 80_000 };

/** Longer than the lease under which a proxy owns keys. */
const longPauseMs = 65_000;

/** The real gRPC proxy between the members and clients that check their reads, watches, leases and elections. */
export const workload: WorkloadKind = {
  settings: (random) => ({
    members: random.pick([1, 3, 3, 3, 3]),
    thinkMsMax: 1_000,
    faultsMs: 15_000 + random.below(10_000),
    outage: 0,
    // The time goes to the proxy, and not to the members' disks.
    snapshotEntries: random.pick([100, 300]),
    walSegmentBytes: 512 * 1024,
    databaseCacheBytes: 4 * 2 ** 20,
    batchIntervalMs: 500,
    batchOperationsMax: 10_000,
    compactionBatchMax: 1_000,
    corruptCheckMs: 0,
    autoDefragRatio: 0,
    // The lease of a proxy that was killed.
    leaseTtlSecondsMax: 60,
  }),
  create: (parts) => new ProxyWorkload(parts),
};

class ProxyWorkload implements Workload {
  readonly #run: ProxyRun;
  readonly #random: SeededRandom;
  #proxies: readonly SimulatedProxy[] = [];
  #clients: readonly ProxyClient[] = [];

  constructor(parts: WorkloadParts) {
    const random = parts.cluster.random.fork('proxies');
    const leasingPrefix = random.oneIn(2) ? 'owners/' : '';
    const flags: ProxyFlags = {
      namespace: random.oneIn(2) ? 'team/' : '',
      leasingPrefix,
      ordersReads: random.oneIn(6),
    };
    this.#random = random;
    this.#run = {
      ...parts,
      flags,
      valueBytesMax: random.pick([1, 1, 8_000]),
      thinkMsMax: random.pick([50, 100, 400]),
      leaseKeys: [],
    };
  }

  start(): void {
    const [run, random] = [this.#run, this.#random];
    run.cluster.trace.tell('run', () => `proxies: ${JSON.stringify(run.flags)}`);
    const names = random.pick([['proxy1'], ['proxy1', 'proxy2']]);
    this.#proxies = names.map((name) => new SimulatedProxy(run, name, run.flags));
    const make = (
      count: number,
      name: string,
      kind: new (...args: [ProxyRun, string, SimulatedProxy]) => ProxyClient,
    ) => Array.from({ length: count }, (_, at) => new kind(run, `${name}${at + 1}`, random.pick(this.#proxies)));
    this.#clients = [
      ...make(2 + random.below(2), 'proxied', ProxyKeyClient),
      ...make(1 + random.below(3), 'watching', ProxyWatchClient),
      ...make(1 + random.below(2), 'renewing', ProxyLeaseClient),
      ...make(random.pick([0, 0, 2]), 'candidate', ProxyElectionClient),
    ];
    for (const client of this.#clients) client.start();
    this.#troubleLater(random.pick([20_000, 100_000]));
  }

  async finish(): Promise<void> {
    const { clock, violations } = this.#run.cluster;
    while (this.#proxies.some(({ isPaused }) => isPaused)) await pause(clock, 500);
    // The clients get to see what the faults have left behind.
    await pause(clock, 2_000);
    await Promise.all(this.#clients.map((client) => client.stop()));
    await Promise.all(this.#proxies.map((proxy) => proxy.stopLeasing()));
    // Idle streams of renewals are kept for a minute, which only some runs wait for.
    const isPatient = this.#random.oneIn(8);
    const leftOver = () => this.#leftOver().filter((what) => isPatient || !what.endsWith('streams of renewals'));
    await pause(clock, idleMs.min);
    for (let ms = idleMs.min; ms < idleMs.max && leftOver().length > 0; ms += 1_000) await pause(clock, 1_000);
    const left = leftOver();
    if (left.length > 0) violations.add('nothing is left after the clients', left.join(', '));
    for (const client of this.#clients) if (client instanceof ProxyLeaseClient) client.checkLeases();
    for (const proxy of this.#proxies) proxy.close();
  }

  #leftOver(): string[] {
    const { running, settings } = this.#run.cluster;
    const ofMembers = running.map(({ name, member }) => {
      const { watchers = 0, streams = 0 } = settings.watchers > 0 ? {} : (member?.state.watchHub.counts ?? {});
      return { name, held: { watchers, 'watch streams': streams } };
    });
    return [...this.#proxies, ...ofMembers].flatMap(({ name, held }) =>
      Object.entries(held).flatMap(([what, count]) => (count === 0 ? [] : `${name} has ${count} ${what}`)),
    );
  }

  #troubleLater(intervalMsMax: number): void {
    const random = this.#random;
    this.#run.cluster.clock.setTimer(random.below(intervalMsMax), () => {
      if (this.#run.network.isHealed) return;
      this.#troubleLater(intervalMsMax);
      const proxy = random.pick(this.#proxies);
      const mayLoseLease = this.#run.flags.leasingPrefix !== '' && this.#proxies.length > 1;
      if (random.oneIn(4)) proxy.restart();
      else proxy.pause(mayLoseLease && random.oneIn(6) ? longPauseMs : random.below(4_000));
    });
  }
}
