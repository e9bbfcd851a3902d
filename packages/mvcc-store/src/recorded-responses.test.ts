import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { applyRequest } from './testdata/apply-request.ts';
import { inspectRequest } from './testdata/inspect-request.ts';
import { digest, recordedCount, recordedRequests } from './testdata/recorded.ts';
import { openTestStore } from './testdata/test-store.ts';

/** Recorded by `testdata/record.ts`: a digest of each of etcd's responses, or `-` for a request that is skipped. */
const recorded = readFileSync(join(import.meta.dirname, 'testdata/etcd-3.5.30.txt'), 'utf8')
  .trim()
  .split(/\s+/);

it('gives the same responses as recorded from etcd', async () => {
  const ours = await openTestStore();
  const requests = recordedRequests();
  expect(recorded).toHaveLength(recordedCount);
  for (const [count, expected] of recorded.entries()) {
    const request = requests.next(ours.store.revision);
    if (expected === '-') continue;
    expect(digest(await applyRequest(ours, request)), `request ${count}: ${inspectRequest(request)}`).toBe(expected);
  }
  expect(ours.failures).toEqual([]);
});
