import { spawn, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { MemberProcess } from '@quorate/e2e';
import {
  AlarmAction,
  AlarmType,
  AuthUserAddRequest,
  DeleteRangeRequest,
  PutRequest,
  RangeRequest,
  type RequestOp,
  services,
  TxnRequest,
} from '@quorate/protocol';
import { type UnsafeWrite, unsafeWrites } from '@quorate/protocol/conventions';
import { findRealEtcd, freePort } from '@quorate/real-etcd';
import { describe, expect, it, vi } from 'vitest';
import { enableAuth, hasGaps, setNoSpace } from './mixed/run-mixed.ts';
import { EtcdCluster } from './shadow/etcd-cluster.ts';
import { ShadowProcess } from './shadow/shadow-process.ts';

const isLong = process.env.QUORATE_CASES === 'many';

const kv = services['etcdserverpb.KV'];
const lease = services['etcdserverpb.Lease'];
const auth = services['etcdserverpb.Auth'];
const members = services['etcdserverpb.Cluster'];
const maintenance = services['etcdserverpb.Maintenance'];

const asRoot = { flags: ['--user=root:root'] };
const green = { status: 0, verdict: 'no-difference', differences: [] };
const tooFew = { status: 2, verdict: 'none', summary: expect.stringContaining('a verdict needs 99 %') };
const compared = /comparisons?, no difference/;

function programOf(release: Parameters<typeof findRealEtcd>[1]): string {
  const found = findRealEtcd('etcd', release);
  return 'path' in found ? found.path : '';
}

/** After a restart, etcd may have forgotten tokens, and needs a leader. */
async function logInAgain(cluster: EtcdCluster): Promise<void> {
  for (const user of ['root', 'limited']) await vi.waitFor(() => cluster.logIn(user), { timeout: 60_000 });
}

/** Adds a learner, fails to add a second one, changes the URL of the first, and removes it. */
async function changeMembers(cluster: EtcdCluster, between: () => Promise<unknown>): Promise<void> {
  const peerUrls = async () => [`http://127.0.0.1:${await freePort()}`];
  const add = async () => cluster.send(members.MemberAdd, { peerUrls: await peerUrls(), isLearner: true });
  const id = (await add()).member?.id ?? 0n;
  await expect(add()).rejects.toThrow('too many learner');
  await between();
  await cluster.send(members.MemberUpdate, { id, peerUrls: await peerUrls() });
  await between();
  await cluster.send(members.MemberRemove, { id });
}

for (const release of ['3.5', '3.6', '3.7'] as const) {
  const program = programOf(release);

  describe.runIf(program)(`a shadow of etcd ${release}`, () => {
    it.each([Number(process.env.QUORATE_SEED || 1)])(
      'finds no difference in random writes and crashes, from seed %i',
      async (seed) => {
        await using cluster = await EtcdCluster.start(program, isLong || release === '3.7' ? 3 : 1);
        await cluster.put('before');
        await using shadow = await ShadowProcess.start(cluster.etcd, asRoot);
        await enableAuth(cluster);
        let succeeded = 0;
        for (const member of isLong ? [...cluster.members, ...cluster.members] : [cluster.etcd]) {
          const writing = cluster.writeAtRandom(seed, isLong ? 500 : 200);
          await Promise.race([writing, shadow.says(compared)]);
          if (!isLong) await writing;
          await cluster.crash(member);
          await logInAgain(cluster);
          succeeded += await writing;
        }
        // Shorter than etcd allows, and revoked by its leader.
        await cluster.send(lease.LeaseGrant, { ttl: 0 });
        await cluster.send(kv.Compact, { revision: await cluster.put('last'), physical: true });
        const result = await shadow.result('SIGINT');
        expect(result, shadow.stderr).toMatchObject({ ...green, uncoveredEntries: 0 });
        expect(succeeded).toBeGreaterThan(50);
        expect(result.entries).toBeGreaterThan(succeeded);
        expect(existsSync(shadow.scratch)).toBe(false);
      },
    );

    it('follows changes of members, also those that etcd refuses, and asks for no hash', async () => {
      await using cluster = await EtcdCluster.start(program, 1);
      await using shadow = await ShadowProcess.start(cluster.etcd);
      await changeMembers(cluster, () => shadow.says(compared).then(() => shadow.says(compared)));
      expect(await shadow.result('SIGINT'), shadow.stderr).toMatchObject({ ...green, uncoveredEntries: 0 });
      const metrics = await (await fetch(`${cluster.etcd.endpoint}/metrics`)).text();
      expect(metrics.match(/^etcd_mvcc_hash(_rev)?_duration_seconds_count .*/gm)?.map((line) => line.at(-1))).toEqual([
        '0',
        '0',
      ]);
    });

    if (isLong && release === '3.7')
      it('raises no alarm and keeps the thread while many leases expire among many others', async () => {
        await using cluster = await EtcdCluster.start(program, 1, ['--unsafe-no-fsync']);
        const grant = async (count: number, ttl: number) => {
          for (let done = 0; done < count; done += 100)
            await Promise.all(Array.from({ length: 100 }, () => cluster.send(lease.LeaseGrant, { ttl })));
        };
        await grant(15_000, 3600);
        await using shadow = await ShadowProcess.start(cluster.etcd);
        await grant(25_000, 2);
        const isOver = async () => (await cluster.send(lease.LeaseLeases, {})).leases.length === 15_000;
        await vi.waitUntil(isOver, { timeout: 240_000, interval: 2000 });
        const result = await shadow.result('SIGINT');
        expect(result, shadow.stderr).toMatchObject({ ...green, uncoveredEntries: 0 });
        expect(result.entries).toBeGreaterThanOrEqual(50_000);
        expect(result.comparisons).toBeGreaterThan(3);
      }, 600_000);

    if (isLong)
      it('leaves out entries that a new leader overwrites', async () => {
        await using cluster = await EtcdCluster.start(program, 3);
        const [etcd, ...others] = cluster.members;
        const { header, leader } = await cluster.send(maintenance.Status, {});
        const move = { targetId: header?.memberId ?? 0n };
        if (leader !== move.targetId)
          await Promise.any(others.map((one) => cluster.send(maintenance.MoveLeader, move, 'root', one)));
        await using shadow = await ShadowProcess.start(etcd);
        await Promise.all(others.map((member) => member.stop('SIGKILL')));
        cluster.put('never committed').catch(() => {});
        const [segment] = readdirSync(`${etcd.dataDir}/member/wal`).filter((name) => name.endsWith('.wal'));
        await vi.waitUntil(
          () => readFileSync(`${etcd.dataDir}/member/wal/${segment}`).includes('never committed'),
          30_000,
        );
        await etcd.stop('SIGKILL');
        for (const member of others) member.restart();
        await Promise.all(others.map((member) => member.ready()));
        etcd.restart();
        await etcd.ready();
        expect(await vi.waitFor(() => cluster.put('committed'), 30_000)).toBe(2);
        expect(await shadow.result('SIGINT'), shadow.stderr).toMatchObject({ ...green, uncoveredEntries: 0 });
      });

    if (isLong)
      it('begins again after a snapshot from the leader, and says what it has left out', async () => {
        await using cluster = await EtcdCluster.start(program, 3, ['--snapshot-count=100', '--unsafe-no-fsync']);
        await using shadow = await ShadowProcess.start(cluster.etcd);
        await cluster.etcd.stop('SIGKILL');
        const put = () => vi.waitFor(() => cluster.put('missed', '', cluster.members[1]), 60_000);
        // A leader keeps 5,000 entries for members that lag.
        for (let round = 0; round < 55; round++) await Promise.all(Array.from({ length: 100 }, put));
        cluster.etcd.restart();
        let isBack = false;
        const back = Promise.all([cluster.etcd.ready(), shadow.says(/Following the log/)]).finally(
          () => (isBack = true),
        );
        // etcd can refuse its own announcement with "too many requests" until an entry follows the snapshot.
        await vi.waitUntil(() => put().then(() => isBack), { timeout: 120_000, interval: 500 });
        await back;
        await cluster.put('after');
        const result = await shadow.result('SIGINT');
        expect(result, shadow.stderr).toMatchObject({
          ...tooFew,
          gaps: [{ reason: expect.stringContaining('lacks entry') }],
        });
        expect(result.uncoveredEntries).toBeGreaterThanOrEqual(5500);
      });

    if (isLong)
      it('follows into new segments, and begins again after a purge of those that it needs', async () => {
        await using cluster = await EtcdCluster.start(program, 1, [
          '--snapshot-count=10',
          '--max-wals=1',
          '--unsafe-no-fsync',
        ]);
        const fill = async (megabytes: number) => {
          for (let count = 0; count < megabytes; count++) await cluster.put('large', Buffer.alloc(1_000_000, count));
        };
        await using shadow = await ShadowProcess.start(cluster.etcd);
        await fill(70);
        await shadow.says(/ (7\d) entries of/, 0);
        shadow.child.kill('SIGSTOP');
        await fill(150);
        // etcd purges when it starts.
        await cluster.crash(cluster.etcd);
        const segments = () =>
          readdirSync(`${cluster.etcd.dataDir}/member/wal`).filter((name) => name.endsWith('.wal'));
        await vi.waitUntil(() => segments().length === 1, 90_000);
        shadow.child.kill('SIGCONT');
        await shadow.says(/Following the log/);
        await cluster.put('after');
        const result = await shadow.result('SIGINT');
        expect(result, shadow.stderr).toMatchObject(tooFew);
        expect(result.summary).toMatch(/15\d entries not covered/);
      });
  });
}

const newest = programOf('3.7');

describe.runIf(newest)('a shadow', () => {
  it('keeps its files private, serves metrics, and continues its report after it was killed', async () => {
    await using cluster = await EtcdCluster.start(newest, 1);
    const address = `127.0.0.1:${await freePort()}`;
    await using first = await ShadowProcess.start(cluster.etcd, { flags: [`--listen-metrics=${address}`] });
    await cluster.put('first');
    await first.says(compared, 0);
    expect(await (await fetch(`http://${address}/metrics`)).text()).toMatch(/^quorate_shadow_entries_total [1-9]/m);
    for (const name of ['', 'shadow.db', 'shadow.json'])
      expect(statSync(`${first.scratch}/${name}`).mode & 0o077).toBe(0);
    await first.result('SIGKILL');
    await cluster.put('missed');
    await using second = await ShadowProcess.start(cluster.etcd, { flags: ['--keep'] });
    await cluster.put('second');
    const result = await second.result('SIGTERM');
    expect(result).toMatchObject({ ...tooFew, uncoveredEntries: 1, gaps: [{ reason: 'the shadow was restarted' }] });
    expect(result.entries).toBeGreaterThan(1);
    expect(existsSync(`${second.scratch}/shadow.db`)).toBe(true);

    // The time between runs does not count, here a week.
    const path = `${second.scratch}/shadow.json`;
    const startedAt = new Date(Date.now() - 7 * 86_400_000).toISOString();
    writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, 'utf8')), startedAt }));
    const startMs = performance.now();
    await using third = await ShadowProcess.start(cluster.etcd);
    for (let count = result.entries; count < 99; count++) await cluster.put('more');
    const last = await third.result('SIGTERM');
    expect(last, third.stderr).toMatchObject({ ...green, entries: 99, uncoveredEntries: 1 });
    expect(last.summary).toMatch(/^99 entries of your cluster in \d+ (s|min)/);
    expect(last.watchedMs - result.watchedMs).toBeGreaterThan(0);
    expect(last.watchedMs - result.watchedMs).toBeLessThan(performance.now() - startMs);
  });

  it('keeps its report, but not its copy, if etcd is down at the end', async () => {
    await using cluster = await EtcdCluster.start(newest, 1);
    await using first = await ShadowProcess.start(cluster.etcd, { flags: ['--interval=1h'] });
    await first.says(/1 comparison/, 0);
    for (let count = 0; count < 5; count++) await cluster.put('watched');
    await cluster.etcd.stop();
    first.child.kill('SIGINT');
    await first.says(/(put off[\s\S]*){2}/);
    const summary = expect.stringContaining(`The report is kept in ${first.scratch}/shadow.json`);
    expect(await first.result('SIGINT'), first.stderr).toMatchObject({ status: 2, entries: 5, summary });
    expect(readdirSync(first.scratch)).toEqual(['shadow.json']);
    cluster.etcd.restart();
    await cluster.etcd.ready();
    await using second = await ShadowProcess.start(cluster.etcd);
    await Promise.all(Array.from({ length: 400 }, () => cluster.put('more')));
    expect(await second.result('SIGINT'), second.stderr).toMatchObject({ ...green, entries: 405 });
  });

  it('refuses a learner at once', async () => {
    await using cluster = await EtcdCluster.start(newest, 1);
    await using learner = await MemberProcess.prepare({ kind: 'etcd', name: 'learner', program: [newest] });
    await cluster.send(members.MemberAdd, { peerUrls: [learner.peerUrl], isLearner: true });
    learner.start([cluster.etcd, learner], 'existing');
    await vi.waitFor(() => cluster.send(maintenance.Status, {}, 'root', learner), 60_000);
    await using shadow = new ShadowProcess(learner);
    expect((await shadow.result()).status).toBe(128);
    expect(shadow.stderr).toContain('is a learner');
  });

  it('gives no verdict if it ends while it cannot follow, whatever it has compared before', async () => {
    await using cluster = await EtcdCluster.start(newest, 1);
    await using shadow = await ShadowProcess.start(cluster.etcd);
    await cluster.put('first');
    await shadow.says(/ [1-9]\d* entr\w+ of .*no difference/, 0);
    await cluster.etcd.stop('SIGKILL');
    rmSync(`${cluster.etcd.dataDir}/member`, { recursive: true });
    await shadow.says(/Waiting for etcd/, 0);
    expect(await shadow.result('SIGINT'), shadow.stderr).toMatchObject({ status: 2, verdict: 'none' });
  });

  it('gives no verdict about a member that is cut off', async () => {
    await using cluster = await EtcdCluster.start(newest, 2);
    await using shadow = await ShadowProcess.start(cluster.etcd);
    await cluster.put('first');
    await shadow.says(/ [1-9]\d* entr\w+ of .*no difference/, 0);
    await cluster.members[1]?.stop('SIGKILL');
    await shadow.says(/put off: the member has no leader/);
    shadow.child.kill('SIGINT');
    await shadow.says(/(put off: the member has no leader[\s\S]*){3}/);
    expect(await shadow.result('SIGINT'), shadow.stderr).toMatchObject({ status: 2, verdict: 'none' });
  });

  it('does not compare Quorate with itself', async () => {
    await using member = await MemberProcess.single({ kind: 'etcd', program: [newest] });
    await using shadow = await ShadowProcess.start(member, { flags: ['--interval=1h'] });
    await shadow.says(/1 comparison/, 0);
    await member.bounce('SIGTERM', 'quorate');
    expect(await shadow.result()).toMatchObject({ status: 2, summary: expect.stringContaining('now runs Quorate') });
    await using second = new ShadowProcess(member);
    expect((await second.result()).status).toBe(128);
    expect(second.stderr).toContain('runs Quorate');
  });

  it('compares for the last time and removes its files when its terminal goes away', async () => {
    await using cluster = await EtcdCluster.start(newest, 1);
    await using shadow = await ShadowProcess.start(cluster.etcd, { flags: ['--interval=1h'] });
    // Under nohup, only the first of these stops it.
    for (const signal of ['SIGINT', 'SIGHUP', 'SIGHUP'] as const) {
      await cluster.put(signal);
      shadow.child.kill(signal);
    }
    expect(await shadow.result(), shadow.stderr).toMatchObject(green);
    expect(existsSync(shadow.scratch)).toBe(false);
  });

  it('removes its files when its log has no reader, and takes no failed output for a difference', async () => {
    await using cluster = await EtcdCluster.start(newest, 1);
    await using shadow = await ShadowProcess.start(cluster.etcd, {
      through: ['sh', '-c', 'exec "$@" >/dev/full', 'sh'],
    });
    await cluster.put('first');
    await shadow.says(/ [1-9]\d* entr\w+ of .*no difference/, 0);
    shadow.child.stderr?.destroy();
    await cluster.put('second');
    expect(await shadow.result('SIGINT')).toEqual({ status: 2 });
    expect(existsSync(shadow.scratch)).toBe(false);
  });

  it('follows a member that seldom commits, up to its last write', async () => {
    await using cluster = await EtcdCluster.start(newest, 1, ['--backend-batch-interval=1h']);
    await cluster.put('before');
    await using shadow = await ShadowProcess.start(cluster.etcd);
    for (const key of ['a', 'b', 'c']) await cluster.put(key);
    expect(await shadow.result('SIGINT'), shadow.stderr).toMatchObject({ ...green, entries: 3 });
  });

  if (isLong)
    it.each(['lost', 'other'])(
      'gives no verdict on a directory that the member has left, and wrote %s',
      async (key) => {
        await using cluster = await EtcdCluster.start(newest, 1);
        const { etcd } = cluster;
        const earlier = `${etcd.folder}/earlier`;
        await etcd.stop();
        cpSync(etcd.dataDir, earlier, { recursive: true });
        etcd.restart();
        await etcd.ready();
        await using shadow = await ShadowProcess.start(etcd);
        // So that the old log is the longer one.
        for (let count = 0; count < 5; count++) await cluster.send(lease.LeaseGrant, { ttl: 3600 });
        await cluster.put('lost');
        await shadow.says(/ [6-9] entries of .*no difference/, 0);
        await etcd.stop();
        shadow.child.kill('SIGSTOP');
        etcd.restart('etcd', [`--data-dir=${earlier}`]);
        await etcd.ready();
        for (const each of [key, 'more']) await cluster.put(each);
        shadow.child.kill('SIGCONT');
        await using late = new ShadowProcess(etcd, { flags: [`--scratch-dir=${etcd.folder}/late`] });
        const expected = { status: 2, summary: expect.stringMatching(/at revision 3, and .* at 2: check --data-dir/) };
        expect(await shadow.result('SIGINT'), shadow.stderr).toMatchObject(expected);
        expect(await late.result(), late.stderr).toMatchObject(expected);
      },
    );

  if (isLong)
    it('gives no verdict without entries, beyond its limits, or with wrong flags', async () => {
      await using cluster = await EtcdCluster.start(newest, 1);
      await using other = await EtcdCluster.start(newest, 1);
      const open = `${cluster.etcd.folder}/open`;
      mkdirSync(open);
      spawnSync('chmod', ['777', open]);
      for (const [flag, status, text] of [
        ['--disk-limit=1KiB', 2, 'raise --disk-limit'],
        ['--memory-limit=1MiB', 2, 'raise --memory-limit'],
        ['--duration=1ms', 2, 'no verdict'],
        ['--duration=7d', 128, 'unknown unit'],
        [`--data-dir=${other.etcd.dataDir}`, 128, 'is not the member that writes'],
        [`--data-dir=${open}`, 128, 'there is no log'],
        [`--scratch-dir=${cluster.etcd.dataDir}/member/snap`, 128, "is among etcd's files"],
        [`--scratch-dir=${open}`, 128, 'other users can write'],
      ] as const) {
        await using shadow = new ShadowProcess(cluster.etcd, { flags: [flag] });
        expect((await shadow.result()).status, flag).toBe(status);
        expect(shadow.stdout + shadow.stderr).toContain(text);
        expect(existsSync(shadow.scratch)).toBe(false);
      }
    });

  it.runIf(spawnSync('unshare', ['-rm', 'true']).status === 0)(
    'works on a read-only mount, and adds no entry',
    async () => {
      await using cluster = await EtcdCluster.start(newest, 1);
      const script = 'mount --bind -o ro "$0" "$0" && ! touch "$0/member/file" && exec "$@"';
      await using shadow = await ShadowProcess.start(cluster.etcd, {
        through: ['unshare', '-rm', 'sh', '-c', script, cluster.etcd.dataDir],
      });
      await cluster.put('key');
      const { raftIndex } = await cluster.send(maintenance.Status, {});
      expect(await shadow.result('SIGINT')).toMatchObject(green);
      expect(await cluster.send(maintenance.Status, {})).toMatchObject({ raftIndex });
    },
  );

  if (isLong)
    it("compares all of etcd's full load, and meanwhile finds one wrong lease among many", async () => {
      await using cluster = await EtcdCluster.start(newest, 1);
      const grant = () => cluster.send(lease.LeaseGrant, { ttl: 3600 });
      for (let round = 0; round < 50; round++) await Promise.all(Array.from({ length: 100 }, grant));
      await using shadow = await ShadowProcess.start(cluster.etcd, { bug: 'wrong TTL', flags: ['--interval=2s'] });
      const message = PutRequest.encode(PutRequest.create({ key: Buffer.from('key'), value: Buffer.alloc(100) }));
      const body = `${cluster.etcd.folder}/body`;
      writeFileSync(body, Buffer.concat([Uint8Array.of(0, 0, 0, 0, message.length), message]));
      const words = ['-D300', '-c10', '-m100', `-d${body}`, '-Hcontent-type: application/grpc', '-Hte: trailers'];
      using load = spawn('h2load', [...words, `${cluster.etcd.endpoint}/etcdserverpb.KV/Put`], { stdio: 'ignore' });
      await shadow.says(/([5-9]\d|\d{3}),\d{3} entries of .*no difference/);
      expect(shadow.stderr).not.toContain('not covered');
      await vi.waitFor(grant, 30_000);
      const differences = [{ what: expect.stringMatching(/the lease \w+ differs/) }];
      expect(await shadow.result(), shadow.stderr).toMatchObject({ status: 1, differences });
      expect(load.exitCode).toBeNull();
    }, 300_000);

  const planted = { revision: 3, key: 'planted' };
  const bugs = [
    ['wrong value', { ...planted, what: 'etcd and Quorate stored different changes' }],
    ['greedy compaction', { revision: 2, key: 'first', what: 'only etcd has a change' }],
    ['lost put', { ...planted, what: 'only etcd has a change' }],
    ['ignored error', { revision: 4, key: 'planted', what: 'only Quorate has a change' }],
    ['crash', { what: expect.stringContaining('Quorate cannot apply entry') }],
    ['wrong TTL', { what: 'the lease 0000000000000005 differs' }],
    ['lost role', { what: 'the user alice differs' }],
    ['lost compaction', { what: 'etcd is compacted to 3' }],
    ['unattached key', { key: 'planted', what: expect.stringContaining('has not attached the key to the lease') }],
    ['undetached key', { key: 'planted', what: expect.stringContaining('has not attached the key to the lease') }],
    ['dropped add', { what: expect.stringContaining('only etcd has the member') }],
    ['dropped update', { what: expect.stringContaining('different peer URLs for the member') }],
    ['dropped remove', { what: expect.stringContaining('only Quorate has the member') }],
  ] as const;

  it.each(isLong ? bugs : bugs.slice(0, 1))('turns red for a planted bug: %s', async (bug, difference) => {
    await using cluster = await EtcdCluster.start(newest, 1);
    await using shadow = await ShadowProcess.start(cluster.etcd, { bug, flags: ['--interval=1h'] });
    await cluster.put('first');
    await cluster.send(lease.LeaseGrant, { id: 5n, ttl: 70 });
    await cluster.send(auth.UserAdd, { name: 'alice', password: 'secret' });
    await cluster.send(auth.RoleAdd, { name: 'reader' });
    await cluster.send(auth.UserGrantRole, { user: 'alice', role: 'reader' });
    const revision = await cluster.put('planted');
    if (bug.endsWith('compaction')) await cluster.send(kv.Compact, { revision, physical: true });
    if (bug.endsWith('key')) await cluster.send(kv.Put, { key: Buffer.from('planted'), lease: 5n });
    if (bug === 'undetached key') await cluster.put('planted');
    if (bug.startsWith('dropped')) {
      const urls = async () => ({ peerUrls: [`http://127.0.0.1:${await freePort()}`] });
      const id = (await cluster.send(members.MemberAdd, { ...(await urls()), isLearner: true })).member?.id ?? 0n;
      if (bug === 'dropped update') await cluster.send(members.MemberUpdate, { id, ...(await urls()) });
      if (bug === 'dropped remove') await cluster.send(members.MemberRemove, { id });
    }
    if (bug === 'ignored error')
      await expect(cluster.send(kv.Put, { key: Buffer.from('planted'), lease: 6n })).rejects.toThrow();
    expect(await shadow.result('SIGINT'), shadow.stderr).toMatchObject({
      status: 1,
      verdict: 'difference',
      differences: [difference],
    });
    expect(shadow.stdout + shadow.stderr).not.toContain('secret');
  });
});

