import { knob } from '@quorate/ports';
import type { ActivityCaller, ActivityRevokeRequest } from '@quorate/protocol';
import type { Computation } from '@quorate/scheduler';
import { clientOf } from './client-table.ts';

/** Leases whose clients are remembered, in about 20 MB. Further ones are anonymous until some have ended. */
const leasesMax = 200_000;

/** Leases that are looked up in about a millisecond. */
const holdersPerSlice = knob('holdersPerSlice', 5_000, 1);

/** A client needs a moment to attach a key to its new lease, in milliseconds. */
const revokedAgeMsMin = 1_000;

/** How many keys a lease has; `undefined` if it has ended. */
export type LeaseKeyCount = (id: bigint) => number | undefined;

/** Who was granted the leases that exist. etcd's log does not say, so each member knows only of its own clients. */
export class LeaseHolders {
  readonly #grants = new Map<bigint, { readonly caller: ActivityCaller; readonly atMs: number }>();
  readonly #keyCount: LeaseKeyCount;
  #unchecked = this.#grants.keys();

  constructor(keyCount: LeaseKeyCount) {
    this.#keyCount = keyCount;
  }

  add(id: bigint, caller: ActivityCaller, atMs: number): void {
    this.forgetEnded(2);
    if (this.#grants.size < leasesMax) this.#grants.set(id, { caller, atMs });
  }

  /** Checks the next few leases, in rotation. */
  forgetEnded(count: number = holdersPerSlice.max): void {
    for (let checked = 0; checked < count; checked++) {
      const { value: id } = this.#unchecked.next();
      if (id === undefined) {
        this.#unchecked = this.#grants.keys();
        return;
      }
      if (this.hasEnded(id)) this.#grants.delete(id);
    }
  }

  hasEnded(id: bigint): boolean {
    return this.#keyCount(id) === undefined;
  }

  isEmpty(id: bigint): boolean {
    return this.#keyCount(id) === 0;
  }

  /** Visits the leases that exist. */
  *each(visit: (caller: ActivityCaller, isEmpty: boolean, id: bigint, atMs: number) => void): Computation<void> {
    let handled = 0;
    for (const [id, { caller, atMs }] of this.#grants) {
      const keys = this.#keyCount(id);
      if (keys !== undefined) visit(caller, keys === 0, id, atMs);
      if (++handled % holdersPerSlice.max === 0) yield;
    }
  }

  /** The leases without keys that a request chooses. */
  *chosenBy({ client, caller: wanted }: ActivityRevokeRequest, nowMs: number): Computation<bigint[]> {
    const ids: bigint[] = [];
    yield* this.each((caller, isEmpty, id, atMs) => {
      if (!isEmpty || nowMs - atMs < revokedAgeMsMin) return;
      const { user, commonName, address } = caller;
      const addresses = [address, clientOf(caller).caller.address];
      const isNamed = client === '' ? wanted !== undefined : [...addresses, user, commonName].includes(client);
      const isWanted =
        !wanted || (wanted.user === user && wanted.commonName === commonName && addresses.includes(wanted.address));
      if (isNamed && isWanted) ids.push(id);
    });
    return ids;
  }
}
