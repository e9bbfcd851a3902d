import { type Disk, mark } from '@quorate/ports';
import type { LogEnd } from './replay/segment-replay.ts';

/** A torn write that was cut off. It had not been acknowledged, unless the disk damaged the last write afterwards. */
export interface WalRepair {
  /** The segment that was cut. */
  readonly path: string;
  /** Its length after the cut, in bytes. */
  readonly offset: number;
  /** A copy of the segment before the cut. */
  readonly brokenPath: string;
}

/** Bytes copied per read and write. */
const chunkBytes = 1024 * 1024;

/** Copies a segment that ends in a torn write to `<segment>.broken` before it is cut, as etcd does. */
export async function keepBroken(disk: Disk, { segment, offset }: LogEnd): Promise<WalRepair> {
  mark('a torn write is cut off');
  const brokenPath = `${segment.path}.broken`;
  const source = await disk.open(segment.path, 'read');
  try {
    const copy = await disk.open(brokenPath, 'create');
    try {
      await copy.truncate(0);
      const chunk = new Uint8Array(chunkBytes);
      for (let at = 0; ;) {
        const count = await source.read(chunk, at);
        if (count === 0) break;
        await copy.write(chunk.subarray(0, count), at);
        at += count;
      }
      await copy.sync();
    } finally {
      await copy.close();
    }
  } finally {
    await source.close();
  }
  return { path: segment.path, offset, brokenPath };
}
