// Written by tools/protogen from proto/backup.proto; change that and run it again.
import type { EnumTable, FieldDescriptor, MessageCodec } from '../codec.ts';
import { allocate } from '../wire/allocate.ts';
import { delimitedSize, emptyBytes, writeBytes } from '../wire/bytes.ts';
import { cursor } from '../wire/cursor.ts';
import { describeEnum, describeField } from '../wire/describe.ts';
import { checkFull, checkPart, checkRoom, located, skipUnknown } from '../wire/message.ts';
import { readInt64 } from '../wire/read-integer.ts';
import { readBool, readInt32, readLength, readTag } from '../wire/read-varint.ts';
import { readString, utf8Size, writeString } from '../wire/text.ts';
import { varintSize, writeVarint } from '../wire/write-varint.ts';
import { ResponseHeader, readResponseHeader, sizeResponseHeader, writeResponseHeader } from './rpc.ts';
import { KeyValue, readKeyValue, sizeKeyValue, writeKeyValue } from './mvccpb.ts';

export const RecoveryAction = {
  PutBack: 0,
  Overwrite: 1,
  Keep: 2,
  KeepCreated: 3,
  LeaseEnded: 4,
} as const;
export type RecoveryAction = (typeof RecoveryAction)[keyof typeof RecoveryAction];

export const RecoveryActionTable: EnumTable = describeEnum('quoratepb.BackupRecovery.Action', {
  PUT_BACK: 0,
  OVERWRITE: 1,
  KEEP: 2,
  KEEP_CREATED: 3,
  LEASE_ENDED: 4,
});

export interface BackupStatusRequest {}

export function readBackupStatusRequest(bytes: Uint8Array, start: number, end: number): BackupStatusRequest {
  const message: BackupStatusRequest = {};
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
          position = skipUnknown(BackupStatusRequest, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BackupStatusRequest, tag);
  }
  return message;
}

export function sizeBackupStatusRequest(_message: BackupStatusRequest): number {
  return 0;
}

export function writeBackupStatusRequest(_message: BackupStatusRequest, _out: Uint8Array, offset: number): number {
  return offset;
}

let fieldsOfBackupStatusRequest: readonly FieldDescriptor[] | undefined;

export const BackupStatusRequest: MessageCodec<BackupStatusRequest> = {
  typeName: 'quoratepb.BackupStatusRequest',
  get fields() {
    fieldsOfBackupStatusRequest ??= [];
    return fieldsOfBackupStatusRequest;
  },
  create: () => ({}),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBackupStatusRequest(bytes, start, end);
  },
  size: sizeBackupStatusRequest,
  write: (message, out, offset) => checkRoom(out, writeBackupStatusRequest(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBackupStatusRequest(message));
    return checkFull(out, writeBackupStatusRequest(message, out, 0));
  },
};

export interface BackupStatusResponse {
  header: ResponseHeader | undefined;
  /** Where the backups are. */
  to: string;
  /** What can be restored, oldest first. Between two spans there is a gap. */
  spans: BackupSpan[];
  /**
   * When the last successful check was, in milliseconds since the Unix epoch; 0 if there was none. A check restores the
   * backup and compares it with the cluster.
   */
  verifiedMs: number;
  /** The revision that was checked. */
  verifiedRevision: number;
  /** Why the last backup or check of this member failed; empty if it succeeded. */
  problem: string;
}

export function readBackupStatusResponse(bytes: Uint8Array, start: number, end: number): BackupStatusResponse {
  const message: BackupStatusResponse = { header: undefined, to: '', spans: [], verifiedMs: 0, verifiedRevision: 0, problem: '' };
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
          message.to = readString(bytes, position, length);
          position += length;
          break;
        }
        case 26: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.spans.push(readBackupSpan(bytes, position, position + length));
          position += length;
          break;
        }
        case 32:
          message.verifiedMs = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 40:
          message.verifiedRevision = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 50: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.problem = readString(bytes, position, length);
          position += length;
          break;
        }
        default:
          position = skipUnknown(BackupStatusResponse, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BackupStatusResponse, tag);
  }
  return message;
}

export function sizeBackupStatusResponse(message: BackupStatusResponse): number {
  let size = 0;
  if (message.header !== undefined) {
    size += 1 + delimitedSize(sizeResponseHeader(message.header));
  }
  if (message.to !== '') {
    size += 1 + delimitedSize(utf8Size(message.to));
  }
  for (const item of message.spans) {
    size += 1 + delimitedSize(sizeBackupSpan(item));
  }
  if (message.verifiedMs !== 0) {
    size += 1 + varintSize(message.verifiedMs);
  }
  if (message.verifiedRevision !== 0) {
    size += 1 + varintSize(message.verifiedRevision);
  }
  if (message.problem !== '') {
    size += 1 + delimitedSize(utf8Size(message.problem));
  }
  return size;
}

export function writeBackupStatusResponse(message: BackupStatusResponse, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.header !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeResponseHeader(message.header)); at = writeResponseHeader(message.header, out, at);
  }
  if (message.to !== '') {
    out[at++] = 18; at = writeString(out, at, message.to);
  }
  for (const item of message.spans) {
    out[at++] = 26; at = writeVarint(out, at, sizeBackupSpan(item)); at = writeBackupSpan(item, out, at);
  }
  if (message.verifiedMs !== 0) {
    out[at++] = 32; at = writeVarint(out, at, message.verifiedMs);
  }
  if (message.verifiedRevision !== 0) {
    out[at++] = 40; at = writeVarint(out, at, message.verifiedRevision);
  }
  if (message.problem !== '') {
    out[at++] = 50; at = writeString(out, at, message.problem);
  }
  return at;
}

