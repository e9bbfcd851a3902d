import { pause, silentLogger } from '@quorate/ports';
import { AlarmAction, AlarmRequest, AlarmType, CompactionRequest, DeleteRangeRequest } from '@quorate/protocol';
import { describe, expect, it, vi } from 'vitest';
import { comparisonOptions } from '../../testdata/comparison-options.ts';
import { changeRecord } from '../../testdata/repairing-cluster.ts';
import { memberOf, TestCluster, type TestMember } from '../../testdata/test-cluster.ts';
import type { ComparisonOptions } from './comparison.ts';
import { CorruptionChecks } from './corruption-checks.ts';

interface Intervals {
  readonly periodicMs?: number;
  readonly compactionMs?: number;
  /** How long other members need for a hash. */
  readonly hashMs?: number;
  /** A member that accepts connections and never responds. */
  readonly frozenId?: bigint;
  /** Collects the messages that are logged. */
  readonly log?: string[];
}

/** A cluster of three members with five keys. `odd` is a follower. */
async function startedCluster(intervals: Intervals): Promise<{ cluster: TestCluster; odd: TestMember }> {
  const cluster = await TestCluster.started(3);
  for (const member of cluster.members) checksOf(cluster, member, intervals).start();
  for (let at = 0; at < 5; at++) await cluster.leader.put(`k${at}`, 'value');
  await cluster.clock.advance(500);
  return { cluster, odd: cluster.followers[0] as TestMember };
}

function checksOf(cluster: TestCluster, { member, id }: TestMember, intervals: Intervals): CorruptionChecks {
  const { log, frozenId } = intervals;
  const isFrozen = (url?: string) => frozenId !== undefined && memberOf(frozenId).peerUrls[0] === url;
  const note = (message: string) => void log?.push(message);
  return new CorruptionChecks(member, {
    ...comparisonOptions(cluster),
    logger: { ...silentLogger, info: note, warn: note, error: note },
    responds: async ([url]) => !isFrozen(url),
    hashOf: async ([url], revision, timeoutMs = 7000) => {
      const hashMs = isFrozen(url) ? Number.POSITIVE_INFINITY : (intervals.hashMs ?? 0);
      if (hashMs > 0) await pause(cluster.clock, Math.min(hashMs, timeoutMs));
      if (hashMs > timeoutMs) throw new Error('timeout');
      const asked = cluster.running.find((other) => memberOf(other.id).peerUrls[0] === url);
      if (!asked || cluster.isCutOff(id) || cluster.isCutOff(asked.id)) throw new Error(`${url} does not answer`);
      return asked.member.state.store.hashKv(revision);
    },
    ...intervals,
  });
}

const alarmsOf = ({ member }: TestMember) => member.state.alarms.list(AlarmType.None);

async function compact(cluster: TestCluster, revision: number): Promise<void> {
  const request = CompactionRequest.create({ revision });
  const done = cluster.leader.member.propose('compaction', request, CompactionRequest.encode(request));
  await cluster.finish(done.then((compaction) => compaction.done));
}

async function disarm(cluster: TestCluster, memberId: bigint): Promise<void> {
  const request = AlarmRequest.create({ action: AlarmAction.Deactivate, memberId, alarm: AlarmType.Corrupt });
  await cluster.finish(cluster.leader.member.propose('alarm', request, AlarmRequest.encode(request)));
}

const checkAsLeader = (cluster: TestCluster, hashOf: ComparisonOptions['hashOf']) =>
  new CorruptionChecks(cluster.leader.member, { ...comparisonOptions(cluster), hashOf, periodicMs: 1000 }).start();

function warningChecks(cluster: TestCluster, { member }: TestMember, hashOf: ComparisonOptions['hashOf']) {
  const log: string[] = [];
  const logger = { ...silentLogger, warn: (message: string) => log.push(message) };
  return { checks: new CorruptionChecks(member, { ...comparisonOptions(cluster), logger, hashOf }), log };
}

