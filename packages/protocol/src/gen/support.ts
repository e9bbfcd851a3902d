// Written by tools/protogen from proto/support.proto; change that and run it again.
import type { FieldDescriptor, MessageCodec } from '../codec.ts';
import { allocate } from '../wire/allocate.ts';
import { delimitedSize } from '../wire/bytes.ts';
import { cursor } from '../wire/cursor.ts';
import { describeField } from '../wire/describe.ts';
import { checkFull, checkPart, checkRoom, located, skipUnknown } from '../wire/message.ts';
import { readInt64 } from '../wire/read-integer.ts';
import { readBool, readLength, readTag } from '../wire/read-varint.ts';
import { readString, utf8Size, writeString } from '../wire/text.ts';
import { varintSize, writeVarint } from '../wire/write-varint.ts';
import { ResponseHeader, readResponseHeader, sizeResponseHeader, writeResponseHeader } from './rpc.ts';

export interface SupportCheckStartRequest {
  /** A check that began at most so many milliseconds ago is recent enough. */
  maxAgeMs: number;
}

export function readSupportCheckStartRequest(bytes: Uint8Array, start: number, end: number): SupportCheckStartRequest {
  const message: SupportCheckStartRequest = { maxAgeMs: 0 };
  let position = start;
  let tag = 0;
  try {
    while (position < end) {
      tag = bytes[position] as number;
      if (tag < 0x80) {
        position++;
      } else {
        tag = readTag(bytes, position, end);
        position = cursor.position;
      }
      switch (tag) {
        case 8:
          message.maxAgeMs = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(SupportCheckStartRequest, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, SupportCheckStartRequest, tag);
  }
  return message;
}

export function sizeSupportCheckStartRequest(message: SupportCheckStartRequest): number {
  let size = 0;
  if (message.maxAgeMs !== 0) {
    size += 1 + varintSize(message.maxAgeMs);
  }
  return size;
}

export function writeSupportCheckStartRequest(message: SupportCheckStartRequest, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.maxAgeMs !== 0) {
    out[at++] = 8; at = writeVarint(out, at, message.maxAgeMs);
  }
  return at;
}

let fieldsOfSupportCheckStartRequest: readonly FieldDescriptor[] | undefined;

export const SupportCheckStartRequest: MessageCodec<SupportCheckStartRequest> = {
  typeName: 'quoratepb.SupportCheckStartRequest',
  get fields() {
    fieldsOfSupportCheckStartRequest ??= [
    describeField(1, 'max_age_ms', 'maxAgeMs', 'maxAgeMs', 'int64', { integer: 'counter' }),
    ];
    return fieldsOfSupportCheckStartRequest;
  },
  create: (init = {}) => ({ maxAgeMs: init.maxAgeMs ?? 0 }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readSupportCheckStartRequest(bytes, start, end);
  },
  size: sizeSupportCheckStartRequest,
  write: (message, out, offset) => checkRoom(out, writeSupportCheckStartRequest(message, out, offset)),
  encode(message) {
    const out = allocate(sizeSupportCheckStartRequest(message));
    return checkFull(out, writeSupportCheckStartRequest(message, out, 0));
  },
};

export interface SupportCheckStartResponse {
  header: ResponseHeader | undefined;
  /** What two checks in a row have found. */
  problems: SupportStartProblem[];
  /** The problems are those of an older check. Ask again, and add the time that has passed to max_age_ms. */
  isPending: boolean;
}

export function readSupportCheckStartResponse(bytes: Uint8Array, start: number, end: number): SupportCheckStartResponse {
  const message: SupportCheckStartResponse = { header: undefined, problems: [], isPending: false };
  let position = start;
  let tag = 0;
  try {
    while (position < end) {
      tag = bytes[position] as number;
      if (tag < 0x80) {
        position++;
      } else {
        tag = readTag(bytes, position, end);
        position = cursor.position;
      }
      switch (tag) {
        case 10: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.header = readResponseHeader(bytes, position, position + length, message.header);
          position += length;
          break;
        }
        case 18: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.problems.push(readSupportStartProblem(bytes, position, position + length));
          position += length;
          break;
        }
        case 24:
          message.isPending = readBool(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(SupportCheckStartResponse, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, SupportCheckStartResponse, tag);
  }
  return message;
}

export function sizeSupportCheckStartResponse(message: SupportCheckStartResponse): number {
  let size = 0;
  if (message.header !== undefined) {
    size += 1 + delimitedSize(sizeResponseHeader(message.header));
  }
  for (const item of message.problems) {
    size += 1 + delimitedSize(sizeSupportStartProblem(item));
  }
  if (message.isPending) {
    size += 2;
  }
  return size;
}

export function writeSupportCheckStartResponse(message: SupportCheckStartResponse, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.header !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeResponseHeader(message.header)); at = writeResponseHeader(message.header, out, at);
  }
  for (const item of message.problems) {
    out[at++] = 18; at = writeVarint(out, at, sizeSupportStartProblem(item)); at = writeSupportStartProblem(item, out, at);
  }
  if (message.isPending) {
    out[at++] = 24; out[at++] = message.isPending ? 1 : 0;
  }
  return at;
}

