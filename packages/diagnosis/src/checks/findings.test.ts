import { databaseDamagedPrefix } from '@quorate/protocol/conventions';
import { expect, it } from 'vitest';
import { agreementOf } from './agreement-findings.ts';
import type { Alarm, Certificate, ClusterView, MemberStatus, MemberView } from './cluster-view.ts';
import { withUser } from './commands.ts';
import { findingsOf } from './findings.ts';

const MiB = 1024 * 1024;

const healthy: MemberStatus = {
  version: '3.7.1',
  leaderId: '1',
  term: 2,
  index: 100,
  appliedIndex: 100,
  revision: 50,
  sizeBytes: MiB,
  usedBytes: MiB,
  quotaBytes: 2048 * MiB,
  answeredMs: 1,
};

function member(id: number, status: Partial<MemberStatus> | undefined = {}, isLearner = false): MemberView {
  return {
    id: String(id),
    name: `m${id}`,
    clientUrls: [`http://m${id}:2379`],
    peerUrls: [],
    isLearner,
    status: status && { ...healthy, ...status },
    error: undefined,
  };
}

const silent = (id: number): MemberView => ({
  ...member(id),
  status: undefined,
  error: 'the server is not responding',
});

function textsOf(members: readonly MemberView[], alarms: readonly Alarm[] = [], logSyncMs = 1): string[] {
  const view = { timeMs: 0, clusterId: 'c', servingId: '1', members, alarms };
  return findingsOf(view, () => logSyncMs).map(({ level, text }) => `${level}: ${text}`);
}

it('nothing is reported while three members respond', () => {
  expect(textsOf([member(1), member(2), member(3)])).toEqual([]);
});

it('members agree up to the lowest revision that one of them has confirmed, unless one takes no part', () => {
  const textFor = (...pages: string[]) => {
    const members = pages.map((metrics, at) => ({ ...member(at + 1), metrics }));
    return agreementOf({ timeMs: 0, clusterId: 'c', servingId: '1', members, alarms: [] })?.text;
  };
  const upTo = (revision: number) => `quorate_agreed_revision ${revision}\n`;
  expect(textFor(upTo(50), upTo(50))).toBe('All members agree up to revision 50.');
  expect(textFor(upTo(9), upTo(7))).toBe(
    'All members agree up to revision 7. The comparison is still running: the cluster is at revision 50.',
  );
  expect(textFor(`${upTo(9)}quorate_differing_members 1\n`, upTo(7))).toBe(
    'All members agree up to revision 7. Later ones are not compared: the cluster is at revision 50.',
  );
  expect(textFor(upTo(9), upTo(0))).toBe('Not all members are known to agree yet.');
  expect(textFor(upTo(9), '')).toBe('etcd takes no part in comparing keys: m2.');
  expect(textFor('', '')).toBeUndefined();
});

it('members that differ without a verdict are critical', () => {
  expect(textsOf([{ ...member(1), metrics: 'quorate_differing_members 2\n' }, member(2), member(3)])).toEqual([
    expect.stringMatching(/^critical: The members have different keys, as m1 found/),
  ]);
});

it('an endpoint that is no member is critical although its cluster has the same id, and a silent one is not checked', () => {
  const respond = (memberId: string) => ({ url: `http://m${memberId}:2379`, answer: { clusterId: 'c', memberId } });
  const endpoints = [respond('1'), respond('2'), { url: 'http://m3:2379', error: 'refused' }];
  const view = { timeMs: 0, clusterId: 'c', servingId: '1', members: [member(1)], alarms: [], endpoints };
  expect(findingsOf(view, () => 1).slice(0, 2)).toMatchObject([
    {
      level: 'critical',
      text: expect.stringMatching(/^http:..m2:2379 does not belong .* Two clusters have the same id/),
    },
    { level: 'unchecked', text: 'Could not compare http://m3:2379 with the others: refused' },
  ]);
});

it('a damaged database is critical, although no alarm is raised', () => {
  expect(textsOf([member(1), member(2, { errors: [`${databaseDamagedPrefix}db: page 7`] }), member(3)])).toEqual([
    expect.stringMatching(/^critical: The database of m2 is damaged \(db: page 7\)/),
  ]);
});

