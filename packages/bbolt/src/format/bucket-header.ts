import { bucketHeaderBytes, checksumBytes } from './layout.ts';

/** The value stored for a bucket in its parent: where its tree begins, and its sequence. */
export interface BucketHeader {
  /** 0 if the root is inline. */
  readonly rootId: number;
  /** 0 if there is none. */
  readonly rootChecksum: number;
  readonly sequence: number;
}

export function decodeBucketHeader(value: Uint8Array): BucketHeader {
  const view = new DataView(value.buffer, value.byteOffset, value.length);
  const rootId = view.getUint32(0, true) + view.getUint32(4, true) * 0x1_0000_0000;
  const hasChecksum = rootId !== 0 && value.length === bucketHeaderBytes + checksumBytes;
  return {
    rootId,
    rootChecksum: hasChecksum ? view.getUint32(bucketHeaderBytes, true) : 0,
    sequence: view.getUint32(8, true) + view.getUint32(12, true) * 0x1_0000_0000,
  };
}

export function encodeBucketHeader(header: BucketHeader, target: Uint8Array): void {
  const view = new DataView(target.buffer, target.byteOffset, target.length);
  view.setBigUint64(0, BigInt(header.rootId), true);
  view.setBigUint64(8, BigInt(header.sequence), true);
  if (header.rootId !== 0) view.setUint32(bucketHeaderBytes, header.rootChecksum, true);
}
