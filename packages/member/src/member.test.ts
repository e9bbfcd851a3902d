import { type LogFields, silentLogger } from '@quorate/ports';
import {
  ClusterVersionSetRequest,
  ConfState,
  DeleteRangeRequest,
  MessageType,
  PutRequest,
  RaftMessage,
  RaftSnapshot,
  TxnRequest,
} from '@quorate/protocol';
import { describe, expect, it } from 'vitest';
import { memberOf, TestCluster } from './testdata/test-cluster.ts';

describe('a lone member', () => {
  it('elects itself, writes, reads, and has everything after a power cut', async () => {
    const cluster = await TestCluster.started(1);
    const only = cluster.leader;
    expect(await only.put('a', '1')).toBe(2);
    expect(await only.put('a', '2')).toBe(3);
    expect(await only.get('a')).toBe('2');
    only.crash();
    await only.start();
    await cluster.clock.runUntil(() => only.member.leadership.isLeader, 5000);
    expect(await only.get('a')).toBe('2');
    expect(only.member.state.store.revision).toBe(3);
    expect(only.member.state.membership.get(1n)?.name).toBe('m1');
    await only.stop();
  });

  it('has deleted all keys of a range or none, whenever it is killed', async () => {
    for (let turns = 0; turns < 40; turns += 3) {
      const cluster = await TestCluster.started(1, { deletionBatchMax: 2, batchOperationsMax: 5 });
      const only = cluster.leader;
      for (let at = 0; at < 40; at++) await only.put(`k${at}`, 'v');
      const request = DeleteRangeRequest.create({ key: Buffer.from('k'), rangeEnd: Buffer.from('l') });
      only.member.propose('deleteRange', request, DeleteRangeRequest.encode(request)).catch(() => {});
      for (let turn = 0; turn < turns; turn++) await cluster.clock.advance(0);
      only.crash('all');
      await only.start();
      await cluster.clock.runUntil(() => only.member.leadership.isLeader, 5000);
      await only.get('k0');
      const { keyCount, revision } = only.member.state.store;
      expect([keyCount, revision]).toEqual(revision === 41 ? [40, 41] : [0, 42]);
      await only.stop();
    }
  });

  it('stores no half of an entry that fails right after a large deletion, for which a commit has waited', async () => {
    const cluster = await TestCluster.started(1, { deletionBatchMax: 2, batchOperationsMax: 5 });
    const only = cluster.leader;
    for (let at = 0; at < 40; at++) await only.put(`k${at}`, 'v');
    const { store } = only.member.state;
    const put = store.put.bind(store);
    store.put = (request) => {
      put(request);
      throw new Error('cannot read');
    };
    const deletion = DeleteRangeRequest.create({ key: Buffer.from('k'), rangeEnd: Buffer.from('l') });
    const write = PutRequest.create({ key: Buffer.from('a') });
    only.member.propose('deleteRange', deletion, DeleteRangeRequest.encode(deletion)).catch(() => {});
    only.member.propose('put', write, PutRequest.encode(write)).catch(() => {});
    await cluster.clock.advance(1000);
    expect(only.end).toMatchObject({ kind: 'failed' });
    only.crash('all');
    await only.start();
    await cluster.clock.runUntil(() => only.member.leadership.isLeader, 5000);
    await only.get('a');
    const { keyCount, revision } = only.member.state.store;
    expect([keyCount, revision]).toEqual([1, 43]);
    await only.stop();
  });

  it('keeps its log short and starts again from the snapshot', async () => {
    const cluster = await TestCluster.started(1, { snapshotEntries: 50, catchUpEntries: 10 });
    const only = cluster.leader;
    for (let i = 0; i < 200; i++) await only.put(`k${i % 7}`, `v${i}`);
    await cluster.clock.advance(1000);
    only.crash();
    await only.start();
    await cluster.clock.runUntil(() => only.member.leadership.isLeader, 5000);
    expect(await only.get('k3')).toBe('v199');
    expect(only.member.state.store.revision).toBe(201);
    await only.stop();
  });
});

