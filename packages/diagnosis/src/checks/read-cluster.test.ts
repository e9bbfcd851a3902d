import { expect, it } from 'vitest';
import type { ClusterSource } from './cluster-source.ts';
import { findingsOf } from './findings.ts';
import { readCluster } from './read-cluster.ts';

/** The findings about a healthy member, some of whose responses differ. */
async function findingsWith(changes: Readonly<Record<string, object>>, metrics = '') {
  const responses: Record<string, object> = {
    'cluster/member/list': { members: [{ ID: '1', name: 'm1', clientURLs: ['http://m1:2379'] }] },
    'maintenance/status': { version: '3.7.0', leader: '1' },
    'build/status': { version: '0.1.0', commit: 'a' },
    ...changes,
  };
  const source: ClusterSource = {
    async call<Answer>(path: string, _request: object, memberId = '1') {
      const response = responses[path] ?? {};
      if (response instanceof Error) throw response;
      return { ...response, header: { member_id: memberId } } as Answer;
    },
    fetchText: async () => metrics,
    keyText: (key) => new TextDecoder().decode(key).replace(/ $/, '\\x20'),
  };
  return findingsOf(await readCluster(source), () => undefined);
}

it('the list of a proxy is not taken for a cluster', async () => {
  const members = [{ name: 'proxy', clientURLs: ['127.0.0.1:23790'] }];
  await expect(findingsWith({ 'cluster/member/list': { members } })).rejects.toThrow('is a gRPC proxy');
});

async function problemsWith(changes: Readonly<Record<string, object>>, metrics = '', withNotes = false) {
  const findings = await findingsWith(changes, metrics);
  return findings.filter(({ level }) => withNotes || level !== 'note').map(({ level, text }) => `${level}: ${text}`);
}

it('a member that fails to name its build is not taken for an etcd, which has less to check', async () => {
  expect(await problemsWith({ 'build/status': new Error('unknown service quoratepb.Build') })).toEqual([]);
  expect(await problemsWith({ 'build/status': new Error('timed out') })).toEqual([
    'unchecked: Could not read the build of m1: timed out.',
  ]);
});

it('quotas of prefixes that the user may not read are not taken to be fine', async () => {
  const metrics = 'quorate_prefix_quota_bytes{prefix="#1"} 100\n';
  const quotas = [{ prefix: btoa('a/'), used_bytes: '1', limit_bytes: '100' }];
  expect(await problemsWith({ 'usage/status': { is_partial: true } })).toEqual([]);
  expect(await problemsWith({ 'usage/status': { is_partial: true, quotas } }, metrics)).toEqual([]);
  expect(await problemsWith({ 'usage/status': { is_partial: true } }, metrics)).toEqual([
    expect.stringMatching(/^unchecked: Could not read the quotas of prefixes of m1: permission denied. Log in/),
  ]);
});

it('the command about a full prefix has the prefix itself, not the escapes with which it is shown', async () => {
  const quotas = [{ prefix: btoa('a '), used_bytes: '99', limit_bytes: '100' }];
  const findings = await findingsWith({ 'usage/status': { quotas } }, 'quorate_prefix_quota_bytes{prefix="#1"} 100\n');
  const full = findings.find(({ text }) => text.includes('below a\\x20 and'));
  expect(full?.command).toMatch(/ usage 'a '$/);
});

it('a watch that is far behind, or whose client does not read, gets a note', async () => {
  const lag = (revisions: string, unsent_bytes = '0') => ({
    caller: { address: 'c:1' },
    revisions,
    unsent_bytes,
  });
  const notesWith = async (activity: object, slowWatchers = 3) => {
    const metrics = `etcd_debugging_mvcc_slow_watcher_total ${slowWatchers}\n`;
    const findings = await problemsWith({ 'activity/status': activity }, metrics, true);
    return findings.filter((text) => !text.includes('only one member'));
  };
  expect(await notesWith({ lagging: [lag('2000'), lag('20', '100'), lag('10')] })).toEqual([
    expect.stringMatching(/^note: A watch from c:1 is 2,000 revisions behind at m1, the worst of 2 that lag/),
  ]);
  expect(await notesWith({ lagging: [lag('10')] })).toEqual([]);
  expect(await notesWith({ lagging: [lag('2000')] }, 0)).toEqual([]);
  expect(await notesWith(new Error('permission denied'))).toEqual([]);
});

it('members are asked who holds their watches if they have many together', async () => {
  const members = ['1', '2', '3'].map((id) => ({ ID: id, name: `m${id}`, clientURLs: [`http://m${id}:2379`] }));
  const changes = {
    'cluster/member/list': { members },
    'activity/status': { holders: [{ caller: { user: 'ann', address: 'c:1' }, watches: '400' }] },
  };
  expect(await problemsWith(changes, 'etcd_debugging_mvcc_watcher_total 400\n', true)).toContainEqual(
    expect.stringMatching(/^note: m1, m2 and m3 hold 1,200 watches for ann at c\./),
  );
});