let fieldsOfSupportCheckStartResponse: readonly FieldDescriptor[] | undefined;

export const SupportCheckStartResponse: MessageCodec<SupportCheckStartResponse> = {
  typeName: 'quoratepb.SupportCheckStartResponse',
  get fields() {
    fieldsOfSupportCheckStartResponse ??= [
    describeField(1, 'header', 'header', 'header', 'message', { message: ResponseHeader }),
    describeField(2, 'problems', 'problems', 'problems', 'message', { repeated: true, message: SupportStartProblem }),
    describeField(3, 'is_pending', 'isPending', 'isPending', 'bool'),
    ];
    return fieldsOfSupportCheckStartResponse;
  },
  create: (init = {}) => ({ header: init.header, problems: init.problems ?? [], isPending: init.isPending ?? false }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readSupportCheckStartResponse(bytes, start, end);
  },
  size: sizeSupportCheckStartResponse,
  write: (message, out, offset) => checkRoom(out, writeSupportCheckStartResponse(message, out, offset)),
  encode(message) {
    const out = allocate(sizeSupportCheckStartResponse(message));
    return checkFull(out, writeSupportCheckStartResponse(message, out, 0));
  },
};

export interface SupportStartProblem {
  /** configuration, certificates, keys, directories, files, addresses or peers. */
  check: string;
  /** Only root is told the details of the configuration and of keys. */
  text: string;
  /** For peers: the member to which a new connection fails, in hexadecimal. */
  peerId: string;
}

export function readSupportStartProblem(bytes: Uint8Array, start: number, end: number): SupportStartProblem {
  const message: SupportStartProblem = { check: '', text: '', peerId: '' };
  let position = start;
  let tag = 0;
  try {
    while (position < end) {
      tag = bytes[position] as number;
      if (tag < 0x80) {
        position++;
      } else {
        tag = readTag(bytes, position, end);
        position = cursor.position;
      }
      switch (tag) {
        case 10: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.check = readString(bytes, position, length);
          position += length;
          break;
        }
        case 18: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.text = readString(bytes, position, length);
          position += length;
          break;
        }
        case 26: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.peerId = readString(bytes, position, length);
          position += length;
          break;
        }
        default:
          position = skipUnknown(SupportStartProblem, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, SupportStartProblem, tag);
  }
  return message;
}

export function sizeSupportStartProblem(message: SupportStartProblem): number {
  let size = 0;
  if (message.check !== '') {
    size += 1 + delimitedSize(utf8Size(message.check));
  }
  if (message.text !== '') {
    size += 1 + delimitedSize(utf8Size(message.text));
  }
  if (message.peerId !== '') {
    size += 1 + delimitedSize(utf8Size(message.peerId));
  }
  return size;
}

export function writeSupportStartProblem(message: SupportStartProblem, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.check !== '') {
    out[at++] = 10; at = writeString(out, at, message.check);
  }
  if (message.text !== '') {
    out[at++] = 18; at = writeString(out, at, message.text);
  }
  if (message.peerId !== '') {
    out[at++] = 26; at = writeString(out, at, message.peerId);
  }
  return at;
}

let fieldsOfSupportStartProblem: readonly FieldDescriptor[] | undefined;

