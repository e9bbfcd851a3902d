import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { applyRequest } from './apply-request.ts';
import { askEtcd } from './ask-etcd.ts';
import { RealEtcd } from './real-etcd.ts';
import { digest, recordedCount, recordedRequests } from './recorded.ts';
import { openTestStore } from './test-store.ts';

// Records the responses of the real etcd, with which `recorded-responses.test.ts` compares our store's. Requests are
// skipped (`-`) if etcd's API layer rejects them, or if etcd 3.5 reports their errors in a different order than 3.7.
// Our store handles the requests too, because the generator needs its revision.
const etcd = await RealEtcd.start();
const ours = await openTestStore();
const requests = recordedRequests();
const digests: string[] = [];
for (let count = 0; count < recordedCount; count++) {
  const request = requests.next(ours.store.revision);
  const theirs = await askEtcd(etcd, request);
  if (theirs.error?.includes('duplicate key')) {
    digests.push('-');
    continue;
  }
  const response = (await applyRequest(ours, request)) as { error?: string };
  digests.push(request.kind === 'txn' && response.error !== undefined ? '-' : digest(theirs));
}
await etcd.stop();
const lines = Array.from({ length: Math.ceil(digests.length / 12) }, (_, i) => digests.slice(i * 12, i * 12 + 12).join(' '));
writeFileSync(join(import.meta.dirname, 'etcd-3.5.30.txt'), `${lines.join('\n')}\n`);
process.exit(0);
