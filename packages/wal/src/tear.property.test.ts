import { largeValueSizes, SeededRandom, SimulatedDisk } from '@quorate/ports/simulated';
import { Entry } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { Wal } from './index.ts';
import { directory, metadata } from './testdata/history.ts';
import { inspectWal } from './testdata/inspect-wal.ts';

const seeds = process.env.QUORATE_CASES === 'many' ? 1_500 : 100;

it('whatever a power cut leaves of the unsynced writes, the log is not damaged and has all synced entries', async () => {
  for (let seed = 0; seed < seeds; seed++) {
    const random = new SeededRandom(seed);
    const disk = new SimulatedDisk();
    await disk.makeDirectory('/data');
    disk.settle();
    const wal = await Wal.create({ disk, directory, metadata, segmentBytes: 500 + random.below(6_000) });
    const largeBytes = largeValueSizes(random, 60);
    let index = 0;
    const append = (count: number) => {
      const entries = Array.from({ length: count }, () => {
        // Values of zeros, with or without a few other bytes, are the hardest to tell from lost sectors.
        const data = new Uint8Array(largeBytes() ?? random.below(random.below(2) === 0 ? 40 : 1_500));
        data.fill(1 << random.below(8), random.below(data.length + 1), random.below(data.length + 1));
        return Entry.create({ term: 1, index: ++index, data });
      });
      return wal.append(count > 0 && random.below(3) === 0 ? undefined : { term: 1, vote: 1n, commit: index }, entries);
    };
    const write = () => Promise.all(Array.from({ length: 1 + random.below(3) }, () => append(1 + random.below(2))));
    for (let count = random.below(4); count > 0; count--) await write();
    const syncedIndex = index;
    for (let count = random.below(2) * random.below(30); count > 0; count--) await append(0);
    disk.faults = ({ kind, path }) =>
      kind === 'write' && path.endsWith('.wal') ? { kind: 'power-cut-after' } : undefined;
    await write().catch(() => {});
    await wal.close();
    for (let cut = 0; cut < 8; cut++) {
      const copy = disk.copy();
      copy.crash('some', random);
      const found = await inspectWal(copy, directory);
      if (!('entries' in found)) expect.fail(`seed ${seed}: ${'error' in found ? found.error.message : 'no log'}`);
      expect(found.entries.length, `seed ${seed}`).toBeGreaterThanOrEqual(syncedIndex);
    }
  }
});
