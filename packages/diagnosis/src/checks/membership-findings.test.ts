import { expect, it } from 'vitest';
import type { ClusterSource } from './cluster-source.ts';
import { findingsOf } from './findings.ts';
import { readCluster } from './read-cluster.ts';

const members = ['1', '2', '3'].map((id) => ({
  ID: id,
  name: `m${id}`,
  peerURLs: [`http://m${id}:2380`],
  clientURLs: [`http://m${id}:2379`],
}));
const changed = (fields: object) => members.map((member) => (member.ID === '3' ? { ...member, ...fields } : member));

interface Cluster {
  /** The lists with which the second member responds, one after the other. */
  readonly second?: (object[] | Error)[];
  readonly all?: object[];
  readonly status?: (id: string) => object;
  readonly metrics?: string;
}

async function findings({ all = members, second = [all], status, metrics = '' }: Cluster) {
  const source: ClusterSource = {
    async call<Answer>(path: string, _request: object, id = '1') {
      const response = { header: { member_id: id } };
      if (path === 'build/status') throw new Error('unknown service');
      if (path === 'maintenance/status')
        return { ...response, version: '3.7.1', leader: '1', ...status?.(id) } as Answer;
      if (path !== 'cluster/member/list') return response as Answer;
      const list = id !== '2' ? all : second.length > 1 ? second.shift() : second[0];
      if (list instanceof Error) throw list;
      return { ...response, members: list } as Answer;
    },
    fetchText: async () => metrics,
    keyText: String,
  };
  const found = findingsOf(await readCluster(source), () => undefined);
  return found.map(({ level, text, command }) => `${level}: ${text} ${command ?? ''}`);
}

it('equal lists are not reported, nor a change between two responses', async () => {
  expect(await findings({})).toEqual([]);
  expect(await findings({ second: [members.slice(1), members] })).toEqual([]);
});

it.each([
  {
    list: changed({ isLearner: true }),
    text: /^critical: .* m3 \(3\): .* a voter .* m1 and m3, but a learner .* promote 3/,
  },
  {
    list: changed({ peerURLs: ['http://old'] }),
    text: /^warning: .* a voter at http:\/\/old for m2.* member update 3/,
  },
  { list: members.slice(0, 2), text: /^critical: .* but no member for m2.* It is running, so keep it.* time. $/ },
  { list: new Error('timed out'), text: /^unchecked: Could not read the list of members of m2: timed out/ },
])('a member with another list is named: $text', async ({ list, text }) => {
  expect(await findings({ second: [list] })).toEqual([expect.stringMatching(text)]);
});

it('a member that some do not list is to be removed only if it is silent', async () => {
  const status = (id: string) => {
    if (id === '3') throw new Error('timed out');
    return {};
  };
  expect(await findings({ second: [members.slice(0, 2)], status })).toContainEqual(
    expect.stringMatching(/^critical: .* member remove 3$/),
  );
});

it('a voter that takes itself for a learner is named', async () => {
  expect(await findings({ status: (id) => ({ isLearner: id === '3' }) })).toEqual([
    expect.stringMatching(/^critical: .* for m1 and m2, but a learner for m3/),
  ]);
});

it('one voter beside two learners is a warning', async () => {
  const all = members.map((member) => ({ ...member, isLearner: member.ID !== '1' }));
  expect(await findings({ all })).toContainEqual(expect.stringMatching(/^warning: m2 is a learner.* promote 2/));
});

it('differences that the members have found are reported', async () => {
  const metrics = 'quorate_differing_state{part="users"} 1\nquorate_differing_state{part="leases"} 0\n';
  expect(await findings({ metrics })).toEqual([expect.stringMatching(/^critical: .* different users or roles/)]);
});
