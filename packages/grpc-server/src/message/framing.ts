/**
 * A gRPC message on the wire: one byte of flags (bit 0: compressed), four bytes of length, most significant first, then
 * the message (gRPC over HTTP/2, "Length-Prefixed-Message").
 */

/** Length of the prefix before every message. */
export const prefixBytes = 5;

/** A message to send: its bytes, either whole or in consecutive parts. */
export type EncodedMessage = Uint8Array | readonly Uint8Array[];

/** A large message whose bytes are produced as its receiver takes them. */
export interface StreamedMessage {
  /** The bytes of all chunks together. */
  readonly length: number;
  /** The message without its bulk, for logs. */
  readonly summary: Uint8Array;
  /**
   * The next chunk, in consecutive parts; undefined after the last one. Call it when the previous one was taken. A
   * caller that refers only to the last `heldBytes` of the earlier chunks may say so. The rest may then be overwritten.
   */
  read(heldBytes?: number): Promise<readonly Uint8Array[] | undefined>;
  /** Releases what the rest of the message holds. */
  close(): void;
}

export function isStreamed(message: EncodedMessage | StreamedMessage): message is StreamedMessage {
  return 'read' in message;
}

/** Reads all of a message into memory. */
export async function collectMessage(message: EncodedMessage | StreamedMessage): Promise<EncodedMessage> {
  if (!isStreamed(message)) return message;
  const parts: Uint8Array[] = [];
  for (let chunk = await message.read(); chunk; chunk = await message.read()) parts.push(...chunk);
  return parts;
}

/** Total bytes of an encoded message. */
export function messageBytes(message: EncodedMessage): number {
  if (message instanceof Uint8Array) return message.length;
  let total = 0;
  for (const part of message) total += part.length;
  return total;
}

/** Writes the prefix of a message of `length` bytes at `offset` of `target`. */
export function writePrefix(target: Uint8Array, offset: number, length: number, compressed: boolean): void {
  target[offset] = compressed ? 1 : 0;
  target[offset + 1] = length >>> 24;
  target[offset + 2] = length >>> 16;
  target[offset + 3] = length >>> 8;
  target[offset + 4] = length;
}

/** The message length stated by the prefix at `offset`. */
export function readPrefixLength(source: Uint8Array, offset: number): number {
  return (
    (source[offset + 1] as number) * 0x1_00_00_00 +
    (((source[offset + 2] as number) << 16) | ((source[offset + 3] as number) << 8) | (source[offset + 4] as number))
  );
}

/** Copies the prefix and the message, uncompressed, into one contiguous buffer. */
export function frameMessage(message: EncodedMessage): Uint8Array {
  const length = messageBytes(message);
  const framed = Buffer.allocUnsafe(prefixBytes + length);
  writePrefix(framed, 0, length, false);
  let offset = prefixBytes;
  for (const part of message instanceof Uint8Array ? [message] : message) {
    framed.set(part, offset);
    offset += part.length;
  }
  return framed;
}

/** Joins the parts of a message. Returns the message itself if it is in one piece. */
export function joinMessage(message: EncodedMessage): Uint8Array {
  if (message instanceof Uint8Array) return message;
  const [first] = message;
  return first !== undefined && message.length === 1 ? first : Buffer.concat(message as Uint8Array[]);
}

/**
 * A view of part of `source`, without copying. Always a plain Uint8Array, which takes half as long to create as a
 * `Buffer`.
 */
export function viewOf(source: Uint8Array, start: number, length: number): Uint8Array {
  return new Uint8Array(source.buffer, source.byteOffset + start, length);
}