let fieldsOfBackupStatusResponse: readonly FieldDescriptor[] | undefined;

export const BackupStatusResponse: MessageCodec<BackupStatusResponse> = {
  typeName: 'quoratepb.BackupStatusResponse',
  get fields() {
    fieldsOfBackupStatusResponse ??= [
    describeField(1, 'header', 'header', 'header', 'message', { message: ResponseHeader }),
    describeField(2, 'to', 'to', 'to', 'string'),
    describeField(3, 'spans', 'spans', 'spans', 'message', { repeated: true, message: BackupSpan }),
    describeField(4, 'verified_ms', 'verifiedMs', 'verifiedMs', 'int64', { integer: 'counter' }),
    describeField(5, 'verified_revision', 'verifiedRevision', 'verifiedRevision', 'int64', { integer: 'counter' }),
    describeField(6, 'problem', 'problem', 'problem', 'string'),
    ];
    return fieldsOfBackupStatusResponse;
  },
  create: (init = {}) => ({ header: init.header, to: init.to ?? '', spans: init.spans ?? [], verifiedMs: init.verifiedMs ?? 0, verifiedRevision: init.verifiedRevision ?? 0, problem: init.problem ?? '' }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBackupStatusResponse(bytes, start, end);
  },
  size: sizeBackupStatusResponse,
  write: (message, out, offset) => checkRoom(out, writeBackupStatusResponse(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBackupStatusResponse(message));
    return checkFull(out, writeBackupStatusResponse(message, out, 0));
  },
};

export interface BackupSpan {
  /** Milliseconds since the Unix epoch. */
  fromMs: number;
  toMs: number;
  fromRevision: number;
  toRevision: number;
}

export function readBackupSpan(bytes: Uint8Array, start: number, end: number): BackupSpan {
  const message: BackupSpan = { fromMs: 0, toMs: 0, fromRevision: 0, toRevision: 0 };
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
          message.fromMs = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 16:
          message.toMs = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 24:
          message.fromRevision = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 32:
          message.toRevision = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(BackupSpan, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BackupSpan, tag);
  }
  return message;
}

export function sizeBackupSpan(message: BackupSpan): number {
  let size = 0;
  if (message.fromMs !== 0) {
    size += 1 + varintSize(message.fromMs);
  }
  if (message.toMs !== 0) {
    size += 1 + varintSize(message.toMs);
  }
  if (message.fromRevision !== 0) {
    size += 1 + varintSize(message.fromRevision);
  }
  if (message.toRevision !== 0) {
    size += 1 + varintSize(message.toRevision);
  }
  return size;
}

export function writeBackupSpan(message: BackupSpan, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.fromMs !== 0) {
    out[at++] = 8; at = writeVarint(out, at, message.fromMs);
  }
  if (message.toMs !== 0) {
    out[at++] = 16; at = writeVarint(out, at, message.toMs);
  }
  if (message.fromRevision !== 0) {
    out[at++] = 24; at = writeVarint(out, at, message.fromRevision);
  }
  if (message.toRevision !== 0) {
    out[at++] = 32; at = writeVarint(out, at, message.toRevision);
  }
  return at;
}

let fieldsOfBackupSpan: readonly FieldDescriptor[] | undefined;

export const BackupSpan: MessageCodec<BackupSpan> = {
  typeName: 'quoratepb.BackupSpan',
  get fields() {
    fieldsOfBackupSpan ??= [
    describeField(1, 'from_ms', 'fromMs', 'fromMs', 'int64', { integer: 'counter' }),
    describeField(2, 'to_ms', 'toMs', 'toMs', 'int64', { integer: 'counter' }),
    describeField(3, 'from_revision', 'fromRevision', 'fromRevision', 'int64', { integer: 'counter' }),
    describeField(4, 'to_revision', 'toRevision', 'toRevision', 'int64', { integer: 'counter' }),
    ];
    return fieldsOfBackupSpan;
  },
  create: (init = {}) => ({ fromMs: init.fromMs ?? 0, toMs: init.toMs ?? 0, fromRevision: init.fromRevision ?? 0, toRevision: init.toRevision ?? 0 }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBackupSpan(bytes, start, end);
  },
  size: sizeBackupSpan,
  write: (message, out, offset) => checkRoom(out, writeBackupSpan(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBackupSpan(message));
    return checkFull(out, writeBackupSpan(message, out, 0));
  },
};

/** A recovery point: a revision or a time. */
export interface BackupMoment {
  /** Milliseconds since the Unix epoch. */
  atMs: number;
  revision: number;
}

export function readBackupMoment(bytes: Uint8Array, start: number, end: number, before?: BackupMoment | undefined): BackupMoment {
  const message: BackupMoment = before ?? { atMs: 0, revision: 0 };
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
          message.atMs = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 16:
          message.revision = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(BackupMoment, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BackupMoment, tag);
  }
  return message;
}

export function sizeBackupMoment(message: BackupMoment): number {
  let size = 0;
  if (message.atMs !== 0) {
    size += 1 + varintSize(message.atMs);
  }
  if (message.revision !== 0) {
    size += 1 + varintSize(message.revision);
  }
  return size;
}

export function writeBackupMoment(message: BackupMoment, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.atMs !== 0) {
    out[at++] = 8; at = writeVarint(out, at, message.atMs);
  }
  if (message.revision !== 0) {
    out[at++] = 16; at = writeVarint(out, at, message.revision);
  }
  return at;
}

