import { RpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';
import { prefixBytes, readPrefixLength, viewOf } from './framing.ts';
import type { ReceiveBuffer } from './receive-buffer.ts';

/** One message extracted from a stream, still encoded as it was sent. */
export interface ReceivedMessage {
  readonly bytes: Uint8Array;
  readonly compressed: boolean;
}

/** Splits the chunks of a stream into messages. */
export class MessageReader {
  readonly #buffer: ReceiveBuffer;
  readonly #bytesMax: number;

  /** `bytesMax`: the longest message accepted, in bytes. */
  constructor(buffer: ReceiveBuffer, bytesMax: number) {
    this.#buffer = buffer;
    this.#bytesMax = bytesMax;
  }

  /** Bytes received but not returned yet. Nonzero at the end of the stream means that the stream was cut short. */
  get pendingBytes(): number {
    return this.#buffer.length;
  }

  push(chunk: Uint8Array): void {
    this.#buffer.push(chunk);
  }

  /**
   * Size of the next message with its prefix, in bytes, even if it has not arrived completely; `undefined` until the
   * prefix has arrived. Throws ResourceExhausted if the message is too long.
   */
  nextLength(): number | undefined {
    const prefix = this.#buffer.peek(prefixBytes);
    if (prefix === undefined) return undefined;
    const length = readPrefixLength(prefix, 0);
    checkMessageBytes(length, this.#bytesMax);
    this.#buffer.expect(prefixBytes + length);
    return prefixBytes + length;
  }

  /** The next message, or `undefined` until it is complete. Throws ResourceExhausted if it is too long. */
  next(): ReceivedMessage | undefined {
    const length = this.nextLength();
    if (length === undefined) return undefined;
    const framed = this.#buffer.take(length);
    if (framed === undefined) return undefined;
    return {
      bytes: viewOf(framed, prefixBytes, length - prefixBytes),
      compressed: ((framed[0] as number) & 1) === 1,
    };
  }

  /** Copies what is left of the last chunk. */
  settle(): void {
    this.#buffer.settle();
  }

  /** Discards everything received. */
  clear(): void {
    this.#buffer.clear();
  }
}

/** Throws grpc-go's error for a message above the limit. etcd's clients match its text. */
export function checkMessageBytes(length: number, bytesMax: number): void {
  if (length <= bytesMax) return;
  const message = `grpc: received message larger than max (${length} vs. ${bytesMax})`;
  throw new RpcError(StatusCode.ResourceExhausted, message);
}
