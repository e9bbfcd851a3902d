// Written by tools/protogen from proto/activity.proto; change that and run it again.
import type { FieldDescriptor, MessageCodec } from '../codec.ts';
import { allocate } from '../wire/allocate.ts';
import { delimitedSize, emptyBytes, writeBytes } from '../wire/bytes.ts';
import { cursor } from '../wire/cursor.ts';
import { describeField } from '../wire/describe.ts';
import { checkFull, checkPart, checkRoom, located, skipUnknown } from '../wire/message.ts';
import { readInt64 } from '../wire/read-integer.ts';
import { readBool, readLength, readTag } from '../wire/read-varint.ts';
import { checkDepth } from '../wire/skip.ts';
import { readString, utf8Size, writeString } from '../wire/text.ts';
import { varintSize, writeVarint } from '../wire/write-varint.ts';
import { ResponseHeader, readResponseHeader, sizeResponseHeader, writeResponseHeader } from './rpc.ts';

export interface ActivityStatusRequest {
  /** If not 0, asks for the minute that was this long ago. Of the past, only the total and the top clients are known. */
  agoMs?: number;
  /** Adds all minutes since then. */
  untilNow?: boolean;
}

export function readActivityStatusRequest(bytes: Uint8Array, start: number, end: number): ActivityStatusRequest {
  const message: ActivityStatusRequest = { agoMs: 0, untilNow: false };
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
          message.agoMs = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 16:
          message.untilNow = readBool(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(ActivityStatusRequest, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, ActivityStatusRequest, tag);
  }
  return message;
}

export function sizeActivityStatusRequest(message: ActivityStatusRequest): number {
  let size = 0;
  if ((message.agoMs ?? 0) !== 0) {
    size += 1 + varintSize((message.agoMs ?? 0));
  }
  if ((message.untilNow ?? false)) {
    size += 2;
  }
  return size;
}

export function writeActivityStatusRequest(message: ActivityStatusRequest, out: Uint8Array, offset: number): number {
  let at = offset;
  if ((message.agoMs ?? 0) !== 0) {
    out[at++] = 8; at = writeVarint(out, at, (message.agoMs ?? 0));
  }
  if ((message.untilNow ?? false)) {
    out[at++] = 16; out[at++] = (message.untilNow ?? false) ? 1 : 0;
  }
  return at;
}

let fieldsOfActivityStatusRequest: readonly FieldDescriptor[] | undefined;

export const ActivityStatusRequest: MessageCodec<ActivityStatusRequest> = {
  typeName: 'quoratepb.ActivityStatusRequest',
  get fields() {
    fieldsOfActivityStatusRequest ??= [
    describeField(1, 'ago_ms', 'agoMs', 'agoMs', 'int64', { integer: 'counter' }),
    describeField(2, 'until_now', 'untilNow', 'untilNow', 'bool'),
    ];
    return fieldsOfActivityStatusRequest;
  },
  create: (init = {}) => ({ agoMs: init.agoMs ?? 0, untilNow: init.untilNow ?? false }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readActivityStatusRequest(bytes, start, end);
  },
  size: sizeActivityStatusRequest,
  write: (message, out, offset) => checkRoom(out, writeActivityStatusRequest(message, out, offset)),
  encode(message) {
    const out = allocate(sizeActivityStatusRequest(message));
    return checkFull(out, writeActivityStatusRequest(message, out, 0));
  },
};

/** Chooses leases by whom they were granted to. One of client and caller is required. */
export interface ActivityRevokeRequest {
  /** A host, a host and port, or a user or certificate name. */
  client: string;
  /** If set, it must match too: its user and certificate name exactly, and its address as a host or with the port. */
  caller: ActivityCaller | undefined;
  /** Only counts them. */
  dryRun: boolean;
}

export function readActivityRevokeRequest(bytes: Uint8Array, start: number, end: number): ActivityRevokeRequest {
  const message: ActivityRevokeRequest = { client: '', caller: undefined, dryRun: false };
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
          message.client = readString(bytes, position, length);
          position += length;
          break;
        }
        case 18: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.caller = readActivityCaller(bytes, position, position + length, message.caller);
          position += length;
          break;
        }
        case 24:
          message.dryRun = readBool(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(ActivityRevokeRequest, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, ActivityRevokeRequest, tag);
  }
  return message;
}

export function sizeActivityRevokeRequest(message: ActivityRevokeRequest): number {
  let size = 0;
  if (message.client !== '') {
    size += 1 + delimitedSize(utf8Size(message.client));
  }
  if (message.caller !== undefined) {
    size += 1 + delimitedSize(sizeActivityCaller(message.caller));
  }
  if (message.dryRun) {
    size += 2;
  }
  return size;
}

export function writeActivityRevokeRequest(message: ActivityRevokeRequest, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.client !== '') {
    out[at++] = 10; at = writeString(out, at, message.client);
  }
  if (message.caller !== undefined) {
    out[at++] = 18; at = writeVarint(out, at, sizeActivityCaller(message.caller)); at = writeActivityCaller(message.caller, out, at);
  }
  if (message.dryRun) {
    out[at++] = 24; out[at++] = message.dryRun ? 1 : 0;
  }
  return at;
}

let fieldsOfActivityRevokeRequest: readonly FieldDescriptor[] | undefined;

