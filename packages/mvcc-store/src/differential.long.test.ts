import { Event } from '@quorate/protocol';
import { findRealEtcd } from '@quorate/real-etcd';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { applyRequest } from './testdata/apply-request.ts';
import { askEtcd, type ComparableResponse } from './testdata/ask-etcd.ts';
import { inspectRequest } from './testdata/inspect-request.ts';
import { Listener } from './testdata/listener.ts';
import { RandomRequests, type StoreRequest } from './testdata/random-requests.ts';
import { RealEtcd } from './testdata/real-etcd.ts';
import { openTestStore, printedSeed, type TestStore } from './testdata/test-store.ts';
import { WatchHub } from './watch/watch-hub.ts';

const etcdProgram = findRealEtcd('etcd', '3.5');

const requestsPerSeed = 700;
/** Reasons for rejecting a txn. etcd 3.5 checks all of its puts before its ranges; since 3.6 the first error wins. */
const checkErrors = [
  'etcdserver: mvcc: required revision has been compacted',
  'etcdserver: mvcc: required revision is a future revision',
  'etcdserver: key not found',
  'etcdserver: requested lease not found',
];
/** Errors that etcd returns before a request reaches its store. Our service layer does the same. */
const apiErrors: readonly string[] = ['etcdserver: duplicate key given in txn request'];

describe.runIf('path' in etcdProgram)('beside the real etcd', () => {
  let etcd: RealEtcd;
  beforeAll(async () => {
    etcd = await RealEtcd.start();
  }, 30_000);
  afterAll(() => etcd.stop());

  it('random requests have the same responses and hashes', async () => {
    const { random } = printedSeed('differential');
    let ours = await openTestStore();
    const requests = new RandomRequests(random);
    for (let count = 0; count < requestsPerSeed; count++) {
      const request = requests.next(ours.store.revision);
      if (mayCrashEtcd(request)) continue;
      const theirs = await askEtcd(etcd, request);
      if (typeof theirs.error === 'string' && apiErrors.includes(theirs.error)) continue;
      const answer = await applyRequest(ours, request);
      if (request.kind === 'txn' && isCheckError(answer) && isCheckError(theirs)) continue;
      expect(answer, `request ${count}: ${inspectRequest(request)}`).toEqual(theirs);
      if (count % 250 === 249) {
        ours = await ours.reopen();
        await etcd.restart();
      }
    }
    for (const revision of [0, Math.max(1, ours.store.compactRevision), ours.store.revision]) {
      const request: StoreRequest = { kind: 'hashKv', revision };
      expect(await applyRequest(ours, request)).toEqual(await askEtcd(etcd, request));
    }
    await compareHistory(ours, etcd);
    expect(ours.failures).toEqual([]);
  }, 60_000);
});

/** Watches all history that is not compacted, with previous values, on both stores. */
async function compareHistory({ store, clock }: TestStore, etcd: RealEtcd): Promise<void> {
  const start = Math.max(1, store.compactRevision);
  const range = { key: new Uint8Array(1), rangeEnd: new Uint8Array(1), prevKv: true };
  const theirs = await etcd.watch({ ...range, startRevision: start }, store.revision);
  const listener = new Listener(new WatchHub({ store, clock }));
  listener.watch(0, '\0', '\0', { startRevision: start, prevKv: true });
  await clock.runTurns();
  expect(listener.batches.flat().map((event) => Event.decode(event))).toEqual(theirs);
}

/** etcd 3.5 panics if a txn deletes all keys from one on, and then keeps the value or lease of one of them. */
function mayCrashEtcd(request: StoreRequest): boolean {
  const text = inspectRequest(request);
  return text.includes('"rangeEnd":"\\u0000","prevKv"') && /"ignore(Value|Lease)":true/.test(text);
}

function isCheckError(answer: unknown): boolean {
  const { error } = answer as ComparableResponse;
  return error !== undefined && checkErrors.includes(error);
}
