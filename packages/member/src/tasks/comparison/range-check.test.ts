import { silentLogger } from '@quorate/ports';
import { AlarmType, CompactionRequest, KeyValue, type RangeRequest, RangeResponse } from '@quorate/protocol';
import { mainOf, revisionKey } from '@quorate/protocol/conventions';
import { readFile } from '@quorate/snapshot/files';
import { expect, it, vi } from 'vitest';
import { SnapshotExchange } from '../../replica/snapshots/snapshot-exchange.ts';
import { checkDatabase } from '../../state/member-state.ts';
import { damageColdValue, RepairingCluster } from '../../testdata/repairing-cluster.ts';
import { memberOf, type TestMember } from '../../testdata/test-cluster.ts';
import { Comparison } from './comparison.ts';
import { CorruptionChecks } from './corruption-checks.ts';

type Three = [TestMember, TestMember, TestMember];

/** Starts the comparison that a member without flags runs. */
function compare(cluster: RepairingCluster, { member }: TestMember): CorruptionChecks {
  const running = (id: bigint) => cluster.running.find((other) => other.id === id && !cluster.isCutOff(id));
  const at = ([url]: readonly string[]) =>
    (cluster.running.find(({ id }) => memberOf(id).peerUrls[0] === url) as TestMember).member;
  const viewOf = async (urls: readonly string[]) => ({ members: [], digests: at(urls).agreement.digests });
  const checks = new CorruptionChecks(member, {
    clock: cluster.clock,
    logger: silentLogger,
    hashOf: async (urls, revision) => at(urls).hashForPeer(revision),
    responds: async ([url]) => cluster.running.some(({ id }) => memberOf(id).peerUrls[0] === url),
    states: { logger: silentLogger, isReachable: (id) => !!running(id), viewOf, catchUp: async () => {} },
    ranges: {
      canRespond: (id) => running(id) !== undefined,
      hashOf: async (urls, question) => at(urls).agreement.respond(question),
    },
  });
  checks.start();
  return checks;
}

async function started(overrides = {}): Promise<RepairingCluster> {
  const cluster = new RepairingCluster(3, overrides);
  cluster.repair = { keepsOutvoted: true };
  await cluster.start();
  for (let at = 0; at < 5; at++) await cluster.leader.put(`k${at}`, 'value');
  await cluster.clock.advance(500);
  return cluster;
}

/** Changes the last byte of a record, the latest by default, without the member noticing. */
function changeRecord({ member }: TestMember, revision = member.state.store.revision): void {
  const { backend } = member.state;
  const value = backend.bucket('key').get(revisionKey(revision, 0)) as Uint8Array;
  backend.put('key', revisionKey(revision, 0), value.with(-1, (value.at(-1) as number) ^ 1));
}

function compact(cluster: RepairingCluster, revision: number): Promise<unknown> {
  const request = CompactionRequest.create({ revision });
  return cluster.finish(cluster.leader.member.propose('compaction', request, CompactionRequest.encode(request)));
}

async function replace(cluster: RepairingCluster, lost: TestMember): Promise<unknown> {
  if (cluster.running.includes(lost)) await lost.stop();
  await cluster.clock.advance(11_000);
  return cluster.finish(cluster.leader.member.replacements.replace(memberOf(lost.id)));
}

const outvotedOf = (cluster: RepairingCluster) => cluster.running.filter(({ member }) => member.state.damage.found);
const agreedOf = (cluster: RepairingCluster) => cluster.running.map(({ member }) => member.agreement.revision);

it('members agree while they write, lag, compact and catch up by snapshot, but not on what one has missed', async () => {
  const cluster = await started({ snapshotEntries: 5, catchUpEntries: 2 });
  const late = cluster.followers[0] as TestMember;
  for (const member of cluster.members) compare(cluster, member);
  let revision = 0;
  for (let at = 0; at < 60; at++) {
    revision = await cluster.leader.put(`k${at % 3}`, 'x'.repeat(3000));
    if (at === 10) cluster.network.isolate(late.id);
    if (at === 50) expect(Math.max(...agreedOf(cluster))).toBeLessThanOrEqual(late.member.state.store.revision);
    if (at === 50) cluster.network.heal();
    if (at % 4 === 3) await compact(cluster, revision);
    await cluster.clock.advance(400);
    expect(cluster.running.flatMap(({ member }) => member.agreement.differingIds)).toEqual([]);
  }
  await cluster.clock.advance(11_000);
  expect(agreedOf(cluster)).toEqual([revision, revision, revision]);
  expect(late.member.databaseNotes.copy).toBeUndefined();
});

