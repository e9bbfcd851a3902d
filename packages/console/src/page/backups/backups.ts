import { signal } from '@preact/signals';
import { type Bytes, fromBase64, toBase64 } from '../gateway/bytes.ts';
import { call, GatewayError } from '../gateway/call.ts';
import { type KeyValue, type KeyValueJson, keyValueOf } from '../gateway/key-value.ts';
import { memberList } from '../gateway/members.ts';
import { hexId } from '../parts/format.ts';
import type { KeyRange } from '../users/readable-ranges.ts';

/** A period that can be restored to the second. Between two there is a gap. */
export interface RecoveryWindow {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface BackupStatus {
  /** Where the backups are. */
  readonly to: string;
  /** Oldest first. */
  readonly spans: readonly RecoveryWindow[];
  /** When a restored copy was last compared with the cluster; `undefined` if never. */
  readonly verifiedMs: number | undefined;
  /** Why the last backup failed; empty if it succeeded. */
  readonly problem: string;
}

const notFound = 5;
const unimplemented = 12;

/** How the cluster's backups are; `undefined` if it makes none. Rejects with a `GatewayError`. */
export async function readStatus(signal?: AbortSignal): Promise<BackupStatus | undefined> {
  try {
    const response = await call<{
      to?: string;
      spans?: readonly { from_ms?: string; to_ms?: string }[];
      verified_ms?: string;
      problem?: string;
    }>('backup/status', {}, { signal });
    return {
      to: response.to ?? '',
      spans: (response.spans ?? []).map((each) => ({
        fromMs: Number(each.from_ms ?? 0),
        toMs: Number(each.to_ms ?? 0),
      })),
      verifiedMs: response.verified_ms === undefined ? undefined : Number(response.verified_ms),
      problem: response.problem ?? '',
    };
  } catch (error) {
    if (error instanceof GatewayError && [notFound, unimplemented].includes(error.code)) return undefined;
    throw error;
  }
}

/** A time in milliseconds since 1970, or the revision that an earlier response has found for it. */
export type Point = { readonly atMs: number } | { readonly revision: string };

const pointJson = (point: Point) =>
  'revision' in point ? { revision: point.revision } : { at_ms: String(Math.round(point.atMs)) };

/** How much of a recovery point the member has restored so far; `undefined` if it is not restoring any. */
export const opening = signal<{ readonly doneBytes: number; readonly totalBytes: number } | undefined>(undefined);

/** Time between two requests while a recovery point is being restored, in milliseconds. */
const openingAskMs = 1_000;

/** A recovery point is restored in pieces of up to three seconds, so this is a member that hangs. In milliseconds. */
const timeoutMsDefault = 30_000;

/** Asks about a recovery point, and waits while the member restores it. */
async function ask<Answer>(
  method: string,
  request: object,
  signal?: AbortSignal,
  timeoutMs = timeoutMsDefault,
): Promise<Answer> {
  // Each member restores for itself, so all requests go to the same one. A learner leaves it to the leader.
  const { header, members = [] } = memberList.value ?? {};
  const id = members.find(({ ID, isLearner }) => ID === header?.member_id && !isLearner)?.ID;
  const member = id === undefined ? undefined : hexId(id);
  try {
    for (;;) {
      const response = await call<Answer & { opening?: { done_bytes?: string; total_bytes?: string } }>(
        `backup/${method}`,
        request,
        { signal, member, timeoutMs },
      );
      if (response.opening === undefined) return response;
      const { done_bytes = '0', total_bytes = '0' } = response.opening;
      opening.value = { doneBytes: Number(done_bytes), totalBytes: Number(total_bytes) };
      await new Promise((resolve) => setTimeout(resolve, openingAskMs));
      signal?.throwIfAborted();
    }
  } finally {
    opening.value = undefined;
  }
}

/** Why a member refuses a time, and the recovery points around it; `undefined` for an error that names none. */
export function refusalIn({ message }: Error) {
  const [problem = '', offer = ''] = message.split('. Choose a recovery point: ');
  const nearest = [...offer.matchAll(/\(revision (\d+), (\S+Z)\)/g)].map(([, revision, time = '']) => ({
    revision: Number(revision),
    atMs: Date.parse(time),
  }));
  return nearest.length === 0 ? undefined : { problem, nearest };
}

/** A key at a recovery point, compared with the present if `kind` is set. */
export interface PastKey {
  readonly key: Bytes;
  readonly kind: 'deleted' | 'changed' | 'created' | undefined;
}

export interface EntryPage {
  readonly revision: string;
  readonly entries: readonly PastKey[];
  /** The key at which the next page begins. */
  readonly next: Bytes | undefined;
  /** Why values may be wrong. */
  readonly warnings?: readonly string[];
}

/** Number of keys on a page. More can be loaded. */
const pageEntries = 200;

function rangeJson(point: Point, { key, end }: KeyRange) {
  return {
    moment: pointJson(point),
    key: toBase64(key.length === 0 ? Uint8Array.of(0) : key),
    range_end: toBase64(end),
    limit: pageEntries,
    keys_only: true,
  };
}

interface ChangeJson {
  readonly key?: string;
  readonly before?: KeyValueJson;
  readonly after?: KeyValueJson;
}

interface PageJson {
  readonly revision?: string;
  readonly next_key?: string;
  readonly warnings?: readonly string[];
}

function pageOf({ revision = '0', next_key, warnings = [] }: PageJson, entries: readonly PastKey[]): EntryPage {
  return { revision, entries, warnings, next: next_key ? fromBase64(next_key) : undefined };
}

/** Lists the keys that are different today. */
export async function listChanges(point: Point, range: KeyRange, signal?: AbortSignal): Promise<EntryPage> {
  const response = await ask<PageJson & { changes?: readonly ChangeJson[] }>('diff', rangeJson(point, range), signal);
  return pageOf(
    response,
    (response.changes ?? []).map(({ key = '', before, after }) => ({
      key: fromBase64(key),
      kind: before === undefined ? 'created' : after === undefined ? 'deleted' : 'changed',
    })),
  );
}

/** Lists all keys as they were. */
export async function listKeys(point: Point, range: KeyRange, signal?: AbortSignal): Promise<EntryPage> {
  const response = await ask<PageJson & { kvs?: readonly KeyValueJson[] }>('range', rangeJson(point, range), signal);
  return pageOf(
    response,
    (response.kvs ?? []).map((each) => ({ key: keyValueOf(each).key, kind: undefined })),
  );
}

/** A key at a recovery point and today; `undefined` where it does not exist. */
export interface Comparison {
  readonly before: KeyValue | undefined;
  readonly after: KeyValue | undefined;
}

/** Reads a key's value at a recovery point, and the current one if it is different. */
export async function compareKey(point: Point, key: Bytes, signal?: AbortSignal): Promise<Comparison> {
  const request = { moment: pointJson(point), key: toBase64(key) };
  const { changes = [] } = await ask<{ changes?: readonly ChangeJson[] }>('diff', request, signal);
  const [change] = changes;
  if (change !== undefined) {
    return { before: change.before && keyValueOf(change.before), after: change.after && keyValueOf(change.after) };
  }
  const { kvs = [] } = await ask<{ kvs?: readonly KeyValueJson[] }>('range', request, signal);
  const same = kvs[0] && keyValueOf(kvs[0]);
  return { before: same, after: same };
}

export type RecoveryAction = 'PUT_BACK' | 'OVERWRITE' | 'KEEP' | 'KEEP_CREATED' | 'LEASE_ENDED';

export interface Recovery {
  readonly keys: readonly { readonly key: Bytes; readonly action: RecoveryAction }[];
  readonly warnings: readonly string[];
  /** For a preview, the cluster's revision that it shows. */
  readonly revision: string;
}

export interface RecoveryRequest {
  readonly point: Point;
  /** Single keys, which have no end, or ranges. */
  readonly keys: readonly { readonly key: Bytes; readonly end?: Bytes }[];
  /** Whether to overwrite keys that have been changed since. */
  readonly overwrite: boolean;
  /** The preview to carry out. Without it, nothing is written, and the result is a preview. */
  readonly preview?: Recovery;
}

/** Puts keys back as they were at a recovery point. */
export async function recover(request: RecoveryRequest, signal?: AbortSignal): Promise<Recovery> {
  const {
    header,
    keys = [],
    warnings = [],
  } = await ask<{
    header: { revision: string };
    keys?: readonly { key?: string; action?: RecoveryAction }[];
    warnings?: readonly string[];
  }>(
    'recover',
    {
      moment: pointJson(request.point),
      keys: request.keys.map(({ key, end }) => ({
        key: toBase64(key.length === 0 && end !== undefined ? Uint8Array.of(0) : key),
        ...(end && { range_end: toBase64(end) }),
      })),
      overwrite: request.overwrite,
      ...(request.preview ? { preview_revision: request.preview.revision } : { dry_run: true }),
    },
    signal,
    // A time limit would end the writing half-way.
    request.preview ? 0 : timeoutMsDefault,
  );
  return {
    warnings,
    revision: header.revision,
    keys: keys.map(({ key = '', action = 'PUT_BACK' }) => ({ key: fromBase64(key), action })),
  };
}
