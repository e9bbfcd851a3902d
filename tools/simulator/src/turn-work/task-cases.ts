import type { MemberSettings, TaskName } from '@quorate/member/internal';
import { assert } from '@quorate/ports';
import { services } from '@quorate/protocol';
import { after, backUp, type Case, type Cases } from './method-cases.ts';
import { dataLease, type Workbench } from './workbench.ts';

/** Starts the member with a task turned on, and measures until the condition that `begin` returns holds. */
function running(settings: Partial<MemberSettings>, begin: (bench: Workbench) => () => boolean): Case {
  return async (bench) => {
    await bench.start(settings);
    const isDone = begin(bench);
    await bench.measured(() => bench.until(isDone));
    await bench.start();
  };
}

const forMs = (ms: number) => (bench: Workbench) => {
  const { virtual } = bench.meter;
  const untilMs = virtual.monotonicMs() + ms;
  return () => virtual.monotonicMs() > untilMs;
};

/** These run on every member, and so beside all other cases too. */
const always: Cases = { 'an idle member': (bench) => bench.measured(() => bench.until(forMs(5_000)(bench))) };

const overwrite: Case = (bench) => bench.writeData(dataLease);

/** A start loads its database in the same way. */
export const loadingCases: Cases = {
  'a snapshot takes the place of the database': async (bench) => {
    const { disk, member } = bench;
    const [path, received] = ['/data/member/snap/db', '/data/member/snap/received'];
    await bench.settle(member.state.flush());
    disk.place(received, disk.contents(path) as Uint8Array);
    await bench.measured(() => bench.settle(member.state.replace(path, () => disk.rename(received, path))));
    assert(member.state.lessor.keyCount(dataLease) === bench.size, 'all keys are attached to their lease');
    await bench.start();
  },
};

/** What to run for each background task. The compiler keeps this complete. */
export const taskCases: Readonly<Record<TaskName, Cases>> = {
  version: always,
  roles: always,
  origin: always,
  selfPromotion: always,
  dataFiles: always,
  damageResponse: always,
  urlUpdate: { without: 'it needs other members, and applies the entry of MemberUpdate' },
  scrubber: { 'a pass': running({ scrubBytesPerSecond: 10 * 2 ** 20 }, forMs(3_000)) },
  corruption: { 'a periodic check': running({ corruptCheckMs: 1_000 }, forMs(3_000)) },
  backups: {
    'a large deletion': async (bench) => {
      await backUp(bench);
      await bench.measured(async () => {
        await bench.call(services['etcdserverpb.Lease'].LeaseRevoke, { id: dataLease });
        await bench.until(() => bench.services.backups?.status.savedRevision === bench.revision);
      });
      await bench.start();
    },
    'a base backup and its verification': after(
      overwrite,
      running(
        { backup: { to: '/backups', keyFile: '', keepMs: 86_400_000, copyEveryMs: 1_000, verifyEveryMs: 1_000 } },
        forMs(4_000),
      ),
    ),
  },
  autoCompactor: {
    'all history': async (bench) => {
      await overwrite(bench);
      await running(
        { autoCompaction: { mode: 'periodic', retentionMs: 1_000 } },
        ({ member }) =>
          () =>
            member.state.store.counters.compactedRecords > 0,
      )(bench);
    },
  },
  autoDefragmenter: {
    'a sparse file': running({ autoDefragRatio: 0.9, autoDefragGainBytesMin: 1 }, ({ member: { state } }) => {
      const { sizeBytes } = state;
      return () => state.sizeBytes < sizeBytes;
    }),
  },
};
