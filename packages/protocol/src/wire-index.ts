// For encoding and decoding messages by hand.

export { readTxnRequest } from './gen/rpc.ts';
export { allocate } from './wire/allocate.ts';
export { ByteQueue } from './wire/byte-queue.ts';
export { copyBytes, delimitedSize, writeBytes } from './wire/bytes.ts';
export { cursor } from './wire/cursor.ts';
export { readInt64, readInt64Bigint, readUint64Bigint } from './wire/read-integer.ts';
export { readLength, readTag, readUint32, readVarint64 } from './wire/read-varint.ts';
export { copyWithRoom, takeRoom } from './wire/room-around.ts';
export { skipField } from './wire/skip.ts';
export { fieldTag, tagOf, wireType } from './wire/wire-type.ts';
export {
  varintSize,
  varintSize64,
  varintSizeBigint,
  writeVarint,
  writeVarint64,
  writeVarintBigint,
} from './wire/write-varint.ts';
