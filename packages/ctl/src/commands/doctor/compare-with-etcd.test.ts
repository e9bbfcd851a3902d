import type { ClusterView } from '@quorate/diagnosis';
import { KeyValue, type RangeRequest, RangeResponse, ResponseHeader } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { compareWithEtcd } from './compare-with-etcd.ts';

/** Compares members with these builds, which were at revision 9 and are at 12. `valueAt` gives their only key's. */
function compare(builds: (string | undefined)[], valueAt: (id: string, revision: number) => string) {
  const members = builds.map((build, at) => ({
    id: `${at}`,
    name: `m${at}`,
    clientUrls: [],
    status: { build, revision: 9 },
  }));
  const range = async ({ countOnly, revision }: RangeRequest, id: string) =>
    RangeResponse.create({
      header: ResponseHeader.create({ revision: 12 }),
      kvs: countOnly ? [] : [KeyValue.create({ key: Buffer.from('k'), value: Buffer.from(valueAt(id, revision)) })],
    });
  const showElapsed = () => ({ [Symbol.dispose]() {} });
  return compareWithEtcd({ range, showElapsed }, { members, hasCommitted: true } as unknown as ClusterView);
}

const mixed = [undefined, '0.3.0'];
const fail = (message: string) => {
  throw new Error(message);
};
const refuse = () => fail('permission denied');

it('only a mixed cluster is compared', async () => {
  expect(await compare([undefined, undefined], refuse)).toEqual({});
  expect(await compare(['0.3.0', '0.2.3'], refuse)).toEqual({});
  expect(await compare(mixed, () => 'same')).toEqual({ hashedRevision: 9 });
});

it('keys that differ are critical, also after a compaction', async () => {
  expect((await compare(mixed, (id, revision) => (revision < 12 ? fail('compacted') : id))).finding).toMatchObject({
    level: 'critical',
    text: expect.stringContaining('at revision 12: m1 differs from m0 in the key k'),
  });
});

it('keys that cannot be read are not reported as the same', async () => {
  const unchecked = { finding: expect.objectContaining({ level: 'unchecked' }) };
  expect(await compare(mixed, () => fail('compacted'))).toEqual(unchecked);
  expect(await compare(mixed, refuse)).toEqual(unchecked);
});
