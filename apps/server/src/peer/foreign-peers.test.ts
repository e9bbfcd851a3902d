import { expect, it } from 'vitest';
import { ForeignPeers } from './foreign-peers.ts';

function callers() {
  let nowMs = 0;
  const peers = new ForeignPeers({ monotonicMs: () => nowMs });
  return (atMs: number, clusterId = 1n, ...ids: bigint[]) => {
    nowMs = atMs;
    for (const id of ids) peers.note({ id, clusterId, address: '10.0.0.2', urls: [] });
    return peers.list(1n).map(({ id }) => id);
  };
}

it('a caller with another cluster id counts at once, and until it is silent', () => {
  const call = callers();
  expect([call(0, 2n, 7n), call(4_000), call(6_000)]).toEqual([[7n], [7n], []]);
});

it('a stranger with the same cluster id counts only if it keeps calling', () => {
  const call = callers();
  expect([call(0, 1n, 7n, 8n), call(3_000, 1n, 7n, 8n), call(6_000, 1n, 7n)]).toEqual([[], [], [7n]]);
  expect(call(20_000, 1n, 7n)).toEqual([]);
});

it('many callers take no more room than a few', () => {
  expect(callers()(0, 2n, ...Array.from({ length: 100 }, (_, id) => BigInt(id)))).toHaveLength(8);
});
