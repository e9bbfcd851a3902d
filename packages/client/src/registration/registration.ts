import { type EventEmitter, once } from 'node:events';
import type { CallOptions } from '../connection/call-options.ts';
import { awaitRelease, releaseAtEndOfScope } from '../connection/end-of-scope.ts';
import { withinTimeLimit } from '../connection/time-limit.ts';
import { backOff, patienceWith, untilAnswered } from '../connection/until-answered.ts';
import { isEtcdError } from '../errors/etcd-error.ts';
import { emitterOf } from '../known-events.ts';
import { refuseUnknown } from '../known-options.ts';
import { type BytesLike, text, toBytes } from '../kv/bytes.ts';
import type { Lease } from '../lease/lease.ts';
import { guardPlace } from '../session/place-in-queue.ts';
import type { Store } from '../store.ts';
import { contextOf } from '../store-context.ts';

/** Long enough for the election of a leader, short enough that callers soon stop using a service that has died. */
const ttlSecondsDefault = 10;

/** The options of a call apply until the key is first written. */
export interface RegisterOptions extends CallOptions {
  /** How long the key outlives a process that dies, in seconds. Defaults to 10. */
  readonly ttlSeconds?: number | undefined;
}

/** Events of a {@link Registration}. */
export interface RegistrationEvents {
  /** The key was deleted, or its lease was lost. */
  lost: [Error];
  /** An attempt to write the key again has failed, and another follows. */
  retry: [Error];
  /** Follows `lost`: the key has been written again. */
  restored: [];
}

/** A key that exists for as long as this process runs and reaches the cluster. See {@link register}. */
export interface Registration extends EventEmitter<RegistrationEvents>, AsyncDisposable {
  /** False from `lost` until `restored`, and after the registration or its client was closed. */
  readonly isRegistered: boolean;
  /**
   * Deletes the key, unless somebody else has written it since, and stops restoring it. If the cluster does not
   * respond, it rejects after 5 s or `timeoutMs`, and the key expires.
   */
  close(options?: CallOptions): Promise<void>;
}

/**
 * Registers a service: writes a key with a lease, and writes it again whenever the lease is lost or the key is deleted,
 * however long an outage lasts. Give each instance its own key.
 *
 * If the cluster is down at the start, it waits, unless `timeoutMs` or `connectTimeoutMs` limits that. It rejects with
 * `EtcdError` if the cluster refuses the first write.
 *
 * Keep it and its client in a `const`, and close both when the service stops. With `await using`, the key would be
 * deleted at the end of the block or module, even though a server keeps running.
 *
 * @param store a client or a namespace
 * @example
 * ```ts
 * import { EtcdClient, register } from '@quorate/client';
 *
 * const client = new EtcdClient({ endpoints: 'http://127.0.0.1:2379' });
 * const registration = await register(client, 'services/mail/1', '10.0.0.7:25', { ttlSeconds: 5 });
 * registration.on('retry', (error) => console.error(error.message));
 *
 * // When the service stops:
 * await registration.close();
 * await client.close();
 * ```
 */
export async function register(
  store: Store,
  key: BytesLike,
  value: BytesLike,
  options: RegisterOptions = {},
): Promise<Registration> {
  refuseUnknown('register', options, 'session');
  const { ttlSeconds = ttlSecondsDefault, ...callOptions } = options;
  const registration = new KeptRegistration(store, toBytes(key, 'a key'), toBytes(value, 'a value'), ttlSeconds);
  await withinTimeLimit(contextOf(store).clock, 'registering', callOptions, (limited) => registration.start(limited));
  return registration;
}

/** A successful write of the key. */
interface Written {
  readonly lease: Lease;
  readonly revision: number;
}

const Emitter: new () => EventEmitter<RegistrationEvents> = emitterOf<RegistrationEvents>('a registration', {
  lost: true,
  retry: true,
  restored: true,
});

class KeptRegistration extends Emitter implements Registration {
  readonly #store: Store;
  readonly #key: Uint8Array;
  readonly #value: Uint8Array;
  readonly #ttlSeconds: number;
  readonly #closing = new AbortController();
  #lease: Lease | undefined;
  #keeping: Promise<void> | undefined;
  #isRegistered = false;

