import { hostRuntime } from '@quorate/client-core';
import { emptyBytes } from '@quorate/protocol';
import type { ClientRuntime } from './connection/until-answered.ts';
import type { Store } from './store.ts';

/** What locks, caches and the like need to know of a store beyond its public interface. */
export interface StoreContext extends ClientRuntime {
  /** The prefix of its keys in the cluster; empty outside a namespace. */
  readonly namespace: Uint8Array;
  /** The client's option. */
  readonly connectTimeoutMs?: number | undefined;
}

export const storeContexts: WeakMap<Store, StoreContext> = new WeakMap();

/** The context of a store. One that a user has written runs on the machine's clock. */
export function contextOf(store: Store): StoreContext {
  return storeContexts.get(store) ?? { ...hostRuntime, closed: new AbortController().signal, namespace: emptyBytes };
}
