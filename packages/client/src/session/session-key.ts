import type { Timer } from '@quorate/client-core';
import type { CallOptions } from '../connection/call-options.ts';
import { backOff, isOutage, untilAnswered } from '../connection/until-answered.ts';
import { isEtcdError, LeaseLostError } from '../errors/etcd-error.ts';
import { type BytesLike, keyId, text } from '../kv/bytes.ts';
import { compare } from '../kv/compare.ts';
import { withCurrentRevision } from '../kv/kv-options.ts';
import { op } from '../kv/op.ts';
import type { Lease } from '../lease/lease.ts';
import type { Store } from '../store.ts';
import { contextOf } from '../store-context.ts';
import { isHistoryGone } from '../watch/seen-history.ts';
import { LocalQueue } from './local-queue.ts';
import { type QueuePosition, queueRange } from './place-in-queue.ts';
import type { Session } from './session.ts';

/** Default time limit for deleting the key, in milliseconds. After it, the deletion goes on in the background. */
const removeTimeoutMs = 5_000;

/**
 * How long a request without a response is expected to take effect after all, in milliseconds. A member gives up on a
 * request within seconds, unless its process is stopped.
 */
const lateMsMax = 5 * 60_000;

/** The keys in use, by their names in the cluster. */
const keysOfLeases = new WeakMap<Lease, Map<string, SessionKey>>();

/**
 * The one key that a session can have in the queue of a lock or an election. Callers that share the session take turns
 * with it, and a turn ends only once the key is gone. So no two of them hold the lock together, or with the same token.
 */
export class SessionKey {
  readonly turns: LocalQueue = new LocalQueue();
  readonly #store: Store;
  readonly #key: Uint8Array;
  readonly #session: Session;
  readonly #onUnused: () => void;
  /** The last revision at which the key is known to have been created. */
  #createdRevision = 0;
  /** What was created up to this revision is gone. */
  #removedRevision = 0;
  /** Set while a request may still create the key. */
  #doubt: Timer | undefined;
  #following: AbortController | undefined;

  /** To be followed at once by an attempt to take the turn. */
  static of(store: Store, name: Uint8Array, session: Session): SessionKey {
    const keys = keysOfLeases.get(session.lease) ?? new Map<string, SessionKey>();
    keysOfLeases.set(session.lease, keys);
    const id = keyId(contextOf(store).namespace) + keyId(name);
    const known = keys.get(id);
    if (known !== undefined) return known;
    const key = new SessionKey(store, name, session, () => keys.get(id) === key && keys.delete(id));
    keys.set(id, key);
    return key;
  }

  private constructor(store: Store, name: Uint8Array, session: Session, onUnused: () => void) {
    this.#store = store;
    this.#key = keyInQueue(name, session);
    this.#session = session;
    this.#onUnused = onUnused;
  }

