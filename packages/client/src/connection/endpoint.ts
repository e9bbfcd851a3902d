import {
  Channel,
  type ChannelCredentials,
  type ChannelInterface,
  type ChannelOptions,
  connectivityState,
  Metadata,
} from '@grpc/grpc-js';
import {
  type EndpointAddress,
  hostRuntime,
  MemberHealth,
  type RotatedMember,
  type Runtime,
  type Timer,
} from '@quorate/client-core';
import { connectionFailure } from './connection-failure.ts';
import { withNameResolver } from './name-resolver.ts';
import { withPatientPings } from './patient-pings.ts';
import { type HttpProxy, proxyFor } from './proxy.ts';

/** How long a call that has already failed may wait to find out the reason. */
const reasonMsMax = 100;

/**
 * How long connecting may take before it starts anew, with another look at the name. A lost packet has then been
 * repeated three times. grpc-js would wait as long as the system does, which is minutes if an address is not in use.
 */
const connectMsMax = 10_000;

/** The clock, randomness and network of a client. */
export interface ClientMachine extends Runtime {
  openChannel(target: string, credentials: ChannelCredentials, options: ChannelOptions): ChannelInterface;
}

/** The real ones. */
export const hostMachine: ClientMachine = {
  ...hostRuntime,
  openChannel: (target, credentials, options) =>
    new Channel(withNameResolver(target), ...withPatientPings(credentials, options)),
};

/** Creates channels. Credentials are requested again after certificates have changed. */
export interface ChannelFactory {
  credentials(address: EndpointAddress): ChannelCredentials;
  options(address: EndpointAddress): Record<string, string | number>;
}

/** A member's address, the connection to it, and its recent health. */
export class Endpoint extends MemberHealth implements RotatedMember {
  readonly address: EndpointAddress;
  readonly #factory: ChannelFactory;
  readonly #onReady: () => void;
  readonly #machine: ClientMachine;
  #channel: ChannelInterface;
  #proxy: HttpProxy | undefined;
  /** Runs while there is an attempt to connect. */
  #connecting: Timer | undefined;

  constructor(
    address: EndpointAddress,
    factory: ChannelFactory,
    onReady: () => void,
    machine: ClientMachine = hostMachine,
  ) {
    super();
    this.address = address;
    this.#factory = factory;
    this.#onReady = onReady;
    this.#machine = machine;
    this.#channel = this.#open();
  }

  get channel(): ChannelInterface {
    return this.#channel;
  }

  get isReady(): boolean {
    return this.#channel.getConnectivityState(false) === connectivityState.READY;
  }

  /** Starts connecting, unless the endpoint is already connected or connecting. */
  connect(): void {
    this.#channel.getConnectivityState(true);
  }

  /** Opens new connections with fresh credentials. Calls in progress finish on the old connection. */
  renew(): void {
    const old = this.#channel;
    this.#channel = this.#open();
    old.close();
  }

  #limitConnecting(state: connectivityState): void {
    if (state === connectivityState.CONNECTING || state === connectivityState.TRANSIENT_FAILURE) {
      this.#connecting ??= this.#machine.clock.setTimer(connectMsMax, () => this.#reconnect(), false);
    } else {
      this.#connecting?.cancel();
      this.#connecting = undefined;
    }
  }

  #reconnect(): void {
    this.#connecting = undefined;
    this.renew();
    this.connect();
  }

  /** Why there is no connection. grpc-js only reports the reason as the error of a call. */
  whyNotReady(): Promise<string> {
    return new Promise((resolve) => {
      const state = this.#channel.getConnectivityState(false);
      if (state === connectivityState.SHUTDOWN) return resolve('closed');
      const deadlineMs = this.#machine.clock.wallMs() + reasonMsMax;
      const call = this.#channel.createCall('/grpc.health.v1.Health/Check', deadlineMs, null, null, null);
      call.start(new Metadata(), {
        onReceiveMetadata() {},
        onReceiveMessage() {},
        onReceiveStatus: ({ details }) => resolve(this.#reasonIn(details)),
      });
    });
  }

  #reasonIn(details: string): string {
    const reason = connectionFailure(details, this.address.secure);
    if (this.#proxy === undefined) return reason;
    const { address } = this.#proxy;
    // grpc-js does not say why it gets no tunnel.
    return reason === 'undefined'
      ? `no tunnel through the proxy ${address}`
      : `${reason}, through the proxy ${address}`;
  }

  close(): void {
    this.#connecting?.cancel();
    this.#channel.close();
  }

  #open(): ChannelInterface {
    const { address } = this;
    const proxy = address.host === '' ? undefined : proxyFor(address.host, address.target.replace(/^.*:/, ''));
    this.#proxy = proxy;
    const channel = this.#machine.openChannel(
      proxy === undefined ? address.target : `dns:${proxy.address}`,
      this.#factory.credentials(address),
      { ...(proxy && tunnelOptions(address, proxy)), ...this.#factory.options(address) },
    );
    this.#observe(channel);
    return channel;
  }

  #observe(channel: ChannelInterface): void {
    const state = channel.getConnectivityState(false);
    if (channel === this.#channel) this.#limitConnecting(state);
    if (state === connectivityState.SHUTDOWN) return;
    if (state === connectivityState.READY) this.#onReady();
    channel.watchConnectivityState(state, Number.POSITIVE_INFINITY, () => this.#observe(channel));
  }
}

/** What makes grpc-js ask the proxy that it connects to for a tunnel to the endpoint. */
function tunnelOptions({ target }: EndpointAddress, { credentials }: HttpProxy): Record<string, string> {
  return {
    'grpc.http_connect_target': withNameResolver(target),
    ...(credentials === undefined ? {} : { 'grpc.http_connect_creds': credentials }),
  };
}
