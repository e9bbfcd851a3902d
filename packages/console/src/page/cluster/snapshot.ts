import { signal } from '@preact/signals';
import { fromBase64 } from '../gateway/bytes.ts';
import { call, lacksQuorum, messages } from '../gateway/call.ts';
import { saveFile } from '../parts/save-file.ts';

/** The progress of a database download. */
export interface SnapshotProgress {
  readonly memberId: string;
  readonly receivedBytes: number;
  readonly totalBytes: number;
  readonly cancel: () => void;
}

export const snapshotProgress = signal<SnapshotProgress | undefined>(undefined);

/** The download is passed to the browser in blobs of this size in bytes, which it can move to disk. */
const partBytes = 32 * 1024 * 1024;

/**
 * Why the member is not known to have all acknowledged writes; undefined if it has them. A linearizable list of members
 * shows that even if keys cannot be read, but only from etcd 3.5 on.
 */
export async function doubtAbout(memberId: string, version: string): Promise<string | undefined> {
  const options = { member: memberId };
  try {
    if (/^3\.[0-4]\./.test(version)) await call('kv/range', { key: btoa('health'), count_only: true }, options);
    else await call('cluster/member/list', { linearizable: true }, options);
    return undefined;
  } catch (error) {
    if (error instanceof Error && (lacksQuorum(error) || error.message.includes('for learner'))) return error.message;
    throw error;
  }
}

/**
 * Saves a member's database as a file, the same one that `etcdctl snapshot save` writes. Rejects with a `GatewayError`.
 */
export async function saveSnapshot(memberId: string, fileName: string): Promise<void> {
  const cancelled = new AbortController();
  const cancel = () => cancelled.abort();
  const parts: Blob[] = [];
  let pieces: Uint8Array<ArrayBuffer>[] = [];
  let pendingBytes = 0;
  let receivedBytes = 0;
  const keep = () => {
    parts.push(new Blob(pieces));
    pieces = [];
    pendingBytes = 0;
  };
  snapshotProgress.value = { memberId, receivedBytes, totalBytes: 0, cancel };
  try {
    const options = { member: memberId, signal: cancelled.signal };
    for await (const piece of messages<{ blob?: string; remaining_bytes?: string }>(
      'maintenance/snapshot',
      {},
      options,
    )) {
      const bytes = fromBase64(piece.blob ?? '');
      pieces.push(bytes);
      pendingBytes += bytes.length;
      receivedBytes += bytes.length;
      if (pendingBytes >= partBytes) keep();
      snapshotProgress.value = {
        memberId,
        receivedBytes,
        totalBytes: receivedBytes + Number(piece.remaining_bytes ?? 0),
        cancel,
      };
    }
    keep();
    saveFile(new Blob(parts, { type: 'application/octet-stream' }), fileName);
  } catch (error) {
    if (!cancelled.signal.aborted) throw error;
  } finally {
    snapshotProgress.value = undefined;
  }
}
