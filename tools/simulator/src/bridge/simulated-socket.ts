import type { Transport, TransportHandler } from '@quorate/http2';
import type { Clock } from '@quorate/ports';
import type { ProcessClock } from '../cluster/process-clock.ts';

/** What the socket buffers of both ends hold together. A writer that is further ahead of the reader has to wait. */
const bufferBytes = 64 * 1024;

/** How often a direction that is blocked tries again, in milliseconds. */
const retransmitMs = 200;

/** The path between the two ends. */
export interface Route {
  /** True time. */
  readonly clock: Clock;
  delayMs(): number;
  isBlocked(): boolean;
}

/** One end of a TCP connection in virtual time. Bytes arrive in order, late, or not at all from some point on. */
export class SimulatedSocket implements Transport {
  peer: SimulatedSocket = this;
  /** Nothing arrives here before this true time. */
  stalledUntilMs = 0;
  readonly #process: ProcessClock;
  readonly #route: Route;
  readonly #onClose: () => void;
  #handler: TransportHandler | undefined;
  /** On its way to this end. */
  readonly #inFlight: { readonly dueMs: number; readonly item: Uint8Array | 'end' | 'reset' }[] = [];
  readonly #arrived: (Uint8Array | 'end' | 'reset')[] = [];
  /** Written here, and not yet read by the peer. */
  #unreadBytes = 0;
  #isFull = false;
  #isPaused = false;
  #hasEnded = false;
  #hasPeerEnded = false;
  #isClosed = false;

  constructor(process: ProcessClock, route: Route, onClose: () => void) {
    this.#process = process;
    this.#route = route;
    this.#onClose = onClose;
  }

  start(handler: TransportHandler): void {
    this.#handler = handler;
    this.#readSoon();
  }

  write(bytes: Uint8Array): boolean {
    if (this.#isClosed || this.#process.isDead) return true;
    this.peer.#send(Uint8Array.from(bytes));
    this.#unreadBytes += bytes.length;
    this.#isFull = this.#unreadBytes > bufferBytes;
    return !this.#isFull;
  }

  pauseReading(): void {
    this.#isPaused = true;
  }

  resumeReading(): void {
    this.#isPaused = false;
    this.#readSoon();
  }

  end(): void {
    if (this.#hasEnded || this.#isClosed) return;
    this.#hasEnded = true;
    this.peer.#send('end');
    if (this.#hasPeerEnded) this.#close(undefined);
  }

  destroy(): void {
    if (this.#isClosed) return;
    this.peer.#send('reset');
    this.#close(undefined);
  }

  /** Breaks the connection at this end, which loses what it has not read. */
  reset(): void {
    this.#close(new Error('read ECONNRESET'));
  }

  #send(item: Uint8Array | 'end' | 'reset'): void {
    if (this.#isClosed) return;
    const { clock } = this.#route;
    const delayMs = this.#route.delayMs();
    if (this.#inFlight.push({ dueMs: clock.monotonicMs() + delayMs, item }) === 1) {
      clock.setTimer(delayMs, () => this.#arrive());
    }
  }

  #arrive(): void {
    if (this.#isClosed) return;
    const { clock } = this.#route;
    const nowMs = clock.monotonicMs();
    const openMs = Math.max(this.stalledUntilMs, this.#route.isBlocked() ? nowMs + retransmitMs : 0);
    for (let next = this.#inFlight[0]; next; next = this.#inFlight[0]) {
      const waitMs = Math.max(next.dueMs, openMs) - nowMs;
      if (waitMs > 1e-6) {
        clock.setTimer(waitMs, () => this.#arrive());
        break;
      }
      this.#arrived.push(next.item);
      this.#inFlight.shift();
    }
    if (this.#arrived.length > 0) this.#process.run(() => this.#read());
  }

  #readSoon(): void {
    if (this.#arrived.length > 0) this.#process.nextTurn(() => this.#read());
  }

  #read(): void {
    while (this.#handler && !this.#isPaused && !this.#isClosed) {
      const item = this.#arrived.shift();
      if (item === undefined) return;
      if (item === 'reset') this.reset();
      else if (item === 'end') {
        this.#hasPeerEnded = true;
        this.#handler.onEnd();
        if (this.#hasEnded) this.#close(undefined);
      } else {
        this.peer.#taken(item.length);
        this.#handler.onData(item);
      }
    }
  }

  #taken(bytes: number): void {
    this.#unreadBytes -= bytes;
    if (!this.#isFull || this.#unreadBytes > bufferBytes) return;
    this.#isFull = false;
    this.#process.nextTurn(() => this.#isClosed || this.#handler?.onDrain());
  }

  #close(error: Error | undefined): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#onClose();
    this.#process.nextTurn(() => this.#handler?.onClose(error));
  }
}