it.each([
  { members: 1, kept: 0 },
  { members: 3, kept: 20 },
])('of $members members, each keeps $kept entries behind a snapshot', async ({ members, kept }) => {
  const snapshots: unknown[] = [];
  const starts: unknown[] = [];
  const info = (message: string, fields: LogFields = {}) => {
    if (message === 'saved snapshot to disk') snapshots.push(fields['snapshot-index']);
    if (message === 'compacted Raft logs') starts.push((fields['compact-index'] as number) + kept);
  };
  const logger = { ...silentLogger, info };
  const cluster = await TestCluster.started(members, { snapshotEntries: 50, catchUpEntries: 20, logger });
  for (let i = 0; i < 120; i++) await cluster.leader.put('k', `v${i}`);
  await cluster.clock.advance(1000);
  expect(starts.length).toBeGreaterThanOrEqual(2 * members);
  expect(starts).toEqual(snapshots);
  await Promise.all(cluster.members.map((member) => member.stop()));
});

it('a lone member, which keeps no old log entries, takes in a second one while it writes', async () => {
  const cluster = await TestCluster.started(1, { snapshotEntries: 20, catchUpEntries: 5000 });
  const { leader } = cluster;
  for (let i = 0; i < 50; i++) await leader.put(`k${i}`, `v${i}`);
  await cluster.clock.advance(1000);
  await cluster.finish(leader.member.membershipRequests.add({ ...memberOf(2n), isLearner: true }));
  const joining = cluster.addJoining(2n);
  const started = joining.start();
  for (let i = 0; i < 100; i++) await leader.put(`during${i}`, `v${i}`);
  await started;
  const versionDecided = joining.member.version.decided();
  await cluster.clock.runUntil(() => joining.member.state.store.revision === 151, 10_000);
  await versionDecided;
  await cluster.clock.advance(1000);
  await cluster.finish(leader.member.membershipRequests.promote(2n));
  leader.crash();
  await leader.start();
  expect(await leader.get('during99')).toBe('v99');
  expect(await joining.get('k0')).toBe('v0');
});

describe('a member that starts with more unapplied entries than it accepts requests with', () => {
  it('applies them, publishes itself and serves', async () => {
    const cluster = await TestCluster.started(3);
    const { leader, follower } = cluster;
    await cluster.clock.advance(1_000);
    // These transactions change nothing, so no database commit records their index.
    const nothing = TxnRequest.create();
    const propose = () => leader.member.propose('txn', nothing, TxnRequest.encode(nothing));
    await cluster.finish(Promise.all(Array.from({ length: 6_000 }, propose)));
    await cluster.clock.advance(1_000);
    follower.crash('all');
    await follower.start();
    expect(follower.member.status().committedIndex - follower.member.status().appliedIndex).toBeGreaterThan(5_000);
    await cluster.clock.runUntil(() => follower.member.status().appliedIndex >= 6_000, 5_000);
    await follower.put('a', '1');
    expect(await follower.get('a')).toBe('1');
  });
});

describe('a member whose database is gone', () => {
  it('creates a new one only if its log is complete', async () => {
    const cluster = await TestCluster.started(1, { snapshotEntries: 20, catchUpEntries: 5 });
    const only = cluster.leader;
    for (let i = 0; i < 60; i++) await only.put('k', `${i}`);
    await only.stop();
    await only.disk.remove('/data/member/snap/db');
    await expect(only.start()).rejects.toThrow('/data/member/snap/db is missing or empty');
    expect(await only.disk.kind('/data/member/snap/db')).toBeUndefined();
  });

  it('says what to do with a log on another disk', async () => {
    const cluster = await TestCluster.started(1, { snapshotEntries: 20, catchUpEntries: 5, walDirectory: '/log' });
    const only = cluster.leader;
    for (let i = 0; i < 60; i++) await only.put('k', `${i}`);
    await only.stop();
    await only.disk.removeTree('/data');
    await expect(only.start()).rejects.toThrow('the disk for /data is mounted. If it is lost, also move /log away');
  });
});