const key = (text: string) => ({ key: Buffer.from(text) });
const put = (name: string): RequestOp => ({ request: { case: 'requestPut', value: PutRequest.create(key(name)) } });
const nest = (...success: RequestOp[]): RequestOp => ({
  request: { case: 'requestTxn', value: TxnRequest.create({ success }) },
});
const alarm = (cluster: EtcdCluster, action: AlarmAction) =>
  cluster.send(maintenance.Alarm, { action, memberId: 1n, alarm: AlarmType.Corrupt });

/** For each unsafe write: how to make one, and whose key it is. */
const examples: Record<UnsafeWrite, { user: string; key: string; make(cluster: EtcdCluster): Promise<unknown> }> = {
  'put-and-delete': {
    user: 'root',
    key: 'twice',
    make(cluster) {
      const value = DeleteRangeRequest.create(key('twice'));
      return cluster.send(kv.Txn, {
        success: [nest(put('twice')), nest({ request: { case: 'requestDeleteRange', value } })],
      });
    },
  },
  'failing-range': {
    user: 'root',
    key: 'future',
    make(cluster) {
      const value = RangeRequest.create({ ...key('future'), revision: 1000 });
      return cluster.send(kv.Txn, { success: [put('a'), { request: { case: 'requestRange', value } }] });
    },
  },
  'forbidden-in-transaction': {
    user: 'limited',
    key: 'z',
    make: (cluster) => cluster.send(kv.Txn, { success: [nest(put('a'), put('z'))] }, 'limited'),
  },
  'nested-put-without-space': {
    user: 'root',
    key: 'nested',
    async make(cluster) {
      await setNoSpace(cluster, cluster.etcd, true);
      await cluster.send(kv.Txn, { success: [nest(put('nested'))] });
    },
  },
  'forbidden-deletion-without-space': {
    user: 'limited',
    key: 'zz',
    async make(cluster) {
      await cluster.put('zz');
      await setNoSpace(cluster, cluster.etcd, true);
      await cluster.send(kv.DeleteRange, key('zz'), 'limited');
    },
  },
  'two-alarms': {
    user: 'root',
    key: 'alarmed',
    async make(cluster) {
      await setNoSpace(cluster, cluster.etcd, true);
      await alarm(cluster, AlarmAction.Activate);
      await alarm(cluster, AlarmAction.Deactivate);
      await cluster.put('alarmed');
    },
  },
  'surplus-learner': {
    user: '',
    key: '',
    async make(cluster) {
      const peerUrls = async () => [`http://127.0.0.1:${await freePort()}`];
      const { member } = await cluster.send(members.MemberAdd, { peerUrls: await peerUrls(), isLearner: true });
      await cluster.send(members.MemberUpdate, { id: member?.id ?? 0n, peerUrls: await peerUrls() });
      await cluster.send(members.MemberAdd, { peerUrls: await peerUrls(), isLearner: true });
    },
  },
  'name-not-utf8': {
    user: 'root',
    key: '',
    make(cluster) {
      const encode = () => Uint8Array.of(0x0a, 1, 0xff, 0x12, 1, 0x61);
      return cluster.call(
        cluster.etcd,
        { ...auth.UserAdd, request: { ...AuthUserAddRequest, encode } },
        AuthUserAddRequest.create(),
      );
    },
  },
  'v2-write': {
    user: '',
    key: '/old',
    async make({ etcd }) {
      await fetch(`${etcd.endpoint}/v2/keys/read?quorum=true`);
      await fetch(`${etcd.endpoint}/v2/keys/old?value=secret`, { method: 'PUT' });
    },
  },
};

