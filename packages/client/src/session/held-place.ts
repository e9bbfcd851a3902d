import { pause } from '@quorate/client-core';
import type { CallOptions } from '../connection/call-options.ts';
import { releaseAtEndOfScope } from '../connection/end-of-scope.ts';
import { withinTimeLimit } from '../connection/time-limit.ts';
import { isOutage, patienceWith, untilAnswered } from '../connection/until-answered.ts';
import { LeaseLostError } from '../errors/etcd-error.ts';
import { closedError } from '../errors/local-errors.ts';
import { refuseUnknown } from '../known-options.ts';
import { type BytesLike, text } from '../kv/bytes.ts';
import { compare } from '../kv/compare.ts';
import { keep, withCurrentRevision } from '../kv/kv-options.ts';
import { op } from '../kv/op.ts';
import { KeptLease } from '../lease/kept-lease.ts';
import type { Store } from '../store.ts';
import { contextOf } from '../store-context.ts';
import { guardPlace, type QueuePosition, waitForTurn } from './place-in-queue.ts';
import { createSession, type Session, type SessionOptions } from './session.ts';
import { SessionKey } from './session-key.ts';

/**
 * How long a caller that does not get to the head waits for its place to be given up, in milliseconds. That is enough
 * for a cluster that responds. With any other, it goes on in the background.
 */
const giveUpMsMax = 500;

/** How long a holder that leaves waits to hear that it still has its place, in milliseconds. Others may be waiting. */
const confirmMsMax = 1_000;

/** Options for getting to the head of a queue. */
export interface HoldOptions extends SessionOptions {
  readonly session?: Session | undefined;
}

/** The place at the head of a queue, i.e. a lock that is held or an election that was won. */
export interface HeldPlace {
  readonly place: QueuePosition;
  /** Hands out the signal, which fires when the place is lost, with a `LeaseLostError`, or given up. */
  signal(): AbortSignal;
  /** Returns its argument, and notes that the holder guards its writes against a loss: by comparison or token. */
  guarded<Means>(means: Means): Means;
  /** Resolves with the error if the place was lost before it was given up. Never rejects. */
  loss(options?: CallOptions): Promise<LeaseLostError | undefined>;
  /**
   * Gives up the place. Also ends the session if it was created for this place. If this fails, it goes on trying.
   * Rejects with `lease-lost` if the place was lost and the holder has no other way to know.
   */
  leave(options?: CallOptions): Promise<void>;
  /** Like `leave`, for the end of a block: rejects only with `lease-lost`. */
  leaveAtEndOfScope(): Promise<void>;
}

/**
 * Joins the queue and waits until this session is at its head. It joins again if an outage of any length has
 * cost it the attempt, or the session that it created itself.
 *
 * @param onlyIfFree resolves with `undefined` instead of waiting if someone else is ahead
 * @throws {EtcdError} `lease-lost`, `aborted`, `timeout`
 */
export function holdPlace(
  store: Store,
  name: Uint8Array,
  value: BytesLike,
  options: HoldOptions,
  onlyIfFree = false,
): Promise<HeldPlace | undefined> {
  const context = contextOf(store);
  const { connectTimeoutMs = context.connectTimeoutMs, endpoint, requireLeader, ttlSeconds } = options;
  const ownsSession = options.session === undefined;
  const { timeoutMs, isRetried } = patienceWith({
    isPatient: !onlyIfFree || options.timeoutMs !== undefined,
    connectTimeoutMs,
    signal: options.signal,
    needsNewLease: (error) => ownsSession && error instanceof LeaseLostError && isOutage(error.cause),
  });
  const route = { connectTimeoutMs, endpoint, requireLeader, timeoutMs };
  const attempt = async (signal: AbortSignal | undefined) => {
    const session =
      options.session ??
      (await createSession(store.leases, context.clock, { ...route, ttlSeconds, signal }).catch((error: unknown) => {
        throw signal?.aborted ? signal.reason : error;
      }));
    const stop = signal === undefined ? session.signal : AbortSignal.any([signal, session.signal]);
    return await holdIn({ store, name, session, route, ownsSession }, value, onlyIfFree, stop);
  };
  const hold = ({ signal }: HoldOptions) => untilAnswered(context, signal, () => attempt(signal), isRetried);
  return withinTimeLimit(context.clock, `waiting for ${text(name)}`, options, hold, 0);
}

interface Candidate {
  readonly store: Store;
  readonly name: Uint8Array;
  readonly session: Session;
  /** How the requests that take the place find a member. */
  readonly route: CallOptions;
  /** Whether the session was created for this place. */
  readonly ownsSession: boolean;
}

