import { type CallOptions, EtcdClient, type EtcdErrorCode, isEtcdError } from '@quorate/client';
import { createConnectionOn } from '@quorate/client/machine';
import { isTransient, pause, type TimerClock } from '@quorate/client-core';
import type { SeededRandom } from '@quorate/ports/simulated';
import { serverErrors } from '@quorate/protocol';
import type { ClientProcess } from '../bridge/client-network.ts';
import type { WorkloadParts } from '../bridge/workload.ts';
import type { AgreedHistory } from '../checks/agreed-history.ts';
import { credentials } from './application-user.ts';
import { SimulatedChannel } from './simulated-channel.ts';

/** How much longer than its limit a call may take, in milliseconds: a waiter first tries to leave the queue. */
const lateMsMax = 510;

/** How long after `close()` everything must have ended, in milliseconds. */
const closingMsMax = 200;

/** What any call may fail with while there are faults, besides the transient errors. */
const faultCodes: readonly EtcdErrorCode[] = ['timeout', 'deadline-exceeded', 'canceled', 'no-space', 'corrupt'];

const endlessStreams = /\/(Watch|LeaseKeepAlive|Observe)$/;

/** What a program does with a client, once. It runs again and again, beside others in the same process. */
export type Activity = (application: Application) => Promise<void>;

/** A process with one real client. It can be paused, killed and closed at any point of its activities. */
export class Application {
  readonly client: EtcdClient;
  readonly name: string;
  readonly random: SeededRandom;
  readonly history: AgreedHistory;
  /** Whether the faults have ended, and the cluster has had time to settle. */
  isCalm = false;
  /** Whether some calls get their responses seconds late, and streams break soon after they have begun. */
  hasBadCalls = false;
  readonly #parts: WorkloadParts;
  readonly #process: ClientProcess;
  /** The client's timers that are set. */
  readonly #timers = new Set<object>();
  readonly #channels: SimulatedChannel[] = [];
  /** True times. The last one has no end if the process is dead. */
  readonly #pauses: { readonly fromMs: number; readonly untilMs: number }[] = [];
  readonly #stopping = new AbortController();
  #waking = new AbortController();
  readonly #running = new Set<{ readonly name: string }>();
  #isClosed = false;
  #busy = { name: '', untilMs: 0 };

  constructor(parts: WorkloadParts, name: string) {
    const { network, cluster } = parts;
    const process = network.process(name);
    this.#parts = parts;
    this.#process = process;
    this.name = name;
    this.random = process.random;
    this.history = cluster.history;
    const lateOdds = this.pick([5, 30, 300]);
    const breakPercent = this.pick([0, 50, 90]);
    const connection = createConnectionOn(
      {
        clock: this.#countingClock(),
        random: process.random.fork('client'),
        openChannel: (target, _credentials, options) => {
          const channel = new SimulatedChannel(network, process, target, options);
          channel.onCall = (call, path) => {
            if (!this.hasBadCalls) return;
            if (this.random.oneIn(lateOdds)) call.delayResponses(this.random.below(3_000));
            if (!endlessStreams.test(path) || this.random.below(100) >= breakPercent) return;
            call.breakAfter(1 + this.random.below(this.pick([3, 12])), this.random.below(1_000));
          };
          this.#channels.push(channel);
          return channel;
        },
      },
      {
        endpoints: cluster.members.map((member) => `http://${member.name}:2379`),
        credentials: cluster.settings.users > 0 ? credentials : undefined,
        callTimeoutMs: this.pick([1_000, 5_000, 30_000]),
        connectTimeoutMs: this.pick([undefined, undefined, 500]),
      },
    );
    this.client = new EtcdClient(connection);
  }

  /** The true time. */
  get nowMs(): number {
    return this.#parts.cluster.clock.monotonicMs();
  }

  /** Whether activities should come to their end. */
  get isStopping(): boolean {
    return this.#stopping.signal.aborted;
  }

