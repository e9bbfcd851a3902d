import { createHash } from 'node:crypto';
import { SnapshotResponse } from '@quorate/protocol';
import type { StreamCall } from '../../rpc/call.ts';
import { RpcError } from '../../status/rpc-error.ts';
import { StatusCode } from '../../status/status-code.ts';
import type { DatabaseCopy } from '../backend.ts';

/** Bytes per message, as in etcd. */
const blobBytes = 32 * 1024;

/** Sends a database file in blobs, followed by its SHA-256 as the last blob. */
export async function streamSnapshot(copy: DatabaseCopy, call: StreamCall): Promise<void> {
  const hash = createHash('sha256');
  const version = copy.storageVersion;
  let sent = 0;
  for await (const blob of blobsOf(copy.chunks)) {
    if (call.ended) return;
    hash.update(blob);
    sent += blob.length;
    if (sent > copy.sizeBytes) break;
    const message = { header: undefined, remainingBytes: copy.sizeBytes - sent, blob, version };
    if (!call.write(SnapshotResponse.encode(message))) await call.drained();
  }
  if (call.ended) return;
  if (sent !== copy.sizeBytes) {
    throw new RpcError(
      StatusCode.Internal,
      `the snapshot has ${sent} bytes instead of ${copy.sizeBytes}; take the snapshot again`,
    );
  }
  call.write(SnapshotResponse.encode({ header: undefined, remainingBytes: 0, blob: hash.digest(), version }));
}

/** Regroups chunks of any size into blobs of `blobBytes`. The last one may be shorter. */
async function* blobsOf(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
  let pending: Uint8Array = new Uint8Array(0);
  for await (const chunk of chunks) {
    let rest = chunk;
    if (pending.length > 0) {
      // Only one blob is copied, not the whole chunk.
      rest = chunk.subarray(blobBytes - pending.length);
      pending = Buffer.concat([pending, chunk.subarray(0, blobBytes - pending.length)]);
      if (pending.length < blobBytes) continue;
      yield pending;
    }
    for (; rest.length >= blobBytes; rest = rest.subarray(blobBytes)) yield rest.subarray(0, blobBytes);
    pending = rest;
  }
  if (pending.length > 0) yield pending;
}
