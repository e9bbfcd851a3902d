import type { RaftMessage } from '@quorate/protocol';
import { AppendStreamDecoder, AppendStreamEncoder } from '../framing/append-stream.ts';
import { encodeMessagesInto, MessageStreamDecoder } from '../framing/message-stream.ts';

/** The two streams between members: appends in a compact format, and everything else, including heartbeats. */
export type StreamKind = 'msgapp' | 'message';

/** The path to request a stream; it ends with the id of the member that will read. */
export function streamPath(kind: StreamKind, readerId: string): string {
  return `/raft/stream/${kind}/${readerId}`;
}

/** Encodes messages into one array, which it gets from `allocate`. */
export type StreamEncoder = (messages: readonly RaftMessage[], allocate: (size: number) => Uint8Array) => Uint8Array;

/**
 * Returns an encoder for a stream's format. Each connection needs its own, because an encoder may remember what it
 * wrote.
 */
export function streamEncoder(kind: StreamKind): StreamEncoder {
  if (kind === 'message') return encodeMessagesInto;
  const encoder = new AppendStreamEncoder();
  return (messages, allocate) => encoder.encodeInto(messages, allocate);
}

/** Returns a decoder for a stream's format; each connection needs its own. */
export function streamDecoder(
  kind: StreamKind,
  localId: bigint,
  remoteId: bigint,
): { push(chunk: Uint8Array): RaftMessage[] } {
  return kind === 'message' ? new MessageStreamDecoder() : new AppendStreamDecoder(localId, remoteId);
}
