/** What may wait for one reader, in bytes: some 40,000 lines. */
const backlogBytesMax = 8 * 1024 * 1024;

/** Lines that are written together. */
export interface Chunk {
  text: string;
  bytes: number;
  /** When the first of them was logged, on the monotonic clock. */
  readonly sinceMs: number;
  /** Set if somebody waits until they are written. */
  written?: PromiseWithResolvers<void>;
}

/** Lines that wait for a reader. The newest are kept, because they say why a process has ended. */
export class Backlog {
  readonly chunks: Chunk[] = [];
  readonly #chunkBytesMax: number;
  #bytes = 0;

  constructor(chunkBytesMax: number) {
    this.#chunkBytesMax = chunkBytesMax;
  }

  /** Returns the chunks that had to make room. */
  add(text: string): Chunk[] {
    const bytes = Buffer.byteLength(text);
    const last = this.chunks.at(-1);
    if (last === undefined || last.bytes + bytes > this.#chunkBytesMax) {
      this.chunks.push({ text, bytes, sinceMs: performance.now() });
    } else {
      last.text += text;
      last.bytes += bytes;
    }
    this.#bytes += bytes;
    const dropped: Chunk[] = [];
    while (this.#bytes > backlogBytesMax && this.chunks.length > 1) dropped.push(this.take() as Chunk);
    return dropped;
  }

  take(): Chunk | undefined {
    const chunk = this.chunks.shift();
    this.#bytes -= chunk?.bytes ?? 0;
    return chunk;
  }
}
