import type { MemberActivity } from '@quorate/browsing/views';
import { holderOf } from '@quorate/diagnosis';
import type { ActivityCaller } from '@quorate/protocol';
import { fromBase64 } from '../gateway/bytes.ts';
import { type CallOptions, call } from '../gateway/call.ts';

/** A message as the gateway sends it: integers as text, bytes in base64, and without empty fields. */
type Json = Readonly<Record<string, unknown>>;

/** Which time is shown: the minute that was `minutesAgo`, or all since. 0 is the present. */
export interface ShownTime {
  readonly minutesAgo: number;
  readonly untilNow: boolean;
}

/** The activity of the member with this id, in hexadecimal. */
export type ShownActivity = MemberActivity & { readonly id: string };

/** Revokes a client's leases without keys. Rejects with a `GatewayError`. */
export async function revokeEmptyLeases(member: string, { user, commonName, address }: ActivityCaller): Promise<void> {
  const request = { caller: { user, common_name: commonName, address } };
  while ((await call<Json>('activity/revoke', request, { member })).more === true);
}

/** Asks a member what its clients do. Rejects with a `GatewayError`. */
export async function readActivity(id: string, time: ShownTime, options: CallOptions): Promise<ShownActivity> {
  const request = { ago_ms: Math.round(time.minutesAgo * 60_000), until_now: time.untilNow };
  const json = await call<Json>('activity/status', request, { ...options, member: id });
  if (request.ago_ms > 0 && json.end_ms === undefined) throw new Error('it does not remember its clients');
  return {
    id,
    endMs: number(json.end_ms),
    holders: list(json.holders).map(holderOf),
    name: text(json.name),
    windowMs: number(json.window_ms),
    total: loadOf(json.total),
    clients: list(json.clients).map((client) => ({
      caller: callerOf(client.caller),
      load: loadOf(client.load),
      connectionCount: number(client.connection_count),
      connections: list(client.connections).map(({ address, load, count }) => ({
        address: text(address),
        load: loadOf(load),
        count: number(count),
      })),
    })),
    prefixes: prefixesOf(json.prefixes),
    lagging: list(json.lagging).map((lag) => ({
      caller: callerOf(lag.caller),
      key: bytes(lag.key),
      revisions: number(lag.revisions),
      unsentBytes: number(lag.unsent_bytes),
    })),
    slowRequests: list(json.slow_requests).map((request) => ({
      caller: callerOf(request.caller),
      atMs: number(request.at_ms),
      durationMs: number(request.duration_ms),
      operation: text(request.operation),
      key: bytes(request.key),
      sentBytes: number(request.sent_bytes),
      failed: request.failed === true,
    })),
  };
}

function callerOf(value: unknown = {}) {
  const json = value as Json;
  return { user: text(json.user), commonName: text(json.common_name), address: text(json.address) };
}

function loadOf(value: unknown = {}) {
  const json = value as Json;
  return {
    requests: number(json.requests),
    receivedBytes: number(json.received_bytes),
    sentBytes: number(json.sent_bytes),
    timeUs: number(json.time_us),
    watches: number(json.watches),
    lagRevisions: number(json.lag_revisions),
    operation: text(json.operation),
    key: bytes(json.key),
  };
}

function prefixesOf(value: unknown): MemberActivity['prefixes'] {
  return list(value).map((json) => ({
    prefix: bytes(json.prefix),
    reads: number(json.reads),
    writes: number(json.writes),
    receivedBytes: number(json.received_bytes),
    sentBytes: number(json.sent_bytes),
    parts: prefixesOf(json.parts),
  }));
}

const text = (value: unknown = '') => String(value);
const number = (value: unknown = 0) => Number(value);
const bytes = (value: unknown) => fromBase64(text(value));
const list = (value: unknown = []) => value as readonly Json[];
