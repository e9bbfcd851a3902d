import { EtcdError } from '../errors/etcd-error.ts';
import { refuseUnknown } from '../known-options.ts';
import type { BytesLike } from '../kv/bytes.ts';
import { compare } from '../kv/compare.ts';
import { type HeldPlace, holdPlace } from '../session/held-place.ts';
import { queueName } from '../session/place-in-queue.ts';
import type { Store } from '../store.ts';
import type { HeldLock, LockOptions, Mutex } from './lock.ts';

/** Creates a lock with the given name in a store. */
export function createMutex(store: Store, lockName: BytesLike): Mutex {
  const name = queueName(lockName);
  const hold = async (what: string, options: LockOptions) => {
    refuseUnknown(what, options, 'lock');
    const place = await holdPlace(store, name, '', options);
    if (place === undefined)
      throw new EtcdError('locked', { message: 'the lock is held', grpcCode: 9, mayHaveExecuted: false });
    return place;
  };
  return {
    name,
    acquire: async (options = {}) => heldLock(await hold('acquire', options)),
    tryAcquire: async (options = {}) => {
      refuseUnknown('tryAcquire', options, 'lock');
      const place = await holdPlace(store, name, '', options, true);
      return place && heldLock(place);
    },
    with: async (work, options = {}) => {
      const place = await hold('with', options);
      try {
        // The caller relies on the lock whatever the work guards, also if the work releases it.
        const result = await work(heldLock({ ...place, guarded: (means) => means }));
        const lost = await place.loss();
        if (lost !== undefined) throw lost;
        return result;
      } finally {
        // The release must not replace the error of the work.
        await place.guarded(place).leaveAtEndOfScope();
      }
    },
  };
}

function heldLock({ place: { key, revision }, signal, guarded, leave, leaveAtEndOfScope }: HeldPlace): HeldLock {
  return {
    key,
    get revision() {
      return guarded(revision);
    },
    get signal() {
      return signal();
    },
    isHeld: () => guarded(compare.createRevision(key, '=', revision)),
    release: leave,
    [Symbol.asyncDispose]: leaveAtEndOfScope,
  };
}
