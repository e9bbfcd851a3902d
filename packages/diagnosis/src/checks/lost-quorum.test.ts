import { expect, it } from 'vitest';
import type { ClusterView, MemberView } from './cluster-view.ts';
import { findingsOf } from './findings.ts';
import { joinFlags } from './join-flags.ts';
import { leaderlessView } from './read-leaderless.ts';

const down = (id: number): MemberView => ({
  id: `${id}`,
  name: `m${id}`,
  clientUrls: [`http://m${id}:2379`],
  peerUrls: [`http://m${id}:2380`],
  isLearner: false,
  status: undefined,
  error: 'connection refused',
});

function etcd(id: number, term: number, commit: number, revision = commit): MemberView {
  const sizes = { sizeBytes: 1, usedBytes: 1, quotaBytes: 2 ** 31, answeredMs: 1 };
  const status = { version: '3.7.1', leaderId: '0', term, index: commit, appliedIndex: commit, revision, ...sizes };
  return { ...down(id), status, error: undefined };
}

/** Its current term is higher than that of its log, as after failed elections. */
function quorate(id: number, term: number, commit: number, end: number, more = ''): MemberView {
  const member = etcd(id, 20 - id, commit);
  const log = `quorate_log_synced_term ${term}\nquorate_log_synced_index ${end}\nquorate_log_in_doubt 0`;
  return { ...member, metrics: `${more}\nquorate_build_info{version="1"} 1\n${log}\n` };
}

function planFor(members: readonly MemberView[], more: Partial<ClusterView> = {}): string {
  const view = { timeMs: 0, clusterId: 'c', servingId: '1', members, alarms: [], ...more };
  const steps = findingsOf(view, () => undefined).flatMap((finding) => finding.steps);
  return steps.map(({ text, command = '' }) => `${text} ${command}`).join('\n');
}

const ofFive = (a: MemberView, b: MemberView, more?: Partial<ClusterView>) =>
  planFor([a, b, down(3), down(4), down(5)], more);

it.for([
  ['a later term beats the longer log of a deposed leader', quorate(1, 2, 100, 500), quorate(2, 3, 100, 120)],
  ['entries count that are not yet applied', quorate(1, 2, 101, 101), quorate(2, 2, 100, 102)],
  ['a learner with more beats a voter', quorate(1, 2, 100, 100), { ...quorate(2, 2, 100, 101), isLearner: true }],
  ['a voter beats an equal learner', { ...quorate(1, 2, 100, 100), isLearner: true }, quorate(2, 2, 100, 100)],
  ['what etcd has committed in a later term beats a stale end', quorate(1, 2, 100, 500), etcd(2, 3, 110)],
  ['a longer log of the same term beats etcd', etcd(1, 2, 101), quorate(2, 2, 100, 102)],
  ['among etcd, entries count that change no key', etcd(1, 9, 100, 50), etcd(2, 2, 101, 50)],
] as const)('%s', ([, worse, better]) => {
  expect(ofFive(worse, better)).toContain('go on from m2,');
  expect(ofFive(better, worse)).toContain('go on from m2,');
});

it('a member with wrong data is passed over, and named', () => {
  const intact = quorate(2, 2, 90, 90);
  for (const metric of ['quorate_database_damaged 1', 'quorate_database_outvoted 1']) {
    expect(ofFive(quorate(1, 2, 100, 100, metric), intact)).toMatch(/go on from m2,.* m1 has a longer log, but has/);
  }
  const alarms = [{ kind: 'CORRUPT', memberId: '1' }];
  expect(ofFive(etcd(1, 2, 90), etcd(2, 2, 90), { alarms })).toMatch(/go on from m2,.* m1 is ruled out/);
  const alone = planFor([quorate(1, 2, 100, 100, 'quorate_database_outvoted 1'), down(2), down(3)]);
  expect(alone).toContain('snapshot restore');
  expect(alone).not.toContain('force-new-cluster');
});

it('no write is at risk only if every quorum includes a survivor whose log is complete', () => {
  const [a, b] = [quorate(1, 2, 100, 102), quorate(2, 2, 100, 100)];
  const safe = 'It has every write that was acknowledged.';
  expect(planFor([a, down(2)])).toContain(safe);
  expect(planFor([a, b, down(3), down(4)])).toContain(safe);
  expect(ofFive(a, b)).toContain('up to revision 100, and any in the last 2 entries of its log. Any later write');
  expect(planFor([a, quorate(2, 2, 100, 100, 'quorate_log_in_doubt 1'), down(3), down(4)])).not.toContain(safe);
  expect(planFor([a, { ...b, isLearner: true }, down(3), down(4)])).not.toContain(safe);
  expect(planFor([quorate(1, 2, 100, 102, 'quorate_database_damaged 1'), b, down(3), down(4)])).not.toContain(safe);
  expect(planFor([etcd(1, 2, 100), down(2)])).not.toContain(safe);
});

it('no forced start is offered while a part of the cluster may serve', () => {
  const survivor = quorate(1, 2, 100, 100);
  const apart = { ...down(2), apart: { clusterId: 'c', memberId: '2', revision: 200 } };
  const linked = quorate(1, 2, 100, 100, 'etcd_network_active_peers{Remote="2"} 1');
  for (const plan of [
    planFor([quorate(1, 2, 100, 100, 'etcd_server_has_leader 1'), down(2), down(3)]),
    planFor([survivor, down(2), down(3)], { hasCommitted: true }),
    planFor([survivor, apart, down(3)]),
    planFor([linked, down(2), down(3)]),
  ]) {
    expect(plan).not.toContain('force-new-cluster');
  }
});

it('a survivor that cannot be asked is not taken for lost', () => {
  const plan = ofFive(quorate(1, 2, 100, 100, 'etcd_network_active_peers{Remote="2"} 1'), down(2));
  expect(plan).toMatch(/start at least 1 of m3, m4 and m5 .*\n.* The log of m2 could not be read/);
});

it('the flags list every member, also those whose names would not do', () => {
  const members = [down(1), { ...down(2), name: '' }, { ...down(3), name: 'm1' }, { ...down(4), name: 'a,b' }];
  expect(joinFlags(down(1), members)).toBe(
    '--name=m1 --initial-cluster=2=http://m2:2380,3=http://m3:2380,4=http://m4:2380,m1=http://m1:2380 ' +
      '--initial-cluster-state=existing --initial-advertise-peer-urls=http://m1:2380',
  );
});

it('names are read from metrics as they were', () => {
  const page = String.raw`quorate_leaderless_members{id="1",name="a\"b\\n",is_learner="true"} 1`;
  expect(leaderlessView([page]).members).toMatchObject([{ name: 'a"b\\n', isLearner: true, peerUrls: [] }]);
});
