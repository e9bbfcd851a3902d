import { type EndpointAddress, Rotation } from '@quorate/client-core';
import { type ChannelFactory, type ClientMachine, Endpoint, hostMachine } from './endpoint.ts';
import { parseEndpoint } from './endpoint-address.ts';

/** A client's endpoints, and those that calls name explicitly. */
export class EndpointSet {
  readonly #factory: ChannelFactory;
  readonly #tlsConfigured: boolean;
  readonly #machine: ClientMachine;
  readonly #own: Rotation<Endpoint>;
  /** Endpoints that calls named explicitly and that are not among the client's own. */
  readonly #others = new Map<string, Endpoint>();

  constructor(
    names: readonly string[],
    tlsConfigured: boolean,
    factory: ChannelFactory,
    machine: ClientMachine = hostMachine,
  ) {
    this.#machine = machine;
    this.#own = new Rotation(machine);
    this.#factory = factory;
    this.#tlsConfigured = tlsConfigured;
    this.replace(names);
  }

  get names(): readonly string[] {
    return this.#own.members.map(({ address }) => address.name);
  }

  /** Switches to these endpoints. Those already in use keep their connections. */
  replace(names: readonly string[]): void {
    const addresses = names.map((name) => parseEndpoint(name, this.#tlsConfigured));
    this.#own.replace(addresses, (address) => this.#create(address));
  }

  /** Whether no endpoint is left that could serve what learners reject. */
  areLearners(name?: string): boolean {
    return name !== undefined || this.#own.areLearners;
  }

  /**
   * A connected endpoint, or `undefined` if there is none at the moment.
   *
   * @param name the only endpoint that will do
   * @param isForLearners whether learners serve the call too
   */
  pick(name?: string, isForLearners = false): Endpoint | undefined {
    if (name === undefined) return this.#own.stay(isForLearners);
    const named = this.#named(name);
    return named.isReady ? named : undefined;
  }

  /** Starts connecting. Resolves when an endpoint may have become ready, or after `timeoutMs`. */
  async waitForChange(name: string | undefined, timeoutMs: number, signal: AbortSignal | undefined): Promise<void> {
    for (const endpoint of this.#asked(name)) endpoint.connect();
    await this.#own.changes.next(timeoutMs, signal);
  }

  /** The reasons why the endpoints are not connected, one per line. */
  async whyNotReady(name: string | undefined): Promise<string> {
    const reasons = this.#asked(name).map(async (endpoint) => {
      return `${endpoint.address.name}: ${await endpoint.whyNotReady()}`;
    });
    return (await Promise.all(reasons)).join('\n');
  }

  /** Replaces all connections. */
  renew(): void {
    for (const endpoint of [...this.#own.members, ...this.#others.values()]) endpoint.renew();
  }

  close(): void {
    for (const endpoint of [...this.#own.members, ...this.#others.values()]) endpoint.close();
    this.#own.changes.announce();
  }

  #asked(name: string | undefined): readonly Endpoint[] {
    return name === undefined ? this.#own.members : [this.#named(name)];
  }

  #named(name: string): Endpoint {
    const { members } = this.#own;
    const known = members.find(({ address }) => address.name === name) ?? this.#others.get(name);
    if (known !== undefined) return known;
    const address = parseEndpoint(name, this.#tlsConfigured);
    const { target, secure } = address;
    const same = members.find(({ address }) => address.target === target && address.secure === secure);
    if (same !== undefined) return same;
    const endpoint = this.#create(address);
    this.#others.set(name, endpoint);
    return endpoint;
  }

  #create(address: EndpointAddress): Endpoint {
    return new Endpoint(address, this.#factory, () => this.#own.changes.announce(), this.#machine);
  }
}
