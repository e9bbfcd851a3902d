import type { Member } from '@quorate/member';
import { Defragmenter } from '@quorate/member';
import { NodeClock } from '@quorate/node-ports';
import { silentLogger } from '@quorate/ports';
import {
  AlarmRequest,
  CompactionRequest,
  CompactionResponse,
  DowngradeAction,
  DowngradeRequest,
  HashKVRequest,
  LeaseGrantRequest,
  LeaseRevokeRequest,
  LeaseTimeToLiveRequest,
  type ResponseHeader,
} from '@quorate/protocol';
import { Sharing } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { createEtcdBackend } from './etcd-backend.ts';
import { call, mockPipeline } from './testdata/mock-pipeline.ts';

const tookEffectAt = 5;

/**
 * A member on which every request takes effect at revision 5, and which has written 100 more revisions by the time it
 * answers.
 */
function busyMember(): Member {
  const store = { revision: 3 };
  const effect = async <T extends object>(result: T) => {
    store.revision = tookEffectAt + 100;
    return { ...result, revision: tookEffectAt };
  };
  const member = {
    clusterId: 1n,
    id: 2n,
    term: 3,
    hasRoomFor: () => true,
    nextRequestId: () => 9n,
    linearizableBarrier: async () => {},
    propose: () => effect({ id: 9n, ttl: 10, done: Promise.resolve(), alarms: [] }),
    leases: { timeToLive: () => effect({ lease: undefined }) },
    version: { setDowngrade: () => effect({}) },
    state: {
      lessor: { minTtlSeconds: 1 },
      store: Object.assign(store, {
        hashKv: () => effect({ hash: 1, compactRevision: -1, hashRevision: 2 }),
        hash: () => effect({ hash: 1 }),
      }),
      alarms: { isActive: () => false },
      clusterStore: { clusterVersion: '3.7.0', downgrade: { enabled: true, targetVersion: '3.6.0' } },
      flush: async () => {},
    },
  };
  return member as unknown as Member;
}

type Backend = ReturnType<typeof createEtcdBackend>;
const none = new Uint8Array(0);

it.each<[string, (backend: Backend) => Promise<{ header: ResponseHeader | undefined }>]>([
  ['LeaseGrant', ({ lease }) => lease.grant(LeaseGrantRequest.create({ ttl: 10 }), none, call)],
  ['LeaseRevoke', ({ lease }) => lease.revoke(LeaseRevokeRequest.create({ id: 9n }), none, call)],
  ['LeaseTimeToLive', ({ lease }) => lease.timeToLive(LeaseTimeToLiveRequest.create({ id: 9n }), call)],
  [
    'Compact',
    async ({ kv }) => {
      const response = await kv.compact(CompactionRequest.create({ revision: 2, physical: true }), none, call);
      return CompactionResponse.decode(response as Uint8Array);
    },
  ],
  ['Alarm', ({ maintenance }) => maintenance.alarm(AlarmRequest.create(), none, call)],
  ['Hash', ({ maintenance }) => maintenance.hash(call)],
  ['HashKV', ({ maintenance }) => maintenance.hashKv(HashKVRequest.create(), call)],
  [
    'Downgrade',
    ({ maintenance }) => maintenance.downgrade(DowngradeRequest.create({ action: DowngradeAction.Cancel }), call),
  ],
])('%s tells the revision at which it took effect, not that of its answer', async (_name, ask) => {
  const member = busyMember();
  const common = { clock: new NodeClock(), logger: silentLogger };
  const defragmenter = new Defragmenter(member, { ...common, databasePath: 'db' });
  const backend = createEtcdBackend(mockPipeline({ ...member }), {
    ...common,
    defragmenter,
    quotaBytes: 0,
    sharing: new Sharing(common),
  });
  expect((await ask(backend)).header?.revision).toBe(tookEffectAt);
});
