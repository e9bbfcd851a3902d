import type { Disk, DiskFile } from '@quorate/ports';
import { freelistFlag, initialPages, leafFlag } from '../format/layout.ts';
import { encodeMeta, type Meta } from '../format/meta.ts';
import { sealPage } from '../format/page-trailer.ts';
import { Page } from '../pages/page.ts';

/**
 * Writes the four pages of an empty database. The metas come last, and each step is durable before the next. If
 * creation is interrupted, the file therefore has no valid meta, and is recognised by its size.
 */
export async function createFile(disk: Disk, file: DiskFile, pageSize: number): Promise<Meta> {
  const pages = new Uint8Array(pageSize * 2);
  const view = new DataView(pages.buffer);
  view.setUint32(0, 2, true);
  view.setUint16(8, freelistFlag, true);
  sealPage(pages.subarray(0, pageSize));
  const root = emptyRoot(pageSize);
  pages.set(root.bytes, pageSize);
  await file.truncate(pageSize * initialPages);
  await file.write(pages, pageSize * 2);
  await file.sync();
  const metas = new Uint8Array(pageSize * 2);
  const meta = firstMeta(pageSize, root);
  encodeMeta({ ...meta, transactionId: 0 }, 0, metas);
  encodeMeta(meta, 1, metas.subarray(pageSize));
  await file.write(metas, 0);
  await file.sync();
  await disk.syncDirectory(directoryOf(file.path));
  return meta;
}

/** The root page of an empty database. */
export function emptyRoot(pageSize: number): Page {
  const bytes = new Uint8Array(pageSize);
  bytes[8] = leafFlag;
  const root = new Page(bytes, 1, 1);
  root.place(3);
  return root;
}

export function firstMeta(pageSize: number, root: Page): Meta {
  const rootChecksum = root.checksumForParent();
  return {
    pageSize,
    root: root.id,
    rootChecksum,
    rootSequence: 0,
    freelist: 2,
    highWater: initialPages,
    transactionId: 1,
  };
}

export function directoryOf(path: string): string {
  const slash = path.lastIndexOf('/');
  return slash < 0 ? '.' : slash === 0 ? '/' : path.slice(0, slash);
}