describe('a majority', () => {
  it('confirms the keys of a member and outvotes one that differs, also at the revision of a compaction', async () => {
    const { cluster, odd } = await startedCluster({});
    const confirm = (asking: TestMember) =>
      cluster.finish(checksOf(cluster, asking, {}).confirmKeys(asking.member.state.store.revision));
    expect(await confirm(odd)).toBe(true);
    changeRecord(odd);
    expect([await confirm(cluster.leader), await confirm(odd)]).toEqual([true, false]);
    await compact(cluster, odd.member.state.store.revision);
    await cluster.clock.advance(500);
    expect([await confirm(cluster.leader), await confirm(odd)]).toEqual([true, false]);
  });

  it('needs no third member if two agree, and is not found if they differ', async () => {
    const { cluster, odd } = await startedCluster({});
    cluster.network.isolate((cluster.followers[1] as TestMember).id);
    const confirm = () => cluster.finish(checksOf(cluster, cluster.leader, {}).confirmKeys(6));
    expect(await confirm()).toBe(true);
    changeRecord(odd);
    await expect(confirm()).rejects.toThrow(/no majority confirms the hash \d+ of revision 6 .*does not answer/);
  });

  it('is given up within seconds if it needs a member that is frozen', async () => {
    const { cluster, odd } = await startedCluster({});
    changeRecord(odd);
    const checks = checksOf(cluster, cluster.leader, { frozenId: (cluster.followers[1] as TestMember).id });
    const onFailure = vi.fn();
    checks.confirmKeys(6).catch(onFailure);
    await cluster.clock.advance(20_000);
    expect(String(onFailure.mock.calls[0])).toContain('it does not respond');
  });

  it('does not confirm a database with the keys of the one that has replaced it', async () => {
    const cluster = await TestCluster.started(3, { snapshotEntries: 5, catchUpEntries: 1 });
    const odd = cluster.followers[0] as TestMember;
    await cluster.leader.put('k', 'value');
    await cluster.clock.advance(500);
    changeRecord(odd);
    cluster.network.isolate(odd.id);
    for (let at = 0; at < 20; at++) await cluster.leader.put('other', `${at}`);
    const confirming = checksOf(cluster, odd, {}).confirmKeys(2);
    confirming.catch(() => {});
    await cluster.clock.advance(2000);
    cluster.network.heal();
    await expect(cluster.finish(confirming)).rejects.toThrow('the database was replaced');
  });
});

describe('the periodic comparison', () => {
  it('raises no alarm while members write, lag, and are compacted', async () => {
    const { cluster, odd } = await startedCluster({ periodicMs: 700, compactionMs: 500 });
    for (let at = 0; at < 30; at++) {
      await cluster.leader.put('k', `${at}`);
      if (at === 5) cluster.network.isolate(odd.id);
      if (at === 15) cluster.network.heal();
      if (at % 7 === 6) await compact(cluster, at);
      await cluster.clock.advance(300);
    }
    expect(alarmsOf(cluster.leader)).toEqual([]);
  });

  it('finds the member whose data differs, and writes stop until the alarm is disarmed', async () => {
    const { cluster, odd } = await startedCluster({ periodicMs: 60_000 });
    changeRecord(odd);
    expect(alarmsOf(odd)).toEqual([]);
    await cluster.clock.runUntil(() => alarmsOf(odd).length > 0, 70_000);
    await cluster.clock.advance(100);
    for (const member of cluster.members) {
      expect(alarmsOf(member)).toMatchObject([{ memberId: odd.id, alarm: AlarmType.Corrupt }]);
    }
    await expect(cluster.leader.put('k', 'refused')).rejects.toThrow('etcdserver: corrupt cluster');
    expect(await cluster.leader.get('k4')).toBe('value');
    await disarm(cluster, odd.id);
    await cluster.leader.put('k', 'taken');
  });

  it('makes the leader suspect itself if its hash of a revision changes, also if the others are down', async () => {
    const { cluster } = await startedCluster({});
    const { leader } = cluster;
    const hashOf = async () => {
      await pause(cluster.clock, 100);
      if (isChanging) changeRecord(leader);
      isChanging = false;
      throw new Error('no response');
    };
    let isChanging = false;
    checkAsLeader(cluster, hashOf);
    await cluster.clock.advance(1500);
    expect(alarmsOf(leader)).toEqual([]);
    isChanging = true;
    await cluster.clock.advance(1500);
    expect(alarmsOf(leader)).toMatchObject([{ memberId: leader.id, alarm: AlarmType.Corrupt }]);
  });

  it.each(['revision', 'compactRevision'])('suspects a member whose %s is ahead of the leader', async (field) => {
    const { cluster, odd } = await startedCluster({});
    const { leader } = cluster;
    const hashOf = async ([url]: readonly string[], revision: number) => ({
      ...(await leader.member.state.store.hashKv(revision)),
      ...(memberOf(odd.id).peerUrls[0] === url && { [field]: revision + 1 }),
    });
    checkAsLeader(cluster, hashOf);
    await cluster.clock.advance(3000);
    expect(alarmsOf(leader)).toMatchObject([{ memberId: odd.id, alarm: AlarmType.Corrupt }]);
  });

  it('does not run unless configured', async () => {
    const { cluster, odd } = await startedCluster({});
    changeRecord(odd);
    await compact(cluster, 3);
    await cluster.clock.advance(300_000);
    expect(alarmsOf(cluster.leader)).toEqual([]);
  });
});

