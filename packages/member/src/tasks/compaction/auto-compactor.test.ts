import { StoreError } from '@quorate/mvcc-store';
import { silentLogger } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { describe, expect, it } from 'vitest';
import { AutoCompactor } from './auto-compactor.ts';
import { PeriodicSchedule } from './periodic-schedule.ts';
import { RevisionSchedule } from './revision-schedule.ts';

const minuteMs = 60_000;

function setUp(policy: { readonly retentionMs: number } | { readonly retentionRevisions: number }) {
  const clock = new VirtualClock();
  const store = { revision: 1, isLeader: true, bytesInUse: 0, failure: undefined as Error | undefined };
  const compactions: { atMinute: number; revision: number }[] = [];
  const revision = () => store.revision;
  const schedule =
    'retentionMs' in policy
      ? new PeriodicSchedule(clock, revision, policy.retentionMs)
      : new RevisionSchedule({ ...policy, clock, revision, bytesInUse: () => store.bytesInUse, quotaBytes: 800 });
  const target = {
    isLeader: () => store.isLeader,
    async compact(revision: number) {
      if (store.failure !== undefined) throw store.failure;
      compactions.push({ atMinute: clock.monotonicMs() / minuteMs, revision });
      store.bytesInUse = 10;
    },
  };
  const compactor = new AutoCompactor(schedule, target, clock, silentLogger);
  compactor.start();
  /** Lets minutes pass, with ten new revisions in each. */
  const live = async (minutes: number) => {
    for (let minute = 0; minute < minutes; minute++) {
      await clock.advance(minuteMs);
      store.revision += 10;
    }
  };
  return { clock, store, compactions, compactor, live };
}

describe('history by revisions', () => {
  it('is checked every five minutes and kept for the retention', async () => {
    const { compactions, live } = setUp({ retentionRevisions: 60 });
    await live(16);
    expect(compactions).toEqual([
      { atMinute: 10, revision: 31 },
      { atMinute: 15, revision: 81 },
    ]);
  });

  it('is checked early on the leader after writes of an eighth of the quota', async () => {
    const { store, compactions, live } = setUp({ retentionRevisions: 15 });
    store.isLeader = false;
    await live(2);
    store.bytesInUse = 99;
    await live(1);
    store.bytesInUse = 100;
    await live(1);
    expect(compactions).toEqual([]);
    store.isLeader = true;
    await live(1);
    expect(compactions).toEqual([{ atMinute: 4 + 1 / 120, revision: 26 }]);
    store.bytesInUse = 109;
    await live(1);
    store.bytesInUse = 110;
    await live(1);
    expect(compactions.slice(1)).toEqual([{ atMinute: 6 + 1 / 120, revision: 46 }]);
  });

  it('is never compacted if all of it is to be kept', async () => {
    const { store, compactions, live } = setUp({ retentionRevisions: 1_000 });
    store.bytesInUse = 700;
    await live(20);
    expect(compactions).toEqual([]);
  });
});

describe('history by time', () => {
  it('is compacted once it is older than the retention', async () => {
    const { compactions, live } = setUp({ retentionMs: 10 * minuteMs });
    await live(31);
    expect(compactions).toEqual([
      { atMinute: 10, revision: 1 },
      { atMinute: 20, revision: 91 },
      { atMinute: 30, revision: 191 },
    ]);
  });

  it('is compacted hourly if the retention is long', async () => {
    const { compactions, live } = setUp({ retentionMs: 180 * minuteMs });
    await live(310);
    expect(compactions.map(({ atMinute }) => atMinute)).toEqual([180, 240, 300]);
    expect(compactions.map(({ revision }) => revision)).toEqual([1, 591, 1_191]);
  });

  it('is not compacted again while nothing changes', async () => {
    const { clock, compactions } = setUp({ retentionMs: minuteMs });
    await clock.advance(5 * minuteMs);
    expect(compactions).toEqual([{ atMinute: 1, revision: 1 }]);
  });

  it('is compacted only by the leader', async () => {
    const { store, compactions, live } = setUp({ retentionMs: 10 * minuteMs });
    store.isLeader = false;
    await live(15);
    expect(compactions).toEqual([]);
    store.isLeader = true;
    await live(1);
    expect(compactions).toEqual([{ atMinute: 16, revision: 51 }]);
  });

  it('is retried soon after a failure, but not if another client compacted', async () => {
    const { store, compactions, live } = setUp({ retentionMs: 10 * minuteMs });
    store.failure = new Error('etcdserver: request timed out');
    await live(12);
    store.failure = undefined;
    await live(1);
    expect(compactions).toEqual([{ atMinute: 13, revision: 21 }]);
    store.failure = new StoreError('compacted');
    await live(10);
    store.failure = undefined;
    await live(5);
    expect(compactions).toHaveLength(1);
  });
});

it('a stopped compactor sets no more timers', async () => {
  const { clock, compactions, compactor, live } = setUp({ retentionMs: 10 * minuteMs });
  compactor.stop();
  expect(clock.busy).toBe(false);
  await live(30);
  expect(compactions).toEqual([]);
});