let fieldsOfBackupMoment: readonly FieldDescriptor[] | undefined;

export const BackupMoment: MessageCodec<BackupMoment> = {
  typeName: 'quoratepb.BackupMoment',
  get fields() {
    fieldsOfBackupMoment ??= [
    describeField(1, 'at_ms', 'atMs', 'atMs', 'int64', { integer: 'counter' }),
    describeField(2, 'revision', 'revision', 'revision', 'int64', { integer: 'counter' }),
    ];
    return fieldsOfBackupMoment;
  },
  create: (init = {}) => ({ atMs: init.atMs ?? 0, revision: init.revision ?? 0 }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBackupMoment(bytes, start, end);
  },
  size: sizeBackupMoment,
  write: (message, out, offset) => checkRoom(out, writeBackupMoment(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBackupMoment(message));
    return checkFull(out, writeBackupMoment(message, out, 0));
  },
};

/** The member is still restoring the recovery point. Ask again in a second. */
export interface BackupOpening {
  doneBytes: number;
  totalBytes: number;
}

export function readBackupOpening(bytes: Uint8Array, start: number, end: number, before?: BackupOpening | undefined): BackupOpening {
  const message: BackupOpening = before ?? { doneBytes: 0, totalBytes: 0 };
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
          message.doneBytes = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 16:
          message.totalBytes = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(BackupOpening, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BackupOpening, tag);
  }
  return message;
}

export function sizeBackupOpening(message: BackupOpening): number {
  let size = 0;
  if (message.doneBytes !== 0) {
    size += 1 + varintSize(message.doneBytes);
  }
  if (message.totalBytes !== 0) {
    size += 1 + varintSize(message.totalBytes);
  }
  return size;
}

export function writeBackupOpening(message: BackupOpening, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.doneBytes !== 0) {
    out[at++] = 8; at = writeVarint(out, at, message.doneBytes);
  }
  if (message.totalBytes !== 0) {
    out[at++] = 16; at = writeVarint(out, at, message.totalBytes);
  }
  return at;
}

let fieldsOfBackupOpening: readonly FieldDescriptor[] | undefined;

export const BackupOpening: MessageCodec<BackupOpening> = {
  typeName: 'quoratepb.BackupOpening',
  get fields() {
    fieldsOfBackupOpening ??= [
    describeField(1, 'done_bytes', 'doneBytes', 'doneBytes', 'int64', { integer: 'counter' }),
    describeField(2, 'total_bytes', 'totalBytes', 'totalBytes', 'int64', { integer: 'counter' }),
    ];
    return fieldsOfBackupOpening;
  },
  create: (init = {}) => ({ doneBytes: init.doneBytes ?? 0, totalBytes: init.totalBytes ?? 0 }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBackupOpening(bytes, start, end);
  },
  size: sizeBackupOpening,
  write: (message, out, offset) => checkRoom(out, writeBackupOpening(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBackupOpening(message));
    return checkFull(out, writeBackupOpening(message, out, 0));
  },
};

export interface BackupRangeRequest {
  moment: BackupMoment | undefined;
  key: Uint8Array;
  rangeEnd: Uint8Array;
  /** Most keys to return; 1000 by default. Long values make it fewer. */
  limit: number;
  keysOnly: boolean;
}

export function readBackupRangeRequest(bytes: Uint8Array, start: number, end: number): BackupRangeRequest {
  const message: BackupRangeRequest = { moment: undefined, key: emptyBytes, rangeEnd: emptyBytes, limit: 0, keysOnly: false };
  const { buffer, byteOffset } = bytes;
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
          message.moment = readBackupMoment(bytes, position, position + length, message.moment);
          position += length;
          break;
        }
        case 18: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.key = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        case 26: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.rangeEnd = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        case 32:
          message.limit = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 40:
          message.keysOnly = readBool(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(BackupRangeRequest, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BackupRangeRequest, tag);
  }
  return message;
}

export function sizeBackupRangeRequest(message: BackupRangeRequest): number {
  let size = 0;
  if (message.moment !== undefined) {
    size += 1 + delimitedSize(sizeBackupMoment(message.moment));
  }
  if (message.key.length > 0) {
    size += 1 + delimitedSize(message.key.length);
  }
  if (message.rangeEnd.length > 0) {
    size += 1 + delimitedSize(message.rangeEnd.length);
  }
  if (message.limit !== 0) {
    size += 1 + varintSize(message.limit);
  }
  if (message.keysOnly) {
    size += 2;
  }
  return size;
}

export function writeBackupRangeRequest(message: BackupRangeRequest, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.moment !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeBackupMoment(message.moment)); at = writeBackupMoment(message.moment, out, at);
  }
  if (message.key.length > 0) {
    out[at++] = 18; at = writeBytes(out, at, message.key);
  }
  if (message.rangeEnd.length > 0) {
    out[at++] = 26; at = writeBytes(out, at, message.rangeEnd);
  }
  if (message.limit !== 0) {
    out[at++] = 32; at = writeVarint(out, at, message.limit);
  }
  if (message.keysOnly) {
    out[at++] = 40; out[at++] = message.keysOnly ? 1 : 0;
  }
  return at;
}

let fieldsOfBackupRangeRequest: readonly FieldDescriptor[] | undefined;

