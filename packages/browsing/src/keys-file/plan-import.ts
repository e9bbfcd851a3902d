import { hasValue, type KeyStore, readKeys, type StoredKey } from '@quorate/protocol/internal/writing';

interface Entry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly hadLease?: boolean;
}

/** How an entry compares with the key in the cluster. */
export interface Comparison {
  /** 0 if the key does not exist. */
  readonly modRevision: number;
  readonly isSame: boolean;
  /** Whether the key had a lease where it was exported. */
  readonly hadLease: boolean;
  /** Whether it has one in the cluster, which a write leaves as it is. */
  readonly hasLease: boolean;
}

/** Compares entries with the keys in the cluster. A lease is `undefined` or 0 if there is none. */
export async function planImport(
  store: Pick<KeyStore<StoredKey & { readonly lease: bigint | string | undefined }>, 'read'>,
  entries: readonly Entry[],
): Promise<readonly (Entry & Comparison)[]> {
  const plan: (Entry & Comparison)[] = [];
  // Only a few values of the cluster are held at a time.
  for await (const [{ key, value, hadLease = false }, stored] of readKeys(store, entries)) {
    const modRevision = stored?.modRevision ?? 0;
    plan.push({ key, value, hadLease, modRevision, isSame: hasValue(stored, value), hasLease: Boolean(stored?.lease) });
  }
  return plan;
}

/** Says which keys will expire although the file does not say so, and the reverse. */
export function leaseWarnings(
  plan: readonly Pick<Comparison, 'hadLease' | 'hasLease' | 'isSame'>[],
  verb = 'imported',
): readonly string[] {
  const dropped = plan.filter(({ hadLease, hasLease }) => hadLease && !hasLease).length;
  const kept = plan.filter(({ hasLease, isSame }) => hasLease && !isSame).length;
  const keys = dropped === 1 ? 'a key' : `${dropped} keys`;
  const keep = kept === 1 ? 'A key keeps the lease that it has' : `${kept} keys keep the leases that they have`;
  return [
    ...(dropped > 0 ? [`Leases are not ${verb}: ${keys} that had one will not expire.`] : []),
    ...(kept > 0 ? [`${keep} in the cluster, and will expire.`] : []),
  ];
}
