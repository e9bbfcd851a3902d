// Written by tools/protogen from proto/usage.proto; change that and run it again.
import type { FieldDescriptor, MessageCodec } from '../codec.ts';
import { allocate } from '../wire/allocate.ts';
import { delimitedSize, emptyBytes, writeBytes } from '../wire/bytes.ts';
import { cursor } from '../wire/cursor.ts';
import { describeField } from '../wire/describe.ts';
import { checkFull, checkPart, checkRoom, located, skipUnknown } from '../wire/message.ts';
import { readInt64 } from '../wire/read-integer.ts';
import { readBool, readLength, readTag } from '../wire/read-varint.ts';
import { checkDepth } from '../wire/skip.ts';
import { varintSize, writeVarint } from '../wire/write-varint.ts';
import { ResponseHeader, readResponseHeader, sizeResponseHeader, writeResponseHeader } from './rpc.ts';

export interface UsageRequest {
  /** Empty for all keys. */
  prefix: Uint8Array;
  /** The length of each list: 10 by default, at most 100. */
  limit: number;
  /** The byte that separates the levels in a key: "/" by default. */
  separator: Uint8Array;
  /** Counts nothing: returns only the quotas, the revisions and the size of the database. */
  quotasOnly: boolean;
  /** Lets `quoratectl console` answer for an etcd, by reading all its keys and their history. Members ignore it. */
  mayScan: boolean;
}

export function readUsageRequest(bytes: Uint8Array, start: number, end: number): UsageRequest {
  const message: UsageRequest = { prefix: emptyBytes, limit: 0, separator: emptyBytes, quotasOnly: false, mayScan: false };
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
          message.prefix = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        case 16:
          message.limit = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 26: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.separator = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        case 32:
          message.quotasOnly = readBool(bytes, position, end);
          position = cursor.position;
          break;
        case 40:
          message.mayScan = readBool(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(UsageRequest, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, UsageRequest, tag);
  }
  return message;
}

export function sizeUsageRequest(message: UsageRequest): number {
  let size = 0;
  if (message.prefix.length > 0) {
    size += 1 + delimitedSize(message.prefix.length);
  }
  if (message.limit !== 0) {
    size += 1 + varintSize(message.limit);
  }
  if (message.separator.length > 0) {
    size += 1 + delimitedSize(message.separator.length);
  }
  if (message.quotasOnly) {
    size += 2;
  }
  if (message.mayScan) {
    size += 2;
  }
  return size;
}

export function writeUsageRequest(message: UsageRequest, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.prefix.length > 0) {
    out[at++] = 10; at = writeBytes(out, at, message.prefix);
  }
  if (message.limit !== 0) {
    out[at++] = 16; at = writeVarint(out, at, message.limit);
  }
  if (message.separator.length > 0) {
    out[at++] = 26; at = writeBytes(out, at, message.separator);
  }
  if (message.quotasOnly) {
    out[at++] = 32; out[at++] = message.quotasOnly ? 1 : 0;
  }
  if (message.mayScan) {
    out[at++] = 40; out[at++] = message.mayScan ? 1 : 0;
  }
  return at;
}

let fieldsOfUsageRequest: readonly FieldDescriptor[] | undefined;

export const UsageRequest: MessageCodec<UsageRequest> = {
  typeName: 'quoratepb.UsageRequest',
  get fields() {
    fieldsOfUsageRequest ??= [
    describeField(1, 'prefix', 'prefix', 'prefix', 'bytes'),
    describeField(2, 'limit', 'limit', 'limit', 'int64', { integer: 'counter' }),
    describeField(3, 'separator', 'separator', 'separator', 'bytes'),
    describeField(4, 'quotas_only', 'quotasOnly', 'quotasOnly', 'bool'),
    describeField(5, 'may_scan', 'mayScan', 'mayScan', 'bool'),
    ];
    return fieldsOfUsageRequest;
  },
  create: (init = {}) => ({ prefix: init.prefix ?? emptyBytes, limit: init.limit ?? 0, separator: init.separator ?? emptyBytes, quotasOnly: init.quotasOnly ?? false, mayScan: init.mayScan ?? false }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readUsageRequest(bytes, start, end);
  },
  size: sizeUsageRequest,
  write: (message, out, offset) => checkRoom(out, writeUsageRequest(message, out, offset)),
  encode(message) {
    const out = allocate(sizeUsageRequest(message));
    return checkFull(out, writeUsageRequest(message, out, 0));
  },
};