it('missing members are reported with the consequences', () => {
  expect(textsOf([member(1), member(2), silent(3)])).toEqual([
    expect.stringMatching(/^warning: m3 is not responding. If one more fails, writes will stop./),
  ]);
  expect(textsOf([member(1), silent(2), silent(3)])[0]).toMatch(
    /^critical: m2 and m3 are not responding, and 2 of 3 members are needed/,
  );
  expect(
    textsOf([member(1, { leaderId: '0' }), member(2, { leaderId: '0' }), member(3, { leaderId: '0' })])[0],
  ).toMatch(/^critical: There is no leader/);
  expect(textsOf([member(1, { leaderId: '0' }), member(2, { leaderId: '0' }), silent(3)])).toContainEqual(
    expect.stringContaining('m3 is not responding. The others have no leader, and may need its vote. Start it'),
  );
});

it('a member that is connected to the others is not called down, and not to be replaced', () => {
  const metrics = (third: number) =>
    `etcd_network_active_peers{Local="1",Remote="2"} 1\netcd_network_active_peers{Local="1",Remote="3"} ${third}\n`;
  const hidden = { ...silent(2), error: 'x509: certificate signed by unknown authority' };
  expect(textsOf([{ ...member(1), metrics: metrics(1) }, hidden, silent(3)])).toEqual([
    expect.stringMatching(
      /^warning: m2 and m3 are connected to the other members, but cannot be asked from here: x509/,
    ),
  ]);
  expect(textsOf([{ ...member(1), metrics: metrics(0) }, hidden, silent(3)])).toEqual([
    expect.stringMatching(/^warning: m2 is connected/),
    expect.stringMatching(/^warning: m3 is not responding. If one more fails/),
  ]);
});

it('different builds of one version are worth a note', () => {
  const [one, other] = [{ build: '0.1.0 (aaaaaaaa)' }, { build: '0.1.0 (bbbbbbbb)' }];
  expect(textsOf([member(1, one), member(2, one), member(3, one)])).toEqual([]);
  expect(textsOf([member(1, one), member(2, one), member(3, other)])).toEqual([
    'note: The members run different builds of Quorate: 0.1.0 (aaaaaaaa), 0.1.0 (bbbbbbbb).',
  ]);
});

it('alarms come first, with the commands that resolve them', () => {
  const alarms = [{ memberId: '2', kind: 'NOSPACE' }];
  const members = [
    member(1, { version: '3.6.14' }),
    member(2, { sizeBytes: 2048 * MiB, usedBytes: 2048 * MiB }),
    member(3),
  ];
  const view = { timeMs: 0, clusterId: 'c', servingId: '1', members, alarms };
  const [first, second] = findingsOf(view, () => undefined);
  expect(first?.text).toContain('The database of m2 has reached its quota');
  expect(first?.command).toBe(
    [
      'quoratectl --endpoints http://m1:2379 compaction --physical 50',
      'quoratectl --endpoints http://m1:2379 defrag --cluster',
      'quoratectl --endpoints http://m1:2379 alarm disarm',
    ].join('; '),
  );
  expect(second?.text).toContain('different versions of etcd: 3.6.14, 3.7.1');
});

it('low space, lag and slow disks are reported', () => {
  const ahead = { index: 20_000, appliedIndex: 20_000 };
  const wasteful = member(1, { ...ahead, sizeBytes: 500 * MiB, usedBytes: 50 * MiB });
  const full = member(2, { ...ahead, sizeBytes: 1900 * MiB, usedBytes: 1900 * MiB });
  const late = member(3, { index: 20_000, appliedIndex: 100 });
  expect(textsOf([wasteful, full, late]).map((text) => text.slice(0, 40))).toEqual([
    'warning: The database of m2 has reached ',
    'warning: m3 is 19,900 entries behind the',
  ]);
  expect(textsOf([wasteful, member(2, ahead), member(3, ahead)])).toEqual([
    expect.stringMatching(/^note: 450 MiB of the 500 MiB/),
  ]);
  expect(textsOf([member(1), member(2), member(3)], [], 700)[0]).toMatch(/^warning: Slow disks/);
  expect(textsOf([member(1), member(2), member(3)], [], 80)[0]).toContain(
    'takes up to 80 ms at m1, 80 ms at m2, 80 ms at m3.',
  );
});