export const ActivityRevokeRequest: MessageCodec<ActivityRevokeRequest> = {
  typeName: 'quoratepb.ActivityRevokeRequest',
  get fields() {
    fieldsOfActivityRevokeRequest ??= [
    describeField(1, 'client', 'client', 'client', 'string'),
    describeField(2, 'caller', 'caller', 'caller', 'message', { message: ActivityCaller }),
    describeField(3, 'dry_run', 'dryRun', 'dryRun', 'bool'),
    ];
    return fieldsOfActivityRevokeRequest;
  },
  create: (init = {}) => ({ client: init.client ?? '', caller: init.caller, dryRun: init.dryRun ?? false }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readActivityRevokeRequest(bytes, start, end);
  },
  size: sizeActivityRevokeRequest,
  write: (message, out, offset) => checkRoom(out, writeActivityRevokeRequest(message, out, offset)),
  encode(message) {
    const out = allocate(sizeActivityRevokeRequest(message));
    return checkFull(out, writeActivityRevokeRequest(message, out, 0));
  },
};

export interface ActivityRevokeResponse {
  header: ResponseHeader | undefined;
  leases: number;
  /** Whether there are more than one call revokes. */
  more: boolean;
}

export function readActivityRevokeResponse(bytes: Uint8Array, start: number, end: number): ActivityRevokeResponse {
  const message: ActivityRevokeResponse = { header: undefined, leases: 0, more: false };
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
        case 16:
          message.leases = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 24:
          message.more = readBool(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(ActivityRevokeResponse, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, ActivityRevokeResponse, tag);
  }
  return message;
}

export function sizeActivityRevokeResponse(message: ActivityRevokeResponse): number {
  let size = 0;
  if (message.header !== undefined) {
    size += 1 + delimitedSize(sizeResponseHeader(message.header));
  }
  if (message.leases !== 0) {
    size += 1 + varintSize(message.leases);
  }
  if (message.more) {
    size += 2;
  }
  return size;
}

export function writeActivityRevokeResponse(message: ActivityRevokeResponse, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.header !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeResponseHeader(message.header)); at = writeResponseHeader(message.header, out, at);
  }
  if (message.leases !== 0) {
    out[at++] = 16; at = writeVarint(out, at, message.leases);
  }
  if (message.more) {
    out[at++] = 24; out[at++] = message.more ? 1 : 0;
  }
  return at;
}

let fieldsOfActivityRevokeResponse: readonly FieldDescriptor[] | undefined;

export const ActivityRevokeResponse: MessageCodec<ActivityRevokeResponse> = {
  typeName: 'quoratepb.ActivityRevokeResponse',
  get fields() {
    fieldsOfActivityRevokeResponse ??= [
    describeField(1, 'header', 'header', 'header', 'message', { message: ResponseHeader }),
    describeField(2, 'leases', 'leases', 'leases', 'int64', { integer: 'counter' }),
    describeField(3, 'more', 'more', 'more', 'bool'),
    ];
    return fieldsOfActivityRevokeResponse;
  },
  create: (init = {}) => ({ header: init.header, leases: init.leases ?? 0, more: init.more ?? false }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readActivityRevokeResponse(bytes, start, end);
  },
  size: sizeActivityRevokeResponse,
  write: (message, out, offset) => checkRoom(out, writeActivityRevokeResponse(message, out, offset)),
  encode(message) {
    const out = allocate(sizeActivityRevokeResponse(message));
    return checkFull(out, writeActivityRevokeResponse(message, out, 0));
  },
};

/** A connection with many leases or watches, or the other connections of a client together. */
export interface ActivityHolder {
  caller: ActivityCaller | undefined;
  /** Granted through this member since it started. The connection may be closed. */
  leases: number;
  /** Those of them that have no keys. */
  emptyLeases: number;
  watches: number;
}

export function readActivityHolder(bytes: Uint8Array, start: number, end: number): ActivityHolder {
  const message: ActivityHolder = { caller: undefined, leases: 0, emptyLeases: 0, watches: 0 };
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
          message.caller = readActivityCaller(bytes, position, position + length, message.caller);
          position += length;
          break;
        }
        case 16:
          message.leases = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 24:
          message.emptyLeases = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 32:
          message.watches = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(ActivityHolder, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, ActivityHolder, tag);
  }
  return message;
}

export function sizeActivityHolder(message: ActivityHolder): number {
  let size = 0;
  if (message.caller !== undefined) {
    size += 1 + delimitedSize(sizeActivityCaller(message.caller));
  }
  if (message.leases !== 0) {
    size += 1 + varintSize(message.leases);
  }
  if (message.emptyLeases !== 0) {
    size += 1 + varintSize(message.emptyLeases);
  }
  if (message.watches !== 0) {
    size += 1 + varintSize(message.watches);
  }
  return size;
}

export function writeActivityHolder(message: ActivityHolder, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.caller !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeActivityCaller(message.caller)); at = writeActivityCaller(message.caller, out, at);
  }
  if (message.leases !== 0) {
    out[at++] = 16; at = writeVarint(out, at, message.leases);
  }
  if (message.emptyLeases !== 0) {
    out[at++] = 24; at = writeVarint(out, at, message.emptyLeases);
  }
  if (message.watches !== 0) {
    out[at++] = 32; at = writeVarint(out, at, message.watches);
  }
  return at;
}

let fieldsOfActivityHolder: readonly FieldDescriptor[] | undefined;

