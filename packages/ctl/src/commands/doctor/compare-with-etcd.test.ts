import type { ClusterSource, ClusterView } from '@quorate/diagnosis/internal';
import { expect, it } from 'vitest';
import { compareWithEtcd } from './compare-with-etcd.ts';

/** Compares members at revision 9 with these builds. `hashOf` gives the fields of a member's response. */
function compare(builds: (string | undefined)[], hashOf: (id: string) => object) {
  const members = builds.map((build, at) => ({
    id: `${at}`,
    name: `m${at}`,
    clientUrls: [],
    status: { build, revision: 9 },
  }));
  const call = async (path: string, _: object, id: string) => ({
    header: { revision: '9' },
    ...(path !== 'kv/range' && hashOf(id)),
  });
  return compareWithEtcd(
    { call } as unknown as ClusterSource,
    { members, hasCommitted: true } as unknown as ClusterView,
  );
}

const mixed = [undefined, '0.3.0'];
const refuse = () => {
  throw new Error('permission denied');
};

it('only a mixed cluster is asked for hashes', async () => {
  expect(await compare([undefined, undefined], refuse)).toEqual({});
  expect(await compare(['0.3.0', '0.2.3'], refuse)).toEqual({});
  expect(await compare(mixed, () => ({ hash: 1 }))).toEqual({ hashedRevision: 9 });
});

it('hashes that differ are critical, unless they cannot be compared', async () => {
  expect((await compare(mixed, (id) => ({ hash: Number(id) + 1 }))).finding).toMatchObject({
    level: 'critical',
    text: expect.stringContaining('m0 has the hash 1, m1 has the hash 2'),
  });
  const unchecked = { finding: expect.objectContaining({ level: 'unchecked' }) };
  expect(await compare(mixed, (id) => ({ hash: Number(id), compact_revision: id }))).toEqual(unchecked);
  expect(await compare(mixed, refuse)).toEqual(unchecked);
});