export const SupportStartProblem: MessageCodec<SupportStartProblem> = {
  typeName: 'quoratepb.SupportStartProblem',
  get fields() {
    fieldsOfSupportStartProblem ??= [
    describeField(1, 'check', 'check', 'check', 'string'),
    describeField(2, 'text', 'text', 'text', 'string'),
    describeField(3, 'peer_id', 'peerId', 'peerId', 'string'),
    ];
    return fieldsOfSupportStartProblem;
  },
  create: (init = {}) => ({ check: init.check ?? '', text: init.text ?? '', peerId: init.peerId ?? '' }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readSupportStartProblem(bytes, start, end);
  },
  size: sizeSupportStartProblem,
  write: (message, out, offset) => checkRoom(out, writeSupportStartProblem(message, out, offset)),
  encode(message) {
    const out = allocate(sizeSupportStartProblem(message));
    return checkFull(out, writeSupportStartProblem(message, out, 0));
  },
};

export interface SupportCertificatesRequest {}

export function readSupportCertificatesRequest(bytes: Uint8Array, start: number, end: number): SupportCertificatesRequest {
  const message: SupportCertificatesRequest = {};
  let position = start;
  let tag = 0;
  try {
    while (position < end) {
      tag = bytes[position] as number;
      if (tag < 0x80) {
        position++;
      } else {
        tag = readTag(bytes, position, end);
        position = cursor.position;
      }
      switch (tag) {
        default:
          position = skipUnknown(SupportCertificatesRequest, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, SupportCertificatesRequest, tag);
  }
  return message;
}

export function sizeSupportCertificatesRequest(_message: SupportCertificatesRequest): number {
  return 0;
}

export function writeSupportCertificatesRequest(_message: SupportCertificatesRequest, _out: Uint8Array, offset: number): number {
  return offset;
}

let fieldsOfSupportCertificatesRequest: readonly FieldDescriptor[] | undefined;

export const SupportCertificatesRequest: MessageCodec<SupportCertificatesRequest> = {
  typeName: 'quoratepb.SupportCertificatesRequest',
  get fields() {
    fieldsOfSupportCertificatesRequest ??= [];
    return fieldsOfSupportCertificatesRequest;
  },
  create: () => ({}),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readSupportCertificatesRequest(bytes, start, end);
  },
  size: sizeSupportCertificatesRequest,
  write: (message, out, offset) => checkRoom(out, writeSupportCertificatesRequest(message, out, offset)),
  encode(message) {
    const out = allocate(sizeSupportCertificatesRequest(message));
    return checkFull(out, writeSupportCertificatesRequest(message, out, 0));
  },
};

export interface SupportCertificatesResponse {
  header: ResponseHeader | undefined;
  /** The one that expires first comes first. */
  certificates: SupportCertificate[];
}

export function readSupportCertificatesResponse(bytes: Uint8Array, start: number, end: number): SupportCertificatesResponse {
  const message: SupportCertificatesResponse = { header: undefined, certificates: [] };
  let position = start;
  let tag = 0;
  try {
    while (position < end) {
      tag = bytes[position] as number;
      if (tag < 0x80) {
        position++;
      } else {
        tag = readTag(bytes, position, end);
        position = cursor.position;
      }
      switch (tag) {
        case 10: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.header = readResponseHeader(bytes, position, position + length, message.header);
          position += length;
          break;
        }
        case 18: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.certificates.push(readSupportCertificate(bytes, position, position + length));
          position += length;
          break;
        }
        default:
          position = skipUnknown(SupportCertificatesResponse, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, SupportCertificatesResponse, tag);
  }
  return message;
}

export function sizeSupportCertificatesResponse(message: SupportCertificatesResponse): number {
  let size = 0;
  if (message.header !== undefined) {
    size += 1 + delimitedSize(sizeResponseHeader(message.header));
  }
  for (const item of message.certificates) {
    size += 1 + delimitedSize(sizeSupportCertificate(item));
  }
  return size;
}

export function writeSupportCertificatesResponse(message: SupportCertificatesResponse, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.header !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeResponseHeader(message.header)); at = writeResponseHeader(message.header, out, at);
  }
  for (const item of message.certificates) {
    out[at++] = 18; at = writeVarint(out, at, sizeSupportCertificate(item)); at = writeSupportCertificate(item, out, at);
  }
  return at;
}

let fieldsOfSupportCertificatesResponse: readonly FieldDescriptor[] | undefined;

