// Written by tools/protogen from proto/build.proto; change that and run it again.
import type { FieldDescriptor, MessageCodec } from '../codec.ts';
import { allocate } from '../wire/allocate.ts';
import { delimitedSize } from '../wire/bytes.ts';
import { cursor } from '../wire/cursor.ts';
import { describeField } from '../wire/describe.ts';
import { checkFull, checkPart, checkRoom, located, skipUnknown } from '../wire/message.ts';
import { readLength, readTag } from '../wire/read-varint.ts';
import { readString, utf8Size, writeString } from '../wire/text.ts';
import { writeVarint } from '../wire/write-varint.ts';
import { ResponseHeader, readResponseHeader, sizeResponseHeader, writeResponseHeader } from './rpc.ts';

export interface BuildStatusRequest {}

export function readBuildStatusRequest(bytes: Uint8Array, start: number, end: number): BuildStatusRequest {
  const message: BuildStatusRequest = {};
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
          position = skipUnknown(BuildStatusRequest, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BuildStatusRequest, tag);
  }
  return message;
}

export function sizeBuildStatusRequest(_message: BuildStatusRequest): number {
  return 0;
}

export function writeBuildStatusRequest(_message: BuildStatusRequest, _out: Uint8Array, offset: number): number {
  return offset;
}

let fieldsOfBuildStatusRequest: readonly FieldDescriptor[] | undefined;

export const BuildStatusRequest: MessageCodec<BuildStatusRequest> = {
  typeName: 'quoratepb.BuildStatusRequest',
  get fields() {
    fieldsOfBuildStatusRequest ??= [];
    return fieldsOfBuildStatusRequest;
  },
  create: () => ({}),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBuildStatusRequest(bytes, start, end);
  },
  size: sizeBuildStatusRequest,
  write: (message, out, offset) => checkRoom(out, writeBuildStatusRequest(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBuildStatusRequest(message));
    return checkFull(out, writeBuildStatusRequest(message, out, 0));
  },
};

export interface BuildStatusResponse {
  header: ResponseHeader | undefined;
  /** Quorate's version, such as 0.1.0. */
  version: string;
  /** The abbreviated commit, followed by -dirty if files were changed; "none" if it is unknown. */
  commit: string;
}

export function readBuildStatusResponse(bytes: Uint8Array, start: number, end: number): BuildStatusResponse {
  const message: BuildStatusResponse = { header: undefined, version: '', commit: '' };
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
          message.version = readString(bytes, position, length);
          position += length;
          break;
        }
        case 26: {
          const length = readLength(bytes, position, end);
          position = cursor.position;
          message.commit = readString(bytes, position, length);
          position += length;
          break;
        }
        default:
          position = skipUnknown(BuildStatusResponse, bytes, position, end, tag);
      }
    }
  } catch (error) {
    throw located(error, BuildStatusResponse, tag);
  }
  return message;
}

export function sizeBuildStatusResponse(message: BuildStatusResponse): number {
  let size = 0;
  if (message.header !== undefined) {
    size += 1 + delimitedSize(sizeResponseHeader(message.header));
  }
  if (message.version !== '') {
    size += 1 + delimitedSize(utf8Size(message.version));
  }
  if (message.commit !== '') {
    size += 1 + delimitedSize(utf8Size(message.commit));
  }
  return size;
}

export function writeBuildStatusResponse(message: BuildStatusResponse, out: Uint8Array, offset: number): number {
  let at = offset;
  if (message.header !== undefined) {
    out[at++] = 10; at = writeVarint(out, at, sizeResponseHeader(message.header)); at = writeResponseHeader(message.header, out, at);
  }
  if (message.version !== '') {
    out[at++] = 18; at = writeString(out, at, message.version);
  }
  if (message.commit !== '') {
    out[at++] = 26; at = writeString(out, at, message.commit);
  }
  return at;
}

let fieldsOfBuildStatusResponse: readonly FieldDescriptor[] | undefined;

export const BuildStatusResponse: MessageCodec<BuildStatusResponse> = {
  typeName: 'quoratepb.BuildStatusResponse',
  get fields() {
    fieldsOfBuildStatusResponse ??= [
    describeField(1, 'header', 'header', 'header', 'message', { message: ResponseHeader }),
    describeField(2, 'version', 'version', 'version', 'string'),
    describeField(3, 'commit', 'commit', 'commit', 'string'),
    ];
    return fieldsOfBuildStatusResponse;
  },
  create: (init = {}) => ({ header: init.header, version: init.version ?? '', commit: init.commit ?? '' }),
  decode(bytes, start = 0, end = bytes.length) {
    checkPart(bytes, start, end);
    return readBuildStatusResponse(bytes, start, end);
  },
  size: sizeBuildStatusResponse,
  write: (message, out, offset) => checkRoom(out, writeBuildStatusResponse(message, out, offset)),
  encode(message) {
    const out = allocate(sizeBuildStatusResponse(message));
    return checkFull(out, writeBuildStatusResponse(message, out, 0));
  },
};
