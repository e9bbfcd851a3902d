import { type KeyRange, prefix } from '@quorate/client/raw';
import { visibleText } from '@quorate/go-text';
import { RangeRequest, services } from '@quorate/protocol';
import { keyAfter } from '@quorate/protocol/conventions';
import { compareBytes, isOpenEnd } from '@quorate/protocol/key-order';
import type { CommandContext } from '../command-spec.ts';
import type { Cluster } from '../connection/cluster.ts';
import { readAllowed } from '../connection/read-allowed.ts';

/** Keys per request. Folders with more keys are skipped with the next one. */
const pageKeys = 100;

const separator = '/';

/**
 * Adds the keys that begin with `start` to `found`, each up to the next slash, so that a folder with a million keys is
 * one name. Stops after about `namesMax`.
 */
export async function findLevel(
  context: CommandContext,
  cluster: Cluster,
  start: string,
  found: Set<string>,
  namesMax: number,
): Promise<void> {
  await readAllowed(context, cluster, prefix(Buffer.from(start)), async ({ key, rangeEnd }: KeyRange) => {
    let next: Uint8Array | undefined = key;
    while (next !== undefined && found.size < namesMax && (isOpenEnd(rangeEnd) || compareBytes(next, rangeEnd) < 0))
      next = await findPage(cluster, { key: next, rangeEnd }, start, found);
  });
}

/** Resolves with the key to go on with, which may be behind the range; `undefined` at its end. */
async function findPage(
  cluster: Cluster,
  range: KeyRange,
  start: string,
  found: Set<string>,
): Promise<Uint8Array | undefined> {
  const request = RangeRequest.create({ ...range, limit: pageKeys, keysOnly: true, serializable: true });
  const { kvs, more } = await cluster.read(services['etcdserverpb.KV'].Range, request);
  const names = kvs
    .filter(({ key }) => isTypeable(key))
    .map(({ key }) => upToSlash(Buffer.from(key).toString(), start));
  for (const name of names) found.add(name);
  const last = kvs.at(-1);
  if (!more || last === undefined) return undefined;
  const name = names.at(-1);
  return name?.endsWith(separator) ? prefix(name).rangeEnd : keyAfter(last.key);
}

/** The beginning of a key up to the first slash after `start`. */
export function upToSlash(key: string, start: string): string {
  const slash = key.indexOf(separator, start.length + 1);
  return slash < 0 ? key : key.slice(0, slash + 1);
}

/** Whether a key is visible text on one line. */
function isTypeable(key: Uint8Array): boolean {
  const text = Buffer.from(key).toString();
  return !/[\n\t]/.test(text) && visibleText(key) === text;
}
