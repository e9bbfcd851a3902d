import { DowngradeAction, RangeRequest, SortOrder, SortTarget, WatchCreateRequest } from '@quorate/protocol';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import { Client } from './client.ts';
import type { Observed } from './observed.ts';
import { RandomRequests } from './random-requests.ts';

/** How many calls a client has under way at most. Those that it makes together share entries and read indexes. */
const callsMax = 32;
const togetherMax = 16;

/** After its share of the run, a client makes calls about this often, in milliseconds. */
const calmMs = 1_000;

const writing = { put: 20, deletion: 5, txn: 12, load: 2, grant: 3, revoke: 1, renew: 3, compact: 1 };
const reading = { range: 20, readTxn: 5, rangeStream: 2, timeToLive: 2, leases: 1, watch: 1, maintain: 1 };

type Action = keyof typeof writing | keyof typeof reading | 'linearizable';

/** How often each kind of client does what. */
export const habits = {
  writer: { ...writing, range: 8, readTxn: 2 },
  reader: { ...reading, txn: 2 },
  user: { ...writing, ...reading },
  /** It never waits for a write, so it keeps reading from a leader that is cut off. */
  linearizable: { linearizable: 20, renew: 3, timeToLive: 3 },
  stalker: { linearizable: 20, renew: 20, timeToLive: 20 },
  meddler: { linearizable: 20, renew: 20, timeToLive: 20, put: 20, txn: 3, deletion: 2, grant: 3, revoke: 2 },
} satisfies Record<string, Partial<Record<Action, number>>>;

/** Makes any call that programs make, with any options. The checks of each call are all that it needs. */
export class ApiClient extends Client {
  protected readonly requests: RandomRequests;
  readonly #actions: Action[];
  #calls = 0;

  constructor(cluster: SimulatedCluster, observed: Observed, name: string, habit: keyof typeof habits) {
    super(cluster, observed, name);
    this.requests = new RandomRequests(name, this.random, cluster);
    // As with faults, each client leaves out some actions and favours others, so that they do not undo each other.
    const factors = [0, 1, 1, 1, 1, 3];
    this.#actions = Object.entries(habits[habit]).flatMap(([action, weight]) =>
      Array<Action>(weight * Math.max(Number(weight >= 20), this.requests.pick(factors))).fill(action as Action),
    );
  }

  protected async work(): Promise<void> {
    const { settings } = this.cluster;
    while (!this.isStopping || this.#calls > 0) {
      const isRush = this.observed.isRush;
      const count = isRush ? 1 + this.random.below(this.random.oneIn(3) ? 2 : togetherMax) : 1;
      await this.sleep(
        1 + this.random.below(isRush ? Math.ceil((2_000 * count) / settings.callsPerSecond) : 2 * calmMs),
      );
      if (this.random.oneIn(10)) this.changeEndpoint();
      for (let left = count; left > 0 && this.#calls < callsMax && !this.isStopping; left--) this.actAtRandom();
    }
  }

  /** Begins a call. Whatever is wrong with its outcome has been reported by the time it fails. */
  protected actAtRandom(): void {
    this.#calls++;
    this.act(this.requests.pick(this.#actions))
      .catch((error) => error instanceof TypeError && this.cluster.violations.addError('a client works', error))
      .finally(() => this.#calls--);
  }

  protected async act(action: Action): Promise<unknown> {
    const { requests, random } = this;
    switch (action) {
      case 'put':
        return this.call('Put', requests.lonePut());
      case 'deletion':
        return this.call('DeleteRange', requests.deletion());
      case 'txn':
        return this.call('Txn', requests.txn({ puts: [], deletes: [] }));
      case 'load':
        return this.call('Txn', requests.load());
      case 'compact':
        return this.#compact();
      case 'range':
        return this.call('Range', requests.range());
      case 'linearizable':
        return this.call('Range', { ...requests.range(), serializable: false, revision: 0 });
      case 'readTxn':
        return this.call('Txn', requests.txn());
      case 'rangeStream': {
        const { key, rangeEnd, revision, limit, serializable, keysOnly, countOnly } = requests.range();
        const order = { sortOrder: SortOrder.None, sortTarget: SortTarget.Key };
        return this.call(
          'RangeStream',
          RangeRequest.create({ key, rangeEnd, revision, limit, serializable, keysOnly, countOnly, ...order }),
        );
      }
      case 'watch':
        return this.call('Watch', {
          requestUnion: { case: 'createRequest', value: WatchCreateRequest.create(requests.keys()) },
        });
      case 'grant':
        return this.call('LeaseGrant', {
          id: requests.unusedLease(),
          ttl: random.below(this.cluster.settings.leaseTtlSecondsMax),
        });
      case 'revoke':
        return this.call('LeaseRevoke', { id: requests.lease() });
      case 'renew':
        return this.call('LeaseKeepAlive', { id: requests.lease() });
      case 'timeToLive':
        return this.call('LeaseTimeToLive', { id: requests.anyLease(), keys: !random.oneIn(4) });
      case 'leases':
        return this.call('LeaseLeases', {});
      case 'maintain':
        return this.#maintain();
    }
  }

  #compact(): Promise<unknown> {
    const { model, settings } = this.cluster;
    if (!this.random.oneIn(settings.compactionOdds)) return this.act('put');
    // Compacting exactly at a deletion is the most interesting case.
    const deletion = model
      .between(model.latest.index - 20, model.latest.index)
      .findLast(({ changes }) => changes?.some(({ version }) => version === 0));
    const revision = (this.random.oneIn(3) && deletion?.revision) || this.requests.revision();
    return this.call('Compact', { revision, physical: this.random.oneIn(3) });
  }

  #maintain(): Promise<unknown> {
    const draw = this.random.below(25);
    if (draw < 8) return this.call('HashKV', { revision: this.random.oneIn(2) ? 0 : this.requests.revision() });
    if (draw < 12) return this.call('Alarm', {});
    if (draw < 15) return this.call('MemberList', { linearizable: this.random.oneIn(2) });
    if (draw < 18) return this.call('Status', {});
    if (draw < 21) return this.call(this.requests.pick(['Hash', 'Defragment', 'Snapshot'] as const), {});
    const action = this.requests.pick([DowngradeAction.Validate, DowngradeAction.Enable, DowngradeAction.Cancel]);
    return this.call('Downgrade', { action, version: this.random.oneIn(4) ? '3.7' : '3.6' });
  }
}
