import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it, vi } from 'vitest';
import { LeaseError } from '../../state/lease/lease-error.ts';
import type { Lessor } from '../../state/lease/lessor/lessor.ts';
import type { Leadership } from '../leadership/leadership.ts';
import { LeaseRequests, type LeaseRequestsOptions } from './lease-requests.ts';

interface FakeLessor {
  isPrimary: boolean;
  renew: (id: bigint) => Promise<number>;
  renewAtOnce: (id: bigint) => number | undefined;
  isExpired: (id: bigint) => boolean;
}

/** A leader with one lease; `confirm` stands in for the confirmation by a quorum. */
function leader(confirm: (lessor: FakeLessor) => Promise<void> = async () => {}) {
  const clock = new VirtualClock();
  const lessor: FakeLessor = {
    isPrimary: true,
    renew: async () => 10,
    renewAtOnce: () => undefined,
    isExpired: () => true,
  };
  const revoked: bigint[] = [];
  let confirmations = 0;
  const ask = async () => {
    confirmations++;
    await confirm(lessor);
  };
  const requests = new LeaseRequests({
    clock,
    lessor: lessor as unknown as Lessor,
    leadership: { isLeader: true } as Leadership,
    remote: {
      serverVersion: async () => '3.7.1',
      renewLease: async () => undefined,
      renewLeases: async () => [],
      leaseTimes: async () => [],
      leaseTimeToLive: async () => undefined,
      promote: async () => [],
    },
    requestTimeoutMs: 7000,
    revision: () => 1,
    asker: () => ({ memberId: 1n, term: 1 }),
    authRevision: () => 0,
    electionMs: 1000,
    leaderUrls: () => [],
    takesBatches: () => true,
    takesQuestionBatches: () => true,
    confirmLeadership: ask,
    barrier: ask,
    revoke: async (id) => revoked.push(id),
  });
  return { clock, lessor, requests, revoked, confirmations: () => confirmations };
}

it('a leader renews leases, and asks a quorum once in half an election timeout', async () => {
  const { clock, requests, confirmations } = leader();
  expect(await requests.renewHere(1n)).toBe(10);
  await clock.advance(499);
  expect(await requests.renewHere(1n)).toBe(10);
  expect(confirmations()).toBe(1);
  await clock.advance(1);
  expect(await requests.renewHere(1n)).toBe(10);
  expect(confirmations()).toBe(2);
});

it('a leader renews a lease at once only while its confirmation holds', async () => {
  const { clock, lessor, requests } = leader();
  lessor.renewAtOnce = () => 10;
  expect(requests.renewAtOnce(1n)).toBeUndefined();
  await requests.renewHere(1n);
  expect(requests.renewAtOnce(1n)).toBe(10);
  await clock.advance(500);
  expect(requests.renewAtOnce(1n)).toBeUndefined();
});

it.for([
  [0, 7, 0],
  [7, 7, 0],
  [6, 7, 1],
  [7, undefined, 1],
])(
  'with users of revision %s, and %s at the leader, a list of keys takes %i reads',
  async ([own, authRevision, reads]) => {
    const barrier = vi.fn(async () => {});
    const leader = { leaderUrls: () => ['url'], leaderKind: () => 'batching', revision: () => 1, asker: () => {} };
    const member = {
      clock: new VirtualClock(),
      leadership: {},
      lessor: { keyCount: () => 1 },
      authRevision: () => own,
    };
    const options = { ...leader, ...member, barrier, remote: { leaseTimeToLive: async () => ({ authRevision }) } };
    await new LeaseRequests(options as unknown as LeaseRequestsOptions).timeToLive(1n, true);
    expect(barrier).toHaveBeenCalledTimes(reads ?? 0);
  },
);

it('a leader that no quorum confirms renews no lease', async () => {
  const { requests } = leader(() => Promise.reject(new Error('timeout')));
  await expect(requests.renewHere(1n)).rejects.toThrow('not a primary lessor');
});

it('an unknown lease is looked up again once the leader has applied all committed entries', async () => {
  const { lessor, requests, confirmations } = leader(async (of) => {
    if (confirmations() === 2) of.renew = async () => 10;
  });
  lessor.renew = () => Promise.reject(new LeaseError('lease-not-found'));
  expect(await requests.renew(1n)).toBe(10);
  lessor.renew = () => Promise.reject(new LeaseError('lease-not-found'));
  expect(await requests.renew(2n)).toBeUndefined();
});

it('such a request fails after a second if applying takes too long', async () => {
  const { clock, lessor, requests, confirmations } = leader(() =>
    confirmations() === 1 ? Promise.resolve() : new Promise<void>(() => {}),
  );
  lessor.renew = () => Promise.reject(new LeaseError('lease-not-found'));
  const renewal = requests.renew(1n);
  const refused = expect(renewal).rejects.toThrow('waiting for the applied index took too long');
  await clock.advance(1000);
  await refused;
});

it('in a batch, a lease that waits for the log is undecided, and the others are answered', async () => {
  const { clock, lessor, requests } = leader();
  lessor.renew = async (id) => {
    if (id === 2n) throw new LeaseError('lease-not-found');
    return id === 1n ? 10 : new Promise(() => {});
  };
  const outcomes = requests.renewAllHere([1n, 2n, 3n]);
  await clock.advance(500);
  expect(await outcomes).toEqual([10, 'not-found', 'undecided']);
});

