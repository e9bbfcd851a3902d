import { silentLogger } from '@quorate/ports';
import { ConfChange, ConfChangeType } from '@quorate/protocol';
import { clusterMember } from '@quorate/snapshot';
import { type ClusterMember, encodeMember } from '@quorate/snapshot/cluster';
import { expect, it, vi } from 'vitest';
import type { BootedLog } from '../boot-log.ts';
import { bootstrapOf, successorOfFounder, successorOfRemoved } from './bootstrap.ts';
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

it.each([
  ['say to found a cluster', ['m0', 'own'], { memberId: 7n, clusterId: 0xc2n }],
  ['name a member that is not added yet', ['m0', 'own', 'later'], undefined],
])('a removed member finds its successor although its flags %s', async (_what, names, ids) => {
  const listed = (url: string, id: bigint) => clusterMember({ id, peerUrls: [url] });
  const initial = {
    members: new Map(names.map((name) => [name, [name]])),
    founding: ids && { ...ids, state: 'new', members: [listed('m0', 6n), listed('own', 7n)] },
  };
  const find = (own: ClusterMember, clusterId = 0xc1n) => {
    const peers = { view: async () => ({ clusterId, members: [listed('m0', 1n), own] }) };
    const joiner = { name: 'own', peers, logger: silentLogger, initialCluster: async () => initial };
    return successorOfRemoved(joiner as unknown as Joiner, { clusterId: 0xc1n, memberId: 2n } as BootedLog);
  };
  expect(await find(listed('own', 4n))).toMatchObject({ state: 'existing', memberId: 4n });
  expect(await find(listed('own', 4n), 0xc3n)).toBeUndefined();
  expect(await find(listed('own', 2n))).toBeUndefined();
  expect(await find(listed('other', 4n))).toBeUndefined();
  expect(await find({ ...listed('own', 4n), name: 'own', clientUrls: ['client'] })).toBeUndefined();
});

it.each([
  ['founder', successorOfFounder],
  ['removed member', successorOfRemoved],
])('a %s logs why it has found no successor', async (_what, find) => {
  const [other, own] = ['m0', 'own'].map((name, at) => clusterMember({ id: BigInt(at + 1), name, peerUrls: [name] }));
  const founders = [other, own].filter((member) => member !== undefined);
  const entries = founders.map((member) => ({
    data: ConfChange.encode(
      ConfChange.create({
        type: ConfChangeType.ConfChangeAddNode,
        nodeId: member.id,
        context: Buffer.from(encodeMember(member)),
      }),
    ),
  }));
  const used = clusterMember({ id: 4n, name: 'own', peerUrls: ['own'], clientUrls: ['client'] });
  const warn = vi.fn();
  const joiner = {
    name: 'own',
    peers: { view: async () => ({ clusterId: 0xc1n, members: [other, used] }) },
    logger: { warn },
    initialCluster: async () => ({ members: new Map(founders.map(({ name }) => [name, [name]])) }),
  };
  const log = { clusterId: 0xc1n, memberId: 2n, entries };
  expect(await find(joiner as unknown as Joiner, log as unknown as BootedLog)).toBeUndefined();
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('found no new member'), {
    error: 'Error: member 4 has already been bootstrapped',
  });
});
