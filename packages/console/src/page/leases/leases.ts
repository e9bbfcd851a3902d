import { keyAfter } from '@quorate/protocol/conventions';
import {
  type Bytes,
  compareBytes,
  fromBase64,
  joinBytes,
  prefixEnd,
  textOf,
  toBase64,
  utf8,
} from '../gateway/bytes.ts';
import { call, GatewayError, permissionDenied } from '../gateway/call.ts';
import { type KeyValue, type KeyValueJson, keyValueOf, range } from '../gateway/key-value.ts';
import { keyText, visibleText } from '../gateway/visible-text.ts';
import { hexId } from '../parts/format.ts';
import { ownRights } from '../users/own-rights.ts';
import type { KeyRange } from '../users/readable-ranges.ts';

export interface Lease {
  /** In decimal, as in the gateway's JSON. */
  readonly id: string;
  /** Negative if the lease no longer exists. */
  readonly leftSeconds: number;
  readonly grantedSeconds: number;
  readonly keys: readonly Bytes[];
}

interface TimeToLiveJson {
  readonly TTL?: string;
  readonly grantedTTL?: string;
  readonly keys?: readonly string[];
}

/** Fetches a lease with its keys. */
export async function leaseOf(id: string, signal?: AbortSignal): Promise<Lease> {
  const {
    TTL = '0',
    grantedTTL = '0',
    keys = [],
  } = await call<TimeToLiveJson>('lease/timetolive', { ID: id, keys: true }, { signal });
  return { id, leftSeconds: Number(TTL), grantedSeconds: Number(grantedTTL), keys: keys.map(fromBase64) };
}

export interface LeaseList {
  readonly total: number;
  /** The first of the leases, with their keys. */
  readonly leases: readonly Lease[];
  /** Users with few rights only see the leases of keys that they may read. */
  readonly isComplete: boolean;
}

/** Maximum number of leases to fetch. Each needs a request. */
const leasesMax = 300;

/** Maximum number of concurrent requests. Browsers open six connections to a server. */
const requestsMax = 5;

/** Maximum number of keys to search for leases in each range that a user may read, at every refresh. */
const keysSearchedMax = 1_000;

/** Lists the existing leases of the cluster with their keys, sorted by id. */
export async function listLeases(signal: AbortSignal): Promise<LeaseList> {
  try {
    const { leases = [] } = await call<{ leases?: readonly { ID?: string }[] }>('lease/leases', {}, { signal });
    const ids = leases.map(({ ID = '0' }) => ID);
    return { total: ids.length, isComplete: true, leases: await readLeases(ids, (id) => leaseOf(id, signal)) };
  } catch (error) {
    const ranges = ownRights.peek()?.readable;
    if (!(error instanceof GatewayError && error.code === permissionDenied) || ranges === undefined) throw error;
    // etcd lists leases only for users who may read the keys of all of them. Keys name their lease, too.
    const keysOf = new Map<string, Bytes[]>();
    for (const each of ranges) {
      for (const { key, lease } of await keysWithLeases(each, signal)) {
        if (lease !== undefined) keysOf.set(lease, [...(keysOf.get(lease) ?? []), key]);
      }
    }
    const leases = await readLeases([...keysOf.keys()], async (id) => {
      const { TTL = '0', grantedTTL = '0' } = await call<TimeToLiveJson>('lease/timetolive', { ID: id }, { signal });
      return { id, leftSeconds: Number(TTL), grantedSeconds: Number(grantedTTL), keys: keysOf.get(id) ?? [] };
    });
    return { total: keysOf.size, isComplete: false, leases };
  }
}

/** Reads the first keys of a range with their leases, but without their values. */
async function keysWithLeases({ key, end }: KeyRange, signal: AbortSignal): Promise<readonly KeyValue[]> {
  const { keyValues } = await range(key, { end, keysOnly: true, limit: keysSearchedMax }, { signal });
  const [first, last] = [keyValues[0], keyValues.at(-1)];
  if (first === undefined || last === undefined) return [];
  // From version 3.7 on, etcd leaves out the leases of keys without values, except if it has to sort by value.
  const request = {
    key: toBase64(first.key),
    range_end: toBase64(keyAfter(last.key)),
    keys_only: true,
    sort_order: 'ASCEND',
    sort_target: 'VALUE',
  };
  const { kvs = [] } = await call<{ kvs?: readonly KeyValueJson[] }>('kv/range', request, { signal });
  return kvs.map(keyValueOf);
}

/** Reads the first leases, a few at a time. */
async function readLeases(ids: readonly string[], read: (id: string) => Promise<Lease>): Promise<readonly Lease[]> {
  const waiting = ids.slice(0, leasesMax);
  const found: Lease[] = [];
  const work = async () => {
    for (let id = waiting.pop(); id !== undefined; id = waiting.pop()) found.push(await read(id));
  };
  await Promise.all(Array.from({ length: requestsMax }, work));
  return found.filter(({ leftSeconds }) => leftSeconds >= 0).sort((a, b) => (BigInt(a.id) < BigInt(b.id) ? -1 : 1));
}

/** A lock or an election. The first participant holds it, and the others wait in order. */
export interface Queue {
  readonly name: Bytes;
  readonly participants: readonly Participant[];
}

export interface Participant {
  readonly keyValue: KeyValue;
  readonly lease: Lease;
  /** The value that a candidate proclaims; empty for locks. */
  readonly value: string;
}

/**
 * Finds locks and elections by the convention that all etcd clients follow: each participant has a key `<name>/<lease
 * id in hexadecimal>`, attached to that lease, and the oldest key wins.
 */
export async function queuesOf(leases: readonly Lease[], signal: AbortSignal): Promise<readonly Queue[]> {
  const names = new Map<string, { readonly name: Bytes; readonly leases: Map<string, Lease> }>();
  for (const lease of leases) {
    const ending = utf8(`/${hexId(lease.id)}`);
    for (const key of lease.keys) {
      const name = key.slice(0, key.length - ending.length);
      if (compareBytes(key.subarray(name.length), ending) !== 0) continue;
      const queue = names.get(keyText(name)) ?? { name, leases: new Map() };
      queue.leases.set(keyText(key), lease);
      names.set(keyText(name), queue);
    }
  }
  const queues = await Promise.all(
    [...names.values()].map(async ({ name, leases: owners }) => {
      const prefix = joinBytes(name, utf8('/'));
      const { keyValues } = await range(prefix, { end: prefixEnd(prefix), limit: 100 }, { signal });
      const participants = keyValues.flatMap((keyValue) => {
        const lease = owners.get(keyText(keyValue.key));
        return lease === undefined
          ? []
          : [{ keyValue, lease, value: visibleText(textOf(keyValue.value) ?? '').slice(0, 100) }];
      });
      return { name, participants: participants.sort((a, b) => a.keyValue.createRevision - b.keyValue.createRevision) };
    }),
  );
  return queues.filter(({ participants }) => participants.length > 0).sort((a, b) => compareBytes(a.name, b.name));
}