  constructor(store: Store, key: Uint8Array, value: Uint8Array, ttlSeconds: number) {
    super();
    this.#store = store;
    this.#key = Uint8Array.from(key);
    this.#value = Uint8Array.from(value);
    this.#ttlSeconds = ttlSeconds;
  }

  get isRegistered(): boolean {
    return this.#isRegistered && this.#lease?.signal.aborted === false;
  }

  async start(options: CallOptions): Promise<void> {
    const context = contextOf(this.#store);
    const { timeoutMs, isRetried } = patienceWith({
      // With a time limit, the calls themselves wait that long, and their error names the cause.
      isPatient: !Number.isFinite(Number(options.timeoutMs)),
      connectTimeoutMs: options.connectTimeoutMs ?? context.connectTimeoutMs,
      signal: options.signal,
      needsNewLease: (error) => isEtcdError(error) && error.code === 'lease-not-found',
    });
    const write = () => this.#write({ ...options, timeoutMs: options.timeoutMs ?? timeoutMs });
    try {
      this.#keeping = this.#keep(await untilAnswered(context, options.signal, write, isRetried));
    } catch (error) {
      // The caller does not wait for this, because its time limit may have passed.
      void this[Symbol.asyncDispose]();
      throw error;
    }
  }

  async close(options?: CallOptions): Promise<void> {
    refuseUnknown('close', options, 'call');
    this.#closing.abort();
    await this.#keeping;
    if (this.#lease === undefined) return;
    await awaitRelease(contextOf(this.#store).clock, text(this.#key), options, this.#lease.revoke(options));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await releaseAtEndOfScope(`the registration of ${text(this.#key)}`, (options) => this.close(options));
  }

  async #write(options: CallOptions): Promise<Written> {
    if (this.#lease?.signal.aborted !== false) this.#lease = await this.#store.leases.grant(this.#ttlSeconds, options);
    const lease = this.#lease;
    try {
      const { revision } = await this.#store.kv.put(this.#key, this.#value, { ...options, lease, idempotent: true });
      if (!lease.signal.aborted) return { lease, revision };
    } catch (error) {
      if (isEtcdError(error) && error.code === 'lease-not-found') lease.release();
      throw error;
    }
    // The lease was lost while the response was on its way.
    return await this.#write(options);
  }

  /** Listeners run in a microtask, so that one that throws does not end the loop. */
  async #keep(first: Written): Promise<void> {
    for (let written: Written | undefined = first; written !== undefined;) {
      this.#isRegistered = true;
      const reason = await this.#loss(written);
      this.#isRegistered = false;
      if (this.#isEndedBy(reason)) return;
      queueMicrotask(() => this.emit('lost', reason));
      written = await this.#restore();
      if (written !== undefined) queueMicrotask(() => this.emit('restored'));
    }
  }

  /** Waits until the key is deleted, its lease ends or the registration is closed, and resolves with the reason. */
  async #loss({ lease, revision }: Written): Promise<Error> {
    const signal = AbortSignal.any([lease.signal, this.#closing.signal]);
    const isDeleted = await guardPlace(this.#store, { key: this.#key, revision }, signal);
    if (isDeleted) return new Error(`${text(this.#key)} was deleted`);
    // The watch can fail on its own, for example without the permission to read. The lease still shows an outage.
    if (!signal.aborted) await once(signal, 'abort');
    return signal.reason;
  }

  /** Retries every error, because a full database or a missing permission can be fixed too. */
  async #restore(): Promise<Written | undefined> {
    const { signal } = this.#closing;
    for (let attempts = 1; ; attempts++) {
      try {
        await backOff(contextOf(this.#store), attempts, signal);
        return await this.#write({ signal });
      } catch (error) {
        if (this.#isEndedBy(error)) return undefined;
        queueMicrotask(() => this.emit('retry', error as Error));
      }
    }
  }

  #isEndedBy(error: unknown): boolean {
    return this.#closing.signal.aborted || (isEtcdError(error) && error.code === 'closed');
  }
}
