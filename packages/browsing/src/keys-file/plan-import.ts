import {
  isAsWritten,
  type KeyStore,
  type LeaseSource,
  leaseToAttach,
  livingLeases,
  readKeys,
} from '@quorate/protocol/writing';

/** A key to import, copy or restore. */
export interface WantedKey {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** The lease that the key had; 0 for none. If that is unknown, a key that exists keeps its own. */
  readonly lease?: bigint | undefined;
}

/** How an entry compares with the key in the cluster. */
export interface Comparison {
  /** 0 if the key does not exist. */
  readonly modRevision: number;
  /** The lease to write the key with, as in a `PlannedWrite`. */
  readonly lease: bigint | undefined;
  /** Whether the key has this value and this lease already. */
  readonly isSame: boolean;
  /** Whether the key must not be written, because its lease has ended. */
  readonly isLeftOut: boolean;
}

/** Leases that are asked for at once. */
const leasesAtOnceMax = 64;

/**
 * Compares entries with the keys in the cluster, and decides their leases with `leaseToAttach`. Write those that are
 * neither the same nor left out.
 *
 * @param withoutLeases whether keys whose lease has ended are written as permanent keys
 */
export async function planImport(
  store: Pick<KeyStore, 'read'> & LeaseSource,
  entries: readonly WantedKey[],
  withoutLeases = false,
): Promise<readonly (WantedKey & Comparison)[]> {
  const isAlive = livingLeases(store);
  const leases = [...new Set(entries.map(({ lease = 0n }) => lease))];
  for (let at = 0; at < leases.length; at += leasesAtOnceMax) {
    await Promise.all(leases.slice(at, at + leasesAtOnceMax).map(isAlive));
  }
  const plan: (WantedKey & Comparison)[] = [];
  // Only a few values of the cluster are held at a time.
  for await (const [{ key, value, lease: had }, stored] of readKeys(store, entries)) {
    const chosen = had === undefined ? undefined : leaseToAttach(had, await isAlive(had), withoutLeases);
    const isLeftOut = chosen === 'ended';
    const write = { key, value, lease: isLeftOut ? had : chosen, modRevision: stored?.modRevision ?? 0 };
    plan.push({ ...write, isLeftOut, isSame: !isLeftOut && isAsWritten(stored, write) });
  }
  return plan;
}
