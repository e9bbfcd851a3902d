import {
  type KeyValue,
  LeaseGrantRequest,
  prefixEnd,
  type ResponseHeader,
  SortOrder,
  SortTarget,
} from '@quorate/protocol';
import { BackgroundCall } from '../../rpc/background-call.ts';
import type { Call } from '../../rpc/call.ts';
import type { EtcdBackend } from '../backend.ts';
import { untilDeleted } from './key-events.ts';
import { createdAt, firstCreated, get, KvClient, put, remove } from './kv-client.ts';

/** TTL, in seconds, of the lease created for a lock or a candidacy when the client does not supply one. */
const sessionTtlSeconds = 60;

/**
 * A place in a queue of keys `<name>/<lease in hex>`. The key created first holds the lock or wins the election. A key
 * lives as long as its lease, so a client that disappears loses its place.
 */
export interface Candidacy {
  readonly key: Uint8Array;
  readonly lease: bigint;
  /** The revision that created the key, which determines its position in the queue. */
  readonly createRevision: number;
  /** Header of the response that reported this place. */
  readonly header: ResponseHeader | undefined;
  /** The key if it already existed; `undefined` if this call created it. */
  readonly existing: KeyValue | undefined;
  /** True if no other key is ahead in the queue. */
  readonly isFirst: boolean;
}

/** The prefix of all keys queued under a name. */
export function queuePrefix(name: Uint8Array): Uint8Array {
  return Buffer.concat([name, Buffer.from('/')]);
}

/**
 * Joins the queue under `name` with a lease, or with a newly granted one if `lease` is 0. A lease that is already in
 * the queue keeps its place.
 */
export async function enqueue(
  backend: EtcdBackend,
  name: Uint8Array,
  lease: bigint,
  value: Uint8Array,
  call: Call,
): Promise<Candidacy> {
  const leaseId = lease === 0n ? await grantSessionLease(backend, call) : lease;
  const prefix = queuePrefix(name);
  const key = Buffer.concat([prefix, Buffer.from(leaseId.toString(16))]);
  const response = await new KvClient(backend.kv, call).txn({
    compare: [createdAt(key, 0)],
    success: [put(key, value, leaseId), get(firstCreated(prefix))],
    failure: [get({ key }), get(firstCreated(prefix))],
  });
  const [own, first] = response.responses.map((operation) => operation.response);
  const existing = own?.case === 'responseRange' ? own.value.kvs[0] : undefined;
  const createRevision = existing?.createRevision ?? response.header?.revision ?? 0;
  const owner = first?.case === 'responseRange' ? first.value.kvs[0] : undefined;
  const isFirst = owner === undefined || owner.createRevision === createRevision;
  return { key, lease: leaseId, createRevision, header: response.header, existing, isFirst };
}

/**
 * Waits until no other key is ahead in the queue. Watches only the key directly ahead, so that each deletion wakes a
 * single waiter. Leaves the queue if the call ends first.
 */
export async function untilFirst(
  backend: EtcdBackend,
  name: Uint8Array,
  { key, createRevision }: Candidacy,
  call: Call,
): Promise<ResponseHeader | undefined> {
  const kv = new KvClient(backend.kv, call);
  const prefix = queuePrefix(name);
  try {
    for (;;) {
      const before = await kv.range({
        key: prefix,
        rangeEnd: prefixEnd(prefix),
        maxCreateRevision: createRevision - 1,
        sortTarget: SortTarget.Create,
        sortOrder: SortOrder.Descend,
        limit: 1,
      });
      const predecessor = before.kvs[0];
      if (predecessor === undefined) return before.header;
      await untilDeleted(backend.watch, predecessor.key, (before.header?.revision ?? 0) + 1, call.signal, call);
    }
  } catch (error) {
    // If this fails too, the key ends with its lease.
    await leaveQueue(backend, key, createRevision, new BackgroundCall(call)).catch(() => {});
    throw error;
  }
}

/** Deletes a key from the queue unless it has been recreated since. */
export async function leaveQueue(
  backend: EtcdBackend,
  key: Uint8Array,
  createRevision: number,
  call: Call,
): Promise<ResponseHeader | undefined> {
  const response = await new KvClient(backend.kv, call).txn({
    compare: [createdAt(key, createRevision)],
    success: [remove(key)],
  });
  return response.header;
}

async function grantSessionLease(backend: EtcdBackend, call: Call): Promise<bigint> {
  const request = LeaseGrantRequest.create({ ttl: sessionTtlSeconds });
  const { id } = await backend.lease.grant(request, LeaseGrantRequest.encode(request), call);
  return id;
}