it('a member that has failed gives no hash that lacks its last writes', async () => {
  const cluster = await started();
  const [failed, other] = [cluster.leader.member, (cluster.followers[0] as TestMember).member];
  const revision = await cluster.leader.put('uncommitted', 'value');
  failed.state.halt();
  await cluster.clock.advance(500);
  const range = await cluster.finish(other.state.store.hashRange({ from: 0, to: revision, floor: 0 }));
  const question = { ...range, index: other.state.consistentIndex.index, revision };
  await expect(cluster.finish(failed.agreement.respond(question))).rejects.toThrow('its member has failed');
  await expect(cluster.finish(failed.hashForPeer(revision))).rejects.toThrow('its member has failed');
  await expect(cluster.finish(failed.state.copy())).rejects.toThrow('etcdserver: server stopped');
});

it('a leader whose new write differs steps down and gives its database to nobody, without alarm or repair', async () => {
  const cluster = await started();
  const [odd, other] = [cluster.leader, cluster.followers[0] as TestMember];
  for (const member of cluster.members) compare(cluster, member);
  await cluster.clock.advance(6000);
  await odd.put('k', 'value');
  changeRecord(odd);
  await cluster.clock.advance(20_000);
  expect(outvotedOf(cluster)).toEqual([odd]);
  expect(agreedOf(cluster).every((revision) => revision < 7)).toBe(true);
  expect(other.member.agreement.differingIds).toEqual([odd.id]);
  expect(odd.end).toBeUndefined();
  await expect(odd.member.databaseFor({ memberId: other.id, indexMin: 0 })).rejects.toThrow('its keys differ');
  expect(cluster.leader).not.toBe(odd);
  expect(cluster.leader.member.state.alarms.list(AlarmType.None)).toEqual([]);
  await cluster.leader.put('k', 'taken');
  await replace(cluster, odd);
});

it('a difference in old data is found later, and after a repair all agree again', async () => {
  const cluster = await RepairingCluster.started(3);
  const odd = cluster.followers[0] as TestMember;
  const checks = cluster.members.map((member) => compare(cluster, member));
  const { revision } = odd.member.state.store;
  await compact(cluster, revision);
  await cluster.clock.advance(6000);
  expect(agreedOf(cluster)).toEqual([revision, revision, revision]);
  changeRecord(odd, 3);
  await cluster.restartDamaged(odd);
  checks[cluster.members.indexOf(odd)]?.stop();
  compare(cluster, odd);
  await cluster.clock.advance(11_000);
  expect(agreedOf(cluster)).toEqual([revision, revision, revision]);
  expect(cluster.leader.member.agreement.differingIds).toEqual([]);
});

it.each(['nothing more is written', 'the others compact at it'])(
  'a member that lacks the last write is outvoted, although %s',
  async (then) => {
    const cluster = await started();
    const odd = cluster.followers[0] as TestMember;
    const { backend } = odd.member.state;
    const cursor = backend.bucket('key').cursor();
    cursor.last();
    expect(mainOf(cursor.key)).toBe(6);
    backend.delete('key', cursor.key.slice());
    await odd.stop();
    await odd.start();
    if (then === 'the others compact at it') await compact(cluster, 6);
    for (const member of cluster.members) compare(cluster, member);
    await cluster.clock.advance(11_000);
    expect(outvotedOf(cluster)).toEqual([odd]);
  },
);

it('two members that differ wait for the third', async () => {
  const cluster = await started();
  const [odd, third] = cluster.followers as [TestMember, TestMember];
  await third.stop();
  changeRecord(odd);
  for (const member of cluster.running) compare(cluster, member);
  await cluster.clock.advance(11_000);
  expect(outvotedOf(cluster)).toEqual([]);
  expect(cluster.leader.member.agreement.differingIds).toEqual([odd.id]);
  for (const { member } of cluster.running) expect(() => member.agreement.requireUndisputed()).toThrow('no majority');
  await third.start();
  await cluster.clock.advance(11_000);
  expect(outvotedOf(cluster)).toEqual([odd]);
  expect(cluster.running.filter(({ member }) => member.databaseNotes.notes.disputed)).toEqual([]);
});

it('a member with inconsistent records is outvoted like any other', async () => {
  const cluster = await started();
  const odd = cluster.follower;
  changeRecord(odd);
  for (const member of cluster.members) cluster.silent.add(member.id);
  odd.member.state.damage.report({ kind: 'content', problem: 'a record is missing' });
  compare(cluster, odd);
  await cluster.clock.advance(6000);
  expect(odd.member.state.damage.isOutvoted).toBe(true);
});

it('a dispute ends at once when the other member is removed', async () => {
  const cluster = await started();
  const { leader, follower: odd } = cluster;
  await cluster.finish(leader.member.databaseNotes.note({ disputed: { [odd.id.toString(16)]: [{ from: 1, to: 2 }] } }));
  expect(leader.member.agreement.dispute).toBeDefined();
  await cluster.clock.advance(6000);
  await cluster.finish(leader.member.membershipRequests.remove(odd.id));
  expect(leader.member.agreement.dispute).toBeUndefined();
});