export const BackupRangeRequest: MessageCodec<BackupRangeRequest> = {
  typeName: 'quoratepb.BackupRangeRequest',
  get fields() {
    fieldsOfBackupRangeRequest ??= [
    describeField(1, 'moment', 'moment', 'moment', 'message', { message: BackupMoment }),
    describeField(2, 'key', 'key', 'key', 'bytes'),
    describeField(3, 'range_end', 'rangeEnd', 'rangeEnd', 'bytes'),
    describeField(4, 'limit', 'limit', 'limit', 'int64', { integer: 'counter' }),
    describeField(5, 'keys_only', 'keysOnly', 'keysOnly', 'bool'),
    ];
    return fieldsOfBackupRangeRequest;
  },
  create: (init = {}) => ({ moment: init.moment, key: init.key ?? emptyBytes, rangeEnd: init.rangeEnd ?? emptyBytes, limit: init.limit ?? 0, keysOnly: init.keysOnly ?? false }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBackupRangeRequest(bytes, start, end);
  },
  size: sizeBackupRangeRequest,
  write: (message, out, offset) => checkRoom(out, writeBackupRangeRequest(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBackupRangeRequest(message));
    return checkFull(out, writeBackupRangeRequest(message, out, 0));
  },
};

export interface BackupRangeResponse {
  header: ResponseHeader | undefined;
  /** Without it, the other fields are valid. */
  opening: BackupOpening | undefined;
  /** The revision of the recovery point. Pass it for the next page. */
  revision: number;
  /** In the order of their keys. */
  kvs: KeyValue[];
  /** The key at which the next page begins; empty after the last page. */
  nextKey: Uint8Array;
  /** Why values may be wrong. */
  warnings?: string[];
}

export function readBackupRangeResponse(bytes: Uint8Array, start: number, end: number): BackupRangeResponse {
  const message: BackupRangeResponse = { header: undefined, opening: undefined, revision: 0, kvs: [], nextKey: emptyBytes, warnings: [] };
  const { buffer, byteOffset } = bytes;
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
          message.opening = readBackupOpening(bytes, position, position + length, message.opening);
          position += length;
          break;
        }
        case 24:
          message.revision = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 34: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.kvs.push(readKeyValue(bytes, position, position + length));
          position += length;
          break;
        }
        case 42: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.nextKey = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        case 50: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.warnings?.push(readString(bytes, position, length));
          position += length;
          break;
        }
        default:
          position = skipUnknown(BackupRangeResponse, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BackupRangeResponse, tag);
  }
  return message;
}

export function sizeBackupRangeResponse(message: BackupRangeResponse): number {
  let size = 0;
  if (message.header !== undefined) {
    size += 1 + delimitedSize(sizeResponseHeader(message.header));
  }
  if (message.opening !== undefined) {
    size += 1 + delimitedSize(sizeBackupOpening(message.opening));
  }
  if (message.revision !== 0) {
    size += 1 + varintSize(message.revision);
  }
  for (const item of message.kvs) {
    size += 1 + delimitedSize(sizeKeyValue(item));
  }
  if (message.nextKey.length > 0) {
    size += 1 + delimitedSize(message.nextKey.length);
  }
  for (const item of (message.warnings ?? [])) {
    size += 1 + delimitedSize(utf8Size(item));
  }
  return size;
}

export function writeBackupRangeResponse(message: BackupRangeResponse, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.header !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeResponseHeader(message.header)); at = writeResponseHeader(message.header, out, at);
  }
  if (message.opening !== undefined) {
    out[at++] = 18; at = writeVarint(out, at, sizeBackupOpening(message.opening)); at = writeBackupOpening(message.opening, out, at);
  }
  if (message.revision !== 0) {
    out[at++] = 24; at = writeVarint(out, at, message.revision);
  }
  for (const item of message.kvs) {
    out[at++] = 34; at = writeVarint(out, at, sizeKeyValue(item)); at = writeKeyValue(item, out, at);
  }
  if (message.nextKey.length > 0) {
    out[at++] = 42; at = writeBytes(out, at, message.nextKey);
  }
  for (const item of (message.warnings ?? [])) {
    out[at++] = 50; at = writeString(out, at, item);
  }
  return at;
}

let fieldsOfBackupRangeResponse: readonly FieldDescriptor[] | undefined;

export const BackupRangeResponse: MessageCodec<BackupRangeResponse> = {
  typeName: 'quoratepb.BackupRangeResponse',
  get fields() {
    fieldsOfBackupRangeResponse ??= [
    describeField(1, 'header', 'header', 'header', 'message', { message: ResponseHeader }),
    describeField(2, 'opening', 'opening', 'opening', 'message', { message: BackupOpening }),
    describeField(3, 'revision', 'revision', 'revision', 'int64', { integer: 'counter' }),
    describeField(4, 'kvs', 'kvs', 'kvs', 'message', { repeated: true, message: KeyValue }),
    describeField(5, 'next_key', 'nextKey', 'nextKey', 'bytes'),
    describeField(6, 'warnings', 'warnings', 'warnings', 'string', { repeated: true }),
    ];
    return fieldsOfBackupRangeResponse;
  },
  create: (init = {}) => ({ header: init.header, opening: init.opening, revision: init.revision ?? 0, kvs: init.kvs ?? [], nextKey: init.nextKey ?? emptyBytes, warnings: init.warnings ?? [] }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBackupRangeResponse(bytes, start, end);
  },
  size: sizeBackupRangeResponse,
  write: (message, out, offset) => checkRoom(out, writeBackupRangeResponse(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBackupRangeResponse(message));
    return checkFull(out, writeBackupRangeResponse(message, out, 0));
  },
};

export interface BackupDiffRequest {
  moment: BackupMoment | undefined;
  key: Uint8Array;
  rangeEnd: Uint8Array;
  limit: number;
  keysOnly: boolean;
}