export const SupportCertificatesResponse: MessageCodec<SupportCertificatesResponse> = {
  typeName: 'quoratepb.SupportCertificatesResponse',
  get fields() {
    fieldsOfSupportCertificatesResponse ??= [
    describeField(1, 'header', 'header', 'header', 'message', { message: ResponseHeader }),
    describeField(2, 'certificates', 'certificates', 'certificates', 'message', { repeated: true, message: SupportCertificate }),
    ];
    return fieldsOfSupportCertificatesResponse;
  },
  create: (init = {}) => ({ header: init.header, certificates: init.certificates ?? [] }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readSupportCertificatesResponse(bytes, start, end);
  },
  size: sizeSupportCertificatesResponse,
  write: (message, out, offset) => checkRoom(out, writeSupportCertificatesResponse(message, out, offset)),
  encode(message) {
    const out = allocate(sizeSupportCertificatesResponse(message));
    return checkFull(out, writeSupportCertificatesResponse(message, out, 0));
  },
};

export interface SupportCertificate {
  /** server, peer, ca, peer-ca, or client for one that a client has presented. */
  use: string;
  /** Such as "O=example, CN=m1". */
  subject: string;
  /** The SHA-256 hash of the certificate. */
  fingerprint: string;
  /** When it expires, in milliseconds since the Unix epoch. */
  notAfterMs: number;
  /** The file that it was read from, or the address of the client. */
  source: string;
}

export function readSupportCertificate(bytes: Uint8Array, start: number, end: number): SupportCertificate {
  const message: SupportCertificate = { use: '', subject: '', fingerprint: '', notAfterMs: 0, source: '' };
  let position = start;
  let tag = 0;
  try {
    while (position < end) {
      tag = bytes[position] as number;
      if (tag < 0x80) {
        position++;
      } else {
        tag = readTag(bytes, position, end);
        position = cursor.position;
      }
      switch (tag) {
        case 10: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.use = readString(bytes, position, length);
          position += length;
          break;
        }
        case 18: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.subject = readString(bytes, position, length);
          position += length;
          break;
        }
        case 26: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.fingerprint = readString(bytes, position, length);
          position += length;
          break;
        }
        case 32:
          message.notAfterMs = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 42: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.source = readString(bytes, position, length);
          position += length;
          break;
        }
        default:
          position = skipUnknown(SupportCertificate, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, SupportCertificate, tag);
  }
  return message;
}

export function sizeSupportCertificate(message: SupportCertificate): number {
  let size = 0;
  if (message.use !== '') {
    size += 1 + delimitedSize(utf8Size(message.use));
  }
  if (message.subject !== '') {
    size += 1 + delimitedSize(utf8Size(message.subject));
  }
  if (message.fingerprint !== '') {
    size += 1 + delimitedSize(utf8Size(message.fingerprint));
  }
  if (message.notAfterMs !== 0) {
    size += 1 + varintSize(message.notAfterMs);
  }
  if (message.source !== '') {
    size += 1 + delimitedSize(utf8Size(message.source));
  }
  return size;
}

export function writeSupportCertificate(message: SupportCertificate, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.use !== '') {
    out[at++] = 10; at = writeString(out, at, message.use);
  }
  if (message.subject !== '') {
    out[at++] = 18; at = writeString(out, at, message.subject);
  }
  if (message.fingerprint !== '') {
    out[at++] = 26; at = writeString(out, at, message.fingerprint);
  }
  if (message.notAfterMs !== 0) {
    out[at++] = 32; at = writeVarint(out, at, message.notAfterMs);
  }
  if (message.source !== '') {
    out[at++] = 42; at = writeString(out, at, message.source);
  }
  return at;
}

let fieldsOfSupportCertificate: readonly FieldDescriptor[] | undefined;

export const SupportCertificate: MessageCodec<SupportCertificate> = {
  typeName: 'quoratepb.SupportCertificate',
  get fields() {
    fieldsOfSupportCertificate ??= [
    describeField(1, 'use', 'use', 'use', 'string'),
    describeField(2, 'subject', 'subject', 'subject', 'string'),
    describeField(3, 'fingerprint', 'fingerprint', 'fingerprint', 'string'),
    describeField(4, 'not_after_ms', 'notAfterMs', 'notAfterMs', 'int64', { integer: 'counter' }),
    describeField(5, 'source', 'source', 'source', 'string'),
    ];
    return fieldsOfSupportCertificate;
  },
  create: (init = {}) => ({ use: init.use ?? '', subject: init.subject ?? '', fingerprint: init.fingerprint ?? '', notAfterMs: init.notAfterMs ?? 0, source: init.source ?? '' }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readSupportCertificate(bytes, start, end);
  },
  size: sizeSupportCertificate,
  write: (message, out, offset) => checkRoom(out, writeSupportCertificate(message, out, offset)),
  encode(message) {
    const out = allocate(sizeSupportCertificate(message));
    return checkFull(out, writeSupportCertificate(message, out, 0));
  },
};

