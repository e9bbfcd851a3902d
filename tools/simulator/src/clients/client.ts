import type { Member } from '@quorate/member';
import type { SeededRandom } from '@quorate/simulated-ports';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import { ConnectionLost, type SimulatedMember } from '../cluster/simulated-member.ts';
import type { Observed } from './observed.ts';

/** How long a client waits for an answer, in milliseconds of true time. */
const answerMsMax = 9_000;

/** After so many events of a run, clients slow down. Many short runs find more than a few long ones. */
const briskEvents = 15_000;
const slowThinkMsMax = 1_500;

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
    const { settings, events } = this.cluster;
    const pace = Math.max(1, (events / briskEvents) ** 2);
    return this.sleep(1 + this.random.below(Math.floor(Math.min(pace * settings.thinkMsMax, slowThinkMsMax))));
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
  protected async ask<T>(action: (member: Member) => T | Promise<T>, withinMs = answerMsMax): Promise<T> {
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
