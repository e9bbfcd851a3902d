import type { SeededRandom, SimulatedDisk } from '@quorate/simulated-ports';

const flipsMax = 3;

/**
 * Flips bits in the log's closed segments, whose records were all synced long ago and have checksums, or in pages of
 * the database. Leaves the last segment alone, because damage there looks like a write torn by a power cut. Returns
 * false if there is nothing to flip.
 */
export function flipBits(disk: SimulatedDisk, random: SeededRandom): boolean {
  const paths = disk.paths();
  const closed = paths.filter((path) => path.endsWith('.wal')).slice(0, -1);
  const databases = paths.filter((path) => path.endsWith('/snap/db'));
  const choice = random.below(2) === 0 && databases.length > 0 ? databases : closed;
  if (choice.length === 0) return false;
  for (let flips = 1 + random.below(flipsMax); flips > 0; flips--) {
    const path = choice[random.below(choice.length)] ?? '';
    const size = disk.contents(path)?.length ?? 0;
    if (size > 0) disk.flipBit(path, random.below(size), random.below(8));
  }
  return true;
}

/** The two meta pages are left alone, because damage there looks like a commit torn by a power cut. */
const metaBytes = 2 * 4096;

/** Flips bits in the database and in one that was fetched to replace it, often enough to hit pages in use. */
export function flipDatabaseBits(disk: SimulatedDisk, random: SeededRandom): void {
  for (const path of disk.paths().filter((each) => /\/snap\/db(\.fetched)?$/.test(each))) {
    const bytes = disk.contents(path) ?? new Uint8Array(0);
    // The file grows in steps.
    const usedBytes = bytes.findLastIndex((byte) => byte !== 0) - metaBytes;
    for (let flips = 1 + random.below(8); usedBytes > 0 && flips > 0; flips--) {
      disk.flipBit(path, metaBytes + random.below(usedBytes), random.below(8));
    }
  }
}
