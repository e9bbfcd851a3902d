import { setTimer } from '@quorate/client-core';
import type { CallOptions } from '../connection/call-options.ts';
import { releaseAtEndOfScope } from '../connection/end-of-scope.ts';
import { isEtcdError, LeaseLostError } from '../errors/etcd-error.ts';
import { abortedError, closedError, timeoutError } from '../errors/local-errors.ts';
import { type BytesLike, text } from '../kv/bytes.ts';
import type { Store } from '../store.ts';
import { localTurn } from './local-queue.ts';
import { guardPlace, leavePlace, type QueuePosition, takePlace, waitForTurn } from './place-in-queue.ts';
import { createSession, type Session, type SessionOptions } from './session.ts';

/** Options for getting to the head of a queue. */
export interface HoldOptions extends SessionOptions {
  readonly session?: Session | undefined;
}

/** The place at the head of a queue, i.e. a lock that is held or an election that was won. */
export interface HeldPlace {
  readonly place: QueuePosition;
  /** Fires when the place is lost, with a `LeaseLostError`, or given up. */
  readonly signal: AbortSignal;
  /** Gives up the place. Also ends the session if it was created for this place. */
  leave(options?: CallOptions): Promise<void>;
  /** Like `leave`, for the end of a block: never rejects, and goes on trying if the session lives on. */
  leaveAtEndOfScope(): Promise<void>;
}

/**
 * Joins the queue and waits until this session is at its head.
 *
 * @param onlyIfFree resolves with `undefined` instead of waiting if someone else is ahead
 * @throws {EtcdError} `lease-lost`, `aborted`, `timeout`
 */
export async function holdPlace(
  store: Store,
  name: Uint8Array,
  value: BytesLike,
  options: HoldOptions,
  onlyIfFree = false,
): Promise<HeldPlace | undefined> {
  const what = `waiting for ${text(name)}`;
  const { ttlSeconds, timeoutMs = Number.POSITIVE_INFINITY, signal } = options;
  const timeout = new AbortController();
  const timer = Number.isFinite(timeoutMs)
    ? setTimer(timeoutMs, () => timeout.abort(timeoutError(what, timeoutMs, false)))
    : undefined;
  const outside = signal === undefined ? timeout.signal : AbortSignal.any([signal, timeout.signal]);
  try {
    const session = options.session ?? (await createSession(store.leases, { ttlSeconds, signal: outside }));
    const stop = AbortSignal.any([outside, session.signal]);
    try {
      return await holdIn(store, name, value, session, options.session === undefined, onlyIfFree, stop);
    } catch (error) {
      throw stop.aborted ? reasonOf(stop, what) : error;
    }
  } catch (error) {
    throw outside.aborted ? reasonOf(outside, what) : error;
  } finally {
    timer?.cancel();
  }
}

async function holdIn(
  store: Store,
  name: Uint8Array,
  value: BytesLike,
  session: Session,
  ownsSession: boolean,
  onlyIfFree: boolean,
  signal: AbortSignal,
): Promise<HeldPlace | undefined> {
  const endTurn = await localTurn(session, name, signal);
  let place: QueuePosition | undefined;
  const giveUp = async () => {
    try {
      if (ownsSession) await session.close();
      else await takeBack(store, name, value, session, place);
    } finally {
      endTurn();
    }
  };
  try {
    place = await takePlace(store, name, value, session, { signal });
    const isFirst = place.first === undefined || place.first.createRevision >= place.revision;
    if (!isFirst && onlyIfFree) {
      await giveUp();
      return undefined;
    }
    if (!isFirst) await waitForTurn(store, name, place, session, { signal });
  } catch (error) {
    // If this fails, the lease expires and frees the place. The caller should see why the wait ended.
    await giveUp().catch(() => undefined);
    throw error;
  }
  return held(store, name, place, session, ownsSession, endTurn);
}

/** The place may have been taken even though no response arrived. Find it, then leave it. */
async function takeBack(
  store: Store,
  name: Uint8Array,
  value: BytesLike,
  session: Session,
  place: QueuePosition | undefined,
): Promise<void> {
  if (session.signal.aborted) return;
  await leavePlace(store, place ?? (await takePlace(store, name, value, session, {})), session);
}

function held(
  store: Store,
  name: Uint8Array,
  place: QueuePosition,
  session: Session,
  ownsSession: boolean,
  endTurn: () => void,
): HeldPlace {
  const ending = new AbortController();
  const end = (reason: unknown) => {
    session.signal.removeEventListener('abort', onSessionEnd);
    ending.abort(reason);
  };
  const onSessionEnd = () => {
    end(session.signal.reason);
    endTurn();
  };
  session.signal.addEventListener('abort', onSessionEnd);
  if (session.signal.aborted) onSessionEnd();
  void guardPlace(store, place, ending.signal).then((isGone) => {
    if (!isGone || ending.signal.aborted) return;
    end(new LeaseLostError(session.lease.id, `${text(name)}: somebody deleted the key ${text(place.key)}`));
    endTurn();
  });
  const leave = async (options: CallOptions) => {
    end(closedError(text(name), false));
    if (ownsSession) await session.close(options);
    else await leavePlace(store, place, session, options);
  };
  return {
    place,
    signal: ending.signal,
    leave: async (options = {}) => {
      try {
        await leave(options);
      } finally {
        endTurn();
      }
    },
    leaveAtEndOfScope: async () => {
      const isReleased = await releaseAtEndOfScope(text(name), leave);
      // Nobody else can free a place whose session lives on, and until then it is not this session's turn again.
      if (isReleased || ownsSession) endTurn();
      else void leave({ timeoutMs: Number.POSITIVE_INFINITY, signal: session.signal }).then(endTurn, endTurn);
    },
  };
}

function reasonOf(signal: AbortSignal, what: string): unknown {
  return isEtcdError(signal.reason) ? signal.reason : abortedError(what, signal, false);
}
