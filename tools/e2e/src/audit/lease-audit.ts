import { setTimeout as sleep } from 'node:timers/promises';
import { EtcdClient } from '@quorate/client';

const ttlSeconds = 2;

/** How much longer than its TTL a lease may live, in milliseconds. Every new leader restarts the full TTL. */
const goneMsMax = 40_000;

/** Grants leases and does not renew them. Their keys must exist for the whole TTL, and disappear eventually. */
export class LeaseAudit {
  readonly #client: EtcdClient;
  readonly #prefix: string;
  readonly #running: Promise<void>;
  #isStopped = false;
  #ended = 0;

  constructor(endpoints: readonly string[], prefix: string) {
    this.#client = new EtcdClient({ endpoints, callTimeoutMs: 5000, connectTimeoutMs: Number.POSITIVE_INFINITY });
    this.#prefix = prefix;
    this.#running = this.#run();
    this.#running.catch(() => {});
  }

  /** The number of leases that were seen to expire. */
  get ended(): number {
    return this.#ended;
  }

  /** Waits until the last lease has expired. Throws if any expired early or never. */
  async finish(): Promise<void> {
    this.#isStopped = true;
    try {
      await this.#running;
    } finally {
      await this.#client.close();
    }
  }

  async #run(): Promise<void> {
    for (let number = 1; !this.#isStopped; number++) {
      const key = `${this.#prefix}${number}`;
      const grantedMs = performance.now();
      try {
        const lease = await this.#client.leases.grant(ttlSeconds, { keepAlive: false });
        await this.#client.kv.put(key, 'leased', { lease });
      } catch {
        await sleep(100);
        continue; // The lease was not granted, or it expired before the key was written.
      }
      await this.#gone(key, grantedMs);
      this.#ended++;
    }
  }

  async #gone(key: string, grantedMs: number): Promise<void> {
    for (;;) {
      const isThere = await this.#client.kv.range(key).then(
        ({ kvs }) => kvs.length > 0,
        () => true, // The key's state is unknown at the moment.
      );
      const afterMs = performance.now() - grantedMs;
      if (!isThere && afterMs < ttlSeconds * 1000)
        throw new Error(`a lease ended after ${afterMs} ms of ${ttlSeconds} s`);
      if (!isThere) return;
      if (afterMs > goneMsMax) throw new Error(`a lease of ${ttlSeconds} s has not ended after ${afterMs} ms`);
      await sleep(50);
    }
  }
}