  /** Creates or finds the key. The caller has the turn, and may see the key through another namespace. */
  async take(store: Store, name: Uint8Array, value: BytesLike, options: CallOptions): Promise<QueuePosition> {
    const { lease } = this.#session;
    const key = keyInQueue(name, this.#session);
    const first = op.range(queueRange(name), { sortBy: 'createRevision', order: 'ascending', limit: 1 });
    const txn = store.kv
      .txn()
      .if(compare.missing(key))
      .do(op.put(key, value, { lease }), first)
      .else(op.get(key), first);
    const result = await txn
      .commit(options)
      .catch((error: unknown) => {
        if (!isEtcdError(error) || !error.mayHaveExecuted) throw error;
        this.#expectLateKey();
        if (!isOutage(error)) throw error;
        return txn.commit({ ...options, idempotent: true }).finally(() => this.#expectLateKey());
      })
      .catch((error: unknown) => {
        if (!isEtcdError(error) || error.code !== 'lease-not-found') throw error;
        throw new LeaseLostError(lease.id, `${text(name)}: the session has expired`, error);
      });
    const revision = result.succeeded ? result.revision : (result.responses[0]?.createRevision ?? result.revision);
    this.#createdRevision = Math.max(this.#createdRevision, revision);
    const modRevision = result.succeeded ? revision : (result.responses[0]?.modRevision ?? revision);
    return { key, revision, modRevision, isFresh: result.succeeded, first: result.responses[1].kvs[0] };
  }

  /** Deletes the key if it is the one created at this revision. It waits for a connection if there is none. */
  async remove(revision: number, options: CallOptions = {}): Promise<void> {
    if (this.#session.signal.aborted) return;
    await this.#store.kv
      .txn()
      .if(compare.createRevision(this.#key, '=', revision))
      .do(op.delete(this.#key))
      .commit({ timeoutMs: removeTimeoutMs, connectTimeoutMs: Number.POSITIVE_INFINITY, ...options, idempotent: true });
    this.#removedRevision = Math.max(this.#removedRevision, revision);
  }

  /**
   * Deletes the key and passes the turn on. It tries for as long as the session lasts, because nobody else frees the
   * place. Callers that wait for the turn get an error that time does not cure, such as a missing permission. Never
   * rejects.
   */
  async endTurn(): Promise<void> {
    const { signal } = this.#session;
    for (let failures = 0; this.#removedRevision < this.#createdRevision && !signal.aborted;) {
      // For a caller that comes during this attempt, its error may be out of date.
      const { arrivals } = this.turns;
      try {
        await this.remove(this.#createdRevision, { signal });
      } catch (error) {
        if (isEtcdError(error) && error.code === 'closed') break;
        if (!isOutage(error) && !signal.aborted) this.turns.fail(error, arrivals);
        await backOff(contextOf(this.#store), ++failures, signal);
      }
    }
    // A restored cluster uses revisions again.
    if (this.#following === undefined) this.#createdRevision = this.#removedRevision = 0;
    this.turns.leave();
    this.#forgetIfUnused();
  }

  /** Looks whether a request without a response has created the key. */
  async lookForLateKey(signal: AbortSignal): Promise<number | undefined> {
    if (this.#following === undefined) return undefined;
    const read = () => this.#store.kv.range(this.#key, { ...withCurrentRevision, signal });
    const { kvs, revision } = await untilAnswered(contextOf(this.#store), signal, read);
    this.#found(kvs[0]?.createRevision ?? 0);
    return revision;
  }

  /** A key that appears after its caller has left would block the queue for as long as the session lasts. */
  #expectLateKey(): void {
    this.#doubt?.cancel();
    if (this.#session.signal.aborted) return;
    this.#doubt = contextOf(this.#store).clock.setTimer(lateMsMax, () => this.#following?.abort(), false);
    if (this.#following !== undefined) return;
    this.#following = new AbortController();
    void this.#follow(AbortSignal.any([this.#following.signal, this.#session.signal])).then(() => {
      this.#doubt?.cancel();
      this.#following = undefined;
      this.#forgetIfUnused();
    });
  }

  async #follow(signal: AbortSignal): Promise<void> {
    for (;;) {
      try {
        const startRevision = ((await this.lookForLateKey(signal)) ?? 0) + 1;
        for await (const event of this.#store.watch(this.#key, { startRevision, signal })) {
          if (event.type === 'put') this.#found(event.kv.createRevision);
        }
        return;
      } catch (error) {
        if (!isHistoryGone(error)) return;
      }
    }
  }

  #found(createRevision: number): void {
    this.#createdRevision = Math.max(this.#createdRevision, createRevision);
    if (this.#removedRevision < this.#createdRevision && this.turns.tryEnter()) void this.endTurn();
  }

  #forgetIfUnused(): void {
    if (!this.turns.isTaken && this.#following === undefined) this.#onUnused();
  }
}

function keyInQueue(name: Uint8Array, { lease }: Session): Uint8Array {
  return Buffer.concat([name, Buffer.from(`/${lease.id.toString(16)}`)]);
}
