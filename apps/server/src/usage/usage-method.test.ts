import { UsageRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { usageMethod } from './usage-method.ts';

it('a count of all keys is refused if authentication restricts its caller by the time it is done', async () => {
  let readable: never[] | undefined;
  const count = async () => {
    readable = [];
    return {};
  };
  const member = {
    admission: { permissions: { requireCurrent: () => {} } },
    state: { auth: { readableRanges: () => readable }, store: { revision: 1, compactRevision: 0 } },
  };
  const method = usageMethod(
    { count, quotas: () => [] } as never,
    member as never,
    { maintenance: { status: async () => ({}) }, member: { clusterId: 1n, memberId: 1n, raftTerm: () => 1 } } as never,
    { of: () => ({ name: 'ada', revision: 1 }) } as never,
  );
  if (method.kind !== 'unary') expect.fail();
  const answer = method.handle(UsageRequest.create(), new Uint8Array(), { peer: {} } as never);
  await expect(answer).rejects.toMatchObject({ code: 'old-revision' });
});
