import { branchFlag, leafFlag } from '../format/layout.ts';
import { hasTrailer, trailerBytes } from '../format/page-trailer.ts';
import { Page } from '../pages/page.ts';

/** Changes a file that we wrote to one without any checksums, like bbolt's. */
export function dropChecksums(file: Uint8Array, pageSize: number): void {
  for (const meta of [0, pageSize]) file.fill(0, meta + 80, meta + 88);
  const view = new DataView(file.buffer, file.byteOffset);
  for (let id = 2; id < file.length / pageSize; id++) {
    const at = id * pageSize;
    if (view.getUint32(at, true) !== id || ![branchFlag, leafFlag].includes(view.getUint16(at + 8, true))) continue;
    const span = view.getUint32(at + 12, true) + 1;
    const page = new Page(new Uint8Array(file.subarray(at, at + span * pageSize)), span, 0);
    // The end of a free page may have been reused.
    if (!hasTrailer(page.words)) continue;
    const end = at + page.bytes.length;
    file.fill(0, end - trailerBytes - (page.isLeaf ? 0 : 4 * page.count), end);
    for (let index = 0; index < page.count; index++) {
      const hasChecksum = page.isBucket(index) && page.value(index).length === 20;
      if (hasChecksum) file.fill(0, at + page.valueEnd(index) - 4, at + page.valueEnd(index));
    }
  }
}