/** What one key takes up, or all keys with a prefix. */
export interface KeyUsage {
  /** The key or the prefix. In a list of prefixes, the enclosing prefix stands for the keys that have no further level. */
  name: Uint8Array;
  /** Keys that exist. */
  keys: number;
  /** Their latest versions. */
  liveBytes: number;
  /** Older versions and deletions, which a compaction would remove. */
  historyBytes: number;
  /** Writes and deletions that are stored. */
  versions: number;
  /** What was added in the last growth_ms. */
  growthBytes: number;
  /** The largest prefixes of the next level, and those with the most keys. */
  prefixes: KeyUsage[];
  /** How many there are in all. */
  prefixCount: number;
  /** The key that takes up the most and the one that was written last, of those that exist. */
  sampleKeys: Uint8Array[];
}

export function readKeyUsage(bytes: Uint8Array, start: number, end: number, depth: number, before?: KeyUsage | undefined): KeyUsage {
  checkDepth(depth, start);
  const message: KeyUsage = before ?? { name: emptyBytes, keys: 0, liveBytes: 0, historyBytes: 0, versions: 0, growthBytes: 0, prefixes: [], prefixCount: 0, sampleKeys: [] };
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
          message.name = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        case 16:
          message.keys = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 24:
          message.liveBytes = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 32:
          message.historyBytes = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 40:
          message.versions = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 48:
          message.growthBytes = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 58: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.prefixes.push(readKeyUsage(bytes, position, position + length, depth + 1));
          position += length;
          break;
        }
        case 64:
          message.prefixCount = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 74: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.sampleKeys.push(length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length));
          position += length;
          break;
        }
        default:
          position = skipUnknown(KeyUsage, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, KeyUsage, tag);
  }
  return message;
}

export function sizeKeyUsage(message: KeyUsage): number {
  let size = 0;
  if (message.name.length > 0) {
    size += 1 + delimitedSize(message.name.length);
  }
  if (message.keys !== 0) {
    size += 1 + varintSize(message.keys);
  }
  if (message.liveBytes !== 0) {
    size += 1 + varintSize(message.liveBytes);
  }
  if (message.historyBytes !== 0) {
    size += 1 + varintSize(message.historyBytes);
  }
  if (message.versions !== 0) {
    size += 1 + varintSize(message.versions);
  }
  if (message.growthBytes !== 0) {
    size += 1 + varintSize(message.growthBytes);
  }
  for (const item of message.prefixes) {
    size += 1 + delimitedSize(sizeKeyUsage(item));
  }
  if (message.prefixCount !== 0) {
    size += 1 + varintSize(message.prefixCount);
  }
  for (const item of message.sampleKeys) {
    size += 1 + delimitedSize(item.length);
  }
  return size;
}

export function writeKeyUsage(message: KeyUsage, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.name.length > 0) {
    out[at++] = 10; at = writeBytes(out, at, message.name);
  }
  if (message.keys !== 0) {
    out[at++] = 16; at = writeVarint(out, at, message.keys);
  }
  if (message.liveBytes !== 0) {
    out[at++] = 24; at = writeVarint(out, at, message.liveBytes);
  }
  if (message.historyBytes !== 0) {
    out[at++] = 32; at = writeVarint(out, at, message.historyBytes);
  }
  if (message.versions !== 0) {
    out[at++] = 40; at = writeVarint(out, at, message.versions);
  }
  if (message.growthBytes !== 0) {
    out[at++] = 48; at = writeVarint(out, at, message.growthBytes);
  }
  for (const item of message.prefixes) {
    out[at++] = 58; at = writeVarint(out, at, sizeKeyUsage(item)); at = writeKeyUsage(item, out, at);
  }
  if (message.prefixCount !== 0) {
    out[at++] = 64; at = writeVarint(out, at, message.prefixCount);
  }
  for (const item of message.sampleKeys) {
    out[at++] = 74; at = writeBytes(out, at, item);
  }
  return at;
}

let fieldsOfKeyUsage: readonly FieldDescriptor[] | undefined;

