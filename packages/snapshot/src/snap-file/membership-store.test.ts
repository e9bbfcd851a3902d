import { expect, it } from 'vitest';
import { clusterMember } from '../cluster/cluster-member.ts';
import { encodeMember, goJsonString } from '../cluster/member-json.ts';
import { encodeMembershipStore } from './membership-store.ts';

interface StoreJson {
  Root: NodeJson;
  WatcherHub: { EventHistory: { Queue: { Events: unknown[]; Capacity: number } } };
  CurrentIndex: number;
  CurrentVersion: number;
}

interface NodeJson {
  Path: string;
  Value: string;
  Children: Record<string, NodeJson> | null;
}

const member = clusterMember({ id: 0x5a15396356ad462cn, peerUrls: ['http://127.0.0.1:27101'] });
const started = { ...member, name: 'default', clientUrls: ['http://127.0.0.1:27100'] };

function parse(bytes: Uint8Array): StoreJson {
  return JSON.parse(new TextDecoder().decode(bytes)) as StoreJson;
}

/** The path and value of each leaf. */
function leaves({ Path, Value, Children }: NodeJson): string[] {
  return Children === null ? [`${Path} ${Value}`] : Object.values(Children).flatMap(leaves);
}

it('stores members, their attributes, removed members and the version where etcd expects them', () => {
  const store = parse(
    encodeMembershipStore({
      members: [started, clusterMember({ id: 0xabn, peerUrls: ['http://b:1'], isLearner: true })],
      removedIds: [0xcdn],
      clusterVersion: '3.7.0',
    }),
  );
  expect(leaves(store.Root)).toEqual([
    '/0/members/5a15396356ad462c/attributes {"name":"default","clientURLs":["http://127.0.0.1:27100"]}',
    '/0/members/5a15396356ad462c/raftAttributes {"peerURLs":["http://127.0.0.1:27101"]}',
    '/0/members/ab/raftAttributes {"peerURLs":["http://b:1"],"isLearner":true}',
    '/0/removed_members/cd ',
    '/0/version 3.7.0',
  ]);
  expect(store.Root.Children?.['1']?.Children).toEqual({});
  expect(store.CurrentIndex).toBe(5);
  expect(store.CurrentVersion).toBe(2);
  const { Events, Capacity } = store.WatcherHub.EventHistory.Queue;
  expect([Events.length, Capacity]).toEqual([1_000, 1_000]);
});

it('writes nodes exactly as etcd does', () => {
  const text = new TextDecoder().decode(encodeMembershipStore({ members: [member] }));
  // The member's directory, as etcdutl 3.5.30 wrote it to the .snap file of a restored cluster.
  const folder =
    '"5a15396356ad462c":{"Path":"/0/members/5a15396356ad462c","CreatedIndex":1,"ModifiedIndex":1,' +
    '"ExpireTime":"0001-01-01T00:00:00Z","Value":"","Children":{"raftAttributes":{"Path":' +
    '"/0/members/5a15396356ad462c/raftAttributes","CreatedIndex":1,"ModifiedIndex":1,"ExpireTime":' +
    '"0001-01-01T00:00:00Z","Value":"{\\"peerURLs\\":[\\"http://127.0.0.1:27101\\"]}","Children":null}}}';
  expect(text).toContain(folder);
});

it('writes a member as etcd does, all 64 bits of its id included', () => {
  expect(encodeMember(started)).toBe(
    '{"id":6491157536743179820,"peerURLs":["http://127.0.0.1:27101"],"name":"default","clientURLs":["http://127.0.0.1:27100"]}',
  );
  expect(encodeMember(clusterMember({ id: 2n ** 64n - 1n, peerUrls: [], isLearner: true }))).toBe(
    '{"id":18446744073709551615,"peerURLs":[],"isLearner":true}',
  );
});

it('escapes what Go escapes', () => {
  expect(goJsonString('a<b>&"\\\u2028é')).toBe('"a\\u003cb\\u003e\\u0026\\"\\\\\\u2028é"');
});
