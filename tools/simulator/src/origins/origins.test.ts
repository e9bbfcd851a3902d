import { SimulatedDisk } from '@quorate/ports/simulated';
import { clockedRevisionMin } from '@quorate/protocol/conventions';
import { expect, it } from 'vitest';
import { type Name, names, Site } from './site.ts';

async function serve(site: Site, ...started: readonly Name[]): Promise<void> {
  for (const name of started) site.start(name, 'same');
  await site.clock.advance(5000);
}

/** Three members that were restored and have not run, and the disks from before. */
async function restored(seed = 1) {
  const site = new Site(seed);
  await serve(site, ...names);
  for (let write = 0; write < 10; write++) await site.put('m1', 'old');
  await site.stop(...names);
  const [old, snapshot] = [new Map(site.disks), site.databaseOf('m1')];
  for (const name of names) await site.restore(name, snapshot, 'same', 'quoratectl');
  return { site, old };
}

it('a member that is stopped while it first catches up with a restored cluster starts again', async () => {
  const { site } = await restored();
  await serve(site, 'm1', 'm2');
  for (let write = 0; write < 10; write++) await site.put('m1', 'new');
  // Their logs then begin after the entry that gives the cluster its id.
  await site.stop('m1', 'm2');
  site.stalled.add('m3');
  await serve(site, 'm1', 'm2');
  await serve(site, 'm3');
  await site.stop('m3');
  site.stalled.clear();
  await serve(site, 'm3');
  expect([...site.errors]).toEqual([]);
  expect(site.keysAt('m3')).toEqual(['new', 'old']);
});

it('an empty member that completes the first quorum of a restored cluster waits for the raise', async () => {
  const { site } = await restored();
  site.disks.set('m2', new SimulatedDisk());
  await serve(site, 'm1');
  await serve(site, 'm2');
  expect([...site.errors]).toEqual([]);
  expect(site.revisionAt('m2')).toBeGreaterThan(clockedRevisionMin);
  expect(site.keysAt('m2')).toEqual(['old']);
});

it('an empty member stays with the restore that it has joined, also if etcdutl has made it', async () => {
  const { site, old } = await restored();
  await site.restore('m1', old.get('m1')?.contents('/data/member/snap/db') as Uint8Array, 'same', 'etcdutl');
  site.disks.set('m2', new SimulatedDisk());
  await serve(site, 'm1');
  site.start('m2', 'same');
  await site.clock.advance(50);
  await site.stop('m1');
  await serve(site, 'm3');
  expect(await site.put('m3', 'new')).toBe(false);
  await serve(site, 'm1');
  expect(await site.put('m2', 'new')).toBe(true);
});

it.each(['quoratectl', 'etcdutl'] as const)(
  'the files of an empty member that completed the first quorum do not undo a second restore by %s',
  async (tool) => {
    const { site, old } = await restored();
    const snapshot = old.get('m1')?.contents('/data/member/snap/db') as Uint8Array;
    const restoreAll = () => Promise.all(names.map((name) => site.restore(name, snapshot, 'same', tool)));
    await restoreAll();
    const files = new SimulatedDisk();
    site.disks.set('m2', files);
    await serve(site, 'm1');
    await serve(site, 'm2');
    for (let write = 0; write < 20; write++) await site.put('m1', 'between');
    await site.stop(...names);
    await restoreAll();
    await serve(site, ...names);
    expect(await site.put('m1', 'new')).toBe(true);
    await site.stop(...names);
    site.disks.set('m2', files);
    await serve(site, 'm2', 'm3');
    await serve(site, 'm1');
    expect(site.keysAt('m3')).toEqual(['new', 'old']);
    expect([...site.errors]).toEqual([['m2', expect.stringContaining('another cluster has this place')]]);
  },
);

it.each([
  [['m1', 'm2'], 1],
  [['m2'], 1],
  [['m2'], 2],
  [['m2'], 3],
] as const)('such a member gets the id if the first start of %j is interrupted (seed %i)', async (stalled, seed) => {
  const { site } = await restored(seed);
  site.disks.set('m2', new SimulatedDisk());
  for (const name of stalled) site.stalled.add(name);
  await serve(site, 'm1');
  await serve(site, 'm2');
  await site.stop(...names);
  site.stalled.clear();
  await serve(site, 'm2');
  await serve(site, 'm1');
  expect(site.originIdAt('m1')).toBeDefined();
  expect(site.originIdAt('m2')).toBe(site.originIdAt('m1'));
});

it('such a member keeps the id if it is stopped before it serves, and the first leader stays away', async () => {
  const { site } = await restored();
  site.disks.set('m2', new SimulatedDisk());
  site.stalled.add('m2');
  await serve(site, 'm1');
  await serve(site, 'm2');
  for (let write = 0; write < 20; write++) await site.put('m1', 'new');
  const id = site.originIdAt('m1');
  await site.stop(...names);
  site.stalled.clear();
  await serve(site, 'm2', 'm3');
  expect(id).toBeDefined();
  expect([site.originIdAt('m2'), site.originIdAt('m3')]).toEqual([id, id]);
});

it('files from before origins do not undo a restore, although their member has served in the new cluster', async () => {
  const { site, old } = await restored();
  await serve(site, ...names);
  await site.put('m1', 'new');
  await site.stop('m3');
  const disk = old.get('m3') as SimulatedDisk;
  await disk.remove('/data/member/recovery');
  site.disks.set('m3', disk);
  await serve(site, 'm3');
  expect([...site.errors]).toEqual([['m3', expect.stringContaining('another cluster has this place')]]);
  expect(await site.put('m2', 'later')).toBe(true);
  expect(site.keysAt('m2')).toEqual(['later', 'new', 'old']);
});

it("a member refuses another one's files, with which two machines would vote under one id", async () => {
  const { site } = await restored();
  site.disks.set('m2', site.disks.get('m1')?.copy() as SimulatedDisk);
  await serve(site, ...names);
  expect([...site.errors]).toEqual([
    ['m2', expect.stringMatching(/has the files of m1, .*snapshot restore FILE --member m2 --data-dir .data/)],
  ]);
  expect(await site.put('m1', 'new')).toBe(true);
});
