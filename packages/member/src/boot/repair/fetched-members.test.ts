import { Database } from '@quorate/bbolt';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { ConfState } from '@quorate/protocol';
import { type ClusterMember, decodeMember, encodeMember } from '@quorate/snapshot/cluster';
import { expect, it } from 'vitest';
import { memberOf } from '../../testdata/test-cluster.ts';
import { correctFetchedMembers, fetchedMembership } from './fetched-members.ts';

const confState = ConfState.create({ voters: [1n, 2n] });
const right = [memberOf(1n), { ...memberOf(2n), peerUrls: ['http://moved:2380'] }];

async function corrected(members: ClusterMember[], listed: ClusterMember[]) {
  const place = { disk: new SimulatedDisk(), path: '/db' };
  const created = await Database.open(place);
  const writing = created.beginWrite();
  const bucket = writing.createBucketIfMissing('members');
  for (const member of members) bucket.put(Buffer.from(`${member.id}`), Buffer.from(encodeMember(member)));
  await writing.commit();
  await created.close();
  await correctFetchedMembers(place.disk, place.path, { confState, members }, listed);
  const stored: ClusterMember[] = [];
  using reading = (await Database.open(place)).beginRead();
  reading.bucket('members')?.forEach((_, value) => {
    stored.push(decodeMember(new TextDecoder().decode(value)));
  });
  return fetchedMembership({ confState, members: stored });
}

it('a database from etcd 3.5.16 gets its roles from raft, and its ids and peer URLs from its owner', async () => {
  const members = [memberOf(1n), { ...memberOf(2n), isLearner: true }, memberOf(9n)];
  expect(await corrected(members, right)).toEqual({ confState, members: right });
});

it('it is refused if the owner has other members by now', async () => {
  await expect(corrected(right, [...right, memberOf(3n)])).rejects.toThrow('lists other members');
});
