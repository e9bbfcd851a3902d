import { ErrorCode, type Http2Clock, type Http2ServerConnection, type Http2Timer } from '@quorate/http2';
import { socketBufferBytesMax, transferMsMax } from '@quorate/ports';
import type { KeepaliveOptions } from '../rpc/server-options.ts';

const defaults = { intervalMs: 7_200_000, timeoutMs: 20_000, clientIntervalMsMin: 5_000 };

/** Number of early pings tolerated before the client is disconnected. Sending DATA or HEADERS resets the count. */
const pingStrikesMax = 2;

/** Minimum time between pings from a client without open streams, in milliseconds. */
const idleClientIntervalMsMin = 7_200_000;

/**
 * Keepalive of one connection, in both directions. Pings a client that has been silent and closes the connection if it
 * stays silent. Disconnects clients that ping too often (gRPC proposals A8 and A9).
 */
export class Keepalive {
  readonly #options: Required<KeepaliveOptions>;
  readonly #connection: Http2ServerConnection;
  readonly #clock: Http2Clock;
  #timer: Http2Timer | undefined;
  #bytesReceived = 0;
  /** Bytes that were sent before the last ping that the client has answered. */
  #bytesDelivered = 0;
  #lastPingMs = Number.NEGATIVE_INFINITY;
  #strikes = 0;
  /** Number of response frames sent by the time of the client's last ping. */
  #messageFramesSeen = 0;

  constructor(connection: Http2ServerConnection, clock: Http2Clock, options: KeepaliveOptions) {
    this.#clock = clock;
    this.#connection = connection;
    this.#options = { ...defaults, ...options };
    const { intervalMs, timeoutMs } = this.#options;
    if (intervalMs > 0 && timeoutMs > 0) this.#schedule(intervalMs, () => this.#check());
  }

  /**
   * Handles a ping from the client. gRPC clients measure bandwidth with one ping per round trip that brings data (gRPC
   * proposal A8), so only pings without any response frame in between count as too frequent.
   */
  onPing(): void {
    const nowMs = this.#clock.monotonicMs();
    const sinceLastPingMs = nowMs - this.#lastPingMs;
    this.#lastPingMs = nowMs;
    const { streamsOpen, messageFramesSent } = this.#connection.stats;
    if (messageFramesSent !== this.#messageFramesSeen) {
      this.#messageFramesSeen = messageFramesSent;
      this.#strikes = 0;
      return;
    }
    const intervalMsMin = streamsOpen === 0 ? idleClientIntervalMsMin : this.#options.clientIntervalMsMin;
    if (sinceLastPingMs < intervalMsMin) this.#strikes++;
    if (this.#strikes > pingStrikesMax) this.#connection.close(ErrorCode.EnhanceYourCalm, 'too_many_pings');
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #schedule(delayMs: number, action: () => void): void {
    this.#timer = this.#clock.setTimer(delayMs, action);
  }

  /** Runs after each interval, and pings the client if it has sent nothing since the last one. */
  #check(): void {
    const { bytesReceived } = this.#connection.stats;
    const silent = bytesReceived === this.#bytesReceived;
    this.#bytesReceived = bytesReceived;
    if (!silent) {
      this.#schedule(this.#options.intervalMs, () => this.#check());
      return;
    }
    // The ping waits behind what was sent before it, which a client may read for a long time without a word.
    const { bytesSent } = this.#connection.stats;
    const aheadMs = transferMsMax(Math.min(bytesSent - this.#bytesDelivered, socketBufferBytesMax));
    const isHeard = () => this.#connection.stats.bytesReceived !== bytesReceived;
    const goOn = () => {
      this.stop();
      this.#bytesReceived = this.#connection.stats.bytesReceived;
      this.#schedule(this.#options.intervalMs, () => this.#check());
    };
    this.#connection.ping(() => {
      this.#bytesDelivered = bytesSent;
      goOn();
    });
    this.#schedule(this.#options.timeoutMs + aheadMs, () => (isHeard() ? goOn() : this.#connection.destroy()));
  }
}
