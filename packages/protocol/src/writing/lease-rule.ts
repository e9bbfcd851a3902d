/**
 * The lease with which a key is recovered, imported, restored or copied. It keeps the lease that it had, if that is
 * alive. Otherwise it is left out, because a lock or a registration without its lease would remain for ever.
 *
 * @param had the lease that the key had; 0 for none
 * @param withoutLeases whether the user has asked for a permanent key in place of one whose lease has ended
 * @returns 0 for a permanent key, and `'ended'` if the key must be left out
 */
export function leaseToAttach(had: bigint, isAlive: boolean, withoutLeases: boolean): bigint | 'ended' {
  if (had === 0n || isAlive) return had;
  return withoutLeases ? 0n : 'ended';
}

/** A cluster that is asked for single leases, because only a user who may read the keys of all leases may list them. */
export interface LeaseSource {
  /** Whether the lease exists. */
  hasLease(id: bigint): Promise<boolean>;
}

/** Returns a function that tells whether a lease is alive. It asks the cluster once for each, and never for 0. */
export function livingLeases(cluster: LeaseSource): (id: bigint) => Promise<boolean> {
  const asked = new Map([[0n, Promise.resolve(false)]]);
  return (id) => {
    const isAlive = asked.get(id) ?? cluster.hasLease(id);
    asked.set(id, isAlive);
    return isAlive;
  };
}