describe('a member whose database is older than the beginning of its log', () => {
  it("refuses to start, in etcd's words", async () => {
    const cluster = await TestCluster.started(1, { snapshotEntries: 20, catchUpEntries: 5 });
    const only = cluster.leader;
    const path = '/data/member/snap/db';
    await only.stop();
    const database = await only.disk.open(path, 'read');
    const old = new Uint8Array(await database.size());
    await database.read(old, 0);
    await database.close();
    await only.start();
    await cluster.clock.runUntil(() => only.member.leadership.isLeader, 5000);
    for (let i = 0; i < 60; i++) await only.put('k', `${i}`);
    await only.stop();
    const replaced = await only.disk.open(path, 'read-write');
    await replaced.write(old, 0);
    await replaced.close();
    await expect(only.start()).rejects.toThrow(
      "failed to find database snapshot file (snap: snapshot file doesn't exist)",
    );
  });
});

describe('a member whose database contains the configuration of another cluster', () => {
  // etcd 3.5 leaves a database in this state when it restores a snapshot, and does not correct it later.
  it('uses the members in the database, and elects itself', async () => {
    const cluster = await TestCluster.started(1);
    const only = cluster.leader;
    await only.put('k', 'v');
    const stale: ConfState = { ...only.member.raftStatus().confState, voters: [0xabcn] };
    only.member.state.consistentIndex.confState = stale;
    await only.restart();
    expect(only.member.raftStatus().confState.voters).toEqual([only.id]);
    await only.put('k', 'after');
    expect(only.member.state.consistentIndex.confState?.voters).toEqual([only.id]);
  });
});

