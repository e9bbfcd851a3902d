import { expect, it } from 'vitest';
import { agreementOf } from './agreement-findings.ts';
import type { ClusterSource } from './cluster-source.ts';
import { findingsOf } from './findings.ts';
import { readCluster } from './read-cluster.ts';
import { stopAnswersOf } from './stop-answers.ts';

const members = ['1', '2', '3'].map((ID) => ({
  ID,
  name: `m${ID}`,
  clientURLs: ['http://all:2379', `http://m${ID}:2379`],
}));

/** The first member leads a cluster of its own, with a higher term. The second leads the third. */
async function split(through: string, founder: { cluster_id: string; member_id: string }, metrics = '') {
  const source: ClusterSource = {
    async call<Answer>(path: string, _request: object, id = through) {
      const header = id === '1' ? { ...founder, revision: '1' } : { cluster_id: '10', member_id: id, revision: '5000' };
      const status = { version: '3.6.14', leader: id === '1' ? '1' : '2', raftTerm: id === '1' ? '9' : '2' };
      if (path === 'maintenance/status') return { header, ...status } as Answer;
      return { header, members: id === '1' ? members.slice(0, 1) : members } as Answer;
    },
    fetchText: async () => `etcd_server_proposals_applied_total 9\nquorate_agreed_revision 1\n${metrics}`,
    keyText: String,
  };
  const view = await readCluster(source);
  return { view, findings: findingsOf(view, () => undefined).filter(({ level }) => level !== 'note') };
}

it.each([
  [{ cluster_id: '11', member_id: '1' }, 'the id b instead of a'],
  [{ cluster_id: '11', member_id: '7' }, 'the id b instead of a'],
  [{ cluster_id: '10', member_id: '1' }, 'the same id'],
])('the founder of a second cluster is named, and nobody else: %o', async (founder, id) => {
  for (const through of ['2', '3']) {
    const { view, findings } = await split(through, founder);
    expect(findings).toMatchObject([{ level: 'critical', condition: 'two-clusters' }]);
    expect(findings[0]?.text).toMatch(new RegExp(`^m1 .* of m2 and m3 .* ${id}.* revision 1, .* 5,000.* stop m1`));
    expect(findings[0]?.command).toContain('--endpoints http://m1:2379,http://m2:2379,http://m3:2379 ');
    expect(agreementOf(view)).toBeUndefined();
    expect(JSON.stringify(findings)).not.toContain('member remove');
    expect(stopAnswersOf(view).text).toContain('m1 serves another cluster');
  }
});

it('the founder alone tells of the members that call it', async () => {
  const calls = ['2', '3'].map((id) => `quorate_foreign_peers{Remote="${id}",cluster_id="a",address="10.0.0.${id}"} 1`);
  const { findings } = await split('1', { cluster_id: '11', member_id: '1' }, calls.join('\n'));
  expect(findings).toMatchObject([
    {
      level: 'critical',
      text: expect.stringMatching(/id a instead of b, takes m1 .* 2 at 10.0.0.2 and 3 at 10.0.0.3/),
    },
  ]);
});