export const ActivityHolder: MessageCodec<ActivityHolder> = {
  typeName: 'quoratepb.ActivityHolder',
  get fields() {
    fieldsOfActivityHolder ??= [
    describeField(1, 'caller', 'caller', 'caller', 'message', { message: ActivityCaller }),
    describeField(2, 'leases', 'leases', 'leases', 'int64', { integer: 'counter' }),
    describeField(3, 'empty_leases', 'emptyLeases', 'emptyLeases', 'int64', { integer: 'counter' }),
    describeField(4, 'watches', 'watches', 'watches', 'int64', { integer: 'counter' }),
    ];
    return fieldsOfActivityHolder;
  },
  create: (init = {}) => ({ caller: init.caller, leases: init.leases ?? 0, emptyLeases: init.emptyLeases ?? 0, watches: init.watches ?? 0 }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readActivityHolder(bytes, start, end);
  },
  size: sizeActivityHolder,
  write: (message, out, offset) => checkRoom(out, writeActivityHolder(message, out, offset)),
  encode(message) {
    const out = allocate(sizeActivityHolder(message));
    return checkFull(out, writeActivityHolder(message, out, 0));
  },
};

export interface ActivityStatusResponse {
  header: ResponseHeader | undefined;
  /** The member's name. */
  name: string;
  /** The time that all counts cover. */
  windowMs: number;
  /** Of all clients, including those that are not listed. */
  total: ActivityLoad | undefined;
  /** The busiest first. */
  clients: ActivityClient[];
  /** The busiest first. */
  prefixes: ActivityPrefix[];
  /** The furthest behind first. */
  lagging: ActivityLag[];
  /**
   * The latest calls that took longer than --warning-unary-request-duration, newest first, and at most three of
   * a kind. They may be older than the window.
   */
  slowRequests: ActivitySlowRequest[];
  /** Who has the most leases and watches now. */
  holders?: ActivityHolder[];
  /** For the past: when the window ended, in milliseconds since the Unix epoch. The window is 0 if nothing is known. */
  endMs?: number;
}

export function readActivityStatusResponse(bytes: Uint8Array, start: number, end: number): ActivityStatusResponse {
  const message: ActivityStatusResponse = { header: undefined, name: '', windowMs: 0, total: undefined, clients: [], prefixes: [], lagging: [], slowRequests: [], holders: [], endMs: 0 };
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
          message.name = readString(bytes, position, length);
          position += length;
          break;
        }
        case 24:
          message.windowMs = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 34: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.total = readActivityLoad(bytes, position, position + length, message.total);
          position += length;
          break;
        }
        case 42: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.clients.push(readActivityClient(bytes, position, position + length));
          position += length;
          break;
        }
        case 50: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.prefixes.push(readActivityPrefix(bytes, position, position + length, 0));
          position += length;
          break;
        }
        case 58: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.lagging.push(readActivityLag(bytes, position, position + length));
          position += length;
          break;
        }
        case 66: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.slowRequests.push(readActivitySlowRequest(bytes, position, position + length));
          position += length;
          break;
        }
        case 74: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.holders?.push(readActivityHolder(bytes, position, position + length));
          position += length;
          break;
        }
        case 80:
          message.endMs = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(ActivityStatusResponse, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, ActivityStatusResponse, tag);
  }
  return message;
}

export function sizeActivityStatusResponse(message: ActivityStatusResponse): number {
  let size = 0;
  if (message.header !== undefined) {
    size += 1 + delimitedSize(sizeResponseHeader(message.header));
  }
  if (message.name !== '') {
    size += 1 + delimitedSize(utf8Size(message.name));
  }
  if (message.windowMs !== 0) {
    size += 1 + varintSize(message.windowMs);
  }
  if (message.total !== undefined) {
    size += 1 + delimitedSize(sizeActivityLoad(message.total));
  }
  for (const item of message.clients) {
    size += 1 + delimitedSize(sizeActivityClient(item));
  }
  for (const item of message.prefixes) {
    size += 1 + delimitedSize(sizeActivityPrefix(item));
  }
  for (const item of message.lagging) {
    size += 1 + delimitedSize(sizeActivityLag(item));
  }
  for (const item of message.slowRequests) {
    size += 1 + delimitedSize(sizeActivitySlowRequest(item));
  }
  for (const item of (message.holders ?? [])) {
    size += 1 + delimitedSize(sizeActivityHolder(item));
  }
  if ((message.endMs ?? 0) !== 0) {
    size += 1 + varintSize((message.endMs ?? 0));
  }
  return size;
}

export function writeActivityStatusResponse(message: ActivityStatusResponse, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.header !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeResponseHeader(message.header)); at = writeResponseHeader(message.header, out, at);
  }
  if (message.name !== '') {
    out[at++] = 18; at = writeString(out, at, message.name);
  }
  if (message.windowMs !== 0) {
    out[at++] = 24; at = writeVarint(out, at, message.windowMs);
  }
  if (message.total !== undefined) {
    out[at++] = 34; at = writeVarint(out, at, sizeActivityLoad(message.total)); at = writeActivityLoad(message.total, out, at);
  }
  for (const item of message.clients) {
    out[at++] = 42; at = writeVarint(out, at, sizeActivityClient(item)); at = writeActivityClient(item, out, at);
  }
  for (const item of message.prefixes) {
    out[at++] = 50; at = writeVarint(out, at, sizeActivityPrefix(item)); at = writeActivityPrefix(item, out, at);
  }
  for (const item of message.lagging) {
    out[at++] = 58; at = writeVarint(out, at, sizeActivityLag(item)); at = writeActivityLag(item, out, at);
  }
  for (const item of message.slowRequests) {
    out[at++] = 66; at = writeVarint(out, at, sizeActivitySlowRequest(item)); at = writeActivitySlowRequest(item, out, at);
  }
  for (const item of (message.holders ?? [])) {
    out[at++] = 74; at = writeVarint(out, at, sizeActivityHolder(item)); at = writeActivityHolder(item, out, at);
  }
  if ((message.endMs ?? 0) !== 0) {
    out[at++] = 80; at = writeVarint(out, at, (message.endMs ?? 0));
  }
  return at;
}