export const KeyUsage: MessageCodec<KeyUsage> = {
  typeName: 'quoratepb.KeyUsage',
  get fields() {
    fieldsOfKeyUsage ??= [
    describeField(1, 'name', 'name', 'name', 'bytes'),
    describeField(2, 'keys', 'keys', 'keys', 'int64', { integer: 'counter' }),
    describeField(3, 'live_bytes', 'liveBytes', 'liveBytes', 'int64', { integer: 'counter' }),
    describeField(4, 'history_bytes', 'historyBytes', 'historyBytes', 'int64', { integer: 'counter' }),
    describeField(5, 'versions', 'versions', 'versions', 'int64', { integer: 'counter' }),
    describeField(6, 'growth_bytes', 'growthBytes', 'growthBytes', 'int64', { integer: 'counter' }),
    describeField(7, 'prefixes', 'prefixes', 'prefixes', 'message', { repeated: true, message: KeyUsage }),
    describeField(8, 'prefix_count', 'prefixCount', 'prefixCount', 'int64', { integer: 'counter' }),
    describeField(9, 'sample_keys', 'sampleKeys', 'sampleKeys', 'bytes', { repeated: true }),
    ];
    return fieldsOfKeyUsage;
  },
  create: (init = {}) => ({ name: init.name ?? emptyBytes, keys: init.keys ?? 0, liveBytes: init.liveBytes ?? 0, historyBytes: init.historyBytes ?? 0, versions: init.versions ?? 0, growthBytes: init.growthBytes ?? 0, prefixes: init.prefixes ?? [], prefixCount: init.prefixCount ?? 0, sampleKeys: init.sampleKeys ?? [] }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readKeyUsage(bytes, start, end, 0);
  },
  size: sizeKeyUsage,
  write: (message, out, offset) => checkRoom(out, writeKeyUsage(message, out, offset)),
  encode(message) {
    const out = allocate(sizeKeyUsage(message));
    return checkFull(out, writeKeyUsage(message, out, 0));
  },
};

/** A limit set with --quota-prefix. */
export interface PrefixQuotaUsage {
  prefix: Uint8Array;
  usedBytes: number;
  limitBytes: number;
  /** Writes that this member has refused in the last ten minutes, or since the prefix last shrank. */
  refusals?: number;
}

export function readPrefixQuotaUsage(bytes: Uint8Array, start: number, end: number): PrefixQuotaUsage {
  const message: PrefixQuotaUsage = { prefix: emptyBytes, usedBytes: 0, limitBytes: 0, refusals: 0 };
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
          message.prefix = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        case 16:
          message.usedBytes = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 24:
          message.limitBytes = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 32:
          message.refusals = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(PrefixQuotaUsage, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, PrefixQuotaUsage, tag);
  }
  return message;
}

export function sizePrefixQuotaUsage(message: PrefixQuotaUsage): number {
  let size = 0;
  if (message.prefix.length > 0) {
    size += 1 + delimitedSize(message.prefix.length);
  }
  if (message.usedBytes !== 0) {
    size += 1 + varintSize(message.usedBytes);
  }
  if (message.limitBytes !== 0) {
    size += 1 + varintSize(message.limitBytes);
  }
  if ((message.refusals ?? 0) !== 0) {
    size += 1 + varintSize((message.refusals ?? 0));
  }
  return size;
}

export function writePrefixQuotaUsage(message: PrefixQuotaUsage, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.prefix.length > 0) {
    out[at++] = 10; at = writeBytes(out, at, message.prefix);
  }
  if (message.usedBytes !== 0) {
    out[at++] = 16; at = writeVarint(out, at, message.usedBytes);
  }
  if (message.limitBytes !== 0) {
    out[at++] = 24; at = writeVarint(out, at, message.limitBytes);
  }
  if ((message.refusals ?? 0) !== 0) {
    out[at++] = 32; at = writeVarint(out, at, (message.refusals ?? 0));
  }
  return at;
}

let fieldsOfPrefixQuotaUsage: readonly FieldDescriptor[] | undefined;

