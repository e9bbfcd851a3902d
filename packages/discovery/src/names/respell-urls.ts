import { setTimeout as sleep } from 'node:timers/promises';
import { addressesOf } from './addresses-of.ts';

/** How long a name may take to appear in DNS, in milliseconds; etcd's. That of a new pod appears after its start. */
const lateMsMax = 30_000;

/** Time between two lookups of such a name, in milliseconds. */
const retryMs = 500;

/** Like `addressesOf`, but waits for a name that does not resolve yet. `onWait` is told why, once. */
export async function awaitAddresses(host: string, onWait?: (error: Error) => void): Promise<readonly string[]> {
  const endMs = performance.now() + lateMsMax;
  for (let failures = 0; ; failures++) {
    try {
      return await addressesOf(host);
    } catch (error) {
      if (performance.now() >= endMs) throw error;
      if (failures === 0) onWait?.(error as Error);
      await sleep(retryMs);
    }
  }
}

/**
 * Replaces each URL with the one among `known` that has its scheme, its port and one of its addresses. URLs that both
 * lists have are not looked up, so the name of a member that is down does not matter.
 */
export function respellUrls(
  urls: readonly string[],
  known: readonly string[],
  resolve: (host: string) => Promise<readonly string[]> = addressesOf,
): Promise<string[]> {
  const candidates = known.filter((url) => !urls.includes(url));
  const matching = async (url: string, candidate: string) => {
    const [one, other] = [partsOf(url), partsOf(candidate)];
    if (one && other && one.rest === other.rest) {
      const [left, right] = await Promise.all([resolve(one.host), resolve(other.host)]);
      if (left.some((address) => right.includes(address))) return candidate;
    }
    throw new Error(`${url} is not ${candidate}`);
  };
  return Promise.all(
    urls.map((url) =>
      known.includes(url) ? url : Promise.any(candidates.map((each) => matching(url, each))).catch(() => url),
    ),
  );
}

/** Undefined for unix sockets, and for `localhost`, which is another machine for each member. */
function partsOf(url: string): { host: string; rest: string } | undefined {
  const [, scheme, bracketed, plain, port] = /^(https?):\/\/(?:\[(.+)\]|([^:/]+)):(\d+)\/?$/i.exec(url) ?? [];
  const host = bracketed?.replace('%25', '%') ?? plain;
  if (host === undefined || host === 'localhost') return undefined;
  return { host, rest: `${scheme?.toLowerCase()} ${Number(port)}` };
}
