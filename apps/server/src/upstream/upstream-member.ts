import {
  backoffMs,
  type EndpointAddress,
  hostRuntime,
  Liveness,
  MemberHealth,
  type RotatedMember,
  type Runtime,
  repeat,
  type Timer,
} from '@quorate/client-core';
import type { TlsConnectOptions } from '@quorate/go-net';
import type { Http2ClientConnection } from '@quorate/http2';
import type { Logger } from '@quorate/ports';
import { dial } from './dial.ts';
import { isLearner } from './learner-role.ts';

/** Interval at which learners are asked whether they have become voters, in milliseconds. */
const learnerCheckMs = 1_000;

/**
 * Connections to one member. It limits the calls on each, and streams can last for ever: with authentication, each
 * client of a proxy has its own. This is enough for 25,000 of them at the lowest limit that HTTP/2 recommends.
 */
const connectionsMax = 256;

/** Settings for the connections to endpoints. */
export interface ConnectionSettings {
  /** Returns the current certificates. */
  readonly tls: () => TlsConnectOptions | undefined;
  /** How long a call waits for a connection, in milliseconds. Defaults to 5 s. */
  readonly connectMs?: number | undefined;
  /** Time between pings in milliseconds; 0 for none. */
  readonly keepaliveMs: number;
  /** Time for the response to a ping, in milliseconds; 0 for no pings. Any data counts as one. */
  readonly keepaliveTimeoutMs: number;
  /** Whether to send pings while there are no calls. */
  readonly pingsIdle: boolean;
  /** Gets one message when an endpoint becomes unreachable, and one when it is reachable again. */
  readonly logger: Logger;
  /** Default: the machine's clock, randomness and network. */
  readonly runtime?: Runtime;
  readonly dial?: typeof dial;
}

/** One member and the connections to it: one, which is re-established whenever it breaks, and more if that is full. */
export class UpstreamMember extends MemberHealth implements RotatedMember {
  readonly address: EndpointAddress;
  readonly #settings: ConnectionSettings;
  readonly #runtime: Runtime;
  readonly #onReady: (isForOne: boolean) => void;
  readonly #connections = new Set<Http2ClientConnection>();
  /** From the first attempt to open a connection until one succeeds. */
  #isConnecting = true;
  #failedAttempts = 0;
  #reconnecting: Timer | undefined;
  #isClosed = false;
  #isReported = false;
  #problem = 'not connected yet';

  /** @param onReady called when a connection can take calls, or one more call */
  constructor(address: EndpointAddress, settings: ConnectionSettings, onReady: (isForOne: boolean) => void) {
    super();
    this.address = address;
    this.#settings = settings;
    this.#runtime = settings.runtime ?? hostRuntime;
    this.#onReady = onReady;
    void this.#open();
  }

  /** A connection that can accept another call. */
  get connection(): Http2ClientConnection | undefined {
    for (const connection of this.#connections) if (connection.availableStreams > 0) return connection;
    return undefined;
  }

  /** Why it cannot be sent another call. */
  get problem(): string {
    return this.#connections.size === 0 ? this.#problem : 'it has as many calls as it allows';
  }

  get isReady(): boolean {
    return this.connection !== undefined;
  }

  /** Called when no connection can accept a call. */
  connect(): void {
    if (this.#isConnecting || this.#isClosed || this.#connections.size >= connectionsMax) return;
    this.#isConnecting = true;
    void this.#open();
  }

  close(): void {
    this.#isClosed = true;
    this.#reconnecting?.cancel();
    for (const connection of [...this.#connections]) void connection.shutdown(0);
  }

  async #open(): Promise<void> {
    try {
      const connection = await (this.#settings.dial ?? dial)(this.address, this.#settings.tls(), {
        onClose: (closed) => this.#lost(closed),
        onStreamClosed: () => this.#onReady(true),
      });
      await this.#learnRole(connection);
      if (connection.closed) throw new Error('the connection was closed');
      this.#connections.add(connection);
      this.#isConnecting = false;
      this.#failedAttempts = 0;
      if (this.#isClosed) connection.destroy();
      this.#keepAlive(connection);
      this.#report(undefined);
      this.#onReady(false);
    } catch (error) {
      this.#problem = error instanceof Error ? error.message : String(error);
      this.#report(this.#problem);
      this.#connectLater();
    }
  }

  /** Asks before the first call, because only the beginning of a stream could be sent to another member. */
  async #learnRole(connection: Http2ClientConnection): Promise<void> {
    const { clock } = this.#runtime;
    if (!(await isLearner(connection, this.address, clock))) {
      this.votes();
      return;
    }
    this.rejectedAsLearner(clock.monotonicMs());
    const askAgain = () => {
      if (connection.availableStreams > 0) void this.#learnRole(connection);
      else if (!connection.closed) clock.setTimer(learnerCheckMs, askAgain, false);
    };
    clock.setTimer(learnerCheckMs, askAgain, false);
  }

  #report(problem: string | undefined): void {
    const isUnreachable = problem !== undefined;
    if (this.#isClosed || this.#isReported === isUnreachable) return;
    this.#isReported = isUnreachable;
    const { logger } = this.#settings;
    const address = this.address.name;
    if (isUnreachable) logger.warn('endpoint is unreachable; retrying until it responds', { address, error: problem });
    else logger.info('endpoint is reachable again', { address });
  }

  #lost(connection: Http2ClientConnection): void {
    if (!this.#connections.delete(connection) || this.#connections.size > 0) return;
    this.#problem = 'the connection was closed';
    if (!this.#isConnecting) this.#connectLater();
  }

  #connectLater(): void {
    if (this.#isClosed) return;
    this.#isConnecting = true;
    const { clock, random } = this.#runtime;
    this.#reconnecting = clock.setTimer(backoffMs(++this.#failedAttempts, random), () => void this.#open());
  }

  #keepAlive(connection: Http2ClientConnection): void {
    const { keepaliveMs, keepaliveTimeoutMs, pingsIdle } = this.#settings;
    if (keepaliveMs <= 0 || keepaliveTimeoutMs <= 0) return;
    const { clock } = this.#runtime;
    const liveness = new Liveness(
      {
        intervalMs: keepaliveMs,
        timeoutMs: keepaliveTimeoutMs,
        bytesReceived: () => connection.stats.bytesReceived,
        ping: (onReply) => connection.ping(onReply),
      },
      clock,
    );
    const ping = () => {
      if (connection.closed) {
        pings.cancel();
        liveness.stop();
      } else if (connection.stats.streamsOpen > 0 || pingsIdle)
        liveness.ask((isAlive) => isAlive || connection.destroy());
    };
    const pings = repeat(keepaliveMs, ping, clock);
  }
}
