import { toBase64 } from './bytes.ts';
import { GatewayError, messages } from './call.ts';
import { type HeaderJson, type KeyValue, type KeyValueJson, keyValueOf } from './key-value.ts';

export interface WatchQuery {
  readonly key: Uint8Array;
  readonly end?: Uint8Array;
  /** The first revision to report; 0 to start with the next change. */
  readonly startRevision?: number;
  /** Whether events include the previous value. */
  readonly withPrevious?: boolean;
  readonly onlyDeletions?: boolean;
}

export interface WatchEvent {
  readonly isDelete: boolean;
  /** After a deletion, only the key and the revision are set. */
  readonly keyValue: KeyValue;
  readonly previous: KeyValue | undefined;
}

export interface WatchReply {
  readonly revision: number;
  readonly events: readonly WatchEvent[];
  /** Set if the history before this revision has been compacted. The watch then ends. */
  readonly compactRevision: number | undefined;
}

interface WatchJson {
  readonly header?: HeaderJson;
  readonly canceled?: boolean;
  readonly compact_revision?: string;
  readonly cancel_reason?: string;
  readonly events?: readonly { readonly type?: string; readonly kv?: KeyValueJson; readonly prev_kv?: KeyValueJson }[];
}

/**
 * Watches a key or a range. The first response has no events and confirms that the watch has started. Throws a
 * `GatewayError`.
 */
export async function* watch(query: WatchQuery, signal: AbortSignal): AsyncGenerator<WatchReply, void, undefined> {
  const { key, end, startRevision = 0, withPrevious = false, onlyDeletions = false } = query;
  const request = {
    create_request: {
      key: toBase64(key.length === 0 ? Uint8Array.of(0) : key),
      ...(end && { range_end: toBase64(end) }),
      ...(startRevision > 0 && { start_revision: String(startRevision) }),
      ...(withPrevious && { prev_kv: true }),
      ...(onlyDeletions && { filters: ['NOPUT'] }),
    },
  };
  for await (const response of messages<WatchJson>('watch', request, { signal })) {
    const compactRevision = Number(response.compact_revision ?? 0);
    if (response.canceled && compactRevision === 0) {
      throw new GatewayError(2, response.cancel_reason ?? 'the server ended the watch');
    }
    yield {
      revision: Number(response.header?.revision ?? 0),
      compactRevision: compactRevision === 0 ? undefined : compactRevision,
      events: (response.events ?? []).map(({ type, kv = {}, prev_kv }) => ({
        isDelete: type === 'DELETE',
        keyValue: keyValueOf(kv),
        previous: prev_kv && keyValueOf(prev_kv),
      })),
    };
  }
}