export const PrefixQuotaUsage: MessageCodec<PrefixQuotaUsage> = {
  typeName: 'quoratepb.PrefixQuotaUsage',
  get fields() {
    fieldsOfPrefixQuotaUsage ??= [
    describeField(1, 'prefix', 'prefix', 'prefix', 'bytes'),
    describeField(2, 'used_bytes', 'usedBytes', 'usedBytes', 'int64', { integer: 'counter' }),
    describeField(3, 'limit_bytes', 'limitBytes', 'limitBytes', 'int64', { integer: 'counter' }),
    describeField(4, 'refusals', 'refusals', 'refusals', 'int64', { integer: 'counter' }),
    ];
    return fieldsOfPrefixQuotaUsage;
  },
  create: (init = {}) => ({ prefix: init.prefix ?? emptyBytes, usedBytes: init.usedBytes ?? 0, limitBytes: init.limitBytes ?? 0, refusals: init.refusals ?? 0 }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readPrefixQuotaUsage(bytes, start, end);
  },
  size: sizePrefixQuotaUsage,
  write: (message, out, offset) => checkRoom(out, writePrefixQuotaUsage(message, out, offset)),
  encode(message) {
    const out = allocate(sizePrefixQuotaUsage(message));
    return checkFull(out, writePrefixQuotaUsage(message, out, 0));
  },
};

export interface UsageResponse {
  /** Has the revision at which the keys were counted. */
  header: ResponseHeader | undefined;
  /** All keys with the requested prefix, and two levels of prefixes. */
  total: KeyUsage | undefined;
  /** By the size of the latest version. */
  largestKeys: KeyUsage[];
  /** By the size of their history. */
  rewrittenKeys: KeyUsage[];
  /** The period of growth_bytes: ten minutes, or less after a start or a compaction. 0 if growth is unknown. */
  growthMs: number;
  /** 0 if history was never compacted. */
  compactRevision: number;
  /** As in etcd's StatusResponse. */
  dbSize: number;
  dbSizeInUse: number;
  dbSizeQuota: number;
  quotas: PrefixQuotaUsage[];
  /** Whether the caller may read only some of the keys with the prefix. */
  isPartial: boolean;
}

export function readUsageResponse(bytes: Uint8Array, start: number, end: number): UsageResponse {
  const message: UsageResponse = { header: undefined, total: undefined, largestKeys: [], rewrittenKeys: [], growthMs: 0, compactRevision: 0, dbSize: 0, dbSizeInUse: 0, dbSizeQuota: 0, quotas: [], isPartial: false };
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
          message.total = readKeyUsage(bytes, position, position + length, 0, message.total);
          position += length;
          break;
        }
        case 26: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.largestKeys.push(readKeyUsage(bytes, position, position + length, 0));
          position += length;
          break;
        }
        case 34: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.rewrittenKeys.push(readKeyUsage(bytes, position, position + length, 0));
          position += length;
          break;
        }
        case 40:
          message.growthMs = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 48:
          message.compactRevision = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 56:
          message.dbSize = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 64:
          message.dbSizeInUse = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 72:
          message.dbSizeQuota = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 82: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.quotas.push(readPrefixQuotaUsage(bytes, position, position + length));
          position += length;
          break;
        }
        case 88:
          message.isPartial = readBool(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(UsageResponse, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, UsageResponse, tag);
  }
  return message;
}

export function sizeUsageResponse(message: UsageResponse): number {
  let size = 0;
  if (message.header !== undefined) {
    size += 1 + delimitedSize(sizeResponseHeader(message.header));
  }
  if (message.total !== undefined) {
    size += 1 + delimitedSize(sizeKeyUsage(message.total));
  }
  for (const item of message.largestKeys) {
    size += 1 + delimitedSize(sizeKeyUsage(item));
  }
  for (const item of message.rewrittenKeys) {
    size += 1 + delimitedSize(sizeKeyUsage(item));
  }
  if (message.growthMs !== 0) {
    size += 1 + varintSize(message.growthMs);
  }
  if (message.compactRevision !== 0) {
    size += 1 + varintSize(message.compactRevision);
  }
  if (message.dbSize !== 0) {
    size += 1 + varintSize(message.dbSize);
  }
  if (message.dbSizeInUse !== 0) {
    size += 1 + varintSize(message.dbSizeInUse);
  }
  if (message.dbSizeQuota !== 0) {
    size += 1 + varintSize(message.dbSizeQuota);
  }
  for (const item of message.quotas) {
    size += 1 + delimitedSize(sizePrefixQuotaUsage(item));
  }
  if (message.isPartial) {
    size += 2;
  }
  return size;
}