let fieldsOfActivityStatusResponse: readonly FieldDescriptor[] | undefined;

export const ActivityStatusResponse: MessageCodec<ActivityStatusResponse> = {
  typeName: 'quoratepb.ActivityStatusResponse',
  get fields() {
    fieldsOfActivityStatusResponse ??= [
    describeField(1, 'header', 'header', 'header', 'message', { message: ResponseHeader }),
    describeField(2, 'name', 'name', 'name', 'string'),
    describeField(3, 'window_ms', 'windowMs', 'windowMs', 'int64', { integer: 'counter' }),
    describeField(4, 'total', 'total', 'total', 'message', { message: ActivityLoad }),
    describeField(5, 'clients', 'clients', 'clients', 'message', { repeated: true, message: ActivityClient }),
    describeField(6, 'prefixes', 'prefixes', 'prefixes', 'message', { repeated: true, message: ActivityPrefix }),
    describeField(7, 'lagging', 'lagging', 'lagging', 'message', { repeated: true, message: ActivityLag }),
    describeField(8, 'slow_requests', 'slowRequests', 'slowRequests', 'message', { repeated: true, message: ActivitySlowRequest }),
    describeField(9, 'holders', 'holders', 'holders', 'message', { repeated: true, message: ActivityHolder }),
    describeField(10, 'end_ms', 'endMs', 'endMs', 'int64', { integer: 'counter' }),
    ];
    return fieldsOfActivityStatusResponse;
  },
  create: (init = {}) => ({ header: init.header, name: init.name ?? '', windowMs: init.windowMs ?? 0, total: init.total, clients: init.clients ?? [], prefixes: init.prefixes ?? [], lagging: init.lagging ?? [], slowRequests: init.slowRequests ?? [], holders: init.holders ?? [], endMs: init.endMs ?? 0 }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readActivityStatusResponse(bytes, start, end);
  },
  size: sizeActivityStatusResponse,
  write: (message, out, offset) => checkRoom(out, writeActivityStatusResponse(message, out, offset)),
  encode(message) {
    const out = allocate(sizeActivityStatusResponse(message));
    return checkFull(out, writeActivityStatusResponse(message, out, 0));
  },
};

export interface ActivityCaller {
  /** Empty without authentication. */
  user: string;
  /** The common name of a verified client certificate. */
  commonName: string;
  /** A client's host, or a connection's host and port. Empty on a unix socket. */
  address: string;
}

export function readActivityCaller(bytes: Uint8Array, start: number, end: number, before?: ActivityCaller | undefined): ActivityCaller {
  const message: ActivityCaller = before ?? { user: '', commonName: '', address: '' };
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
          message.user = readString(bytes, position, length);
          position += length;
          break;
        }
        case 18: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.commonName = readString(bytes, position, length);
          position += length;
          break;
        }
        case 26: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.address = readString(bytes, position, length);
          position += length;
          break;
        }
        default:
          position = skipUnknown(ActivityCaller, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, ActivityCaller, tag);
  }
  return message;
}

export function sizeActivityCaller(message: ActivityCaller): number {
  let size = 0;
  if (message.user !== '') {
    size += 1 + delimitedSize(utf8Size(message.user));
  }
  if (message.commonName !== '') {
    size += 1 + delimitedSize(utf8Size(message.commonName));
  }
  if (message.address !== '') {
    size += 1 + delimitedSize(utf8Size(message.address));
  }
  return size;
}

export function writeActivityCaller(message: ActivityCaller, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.user !== '') {
    out[at++] = 10; at = writeString(out, at, message.user);
  }
  if (message.commonName !== '') {
    out[at++] = 18; at = writeString(out, at, message.commonName);
  }
  if (message.address !== '') {
    out[at++] = 26; at = writeString(out, at, message.address);
  }
  return at;
}

let fieldsOfActivityCaller: readonly FieldDescriptor[] | undefined;

export const ActivityCaller: MessageCodec<ActivityCaller> = {
  typeName: 'quoratepb.ActivityCaller',
  get fields() {
    fieldsOfActivityCaller ??= [
    describeField(1, 'user', 'user', 'user', 'string'),
    describeField(2, 'common_name', 'commonName', 'commonName', 'string'),
    describeField(3, 'address', 'address', 'address', 'string'),
    ];
    return fieldsOfActivityCaller;
  },
  create: (init = {}) => ({ user: init.user ?? '', commonName: init.commonName ?? '', address: init.address ?? '' }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readActivityCaller(bytes, start, end);
  },
  size: sizeActivityCaller,
  write: (message, out, offset) => checkRoom(out, writeActivityCaller(message, out, offset)),
  encode(message) {
    const out = allocate(sizeActivityCaller(message));
    return checkFull(out, writeActivityCaller(message, out, 0));
  },
};

export interface ActivityLoad {
  /** Calls, and messages received on streams. */
  requests: number;
  receivedBytes: number;
  sentBytes: number;
  /** Time spent on handshakes, parsing requests, reading keys and applying writes, without waiting. */
  timeUs: number;
  /** Open now. */
  watches: number;
  /** How far the slowest of them is behind. */
  lagRevisions: number;
  /** What accounts for most of the requests and bytes: get, list, put, delete, txn, watch, or the name of another method. */
  operation: string;
  /** The key or prefix of these requests, cut off after 128 bytes. */
  key: Uint8Array;
}

