import { allocate } from './allocate.ts';

/** Enough for the id and the user's name that the log adds to a request, or for the tag and length before it. */
export const roomBytes = 64;

/** A shorter message is copied again more quickly than it gets a buffer of its own. */
const roomyBytesMin = 4096;

/** Buffers that hold a single message. Nobody uses their other bytes. */
const buffers = new WeakSet<ArrayBufferLike>();

/** Says that a buffer holds a single message, and that whoever takes it over may use the other bytes. */
export function offerRoom(buffer: ArrayBufferLike): void {
  buffers.add(buffer);
}

/** Copies a message. A long one gets room on both sides. */
export function copyWithRoom(message: Uint8Array): Uint8Array {
  const { length } = message;
  const isRoomy = length >= roomyBytesMin;
  const copy = isRoomy
    ? new Uint8Array(Buffer.allocUnsafeSlow(length + 2 * roomBytes).buffer, roomBytes, length)
    : allocate(length);
  copy.set(message);
  if (isRoomy) offerRoom(copy.buffer);
  return copy;
}

/**
 * Takes over the bytes around a message, so that it can be extended without a copy. Returns false if somebody else may
 * use them, or if there are not enough. Each buffer can be taken over once.
 */
export function takeRoom({ buffer, byteOffset, length }: Uint8Array, before: number, after: number): boolean {
  const isEnough = byteOffset >= before && byteOffset + length + after <= buffer.byteLength;
  return isEnough && buffers.delete(buffer);
}
