import { ResponseHeader } from '@quorate/protocol';
import type { GoJson } from '../../format/go-json.ts';
import { messageJson } from '../../format/message-json.ts';
import { untyped } from '../../printing/message-printout.ts';

/** The fields of a header, for responses in which Go's client mixes them with the response's own fields. */
export function headerJson(header: ResponseHeader | undefined): Readonly<Record<string, GoJson>> {
  return header === undefined ? {} : messageJson(untyped(ResponseHeader), header);
}

/**
 * Such a response in protobuf. Go's client no longer has the original message at this point, so etcdctl only prints its
 * header.
 */
export function headerBytes(header: ResponseHeader | undefined): Uint8Array {
  return ResponseHeader.encode(header ?? ResponseHeader.create());
}