it('a wrong member and its copy neither outvote the right one nor keep it from starting, nor replace it', async () => {
  const cluster = await RepairingCluster.started(3);
  const [copy, odd, right] = cluster.members as Three;
  changeRecord(odd);
  cluster.silent.add(right.id);
  damageColdValue(copy);
  await cluster.restartDamaged(copy);
  await cluster.clock.advance(3000);
  for (const member of [copy, odd]) compare(cluster, member);
  await cluster.finish(compare(cluster, right).compareWithPeers());
  await cluster.clock.advance(16_000);
  expect(outvotedOf(cluster)).toEqual([]);
  expect(copy.member.databaseNotes.copy).toBeDefined();
  expect(right.member.agreement.differingIds).toEqual([copy.id, odd.id]);
  await expect(replace(cluster, right)).rejects.toThrow('had other keys, and no quorum says who is right');
  for (const member of [copy, odd]) {
    await member.stop();
    await member.start();
    compare(cluster, member);
    expect(member.member.agreement.differingIds).toEqual([right.id]);
  }
  await expect(replace(cluster, right)).rejects.toThrow('had other keys, and no quorum says who is right');
  await cluster.finish(copy.member.databaseNotes.note({ disputed: undefined }));
  await expect(cluster.finish(copy.member.replacements.replace(memberOf(right.id)))).rejects.toThrow('had other keys');
  vi.spyOn(odd.member.agreement, 'digests', 'get').mockImplementation(() => expect.unreachable());
  await expect(cluster.finish(copy.member.replacements.replace(memberOf(right.id)))).rejects.toThrow('has not said');
  await cluster.finish(copy.member.databaseNotes.noteCopy());
  await expect(cluster.finish(copy.member.replacements.replace(memberOf(right.id)))).rejects.toThrow('has not said');
});

it('a member that has compared nothing refuses a replacement because of a dispute that another has noted', async () => {
  const cluster = await started();
  const [witness, lost] = cluster.followers as [TestMember, TestMember];
  const disputed = { [lost.id.toString(16)]: [{ from: 1, to: 2 }] };
  await cluster.finish(witness.member.databaseNotes.note({ disputed }));
  await expect(replace(cluster, lost)).rejects.toThrow('had other keys, and no quorum says who is right');
  await cluster.finish(witness.member.databaseNotes.note({ disputed: undefined }));
  await expect(replace(cluster, lost)).resolves.toMatchObject({ isLearner: true });
});

it('a member may be right once it agrees where it was outvoted, and a note of that is repeated if it fails', async () => {
  const cluster = await started();
  const [odd, third] = cluster.followers as [TestMember, TestMember];
  const { databaseNotes } = cluster.leader.member;
  vi.spyOn(databaseNotes, 'note').mockRejectedValueOnce(new Error('no space'));
  compare(cluster, cluster.leader);
  const counts: unknown[] = [];
  // The second change of a record undoes the first. Hashes are reused for 20 seconds.
  for (const revision of [7, 8, 7, 8]) {
    await cluster.leader.put('k', 'value');
    await cluster.clock.advance(500);
    changeRecord(odd, revision);
    await cluster.clock.advance(30_000);
    if (counts.length === 0) await third.stop();
    counts.push(databaseNotes.notes.disputed?.[odd.id.toString(16)]?.length);
  }
  expect(counts).toEqual([undefined, undefined, 1, undefined]);
});

it('a second member that differs is noticed while the first one is silent', async () => {
  const cluster = await started();
  const [{ leader }, first, second] = [cluster, ...cluster.followers];
  compare(cluster, leader);
  for (const odd of [first, second] as TestMember[]) {
    await leader.put('k', 'value');
    await cluster.clock.advance(500);
    changeRecord(odd);
    await cluster.clock.advance(6000);
    await odd.stop();
  }
  expect(leader.member.agreement.differingIds).toEqual([first?.id, second?.id]);
});

it('a start compares running sums, and has the databases read only if they differ', async () => {
  const cluster = await started();
  const late = cluster.followers[0] as TestMember;
  const hashKv = vi.spyOn(cluster.leader.member, 'hashForPeer');
  await compact(cluster, 4);
  await cluster.clock.advance(500);
  await late.stop();
  await late.start();
  await cluster.finish(compare(cluster, late).compareWithPeers());
  expect(hashKv).not.toHaveBeenCalled();
  // The sums say nothing about a file that a defragmentation has written since.
  await cluster.finish(compare(cluster, late).compareWithPeers(true));
  expect(hashKv).toHaveBeenCalledOnce();
  hashKv.mockClear();
  changeRecord(late, 3);
  await late.stop();
  await late.start();
  await expect(cluster.finish(compare(cluster, late).compareWithPeers())).rejects.toThrow('found data inconsistency');
  expect(hashKv).toHaveBeenCalled();
});

