/** URLs that mean another server on every machine. */
const local = /^(unixs?:|https?:\/\/(127(\.\d+){3}|localhost|0\.0\.0\.0|\[::1?\])([:/]|$))/i;

/**
 * A member's URLs, with those last that lead to it only from its own machine. Members advertise them sorted, so
 * `127.0.0.1` comes before `192.168.0.1`.
 */
export function remoteFirst(urls: readonly string[]): string[] {
  return urls.toSorted((a, b) => Number(local.test(a)) - Number(local.test(b)));
}