export function readActivityLoad(bytes: Uint8Array, start: number, end: number, before?: ActivityLoad | undefined): ActivityLoad {
  const message: ActivityLoad = before ?? { requests: 0, receivedBytes: 0, sentBytes: 0, timeUs: 0, watches: 0, lagRevisions: 0, operation: '', key: emptyBytes };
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
        case 8:
          message.requests = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 16:
          message.receivedBytes = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 24:
          message.sentBytes = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 32:
          message.timeUs = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 40:
          message.watches = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 48:
          message.lagRevisions = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 58: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.operation = readString(bytes, position, length);
          position += length;
          break;
        }
        case 66: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.key = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        default:
          position = skipUnknown(ActivityLoad, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, ActivityLoad, tag);
  }
  return message;
}

export function sizeActivityLoad(message: ActivityLoad): number {
  let size = 0;
  if (message.requests !== 0) {
    size += 1 + varintSize(message.requests);
  }
  if (message.receivedBytes !== 0) {
    size += 1 + varintSize(message.receivedBytes);
  }
  if (message.sentBytes !== 0) {
    size += 1 + varintSize(message.sentBytes);
  }
  if (message.timeUs !== 0) {
    size += 1 + varintSize(message.timeUs);
  }
  if (message.watches !== 0) {
    size += 1 + varintSize(message.watches);
  }
  if (message.lagRevisions !== 0) {
    size += 1 + varintSize(message.lagRevisions);
  }
  if (message.operation !== '') {
    size += 1 + delimitedSize(utf8Size(message.operation));
  }
  if (message.key.length > 0) {
    size += 1 + delimitedSize(message.key.length);
  }
  return size;
}

export function writeActivityLoad(message: ActivityLoad, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.requests !== 0) {
    out[at++] = 8; at = writeVarint(out, at, message.requests);
  }
  if (message.receivedBytes !== 0) {
    out[at++] = 16; at = writeVarint(out, at, message.receivedBytes);
  }
  if (message.sentBytes !== 0) {
    out[at++] = 24; at = writeVarint(out, at, message.sentBytes);
  }
  if (message.timeUs !== 0) {
    out[at++] = 32; at = writeVarint(out, at, message.timeUs);
  }
  if (message.watches !== 0) {
    out[at++] = 40; at = writeVarint(out, at, message.watches);
  }
  if (message.lagRevisions !== 0) {
    out[at++] = 48; at = writeVarint(out, at, message.lagRevisions);
  }
  if (message.operation !== '') {
    out[at++] = 58; at = writeString(out, at, message.operation);
  }
  if (message.key.length > 0) {
    out[at++] = 66; at = writeBytes(out, at, message.key);
  }
  return at;
}

let fieldsOfActivityLoad: readonly FieldDescriptor[] | undefined;

export const ActivityLoad: MessageCodec<ActivityLoad> = {
  typeName: 'quoratepb.ActivityLoad',
  get fields() {
    fieldsOfActivityLoad ??= [
    describeField(1, 'requests', 'requests', 'requests', 'int64', { integer: 'counter' }),
    describeField(2, 'received_bytes', 'receivedBytes', 'receivedBytes', 'int64', { integer: 'counter' }),
    describeField(3, 'sent_bytes', 'sentBytes', 'sentBytes', 'int64', { integer: 'counter' }),
    describeField(4, 'time_us', 'timeUs', 'timeUs', 'int64', { integer: 'counter' }),
    describeField(5, 'watches', 'watches', 'watches', 'int64', { integer: 'counter' }),
    describeField(6, 'lag_revisions', 'lagRevisions', 'lagRevisions', 'int64', { integer: 'counter' }),
    describeField(7, 'operation', 'operation', 'operation', 'string'),
    describeField(8, 'key', 'key', 'key', 'bytes'),
    ];
    return fieldsOfActivityLoad;
  },
  create: (init = {}) => ({ requests: init.requests ?? 0, receivedBytes: init.receivedBytes ?? 0, sentBytes: init.sentBytes ?? 0, timeUs: init.timeUs ?? 0, watches: init.watches ?? 0, lagRevisions: init.lagRevisions ?? 0, operation: init.operation ?? '', key: init.key ?? emptyBytes }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readActivityLoad(bytes, start, end);
  },
  size: sizeActivityLoad,
  write: (message, out, offset) => checkRoom(out, writeActivityLoad(message, out, offset)),
  encode(message) {
    const out = allocate(sizeActivityLoad(message));
    return checkFull(out, writeActivityLoad(message, out, 0));
  },
};

/** The connections with the same user, certificate name and host. */
export interface ActivityClient {
  caller: ActivityCaller | undefined;
  load: ActivityLoad | undefined;
  /** Connections that were active or have watches, including closed ones. An estimate if there are thousands. */
  connectionCount: number;
  /** The busiest first. */
  connections: ActivityConnections[];
}

export function readActivityClient(bytes: Uint8Array, start: number, end: number): ActivityClient {
  const message: ActivityClient = { caller: undefined, load: undefined, connectionCount: 0, connections: [] };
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
          message.caller = readActivityCaller(bytes, position, position + length, message.caller);
          position += length;
          break;
        }
        case 18: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.load = readActivityLoad(bytes, position, position + length, message.load);
          position += length;
          break;
        }
        case 24:
          message.connectionCount = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 34: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.connections.push(readActivityConnections(bytes, position, position + length));
          position += length;
          break;
        }
        default:
          position = skipUnknown(ActivityClient, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, ActivityClient, tag);
  }
  return message;
}