it('the risks of one or an even number of members are explained', () => {
  expect(textsOf([member(1)])).toEqual([expect.stringContaining('There is only one member')]);
  expect(textsOf([member(1), member(2), member(3), member(4)])).toEqual([expect.stringContaining('Use an odd number')]);
  expect(textsOf([member(1), member(2), member(3), member(4, {}, true)])).toEqual([]);
});

it('a learner that was never started is called that, with the flags that it needs', () => {
  const added = { ...silent(4), name: '', clientUrls: [], peerUrls: ['http://10.0.0.4:2380'], isLearner: true };
  const members = [1, 2, 3].map((id) => ({ ...member(id), peerUrls: [`http://10.0.0.${id}:2380`] }));
  const view = { timeMs: 0, clusterId: 'c', servingId: '1', members: [...members, added], alarms: [] };
  const [finding, ...others] = findingsOf(view, () => undefined);
  expect(others).toEqual([]);
  expect(finding?.text).toContain('The learner for http://10.0.0.4:2380 was added, but never started.');
  expect(finding?.command).toBeUndefined();
  expect(finding?.steps[0]?.command).toMatch(
    /^--name=NAME --initial-cluster=m1=\S+,NAME=http:\/\/10.0.0.4:2380 --initial-cluster-state=existing /,
  );
});

it('a learner that will make the number odd is named instead of the advice', () => {
  expect(textsOf([member(1), member(2), member(3, {}, true)])).toEqual([
    'note: 2 voting members tolerate no more failures than 1 would, until a learner is promoted: m3. If it should be a voter, or once was, promote it.',
  ]);
});

it('finished repairs are reported, and so is their limit', () => {
  const after = (repairs: number, errors: string[] = []) =>
    textsOf([member(1), { ...member(2, { errors }), metrics: `quorate_database_repairs ${repairs}\n` }, member(3)]);
  const damaged = [`${databaseDamagedPrefix}db: page 7`];
  expect(after(0)).toEqual([]);
  expect(after(1)).toEqual([expect.stringMatching(/^warning: m2 .* 1 time .* disk.* member\/snap\/db.damaged/)]);
  expect(after(2, damaged)).toEqual([expect.stringContaining('If it does not repair itself')]);
  expect(after(3, damaged)).toEqual([expect.stringMatching(/^critical: .* will not .* delete member\/repairs/)]);
});

it('a share of a quota is rounded down, as in the usage', () => {
  const prefixQuotas = [{ prefix: 'a/', argument: 'a/', usedBytes: 968, limitBytes: 1000 }];
  expect(textsOf([{ ...member(1), prefixQuotas }, member(2), member(3)])).toEqual([expect.stringContaining(' 96 % ')]);
});

it('another login keeps the flags for TLS', () => {
  expect(withUser(['--cacert', 'ca.pem', '--user', 'ann'], 'root')).toEqual(['--cacert', 'ca.pem', '--user', 'root']);
});

it('names of members cannot add commands to the suggested ones', () => {
  const odd = { ...member(1), name: "a'; reboot; '", peerUrls: ['http://a:1'] };
  const added = { ...silent(2), name: '', peerUrls: ['http://10.0.0.2:2380'], isLearner: true };
  const view = { timeMs: 0, clusterId: 'c', servingId: '1', members: [odd, added], alarms: [] };
  const finding = findingsOf(view, () => undefined).find(({ text }) => text.includes('never started'));
  expect(finding?.steps[0]?.command).toContain(` '--initial-cluster=a'"'"'; reboot; '"'"'=http://a:1,`);
});

function shown(members: readonly MemberView[], more: Partial<ClusterView> = {}): string[] {
  const view = { timeMs: 0, clusterId: 'c', servingId: '1', members, alarms: [], ...more };
  return findingsOf(view, () => undefined).map(({ level, text, command = '' }) => `${level}: ${text} $ ${command}`);
}

const three = (status: Partial<MemberStatus> = {}, more: Partial<MemberView> = {}) =>
  [1, 2, 3].map((id) => ({ ...member(id, status), ...more }));
const like = (...patterns: RegExp[]) => patterns.map((pattern) => expect.stringMatching(pattern));