export function readBackupDiffRequest(bytes: Uint8Array, start: number, end: number): BackupDiffRequest {
  const message: BackupDiffRequest = { moment: undefined, key: emptyBytes, rangeEnd: emptyBytes, limit: 0, keysOnly: false };
  const { buffer, byteOffset } = bytes;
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
          message.moment = readBackupMoment(bytes, position, position + length, message.moment);
          position += length;
          break;
        }
        case 18: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.key = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        case 26: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.rangeEnd = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        case 32:
          message.limit = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 40:
          message.keysOnly = readBool(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(BackupDiffRequest, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BackupDiffRequest, tag);
  }
  return message;
}

export function sizeBackupDiffRequest(message: BackupDiffRequest): number {
  let size = 0;
  if (message.moment !== undefined) {
    size += 1 + delimitedSize(sizeBackupMoment(message.moment));
  }
  if (message.key.length > 0) {
    size += 1 + delimitedSize(message.key.length);
  }
  if (message.rangeEnd.length > 0) {
    size += 1 + delimitedSize(message.rangeEnd.length);
  }
  if (message.limit !== 0) {
    size += 1 + varintSize(message.limit);
  }
  if (message.keysOnly) {
    size += 2;
  }
  return size;
}

export function writeBackupDiffRequest(message: BackupDiffRequest, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.moment !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeBackupMoment(message.moment)); at = writeBackupMoment(message.moment, out, at);
  }
  if (message.key.length > 0) {
    out[at++] = 18; at = writeBytes(out, at, message.key);
  }
  if (message.rangeEnd.length > 0) {
    out[at++] = 26; at = writeBytes(out, at, message.rangeEnd);
  }
  if (message.limit !== 0) {
    out[at++] = 32; at = writeVarint(out, at, message.limit);
  }
  if (message.keysOnly) {
    out[at++] = 40; out[at++] = message.keysOnly ? 1 : 0;
  }
  return at;
}

let fieldsOfBackupDiffRequest: readonly FieldDescriptor[] | undefined;

export const BackupDiffRequest: MessageCodec<BackupDiffRequest> = {
  typeName: 'quoratepb.BackupDiffRequest',
  get fields() {
    fieldsOfBackupDiffRequest ??= [
    describeField(1, 'moment', 'moment', 'moment', 'message', { message: BackupMoment }),
    describeField(2, 'key', 'key', 'key', 'bytes'),
    describeField(3, 'range_end', 'rangeEnd', 'rangeEnd', 'bytes'),
    describeField(4, 'limit', 'limit', 'limit', 'int64', { integer: 'counter' }),
    describeField(5, 'keys_only', 'keysOnly', 'keysOnly', 'bool'),
    ];
    return fieldsOfBackupDiffRequest;
  },
  create: (init = {}) => ({ moment: init.moment, key: init.key ?? emptyBytes, rangeEnd: init.rangeEnd ?? emptyBytes, limit: init.limit ?? 0, keysOnly: init.keysOnly ?? false }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBackupDiffRequest(bytes, start, end);
  },
  size: sizeBackupDiffRequest,
  write: (message, out, offset) => checkRoom(out, writeBackupDiffRequest(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBackupDiffRequest(message));
    return checkFull(out, writeBackupDiffRequest(message, out, 0));
  },
};

export interface BackupDiffResponse {
  header: ResponseHeader | undefined;
  opening: BackupOpening | undefined;
  revision: number;
  /** In the order of their keys. */
  changes: BackupChange[];
  /** The key at which the next page begins; empty after the last page. */
  nextKey: Uint8Array;
  /** Why values may be wrong. */
  warnings?: string[];
}

export function readBackupDiffResponse(bytes: Uint8Array, start: number, end: number): BackupDiffResponse {
  const message: BackupDiffResponse = { header: undefined, opening: undefined, revision: 0, changes: [], nextKey: emptyBytes, warnings: [] };
  const { buffer, byteOffset } = bytes;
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
          message.opening = readBackupOpening(bytes, position, position + length, message.opening);
          position += length;
          break;
        }
        case 24:
          message.revision = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 34: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.changes.push(readBackupChange(bytes, position, position + length));
          position += length;
          break;
        }
        case 42: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.nextKey = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        case 50: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.warnings?.push(readString(bytes, position, length));
          position += length;
          break;
        }
        default:
          position = skipUnknown(BackupDiffResponse, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BackupDiffResponse, tag);
  }
  return message;
}

export function sizeBackupDiffResponse(message: BackupDiffResponse): number {
  let size = 0;
  if (message.header !== undefined) {
    size += 1 + delimitedSize(sizeResponseHeader(message.header));
  }
  if (message.opening !== undefined) {
    size += 1 + delimitedSize(sizeBackupOpening(message.opening));
  }
  if (message.revision !== 0) {
    size += 1 + varintSize(message.revision);
  }
  for (const item of message.changes) {
    size += 1 + delimitedSize(sizeBackupChange(item));
  }
  if (message.nextKey.length > 0) {
    size += 1 + delimitedSize(message.nextKey.length);
  }
  for (const item of (message.warnings ?? [])) {
    size += 1 + delimitedSize(utf8Size(item));
  }
  return size;
}