export function sizeActivityClient(message: ActivityClient): number {
  let size = 0;
  if (message.caller !== undefined) {
    size += 1 + delimitedSize(sizeActivityCaller(message.caller));
  }
  if (message.load !== undefined) {
    size += 1 + delimitedSize(sizeActivityLoad(message.load));
  }
  if (message.connectionCount !== 0) {
    size += 1 + varintSize(message.connectionCount);
  }
  for (const item of message.connections) {
    size += 1 + delimitedSize(sizeActivityConnections(item));
  }
  return size;
}

export function writeActivityClient(message: ActivityClient, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.caller !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeActivityCaller(message.caller)); at = writeActivityCaller(message.caller, out, at);
  }
  if (message.load !== undefined) {
    out[at++] = 18; at = writeVarint(out, at, sizeActivityLoad(message.load)); at = writeActivityLoad(message.load, out, at);
  }
  if (message.connectionCount !== 0) {
    out[at++] = 24; at = writeVarint(out, at, message.connectionCount);
  }
  for (const item of message.connections) {
    out[at++] = 34; at = writeVarint(out, at, sizeActivityConnections(item)); at = writeActivityConnections(item, out, at);
  }
  return at;
}

let fieldsOfActivityClient: readonly FieldDescriptor[] | undefined;

export const ActivityClient: MessageCodec<ActivityClient> = {
  typeName: 'quoratepb.ActivityClient',
  get fields() {
    fieldsOfActivityClient ??= [
    describeField(1, 'caller', 'caller', 'caller', 'message', { message: ActivityCaller }),
    describeField(2, 'load', 'load', 'load', 'message', { message: ActivityLoad }),
    describeField(3, 'connection_count', 'connectionCount', 'connectionCount', 'int64', { integer: 'counter' }),
    describeField(4, 'connections', 'connections', 'connections', 'message', { repeated: true, message: ActivityConnections }),
    ];
    return fieldsOfActivityClient;
  },
  create: (init = {}) => ({ caller: init.caller, load: init.load, connectionCount: init.connectionCount ?? 0, connections: init.connections ?? [] }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readActivityClient(bytes, start, end);
  },
  size: sizeActivityClient,
  write: (message, out, offset) => checkRoom(out, writeActivityClient(message, out, offset)),
  encode(message) {
    const out = allocate(sizeActivityClient(message));
    return checkFull(out, writeActivityClient(message, out, 0));
  },
};

/** The connections of a client that mainly do the same in the same prefix. */
export interface ActivityConnections {
  /** Of the busiest one. */
  address: string;
  load: ActivityLoad | undefined;
  count: number;
}

export function readActivityConnections(bytes: Uint8Array, start: number, end: number): ActivityConnections {
  const message: ActivityConnections = { address: '', load: undefined, count: 0 };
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
          message.address = readString(bytes, position, length);
          position += length;
          break;
        }
        case 18: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.load = readActivityLoad(bytes, position, position + length, message.load);
          position += length;
          break;
        }
        case 24:
          message.count = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(ActivityConnections, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, ActivityConnections, tag);
  }
  return message;
}

export function sizeActivityConnections(message: ActivityConnections): number {
  let size = 0;
  if (message.address !== '') {
    size += 1 + delimitedSize(utf8Size(message.address));
  }
  if (message.load !== undefined) {
    size += 1 + delimitedSize(sizeActivityLoad(message.load));
  }
  if (message.count !== 0) {
    size += 1 + varintSize(message.count);
  }
  return size;
}

export function writeActivityConnections(message: ActivityConnections, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.address !== '') {
    out[at++] = 10; at = writeString(out, at, message.address);
  }
  if (message.load !== undefined) {
    out[at++] = 18; at = writeVarint(out, at, sizeActivityLoad(message.load)); at = writeActivityLoad(message.load, out, at);
  }
  if (message.count !== 0) {
    out[at++] = 24; at = writeVarint(out, at, message.count);
  }
  return at;
}

let fieldsOfActivityConnections: readonly FieldDescriptor[] | undefined;

export const ActivityConnections: MessageCodec<ActivityConnections> = {
  typeName: 'quoratepb.ActivityConnections',
  get fields() {
    fieldsOfActivityConnections ??= [
    describeField(1, 'address', 'address', 'address', 'string'),
    describeField(2, 'load', 'load', 'load', 'message', { message: ActivityLoad }),
    describeField(3, 'count', 'count', 'count', 'int64', { integer: 'counter' }),
    ];
    return fieldsOfActivityConnections;
  },
  create: (init = {}) => ({ address: init.address ?? '', load: init.load, count: init.count ?? 0 }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readActivityConnections(bytes, start, end);
  },
  size: sizeActivityConnections,
  write: (message, out, offset) => checkRoom(out, writeActivityConnections(message, out, offset)),
  encode(message) {
    const out = allocate(sizeActivityConnections(message));
    return checkFull(out, writeActivityConnections(message, out, 0));
  },
};

/**
 * Reads and writes of keys, without watches. A transaction counts for its first write, or else its first key. Above
 * 400 requests a second, small ones are estimated from a sample. With thousands of busy prefixes, counts may be too low.
 */
export interface ActivityPrefix {
  /** Empty for keys without a prefix, and for ranges across prefixes. */
  prefix: Uint8Array;
  reads: number;
  writes: number;
  receivedBytes: number;
  sentBytes: number;
  /** The busiest prefixes one level down, such as Kubernetes' namespaces. */
  parts: ActivityPrefix[];
}

