import { assert } from '@quorate/ports';
import {
  Permission,
  PutRequest,
  type RequestOp,
  services,
  WatchCreateRequest,
  type WatchResponse,
} from '@quorate/protocol';
import { keysOf, latin1 } from '../clients/random-requests.ts';
import { MeasuredMember, type OpenCall } from './measured-member.ts';

const kv = services['etcdserverpb.KV'];
const leases = services['etcdserverpb.Lease'];
const auth = services['etcdserverpb.Auth'];

/** The keys of the data, all of which have this lease and this value. */
export const data: ReturnType<typeof keysOf> = keysOf('data/', 'data0');
export const dataLease = 1n;
export const value: Uint8Array = Buffer.alloc(100, '.');

/** A prime, by which the order of the keys differs from that of their pages. */
const stride = 787;
const keysPerTxn = 100;

export function putOf(init: Partial<PutRequest>): RequestOp {
  return { request: { case: 'requestPut', value: PutRequest.create(init) } };
}

/** A member with `size` scattered keys, and the user `app`, who may use all keys but is no administrator. */
export class Workbench extends MeasuredMember {
  readonly size: number;
  /** Work that a case does before `measured`, or after it, does not count. */
  measured: (action: () => Promise<unknown>) => Promise<void> = async (action) => void (await action());
  readonly #watches: OpenCall<WatchResponse>[] = [];

  constructor(size: number) {
    super();
    this.size = size;
  }

  get revision(): number {
    return this.member.state.store.revision;
  }

  async setUp(): Promise<void> {
    await this.start();
    for (const name of ['root', 'app']) {
      await this.call(auth.UserAdd, { name, password: name });
      await this.call(auth.RoleAdd, { name });
      await this.call(auth.UserGrantRole, { user: name, role: name });
    }
    await this.call(auth.RoleGrantPermission, {
      name: 'app',
      perm: Permission.create({ ...keysOf('\0', '\0'), permType: 2 }),
    });
    await this.call(auth.AuthEnable);
  }

  /** Writes the data, unless it is complete. */
  async ensureData(): Promise<void> {
    const { lessor } = this.member.state;
    if (lessor.keyCount(dataLease) === this.size) return;
    if (!lessor.has(dataLease)) await this.call(leases.LeaseGrant, { id: dataLease, ttl: 1_000_000 });
    await this.writeData(dataLease);
  }

  async writeData(lease: bigint): Promise<void> {
    for (let first = 0; first < this.size; first += keysPerTxn) {
      const keyAt = (at: number) => latin1(`data/${((first + at) * stride) % this.size}`);
      const success = Array.from({ length: keysPerTxn }, (_, at) => putOf({ key: keyAt(at), value, lease }));
      await this.call(kv.Txn, { success });
    }
    await this.settle(this.member.state.flush());
  }

  /** Watches the data with previous values, until `endWatches`. The function resolves after so many events. */
  watch(more: Partial<WatchCreateRequest> = {}): (events?: number) => Promise<void> {
    const request = WatchCreateRequest.create({ ...data, prevKv: true, ...more });
    const call = this.open(services['etcdserverpb.Watch'].Watch, {
      requestUnion: { case: 'createRequest', value: request },
    });
    this.#watches.push(call);
    return async (count = this.size) => {
      const heard = () => call.responses.flatMap(({ events }) => events);
      await this.until(() => call.isEnded || heard().length >= count);
      assert(heard().length === count, `a watcher hears ${count} events, not ${heard().length}`);
      assert(
        heard().every(({ prevKv }) => prevKv !== undefined),
        'each event has its previous value',
      );
    };
  }

  async untilWatching(): Promise<void> {
    await this.until(() => this.#watches.every(({ responses }) => responses.length > 0));
  }

  endWatches(): void {
    for (const call of this.#watches.splice(0)) call.cancel();
  }

  /** Measures an action that changes every key of the data, until a watcher has heard of it. */
  async measuredUnderWatcher(action: () => Promise<unknown>): Promise<void> {
    const hear = this.watch();
    await this.untilWatching();
    await this.measured(() => action().then(() => hear()));
  }
}