it('a lack of space is one finding, which advises a compaction only if there is history', () => {
  const full = { sizeBytes: 1900 * MiB, usedBytes: 1900 * MiB };
  const alarms = ['1', '2', '3'].map((memberId) => ({ memberId, kind: 'NOSPACE' }));
  expect(shown(three(full))).toEqual(
    like(/^warning: The database of m1, m2 and m3 has reached 92 %.*compaction --physical 50/),
  );
  expect(shown(three(full), { alarms })).toEqual(like(/^critical: .*compaction.*defrag.*disarm$/));
  expect(shown(three({ ...full, sizeBytes: 2049 * MiB }))).toEqual(like(/^critical: .*all writes are rejected/));
  const recently = { metrics: 'etcd_debugging_mvcc_db_compaction_last 1000\n' };
  expect(shown(three(full, recently), { timeMs: 1_060_000 })).toEqual(like(/compacted 1 min ago. Delete keys/));
  const compacted = { metrics: 'etcd_debugging_mvcc_compact_revision 50\n' };
  expect(shown(three(full, compacted))).toEqual(like(/of 0 revisions. Delete keys.*\$ \S+ \S+ \S+ usage$/));
  expect(shown(three({ ...full, usedBytes: MiB }, compacted))).toEqual(
    like(/frees 1.9 GiB. \$ \S+ \S+ \S+ defrag --cluster$/),
  );
  expect(shown(three(), { alarms, commandFlags: ['--user', 'a b'] })).toEqual(
    like(/\$ \S+ \S+ \S+ --user 'a b' alarm disarm$/),
  );
});

it('what could not be read is neither well nor a failed member', () => {
  const gaps = ['1', '2', '3'].map((memberId) => ({ what: 'the status', reason: 'permission denied', memberId }));
  expect(shown(three({}, { status: undefined, isRefusing: true }), { gaps })).toEqual(
    like(/^unchecked: Could not read the status of m1, m2 and m3: permission denied. Log in/),
  );
  const noAlarms = { gaps: [{ what: 'the alarms', reason: 'timed out' }] };
  expect(shown(three(), noAlarms)).toEqual(like(/^unchecked: Could not read the alarms/));
  expect(shown([member(1), silent(2), silent(3)], noAlarms)).toEqual(like(/^critical/));
  expect(shown([member(1), silent(2), silent(3)], { hasCommitted: true })).toEqual(
    like(/^warning: m2 and m3 cannot be reached from here/),
  );
});

it('a certificate is one finding, however many members and files have it', () => {
  const certificate = (use: string, subject: string, days: number): Certificate => ({
    use,
    subject,
    fingerprint: subject,
    source: `${use}.crt`,
    notAfterMs: days * 86_400_000,
  });
  const having = (...certificates: Certificate[]) => shown(three({}, { certificates }));
  expect(having(certificate('server', 'a', 29))).toEqual([]);
  expect(having(...['server', 'peer', 'client'].map((use) => certificate(use, 'a', 5)))).toEqual(
    like(
      /^warning: The server and peer certificate "a" of m1, m2 and m3 \(server.crt, peer.crt\) expires on 1970-01-06, in 5 d/,
    ),
  );
  expect(having(certificate('ca', 'old', -1))).toEqual(like(/^critical: .*expired on 1969-12-31, 1 d ago/));
  expect(having(certificate('ca', 'old', -1), certificate('ca', 'new', 900))).toEqual(like(/^warning: .*or remove it/));
  const clients = having(...[...'abcdefgh'].map((name) => certificate('client', name, 5)));
  expect(clients.slice(5)).toEqual(like(/3 more client certificates expire within 28 d/));
});

it('a write that is too large for an almost empty quota is not blamed on what fills it', () => {
  const prefixQuotas = [{ prefix: 'a/', argument: 'a/', usedBytes: 0, limitBytes: MiB, refusals: 1 }];
  expect(shown(three({}, { prefixQuotas }))).toEqual(like(/^warning: Writes below a. are too large .* smaller values/));
});

