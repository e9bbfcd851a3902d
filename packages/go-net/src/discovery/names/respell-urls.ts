import { setTimeout as sleep } from 'node:timers/promises';
import { type MemberUrl, readUrl } from '@quorate/go-text';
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
 * Replaces each URL with the one among `known` that has its scheme, its port and one of its addresses. If a match is
 * not one to one, as with a stale record, the URL stays: it could be another member's. URLs that both lists have are
 * not looked up, so the name of a member that is down does not matter.
 */
export async function respellUrls(
  urls: readonly string[],
  known: readonly string[],
  resolve: (host: string) => Promise<readonly string[]> = addressesOf,
): Promise<string[]> {
  const candidates = [...new Set(known)].filter((url) => !urls.includes(url));
  const isSame = async (url: string, candidate: string) => {
    const [one, other] = [readUrl(url), readUrl(candidate)];
    if (typeof one === 'string' || typeof other === 'string') return false;
    if (one.text === other.text) return true;
    if (one.scheme !== other.scheme || one.port !== other.port || [one, other].some(isLocal)) return false;
    const [left, right] = await Promise.all([one, other].map(({ host }) => resolve(host).catch(() => [])));
    return left?.some((address) => right?.some((each) => each === address));
  };
  const pairs = [...new Set(urls)].flatMap((url) =>
    known.includes(url) ? [] : candidates.map((candidate) => ({ url, candidate })),
  );
  const verdicts = await Promise.all(pairs.map(({ url, candidate }) => isSame(url, candidate)));
  const matches = pairs.filter((_, index) => verdicts[index]);
  const unique = matches.filter((one) =>
    matches.every((other) => other === one || (other.url !== one.url && other.candidate !== one.candidate)),
  );
  return urls.map((url) => unique.find((match) => match.url === url)?.candidate ?? url);
}

/** Unix sockets and `localhost` are on another machine for each member. */
function isLocal({ socketPath, host }: MemberUrl): boolean {
  return socketPath !== undefined || host === '' || host === 'localhost';
}