export interface SupportMetricsRequest {}

export function readSupportMetricsRequest(bytes: Uint8Array, start: number, end: number): SupportMetricsRequest {
  const message: SupportMetricsRequest = {};
  let position = start;
  let tag = 0;
  try {
    while (position < end) {
      tag = bytes[position] as number;
      if (tag < 0x80) {
        position++;
      } else {
        tag = readTag(bytes, position, end);
        position = cursor.position;
      }
      switch (tag) {
        default:
          position = skipUnknown(SupportMetricsRequest, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, SupportMetricsRequest, tag);
  }
  return message;
}

export function sizeSupportMetricsRequest(_message: SupportMetricsRequest): number {
  return 0;
}

export function writeSupportMetricsRequest(_message: SupportMetricsRequest, _out: Uint8Array, offset: number): number {
  return offset;
}

let fieldsOfSupportMetricsRequest: readonly FieldDescriptor[] | undefined;

export const SupportMetricsRequest: MessageCodec<SupportMetricsRequest> = {
  typeName: 'quoratepb.SupportMetricsRequest',
  get fields() {
    fieldsOfSupportMetricsRequest ??= [];
    return fieldsOfSupportMetricsRequest;
  },
  create: () => ({}),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readSupportMetricsRequest(bytes, start, end);
  },
  size: sizeSupportMetricsRequest,
  write: (message, out, offset) => checkRoom(out, writeSupportMetricsRequest(message, out, offset)),
  encode(message) {
    const out = allocate(sizeSupportMetricsRequest(message));
    return checkFull(out, writeSupportMetricsRequest(message, out, 0));
  },
};

export interface SupportMetricsResponse {
  header: ResponseHeader | undefined;
  text: string;
}

export function readSupportMetricsResponse(bytes: Uint8Array, start: number, end: number): SupportMetricsResponse {
  const message: SupportMetricsResponse = { header: undefined, text: '' };
  let position = start;
  let tag = 0;
  try {
    while (position < end) {
      tag = bytes[position] as number;
      if (tag < 0x80) {
        position++;
      } else {
        tag = readTag(bytes, position, end);
        position = cursor.position;
      }
      switch (tag) {
        case 10: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.header = readResponseHeader(bytes, position, position + length, message.header);
          position += length;
          break;
        }
        case 18: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.text = readString(bytes, position, length);
          position += length;
          break;
        }
        default:
          position = skipUnknown(SupportMetricsResponse, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, SupportMetricsResponse, tag);
  }
  return message;
}

export function sizeSupportMetricsResponse(message: SupportMetricsResponse): number {
  let size = 0;
  if (message.header !== undefined) {
    size += 1 + delimitedSize(sizeResponseHeader(message.header));
  }
  if (message.text !== '') {
    size += 1 + delimitedSize(utf8Size(message.text));
  }
  return size;
}

export function writeSupportMetricsResponse(message: SupportMetricsResponse, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.header !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeResponseHeader(message.header)); at = writeResponseHeader(message.header, out, at);
  }
  if (message.text !== '') {
    out[at++] = 18; at = writeString(out, at, message.text);
  }
  return at;
}

let fieldsOfSupportMetricsResponse: readonly FieldDescriptor[] | undefined;

export const SupportMetricsResponse: MessageCodec<SupportMetricsResponse> = {
  typeName: 'quoratepb.SupportMetricsResponse',
  get fields() {
    fieldsOfSupportMetricsResponse ??= [
    describeField(1, 'header', 'header', 'header', 'message', { message: ResponseHeader }),
    describeField(2, 'text', 'text', 'text', 'string'),
    ];
    return fieldsOfSupportMetricsResponse;
  },
  create: (init = {}) => ({ header: init.header, text: init.text ?? '' }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readSupportMetricsResponse(bytes, start, end);
  },
  size: sizeSupportMetricsResponse,
  write: (message, out, offset) => checkRoom(out, writeSupportMetricsResponse(message, out, offset)),
  encode(message) {
    const out = allocate(sizeSupportMetricsResponse(message));
    return checkFull(out, writeSupportMetricsResponse(message, out, 0));
  },
};

export interface SupportReportRequest {}