export function writeBackupDiffResponse(message: BackupDiffResponse, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.header !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeResponseHeader(message.header)); at = writeResponseHeader(message.header, out, at);
  }
  if (message.opening !== undefined) {
    out[at++] = 18; at = writeVarint(out, at, sizeBackupOpening(message.opening)); at = writeBackupOpening(message.opening, out, at);
  }
  if (message.revision !== 0) {
    out[at++] = 24; at = writeVarint(out, at, message.revision);
  }
  for (const item of message.changes) {
    out[at++] = 34; at = writeVarint(out, at, sizeBackupChange(item)); at = writeBackupChange(item, out, at);
  }
  if (message.nextKey.length > 0) {
    out[at++] = 42; at = writeBytes(out, at, message.nextKey);
  }
  for (const item of (message.warnings ?? [])) {
    out[at++] = 50; at = writeString(out, at, item);
  }
  return at;
}

let fieldsOfBackupDiffResponse: readonly FieldDescriptor[] | undefined;

export const BackupDiffResponse: MessageCodec<BackupDiffResponse> = {
  typeName: 'quoratepb.BackupDiffResponse',
  get fields() {
    fieldsOfBackupDiffResponse ??= [
    describeField(1, 'header', 'header', 'header', 'message', { message: ResponseHeader }),
    describeField(2, 'opening', 'opening', 'opening', 'message', { message: BackupOpening }),
    describeField(3, 'revision', 'revision', 'revision', 'int64', { integer: 'counter' }),
    describeField(4, 'changes', 'changes', 'changes', 'message', { repeated: true, message: BackupChange }),
    describeField(5, 'next_key', 'nextKey', 'nextKey', 'bytes'),
    describeField(6, 'warnings', 'warnings', 'warnings', 'string', { repeated: true }),
    ];
    return fieldsOfBackupDiffResponse;
  },
  create: (init = {}) => ({ header: init.header, opening: init.opening, revision: init.revision ?? 0, changes: init.changes ?? [], nextKey: init.nextKey ?? emptyBytes, warnings: init.warnings ?? [] }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBackupDiffResponse(bytes, start, end);
  },
  size: sizeBackupDiffResponse,
  write: (message, out, offset) => checkRoom(out, writeBackupDiffResponse(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBackupDiffResponse(message));
    return checkFull(out, writeBackupDiffResponse(message, out, 0));
  },
};

export interface BackupChange {
  key: Uint8Array;
  /** The key at the recovery point; absent if it was created since. */
  before: KeyValue | undefined;
  /** The current key; absent if it was deleted since. */
  after: KeyValue | undefined;
}

export function readBackupChange(bytes: Uint8Array, start: number, end: number): BackupChange {
  const message: BackupChange = { key: emptyBytes, before: undefined, after: undefined };
  const { buffer, byteOffset } = bytes;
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
          message.key = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        case 18: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.before = readKeyValue(bytes, position, position + length, message.before);
          position += length;
          break;
        }
        case 26: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.after = readKeyValue(bytes, position, position + length, message.after);
          position += length;
          break;
        }
        default:
          position = skipUnknown(BackupChange, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BackupChange, tag);
  }
  return message;
}

export function sizeBackupChange(message: BackupChange): number {
  let size = 0;
  if (message.key.length > 0) {
    size += 1 + delimitedSize(message.key.length);
  }
  if (message.before !== undefined) {
    size += 1 + delimitedSize(sizeKeyValue(message.before));
  }
  if (message.after !== undefined) {
    size += 1 + delimitedSize(sizeKeyValue(message.after));
  }
  return size;
}

export function writeBackupChange(message: BackupChange, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.key.length > 0) {
    out[at++] = 10; at = writeBytes(out, at, message.key);
  }
  if (message.before !== undefined) {
    out[at++] = 18; at = writeVarint(out, at, sizeKeyValue(message.before)); at = writeKeyValue(message.before, out, at);
  }
  if (message.after !== undefined) {
    out[at++] = 26; at = writeVarint(out, at, sizeKeyValue(message.after)); at = writeKeyValue(message.after, out, at);
  }
  return at;
}

let fieldsOfBackupChange: readonly FieldDescriptor[] | undefined;

export const BackupChange: MessageCodec<BackupChange> = {
  typeName: 'quoratepb.BackupChange',
  get fields() {
    fieldsOfBackupChange ??= [
    describeField(1, 'key', 'key', 'key', 'bytes'),
    describeField(2, 'before', 'before', 'before', 'message', { message: KeyValue }),
    describeField(3, 'after', 'after', 'after', 'message', { message: KeyValue }),
    ];
    return fieldsOfBackupChange;
  },
  create: (init = {}) => ({ key: init.key ?? emptyBytes, before: init.before, after: init.after }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBackupChange(bytes, start, end);
  },
  size: sizeBackupChange,
  write: (message, out, offset) => checkRoom(out, writeBackupChange(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBackupChange(message));
    return checkFull(out, writeBackupChange(message, out, 0));
  },
};

export interface BackupRecoverRequest {
  moment: BackupMoment | undefined;
  keys: BackupKeys[];
  /** Also replace keys that exist with another value. */
  overwrite: boolean;
  /** Only say what would happen. */
  dryRun: boolean;
  /**
   * The revision in the header of a dry run's response. The keys are compared as the cluster had them then, so nothing
   * is written that the dry run has not shown, and keys that were changed since stay. Fails if it has been compacted.
   */
  previewRevision?: number;
}

export function readBackupRecoverRequest(bytes: Uint8Array, start: number, end: number): BackupRecoverRequest {
  const message: BackupRecoverRequest = { moment: undefined, keys: [], overwrite: false, dryRun: false, previewRevision: 0 };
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
          message.moment = readBackupMoment(bytes, position, position + length, message.moment);
          position += length;
          break;
        }
        case 18: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.keys.push(readBackupKeys(bytes, position, position + length));
          position += length;
          break;
        }
        case 24:
          message.overwrite = readBool(bytes, position, end);
          position = cursor.position;
          break;
        case 32:
          message.dryRun = readBool(bytes, position, end);
          position = cursor.position;
          break;
        case 40:
          message.previewRevision = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(BackupRecoverRequest, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BackupRecoverRequest, tag);
  }
  return message;
}

