import { UsageRequest } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { call, laterAuthentication, mockPipeline } from './testdata/mock-pipeline.ts';
import { usageMethod } from './usage-method.ts';

it('a count of all keys is refused if authentication restricts its caller by the time it is done', async () => {
  const { auth, authorization, enable, refusal } = laterAuthentication();
  const database = { sizeBytes: () => 1, sizeInUseBytes: () => 1 };
  const rest = { backend: { database }, clusterStore: { downgrade: {} }, alarms: { list: () => [] } };
  const state = { ...rest, auth, store: { revision: 1, compactRevision: 0 } };
  const pipeline = mockPipeline({ authorization, state, status: () => ({}) });
  const usage = { count: async () => enable(), quotas: () => [] };
  const method = usageMethod({ pipeline, backend: {} as never }, usage as never, 1);
  if (method.kind !== 'unary') expect.fail();
  await expect(method.handle(UsageRequest.create(), new Uint8Array(), call as never)).rejects.toBe(refusal);
});
