import { adoptChunk, type Transport, type TransportHandler } from '@quorate/http2';
import { free } from '@quorate/ports';
import type { Account, Task, Turns } from '@quorate/scheduler';

/** An HTTP/2 connection whose input is processed in turns. It takes over the chunks, lends them on, and frees them. */
export class PacedTransport implements Transport, Task {
  readonly account: Account;
  readonly #transport: Transport;
  readonly #turns: Turns;
  #handler: TransportHandler | undefined;
  /** Received but not processed yet. Reading is paused meanwhile, so these are only a few chunks. */
  readonly #chunks: Uint8Array[] = [];
  /** The connection has paused reading. */
  #isPaused = false;
  /** Reading is paused until the chunks are processed. */
  #isHeld = false;
  #hasEnded = false;

  constructor(transport: Transport, turns: Turns, account: Account) {
    this.account = account;
    this.#transport = transport;
    this.#turns = turns;
  }

  start(handler: TransportHandler): void {
    this.#handler = handler;
    this.#transport.start({
      onData: (chunk) => {
        this.#chunks.push(chunk);
        this.#turns.offer(this);
        if (this.#chunks.length === 0) return;
        this.#isHeld = true;
        this.#transport.pauseReading();
      },
      onDrain: () => handler.onDrain(),
      onEnd: () => {
        this.#hasEnded = true;
        if (this.#chunks.length === 0) handler.onEnd();
      },
      onClose: (error) => {
        this.#chunks.length = 0;
        this.#turns.withdraw(this);
        handler.onClose(error);
      },
    });
  }

  step(): boolean {
    if (this.#isPaused) return false;
    const chunk = this.#chunks.shift();
    if (chunk !== undefined) {
      const owned = adoptChunk(chunk);
      this.#handler?.onData(chunk, owned !== undefined);
      if (owned !== undefined) free(owned);
    }
    if (this.#chunks.length > 0) return !this.#isPaused;
    if (this.#hasEnded) this.#handler?.onEnd();
    else if (this.#isHeld && !this.#isPaused) this.#resume();
    return false;
  }

  write(bytes: Uint8Array): boolean {
    return this.#transport.write(bytes);
  }

  pauseReading(): void {
    this.#isPaused = true;
    this.#transport.pauseReading();
  }

  resumeReading(): void {
    this.#isPaused = false;
    if (this.#chunks.length > 0) this.#turns.offer(this);
    else this.#resume();
  }

  #resume(): void {
    this.#isHeld = false;
    this.#transport.resumeReading();
  }

  end(): void {
    this.#transport.end();
  }

  destroy(): void {
    this.#transport.destroy();
  }
}
