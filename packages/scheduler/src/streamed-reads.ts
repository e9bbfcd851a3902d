import type { Clock, Timer } from '@quorate/ports';
import type { Account } from './account.ts';
import { Gate, type Place } from './gate.ts';
import type { Slices } from './sliced-work.ts';
import type { Turns } from './turns.ts';

/**
 * A chunk that its client has not taken after this many milliseconds no longer keeps others waiting. `UnreadResponses`
 * counts it on its connection instead.
 */
const chunkMsMax = 500;

/** Bytes of chunks between two calls of `onGrowth`. */
const growthBytes = 4 * 1024 ** 2;

interface Context {
  readonly turns: Turns;
  readonly onGrowth?: (() => void) | undefined;
}

/** Reads the chunks of one response. */
export interface ChunkReader {
  /**
   * Runs `chunk` when there is memory and time for it. Call it when the client has taken the previous chunk. Give
   * `bytes` if this chunk takes less than the most.
   */
  read<Chunk>(chunk: Slices<Chunk>, bytes?: number): Promise<Chunk>;
  close(): void;
}

/** Bounds the memory of responses that are read one chunk at a time. Clients take turns, chunk by chunk. */
export class StreamedReads {
  readonly #context: Context;
  readonly #setTimer: Clock['setTimer'];
  readonly #gate: Gate;
  #readBytes = 0;

  constructor(context: Context, setTimer: Clock['setTimer'], bytesMax: number) {
    this.#context = context;
    this.#setTimer = setTimer;
    this.#gate = new Gate({ sizeMax: bytesMax });
  }

  resize(bytesMax: number): void {
    this.#gate.resize(bytesMax);
  }

  /** `chunkBytes` is the most memory that one chunk of the response takes. */
  open(account: Account, chunkBytes: number): ChunkReader {
    let permit: Place | undefined;
    let timer: Timer | undefined;
    let isClosed = false;
    const release = () => {
      timer?.cancel();
      permit?.leave();
      permit = undefined;
    };
    return {
      read: async (chunk, bytes = chunkBytes) => {
        release();
        permit = await this.#gate.enter(account, bytes);
        try {
          this.count(bytes);
          return await this.#context.turns.run(account, chunk);
        } finally {
          if (isClosed) release();
          else timer = this.#setTimer(chunkMsMax, release);
        }
      },
      close: () => {
        isClosed = true;
        release();
      },
    };
  }

  /** Notes bytes that were read, which leave as much garbage. This may collect it, and end connections. */
  count(bytes: number): void {
    this.#readBytes += bytes;
    if (this.#readBytes < growthBytes) return;
    this.#readBytes = 0;
    this.#context.onGrowth?.();
  }
}
