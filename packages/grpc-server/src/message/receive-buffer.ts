import { ByteQueue } from '@quorate/protocol/wire';

/** Counts the bytes that unfinished messages take. */
export interface MessageMemory {
  /** Adds received bytes, or subtracts processed ones if negative. Throws if there are too many. */
  add(bytes: number): void;
  /** What the connection holds. The memory of the requests that our listeners pass on has this and `close`. */
  readonly bytes?: number;
  /** Ends the connection. */
  close?(): void;
}

/** Buffers incoming messages of any protocol in linear time, and charges the bytes to their client. */
export class ReceiveBuffer {
  readonly #memory: MessageMemory | undefined;
  #queue = new ByteQueue();

  /** Without `memory` the bytes are not counted. */
  constructor(memory?: MessageMemory) {
    this.#memory = memory;
  }

  get length(): number {
    return this.#queue.length;
  }

  /** Throws if the client holds too much. */
  push(chunk: Uint8Array): void {
    this.#queue.push(chunk);
    this.#memory?.add(chunk.length);
  }

  /** Announces the length of the next piece to be taken. */
  expect(length: number): void {
    this.#queue.expect(length);
  }

  /** A view of the next `length` bytes, which stay in the buffer; `undefined` if fewer are available. */
  peek(length: number): Uint8Array | undefined {
    return this.#queue.peek(length);
  }

  /** Removes and returns the next `length` bytes; `undefined` if fewer are available. */
  take(length: number): Uint8Array | undefined {
    const piece = this.#queue.take(length);
    if (piece !== undefined) this.#memory?.add(-length);
    return piece;
  }

  /** Copies the remaining bytes out of the last chunk received, so that the chunk can be freed. */
  settle(): void {
    this.#queue.settle();
  }

  /** Discards the rest. Call this at the end. */
  clear(): void {
    this.#memory?.add(-this.#queue.length);
    this.#queue = new ByteQueue();
  }
}
