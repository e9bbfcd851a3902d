import type { ServiceError } from '@grpc/grpc-js';
import { callUnary, MemberProcess, openChannel } from '@quorate/e2e';
import { type MethodDescriptor, PutRequest, RangeRequest, RequestOp, services } from '@quorate/protocol';
import { findRealEtcd } from '@quorate/real-etcd';
import { expect, it } from 'vitest';
import { plain } from './compare/plain.ts';

const kv = services['etcdserverpb.KV'];
const lease = services['etcdserverpb.Lease'];
const cluster = services['etcdserverpb.Cluster'];
const maintenance = services['etcdserverpb.Maintenance'];
const lock = services['v3lockpb.Lock'];
const election = services['v3electionpb.Election'];

const bytes = (text: string): Uint8Array => Buffer.from(text);
const a = bytes('a');
const put = RequestOp.create({ request: { case: 'requestPut', value: PutRequest.create({ key: a }) } });
const range = RequestOp.create({ request: { case: 'requestRange', value: RangeRequest.create({ key: a }) } });

/** Facts about the server that requests need. */
interface Known {
  readonly self: bigint;
  readonly peerUrl: string;
  /** The id of the added learner, or `0n` before it is added. */
  learner: bigint;
}

type Request = object | ((known: Known) => object);

/** A lease that does not expire during the test, however slow the machine is. */
const lasting = 12n;
const later = 'http://127.0.0.1:1';
const candidate = { name: bytes('e'), key: bytes('e/x'), rev: 1, lease: lasting };

/**
 * Everything that can go wrong with a single call, and its effects. The requests go to one member, one after the other.
 */
const calls: readonly (readonly [MethodDescriptor, ...Request[]])[] = [
  [kv.Put, { key: a, value: a }, { key: a, prevKv: true }, { key: bytes('q'), ignoreValue: true, lease: 77n }],
  [
    kv.Txn,
    {
      success: [{ request: { case: 'requestPut', value: PutRequest.create({ key: bytes('q'), ignoreLease: true }) } }],
    },
  ],
  [kv.Range, { key: a, revision: -5 }, { key: a, sortOrder: 9 }, { key: a, sortTarget: 9 }, { key: a, limit: -1 }],
  [kv.Compact, { revision: 0 }, { revision: -1 }, { revision: 99 }, { revision: 2, physical: true }, { revision: 2 }],
  [kv.Put, { key: a, value: Buffer.alloc(1_572_864) }, { key: bytes('big'), value: Buffer.alloc(1_572_800) }],
  [kv.DeleteRange, { key: bytes('big') }],
  [
    lease.LeaseGrant,
    { id: 9n },
    { id: 10n, ttl: -5 },
    { id: -7n, ttl: 500 },
    { id: 9n, ttl: 500 },
    { id: lasting, ttl: 500 },
    { id: 11n, ttl: 9_000_000_001 },
  ],
  [lease.LeaseTimeToLive, { id: 999n }],
  [lease.LeaseRevoke, { id: 9n }, { id: 9n }, { id: 0n }],
  [cluster.MemberList, {}, { linearizable: true }],
  [cluster.MemberAdd, {}, { peerUrls: ['foo'] }, { peerUrls: ['http://a:1/x'] }, { peerUrls: ['http://a'] }],
  [cluster.MemberAdd, ({ peerUrl }) => ({ peerUrls: [peerUrl] })],
  [cluster.MemberRemove, { id: 5n }, ({ self }) => ({ id: self })],
  [cluster.MemberPromote, { id: 5n }, ({ self }) => ({ id: self })],
  [
    cluster.MemberUpdate,
    { id: 5n, peerUrls: [later] },
    ({ self }) => ({ id: self }),
    ({ self }) => ({ id: self, peerUrls: ['x'] }),
  ],
  [cluster.MemberList, {}],
  [cluster.MemberUpdate, ({ self, peerUrl }) => ({ id: self, peerUrls: [peerUrl] })],
  [cluster.MemberAdd, { peerUrls: [later], isLearner: true }, { peerUrls: ['http://127.0.0.1:2'], isLearner: true }],
  [cluster.MemberPromote, ({ learner }) => ({ id: learner })],
  [cluster.MemberRemove, ({ learner }) => ({ id: learner }), ({ learner }) => ({ id: learner })],
  [cluster.MemberPromote, ({ learner }) => ({ id: learner })],
  [cluster.MemberUpdate, ({ learner }) => ({ id: learner, peerUrls: [later] })],
  [maintenance.Alarm, {}, { action: 1, memberId: 5n, alarm: 1 }],
  [kv.Put, { key: a }],
  [kv.Txn, { success: [range] }, { success: [put] }],
  [kv.DeleteRange, { key: bytes('q') }],
  [lease.LeaseGrant, { id: 77n, ttl: 50 }],
  [maintenance.Alarm, { memberId: 5n, alarm: 1 }, { memberId: 6n, alarm: 2 }, { action: 2, memberId: 6n, alarm: 1 }],
  [maintenance.Alarm, { action: 2, memberId: 5n, alarm: 1 }, { action: 2, memberId: 5n, alarm: 1 }],
  [maintenance.Alarm, { action: 1, memberId: 5n }, {}, { action: 1, memberId: 5n, alarm: 2 }],
  [kv.Put, { key: a }],
  [kv.Range, { key: a }],
  [kv.Txn, { success: [range] }],
  [kv.DeleteRange, { key: a }],
  [kv.Compact, { revision: 3 }],
  [lease.LeaseGrant, { ttl: 5 }],
  [lease.LeaseRevoke, { id: 5n }],
  [maintenance.Alarm, { action: 2, memberId: 5n, alarm: 2 }],
  [maintenance.HashKV, {}, { revision: 999 }, { revision: 1 }, { revision: -1 }],
  [maintenance.Defragment, {}],
  [maintenance.MoveLeader, ({ self }) => ({ targetId: self }), {}, { targetId: 5n }],
  [
    maintenance.Downgrade,
    { version: '3.6' },
    { version: '3.6.1' },
    { version: '3.7' },
    { version: '3.5' },
    { version: '4.0' },
  ],
  [
    maintenance.Downgrade,
    { version: 'x' },
    {},
    { action: 2 },
    { action: 1, version: '3.6' },
    { action: 1, version: '3.6' },
  ],
  [maintenance.Downgrade, { version: '3.6' }, { action: 2 }, { action: 2 }],
  [lock.Lock, { name: a, lease: 4242n }, { name: a, lease: lasting }, { name: a, lease: lasting }],
  [lock.Unlock, {}, { key: bytes('zz') }],
  [election.Leader, { name: bytes('e') }],
  [election.Campaign, { name: bytes('e'), lease: lasting, value: a }],
  [election.Leader, { name: bytes('e') }],
  [election.Proclaim, {}, { leader: candidate, value: a }],
  [election.Resign, {}, { leader: candidate }],
  [maintenance.Alarm, { action: 1, memberId: 5n, alarm: 9 }],
  [maintenance.Status, {}],
];

