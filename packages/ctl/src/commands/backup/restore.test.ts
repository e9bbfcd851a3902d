import { expect, it } from 'vitest';
import { differenceFrom } from './restore.ts';

it.each([
  [0xabn, 10, undefined],
  [0xabn, 11, 'the running cluster is at revision 11, and the backups end at 10'],
  [0xabn, 9, expect.stringMatching(/at revision 9, .* a clone's backups$/)],
  [0xcdn, 9, undefined],
])('a restore of revision 10 beside cluster %s at revision %i', (clusterId, revision, warning) => {
  const restored = { revision: 10, originalClusterId: '00000000000000ab' };
  expect(differenceFrom({ clusterId, revision }, restored)).toEqual(warning);
});