export function readActivityPrefix(bytes: Uint8Array, start: number, end: number, depth: number): ActivityPrefix {
  checkDepth(depth, start);
  const message: ActivityPrefix = { prefix: emptyBytes, reads: 0, writes: 0, receivedBytes: 0, sentBytes: 0, parts: [] };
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
          message.reads = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 24:
          message.writes = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 32:
          message.receivedBytes = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 40:
          message.sentBytes = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 50: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.parts.push(readActivityPrefix(bytes, position, position + length, depth + 1));
          position += length;
          break;
        }
        default:
          position = skipUnknown(ActivityPrefix, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, ActivityPrefix, tag);
  }
  return message;
}

export function sizeActivityPrefix(message: ActivityPrefix): number {
  let size = 0;
  if (message.prefix.length > 0) {
    size += 1 + delimitedSize(message.prefix.length);
  }
  if (message.reads !== 0) {
    size += 1 + varintSize(message.reads);
  }
  if (message.writes !== 0) {
    size += 1 + varintSize(message.writes);
  }
  if (message.receivedBytes !== 0) {
    size += 1 + varintSize(message.receivedBytes);
  }
  if (message.sentBytes !== 0) {
    size += 1 + varintSize(message.sentBytes);
  }
  for (const item of message.parts) {
    size += 1 + delimitedSize(sizeActivityPrefix(item));
  }
  return size;
}

export function writeActivityPrefix(message: ActivityPrefix, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.prefix.length > 0) {
    out[at++] = 10; at = writeBytes(out, at, message.prefix);
  }
  if (message.reads !== 0) {
    out[at++] = 16; at = writeVarint(out, at, message.reads);
  }
  if (message.writes !== 0) {
    out[at++] = 24; at = writeVarint(out, at, message.writes);
  }
  if (message.receivedBytes !== 0) {
    out[at++] = 32; at = writeVarint(out, at, message.receivedBytes);
  }
  if (message.sentBytes !== 0) {
    out[at++] = 40; at = writeVarint(out, at, message.sentBytes);
  }
  for (const item of message.parts) {
    out[at++] = 50; at = writeVarint(out, at, sizeActivityPrefix(item)); at = writeActivityPrefix(item, out, at);
  }
  return at;
}

let fieldsOfActivityPrefix: readonly FieldDescriptor[] | undefined;

export const ActivityPrefix: MessageCodec<ActivityPrefix> = {
  typeName: 'quoratepb.ActivityPrefix',
  get fields() {
    fieldsOfActivityPrefix ??= [
    describeField(1, 'prefix', 'prefix', 'prefix', 'bytes'),
    describeField(2, 'reads', 'reads', 'reads', 'int64', { integer: 'counter' }),
    describeField(3, 'writes', 'writes', 'writes', 'int64', { integer: 'counter' }),
    describeField(4, 'received_bytes', 'receivedBytes', 'receivedBytes', 'int64', { integer: 'counter' }),
    describeField(5, 'sent_bytes', 'sentBytes', 'sentBytes', 'int64', { integer: 'counter' }),
    describeField(6, 'parts', 'parts', 'parts', 'message', { repeated: true, message: ActivityPrefix }),
    ];
    return fieldsOfActivityPrefix;
  },
  create: (init = {}) => ({ prefix: init.prefix ?? emptyBytes, reads: init.reads ?? 0, writes: init.writes ?? 0, receivedBytes: init.receivedBytes ?? 0, sentBytes: init.sentBytes ?? 0, parts: init.parts ?? [] }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readActivityPrefix(bytes, start, end, 0);
  },
  size: sizeActivityPrefix,
  write: (message, out, offset) => checkRoom(out, writeActivityPrefix(message, out, offset)),
  encode(message) {
    const out = allocate(sizeActivityPrefix(message));
    return checkFull(out, writeActivityPrefix(message, out, 0));
  },
};

/** A watch stream that has not received all events. */
export interface ActivityLag {
  caller: ActivityCaller | undefined;
  /** The key of its slowest watch, and how far that is behind. */
  key: Uint8Array;
  revisions: number;
  /** What waits in the member until the client reads it. */
  unsentBytes: number;
}

export function readActivityLag(bytes: Uint8Array, start: number, end: number): ActivityLag {
  const message: ActivityLag = { caller: undefined, key: emptyBytes, revisions: 0, unsentBytes: 0 };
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
          message.caller = readActivityCaller(bytes, position, position + length, message.caller);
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
        case 24:
          message.revisions = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 32:
          message.unsentBytes = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(ActivityLag, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, ActivityLag, tag);
  }
  return message;
}

export function sizeActivityLag(message: ActivityLag): number {
  let size = 0;
  if (message.caller !== undefined) {
    size += 1 + delimitedSize(sizeActivityCaller(message.caller));
  }
  if (message.key.length > 0) {
    size += 1 + delimitedSize(message.key.length);
  }
  if (message.revisions !== 0) {
    size += 1 + varintSize(message.revisions);
  }
  if (message.unsentBytes !== 0) {
    size += 1 + varintSize(message.unsentBytes);
  }
  return size;
}

export function writeActivityLag(message: ActivityLag, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.caller !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeActivityCaller(message.caller)); at = writeActivityCaller(message.caller, out, at);
  }
  if (message.key.length > 0) {
    out[at++] = 18; at = writeBytes(out, at, message.key);
  }
  if (message.revisions !== 0) {
    out[at++] = 24; at = writeVarint(out, at, message.revisions);
  }
  if (message.unsentBytes !== 0) {
    out[at++] = 32; at = writeVarint(out, at, message.unsentBytes);
  }
  return at;
}

let fieldsOfActivityLag: readonly FieldDescriptor[] | undefined;

