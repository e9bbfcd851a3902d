import { silentLogger } from '@quorate/ports';
import { clusterMember } from '@quorate/snapshot';
import { expect, it } from 'vitest';
import { bootstrapOf } from './bootstrap.ts';
import type { Joiner } from './joiner.ts';

/** Joins as `own`. Each other member, by its URL, responds with the URLs of the members of its cluster. */
function join(others: Readonly<Record<string, readonly string[]>>) {
  const members = new Map(['own', ...Object.keys(others)].map((name) => [name, [name]]));
  const view = async ([url = '']: readonly string[]) => ({
    clusterId: 0xc1n,
    members: (others[url] ?? []).map((each, at) => clusterMember({ id: BigInt(at + 1), peerUrls: [each] })),
  });
  const initial = { members, founding: undefined };
  const joiner = { name: 'own', peers: { view }, logger: silentLogger };
  return bootstrapOf(joiner as unknown as Joiner, initial, '/wal');
}

it('a joining member asks the next one if a member has no data yet', async () => {
  const joined = join({ m0: [], m1: ['m0', 'own', 'stranger'] });
  await expect(joined).rejects.toThrow('no member of the running cluster has the URLs of "m1"');
});

it('a joining member asks again if the first round has brought nothing', async () => {
  const responses = [[], ['m0', 'own']];
  const others = Object.defineProperty({}, 'm0', { enumerable: true, get: () => responses.shift() });
  expect(await join(others)).toMatchObject({ state: 'existing', memberId: 2n });
});

it('a member that cannot reach a running cluster learns how to create one', async () => {
  await expect(join({})).rejects.toThrow('to create a cluster, set --initial-cluster-state to new');
});

it('a member that was not added first learns what to do', async () => {
  await expect(join({ m0: ['m0'] })).rejects.toThrow(
    'run "member add" first, and set --initial-cluster to what it prints',
  );
});