export function sizeBackupRecoverRequest(message: BackupRecoverRequest): number {
  let size = 0;
  if (message.moment !== undefined) {
    size += 1 + delimitedSize(sizeBackupMoment(message.moment));
  }
  for (const item of message.keys) {
    size += 1 + delimitedSize(sizeBackupKeys(item));
  }
  if (message.overwrite) {
    size += 2;
  }
  if (message.dryRun) {
    size += 2;
  }
  if ((message.previewRevision ?? 0) !== 0) {
    size += 1 + varintSize((message.previewRevision ?? 0));
  }
  return size;
}

export function writeBackupRecoverRequest(message: BackupRecoverRequest, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.moment !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeBackupMoment(message.moment)); at = writeBackupMoment(message.moment, out, at);
  }
  for (const item of message.keys) {
    out[at++] = 18; at = writeVarint(out, at, sizeBackupKeys(item)); at = writeBackupKeys(item, out, at);
  }
  if (message.overwrite) {
    out[at++] = 24; out[at++] = message.overwrite ? 1 : 0;
  }
  if (message.dryRun) {
    out[at++] = 32; out[at++] = message.dryRun ? 1 : 0;
  }
  if ((message.previewRevision ?? 0) !== 0) {
    out[at++] = 40; at = writeVarint(out, at, (message.previewRevision ?? 0));
  }
  return at;
}

let fieldsOfBackupRecoverRequest: readonly FieldDescriptor[] | undefined;

export const BackupRecoverRequest: MessageCodec<BackupRecoverRequest> = {
  typeName: 'quoratepb.BackupRecoverRequest',
  get fields() {
    fieldsOfBackupRecoverRequest ??= [
    describeField(1, 'moment', 'moment', 'moment', 'message', { message: BackupMoment }),
    describeField(2, 'keys', 'keys', 'keys', 'message', { repeated: true, message: BackupKeys }),
    describeField(3, 'overwrite', 'overwrite', 'overwrite', 'bool'),
    describeField(4, 'dry_run', 'dryRun', 'dryRun', 'bool'),
    describeField(5, 'preview_revision', 'previewRevision', 'previewRevision', 'int64', { integer: 'counter' }),
    ];
    return fieldsOfBackupRecoverRequest;
  },
  create: (init = {}) => ({ moment: init.moment, keys: init.keys ?? [], overwrite: init.overwrite ?? false, dryRun: init.dryRun ?? false, previewRevision: init.previewRevision ?? 0 }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBackupRecoverRequest(bytes, start, end);
  },
  size: sizeBackupRecoverRequest,
  write: (message, out, offset) => checkRoom(out, writeBackupRecoverRequest(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBackupRecoverRequest(message));
    return checkFull(out, writeBackupRecoverRequest(message, out, 0));
  },
};

/** A key, or a range of keys if there is an end. */
export interface BackupKeys {
  key: Uint8Array;
  rangeEnd: Uint8Array;
}

export function readBackupKeys(bytes: Uint8Array, start: number, end: number): BackupKeys {
  const message: BackupKeys = { key: emptyBytes, rangeEnd: emptyBytes };
  const { buffer, byteOffset } = bytes;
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
          message.key = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        case 18: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.rangeEnd = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        default:
          position = skipUnknown(BackupKeys, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BackupKeys, tag);
  }
  return message;
}

export function sizeBackupKeys(message: BackupKeys): number {
  let size = 0;
  if (message.key.length > 0) {
    size += 1 + delimitedSize(message.key.length);
  }
  if (message.rangeEnd.length > 0) {
    size += 1 + delimitedSize(message.rangeEnd.length);
  }
  return size;
}

export function writeBackupKeys(message: BackupKeys, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.key.length > 0) {
    out[at++] = 10; at = writeBytes(out, at, message.key);
  }
  if (message.rangeEnd.length > 0) {
    out[at++] = 18; at = writeBytes(out, at, message.rangeEnd);
  }
  return at;
}

let fieldsOfBackupKeys: readonly FieldDescriptor[] | undefined;

export const BackupKeys: MessageCodec<BackupKeys> = {
  typeName: 'quoratepb.BackupKeys',
  get fields() {
    fieldsOfBackupKeys ??= [
    describeField(1, 'key', 'key', 'key', 'bytes'),
    describeField(2, 'range_end', 'rangeEnd', 'rangeEnd', 'bytes'),
    ];
    return fieldsOfBackupKeys;
  },
  create: (init = {}) => ({ key: init.key ?? emptyBytes, rangeEnd: init.rangeEnd ?? emptyBytes }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBackupKeys(bytes, start, end);
  },
  size: sizeBackupKeys,
  write: (message, out, offset) => checkRoom(out, writeBackupKeys(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBackupKeys(message));
    return checkFull(out, writeBackupKeys(message, out, 0));
  },
};

export interface BackupRecoverResponse {
  /** Its revision is that of the last write. In a dry run, it is the one at which the keys were compared. */
  header: ResponseHeader | undefined;
  opening: BackupOpening | undefined;
  revision: number;
  /** What happens to each key that is different, in the order of the keys. */
  keys: BackupRecovery[];
  /** What to know before: why values may be wrong, and owners of Kubernetes objects that are missing. */
  warnings: string[];
}

