import type { SeededRandom, SimulatedDisk } from '@quorate/ports/simulated';

/** What a disk can do to data that it has called durable. */
export const blockDamages = ['flipped bit', 'zeroed block', 'lost write', 'misdirected write'] as const;

export type BlockDamage = (typeof blockDamages)[number];

/**
 * Damages one block within the first `bytes` of a file, and returns its position. `older` is what the file held before,
 * for a lost write. Undefined if no block could be changed in that way.
 */
export function damageBlock(
  disk: SimulatedDisk,
  { path, bytes, older }: { readonly path: string; readonly bytes: number; readonly older?: Uint8Array | undefined },
  damage: BlockDamage,
  random: SeededRandom,
): number | undefined {
  const content = contentsOf(disk, path).subarray(0, bytes);
  const size = random.oneIn(2) ? 512 : 4096;
  const blocks = Math.ceil(content.length / size);
  const first = random.below(Math.max(1, blocks));
  for (let tried = 0; tried < blocks; tried++) {
    const at = ((first + tried) % blocks) * size;
    const block = content.subarray(at, at + size);
    const wrong = new Uint8Array(block.length);
    if (damage === 'flipped bit') {
      const within = random.below(block.length);
      wrong.set(block);
      wrong[within] = (block[within] ?? 0) ^ (1 << random.below(8));
    } else if (damage !== 'zeroed block') {
      const from = damage === 'lost write' ? at : random.below(blocks) * size;
      wrong.set((damage === 'lost write' ? older : content)?.subarray(from, from + block.length) ?? []);
    }
    if (Buffer.compare(block, wrong) === 0) continue;
    disk.overwrite(path, at, wrong);
    return at;
  }
  return undefined;
}

/** Empty if the file or its directory is missing. */
export function contentsOf(disk: SimulatedDisk, path: string): Uint8Array {
  return (disk.paths().includes(path) && disk.contents(path)) || new Uint8Array(0);
}

/** The length of a file without the zeros with which it was allocated. */
export function usedBytes(disk: SimulatedDisk, path: string): number {
  return contentsOf(disk, path).findLastIndex((byte) => byte !== 0) + 1;
}

/** Puts an older copy of a file or directory in its place. Without one, it is gone. */
export function rollBack(disk: SimulatedDisk, older: SimulatedDisk | undefined, root: string): void {
  // An operation on a simulated disk takes effect when it is called.
  disk.removeTree(root).catch(() => {});
  for (const path of older?.paths() ?? []) {
    if (path === root || path.startsWith(`${root}/`)) disk.place(path, older?.contents(path) ?? new Uint8Array(0));
  }
  disk.settle();
}

/**
 * Lets a sync of a file fail, and kills the process. What was unsynced stays readable, but no later sync stores it.
 * Returns false if the file is gone.
 */
export async function failSync(disk: SimulatedDisk, openedAs: string): Promise<boolean> {
  const paths = disk.paths();
  // The newest segment and the database may have been renamed since they were opened.
  const suffix = openedAs.includes('/wal') ? '.wal' : '/db';
  const path = paths.includes(openedAs) ? openedAs : paths.findLast((each) => each.endsWith(suffix));
  if (path === undefined) return false;
  const file = await disk.open(path, 'read-write');
  disk.faults = () => ({ kind: 'fail', code: 'io' });
  await file.sync().catch(() => {});
  disk.kill();
  return true;
}
