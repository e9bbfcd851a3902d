import { adviceOf } from '@quorate/diagnosis/conditions';
import { type Clock, type Logger, Periodic, type Timer } from '@quorate/ports';
import { gauges } from '../metrics/metric-family.ts';
import type { MetricGroup } from '../metrics/metric-registry.ts';

const checks = ['configuration', 'certificates', 'keys', 'directories', 'files', 'addresses', 'peers'] as const;

/** Something that would keep a member from starting or from rejoining. */
export interface StartProblem {
  /** With a problem of its `directories`, the running member also exits at its next snapshot. */
  readonly check: (typeof checks)[number];
  readonly text: string;
  /** For `peers`, in hexadecimal. */
  readonly peerId?: string;
}

/** Time between two checks, in milliseconds. Each costs a TLS handshake with every peer. */
const periodMs = 30_000;

/**
 * A problem counts if a check that begins so many milliseconds after it was found finds it too. By then, a renewal has
 * written all its files, the peers have reloaded theirs, and the streams to a peer that is gone have timed out.
 */
const confirmMs = 5_000;

/** The shortest pause between two checks, in milliseconds, however often clients ask. */
const pauseMsMin = 250;

/** How long a client waits for a check, in milliseconds. It is well below the timeouts of `doctor` and the console. */
const waitMsMax = 1_500;

const keyOf = ({ check, peerId = '' }: StartProblem) => `${check} ${peerId}`;

/** Keeps checking whether the member could start again, and reports the problems that last. */
export class StartCheck implements MetricGroup {
  readonly families: MetricGroup['families'] = [
    gauges('quorate_start_problems', 'Problems that would keep the member from starting or rejoining.', () =>
      checks.map((check) => [{ check }, this.#problems.filter((each) => each.check === check).length]),
    ),
  ];
  readonly #rehearse: () => Promise<readonly StartProblem[]>;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #periodic: Periodic;
  #problems: readonly StartProblem[] = [];
  /** When the check began that has found exactly these problems. */
  #checkedMs = Number.NEGATIVE_INFINITY;
  #endedMs = Number.NEGATIVE_INFINITY;
  #running: Promise<void> | undefined;

  /** `rehearse` must end in bounded time. */
  constructor(rehearse: () => Promise<readonly StartProblem[]>, clock: Clock, logger: Logger) {
    this.#rehearse = rehearse;
    this.#clock = clock;
    this.#logger = logger;
    this.#periodic = new Periodic(clock);
  }

  start(): void {
    this.#periodic.every(periodMs, () => this.#run());
  }

  stop(): void {
    this.#periodic.stop();
  }

  /** The problems, which are those of a check that began within `ageMsMax` unless they are pending. Resolves soon. */
  async verdict(ageMsMax: number): Promise<{ problems: readonly StartProblem[]; isPending: boolean }> {
    const sinceMs = this.#clock.monotonicMs() - Math.max(0, ageMsMax);
    let timer: Timer | undefined;
    const late = new Promise<boolean>((resolve) => {
      timer = this.#clock.setTimer(waitMsMax, () => resolve(true));
    });
    // The check that is under way may have begun too early.
    for (let runs = 0; runs < 2 && this.#checkedMs < sinceMs; runs++) {
      if (await Promise.race([this.#run(), late])) break;
    }
    timer?.cancel();
    return { problems: this.#problems, isPending: this.#checkedMs < sinceMs };
  }

  #run(): Promise<void> {
    this.#running ??= this.#check()
      .catch((error) => this.#logger.warn('cannot check whether this member could start again', { error }))
      .finally(() => {
        this.#running = undefined;
        this.#endedMs = this.#clock.monotonicMs();
      });
    return this.#running;
  }

  async #check(): Promise<void> {
    const restMs = this.#endedMs + pauseMsMin - this.#clock.monotonicMs();
    if (restMs > 0) await this.#periodic.pause(restMs);
    for (let seen = this.#problems; ; await this.#periodic.pause(confirmMs)) {
      const beganMs = this.#clock.monotonicMs();
      const found = await this.#rehearse();
      if (this.#periodic.isStopped) return;
      const known = new Set(seen.map(keyOf));
      const confirmed = found.filter((each) => known.has(keyOf(each)));
      this.#report(confirmed);
      seen = found;
      if (confirmed.length < found.length) continue;
      this.#checkedMs = beganMs;
      return;
    }
  }

  #report(problems: readonly StartProblem[]): void {
    const known = new Set(this.#problems.map(keyOf));
    for (const { check, text, peerId } of problems.filter((each) => !known.has(keyOf(each)))) {
      const fields = { check, ...(peerId && { 'remote-peer-id': peerId }), error: text };
      this.#logger.warn('this member could not start again', {
        ...fields,
        'what-to-do': adviceOf(`cannot-restart/${check}`),
      });
    }
    if (known.size > 0 && problems.length === 0) this.#logger.info('nothing keeps this member from starting again');
    this.#problems = problems;
  }
}
