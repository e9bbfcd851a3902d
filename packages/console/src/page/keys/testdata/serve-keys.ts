import { vi } from 'vitest';
import { compareBytes, fromBase64, toBase64, utf8 } from '../../gateway/bytes.ts';

/** Serves a sorted list of keys from a fake gateway that counts requests. */
export function serveKeys(keys: readonly string[]): { readonly requests: number } {
  const sorted = keys.map((key) => utf8(key)).sort(compareBytes);
  const served = { requests: 0 };
  vi.stubGlobal('fetch', async (_path: string, init: { body: string }) => {
    const { key, range_end, limit } = JSON.parse(init.body) as { key: string; range_end: string; limit: number };
    const end = fromBase64(range_end);
    const isOpen = end.length === 1 && end[0] === 0;
    const first = lowerBound(sorted, fromBase64(key));
    const last = isOpen ? sorted.length : lowerBound(sorted, end);
    const found = sorted.slice(first, Math.max(first, Math.min(last, first + limit)));
    served.requests++;
    return Response.json({
      header: { revision: '7' },
      kvs: found.map((each) => ({ key: toBase64(each) })),
      more: last - first > limit,
      count: String(Math.max(0, last - first)),
    });
  });
  return served;
}

function lowerBound(sorted: readonly Uint8Array[], key: Uint8Array): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (compareBytes(sorted[middle] as Uint8Array, key) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}
