import { withinTimeLimit } from '../connection/time-limit.ts';
import { EtcdError } from '../errors/etcd-error.ts';
import { refuseUnknown } from '../known-options.ts';
import { type BytesLike, text, toBytes } from '../kv/bytes.ts';
import { compare } from '../kv/compare.ts';
import { type HeldPlace, holdPlace, rewrite } from '../session/held-place.ts';
import { LocalQueue } from '../session/local-queue.ts';
import { queueName, queueRange } from '../session/place-in-queue.ts';
import type { Store } from '../store.ts';
import { contextOf } from '../store-context.ts';
import type { Election, Leadership } from './election.ts';
import { electedLeader, observeLeader } from './observe-leader.ts';

/** Creates an election with the given name in a store. */
export function createElection(store: Store, electionName: BytesLike): Election {
  const name = queueName(electionName);
  return {
    name,
    campaign: async (value, options = {}) => {
      refuseUnknown('campaign', options, 'lock');
      const place = await holdPlace(store, name, toBytes(value, 'a value'), options);
      if (place === undefined) throw notElected(name);
      return leadership(store, name, place);
    },
    leader: async (options = {}) => {
      refuseUnknown('leader', options, 'call');
      const first = { sortBy: 'createRevision', order: 'ascending', limit: 1 } as const;
      const { kvs } = await store.kv.range(queueRange(name), { ...options, ...first });
      return kvs[0] && electedLeader(kvs[0]);
    },
    observe: (options = {}) => {
      refuseUnknown('observe', options, 'wait');
      return observeLeader(store, name, options.signal);
    },
  };
}

function leadership(
  store: Store,
  name: Uint8Array,
  { place, signal, guarded, leave, leaveAtEndOfScope }: HeldPlace,
): Leadership {
  const { key, revision } = place;
  const isLeader = () => guarded(compare.createRevision(key, '=', revision));
  const proclamations = new LocalQueue();
  return {
    key,
    get revision() {
      return guarded(revision);
    },
    get signal() {
      return signal();
    },
    isLeader,
    proclaim: async (value, options = {}) => {
      refuseUnknown('proclaim', options, 'call');
      await withinTimeLimit(contextOf(store).clock, `proclaiming in ${text(name)}`, options, async (limited) => {
        await proclamations.enter(limited.signal ?? new AbortController().signal);
        const isLeading = await rewrite(store, place, value, limited).finally(() => proclamations.leave());
        // The rejection tells the program of the loss.
        if (!isLeading) throw guarded(notElected(name));
      });
    },
    resign: leave,
    [Symbol.asyncDispose]: leaveAtEndOfScope,
  };
}

function notElected(name: Uint8Array): EtcdError {
  return new EtcdError('not-elected', {
    message: `${text(name)}: not the leader`,
    grpcCode: 9,
    mayHaveExecuted: false,
  });
}