export const ActivityLag: MessageCodec<ActivityLag> = {
  typeName: 'quoratepb.ActivityLag',
  get fields() {
    fieldsOfActivityLag ??= [
    describeField(1, 'caller', 'caller', 'caller', 'message', { message: ActivityCaller }),
    describeField(2, 'key', 'key', 'key', 'bytes'),
    describeField(3, 'revisions', 'revisions', 'revisions', 'int64', { integer: 'counter' }),
    describeField(4, 'unsent_bytes', 'unsentBytes', 'unsentBytes', 'int64', { integer: 'counter' }),
    ];
    return fieldsOfActivityLag;
  },
  create: (init = {}) => ({ caller: init.caller, key: init.key ?? emptyBytes, revisions: init.revisions ?? 0, unsentBytes: init.unsentBytes ?? 0 }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readActivityLag(bytes, start, end);
  },
  size: sizeActivityLag,
  write: (message, out, offset) => checkRoom(out, writeActivityLag(message, out, offset)),
  encode(message) {
    const out = allocate(sizeActivityLag(message));
    return checkFull(out, writeActivityLag(message, out, 0));
  },
};

export interface ActivitySlowRequest {
  caller: ActivityCaller | undefined;
  /** When it ended, in milliseconds since the Unix epoch. */
  atMs: number;
  durationMs: number;
  operation: string;
  key: Uint8Array;
  sentBytes: number;
  failed: boolean;
}

export function readActivitySlowRequest(bytes: Uint8Array, start: number, end: number): ActivitySlowRequest {
  const message: ActivitySlowRequest = { caller: undefined, atMs: 0, durationMs: 0, operation: '', key: emptyBytes, sentBytes: 0, failed: false };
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
          message.caller = readActivityCaller(bytes, position, position + length, message.caller);
          position += length;
          break;
        }
        case 16:
          message.atMs = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 24:
          message.durationMs = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 34: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.operation = readString(bytes, position, length);
          position += length;
          break;
        }
        case 42: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.key = length === 0 ? emptyBytes : new Uint8Array(buffer, byteOffset + position, length);
          position += length;
          break;
        }
        case 48:
          message.sentBytes = readInt64(bytes, position, end);
          position = cursor.position;
          break;
        case 56:
          message.failed = readBool(bytes, position, end);
          position = cursor.position;
          break;
        default:
          position = skipUnknown(ActivitySlowRequest, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, ActivitySlowRequest, tag);
  }
  return message;
}

export function sizeActivitySlowRequest(message: ActivitySlowRequest): number {
  let size = 0;
  if (message.caller !== undefined) {
    size += 1 + delimitedSize(sizeActivityCaller(message.caller));
  }
  if (message.atMs !== 0) {
    size += 1 + varintSize(message.atMs);
  }
  if (message.durationMs !== 0) {
    size += 1 + varintSize(message.durationMs);
  }
  if (message.operation !== '') {
    size += 1 + delimitedSize(utf8Size(message.operation));
  }
  if (message.key.length > 0) {
    size += 1 + delimitedSize(message.key.length);
  }
  if (message.sentBytes !== 0) {
    size += 1 + varintSize(message.sentBytes);
  }
  if (message.failed) {
    size += 2;
  }
  return size;
}

export function writeActivitySlowRequest(message: ActivitySlowRequest, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.caller !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeActivityCaller(message.caller)); at = writeActivityCaller(message.caller, out, at);
  }
  if (message.atMs !== 0) {
    out[at++] = 16; at = writeVarint(out, at, message.atMs);
  }
  if (message.durationMs !== 0) {
    out[at++] = 24; at = writeVarint(out, at, message.durationMs);
  }
  if (message.operation !== '') {
    out[at++] = 34; at = writeString(out, at, message.operation);
  }
  if (message.key.length > 0) {
    out[at++] = 42; at = writeBytes(out, at, message.key);
  }
  if (message.sentBytes !== 0) {
    out[at++] = 48; at = writeVarint(out, at, message.sentBytes);
  }
  if (message.failed) {
    out[at++] = 56; out[at++] = message.failed ? 1 : 0;
  }
  return at;
}

let fieldsOfActivitySlowRequest: readonly FieldDescriptor[] | undefined;

export const ActivitySlowRequest: MessageCodec<ActivitySlowRequest> = {
  typeName: 'quoratepb.ActivitySlowRequest',
  get fields() {
    fieldsOfActivitySlowRequest ??= [
    describeField(1, 'caller', 'caller', 'caller', 'message', { message: ActivityCaller }),
    describeField(2, 'at_ms', 'atMs', 'atMs', 'int64', { integer: 'counter' }),
    describeField(3, 'duration_ms', 'durationMs', 'durationMs', 'int64', { integer: 'counter' }),
    describeField(4, 'operation', 'operation', 'operation', 'string'),
    describeField(5, 'key', 'key', 'key', 'bytes'),
    describeField(6, 'sent_bytes', 'sentBytes', 'sentBytes', 'int64', { integer: 'counter' }),
    describeField(7, 'failed', 'failed', 'failed', 'bool'),
    ];
    return fieldsOfActivitySlowRequest;
  },
  create: (init = {}) => ({ caller: init.caller, atMs: init.atMs ?? 0, durationMs: init.durationMs ?? 0, operation: init.operation ?? '', key: init.key ?? emptyBytes, sentBytes: init.sentBytes ?? 0, failed: init.failed ?? false }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readActivitySlowRequest(bytes, start, end);
  },
  size: sizeActivitySlowRequest,
  write: (message, out, offset) => checkRoom(out, writeActivitySlowRequest(message, out, offset)),
  encode(message) {
    const out = allocate(sizeActivitySlowRequest(message));
    return checkFull(out, writeActivitySlowRequest(message, out, 0));
  },
};
