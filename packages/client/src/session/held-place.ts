import { pause } from '@quorate/client-core';
import type { CallOptions } from '../connection/call-options.ts';
import { releaseAtEndOfScope } from '../connection/end-of-scope.ts';
import { withinTimeLimit } from '../connection/time-limit.ts';
import { isOutage, patienceWith, untilAnswered } from '../connection/until-answered.ts';
import { LeaseLostError } from '../errors/etcd-error.ts';
import { closedError } from '../errors/local-errors.ts';
import { type BytesLike, text } from '../kv/bytes.ts';
import { compare } from '../kv/compare.ts';
import { keep } from '../kv/kv-options.ts';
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

/** Options for getting to the head of a queue. */
export interface HoldOptions extends SessionOptions {
  readonly session?: Session | undefined;
}

/** The place at the head of a queue, i.e. a lock that is held or an election that was won. */
export interface HeldPlace {
  readonly place: QueuePosition;
  /** Fires when the place is lost, with a `LeaseLostError`, or given up. */
  readonly signal: AbortSignal;
  /** Gives up the place. Also ends the session if it was created for this place. If this fails, it goes on trying. */
  leave(options?: CallOptions): Promise<void>;
  /** Like `leave`, for the end of a block: never rejects. */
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
      (await createSession(store.leases, { ...route, ttlSeconds, signal }).catch((error: unknown) => {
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
  void guardPlace(store, place, ending.signal).then((isGone) => {
    if (!isGone || ending.signal.aborted) return;
    end(new LeaseLostError(session.lease.id, `${text(name)}: somebody deleted the key ${text(place.key)}`));
    endTurn();
  });
  const leave = async (options: CallOptions = {}) => {
    end(closedError(text(name), false));
    try {
      await (ownsSession ? session.close(options) : key.remove(place.revision, options));
    } finally {
      endTurn();
    }
  };
  return {
    place,
    signal: ending.signal,
    leave,
    leaveAtEndOfScope: async () => void (await releaseAtEndOfScope(text(name), leave)),
  };
}
