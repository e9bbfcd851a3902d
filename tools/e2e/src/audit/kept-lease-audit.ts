import { setTimeout as sleep } from 'node:timers/promises';
import { type ClientOptions, EtcdClient, isEtcdError, type Lease } from '@quorate/client';

const ttlSeconds = 5;

/** How often to check the lease's key, in milliseconds. */
const lookMs = 20;

/** Keeps a lease alive. Its key must exist until the holder has been told that the lease is lost. */
export class KeptLeaseAudit {
  readonly #holder: EtcdClient;
  readonly #observer: EtcdClient;
  readonly #prefix: string;
  readonly #running: Promise<void>;
  #isStopped = false;
  #looks = 0;
  #losses = 0;

  /** @param observed the endpoints used to check the key, independent of the holder's connection */
  constructor(options: ClientOptions, observed: readonly string[], prefix: string) {
    this.#holder = new EtcdClient({ callTimeoutMs: 5000, connectTimeoutMs: Number.POSITIVE_INFINITY, ...options });
    this.#observer = new EtcdClient({
      endpoints: observed,
      callTimeoutMs: 5000,
      connectTimeoutMs: Number.POSITIVE_INFINITY,
    });
    this.#prefix = prefix;
    this.#running = this.#run();
    this.#running.catch(() => {});
  }

  /** How many times the key was seen. */
  get looks(): number {
    return this.#looks;
  }

  /** How many times the holder was told that it lost the lease. */
  get losses(): number {
    return this.#losses;
  }

  /** Stops the audit. Throws if a key disappeared before its holder was told of the loss. */
  async finish(): Promise<void> {
    this.#isStopped = true;
    try {
      await this.#running;
    } finally {
      await this.#holder.close();
      await this.#observer.close();
    }
  }

  async #run(): Promise<void> {
    while (!this.#isStopped) {
      try {
        const lease = await this.#holder.leases.grant(ttlSeconds);
        lease.on('lost', () => this.#losses++);
        // Each lease gets its own key, because a delayed write may arrive after the next lease has been granted.
        const key = `${this.#prefix}${lease.id}`;
        await this.#holder.kv.put(key, 'kept', { lease, idempotent: true });
        await this.#look(lease, key);
        await lease.revoke();
      } catch (error) {
        if (!isEtcdError(error)) throw error;
        await sleep(100); // The lease was not granted, or it expired before the key was written.
      }
    }
  }

  async #look(lease: Lease, key: string): Promise<void> {
    while (!this.#isStopped && !lease.signal.aborted) {
      const kv = await this.#observer.kv.get(key).catch(() => 'unknown' as const);
      // Timers report a lost lease. Let the timers that are due run first, even if this process got the processor late.
      await sleep(lookMs);
      if (kv === 'unknown' || lease.signal.aborted) continue;
      if (kv?.lease !== lease.id) throw new Error(`${key} is gone, and no loss of its lease was told`);
      this.#looks++;
    }
  }
}
