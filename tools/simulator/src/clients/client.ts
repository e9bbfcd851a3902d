import type { Member } from '@quorate/member';
import type { SeededRandom } from '@quorate/ports/simulated';
import type { MessageCodec } from '@quorate/protocol';
import type { Credentials } from '../cluster/simulated-call.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import { ConnectionLost, type SimulatedMember } from '../cluster/simulated-member.ts';
import { api, type Exchange, type MethodName, type RequestOf, type ResponseOf } from '../model/api.ts';
import { show } from '../model/compare-response.ts';
import { textOf } from '../model/key-model.ts';
import { exchange } from './exchange.ts';
import type { Observed } from './observed.ts';

/** How long a client waits for a response, in milliseconds of true time. */
const responseMsMax = 9_000;

/** A client cancels one in so many calls, unless the response is quicker. */
const impatienceOdds = 25;

/** Outside the rush, clients pause for up to so many milliseconds. */
const calmThinkMsMax = 1_000;

/** Errors from applying a request, or from refusing it before it was proposed. In both cases it had no effect. */
const refusals: ReadonlySet<string> = new Set(['StoreError', 'LeaseError', 'AuthError']);
const refusalCodes: ReadonlySet<string> = new Set([
  'too-many-requests',
  'request-too-large',
  'not-primary-lessor',
  'prefix-quota-exceeded',
]);

/**
 * Whether an error guarantees that the request had no effect. After any other error, it may still take effect later.
 */
export function isRefusal(error: unknown): boolean {
  const { name, code, message } = error as { name?: string; code?: string; message?: string };
  if (refusals.has(name ?? '')) return true;
  if (error instanceof ConnectionLost) return message === 'not running';
  return refusalCodes.has(code ?? '');
}

/** The base of all clients. A client talks to one member, switches to another when it fails, and can be stopped. */
export abstract class Client {
  protected readonly cluster: SimulatedCluster;
  protected readonly random: SeededRandom;
  protected readonly observed: Observed;
  readonly name: string;
  #endpoint: SimulatedMember | undefined;
  #isStopping = false;
  #running: Promise<void> = Promise.resolve();
  #isIdle = true;

  constructor(cluster: SimulatedCluster, observed: Observed, name: string) {
    this.cluster = cluster;
    this.observed = observed;
    this.name = name;
    this.random = cluster.random.fork(name);
  }

  /** Whether the client has finished. */
  get isIdle(): boolean {
    return this.#isIdle;
  }

  protected get isStopping(): boolean {
    return this.#isStopping;
  }

  start(): void {
    this.#isIdle = false;
    this.#running = this.work().then(
      () => this.#ended(),
      (error) => {
        this.cluster.violations.addError('a client works', error);
        this.#ended();
      },
    );
  }

  /** Stops the client after its current request. */
  stop(): void {
    this.#isStopping = true;
  }

  /** Everything the client does. */
  protected abstract work(): Promise<void>;

  /** Waits for the given true time. */
  protected sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.cluster.clock.setTimer(ms, resolve));
  }

  /** Pauses between two requests. */
  protected think(): Promise<void> {
    const { thinkMsMax } = this.cluster.settings;
    return this.sleep(1 + this.random.below(this.observed.isRush ? thinkMsMax : Math.max(thinkMsMax, calmThinkMsMax)));
  }

  protected get credentials(): Credentials {
    return { commonName: 'root' };
  }

  /** Calls a method of the API at its current member. How the call ends is checked against the model. */
  protected async call<Name extends MethodName>(
    name: Name,
    fields: Partial<RequestOf<Name>>,
    withinMs?: number,
  ): Promise<ResponseOf<Name>> {
    const codec = api[name].request as MessageCodec<object>;
    const asked = { name, request: codec.decode(codec.encode(codec.create(fields))) } as Exchange;
    const { cluster, random, credentials, endpoint: machine } = this;
    this.tell(() => `asks ${machine.name}: ${name} ${show(asked.request)}`);
    try {
      const response = await this.ask((member) => {
        const { life } = machine;
        if (life?.member !== member) throw new ConnectionLost('not running');
        const patienceMs = random.oneIn(impatienceOdds) ? random.below(random.oneIn(2) ? 10 : 1_000) : undefined;
        const options = { credentials, random, pauseOdds: 4, patienceMs, requiresLeader: random.oneIn(8) };
        return exchange(cluster, { life, member }, asked, options);
      }, withinMs);
      this.tell(() => `is answered: ${name} ${show(response)}`);
      this.observed.answered();
      return response as ResponseOf<Name>;
    } catch (error) {
      this.tell(() => `fails: ${name} ${String(error)}`);
      if (asked.name === 'Put' && isRefusal(error) && asked.request.value.length > 0) {
        this.observed.refused(textOf(asked.request.key), textOf(asked.request.value));
      }
      throw error;
    }
  }

  /** The member it currently talks to. */
  protected get endpoint(): SimulatedMember {
    const { members } = this.cluster;
    if (!this.#endpoint || this.#endpoint.isGone) this.changeEndpoint();
    return this.#endpoint ?? (members[0] as SimulatedMember);
  }

  protected changeEndpoint(to?: SimulatedMember): void {
    const choice = this.cluster.members.filter(({ isGone }) => !isGone);
    this.#endpoint = to ?? choice[this.random.below(Math.max(1, choice.length))];
  }

  /** Sends a request to its current member. After a failure, switches to another. */
  protected async ask<T>(action: (member: Member) => T | Promise<T>, withinMs = responseMsMax): Promise<T> {
    const { clock } = this.cluster;
    const machine = this.endpoint;
    try {
      const { promise: late, reject } = Promise.withResolvers<never>();
      const timer = clock.setTimer(withinMs, () => reject(new Error('the client waited long enough')));
      return await Promise.race([machine.call(action), late]).finally(() => timer.cancel());
    } catch (error) {
      if (!isRefusal(error) || error instanceof ConnectionLost) {
        this.changeEndpoint();
        // Back off, as a correct client does.
        await this.sleep(20 + this.random.below(100));
      }
      throw error;
    }
  }

  protected tell(what: () => string): void {
    this.cluster.trace.tell(this.name, what);
  }

  #ended(): void {
    this.#isIdle = true;
    void this.#running;
  }
}
