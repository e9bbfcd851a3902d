import { setTimeout as sleep } from 'node:timers/promises';
import { type ClientOptions, EtcdClient, isEtcdError, op } from '@quorate/client';
import { byLock, type TakeTurn, type Turn } from './turn.ts';

/** If a holder becomes unreachable, its lock is released after this many seconds. */
const ttlSeconds = 4;

/** How long a holder keeps the lock, in milliseconds. */
const heldMs = 20;

/** How the contenders compete. */
export interface LockAuditOptions {
  /** Defaults to a lock. */
  readonly by?: TakeTurn;
  readonly client?: Omit<ClientOptions, 'endpoints'>;
}

/** A write that succeeded because its holder still had the lock. */
interface FencedWrite {
  readonly token: number;
  readonly revision: number;
}

/**
 * Lets three contenders compete for a lock or an election. There must never be two holders at once, unless one has
 * been told that it lost the lock. Fencing tokens must only increase, and a holder must not write after a later holder
 * has.
 */
export class LockAudit {
  readonly #clients: readonly EtcdClient[];
  readonly #running: readonly Promise<void>[];
  readonly #stopping = new AbortController();
  readonly #faults: string[] = [];
  readonly #written: FencedWrite[] = [];
  #holder: Turn | undefined;
  #lastToken = 0;
  #acquisitions = 0;

  constructor(endpoints: readonly string[], name: string, options: LockAuditOptions = {}) {
    const { by = byLock, client = {} } = options;
    this.#clients = Array.from(
      { length: 3 },
      () => new EtcdClient({ callTimeoutMs: 5000, connectTimeoutMs: Number.POSITIVE_INFINITY, ...client, endpoints }),
    );
    this.#running = this.#clients.map((each) => this.#contend(each, name, by));
  }

  /** How many times the lock was acquired. */
  get acquisitions(): number {
    return this.#acquisitions;
  }

  /** Stops the contenders. Throws if a guarantee was broken. */
  async finish(): Promise<void> {
    this.#stopping.abort();
    await Promise.all(this.#running);
    await Promise.all(this.#clients.map((client) => client.close()));
    this.#expectFenced();
    if (this.#faults.length > 0) throw new Error(this.#faults.join('\n'));
  }

  async #contend(client: EtcdClient, name: string, by: TakeTurn): Promise<void> {
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      try {
        const turn = await by(client, name, { ttlSeconds, signal });
        // Timers tell holders that they lost the lock. Let the timers that are due run first, even if this process got
        // the processor late.
        await sleep(1);
        this.#got(turn);
        // The turn must end after a failed write too, or its session would keep all contenders waiting for ever.
        await this.#write(client, `${name}-written`, turn).catch((error) => this.#failed(error));
        await sleep(heldMs);
        if (this.#holder === turn) this.#holder = undefined;
        await turn.end();
      } catch (error) {
        this.#failed(error);
        await sleep(50); // There is no leader, or the lease was lost. Queue again.
      }
    }
  }

  #failed(error: unknown): void {
    if (!isEtcdError(error)) this.#faults.push(String(error));
  }

  /** Writes on the condition that the lock is still held, since another contender may have taken over. */
  async #write(client: EtcdClient, key: string, turn: Turn): Promise<void> {
    const token = turn.revision;
    const { succeeded, revision } = await client.kv
      .txn()
      .if(turn.isHeld())
      .do(op.put(key, String(token)))
      .commit();
    if (succeeded) this.#written.push({ token, revision });
  }

  #expectFenced(): void {
    const inOrder = [...this.#written].sort((one, other) => one.revision - other.revision);
    for (const [at, { token, revision }] of inOrder.entries()) {
      const before = inOrder[at - 1];
      if (before && before.token > token) {
        this.#faults.push(`token ${token} wrote at ${revision}, after token ${before.token} at ${before.revision}`);
      }
    }
  }

  #got(lock: Turn): void {
    if (lock.signal.aborted) return;
    if (this.#holder && !this.#holder.signal.aborted) {
      this.#faults.push(`two hold the lock: tokens ${this.#holder.revision} and ${lock.revision}`);
    }
    if (lock.revision <= this.#lastToken) {
      this.#faults.push(`token ${lock.revision} came after token ${this.#lastToken}`);
    }
    this.#holder = lock;
    this.#lastToken = lock.revision;
    this.#acquisitions++;
  }
}
