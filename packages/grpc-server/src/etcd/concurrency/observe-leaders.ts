import { EventType, emptyBytes, type KeyValue, LeaderResponse, prefixEnd } from '@quorate/protocol';
import type { StreamCall } from '../../rpc/call.ts';
import type { EtcdBackend } from '../backend.ts';
import { headerAt } from '../response-header.ts';
import { queuePrefix } from './candidacy.ts';
import { keyEvents } from './key-events.ts';
import { firstCreated, KvClient } from './kv-client.ts';

/** Sends each leader of an election, and every value it proclaims, until the call ends. */
export async function observeLeaders(backend: EtcdBackend, name: Uint8Array, call: StreamCall): Promise<void> {
  const prefix = queuePrefix(name);
  const kv = new KvClient(backend.kv, call);
  let sent: KeyValue | undefined;
  for (;;) {
    const { header, kvs } = await kv.range(firstCreated(prefix));
    const readRevision = header?.revision ?? 0;
    const leader = kvs[0] ?? (await firstPut(backend, prefix, readRevision + 1, call));
    if (leader === undefined) continue;
    const revision = Math.max(readRevision, leader.modRevision);
    // After a compaction, the leader may be unchanged.
    const isKnown = leader.modRevision === sent?.modRevision && Buffer.compare(leader.key, sent.key) === 0;
    if (!isKnown) await sendLeader(backend, leader, revision, call);
    sent = await followLeader(backend, leader, revision + 1, call);
  }
}

/** Waits for the first key to be written below a prefix that has none. Undefined if a compaction may have hidden it. */
async function firstPut(
  backend: EtcdBackend,
  prefix: Uint8Array,
  startRevision: number,
  call: StreamCall,
): Promise<KeyValue | undefined> {
  const events = keyEvents(
    backend.watch,
    { key: prefix, rangeEnd: prefixEnd(prefix), startRevision },
    call.signal,
    call,
  );
  for await (const { type, kv } of events) {
    if (type === EventType.Put && kv !== undefined) return kv;
  }
  return undefined;
}

/** Sends the values that a leader proclaims until its key is deleted or its history compacted. Returns the last one. */
async function followLeader(
  backend: EtcdBackend,
  leader: KeyValue,
  startRevision: number,
  call: StreamCall,
): Promise<KeyValue> {
  let last = leader;
  const events = keyEvents(backend.watch, { key: leader.key, rangeEnd: emptyBytes, startRevision }, call.signal, call);
  for await (const { type, kv } of events) {
    if (type === EventType.Delete || kv === undefined) break;
    last = kv;
    await sendLeader(backend, kv, kv.modRevision, call);
  }
  return last;
}

/** `revision` is the revision at which the leader was seen. */
async function sendLeader({ member }: EtcdBackend, kv: KeyValue, revision: number, call: StreamCall): Promise<void> {
  const header = headerAt(member, revision);
  if (!call.write(LeaderResponse.encode({ header, kv }))) await call.drained();
}
