import { prefix } from '@quorate/client/raw';
import { visibleText } from '@quorate/go-text';
import { RangeRequest, services } from '@quorate/protocol';
import type { Cluster } from '../../connection/cluster.ts';
import { CtlError } from '../../ctl-error.ts';
import { keyCount } from '../../text/key-count.ts';

const separator = '/';

/**
 * The prefix `app2` also selects `app20/port`, even if somebody only means the folder `app2/`. Describes these other
 * keys. Undefined if there are none, if there is no such folder, or if the user may not read it.
 */
export async function neighboursOf(cluster: Cluster, start: string): Promise<string | undefined> {
  if (start === '' || start.endsWith(separator)) return undefined;
  const folder = prefix(start + separator);
  const first = (key: Uint8Array, rangeEnd: Uint8Array) => {
    const request = RangeRequest.create({ key, rangeEnd, limit: 1, keysOnly: true });
    return cluster.read(services['etcdserverpb.KV'].Range, request);
  };
  try {
    const [inside, before, behind] = await Promise.all([
      first(folder.key, folder.rangeEnd),
      first(Buffer.from(`${start}\0`), folder.key),
      first(folder.rangeEnd, prefix(start).rangeEnd),
    ]);
    const [example] = [...before.kvs, ...behind.kvs];
    if (inside.count === 0 || example === undefined) return undefined;
    const keys = keyCount(before.count + behind.count);
    return visibleText(`${keys} outside ${start}${separator}, such as ${Buffer.from(example.key)}`);
  } catch (error) {
    if (error instanceof CtlError) return undefined;
    throw error;
  }
}