it('a leader that is deposed in the meantime neither renews nor revokes', async () => {
  const { clock, requests, revoked } = leader(async (lessor) => {
    lessor.isPrimary = false;
  });
  await expect(requests.renewHere(1n)).rejects.toThrow('not a primary lessor');
  await expect(requests.renewAllHere([1n])).rejects.toThrow('not a primary lessor');
  requests.expired([1n]);
  await clock.runTurns();
  expect(revoked).toEqual([]);
});

it('a leader that is deposed in the meantime tells no times', async () => {
  const { requests } = leader(async (lessor) => {
    lessor.isPrimary = false;
  });
  await expect(requests.timesHere([1n])).rejects.toThrow('not a primary lessor');
});

it('a leader catches up once for the times of many leases, before it looks at any', async () => {
  const { requests, confirmations } = leader(async (lessor) => {
    Object.assign(lessor, { lookup: (id: bigint) => (id === 1n ? { grantedTtl: 9, remainingTtl: 4 } : undefined) });
  });
  expect(await requests.timesHere([2n, 1n])).toEqual(['not-found', { grantedTtl: 9, remainingTtl: 4 }]);
  expect(confirmations()).toBe(1);
});

it.for([
  [true, 1, 0],
  [false, 0, 2],
] as const)('if the leader takes batches (%s), two questions take %i and %i single requests', async (expected) => {
  const clock = new VirtualClock();
  const times = { grantedTtl: 9, remainingTtl: 4 };
  const remote = {
    leaseTimes: vi.fn(async () => [times, 'not-found']),
    leaseTimeToLive: vi.fn(async (_: unknown, id: bigint) => (id === 1n ? { ...times, keys: [] } : undefined)),
  };
  const leader = { leaderUrls: () => ['url'], takesQuestionBatches: () => expected[0] };
  const own = { clock, leadership: {}, revision: () => 3, asker: () => {}, requestTimeoutMs: 7000 };
  const requests = new LeaseRequests({ ...own, ...leader, remote } as unknown as LeaseRequestsOptions);
  const responses = Promise.all([requests.timeToLive(1n, false), requests.timeToLive(2n, false)]);
  await clock.runTurns();
  expect(await responses).toEqual([
    { revision: 3, lease: { ...times, keys: [] } },
    { revision: 3, lease: undefined },
  ]);
  expect([remote.leaseTimes.mock.calls.length, remote.leaseTimeToLive.mock.calls.length]).toEqual(expected.slice(1));
});

it('expired leases are revoked once a quorum has confirmed the leader', async () => {
  const { clock, requests, revoked } = leader();
  requests.expired(Array.from({ length: 40 }, (_, at) => BigInt(at)));
  await clock.runTurns();
  expect(revoked).toHaveLength(40);
});

it('a lease that was given time again while a quorum was asked is not revoked', async () => {
  const { clock, requests, revoked } = leader(async (lessor) => {
    lessor.isExpired = (id) => id !== 1n;
  });
  requests.expired([1n, 2n]);
  await clock.runTurns();
  expect(revoked).toEqual([2n]);
});

it.for([
  [40, 16],
  [2000, 128],
])('of %i expired leases, %i are revoked at a time', async ([length = 0, count]) => {
  const { requests, confirmations } = leader(() => new Promise(() => {}));
  requests.expired(Array.from({ length }, (_, at) => BigInt(at)));
  expect(confirmations()).toBe(count);
});

it.for([
  [0, 64],
  [1001, 2],
] as const)('a leader is asked about a lease with %i keys on %i connections', async ([size, count]) => {
  const clock = new VirtualClock();
  const leaseTimeToLive = vi.fn(() => new Promise(() => {}));
  const leader = { leaderUrls: () => ['url'] };
  const own = { clock, leadership: {}, lessor: { keyCount: () => size }, revision: () => 1, asker: () => {} };
  const options = { ...own, ...leader, remote: { leaseTimeToLive }, requestTimeoutMs: 7000 };
  const requests = new LeaseRequests(options as unknown as LeaseRequestsOptions);
  for (let asked = 0; asked < 100; asked++) void requests.timeToLive(1n, true);
  await clock.runTurns();
  expect(leaseTimeToLive).toHaveBeenCalledTimes(count);
});

it('a forwarded request that fails after this member was elected ends with a timeout, which clients retry', async () => {
  const clock = new VirtualClock();
  const leadership = { isLeader: false };
  const renewLease = async () => {
    await clock.advance(10);
    leadership.isLeader = true;
    throw new Error('no response from the former leader');
  };
  const leader = { leaderUrls: () => ['url'], takesBatches: () => false };
  const options = { clock, leadership, remote: { renewLease }, ...leader, requestTimeoutMs: 5 };
  const requests = new LeaseRequests(options as unknown as LeaseRequestsOptions);
  const renewal = requests.renew(1n).catch((error) => error);
  await clock.runTurns();
  expect(await renewal).toMatchObject({ code: 'timeout' });
});
