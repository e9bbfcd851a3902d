import { expect, it } from 'vitest';
import type { ClusterSource } from './cluster-source.ts';
import { findingsOf } from './findings.ts';
import { readCluster } from './read-cluster.ts';

/** The findings about a healthy member, some of whose answers differ. */
async function problemsWith(
  changes: Readonly<Record<string, object>>,
  metrics = '',
  withNotes = false,
): Promise<string[]> {
  const header = { member_id: '1' };
  const answers: Record<string, object> = {
    'cluster/member/list': { header, members: [{ ID: '1', name: 'm1', clientURLs: ['http://m1:2379'] }] },
    'maintenance/status': { header, version: '3.7.0', leader: '1' },
    'build/status': { version: '0.1.0', commit: 'a' },
    ...changes,
  };
  const source: ClusterSource = {
    async call<Answer>(path: string) {
      const answer = answers[path] ?? {};
      if (answer instanceof Error) throw answer;
      return answer as Answer;
    },
    fetchText: async () => metrics,
    keyText: (key) => new TextDecoder().decode(key),
  };
  const findings = findingsOf(await readCluster(source), () => undefined);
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
