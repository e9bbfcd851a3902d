import type { NewMemberOptions, RestoredMember } from '@quorate/snapshot';
import { expect, it } from 'vitest';
import { restoreSummary } from './restore-summary.ts';

const member = (name: string) => ({
  id: name,
  name,
  peerUrls: [`http://${name}:2380`],
  clientUrls: [`http://${name}:2379`],
});

it.each([
  [['a', 'b', 'c'], {}, ['This is a cluster of one. To restore a, b, c, use --member NAME on each machine instead.']],
  [['a'], {}, []],
  [['a', 'b', 'c'], { initialCluster: 'default=http://localhost:2380' }, []],
])('a plain restore of the members %j with %j says %j', (names, options, expected) => {
  const restored = {
    members: [member('default')],
    memberId: 'default',
    leftOut: names.map(member),
    setAside: [],
    revisions: { from: 1, to: 1 },
  };
  expect(restoreSummary(restored as unknown as RestoredMember, options as NewMemberOptions)).toEqual(expected);
});
