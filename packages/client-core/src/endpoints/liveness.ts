import { repeat, type Timer, type TimerClock } from '../waiting/timer.ts';

/** Checks within the shorter of the two times. */
const checksPerLimit = 6;

/** Time between two checks, in milliseconds. */
const [checkMsMin, checkMsMax] = [10, 1_000];

/** What {@link Liveness} needs of a connection. */
export interface PingedConnection {
  /** Time between pings, in milliseconds. */
  readonly intervalMs: number;
  /** Time for the reply to a ping, in milliseconds. */
  readonly timeoutMs: number;
  bytesReceived(): number;
  ping(onReply: () => void): void;
}

/**
 * Tells a dead connection from a slow one. The reply to a ping waits behind all data in both directions, so any byte
 * that arrives counts as one. A connection is dead if a ping has timed out, and nothing has arrived for the interval
 * and the timeout together. Checks are counted instead of time, because a blocked process reads nothing.
 */
export class Liveness {
  readonly #connection: PingedConnection;
  readonly #checkMs: number;
  readonly #checks: Timer;
  #bytesReceived = 0;
  #silentMs = 0;
  #isPinging = false;
  #asked: { readonly tell: (isAlive: boolean) => void; waitedMs: number } | undefined;

  constructor(connection: PingedConnection, clock: TimerClock) {
    const shorterMs = Math.min(connection.intervalMs, connection.timeoutMs);
    this.#connection = connection;
    this.#checkMs = Math.min(checkMsMax, Math.max(checkMsMin, shorterMs / checksPerLimit));
    this.#checks = repeat(this.#checkMs, () => this.#check(), clock);
  }

  /** Pings, unless an earlier ping is still on its way. Does nothing while an earlier caller waits. */
  ask(tell: (isAlive: boolean) => void): void {
    if (this.#asked !== undefined) return;
    this.#noteBytes();
    this.#asked = { tell, waitedMs: 0 };
    if (this.#isPinging) return;
    this.#isPinging = true;
    this.#connection.ping(() => {
      this.#isPinging = false;
      this.#tell(true);
    });
  }

  stop(): void {
    this.#checks.cancel();
  }

  #noteBytes(): boolean {
    const before = this.#bytesReceived;
    this.#bytesReceived = this.#connection.bytesReceived();
    if (this.#bytesReceived !== before) this.#silentMs = 0;
    return this.#bytesReceived !== before;
  }

  #check(): void {
    if (this.#noteBytes()) this.#tell(true);
    this.#silentMs += this.#checkMs;
    if (this.#asked === undefined) return;
    const { intervalMs, timeoutMs } = this.#connection;
    this.#asked.waitedMs += this.#checkMs;
    if (this.#asked.waitedMs >= timeoutMs && this.#silentMs >= intervalMs + timeoutMs) this.#tell(false);
  }

  #tell(isAlive: boolean): void {
    const asked = this.#asked;
    this.#asked = undefined;
    asked?.tell(isAlive);
  }
}