export function readBackupRecoverResponse(bytes: Uint8Array, start: number, end: number): BackupRecoverResponse {
  const message: BackupRecoverResponse = { header: undefined, opening: undefined, revision: 0, keys: [], warnings: [] };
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
          message.opening = readBackupOpening(bytes, position, position + length, message.opening);
          position += length;
          break;
        }
        case 24:
          message.revision = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 34: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.keys.push(readBackupRecovery(bytes, position, position + length));
          position += length;
          break;
        }
        case 42: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.warnings.push(readString(bytes, position, length));
          position += length;
          break;
        }
        default:
          position = skipUnknown(BackupRecoverResponse, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BackupRecoverResponse, tag);
  }
  return message;
}

export function sizeBackupRecoverResponse(message: BackupRecoverResponse): number {
  let size = 0;
  if (message.header !== undefined) {
    size += 1 + delimitedSize(sizeResponseHeader(message.header));
  }
  if (message.opening !== undefined) {
    size += 1 + delimitedSize(sizeBackupOpening(message.opening));
  }
  if (message.revision !== 0) {
    size += 1 + varintSize(message.revision);
  }
  for (const item of message.keys) {
    size += 1 + delimitedSize(sizeBackupRecovery(item));
  }
  for (const item of message.warnings) {
    size += 1 + delimitedSize(utf8Size(item));
  }
  return size;
}

export function writeBackupRecoverResponse(message: BackupRecoverResponse, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.header !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeResponseHeader(message.header)); at = writeResponseHeader(message.header, out, at);
  }
  if (message.opening !== undefined) {
    out[at++] = 18; at = writeVarint(out, at, sizeBackupOpening(message.opening)); at = writeBackupOpening(message.opening, out, at);
  }
  if (message.revision !== 0) {
    out[at++] = 24; at = writeVarint(out, at, message.revision);
  }
  for (const item of message.keys) {
    out[at++] = 34; at = writeVarint(out, at, sizeBackupRecovery(item)); at = writeBackupRecovery(item, out, at);
  }
  for (const item of message.warnings) {
    out[at++] = 42; at = writeString(out, at, item);
  }
  return at;
}

let fieldsOfBackupRecoverResponse: readonly FieldDescriptor[] | undefined;

export const BackupRecoverResponse: MessageCodec<BackupRecoverResponse> = {
  typeName: 'quoratepb.BackupRecoverResponse',
  get fields() {
    fieldsOfBackupRecoverResponse ??= [
    describeField(1, 'header', 'header', 'header', 'message', { message: ResponseHeader }),
    describeField(2, 'opening', 'opening', 'opening', 'message', { message: BackupOpening }),
    describeField(3, 'revision', 'revision', 'revision', 'int64', { integer: 'counter' }),
    describeField(4, 'keys', 'keys', 'keys', 'message', { repeated: true, message: BackupRecovery }),
    describeField(5, 'warnings', 'warnings', 'warnings', 'string', { repeated: true }),
    ];
    return fieldsOfBackupRecoverResponse;
  },
  create: (init = {}) => ({ header: init.header, opening: init.opening, revision: init.revision ?? 0, keys: init.keys ?? [], warnings: init.warnings ?? [] }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBackupRecoverResponse(bytes, start, end);
  },
  size: sizeBackupRecoverResponse,
  write: (message, out, offset) => checkRoom(out, writeBackupRecoverResponse(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBackupRecoverResponse(message));
    return checkFull(out, writeBackupRecoverResponse(message, out, 0));
  },
};

export interface BackupRecovery {
  key: Uint8Array;
  action: RecoveryAction;
}

export function readBackupRecovery(bytes: Uint8Array, start: number, end: number): BackupRecovery {
  const message: BackupRecovery = { key: emptyBytes, action: 0 };
  const { buffer, byteOffset } = bytes;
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
          message.key = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        case 16:
          message.action = readInt32(bytes, position, end) as RecoveryAction;
          position = cursor.position;
          break;
        default:
          position = skipUnknown(BackupRecovery, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BackupRecovery, tag);
  }
  return message;
}

export function sizeBackupRecovery(message: BackupRecovery): number {
  let size = 0;
  if (message.key.length > 0) {
    size += 1 + delimitedSize(message.key.length);
  }
  if (message.action !== 0) {
    size += 1 + varintSize(message.action);
  }
  return size;
}

export function writeBackupRecovery(message: BackupRecovery, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.key.length > 0) {
    out[at++] = 10; at = writeBytes(out, at, message.key);
  }
  if (message.action !== 0) {
    out[at++] = 16; at = writeVarint(out, at, message.action);
  }
  return at;
}

let fieldsOfBackupRecovery: readonly FieldDescriptor[] | undefined;

export const BackupRecovery: MessageCodec<BackupRecovery> = {
  typeName: 'quoratepb.BackupRecovery',
  get fields() {
    fieldsOfBackupRecovery ??= [
    describeField(1, 'key', 'key', 'key', 'bytes'),
    describeField(2, 'action', 'action', 'action', 'enum', { enum: RecoveryActionTable }),
    ];
    return fieldsOfBackupRecovery;
  },
  create: (init = {}) => ({ key: init.key ?? emptyBytes, action: init.action ?? 0 }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBackupRecovery(bytes, start, end);
  },
  size: sizeBackupRecovery,
  write: (message, out, offset) => checkRoom(out, writeBackupRecovery(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBackupRecovery(message));
    return checkFull(out, writeBackupRecovery(message, out, 0));
  },
};
