import type { Cache, CacheOptions } from './cache/cache.ts';
import { WatchedCache } from './cache/watched-cache.ts';
import { createElection } from './election/create-election.ts';
import type { Election } from './election/election.ts';
import { invalidArgument } from './errors/local-errors.ts';
import { refuseUnknown } from './known-options.ts';
import { type BytesLike, toBytes } from './kv/bytes.ts';
import type { KeySelector } from './kv/key-range.ts';
import { createKv, type Kv } from './kv/kv.ts';
import type { KvCalls } from './kv/kv-calls.ts';
import type { Leases } from './lease/lease.ts';
import { createLeasing } from './leasing/create-leasing.ts';
import type { Leasing } from './leasing/leasing.ts';
import { createMutex } from './lock/create-mutex.ts';
import type { Mutex } from './lock/lock.ts';
import { createMirror } from './mirror/create-mirror.ts';
import type { Mirror, MirrorOptions } from './mirror/mirror.ts';
import { namespacedKv } from './namespace/namespaced-kv.ts';
import { NamespacedLeases } from './namespace/namespaced-leases.ts';
import { namespacedWatch } from './namespace/namespaced-watch.ts';
import { orderedKv } from './ordering/ordered-kv.ts';
import { createSession, type Session, type SessionOptions } from './session/session.ts';
import { runStm } from './stm/run-stm.ts';
import type { StmOptions, StmResult, StmWork } from './stm/stm.ts';
import type { Store } from './store.ts';
import { type StoreContext, storeContexts } from './store-context.ts';
import { ResumingWatcher } from './watch/resuming-watcher.ts';
import type { WatchCalls } from './watch/watch-calls.ts';
import type { WatchOptions } from './watch/watch-options.ts';
import type { Watcher } from './watch/watcher.ts';

/** What a store calls. */
export interface StoreCalls {
  readonly kv: KvCalls;
  readonly watch: WatchCalls;
  readonly leases: Leases;
  readonly context: StoreContext;
}

/** A store on a cluster. Namespaces and ordered views are stores whose calls wrap these. */
export class RemoteStore implements Store {
  readonly kv: Kv;
  readonly leases: Leases;
  readonly #calls: StoreCalls;

  constructor(calls: StoreCalls) {
    this.#calls = calls;
    this.kv = createKv(calls.kv);
    this.leases = calls.leases;
    storeContexts.set(this, calls.context);
  }

  watch(selector: KeySelector, options: WatchOptions = {}): Watcher {
    refuseUnknown('watch', options, 'watch');
    return new ResumingWatcher(this.#calls.context, this.#calls.watch, this.#calls.kv, selector, options);
  }

  async session(options: SessionOptions = {}): Promise<Session> {
    refuseUnknown('session', options, 'session');
    return await createSession(this.leases, this.#calls.context.clock, options);
  }

  mutex(name: BytesLike, ...surplus: never[]): Mutex {
    refuseEarlyOptions('mutex', surplus, 'acquire, tryAcquire or with');
    return createMutex(this, name);
  }

  election(name: BytesLike, ...surplus: never[]): Election {
    refuseEarlyOptions('election', surplus, 'campaign');
    return createElection(this, name);
  }

  async stm<T>(work: StmWork<T>, options: StmOptions = {}): Promise<StmResult<T>> {
    refuseUnknown('stm', options, 'stm');
    return await runStm(this.#calls.context, this.kv, work, options);
  }

  cache(selector: KeySelector, options: CacheOptions = {}): Cache {
    refuseUnknown('cache', options, 'cache');
    return new WatchedCache(this, selector, options);
  }

  mirror(options: MirrorOptions = {}): Mirror {
    refuseUnknown('mirror', options, 'mirror');
    return createMirror(this, options);
  }

  namespace(start: BytesLike): Store {
    const { kv, watch, leases, context } = this.#calls;
    return new RemoteStore({
      context: { ...context, namespace: Buffer.concat([context.namespace, toBytes(start, 'a prefix')]) },
      kv: namespacedKv(kv, start),
      watch: namespacedWatch(watch, start),
      leases: new NamespacedLeases(leases, start),
    });
  }

  async leasing(start: BytesLike, options: SessionOptions = {}): Promise<Leasing> {
    refuseUnknown('leasing', options, 'session');
    return await createLeasing(this, this.#calls.kv, start, options);
  }

  ordered(): Store {
    return new RemoteStore({ ...this.#calls, kv: orderedKv(this.#calls.kv, this.#calls.context.clock) });
  }
}

/** A lock must not be taken without the session or the TTL that was given for it. A number may be an array's index. */
function refuseEarlyOptions(what: string, [options]: readonly unknown[], takers: string): void {
  if (typeof options === 'object') throw invalidArgument(`${what} takes only a name. Pass the options to ${takers}`);
}
