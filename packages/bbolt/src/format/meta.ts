import zlib from 'node:zlib';
import { freelistNotSynced, metaFlag, pageHeaderBytes, pageSizeMax, pageSizeMin } from './layout.ts';

const magic = 0xed0cdaed;
const version = 2;
const checksumAt = pageHeaderBytes + 56;
const rootChecksumAt = checksumAt + 8;
/** Number of bytes used in a meta page. */
export const metaBytes = rootChecksumAt + 8;

/** The state of the database after a commit: where its tree begins and how many pages it has. */
export interface Meta {
  readonly pageSize: number;
  /** Root page of the bucket of buckets. */
  readonly root: number;
  /** Checksum of that page; 0 unless every page in use has one. */
  readonly rootChecksum: number;
  /** Sequence of the bucket of buckets. It is unused, but preserved. */
  readonly rootSequence: number;
  /** First page of the free list; undefined if the file contains none. */
  readonly freelist: number | undefined;
  /** One more than the highest page id in use. */
  readonly highWater: number;
  readonly transactionId: number;
}

/** Encodes a meta into the first bytes of `target`, as page 0 or 1. */
export function encodeMeta(meta: Meta, pageId: number, target: Uint8Array): void {
  const view = new DataView(target.buffer, target.byteOffset, metaBytes);
  view.setBigUint64(0, BigInt(pageId), true);
  view.setUint16(8, metaFlag, true);
  view.setUint32(16, magic, true);
  view.setUint32(20, version, true);
  view.setUint32(24, meta.pageSize, true);
  view.setUint32(28, 0, true);
  view.setBigUint64(32, BigInt(meta.root), true);
  view.setBigUint64(40, BigInt(meta.rootSequence), true);
  view.setBigUint64(48, meta.freelist === undefined ? freelistNotSynced : BigInt(meta.freelist), true);
  view.setBigUint64(56, BigInt(meta.highWater), true);
  view.setBigUint64(64, BigInt(meta.transactionId), true);
  view.setBigUint64(checksumAt, fnv1a64(target.subarray(pageHeaderBytes, checksumAt)), true);
  view.setUint32(rootChecksumAt, meta.rootChecksum, true);
  view.setUint32(rootChecksumAt + 4, meta.rootChecksum ? sealOf(target) : 0, true);
}

/** Ties the root's checksum to its commit. */
function sealOf(meta: Uint8Array): number {
  const commit = zlib.crc32(meta.subarray(64, 72), zlib.crc32(meta.subarray(32, 40)));
  return zlib.crc32(meta.subarray(rootChecksumAt, rootChecksumAt + 4), commit);
}

/** Reads a meta page. If it is not valid, returns a description of the problem. */
export function decodeMeta(source: Uint8Array): Meta | string {
  if (source.length < metaBytes) {
    return 'the file ends before it';
  }
  const view = new DataView(source.buffer, source.byteOffset, metaBytes);
  if (view.getUint32(16, true) !== magic) {
    return 'the magic number is missing';
  }
  if (view.getUint32(20, true) !== version) {
    return `its version is ${view.getUint32(20, true)}, not ${version}`;
  }
  if (view.getBigUint64(checksumAt, true) !== fnv1a64(source.subarray(pageHeaderBytes, checksumAt))) {
    return 'its checksum is wrong';
  }
  if (view.getBigUint64(rootChecksumAt, true) !== 0n && view.getUint32(rootChecksumAt + 4, true) !== sealOf(source)) {
    return 'the checksum that it has for the root page is damaged';
  }
  const pageSize = view.getUint32(24, true);
  const freelist = view.getBigUint64(48, true);
  const meta: Meta = {
    pageSize,
    root: Number(view.getBigUint64(32, true)),
    rootChecksum: view.getUint32(rootChecksumAt, true),
    rootSequence: Number(view.getBigUint64(40, true)),
    freelist: freelist === freelistNotSynced ? undefined : Number(freelist),
    highWater: Number(view.getBigUint64(56, true)),
    transactionId: Number(view.getBigUint64(64, true)),
  };
  if (pageSize < pageSizeMin || pageSize > pageSizeMax || (pageSize & (pageSize - 1)) !== 0) {
    return `its page size of ${pageSize} is not supported`;
  }
  if (meta.root < 2 || meta.root >= meta.highWater || (meta.freelist ?? 2) < 2) {
    return `its root page ${meta.root} is outside of the ${meta.highWater} pages`;
  }
  return meta;
}

/**
 * The checksum of a meta page: 64-bit FNV-1a. The state is held in two 32-bit halves; the prime is 2^40 + 0x1b3, so
 * products fit into doubles.
 */
export function fnv1a64(bytes: Uint8Array): bigint {
  let low = 0x84222325;
  let high = 0xcbf29ce4;
  for (const byte of bytes) {
    low = (low ^ byte) >>> 0;
    const product = low * 0x1b3;
    const carry = Math.floor(product / 0x1_0000_0000);
    high = (Math.imul(high, 0x1b3) + carry + (low << 8)) >>> 0;
    low = product >>> 0;
  }
  return (BigInt(high) << 32n) | BigInt(low);
}
