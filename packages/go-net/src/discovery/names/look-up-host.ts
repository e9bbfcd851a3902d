import dns, { type LookupAddress, type LookupOptions } from 'node:dns';
import { isIP, type LookupFunction } from 'node:net';
import { addressesOf } from './addresses-of.ts';
import { LookupError } from './lookup-error.ts';

async function lookUp(host: string, options: LookupOptions | number = {}): Promise<LookupAddress | LookupAddress[]> {
  const { family = 0, all = false } = typeof options === 'number' ? { family: options } : options;
  const wanted = Number(String(family).replace('IPv', ''));
  const found = (await addressesOf(host))
    .map((address) => ({ address, family: isIP(address) }))
    .filter((each) => wanted === 0 || each.family === wanted);
  if (found[0] === undefined) throw new LookupError(host);
  return all ? found : found[0];
}

/** `addressesOf` as the option `lookup` of a connection. */
export const lookUpHost: LookupFunction = (host, options, done) => {
  // Not from within the promise, where an error of the callback would count as a failed lookup.
  lookUp(host, options).then(
    (found) =>
      Array.isArray(found)
        ? process.nextTick(done, null, found)
        : process.nextTick(done, null, found.address, found.family),
    (error) => process.nextTick(done, error),
  );
};

/**
 * Makes every connection of this process use `addressesOf`, including those of libraries. Only for programs: a library
 * must not change the process of its user.
 */
export function replaceNodeLookups(): void {
  type Done = Parameters<LookupFunction>[2];
  const lookup = (host: string, options: LookupOptions | Done, done: Done) =>
    typeof options === 'function' ? lookUpHost(host, {}, options) : lookUpHost(host, options, done);
  Object.assign(dns, { lookup });
  Object.assign(dns.promises, { lookup: lookUp });
}