export function readSupportReportRequest(bytes: Uint8Array, start: number, end: number): SupportReportRequest {
  const message: SupportReportRequest = {};
  let position = start;
  let tag = 0;
  try {
    while (position < end) {
      tag = bytes[position] as number;
      if (tag < 0x80) {
        position++;
      } else {
        tag = readTag(bytes, position, end);
        position = cursor.position;
      }
      switch (tag) {
        default:
          position = skipUnknown(SupportReportRequest, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, SupportReportRequest, tag);
  }
  return message;
}

export function sizeSupportReportRequest(_message: SupportReportRequest): number {
  return 0;
}

export function writeSupportReportRequest(_message: SupportReportRequest, _out: Uint8Array, offset: number): number {
  return offset;
}

let fieldsOfSupportReportRequest: readonly FieldDescriptor[] | undefined;

export const SupportReportRequest: MessageCodec<SupportReportRequest> = {
  typeName: 'quoratepb.SupportReportRequest',
  get fields() {
    fieldsOfSupportReportRequest ??= [];
    return fieldsOfSupportReportRequest;
  },
  create: () => ({}),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readSupportReportRequest(bytes, start, end);
  },
  size: sizeSupportReportRequest,
  write: (message, out, offset) => checkRoom(out, writeSupportReportRequest(message, out, offset)),
  encode(message) {
    const out = allocate(sizeSupportReportRequest(message));
    return checkFull(out, writeSupportReportRequest(message, out, 0));
  },
};

export interface SupportReportResponse {
  header: ResponseHeader | undefined;
  /** The settings in effect, as JSON whose form may change with any release. */
  settings: string;
  /** Lines of JSON, oldest first. */
  log: string;
}

export function readSupportReportResponse(bytes: Uint8Array, start: number, end: number): SupportReportResponse {
  const message: SupportReportResponse = { header: undefined, settings: '', log: '' };
  let position = start;
  let tag = 0;
  try {
    while (position < end) {
      tag = bytes[position] as number;
      if (tag < 0x80) {
        position++;
      } else {
        tag = readTag(bytes, position, end);
        position = cursor.position;
      }
      switch (tag) {
        case 10: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.header = readResponseHeader(bytes, position, position + length, message.header);
          position += length;
          break;
        }
        case 18: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.settings = readString(bytes, position, length);
          position += length;
          break;
        }
        case 26: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.log = readString(bytes, position, length);
          position += length;
          break;
        }
        default:
          position = skipUnknown(SupportReportResponse, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, SupportReportResponse, tag);
  }
  return message;
}

export function sizeSupportReportResponse(message: SupportReportResponse): number {
  let size = 0;
  if (message.header !== undefined) {
    size += 1 + delimitedSize(sizeResponseHeader(message.header));
  }
  if (message.settings !== '') {
    size += 1 + delimitedSize(utf8Size(message.settings));
  }
  if (message.log !== '') {
    size += 1 + delimitedSize(utf8Size(message.log));
  }
  return size;
}

export function writeSupportReportResponse(message: SupportReportResponse, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.header !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeResponseHeader(message.header)); at = writeResponseHeader(message.header, out, at);
  }
  if (message.settings !== '') {
    out[at++] = 18; at = writeString(out, at, message.settings);
  }
  if (message.log !== '') {
    out[at++] = 26; at = writeString(out, at, message.log);
  }
  return at;
}

let fieldsOfSupportReportResponse: readonly FieldDescriptor[] | undefined;

export const SupportReportResponse: MessageCodec<SupportReportResponse> = {
  typeName: 'quoratepb.SupportReportResponse',
  get fields() {
    fieldsOfSupportReportResponse ??= [
    describeField(1, 'header', 'header', 'header', 'message', { message: ResponseHeader }),
    describeField(2, 'settings', 'settings', 'settings', 'string'),
    describeField(3, 'log', 'log', 'log', 'string'),
    ];
    return fieldsOfSupportReportResponse;
  },
  create: (init = {}) => ({ header: init.header, settings: init.settings ?? '', log: init.log ?? '' }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readSupportReportResponse(bytes, start, end);
  },
  size: sizeSupportReportResponse,
  write: (message, out, offset) => checkRoom(out, writeSupportReportResponse(message, out, offset)),
  encode(message) {
    const out = allocate(sizeSupportReportResponse(message));
    return checkFull(out, writeSupportReportResponse(message, out, 0));
  },
};
