import { SimulatedDisk } from '@quorate/ports/simulated';
import { describe, expect, it } from 'vitest';
import { readWal, Wal } from '../index.ts';
import { directory, metadata, origin, someEntries } from '../testdata/history.ts';
import type { SnapshotPosition } from './log-contents.ts';

const state = (term: number, commit: number) => ({ term, vote: 0n, commit });
const record = (position: SnapshotPosition) => ({ ...position, confState: undefined });

describe.each([200, 64_000])('with segments of %i bytes', (segmentBytes) => {
  /** A log with entries 1 to 5 of term 1, of which the first is committed. */
  async function create() {
    const disk = new SimulatedDisk();
    await disk.makeDirectory('/data');
    const place = { disk, directory, segmentBytes };
    const wal = await Wal.create({ ...place, metadata });
    await wal.append(state(1, 1), someEntries(5, 0, 1));
    /** Closes the log. Reads it as a tool does and at two starts, which must all agree. */
    const read = async (from: SnapshotPosition) => {
      await wal.close();
      const { entries } = await readWal({ ...place, from });
      for (let start = 0; start < 2; start++) {
        const opened = await Wal.open({ ...place, from });
        await opened.wal.close();
        expect(opened.entries).toEqual(entries);
      }
      return entries.map(({ index, term }) => `${index}@${term}`).join(' ');
    };
    return { wal, read };
  }

  it('an entry that overwrites others below the snapshot removes those after it too', async () => {
    const { wal, read } = await create();
    await wal.append(state(2, 2), someEntries(1, 1, 2));
    await wal.saveSnapshot(record({ index: 2, term: 2 }));
    expect(await read({ index: 2, term: 2 })).toBe('');
  });

  it.each([2, 4])('a leader’s snapshot of term %i replaces a longer log of another term', async (term) => {
    const { wal, read } = await create();
    await wal.append(state(3, 1), someEntries(4, 1, 3));
    await wal.saveSnapshot(record({ index: 3, term }));
    await wal.append(state(4, 3), []);
    expect(await read({ index: 3, term })).toBe('');
  });

  it('entries after a leader’s snapshot stay, also if it is recorded again', async () => {
    const { wal, read } = await create();
    await wal.saveSnapshot(record({ index: 3, term: 2 }));
    await wal.append(state(2, 3), someEntries(1, 3, 2));
    await wal.saveSnapshot(record({ index: 3, term: 2 }));
    expect(await read({ index: 3, term: 2 })).toBe('4@2');
  });

  it('a member’s own snapshot keeps the entries after it', async () => {
    const { wal, read } = await create();
    await wal.saveSnapshot(record({ index: 3, term: 1 }));
    await wal.append(state(1, 3), []);
    expect(await read({ index: 3, term: 1 })).toBe('4@1 5@1');
  });

  it('a leader’s snapshot replaces nothing until the commit index reaches it', async () => {
    const { wal, read } = await create();
    await wal.saveSnapshot(record({ index: 3, term: 2 }));
    expect(await read(origin)).toBe('1@1 2@1 3@1 4@1 5@1');
  });

  it('a leader’s snapshot that is installed at the second attempt replaces what was appended in between', async () => {
    const { wal, read } = await create();
    await wal.saveSnapshot(record({ index: 3, term: 2 }));
    await wal.append(undefined, someEntries(1, 5, 1));
    await wal.saveSnapshot(record({ index: 3, term: 2 }));
    await wal.append(state(2, 3), []);
    expect(await read({ index: 3, term: 2 })).toBe('');
  });

  it.each([3, 5, 100])(
    'entries after a leader’s snapshot at %i are cut off if the hard state of their write is missing',
    async (index) => {
      const { wal, read } = await create();
      await wal.saveSnapshot(record({ index, term: 2 }));
      await wal.append(
        undefined,
        someEntries(2, index, 2, 0).map((entry) => ({ ...entry, data: new Uint8Array(0) })),
      );
      expect(await read(origin)).toBe('1@1 2@1 3@1 4@1 5@1');
    },
  );

  it('entries of another leader after a snapshot that was never installed stay', async () => {
    const { wal, read } = await create();
    await wal.saveSnapshot(record({ index: 5, term: 2 }));
    await wal.append(state(3, 1), someEntries(1, 5, 3));
    expect(await read(origin)).toBe('1@1 2@1 3@1 4@1 5@1 6@3');
  });

  it('before a leader’s snapshot, only entries that were committed are read', async () => {
    const { wal, read } = await create();
    await wal.saveSnapshot(record({ index: 3, term: 2 }));
    await wal.append(state(2, 3), []);
    expect(await read(origin)).toBe('1@1');
  });

  it('the entries after a leader’s snapshot are never joined to those that it replaced', async () => {
    const { wal, read } = await create();
    await wal.saveSnapshot(record({ index: 3, term: 2 }));
    await wal.append(state(2, 3), someEntries(1, 3, 2));
    await expect(read(origin)).rejects.toThrow('entry 4 follows 1');
  });

  it('replaced entries stay if an earlier release or etcd has read them back and continued after them', async () => {
    const { wal, read } = await create();
    await wal.saveSnapshot(record({ index: 3, term: 2 }));
    await wal.append(state(2, 3), []);
    await wal.append(state(3, 6), someEntries(1, 5, 3));
    expect(await read({ index: 3, term: 2 })).toBe('4@1 5@1 6@3');
  });
});
