import type { Disk } from '@quorate/ports';
import { hasWal, readWal, type SnapshotPosition, validSnapshotRecords, WalError, type WalListing } from '../index.ts';

/** What `Wal.open` would find. */
type WalInspection =
  /** `torn`: opening drops the remains of the last write, which may have been acknowledged if the disk damaged it. */
  | ({ readonly condition: 'whole' | 'torn'; readonly from: SnapshotPosition } & WalListing)
  | { readonly condition: 'damaged'; readonly error: WalError }
  | { readonly condition: 'missing' };

/**
 * Checks the whole log and reads it from its newest valid snapshot on, without locking or changing anything. Rejects
 * only with the disk's own errors.
 */
export async function inspectWal(disk: Disk, directory: string): Promise<WalInspection> {
  if (!(await hasWal(disk, directory))) return { condition: 'missing' };
  try {
    let from = { index: 0, term: 0 };
    for (const { index, term } of await validSnapshotRecords(disk, directory)) {
      if (index >= from.index) from = { index, term };
    }
    const listing = await readWal({ disk, directory, from });
    return { condition: listing.end.torn ? 'torn' : 'whole', from, ...listing };
  } catch (error) {
    if (error instanceof WalError) return { condition: 'damaged', error };
    throw error;
  }
}