/** All answers of a new member, one per line. Its own ids, URLs and sizes are replaced by names. */
async function respond(program: readonly string[] | undefined): Promise<string[]> {
  await using member = await MemberProcess.single(program ? { kind: 'etcd', program } : {});
  const channel = openChannel(member.endpoint);
  const call = (method: MethodDescriptor, request: object) =>
    callUnary(channel, method, method.request.create(request), { deadline: Date.now() + 20_000 });
  const { header } = (await call(maintenance.Status, {})) as { header: { memberId: bigint; clusterId: bigint } };
  const known: Known = { self: header.memberId, peerUrl: member.peerUrl, learner: 0n };
  const named = (text: string): string =>
    text
      .replaceAll(String(known.self), 'SELF')
      .replaceAll(String(known.learner || 'no learner'), 'LEARNER')
      .replaceAll(String(header.clusterId), 'CLUSTER')
      .replaceAll(member.peerUrl, 'PEER')
      .replaceAll(member.endpoint, 'CLIENT')
      // Go's protobuf puts one or two spaces between fields, depending on the build.
      .replaceAll('  alarm:', ' alarm:')
      .replace(/"version":"3\.7\.\d+"/, '"version":"3.7"')
      .replace(/"(dbSize|dbSizeInUse|raftIndex|raftAppliedIndex)":\d+/g, '"$1":0');
  const lines: string[] = [];
  for (const [method, ...requests] of calls) {
    for (const each of requests) {
      const request = typeof each === 'function' ? (each as (known: Known) => object)(known) : each;
      const reply = await call(method, request).then(
        (response) => {
          const { members, member: added } = response as { members?: { name: string }[]; member?: { id: bigint } };
          // Members are sorted by their ids, which are random.
          members?.sort((one, other) => (one.name < other.name ? 1 : -1));
          known.learner ||= added?.id ?? 0n;
          return plain(method.response, response);
        },
        ({ code, details }: ServiceError) => `${code} ${details}`,
      );
      const asked = plain(method.request, method.request.create(request));
      lines.push(named(`${method.path} ${JSON.stringify(asked)}: ${JSON.stringify(reply)}`));
    }
  }
  channel.close();
  return lines;
}

const etcd = findRealEtcd('etcd', '3.7');
const remark = 'missing' in etcd ? ` (not tried: ${etcd.missing})` : '';

it(`a member answers single calls, the mistaken ones above all, as etcd 3.7 does${remark}`, async () => {
  if ('missing' in etcd) return;
  const [theirs, ours] = await Promise.all([respond([etcd.path]), respond(undefined)]);
  // etcd stores peer URLs that nobody can dial, which the list after them shows too.
  const at = ours.findIndex((line) => line.includes('MemberUpdate {"ID":"SELF"}'));
  const refusal = expect.stringContaining('3 etcdserver: given member URLs are invalid');
  expect(ours).toEqual(theirs.toSpliced(at, 3, refusal, refusal, theirs[at + 2]?.replace('["x"]', '["PEER"]') ?? ''));
});
