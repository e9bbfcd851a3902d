import type { MemberActivity } from '@quorate/browsing/internal/checks';
import { fromBase64 } from '../gateway/bytes.ts';
import { type CallOptions, call } from '../gateway/call.ts';

/** A message as the gateway sends it: integers as text, bytes in base64, and without empty fields. */
type Json = Readonly<Record<string, unknown>>;

/** Asks a member what its clients do. Rejects with a `GatewayError`. */
export async function readActivity(options: CallOptions): Promise<MemberActivity> {
  const json = await call<Json>('activity/status', {}, options);
  return {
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
