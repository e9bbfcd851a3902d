import { ownedTotals, pause } from '@quorate/ports';
import { PutRequest, WatchCreateRequest, WatchRequest } from '@quorate/protocol';
import type { Workload, WorkloadKind } from '../bridge/workload.ts';
import { Violation } from '../checks/violation.ts';
import { administer } from '../clients/exchange.ts';
import { keysOf, latin1 } from '../clients/random-requests.ts';
import { SimulatedCall } from '../cluster/simulated-call.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import { api } from '../model/api.ts';

const keyCount = 6;
const valueBytes = 12_000;
/** Enough to fill the caches, and to compact the log several times. */
const updatesPerRound = 200;
/**
 * How much may stay unfreed for each byte of a value. Pages that were read, such as the last leaf at each commit, leave
 * about half of this. An owner that frees nothing in a single member adds 1.
 */
const leftPerByteMax = 1;
/** A leak shows in all of them. A comparison of the members reads pages once, which shows in up to two. */
const countedRounds = 3;

/**
 * Updates of the size of pods, under watchers of previous values. Faults meet them, and the healed cluster must then
 * free what it allocates for them, without a restart.
 */
export const workload: WorkloadKind = {
  settings: () => ({
    members: 3,
    busy: 1,
    faultsMs: 6_000,
    outage: 0,
    // Small caches and a short log, which one round fills.
    databaseCacheBytes: 512 * 1024,
    snapshotEntries: 49,
    catchUpEntries: 5,
    walSegmentBytes: 2 * 2 ** 20,
    quotaBytes: 2 ** 30,
    memoryBytes: 2 ** 30,
    // Blocks, commits and chunks have their sizes of production.
    knobPercent: 0,
    batchIntervalMs: 100,
    batchOperationsMax: 10_000,
    // These read pages or hold events, which are then left to the collector.
    stalkers: 0,
    corruptCheckMs: 0,
    autoDefragRatio: 0,
    retentionMs: 0,
    retentionRevisions: 0,
  }),
  create: ({ cluster }) => new LargeUpdates(cluster),
};

class LargeUpdates implements Workload {
  readonly #cluster: SimulatedCluster;
  #updates = 0;
  #isStopping = false;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  start(): void {
    void this.#updateNowAndThen();
  }

  async finish(): Promise<void> {
    this.#isStopping = true;
    const watches = this.#watchEverywhere();
    await this.#round();
    let [before, leftPerByte] = [await this.#round(), Number.POSITIVE_INFINITY];
    for (let round = 0; round < countedRounds && leftPerByte > leftPerByteMax; round++) {
      const after = await this.#round();
      [before, leftPerByte] = [after, (after - before) / (updatesPerRound * valueBytes)];
    }
    for (const cancel of watches) cancel();
    const detail = `${leftPerByte.toFixed(2)} bytes are left for each byte of a value`;
    this.#cluster.trace.tell('run', () => detail);
    if (leftPerByte > leftPerByteMax) throw new Violation('memory is freed', detail);
  }

  async #updateNowAndThen(): Promise<void> {
    while (!this.#isStopping) {
      void this.#update();
      await pause(this.#cluster.clock, 100);
    }
  }

  /** Resolves with the mean of the unfreed bytes, which rise and fall with the log. */
  async #round(): Promise<number> {
    let [count, sum] = [0, 0];
    const write = async () => {
      while (count < updatesPerRound) {
        if (await this.#update()) [count, sum] = [count + 1, sum + ownedTotals.ownedBytes - ownedTotals.freedBytes];
        else await pause(this.#cluster.clock, 100);
      }
    };
    await Promise.all(Array.from({ length: keyCount }, write));
    return sum / count;
  }

  /** The members take turns, so that the leader receives entries too. Resolves with whether it has succeeded. */
  async #update(): Promise<boolean> {
    const cluster = this.#cluster;
    const number = this.#updates++;
    const key = latin1(`pods/${number % keyCount}`);
    const put = PutRequest.create({ key, value: Buffer.alloc(valueBytes, `${number};`) });
    const { running } = cluster;
    const call = running[number % running.length]?.call((member) => administer(cluster, member, 'Put', put));
    return (await call?.catch(() => undefined)) !== undefined;
  }

  /** Returns the functions that end the watches. */
  #watchEverywhere(): (() => void)[] {
    const value = WatchCreateRequest.create({ ...keysOf('pods/', 'pods0'), prevKv: true });
    const request = WatchRequest.encode({ requestUnion: { case: 'createRequest', value } });
    const options = { credentials: {}, random: this.#cluster.clientRandom, pauseOdds: 0 };
    return this.#cluster.running.flatMap(({ life }) => {
      if (!life) return [];
      const call = new SimulatedCall(life, api.Watch, options, { message() {}, ended() {} });
      life.clock.run(() => call.send(request));
      return () => life.clock.run(() => call.cancel());
    });
  }
}