describe('three members', () => {
  it('agree on what each of them writes', async () => {
    const cluster = await TestCluster.started(3);
    for (const member of cluster.members) await member.put(`by-${member.id}`, 'x');
    for (const member of cluster.members) {
      for (const other of cluster.members) expect(await member.get(`by-${other.id}`)).toBe('x');
    }
    const hashes = await Promise.all(
      cluster.members.map(({ member }) => cluster.finish(member.state.store.hashKv(4)).then(({ hash }) => hash)),
    );
    expect(new Set(hashes).size).toBe(1);
  });

  it('answer no read of a leader that was cut off', async () => {
    const cluster = await TestCluster.started(3);
    const old = cluster.leader;
    await old.put('a', '1');
    cluster.network.isolate(old.id);
    const read = old.get('a').catch((error: Error) => error.message);
    await cluster.clock.advance(5000);
    await cluster.leader.put('a', '2');
    cluster.network.heal();
    expect(await read).toBe('2');
  });

  it('report that a write may have been executed if the leader lost its quorum, and that it was not without a leader', async () => {
    const cluster = await TestCluster.started(3);
    const { leader } = cluster;
    for (const { id } of cluster.followers) cluster.network.isolate(id);
    // The old leader accepts the write before it steps down, because it has lost its quorum.
    await expect(leader.put('a', '1')).rejects.toThrow('etcdserver: request timed out');
    expect(leader.member.leadership.hasLeader).toBe(false);
    await expect(leader.put('a', '1')).rejects.toThrow(/^context deadline exceeded$/);
    await expect(cluster.finish(leader.member.leases.renew(1n))).rejects.toThrow('etcdserver: no leader');
    await expect(cluster.finish(leader.member.membershipRequests.promote(1n))).rejects.toThrow('etcdserver: no leader');
  });

  it('soon propose a write again that was lost with the leader', async () => {
    const cluster = await TestCluster.started(3);
    const [follower] = cluster.followers;
    cluster.leader.crash();
    const beganMs = cluster.clock.monotonicMs();
    expect(await follower?.put('a', '1')).toBe(2);
    expect(cluster.clock.monotonicMs() - beganMs).toBeLessThan(5000);
    expect(await follower?.put('a', '2')).toBe(3);
  });

  it('hand leadership over when the leader stops', async () => {
    const cluster = await TestCluster.started(3);
    const old = cluster.leader;
    const { term } = old.member.status();
    const beganMs = cluster.clock.monotonicMs();
    await old.stop();
    await cluster.clock.runUntil(() => cluster.running.some(({ member }) => member.leadership.isLeader), 1000);
    expect(cluster.leader.member.status().term).toBe(term + 1);
    expect(cluster.clock.monotonicMs() - beganMs).toBeLessThan(500);
  });

  it('catch a member up with a snapshot older than the tail of the log', async () => {
    const cluster = await TestCluster.started(3, { snapshotEntries: 30, catchUpEntries: 5 });
    const slow = cluster.follower;
    slow.crash();
    for (let i = 0; i < 120; i++) await cluster.leader.put(`k${i}`, `v${i}`);
    await slow.start();
    expect(await slow.get('k119')).toBe('v119');
    expect(await slow.get('k0')).toBe('v0');
    await slow.put('after', 'snapshot');
    slow.crash();
    await slow.start();
    expect(await slow.get('after')).toBe('snapshot');
  });

  it('learn from a snapshot which members have gone or moved', async () => {
    const options = { snapshotEntries: 30, catchUpEntries: 5, strictReconfigCheck: false };
    const cluster = await TestCluster.started(4, options);
    const [slow, gone, moved] = cluster.followers;
    if (!slow || !gone || !moved) throw new Error('no followers');
    cluster.network.isolate(slow.id);
    const { membershipRequests } = cluster.leader.member;
    await cluster.finish(membershipRequests.remove(gone.id));
    await cluster.finish(membershipRequests.update(moved.id, ['http://elsewhere:2380']));
    for (let i = 0; i < 120; i++) await cluster.leader.put(`k${i}`, `v${i}`);
    cluster.network.heal();
    expect(await slow.get('k119')).toBe('v119');
    expect(cluster.network.peersOf(slow.id)).toEqual(
      new Map([
        [cluster.leader.id, [`http://m${cluster.leader.id}:2380`]],
        [moved.id, ['http://elsewhere:2380']],
      ]),
    );
  });

  it('grow by a member with an empty disk and shrink again', async () => {
    const cluster = await TestCluster.started(3);
    await cluster.leader.put('a', '1');
    await cluster.finish(cluster.leader.member.membershipRequests.add(memberOf(4n)));
    const added = cluster.addJoining(4n);
    await added.start();
    expect(await added.get('a')).toBe('1');
    await cluster.clock.runUntil(() => cluster.leader.member.state.membership.get(4n)?.name === 'm4', 10_000);
    await cluster.finish(cluster.leader.member.membershipRequests.remove(4n));
    await cluster.clock.runUntil(() => added.end?.kind === 'removed', 10_000);
    await expect(cluster.finish(cluster.leader.member.membershipRequests.add(memberOf(4n)))).rejects.toThrow(
      'member not found',
    );
  });

  it('keep no database of a rejected snapshot', async () => {
    const cluster = await TestCluster.started(3);
    await cluster.leader.put('a', '1');
    const { follower } = cluster;
    const { appliedIndex: index, term } = follower.member.status();
    const metadata = { index: index - 1, term, confState: ConfState.create({ voters: [1n, 2n, 3n] }) };
    const snapshot = RaftSnapshot.create({ metadata });
    const message = RaftMessage.create({
      type: MessageType.MsgSnap,
      from: cluster.leader.id,
      to: follower.id,
      term,
      snapshot,
    });
    async function* chunks() {
      yield new Uint8Array(1000);
    }
    const deliver = () =>
      cluster.network.deliverSnapshot(cluster.leader.id, message, {
        sizeBytes: 1000,
        chunks: chunks(),
        close: () => {},
      });
    await cluster.finish(Promise.all([deliver(), deliver()]));
    const files = await cluster.finish(follower.disk.list('/data/member/snap'));
    expect(files.filter((name) => name !== 'db')).toEqual([]);
    await cluster.leader.put('a', '2');
    expect(await follower.get('a')).toBe('2');
  });

  it('believe only each other about having been removed', async () => {
    const cluster = await TestCluster.started(3);
    const [one, other] = cluster.followers;
    if (!one || !other) throw new Error('no followers');
    cluster.network.tellRemoved(one.id, 0xbadn);
    cluster.network.tellRemoved(one.id, one.id);
    expect(one.end).toBeUndefined();
    cluster.network.tellRemoved(one.id, other.id);
    expect(one.end).toEqual({ kind: 'removed' });
  });

  it('are not disturbed by senders that are not members while there is a leader', async () => {
    const cluster = await TestCluster.started(3);
    const { leader } = cluster;
    const { term } = leader.member;
    const from = 0xbadn;
    const types = [MessageType.MsgHeartbeat, MessageType.MsgAppResp, MessageType.MsgVote];
    for (const { id: to } of [leader, ...cluster.followers]) {
      for (const type of types) cluster.network.deliver(from, RaftMessage.create({ type, from, to, term: term + 1 }));
    }
    await cluster.clock.advance(10_000);
    expect(cluster.leader.id).toBe(leader.id);
    expect(leader.member.term).toBe(term);
  });

  it('stop if they lead and a follower acknowledges entries that they do not have', async () => {
    const cluster = await TestCluster.started(3);
    const { leader } = cluster;
    const { term, committedIndex } = leader.member.status();
    const from = cluster.followers[0]?.id ?? 0n;
    const response = { type: MessageType.MsgAppResp, from, to: leader.id, term, index: committedIndex + 100 };
    cluster.network.deliver(from, RaftMessage.create(response));
    await cluster.clock.advance(100);
    expect(leader.end).toMatchObject({ error: { message: expect.stringContaining('lacks committed entries') } });
  });

  it('are not led to a term that no other can follow', async () => {
    const cluster = await TestCluster.started(3);
    const [follower, pretended] = cluster.followers;
    if (!follower || !pretended) throw new Error('no followers');
    const { term: before } = cluster.leader.member;
    const send = async (term: number) => {
      const from = pretended.id;
      cluster.network.deliver(
        from,
        RaftMessage.create({ type: MessageType.MsgHeartbeat, from, to: follower.id, term }),
      );
      await cluster.clock.advance(10_000);
    };
    await send(Number.MAX_SAFE_INTEGER);
    expect(cluster.leader.member.term).toBe(before);
    await send(2 ** 52);
    await send(2 ** 53 - 2);
    expect(cluster.leader.member.term).toBeGreaterThan(2 ** 52);
    expect(cluster.leader.member.term).toBeLessThan(2 ** 52 + 100);
    await cluster.leader.put('a', '1');
    expect(await follower.get('a')).toBe('1');
  });

  it('accept a database only from members while there is a leader', async () => {
    const cluster = await TestCluster.started(3);
    const { follower } = cluster;
    const { term } = cluster.leader.member;
    const confState = ConfState.create({ voters: [1n, 2n, 3n] });
    const snapshot = RaftSnapshot.create({ metadata: { index: 1000, term, confState } });
    const message = { ...RaftMessage.create({ type: MessageType.MsgSnap, to: follower.id, term, snapshot }) };
    const taken: bigint[] = [];
    for (const from of [0xbadn, cluster.leader.id]) {
      const chunks = async function* () {
        taken.push(from);
        yield new Uint8Array(1000);
        throw new Error('broken off');
      };
      const body = { sizeBytes: 1000, chunks: chunks(), close: () => {} };
      await cluster.finish(Promise.allSettled([cluster.network.deliverSnapshot(from, { ...message, from }, body)]));
    }
    expect(taken).toEqual([cluster.leader.id]);
  });

  it('add neither a voter nor a learner while a member is down', async () => {
    const cluster = await TestCluster.started(3);
    const away = cluster.follower;
    cluster.network.isolate(away.id);
    for (const isLearner of [false, true]) {
      const added = cluster.leader.member.membershipRequests.add({ ...memberOf(4n), isLearner });
      await expect(cluster.finish(added)).rejects.toThrow('unhealthy cluster');
    }
  });

  it('let a learner follow, and promote it once it has caught up', async () => {
    const cluster = await TestCluster.started(3);
    await cluster.leader.put('a', '1');
    const learner = { ...memberOf(4n), isLearner: true };
    await cluster.finish(cluster.leader.member.membershipRequests.add(learner));
    const refused = cluster.leader.member.membershipRequests.promote(4n);
    await expect(cluster.finish(refused)).rejects.toThrow('in sync with leader');
    const joining = cluster.addJoining(4n);
    await joining.start();
    await cluster.clock.runUntil(() => joining.member.state.store.revision === 2, 10_000);
    await cluster.clock.advance(1000);
    const [follower] = cluster.followers;
    await cluster.finish((follower ?? joining).member.membershipRequests.promote(4n));
    await cluster.clock.advance(1000);
    expect(cluster.leader.member.state.membership.get(4n)?.isLearner).toBe(false);
  });

  it('lower their version on request, and raise it again when that is called off', async () => {
    const cluster = await TestCluster.started(3);
    const versions = () => cluster.members.map(({ member }) => member.state.clusterStore.clusterVersion);
    const storageVersions = () => cluster.members.map(({ member }) => member.state.clusterStore.storageVersion);
    expect(storageVersions()).toEqual(['3.7.0', '3.7.0', '3.7.0']);
    await cluster.finish(cluster.leader.member.version.setDowngrade(true, '3.6.0'));
    await cluster.clock.advance(5000);
    expect(versions()).toEqual(['3.6.0', '3.6.0', '3.6.0']);
    expect(storageVersions()).toEqual(['3.6.0', '3.6.0', '3.6.0']);
    await cluster.finish(cluster.leader.member.version.setDowngrade(false, ''));
    await cluster.clock.advance(5000);
    expect(versions()).toEqual(['3.7.0', '3.7.0', '3.7.0']);
    expect(storageVersions()).toEqual(['3.7.0', '3.7.0', '3.7.0']);
  });

  it('stop with advice if the cluster moves to an unsupported version, and do not start again', async () => {
    const cluster = await TestCluster.started(1);
    const only = cluster.leader;
    const request = ClusterVersionSetRequest.create({ ver: '3.8.0' });
    void only.member.propose('clusterVersionSet', request, ClusterVersionSetRequest.encode(request)).catch(() => {});
    await cluster.clock.runUntil(() => only.end !== undefined, 1000);
    const wayOut =
      /lower than determined cluster version: the cluster is at 3\.8\.0.*newer release.*downgrade enable 3\.7/;
    expect(only.end).toMatchObject({ kind: 'failed', error: { message: expect.stringMatching(wayOut) } });
    await only.stop();
    only.end = undefined;
    await only.start();
    await cluster.clock.runUntil(() => only.end !== undefined, 10_000);
    expect(only.end).toMatchObject({ kind: 'failed', error: { message: expect.stringMatching(wayOut) } });
  });

  it('expire leases only on the leader, once and for all members', async () => {
    const cluster = await TestCluster.started(3);
    await cluster.leader.grant(77n, 3);
    await cluster.leader.put('leased', 'x', 77n);
    await cluster.clock.advance(2500);
    expect(cluster.leader.peek('leased')).toBe('x');
    await cluster.clock.advance(3000);
    for (const member of cluster.members) expect(member.peek('leased')).toBeUndefined();
  });
});