  /** The names of the activities that have not ended. */
  get running(): string[] {
    return [...this.#running].map(({ name }) => name);
  }

  pick<Choice>(choices: readonly [Choice, ...Choice[]]): Choice {
    return choices[this.random.below(choices.length)] as Choice;
  }

  tell(text: () => string): void {
    this.#parts.cluster.trace.tell(this.name, text);
  }

  broke(promise: string, detail: string): void {
    this.#parts.cluster.violations.add(promise, `${this.name}: ${detail}`);
  }

  /** Waits for up to this many milliseconds, unless the application stops. */
  wait(msMax: number, signal?: AbortSignal): Promise<void> {
    const stop = signal ? AbortSignal.any([signal, this.#stopping.signal]) : this.#stopping.signal;
    return pause(1 + this.random.below(msMax), stop, this.#process.clock);
  }

  /** The pause between two steps. */
  think(): Promise<void> {
    return this.wait(500);
  }

  /** For a while, an activity is repeated almost without a pause. */
  beBusy(name: string, ms: number): void {
    this.tell(() => `is busy with ${name} for ${ms} ms`);
    this.#busy = { name, untilMs: this.nowMs + ms };
  }

  /** Repeats an activity until the application stops. */
  async repeat(name: string, activity: Activity): Promise<void> {
    const running = { name };
    this.#running.add(running);
    while (!this.isStopping) {
      await activity(this).catch((error) => this.expect(name, error));
      await (this.#busy.name === name && this.nowMs < this.#busy.untilMs ? this.wait(8) : this.think());
    }
    this.#running.delete(running);
  }

  /** Checks that an error is one that the faults explain, or has one of the given codes. */
  expect(what: string, error: unknown, codes: readonly EtcdErrorCode[] = []): undefined {
    this.tell(() => `${what} fails: ${error}`);
    if (isEtcdError(error)) {
      const { code } = error;
      if (isTransient(code) || faultCodes.includes(code) || codes.includes(code)) return;
      if (error.message.includes(serverErrors['store-damaged'][1])) return;
      if (code === 'closed' && this.#isClosed) return;
    }
    this.broke('errors name their cause', `${what}: ${error instanceof Error ? error.stack : error}`);
  }

  /**
   * Makes a call with a time limit, a signal that fires, or neither, and checks that it ends in time. Resolves with
   * undefined if it fails as `expect` allows.
   */
  async call<Result>(
    what: string,
    call: (options: CallOptions) => Promise<Result>,
    codes: readonly EtcdErrorCode[] = [],
  ): Promise<Result | undefined> {
    const kind = this.pick(['patient', 'patient', 'timeout', 'abort'] as const);
    const limitMs = 1 + this.random.below(this.pick([5, 300, 3_000]));
    const abort = new AbortController();
    const timer = kind === 'abort' ? this.#process.clock.setTimer(limitMs, () => abort.abort()) : undefined;
    const startMs = this.nowMs;
    this.tell(() => `${what} begins${kind === 'patient' ? '' : `, with ${kind} after ${limitMs} ms`}`);
    try {
      return await call({ patient: {}, timeout: { timeoutMs: limitMs }, abort: { signal: abort.signal } }[kind]);
    } catch (error) {
      return this.expect(what, error, abort.signal.aborted ? [...codes, 'aborted'] : codes);
    } finally {
      timer?.cancel();
      const tookMs = this.nowMs - startMs - this.#pausedMsSince(startMs);
      if (kind !== 'patient' && tookMs > limitMs + lateMsMax) {
        this.broke('a deadline holds', `${what} took ${tookMs.toFixed()} ms, with ${kind} after ${limitMs} ms`);
      }
    }
  }

  /** Waits until a promise is kept, for at most so many milliseconds. By default, any lease has expired by then. */
  async until(promise: string, isKept: () => boolean, msMax = 30_000): Promise<void> {
    const untilMs = this.nowMs + msMax;
    while (!isKept() && this.nowMs < untilMs) await pause(100, undefined, this.#process.clock);
    if (!isKept()) this.broke(promise, `not within ${msMax} ms, with [${this.running}] running`);
  }

  /** The first true time from `ms` on at which the process could run. */
  awakeFrom(ms: number): number {
    return this.#pauses.reduce((at, { fromMs, untilMs }) => (fromMs <= at && at < untilMs ? untilMs : at), ms);
  }

  /** Whether the process stands still, or has not yet run what became due meanwhile. */
  get isBehind(): boolean {
    return this.nowMs <= (this.#pauses.at(-1)?.untilMs ?? -1);
  }

  /** Nothing of the process runs for a while, as with a blocked event loop. */
  async block(ms: number): Promise<void> {
    const { clock } = this.#process;
    this.tell(() => `is blocked for ${ms} ms`);
    this.#pauses.push({ fromMs: this.nowMs, untilMs: this.nowMs + ms });
    clock.pause();
    await pause(ms, undefined, this.#parts.cluster.clock);
    clock.resume(this.random.oneIn(2));
    this.#waking.abort();
    this.#waking = new AbortController();
  }

  /** Fires at the end of a block. A program runs its own next statement then, before any timer or input. */
  get waking(): AbortSignal {
    return this.#waking.signal;
  }

  kill(): void {
    this.tell(() => 'is killed');
    this.#pauses.push({ fromMs: this.nowMs, untilMs: Number.POSITIVE_INFINITY });
    this.#process.clock.kill();
    this.#parts.network.disconnect(this.#process);
  }

  /** Lets the activities come to their end. */
  stop(): void {
    this.#stopping.abort();
  }

  /** Closes the client, whatever it is doing, and checks that nothing is left. */
  async close(): Promise<void> {
    this.tell(() => 'closes its client');
    this.#isClosed = true;
    this.stop();
    await this.client.close();
    await pause(closingMsMax, undefined, this.#process.clock);
    const channels = this.#channels.filter(({ isInUse }) => isInUse).length;
    if (this.#running.size + this.#timers.size + channels === 0) return;
    this.broke('nothing is left after close', `${this.#timers.size} timers, ${channels} channels, [${this.running}]`);
  }

  #pausedMsSince(startMs: number): number {
    return this.#pauses.reduce((sum, { fromMs, untilMs }) => sum + Math.max(0, untilMs - Math.max(fromMs, startMs)), 0);
  }

  #countingClock(): TimerClock {
    const { clock } = this.#process;
    return {
      monotonicMs: () => clock.monotonicMs(),
      wallMs: () => clock.wallMs(),
      setTimer: (delayMs, callback) => {
        const timer = clock.setTimer(delayMs, () => {
          this.#timers.delete(timer);
          callback();
        });
        this.#timers.add(timer);
        return {
          cancel: () => {
            this.#timers.delete(timer);
            timer.cancel();
          },
        };
      },
    };
  }
}