it('leases and watches are added up by host and user, over all connections and members', () => {
  const holder = (user: string, port: number, count: number) => ({
    caller: { user, commonName: '', address: `10.0.0.7:${port}` },
    leases: count,
    emptyLeases: count,
    watches: count,
  });
  const holding = (...each: ReturnType<typeof holder>[]) =>
    shown(each.map((one, at) => ({ ...member(at + 1), holders: [one] })));
  expect(holding(holder('a', 1, 512), holder('a', 2, 512), holder('a', 3, 176))).toEqual(
    like(
      /^note: m1, m2 and m3 hold 1,200 leases without keys for a at 10.0.0.7\. .* lease prune 10.0.0.7$/,
      /^note: m1, m2 and m3 hold 1,200 watches for a at 10.0.0.7\. /,
    ),
  );
  expect(holding(holder('a', 1, 512), holder('b', 2, 512), holder('a', 3, 176))).toEqual([]);
  const small = { ...holder('a', 0, 1000), caller: { user: 'a', commonName: '', address: '10.0.0.7' } };
  expect(holding(small, holder('a', 2, 100), holder('b', 3, 1))).toEqual(
    like(/^note: m1 and m2 hold 1,100 leases .* lease prune 10.0.0.7$/, /^note: m1 and m2 hold 1,100 watches/),
  );
  expect(holding(holder('a', 1, 5), holder('a', 2, 1000), holder('a', 3, 5))).toEqual(
    like(/^note: m2 holds 1,000 leases .* lease prune 10.0.0.7:2$/, /^note: m2 holds 1,000 watches/),
  );
});

it('members that reject writes for lack of memory are reported', () => {
  expect(shown(three({}, { metrics: 'quorate_memory_is_short 0\n' }))).toEqual([]);
  expect(shown(three({}, { metrics: 'quorate_memory_is_short 1\n' }))).toEqual(like(/^critical: .*almost all memory/));
});

it('two members that both lead are reported', () => {
  const members = [member(1), member(2), member(3, { leaderId: '3', term: 3 })];
  expect(shown(members, { hasCommitted: true })).toEqual(like(/^critical: m1 and m3 each claim to be the leader/));
});

it('no member is blamed if no majority has the same data', () => {
  expect(shown(three(), { alarms: [{ memberId: '0', kind: 'CORRUPT' }] })).toEqual(
    like(/^critical: No majority .* endpoint hashkv --cluster$/),
  );
});

it('a full file with room inside rejects writes only in etcd', () => {
  const roomy = { sizeBytes: 2049 * MiB, usedBytes: 100 * MiB };
  expect(shown(three(roomy))).toEqual(like(/^critical: .*all writes are rejected/));
  expect(shown(three({ ...roomy, build: 'b' }))).toEqual(like(/^warning: .*Writes still fit.*defrag --cluster$/));
  for (const full of [{ usedBytes: 1900 * MiB }, { sizeBytes: 2300 * MiB }]) {
    expect(shown(three({ ...roomy, ...full, build: 'b' }))).toEqual(like(/^critical: .*all writes are rejected/));
  }
});

it('backups that never expire are named, and earlier timelines if backups fail', () => {
  const withMetrics = (metrics: string) =>
    shown(three({}, { metrics: `quorate_backup_ended_bytes 2048\n${metrics}\n` }));
  expect(withMetrics('quorate_backup_failing 0')).toEqual([]);
  expect(withMetrics('quorate_backup_abandoned_bytes 4096')).toEqual(
    like(/^note: .*4.* KiB of clusters .* never expire/),
  );
  expect(withMetrics('quorate_backup_failing 1').slice(1)).toEqual(like(/^note: Earlier timelines take 2/));
});

it('warns of another cluster with the same id in the backup target', () => {
  const withRivals = (count: number) =>
    shown(
      three({}, { metrics: `quorate_backup_rival_timelines ${count}\nquorate_backup_missing_seconds ${60 * count}\n` }),
    );
  expect(withRivals(0)).toEqual([]);
  expect(withRivals(1)).toEqual(like(/^warning: .*another timeline.*must choose with --point/));
});

it('warns of members that do not share a backup target', () => {
  const metrics = 'quorate_backup_unshared_members 2\nquorate_backup_missing_seconds 60\n';
  expect(shown(three({}, { metrics }))).toEqual(like(/^warning: The members do not share one backup target/));
});