describe('the comparison of compaction hashes', () => {
  it('finds the member whose compaction hash differs, even if it is the leader', async () => {
    for (const who of ['follower', 'leader'] as const) {
      const { cluster, odd } = await startedCluster({ compactionMs: 10_000 });
      const accused = who === 'leader' ? cluster.leader : odd;
      changeRecord(accused);
      await compact(cluster, cluster.leader.member.state.store.revision);
      await cluster.clock.runUntil(() => alarmsOf(cluster.leader).length > 0, 60_000);
      expect(alarmsOf(cluster.leader)).toMatchObject([{ memberId: accused.id, alarm: AlarmType.Corrupt }]);
    }
  });
});

describe('the comparison at start', () => {
  it('passes for equal members and a single one, and rejects a member with different data', async () => {
    const { cluster, odd } = await startedCluster({});
    await cluster.finish(checksOf(cluster, odd, {}).compareWithPeers());
    changeRecord(odd);
    await expect(cluster.finish(checksOf(cluster, odd, {}).compareWithPeers())).rejects.toThrow(
      /^[0-9a-f]+ found data inconsistency with peers: at revision 6 the keys of [0-9a-f]+ and [0-9a-f]+ have a different hash/,
    );
    for (const other of cluster.members) if (other !== odd) await other.stop();
    await cluster.finish(checksOf(cluster, odd, {}).compareWithPeers());
  });

  const passed = 'initial corruption checking passed; no corruption';
  const comparedNothing = 'initial corruption check compared nothing; it continues in the background';

  /** Runs the check at start against members whose hashes come too late for it. */
  async function startSlowly(cluster: TestCluster, member: TestMember): Promise<string[]> {
    const log: string[] = [];
    const checks = checksOf(cluster, member, { hashMs: 20_000, log });
    await cluster.finish(checks.compareWithPeers());
    expect(log).toContain(comparedNothing);
    expect(log).not.toContain(passed);
    checks.start();
    return log;
  }

  it('says that it compared nothing, and passes later, once, although the members write and compact', async () => {
    const { cluster, odd } = await startedCluster({});
    const log = await startSlowly(cluster, odd);
    await compact(cluster, await cluster.leader.put('k', 'later'));
    await cluster.clock.advance(120_000);
    expect(log.filter((message) => message === passed)).toHaveLength(1);
    expect(alarmsOf(cluster.leader)).toEqual([]);
  });

  it.each(['itself', 'another'])('raises the alarm later for the member that differs: %s', async (who) => {
    const { cluster, odd } = await startedCluster({});
    changeRecord(odd);
    const log = await startSlowly(cluster, who === 'itself' ? odd : cluster.leader);
    await cluster.clock.advance(60_000);
    expect(alarmsOf(cluster.leader)).toMatchObject([{ memberId: odd.id, alarm: AlarmType.Corrupt }]);
    expect(log).not.toContain(passed);
  });

  it('raises no alarm if all keys are deleted and the others are compacted while it asks them', async () => {
    const { cluster, odd } = await startedCluster({});
    await compact(cluster, 4);
    const request = DeleteRangeRequest.create({ key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) });
    await cluster.finish(cluster.leader.member.propose('deleteRange', request, DeleteRangeRequest.encode(request)));
    await cluster.clock.advance(500);
    const log: string[] = [];
    let compacted: Promise<unknown> | undefined;
    const checks = new CorruptionChecks(odd.member, {
      ...comparisonOptions(cluster),
      logger: { ...silentLogger, info: (message) => log.push(message) },
      hashOf: async (_urls, revision, timeoutMs) => {
        if (timeoutMs === undefined) throw new Error('timeout');
        const compaction = CompactionRequest.create({ revision: 7 });
        const { member } = cluster.leader;
        compacted ??= member
          .propose('compaction', compaction, CompactionRequest.encode(compaction))
          .then(({ done }) => done);
        await compacted;
        return member.state.store.hashKv(revision);
      },
    });
    await cluster.finish(checks.compareWithPeers());
    checks.start();
    await cluster.clock.advance(20_000);
    expect(alarmsOf(cluster.leader)).toEqual([]);
    expect(log).toContain(passed);
  });

  it('does not count members that are compacted at another revision', async () => {
    const { cluster, odd } = await startedCluster({});
    cluster.network.isolate(odd.id);
    await compact(cluster, 3);
    const { checks, log } = warningChecks(cluster, odd, (_urls, revision) =>
      cluster.leader.member.state.store.hashKv(revision),
    );
    await cluster.finish(checks.compareWithPeers());
    expect(log).toContain(comparedNothing);
  });

  it('finds a difference in a cluster that is compacted at its last revision', async () => {
    const { cluster, odd } = await startedCluster({});
    await compact(cluster, 6);
    await cluster.clock.advance(500);
    changeRecord(odd);
    await expect(cluster.finish(checksOf(cluster, odd, {}).compareWithPeers())).rejects.toThrow('data inconsistency');
  });

  it('says so when it gives up', async () => {
    const { cluster, odd } = await startedCluster({});
    const { checks, log } = warningChecks(cluster, odd, () => Promise.reject(new Error('refused')));
    await cluster.finish(checks.compareWithPeers());
    checks.start();
    await cluster.clock.advance(90_000);
    expect(log.at(-1)).toBe('initial corruption check gave up; no other member could be compared');
  });
});

