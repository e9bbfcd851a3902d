import { type AcknowledgedPut, KvClient } from '../client/kv-client.ts';
import type { ClientCertificates } from '../client/unary-call.ts';

/** How long to wait for a put to be answered, in milliseconds. After that, it may or may not have taken effect. */
const responseMsMax = 4000;

/** The maximum number of concurrent puts, so that they do not pile up while there is no leader. */
const underWayMax = 2000;

/** How often new puts are started, in milliseconds. */
const beatMs = 10;

export interface WriteLoadOptions {
  readonly endpoints: readonly string[];
  /** How many puts to start per second, over all endpoints. */
  readonly perSecond: number;
  readonly certificates?: ClientCertificates;
  /** The prefix of all keys. Defaults to `load/`. */
  readonly prefix?: string;
}

/**
 * A steady stream of puts over all members. Each put has its own key and is not retried. Once acknowledged, it must
 * never disappear, and must keep its value and revision.
 */
export class WriteLoad {
  readonly acknowledged = new Map<string, AcknowledgedPut>();
  readonly #certificates: ClientCertificates | undefined;
  readonly #prefix: string;
  readonly #perBeat: number;
  #clients: KvClient[] = [];
  readonly #retired: KvClient[] = [];
  readonly #timer: NodeJS.Timeout;
  readonly #underWay = new Set<Promise<void>>();
  readonly #waiting = new Set<() => void>();
  #issued = 0;
  #failed = 0;

  constructor({ endpoints, perSecond, certificates, prefix = 'load/' }: WriteLoadOptions) {
    this.#prefix = prefix;
    this.#certificates = certificates;
    this.#perBeat = Math.max(1, Math.round((perSecond * beatMs) / 1000));
    this.target(endpoints);
    this.#timer = setInterval(() => this.#beat(), beatMs);
  }

  /** The number of puts that were not acknowledged. */
  get failed(): number {
    return this.#failed;
  }

  /** Sends all further puts to these members. */
  target(endpoints: readonly string[]): void {
    this.#retired.push(...this.#clients);
    this.#clients = endpoints.map((endpoint) => new KvClient(endpoint, this.#certificates));
  }

  /**
   * Resolves once this many more puts are acknowledged, with the time it took in milliseconds. Rejects after `msMax`.
   */
  async more(count: number, msMax = 120_000): Promise<number> {
    const beganMs = performance.now();
    const wanted = this.acknowledged.size + count;
    while (this.acknowledged.size < wanted) {
      const leftMs = beganMs + msMax - performance.now();
      if (leftMs <= 0) {
        throw new Error(`${this.acknowledged.size - wanted + count} of ${count} puts were acknowledged in ${msMax} ms`);
      }
      await this.#next(leftMs);
    }
    return performance.now() - beganMs;
  }

  /** Starts no more puts, and resolves once the last one has ended. */
  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.all(this.#underWay);
    for (const client of [...this.#clients, ...this.#retired]) client.close();
  }

  /** The acknowledged puts that are missing or different on a member. */
  async lostAt(endpoint: string): Promise<AcknowledgedPut[]> {
    using client = new KvClient(endpoint, this.#certificates);
    const found = await client.range(this.#prefix);
    return [...this.acknowledged.values()].filter((put) => {
      const there = found.get(put.key);
      return there?.value !== put.value || there.revision !== put.revision;
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  #beat(): void {
    for (let begun = 0; begun < this.#perBeat && this.#underWay.size < underWayMax; begun++) {
      const put = this.#put(++this.#issued);
      this.#underWay.add(put);
      void put.finally(() => this.#underWay.delete(put));
    }
  }

  async #put(number: number): Promise<void> {
    const client = this.#clients[number % this.#clients.length];
    const key = `${this.#prefix}${number}`;
    try {
      const put = await client?.put(key, `v${number}`, { deadline: Date.now() + responseMsMax });
      if (put) this.acknowledged.set(key, put);
      for (const wake of [...this.#waiting]) wake();
    } catch {
      this.#failed++;
    }
  }

  #next(msMax: number): Promise<void> {
    return new Promise((resolve) => {
      const wake = () => {
        clearTimeout(timer);
        this.#waiting.delete(wake);
        resolve();
      };
      const timer = setTimeout(wake, msMax);
      this.#waiting.add(wake);
    });
  }
}
