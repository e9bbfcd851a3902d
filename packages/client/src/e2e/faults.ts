import { setTimeout as delay } from 'node:timers/promises';
import type { SeededRandom } from '@quorate/ports/simulated';
import type { ClientOptions } from '../connection/client-options.ts';
import type { ServerProcess } from './server-process.ts';
import type { TcpProxy } from './tcp-proxy.ts';

/** Detects a dead connection within 600 ms. The server must be configured to allow such frequent keepalive pings. */
export const quickKeepalive: Omit<ClientOptions, 'endpoints'> = {
  keepaliveIntervalMs: 300,
  keepaliveTimeoutMs: 300,
  connectTimeoutMs: Number.POSITIVE_INFINITY,
};
export const quickKeepaliveArgs = ['--grpc-keepalive-min-time', '100ms'];

/**
 * The seed for a test's faults: `QUORATE_CLIENT_SEED` (an integer) if set, otherwise a new one. It is printed so that a
 * failure can be reproduced, although the timing of calls and faults still depends on the machine.
 */
export function seedFor(test: string): number {
  const wanted = process.env.QUORATE_CLIENT_SEED;
  const seed = wanted === undefined ? Math.floor(Math.random() * 2 ** 31) : Number(wanted);
  if (!Number.isSafeInteger(seed)) throw new Error(`QUORATE_CLIENT_SEED is ${wanted}; it has to be a whole number`);
  console.info(`${test}: QUORATE_CLIENT_SEED=${seed}`);
  return seed;
}

/** Faults of the network between a client and its server. */
export const networkFaults: readonly ((proxy: TcpProxy) => Promise<void>)[] = [
  async (proxy) => proxy.cut(),
  async (proxy) => {
    proxy.refuse();
    await delay(150);
    proxy.refuse(false);
  },
  async (proxy) => {
    proxy.partition();
    await delay(800);
    proxy.heal();
  },
  async (proxy) => {
    proxy.delay(30);
    await delay(150);
    proxy.delay(0);
  },
];

/** The proxies and servers that faults may affect. */
export interface FaultPlace {
  readonly proxies: readonly TcpProxy[];
  readonly servers: readonly ServerProcess[];
  readonly random: SeededRandom;
}

/** Injects one fault, and returns when it is over. */
export async function oneFault({ proxies, servers, random }: FaultPlace): Promise<void> {
  const victim = random.below(networkFaults.length + 1);
  const fault = networkFaults[victim];
  const proxy = proxies[random.below(proxies.length)];
  if (fault !== undefined && proxy !== undefined) await fault(proxy);
  else await servers[random.below(servers.length)]?.restart(random.below(200));
}

/** Injects one fault after another until the signal fires. Afterwards, everything works again. */
export async function wreak(place: FaultPlace, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    await delay(100 + place.random.below(200));
    await oneFault(place);
  }
}

/**
 * Fires after `ms` milliseconds, but not before `hasHappened` returns `true`, because a slow machine may take longer.
 */
export function afterAtLeast(ms: number, hasHappened: () => boolean): AbortSignal {
  const controller = new AbortController();
  void (async () => {
    await delay(ms);
    while (!hasHappened()) await delay(20);
    controller.abort();
  })();
  return controller.signal;
}