describe.each([
  ['too short for a small database', 2 ** 20, false],
  ['long enough for a large database', 20 * 2 ** 30, true],
])('the time for a slow hash is %s', (_name, sizeBytes, isInTime) => {
  async function sizedCluster() {
    const started = await startedCluster({});
    const { members } = started.cluster;
    for (const { member } of members) vi.spyOn(member.state, 'sizeBytes', 'get').mockReturnValue(sizeBytes);
    return started;
  }

  it('at the start', async () => {
    const { cluster, odd } = await sizedCluster();
    const log: string[] = [];
    await cluster.finish(checksOf(cluster, odd, { hashMs: 40_000, log }).compareWithPeers());
    expect(log.includes('initial corruption checking passed; no corruption')).toBe(isInTime);
  });

  it('in the periodic comparison', async () => {
    const { cluster, odd } = await sizedCluster();
    changeRecord(odd);
    checksOf(cluster, cluster.leader, { periodicMs: 1000, hashMs: 60_000 }).start();
    await cluster.clock.advance(130_000);
    expect(alarmsOf(cluster.leader).map(({ memberId }) => memberId)).toEqual(isInTime ? [odd.id] : []);
  });

  it('in the background', async () => {
    const { cluster, odd } = await sizedCluster();
    let isConfirmed = false;
    const confirming = checksOf(cluster, odd, { hashMs: 700_000 }).confirmKeys(6);
    void confirming.then((result) => (isConfirmed = result));
    await cluster.clock.advance(710_000);
    expect(isConfirmed).toBe(isInTime);
  });
});
