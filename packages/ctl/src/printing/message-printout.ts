import { goQuote } from '@quorate/go-text';
import type { AnyMessageCodec, KeyValue, MessageCodec, ResponseHeader } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import { messageJson } from '../format/message-json.ts';
import { hexLease } from '../text/hex-bytes.ts';
import type { Printout } from './print.ts';
import type { TextWriter } from './text-writer.ts';

/** A result that consists of a server message, from which its JSON and protobuf forms are derived. */
export function messagePrintout<T extends object>(
  codec: MessageCodec<T>,
  message: T,
  { simple, fields, json, protobuf }: Pick<Printout, 'simple' | 'fields' | 'json' | 'protobuf'>,
): Printout {
  return {
    simple,
    fields,
    json: json ?? (() => messageJson(untyped(codec), message)),
    protobuf: protobuf ?? (() => codec.encode(message)),
  };
}

/** The result of a command whose response only has a header. The simple format prints a sentence. */
export function donePrintout<T extends { header: ResponseHeader | undefined }>(
  codec: MessageCodec<T>,
  message: T,
  sentence: string,
): Printout {
  return messagePrintout(codec, message, {
    simple: (out) => out.line(sentence),
    fields: (out) => headerFields(out, message.header),
  });
}

/** The codec without its message type, for code that iterates over the fields. */
export function untyped<T>(codec: MessageCodec<T>): AnyMessageCodec {
  return codec as unknown as AnyMessageCodec;
}

/** Prints a line `"Name" : value`. */
export function field(out: TextWriter, name: string, value: string | number | bigint | boolean): void {
  out.line(`"${name}" : ${value}`);
}

/** Prints the id of a cluster or a member, in the notation that `--hex` selects. */
export function idField(out: TextWriter, name: string, id: bigint): void {
  field(out, name, out.isHex ? hexId(id) : id);
}

/** The same for a lease, whose id always has 16 digits. */
export function leaseField(out: TextWriter, name: string, id: bigint): void {
  field(out, name, out.isHex ? hexLease(id) : id);
}

function quotedField(out: TextWriter, name: string, bytes: Uint8Array): void {
  out.line(`"${name}" : `, () => goQuote(bytes));
}

export function headerFields(out: TextWriter, header: ResponseHeader | undefined): void {
  idField(out, 'ClusterID', header?.clusterId ?? 0n);
  idField(out, 'MemberID', header?.memberId ?? 0n);
  // Responses about members have no revision.
  if (header !== undefined && header.revision > 0) field(out, 'Revision', header.revision);
  field(out, 'RaftTerm', header?.raftTerm ?? 0);
}

export function keyValueFields(out: TextWriter, prefix: string, pair: KeyValue): void {
  quotedField(out, `${prefix}Key`, pair.key);
  field(out, `${prefix}CreateRevision`, pair.createRevision);
  field(out, `${prefix}ModRevision`, pair.modRevision);
  field(out, `${prefix}Version`, pair.version);
  quotedField(out, `${prefix}Value`, pair.value);
  leaseField(out, `${prefix}Lease`, pair.lease);
}

/** Prints a key and its value on separate lines. */
export function keyValueLines(out: TextWriter, pair: KeyValue): void {
  out.keyLine(pair.key);
  out.bytesLine(pair.value);
}