export function writeUsageResponse(message: UsageResponse, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.header !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeResponseHeader(message.header)); at = writeResponseHeader(message.header, out, at);
  }
  if (message.total !== undefined) {
    out[at++] = 18; at = writeVarint(out, at, sizeKeyUsage(message.total)); at = writeKeyUsage(message.total, out, at);
  }
  for (const item of message.largestKeys) {
    out[at++] = 26; at = writeVarint(out, at, sizeKeyUsage(item)); at = writeKeyUsage(item, out, at);
  }
  for (const item of message.rewrittenKeys) {
    out[at++] = 34; at = writeVarint(out, at, sizeKeyUsage(item)); at = writeKeyUsage(item, out, at);
  }
  if (message.growthMs !== 0) {
    out[at++] = 40; at = writeVarint(out, at, message.growthMs);
  }
  if (message.compactRevision !== 0) {
    out[at++] = 48; at = writeVarint(out, at, message.compactRevision);
  }
  if (message.dbSize !== 0) {
    out[at++] = 56; at = writeVarint(out, at, message.dbSize);
  }
  if (message.dbSizeInUse !== 0) {
    out[at++] = 64; at = writeVarint(out, at, message.dbSizeInUse);
  }
  if (message.dbSizeQuota !== 0) {
    out[at++] = 72; at = writeVarint(out, at, message.dbSizeQuota);
  }
  for (const item of message.quotas) {
    out[at++] = 82; at = writeVarint(out, at, sizePrefixQuotaUsage(item)); at = writePrefixQuotaUsage(item, out, at);
  }
  if (message.isPartial) {
    out[at++] = 88; out[at++] = message.isPartial ? 1 : 0;
  }
  return at;
}

let fieldsOfUsageResponse: readonly FieldDescriptor[] | undefined;

export const UsageResponse: MessageCodec<UsageResponse> = {
  typeName: 'quoratepb.UsageResponse',
  get fields() {
    fieldsOfUsageResponse ??= [
    describeField(1, 'header', 'header', 'header', 'message', { message: ResponseHeader }),
    describeField(2, 'total', 'total', 'total', 'message', { message: KeyUsage }),
    describeField(3, 'largest_keys', 'largestKeys', 'largestKeys', 'message', { repeated: true, message: KeyUsage }),
    describeField(4, 'rewritten_keys', 'rewrittenKeys', 'rewrittenKeys', 'message', { repeated: true, message: KeyUsage }),
    describeField(5, 'growth_ms', 'growthMs', 'growthMs', 'int64', { integer: 'counter' }),
    describeField(6, 'compact_revision', 'compactRevision', 'compactRevision', 'int64', { integer: 'counter' }),
    describeField(7, 'db_size', 'dbSize', 'dbSize', 'int64', { integer: 'counter' }),
    describeField(8, 'db_size_in_use', 'dbSizeInUse', 'dbSizeInUse', 'int64', { integer: 'counter' }),
    describeField(9, 'db_size_quota', 'dbSizeQuota', 'dbSizeQuota', 'int64', { integer: 'counter' }),
    describeField(10, 'quotas', 'quotas', 'quotas', 'message', { repeated: true, message: PrefixQuotaUsage }),
    describeField(11, 'is_partial', 'isPartial', 'isPartial', 'bool'),
    ];
    return fieldsOfUsageResponse;
  },
  create: (init = {}) => ({ header: init.header, total: init.total, largestKeys: init.largestKeys ?? [], rewrittenKeys: init.rewrittenKeys ?? [], growthMs: init.growthMs ?? 0, compactRevision: init.compactRevision ?? 0, dbSize: init.dbSize ?? 0, dbSizeInUse: init.dbSizeInUse ?? 0, dbSizeQuota: init.dbSizeQuota ?? 0, quotas: init.quotas ?? [], isPartial: init.isPartial ?? false }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readUsageResponse(bytes, start, end);
  },
  size: sizeUsageResponse,
  write: (message, out, offset) => checkRoom(out, writeUsageResponse(message, out, offset)),
  encode(message) {
    const out = allocate(sizeUsageResponse(message));
    return checkFull(out, writeUsageResponse(message, out, 0));
  },
};