it('the manual lists the same unsafe writes as the table', () => {
  const manual = readFileSync(new URL('../../../docs/coming-from-etcd.md', import.meta.url), 'utf8');
  const [, rows = ''] = /\| write \| unsafe through .*\n.*\n((?:\|.*\n)+)/.exec(manual) ?? [];
  expect(rows.match(/(?<=^\| ).*?(?= \|)/gm)).toEqual(Object.values(unsafeWrites).map(({ write }) => write));
});

const oldest = programOf('3.5.16');
const kinds = Object.keys(examples) as UnsafeWrite[];

describe.runIf(oldest)('a shadow of an outdated etcd', () => {
  it.each(isLong ? kinds : kinds.slice(0, 1))('turns red for an unsafe write: %s', async (kind) => {
    await using cluster = await EtcdCluster.start(oldest, 1, kind === 'v2-write' ? ['--enable-v2'] : undefined);
    await enableAuth(cluster);
    await using shadow = await ShadowProcess.start(cluster.etcd, asRoot);
    const { make, ...expected } = examples[kind];
    await make(cluster).catch(() => {});
    const result = await shadow.result('SIGINT');
    expect(result, shadow.stderr).toMatchObject({
      status: 1,
      unsafeWrites: [{ kind, ...expected, isUnsafeHere: true }],
    });
  });

  it('takes no change of members for a difference, although this etcd stores some of them wrongly', async () => {
    await using cluster = await EtcdCluster.start(oldest, 1);
    await using shadow = await ShadowProcess.start(cluster.etcd);
    await changeMembers(cluster, () => shadow.says(compared).then(() => shadow.says(compared)));
    await using joiner = await MemberProcess.prepare({ kind: 'etcd', name: 'joiner', program: [oldest] });
    const { member } = await cluster.send(members.MemberAdd, { peerUrls: [joiner.peerUrl], isLearner: true });
    joiner.start([cluster.etcd, joiner], 'existing');
    await vi.waitFor(() => cluster.send(members.MemberPromote, { id: member?.id ?? 0n }), {
      timeout: 60_000,
      interval: 500,
    });
    await joiner.ready();
    expect(await shadow.result('SIGINT'), shadow.stderr).toMatchObject(green);
  });

  it('remembers an unsafe write after it was killed', async () => {
    await using cluster = await EtcdCluster.start(oldest, 1);
    await enableAuth(cluster);
    const flags = [...asRoot.flags, '--interval=1h'];
    await using first = await ShadowProcess.start(cluster.etcd, { flags });
    await first.says(/1 comparison/, 0);
    await examples['put-and-delete'].make(cluster);
    await first.says(/Unsafe write/, 0);
    await first.result('SIGKILL');
    await using second = await ShadowProcess.start(cluster.etcd, { flags });
    expect(await second.result('SIGINT'), second.stderr).toMatchObject({ status: 1, unsafeWriteCount: 1 });
  });

  if (isLong)
    it('explains each difference in random writes with an unsafe write, and goes on', async () => {
      await using cluster = await EtcdCluster.start(oldest, 1);
      await enableAuth(cluster);
      await using shadow = await ShadowProcess.start(cluster.etcd, asRoot);
      for (let round = 0; round < 30; round++) {
        await setNoSpace(cluster, cluster.etcd, round % 3 === 2);
        await cluster.writeAtRandom(1, 200, true);
      }
      await shadow.says(/Difference[\s\S]*Following the log/, 0);
      expect(shadow.child.exitCode, shadow.stderr).toBeNull();
      expect(await shadow.result('SIGINT')).toMatchObject({ status: 1 });
    });
});

if (isLong)
  it.runIf(newest)('a shadow names a write that is unsafe only through older etcd, and stays green', async () => {
    await using cluster = await EtcdCluster.start(newest, 1);
    const kind = 'forbidden-in-transaction';
    expect(hasGaps(await cluster.etcdVersion(), kind)).toBe(false);
    await enableAuth(cluster);
    await using shadow = await ShadowProcess.start(cluster.etcd, asRoot);
    await cluster.put('key');
    await expect(examples[kind].make(cluster)).rejects.toThrow('permission denied');
    expect(await shadow.result('SIGINT')).toMatchObject({ ...green, unsafeWrites: [{ kind, isUnsafeHere: false }] });
  });
