import { pause } from '@quorate/ports';
import { DeleteRangeRequest, Event, EventType, KeyValue, PutRequest, TxnRequest } from '@quorate/protocol';
import { type HeardEvent, WatchCheck } from '../checks/watch-check.ts';
import { administer } from '../clients/exchange.ts';
import { keysOf, latin1 } from '../clients/random-requests.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { SimulatedMember } from '../cluster/simulated-member.ts';
import type { MethodName, RequestOf } from '../model/api.ts';
import { textOf } from '../model/key-model.ts';
import type { Settings } from '../run/settings.ts';

const keyCount = 2_400;
const keysPerTxn = 120;
/** A prime, by which the order of the keys differs from that of their pages. */
const stride = 787;
const value = Buffer.alloc(500, '.');
const [start, end] = ['large/', 'large0'];

const readMs = 5;
/** A member may stand still for this many milliseconds. Reading all previous values at once takes seconds. */
const blockedMsMax = 200;

/** The keys take three times the cache, and nothing else changes the leader or refuses a request. */
export const settingsOfLargeRemoval: Partial<Settings> = {
  databaseCacheBytes: 512 * 1024,
  // As in production, the pages of a compaction's step fit into the cache.
  compactionBatchMax: 200,
  batchIntervalMs: 500,
  priorities: 0,
  users: 0,
};

/**
 * Removes many scattered keys in one revision, as when a lease of Kubernetes' Events expires. Every member has a cold
 * cache, slow reads, and a watcher that wants previous values. Then a second one catches up during a compaction.
 */
export class LargeRemoval {
  readonly #cluster: SimulatedCluster;
  readonly #leaseId: bigint;

  constructor(cluster: SimulatedCluster, leaseId: bigint) {
    this.#cluster = cluster;
    this.#leaseId = leaseId;
  }

  async fill(): Promise<void> {
    await this.#call('LeaseGrant', { ttl: 600, id: this.#leaseId });
    for (let first = 0; first < keyCount; first += keysPerTxn) {
      const success = Array.from({ length: keysPerTxn }, (_, at) => {
        const key = latin1(`${start}${((first + at) * stride) % keyCount}`);
        return {
          request: { case: 'requestPut' as const, value: PutRequest.create({ key, value, lease: this.#leaseId }) },
        };
      });
      await this.#call('Txn', TxnRequest.create({ success }));
    }
  }

  async run(how: 'revocation' | 'deletion'): Promise<void> {
    const { clock, history, running, violations } = this.#cluster;
    const first = history.lastRevision + 1;
    const live = running.map((machine) => this.#watch(machine, first));
    await pause(clock, 100);
    for (const { trouble, disk, life } of running) {
      [trouble.readMs, disk.hasSlowReads] = [readMs, true];
      life?.clock.takeLongestBlockMs();
    }
    if (how === 'revocation') await this.#call('LeaseRevoke', { id: this.#leaseId });
    else await this.#call('DeleteRange', DeleteRangeRequest.create({ ...keysOf(start, end), prevKv: true }));
    for (const finish of live) await finish();
    const catchingUp = running.map((machine) => this.#watch(machine, first));
    await this.#call('Put', PutRequest.create({ key: latin1('large'), value }));
    await this.#call('Compact', { revision: history.lastRevision, physical: false });
    for (const finish of catchingUp) await finish();
    for (const { trouble, disk, life, name } of running) {
      [trouble.readMs, disk.hasSlowReads] = [0, false];
      const blockedMs = life?.clock.takeLongestBlockMs() ?? 0;
      if (blockedMs > blockedMsMax)
        violations.add('a member does not stand still while it reads', `${name} did so for ${blockedMs} ms`);
    }
  }

  /** Returns a function that ends the watch once it has heard everything. */
  #watch({ life, name }: SimulatedMember, startRevision: number): () => Promise<void> {
    const { clock, history, violations } = this.#cluster;
    const check = new WatchCheck(this.#cluster, `the drill at ${name}`, {
      start,
      end,
      withPrevious: true,
      without: 'nothing',
    });
    check.startsAnew(startRevision - 1);
    let isCancelled = false;
    const source = life?.member?.state.watchHub.open({
      events(_id, revision, events) {
        violations.guard(() => check.heard(revision, events.map(heardEvent)));
        return true;
      },
      compacted(_id, revision) {
        violations.guard(() => check.compacted(revision));
        isCancelled = true;
      },
      failed: (_id, error) => violations.addError('watch: reliable', error),
    });
    const options = { watchId: 0n, startRevision, withoutPuts: false, withoutDeletes: false, prevKv: true };
    life?.clock.run(() => source?.add({ ...keysOf(start, end), ...options }));
    return async () => {
      const revision = history.lastRevision;
      while (!isCancelled && !check.hasHeard(revision) && !violations.first) await pause(clock, 100);
      source?.close();
    };
  }

  /** Other clients may have filled the database, revoked the lease or compacted, and a request may time out. */
  async #call<Name extends MethodName>(name: Name, request: RequestOf<Name>): Promise<void> {
    await this.#cluster.leader?.call((member) => administer(this.#cluster, member, name, request)).catch(() => {});
  }
}

function heardEvent(encoded: Uint8Array): HeardEvent {
  const { type, kv = KeyValue.create(), prevKv } = Event.decode(encoded);
  const previous = prevKv && { value: textOf(prevKv.value), modRevision: prevKv.modRevision };
  const isDelete = type === EventType.Delete;
  return { key: textOf(kv.key), value: textOf(kv.value), isDelete, revision: kv.modRevision, previous };
}