it.each([1, 2])('a start has no database read because %i of the others are down', async (down) => {
  const cluster = await started();
  const [late, ...others] = cluster.members as Three;
  for (const member of [late, ...others.slice(0, down)]) await member.stop();
  await late.start();
  const hashKv = vi.spyOn(late.member.state.store, 'hashKv');
  await cluster.finish(compare(cluster, late).compareWithPeers());
  expect(hashKv).not.toHaveBeenCalled();
});

it('a start has the databases read if a running member gives no sum', async () => {
  const cluster = await started();
  const [late, other] = cluster.members as Three;
  vi.spyOn(other.member.agreement, 'respond').mockRejectedValue(new Error('404 page not found'));
  const hashKv = vi.spyOn(other.member, 'hashForPeer');
  await late.stop();
  await late.start();
  await cluster.finish(compare(cluster, late).compareWithPeers());
  expect(hashKv).toHaveBeenCalledOnce();
});

const keptOf = ({ disk }: TestMember) => disk.paths().filter((path) => path.includes('db.damaged'));

async function fallBehind(cluster: RepairingCluster, late: TestMember): Promise<void> {
  await late.stop();
  await cluster.clock.advance(3000);
  for (let at = 0; at < 20; at++) await cluster.leader.put('filler', 'value');
  await cluster.clock.advance(1000);
}

it.each(['runs', 'crashes'])('a snapshot does not destroy the last right database, whose member %s', async (how) => {
  const cluster = await started({ snapshotEntries: 5, catchUpEntries: 2 });
  const [odd, copy, right] = [cluster.leader, ...cluster.followers] as Three;
  await odd.put('k', 'the right value');
  await cluster.clock.advance(500);
  changeRecord(odd);
  await fallBehind(cluster, copy);
  await copy.start();
  await cluster.clock.advance(3000);
  expect(keptOf(copy)).toEqual([]);
  const checks = compare(cluster, right);
  await cluster.clock.advance(6000);
  checks.stop();
  expect(right.member.databaseNotes.notes.disputed).toBeDefined();
  await fallBehind(cluster, right);
  using install = vi.spyOn(SnapshotExchange.prototype, 'install');
  if (how === 'crashes') install.mockImplementationOnce(() => new Promise(() => {}));
  await right.start();
  await cluster.clock.advance(3000);
  expect(install).toHaveBeenCalledOnce();
  if (how === 'crashes') {
    right.crash();
    await right.start();
  }
  // The dispute is still noted, but one more snapshot keeps no second file.
  await fallBehind(cluster, right);
  await right.start();
  await cluster.clock.advance(3000);
  expect(install).toHaveBeenCalledTimes(2);
  expect(right.peek('k')).toBe('the right valud');
  expect(keptOf(right)).toEqual(['/data/member/snap/db.damaged']);
  const kept = await cluster.finish(readFile(right.disk, '/data/member/snap/db.damaged'));
  expect(Buffer.from(kept).includes('the right value')).toBe(true);
  await cluster.finish(checkDatabase(right.disk, '/data/member/snap/db.damaged'));
});

it.each([
  ['an earlier version', 7, false],
  ['a current key', 8, true],
])('beside etcd, two members that differ in %s come to the same verdict', async (_, revision, isDecided) => {
  const cluster = await started();
  const [odd, right, etcd] = cluster.members as Three;
  for (const value of ['earlier', 'current']) await cluster.leader.put('k', value);
  await cluster.clock.advance(500);
  changeRecord(odd, revision);
  await odd.stop();
  await odd.start();
  const at = ([url]: readonly string[]) =>
    (cluster.members.find(({ id }) => memberOf(id).peerUrls[0] === url) as TestMember).member;
  const options = {
    clock: cluster.clock,
    logger: silentLogger,
    responds: async () => true,
    hashOf: (urls: readonly string[], asked: number) => at(urls).hashForPeer(asked),
    etcd: {
      runsEtcd: async (urls: readonly string[]) => at(urls).id === etcd.id,
      openKeys: async (urls: readonly string[]) => ({
        async read(request: RangeRequest) {
          const { kvs, more } = await at(urls).state.store.rangeSliced(request);
          return RangeResponse.create({ kvs: kvs.map((kv) => KeyValue.decode(kv)), more });
        },
        close() {},
      }),
    },
  };
  for (const { member } of [right, odd]) {
    const { suspectIds } = await cluster.finish(new Comparison(member, options).ofAllKeys({}));
    expect(suspectIds).toEqual([isDecided ? odd.id : 0n]);
  }
});