it('says when a limit will be reached, unless that is far away', () => {
  const metrics =
    'quorate_space_remaining_seconds{resource="disk"} 10800\nquorate_space_remaining_seconds{resource="quota"} 9e6\n';
  expect(shown(three({}, { metrics }))).toEqual(like(/^warning: At the current growth, .* fills its disk in 3 h/));
});

it.each([
  ['disk', 5_400, 120, 'warning'],
  ['disk', 200_000, 9_000, 'note'],
  ['quota', 5_400, 9_000, 'warning'],
  ['memory', 5_400, 9_000, 'warning'],
  ['memory', 5_400, 120, 'note'],
])('a %s that lasts %i s, %i s after the start, is a %s', (resource, left, up, level) => {
  const metrics = `quorate_space_remaining_seconds{resource="${resource}"} ${left}\nprocess_start_time_seconds ${-up}\n`;
  expect(textsOf([member(1), member(2), { ...member(3), metrics }])).toEqual([
    expect.stringContaining(`${level}: At the current growth`),
  ]);
});

it('a second voter that never started cannot be removed, and a fourth can', () => {
  const added = { ...silent(9), name: '', peerUrls: ['http://10.0.0.9:2380'] };
  const adviceWith = (...members: MemberView[]) =>
    textsOf([...members, added]).find((text) => text.includes('never started'));
  expect(adviceWith(member(1, { leaderId: '0' }))).toMatch(/restart m1 once with --force-new-cluster/);
  expect(adviceWith(member(1, { leaderId: '0' }), silent(2), silent(3))).toMatch(/only once there is a quorum again/);
  expect(adviceWith(member(1), member(2), member(3))).toMatch(/Remove it, if it is not wanted.$/);
});

it('peer URLs that differ are updated with a command while there is a leader, and otherwise with a flag', () => {
  const metrics =
    'etcd_server_id{server_id="1"} 1\nquorate_peer_urls_differ{advertised="http://new:1",stored="http://old:1"} 1';
  const adviceUnder = (leaderId: string) =>
    shown([{ ...member(1, { leaderId }), metrics }]).find((text) => text.includes('http://old:1'));
  expect(adviceUnder('1')).toMatch(/^warning.*\$ quoratectl .* member update 1 --peer-urls http:..new:1$/);
  expect(adviceUnder('0')).toMatch(/--update-peer-urls/);
});

it.each([
  ['quorate_differing_members 1', 'keys'],
  ['quorate_differing_state{part="users"} 1', 'users, roles or leases'],
])('a dispute with %s is one finding, which says who refuses', (gauge, what) => {
  const texts = textsOf([{ ...member(1), metrics: `quorate_database_disputed 1\n${gauge}\n` }, member(2), member(3)]);
  expect(texts).toEqual(like(new RegExp(`different ${what}, .* refused by m1\\. .* returns by itself`)));
});

it('the kind of damage comes from a metric, and a member without metrics gets the steps for both', () => {
  const adviceWith = (metrics: string, problem: string) =>
    textsOf([member(1), { ...member(2, { errors: [databaseDamagedPrefix + problem] }), metrics }, member(3)])[0];
  expect(adviceWith('quorate_database_outvoted 1', 'other words')).toMatch(/\)\. Restart it with --auto-replace/);
  expect(adviceWith('quorate_database_outvoted 0', 'its keys differ')).not.toContain('--auto-replace');
  expect(adviceWith('', 'its keys differ')).toMatch(/--auto-replace.* does not repair itself/);
});

it('a corrupt member is removed only once it is down, and only if a majority is left', () => {
  const corrupt = (...ids: string[]) => ({ alarms: ids.map((memberId) => ({ memberId, kind: 'CORRUPT' })) });
  expect(shown(three(), corrupt('3'))).toEqual(like(/Stop m3\. Once .* remove 3.* disarm.* add m3 .* \$ $/));
  expect(shown([member(1), member(2), silent(3)], corrupt('3'))[0]).toMatch(/\$ quoratectl .* member remove 3$/);
  expect(shown([member(1), member(2)], corrupt('3'))[0]).toMatch(/no member any more.* alarm disarm$/);
  for (const text of [...shown(three(), corrupt('2', '3')), ...shown([member(1)], corrupt('1'))]) {
    expect(text).not.toContain('remove');
  }
});