async function holdIn(
  candidate: Candidate,
  value: BytesLike,
  onlyIfFree: boolean,
  signal: AbortSignal,
): Promise<HeldPlace | undefined> {
  const { store, name, session, ownsSession } = candidate;
  if (signal.aborted && ownsSession) await giveUp(candidate, undefined);
  signal.throwIfAborted();
  const key = SessionKey.of(store, name, session);
  if (!onlyIfFree) await key.turns.enter(signal);
  else if (!key.turns.tryEnter()) return undefined;
  try {
    const place = await key.take(store, name, value, { ...candidate.route, signal });
    const isFirst = place.first === undefined || place.first.createRevision >= place.revision;
    if (isFirst || !onlyIfFree) {
      // The key is from an earlier request, which may have had another value.
      if (!place.isFresh) await rewrite(store, place, value, { signal });
      if (!isFirst) await waitForTurn(store, name, place, session, signal);
      // The response may have waited for a process that was blocked until its lease expired.
      if (!KeptLease.isAlive(session.lease)) session.signal.throwIfAborted();
      return held(candidate, key, place);
    }
  } catch (error) {
    // Giving up may end the session, which is not the reason.
    const reason = signal.aborted ? signal.reason : error;
    await giveUp(candidate, key);
    throw reason;
  }
  await giveUp(candidate, key);
  return undefined;
}

/**
 * Changes the value of a place, one call at a time. Resolves with false if the place is gone. An attempt that was
 * repeated may still arrive, and the comparison keeps it from undoing a later value.
 */
export async function rewrite(
  store: Store,
  place: QueuePosition,
  value: BytesLike,
  options: CallOptions,
): Promise<boolean> {
  const { key, revision } = place;
  for (;;) {
    const result = await store.kv
      .txn()
      .if(compare.createRevision(key, '=', revision), compare.modRevision(key, '=', place.modRevision))
      .do(op.put(key, value, { lease: keep }))
      .else(op.get(key))
      .commit({ idempotent: true, ...options });
    const found = result.succeeded ? { createRevision: revision, modRevision: result.revision } : result.responses[0];
    if (found?.createRevision !== revision) return false;
    place.modRevision = found.modRevision;
    if (result.succeeded) return true;
  }
}

async function giveUp({ store, session, ownsSession }: Candidate, key: SessionKey | undefined): Promise<void> {
  const done = new AbortController();
  // If the session cannot be closed, its lease expires and frees the place.
  const leaving = ownsSession ? session.close() : key?.lookForLateKey(session.signal);
  void Promise.resolve(leaving)
    .catch(() => undefined)
    .then(() => key?.endTurn())
    .then(() => done.abort());
  await pause(giveUpMsMax, done.signal, contextOf(store).clock);
}

function held({ store, name, session, ownsSession }: Candidate, key: SessionKey, place: QueuePosition): HeldPlace {
  const ending = new AbortController();
  let hasTurn = true;
  const endTurn = () => {
    if (hasTurn) void key.endTurn();
    hasTurn = false;
  };
  const end = (reason: unknown) => {
    session.signal.removeEventListener('abort', onSessionEnd);
    ending.abort(reason);
  };
  const onSessionEnd = () => {
    end(session.signal.reason);
    endTurn();
  };
  session.signal.addEventListener('abort', onSessionEnd);
  void guardPlace(store, place, ending.signal).then((isDeleted) => {
    if (!isDeleted || ending.signal.aborted) return;
    end(new LeaseLostError(session.lease.id, `${text(name)}: somebody deleted the key ${text(place.key)}`));
    endTurn();
  });
  const givenUp = closedError(text(name), false);
  let [isGuarded, hasSignal, hasLeft] = [false, false, false];
  const loss = async (options: CallOptions = {}) => {
    // A process that was blocked has not heard of the loss yet: ask the clock, and then the cluster.
    KeptLease.isAlive(session.lease);
    const before: unknown = ending.signal.reason;
    if (before === givenUp || (before === undefined && !(await isGone(store, place, options)))) return undefined;
    // Somebody else may have given it up during the read.
    if (ending.signal.reason === givenUp) return undefined;
    return new LeaseLostError(session.lease.id, `${text(name)} was lost while it was in use`, before, true);
  };
  const release = async (options: CallOptions) => {
    end(givenUp);
    try {
      await (ownsSession ? session.close(options) : key.remove(place.revision, options));
    } finally {
      endTurn();
    }
  };
  const leaveBy = async (how: () => Promise<unknown>, options?: CallOptions) => {
    // The signal of a process that was blocked fires too late. A program that has closed the session or the client
    // knows that this has ended the place.
    const isKnown = (hasSignal && ending.signal.aborted) || ending.signal.reason?.code === 'closed';
    const mustTell = !isGuarded && !isKnown && !hasLeft;
    hasLeft = true;
    const lost = mustTell ? await loss(options) : undefined;
    await how().catch((error: unknown) => Promise.reject(lost ?? error));
    if (lost !== undefined) throw lost;
  };
  return {
    place,
    signal: () => {
      hasSignal = true;
      return ending.signal;
    },
    guarded: (means) => {
      isGuarded = true;
      return means;
    },
    loss,
    leave: async (options = {}) => {
      refuseUnknown('a release', options, 'call');
      await leaveBy(() => release(options), options);
    },
    leaveAtEndOfScope: () => leaveBy(() => releaseAtEndOfScope(text(name), release)),
  };
}

/** Whether the cluster says that the place is gone. Without a response, the lease that has time left vouches for it. */
async function isGone(store: Store, { key, revision }: QueuePosition, options: CallOptions): Promise<boolean> {
  const timeoutMs = Math.min(confirmMsMax, options.timeoutMs ?? confirmMsMax);
  return await store.kv.range(key, { ...options, ...withCurrentRevision, timeoutMs }).then(
    ({ kvs }) => kvs[0]?.createRevision !== revision,
    () => false,
  );
}
