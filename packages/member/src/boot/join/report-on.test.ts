import { clusterMember } from '@quorate/snapshot';
import type { ClusterMember } from '@quorate/snapshot/cluster';
import { expect, it } from 'vitest';
import { successorOf } from '../../state/cluster/successor.ts';
import { reportOn, type Survey } from './report-on.ts';

const member = (id: bigint) => clusterMember({ id, name: `m${id}`, peerUrls: [`m${id}`], clientUrls: ['client'] });
const [used, unused] = [member(3n), { ...member(3n), clientUrls: [] }];
const added = clusterMember({ id: 7n, peerUrls: ['m3'] });
const listing = (...own: ClusterMember[]) => ({ clusterId: 9n, members: [member(1n), member(2n), ...own] });
const markerOf = (memberId: bigint) => ({ marker: { path: '', memberId, otherUrls: [] } });

/** Member 3 has an empty directory, and the others have these views. */
function survey(views: readonly Survey['others'][number]['view'][], changes: Partial<Survey> = {}): Survey {
  const others = views.map((view, at) => ({ urls: [`m${at + 1}`], view }));
  const disk = { isEmpty: true, replacing: undefined, marker: undefined };
  return { ...disk, isFounder: true, ownUrls: ['m3'], others, ...changes };
}

it.each([
  ['a lone founder', survey([]), 'founding', undefined],
  ['a lone founder with a marker file', survey([], markerOf(3n)), 'unknown', undefined],
  ['all others expect it', survey(['founding', listing(unused)]), 'founding', undefined],
  ['one is silent', survey([undefined, listing(unused)]), 'no-quorum', ['quorum']],
  ['one has seen it run', survey([listing(used), listing(unused)]), 'no-quorum', ['quorum']],
  ['it has files', survey([listing(added), listing(added)], { isEmpty: false }), 'no-quorum', ['quorum']],
  ['it was added', survey([undefined, listing(added)]), 'added', ['all-expect-it', 'quorum']],
  ['it has started since', survey([listing(added)], markerOf(7n)), 'added', ['quorum', 'all-expect-it']],
  ['the same, and one is silent', survey([undefined, listing(added)], markerOf(7n)), 'added', ['quorum']],
])('the first responses: %s', (_name, given, peers, checks) => {
  const report = reportOn(given);
  expect([report.peers, report.checks]).toEqual([peers, checks]);
});

it.each([
  ['used', listing(used), undefined],
  ['unlisted', listing(), undefined],
  ['unused', listing(successorOf(used)), undefined],
  ['successor', listing(successorOf(used)), used],
])('a certain view overrules the first responses: %s', (peers, certain, replacing) => {
  expect(reportOn(survey([listing(unused)], { replacing }), certain).peers).toBe(peers);
});
