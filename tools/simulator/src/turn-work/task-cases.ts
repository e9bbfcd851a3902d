import type { MemberSettings, TaskName } from '@quorate/member';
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

const backup = { to: '/backups', keyFile: '', keepMs: 86_400_000, verifyEveryMs: 5_000 };

/** Whether the backups of the current revision have been verified. */
function isVerified({ services, revision }: Workbench): boolean {
  const { problem, verifiedRevision } = services.backups?.verification ?? {};
  if (problem !== undefined) throw new Error(problem);
  return verifiedRevision === revision;
}

/** What to run for each background task. The compiler keeps this complete. */
export const taskCases: Readonly<Record<TaskName, Cases>> = {
  version: always,
  roles: always,
  origin: always,
  selfPromotion: always,
  dataFiles: always,
  positions: always,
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
      running({ backup: { ...backup, copyEveryMs: 1_000 } }, (bench) => () => isVerified(bench)),
    ),
    'a verification of segments': async (bench) => {
      await bench.start({ backup });
      await bench.until(() => isVerified(bench));
      await overwrite(bench);
      await bench.measured(async () => {
        // The restore then removes the earlier versions, which are scattered over the file.
        await bench.call(services['etcdserverpb.KV'].Compact, { revision: bench.revision });
        await bench.until(() => isVerified(bench));
      });
      await bench.start();
    },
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
