import { SimulatedDisk } from '@quorate/ports/simulated';
import { Sharing } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { readCatalogs } from './catalog/catalog.ts';
import { PastPoints } from './restore/past-points.ts';
import { LoggedCluster } from './testdata/logged-cluster.ts';
import { clusterId, compressionNow } from './testdata/small-cluster.ts';
import type { BackupWriterOptions } from './writer/backup-writer.ts';

const minute = 60_000;

/** A member whose peers give `majority.verdict`, or none. */
async function started(verdict: boolean | undefined, options: Partial<BackupWriterOptions> = {}) {
  const cluster = await LoggedCluster.create();
  const majority = { verdict, isDisputed: false, asked: [] as number[] };
  const confirm = async (revision: number) => {
    majority.asked.push(revision);
    return (
      majority.verdict ?? Promise.reject(Object.assign(new Error('no majority'), { isDisputed: majority.isDisputed }))
    );
  };
  cluster.restart({ confirm });
  cluster.put('first', 'value');
  const writer = cluster.start(options);
  await cluster.write(20);
  await cluster.clock.advance(10_000);
  const uploads = () => cluster.target.attempts.filter((name) => name.endsWith('.last')).length;
  return { cluster, writer, majority, uploads, clock: cluster.clock };
}

it.each([false, true])(
  'a base backup is kept, and confirmed later without an upload (compacted: %s)',
  async (compacts) => {
    const { cluster, writer, majority, uploads, clock } = await started(undefined);
    if (compacts) cluster.compact();
    await clock.advance(10 * minute);
    expect(writer.status).toMatchObject({ missingMs: 0, problem: 'no majority', copiedMs: undefined });
    expect(await cluster.restore()).toMatchObject({ content: cluster.content, isUnconfirmed: true });
    majority.verdict = true;
    await clock.advance(6 * minute);
    expect(majority.asked.at(-1)).toBe(compacts ? cluster.store.revision : majority.asked[0]);
    expect(writer.status).toMatchObject({ problem: undefined, copiedMs: expect.any(Number) });
    expect(await cluster.restore()).toMatchObject({ content: cluster.content, isUnconfirmed: false });
    // A wrong value would have been overwritten by the revision that was compared.
    expect((await cluster.restore({ revision: 5 })).isUnconfirmed).toBe(compacts);
    expect(uploads()).toBe(1);
  },
);

it('it becomes suspect if the majority turns out to have other keys', async () => {
  const { cluster, majority, clock } = await started(undefined);
  majority.verdict = false;
  await clock.advance(2 * minute);
  await expect(cluster.restore()).rejects.toThrow('some values may be wrong');
});

it.each([
  ['confirms it without an upload', 0, [undefined]],
  ['replaces it if its database was replaced', 1, [true, undefined]],
])('a member that has followed meanwhile %s', async (_, replacements, unconfirmed) => {
  let isLeader = true;
  const { cluster, majority, uploads, clock } = await started(undefined, { isResponsible: () => isLeader });
  isLeader = false;
  await clock.advance(2000);
  cluster.source.replacements += replacements;
  isLeader = true;
  await clock.advance(minute);
  expect(uploads()).toBe(1);
  majority.verdict = true;
  await clock.advance(6 * minute);
  expect((await readCatalogs(cluster.target))[0]?.copies.map((base) => base.isUnconfirmed)).toEqual(unconfirmed);
});

it('it stays unconfirmed if a member has had other keys, and a new one is taken', async () => {
  const { cluster, majority, clock } = await started(undefined);
  majority.isDisputed = true;
  await clock.advance(minute);
  majority.verdict = true;
  await clock.advance(6 * minute);
  expect((await readCatalogs(cluster.target))[0]?.copies.map((base) => base.isUnconfirmed)).toEqual([true, undefined]);
});

it('a restore prefers a confirmed base backup, which outlasts the time to keep it', async () => {
  const { cluster, majority, uploads } = await started(true, { copyEveryMs: minute, keepMs: minute });
  majority.verdict = undefined;
  await cluster.write(300);
  await cluster.clock.advance(10_000);
  expect(uploads()).toBeGreaterThan(3);
  expect(await cluster.restore()).toMatchObject({ content: cluster.content, isUnconfirmed: false });
});

it('a restore does not fall back on the segments of a member that was replaced, and warns instead', async () => {
  const { cluster, writer, clock } = await started(true);
  await cluster.write(20);
  await clock.advance(10_000);
  writer.stop();
  const confirm = () => Promise.reject(new Error('no majority'));
  cluster.restart({ memberId: 'b', memberIds: () => ['b'], confirm });
  cluster.start();
  await cluster.write(20);
  await clock.advance(3 * minute);
  expect(await cluster.restore()).toMatchObject({ content: cluster.content, isUnconfirmed: true });
});

it('a reader is told that a point is unconfirmed, also on its next page', async () => {
  const { cluster, clock } = await started(undefined);
  const scratch = {
    disk: new SimulatedDisk(),
    folder: '/restored',
    requireSpace() {},
    sharing: new Sharing({ clock }),
  };
  const points = new PastPoints({ ...scratch, target: cluster.target, clusterId, compression: compressionNow, clock });
  for (let page = 0; page < 2; page++) {
    const reading = points.read({ revision: 5 }, async ({ isUnconfirmed }) => ({ isUnconfirmed }));
    await clock.advance(1000);
    expect(await reading).toEqual({ isUnconfirmed: true });
  }
});

it('the size limit holds', async () => {
  const { cluster } = await started(undefined, { sizeBytesMax: 200_000 });
  for (let round = 0; round < 10; round++) {
    await cluster.write(60, 2000);
    cluster.compact();
  }
  expect(cluster.target.sizeBytes).toBeLessThan(800_000);
  expect((await readCatalogs(cluster.target))[0]?.copies[0]?.revision).toBeGreaterThan(100);
});
