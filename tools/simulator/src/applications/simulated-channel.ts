import { type ClientMachine, connectivityState } from '@quorate/client/machine';
import { repeat, type Timer } from '@quorate/client-core';
import type { Http2ClientConnection } from '@quorate/http2';
import type { ClientNetwork, ClientProcess } from '../bridge/client-network.ts';
import { SimulatedCall } from './simulated-call.ts';

type Channel = ReturnType<ClientMachine['openChannel']>;
type ChannelOptions = Parameters<ClientMachine['openChannel']>[2];

/**
 * What the client uses of a channel of grpc-js, over the simulated network: it connects on demand, keeps trying after a
 * failure, pings while there are calls, and lets them finish when it is closed.
 */
export class SimulatedChannel implements Channel {
  /** May cause trouble for a call that is about to start. */
  onCall: (call: SimulatedCall, path: string) => void = () => {};
  readonly #network: ClientNetwork;
  readonly #process: ClientProcess;
  readonly #target: string;
  readonly #options: ChannelOptions;
  #state = connectivityState.IDLE;
  #observers: (() => void)[] = [];
  #connection: Http2ClientConnection | undefined;
  #retry: Timer | undefined;

  constructor(network: ClientNetwork, process: ClientProcess, target: string, options: ChannelOptions) {
    this.#network = network;
    this.#process = process;
    this.#target = target;
    this.#options = options;
  }

  /** Whether it has not been closed, or still has calls. */
  get isInUse(): boolean {
    return this.#state !== connectivityState.SHUTDOWN || this.#connection?.closed === false;
  }

  getConnectivityState(tryToConnect: boolean): connectivityState {
    const state = this.#state;
    if (tryToConnect && state === connectivityState.IDLE) {
      this.#become(connectivityState.CONNECTING);
      void this.#connect(this.#options['grpc.initial_reconnect_backoff_ms'] ?? 0);
    }
    return state;
  }

  watchConnectivityState(_current: connectivityState, _deadline: Date | number, callback: () => void): void {
    this.#observers.push(callback);
  }

  createCall(path: string, deadline: Date | number): SimulatedCall {
    const connection = this.#state === connectivityState.READY ? this.#connection : undefined;
    const call = new SimulatedCall(this.#process.clock, connection, this.#target, path, Number(deadline));
    if (connection) this.onCall(call, path);
    return call;
  }

  close(): void {
    this.#retry?.cancel();
    this.#become(connectivityState.SHUTDOWN);
    this.#closeIfUnused();
  }

  getTarget(): string {
    return this.#target;
  }

  getChannelzRef(): never {
    throw new Error('the client does not use channelz');
  }

  async #connect(backoffMs: number): Promise<void> {
    let pings: Timer | undefined;
    const onClose = (closed: Http2ClientConnection) => {
      pings?.cancel();
      if (closed === this.#connection) this.#become(connectivityState.IDLE);
    };
    try {
      const handler = { onClose, onStreamClosed: () => this.#closeIfUnused() };
      const connection = await this.#network.dial(this.#process, this.#target.replace(/:\d+$/, ''), handler);
      if (connection.closed) throw new Error('closed during the handshake');
      this.#connection = connection;
      pings = repeat(this.#options['grpc.keepalive_time_ms'] ?? 0, () => this.#ping(connection), this.#process.clock);
      this.#become(connectivityState.READY);
      this.#closeIfUnused();
    } catch {
      this.#become(connectivityState.TRANSIENT_FAILURE);
      if (this.#state === connectivityState.SHUTDOWN) return;
      const nextMs = Math.min(2 * backoffMs, this.#options['grpc.max_reconnect_backoff_ms'] ?? 0);
      this.#retry = this.#process.clock.setTimer(backoffMs, () => void this.#connect(nextMs));
    }
  }

  #ping(connection: Http2ClientConnection): void {
    if (connection.closed || connection.stats.streamsOpen === 0) return;
    const timeoutMs = this.#options['grpc.keepalive_timeout_ms'] ?? 0;
    const timeout = this.#process.clock.setTimer(timeoutMs, () => connection.destroy());
    connection.ping(() => timeout.cancel());
  }

  #closeIfUnused(): void {
    const connection = this.#connection;
    if (this.#state !== connectivityState.SHUTDOWN || connection?.stats.streamsOpen !== 0) return;
    this.#process.clock.nextTurn(() => connection.destroy());
  }

  #become(state: connectivityState): void {
    if (this.#state === state || this.#state === connectivityState.SHUTDOWN) return;
    this.#state = state;
    for (const observer of this.#observers.splice(0)) queueMicrotask(observer);
  }
}
