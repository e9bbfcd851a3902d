import { type DiskOperation, SimulatedDisk, VirtualClock } from '@quorate/ports/simulated';
import { ConfState, Entry, type HardState } from '@quorate/protocol';
import { beforeEach, describe, expect, it } from 'vitest';
import { hasWal, readWal, validSnapshotRecords, Wal } from './index.ts';
import { directory, metadata, openAll, origin, someEntries } from './testdata/history.ts';

const segmentBytes = 4_096;
let disk: SimulatedDisk;

beforeEach(async () => {
  disk = new SimulatedDisk({ record: true });
  await disk.makeDirectory('/data');
  disk.settle();
});

function create(bytes = segmentBytes): Promise<Wal> {
  return Wal.create({ disk, directory, metadata, segmentBytes: bytes });
}

function segmentNames(): Promise<string[]> {
  return disk.list(directory).then((names) => names.filter((name) => name.endsWith('.wal')));
}

const state = (term: number, vote: bigint, commit: number): HardState => ({ term, vote, commit });

describe('a new log', () => {
  it('is what etcd writes, byte for byte', async () => {
    // The start of a log written by etcd 3.5.30: the checksum, the metadata, and the record of the empty snapshot.
    const written = [
      '0400000000000084 0804100000000000',
      '1e00000000000082 080110c8eab5cb091a1408ac8cb5b5b5acce8a5a10a08af0c3bdb9a6e8420000',
      '0e00000000000082 080510ccda8bdd011a04080010000000',
    ];
    const expected = Buffer.from(written.join('').replaceAll(' ', ''), 'hex');
    const etcdMetadata = Buffer.from('08ac8cb5b5b5acce8a5a10a08af0c3bdb9a6e842', 'hex');
    const wal = await Wal.create({ disk, directory, metadata: etcdMetadata });
    await wal.close();
    const content = disk.contents(`${directory}/0000000000000000-0000000000000000.wal`) ?? new Uint8Array(0);
    expect(content).toHaveLength(64_000_000);
    expect(Buffer.from(content.subarray(0, expected.length + 8))).toEqual(Buffer.concat([expected, Buffer.alloc(8)]));
  });

  it('is not created if there already is one', async () => {
    expect(await hasWal(disk, directory)).toBe(false);
    await (await create()).close();
    expect(await hasWal(disk, directory)).toBe(true);
    await expect(create()).rejects.toMatchObject({ code: 'exists' });
  });

  it('is created by only one of two processes, whenever the second one starts', async () => {
    for (let steps = 0; steps < 150; steps += 3) {
      await disk.removeTree(directory);
      const first = create();
      first.catch(() => {});
      for (let step = 0; step < steps; step++) await undefined;
      const created = (await Promise.allSettled([first, create()])).filter((each) => each.status === 'fulfilled');
      expect(created).toHaveLength(1);
      await created[0]?.value.append(undefined, someEntries(1, 0, 1));
      await created[0]?.value.close();
      expect((await readWal({ disk, directory, from: origin })).entries).toHaveLength(1);
    }
  });

  it('replaces only an empty directory or one with leftovers of a failed creation', async () => {
    disk.place(`${directory}/notes.txt`, Uint8Array.of(1));
    await expect(create()).rejects.toMatchObject({ code: 'exists', message: expect.stringContaining('notes.txt') });
    await disk.rename(`${directory}/notes.txt`, `${directory}/0.tmp`);
    await (await create()).close();
    expect(await segmentNames()).toHaveLength(1);
  });
});

describe('an opened log', () => {
  it('has what was appended, in order, with the last hard state', async () => {
    const wal = await create();
    await wal.append(state(1, 7n, 0), someEntries(3, 0, 1));
    await wal.append(undefined, someEntries(2, 3, 1));
    await wal.append(state(2, 0xffff_ffff_ffff_ffffn, 4), []);
    await wal.close();
    const opened = await openAll(disk, segmentBytes);
    expect(opened.metadata).toEqual(metadata);
    expect(opened.entries).toEqual(someEntries(5, 0, 1));
    expect(opened.hardState).toEqual(state(2, 0xffff_ffff_ffff_ffffn, 4));
    expect(opened.repaired).toBeUndefined();
    await opened.wal.close();
  });

  it('has on the disk what it has read, also if that was only in the cache after a failed sync', async () => {
    const wal = await create();
    await wal.append(state(1, 7n, 0), someEntries(1, 0, 1));
    // After a commit index, a write and its sync are separate, and the log does not take the write back.
    await wal.append(state(1, 7n, 1), []);
    disk.faults = ({ kind }) => (kind === 'sync' ? { kind: 'fail', code: 'io' } : undefined);
    await expect(wal.append(undefined, someEntries(9, 1, 1))).rejects.toMatchObject({ code: 'failed' });
    await wal.close();
    disk.faults = undefined;
    expect((await openAll(disk, segmentBytes)).entries).toHaveLength(10);
    disk.crash('none');
    expect((await readWal({ disk, directory, from: origin })).entries).toHaveLength(10);
  });

  it('keeps entries without data apart from those with empty data', async () => {
    const wal = await create();
    const entries = [
      Entry.create({ term: 1, index: 1 }),
      Entry.create({ term: 1, index: 2, data: new Uint8Array(0) }),
      Entry.create({ type: 2, term: 1, index: 3 }),
    ];
    await wal.append(undefined, entries);
    await wal.close();
    const opened = await openAll(disk, segmentBytes);
    expect(opened.entries.map((entry) => Entry.size(entry))).toEqual(entries.map((entry) => Entry.size(entry)));
    await opened.wal.close();
  });

  it('goes on over many segments and reopenings', async () => {
    await (await create()).close();
    let last = 0;
    for (let round = 0; round < 8; round++) {
      const { wal, entries } = await openAll(disk, segmentBytes);
      expect(entries).toEqual(someEntries(last, 0, 1));
      for (let i = 0; i < 20; i++) await wal.append(state(1, 1n, last), someEntries(1, last++, 1));
      await wal.close();
    }
    const names = await segmentNames();
    expect(names.length).toBeGreaterThan(5);
    expect(names[0]).toBe('0000000000000000-0000000000000000.wal');
    const sizes = names.map((name) => disk.contents(`${directory}/${name}`)?.length ?? 0);
    for (const size of sizes.slice(0, -1)) expect(size).toBeGreaterThanOrEqual(segmentBytes);
    expect(sizes.at(-1)).toBe(segmentBytes);
  });

  it('takes an entry larger than a segment', async () => {
    const wal = await create();
    const large = Entry.create({ term: 1, index: 1, data: new Uint8Array(3_000_000).fill(5) });
    await wal.append(undefined, [large]);
    await wal.append(undefined, someEntries(2, 1, 1));
    await wal.close();
    const opened = await openAll(disk, segmentBytes);
    expect(opened.entries).toEqual([large, ...someEntries(2, 1, 1)]);
    await opened.wal.close();
  });

  it('begins after the snapshot it is asked for', async () => {
    const wal = await create();
    const confState = ConfState.create({ voters: [1n, 2n] });
    for (let index = 0; index < 60; index++) await wal.append(state(3, 1n, index), someEntries(1, index, 3));
    await wal.saveSnapshot({ index: 40, term: 3, confState });
    await wal.close();
    const opened = await Wal.open({ disk, directory, from: { index: 40, term: 3 }, segmentBytes });
    expect(opened.entries).toEqual(someEntries(20, 40, 3));
    await opened.wal.close();
    const open = (index: number, term: number): Promise<unknown> =>
      Wal.open({ disk, directory, from: { index, term }, segmentBytes });
    await expect(open(39, 3)).rejects.toMatchObject({ code: 'snapshot-not-found' });
    await expect(open(40, 2)).rejects.toMatchObject({ code: 'snapshot-mismatch' });
    expect(disk.openFiles).toBe(0);
  });

  it('that does not exist is reported', async () => {
    await expect(openAll(disk, segmentBytes)).rejects.toMatchObject({ code: 'not-found' });
  });

  it('is locked', async () => {
    const wal = await create();
    await expect(openAll(disk, segmentBytes)).rejects.toMatchObject({ code: 'locked' });
    await wal.close();
    await (await openAll(disk, segmentBytes)).wal.close();
  });
});

describe('appending', () => {
  it.each([false, true])('waits for each operation of the disk before the next (with cuts: %s)', async (cuts) => {
    const clock = new VirtualClock();
    let busyUntilMs = 0;
    const early: string[] = [];
    const latencyMs = ({ kind, path }: DiskOperation): number => {
      // The next segment is prepared meanwhile.
      if (path.endsWith('.tmp') && (kind === 'create' || kind === 'open' || kind === 'truncate')) return 0;
      if (clock.monotonicMs() < busyUntilMs) early.push(`${kind} ${path}`);
      busyUntilMs = clock.monotonicMs() + 1;
      return 1;
    };
    disk = new SimulatedDisk({ clock, latencyMs });
    disk.place('/data/note', new Uint8Array(0));
    const finish = async <T>(work: Promise<T>): Promise<T> => {
      const done = work.finally(() => clock.monotonicMs() < busyUntilMs && !cuts && early.push('resolved'));
      await clock.advance(100);
      return done;
    };
    const bytes = cuts ? 200 : 100_000;
    const wal = await finish(create(bytes));
    for (let at = 0; at < 3; at++) {
      await finish(wal.append(state(1, 1n, at), someEntries(2, 2 * at, 1)));
      if (at > 0) await finish(wal.append(state(1, 1n, at + 1), []));
    }
    await finish(wal.close());
    await finish((await finish(openAll(disk, bytes))).wal.close());
    expect(early).toEqual([]);
  });

  it('combines appends during a sync into one write and one sync', async () => {
    const wal = await create(1_000_000);
    disk.operations.length = 0;
    await Promise.all(Array.from({ length: 50 }, (_, i) => wal.append(state(1, 1n, 0), someEntries(1, i, 1))));
    const kinds = disk.operations.filter(({ path }) => path.endsWith('.wal')).map(({ kind }) => kind);
    expect(kinds).toEqual(['write', 'sync']);
    await wal.close();
  });

  it('continues during a sync: everything appended meanwhile is the next write and sync', async () => {
    const clock = new VirtualClock();
    const latencyMs = ({ kind }: DiskOperation): number => (kind === 'sync' ? 10 : 0);
    disk = new SimulatedDisk({ record: true, clock, latencyMs });
    disk.place('/data/note', new Uint8Array(0));
    const creating = create(1_000_000);
    await clock.advance(100);
    const wal = await creating;
    disk.operations.length = 0;
    const done: string[] = [];
    const append = (index: number): void => {
      const appended = wal.append(undefined, someEntries(1, index - 1, 1));
      appended.then(() => done.push(`${index} at ${clock.monotonicMs()}`));
    };
    append(1);
    await clock.advance(5);
    append(2);
    await clock.advance(2);
    append(3);
    await clock.advance(30);
    expect(done).toEqual(['1 at 110', '2 at 120', '3 at 120']);
    expect(disk.operations.map(({ kind }) => kind)).toEqual(['write', 'sync', 'write', 'sync']);
    const closing = wal.close();
    await clock.advance(100);
    await closing;
  });

  it('syncs when etcd does: for entries, a new term or a vote, not for a commit index alone', async () => {
    const wal = await create(1_000_000);
    const syncs = async (hardState: HardState | undefined, entries: Entry[]): Promise<number> => {
      disk.operations.length = 0;
      await wal.append(hardState, entries);
      return disk.operations.filter(({ kind }) => kind === 'sync').length;
    };
    expect(await syncs(state(1, 0n, 0), [])).toBe(1);
    expect(await syncs(state(1, 5n, 0), [])).toBe(1);
    expect(await syncs(state(1, 5n, 1), [])).toBe(0);
    expect(await syncs(undefined, someEntries(1, 0, 1))).toBe(1);
    expect(await syncs(state(1, 5n, 2), someEntries(1, 1, 1))).toBe(1);
    expect(await syncs(state(1, 5n, 3), [])).toBe(0);
    await wal.close();
  });

  it('syncs the commit index that makes a snapshot on record count', async () => {
    const wal = await create(1_000_000);
    await wal.append(state(1, 5n, 0), []);
    await wal.saveSnapshot({ index: 7, term: 1, confState: undefined });
    await wal.append(state(1, 5n, 6), []);
    await wal.append(state(1, 5n, 7), []);
    disk.crash('none');
    expect(await validSnapshotRecords(disk, directory)).toMatchObject([{ index: 0 }, { index: 7 }]);
  });

  it('reports what each flush took', async () => {
    const reports: unknown[] = [];
    const wal = await Wal.create({ disk, directory, metadata, onFlush: (report) => reports.push(report) });
    await wal.append(state(1, 1n, 0), []);
    await wal.append(state(1, 1n, 1), []);
    await wal.close();
    expect(reports).toEqual([
      { bytes: 24, writeMs: 0, syncMs: 0 },
      { bytes: 24, writeMs: 0, syncMs: undefined },
    ]);
  });

  it('accepts a limited amount while the disk does not keep up', async () => {
    const wal = await Wal.create({ disk, directory, metadata, pendingBytesMax: 10_000 });
    const accepted: Promise<void>[] = [];
    while (wal.pendingBytes <= 10_000) accepted.push(wal.append(undefined, someEntries(1, accepted.length, 1)));
    const more = someEntries(1, accepted.length, 1);
    await expect(wal.append(undefined, more)).rejects.toMatchObject({ code: 'overloaded' });
    await Promise.all(accepted);
    await wal.append(undefined, more);
    await wal.close();
    expect((await readWal({ disk, directory, from: origin })).entries).toHaveLength(accepted.length + 1);
  });

  it('a closed log rejects appends', async () => {
    const wal = await create();
    await wal.close();
    await wal.close();
    await expect(wal.append(undefined, someEntries(1, 0, 1))).rejects.toMatchObject({ code: 'closed' });
  });

  it.each([
    ['have no gap', undefined, [...someEntries(1, 1, 2), ...someEntries(1, 3, 2)]],
    ['has a term and an index', undefined, someEntries(1, 1, 0)],
    ['the term never goes back', state(1, 0n, 0), someEntries(1, 1, 2)],
  ])('what could not be read again is not written: %s', async (invariant, hardState, entries) => {
    const wal = await create();
    await wal.append(state(2, 0n, 0), someEntries(1, 0, 2));
    await expect(wal.append(hardState, entries)).rejects.toThrow(invariant);
    await wal.close();
    expect((await readWal({ disk, directory, from: origin })).entries).toEqual(someEntries(1, 0, 2));
  });

  it('an encoding error is final, because a partial batch must not be written', async () => {
    const wal = await create();
    const bad = [...someEntries(1, 0, 1), Entry.create({ term: 1, index: 2 ** 60 })];
    await expect(wal.append(undefined, bad)).rejects.toMatchObject({ code: 'failed' });
    await expect(wal.append(undefined, someEntries(1, 0, 1))).rejects.toMatchObject({ code: 'failed' });
    await wal.close();
    const { entries, wal: reopened } = await openAll(disk, segmentBytes);
    expect(entries).toEqual([]);
    await reopened.close();
  });
});

describe('old segments', () => {
  async function longLog(): Promise<Wal> {
    const wal = await create();
    for (let index = 0; index < 200; index++) await wal.append(state(1, 1n, index), someEntries(1, index, 1));
    await wal.saveSnapshot({ index: 150, term: 1, confState: ConfState.create({ voters: [1n] }) });
    return wal;
  }

  it('are removed when they are released, oldest first, down to the number to be kept', async () => {
    const wal = await longLog();
    const before = await segmentNames();
    expect(before.length).toBeGreaterThan(6);
    expect(await wal.purge(2)).toEqual([]);
    wal.releaseTo(150);
    const removed = await wal.purge(2);
    const after = await segmentNames();
    expect(removed.map((path) => path.slice(directory.length + 1))).toEqual(before.slice(0, removed.length));
    expect(after).toEqual(before.slice(removed.length));
    expect(Number.parseInt(after[0]?.slice(17, 33) ?? '', 16)).toBeLessThanOrEqual(150);
    expect(Number.parseInt(after[1]?.slice(17, 33) ?? '', 16)).toBeGreaterThan(150);
    await wal.close();

    const opened = await Wal.open({ disk, directory, from: { index: 150, term: 1 }, segmentBytes });
    expect(opened.entries).toEqual(someEntries(50, 150, 1));
    await opened.wal.close();
    await expect(openAll(disk, segmentBytes)).rejects.toMatchObject({ code: 'not-found' });
  });

  it('are kept if there are few', async () => {
    const wal = await longLog();
    const before = await segmentNames();
    wal.releaseTo(150);
    expect(await wal.purge(before.length)).toEqual([]);
    expect(await wal.purge(before.length - 1)).toHaveLength(1);
    await wal.close();
  });

  it('a missing one in between is reported as damage', async () => {
    await (await longLog()).close();
    const [, , third] = await segmentNames();
    await disk.remove(`${directory}/${third}`);
    await expect(openAll(disk, segmentBytes)).rejects.toMatchObject({ code: 'corrupt' });
    await expect(validSnapshotRecords(disk, directory)).rejects.toMatchObject({ code: 'corrupt' });
  });
});

describe('reading without opening', () => {
  it('lists everything while the log is in use, and changes nothing', async () => {
    const wal = await create();
    for (let index = 0; index < 50; index++) await wal.append(state(1, 1n, index), someEntries(1, index, 1));
    await wal.saveSnapshot({ index: 20, term: 1, confState: ConfState.create({ voters: [1n] }) });
    const changes = disk.operations.length;
    const listing = await readWal({ disk, directory, from: origin });
    expect(listing.entries).toEqual(someEntries(50, 0, 1));
    expect(listing.hardState).toEqual(state(1, 1n, 49));
    expect(listing.snapshots.map(({ index }) => index)).toEqual([0, 20]);
    expect(listing.end.torn).toBe(false);
    const kinds = new Set(disk.operations.slice(changes).map(({ kind }) => kind));
    expect([...kinds].sort()).toEqual(['open', 'read']);
    await wal.close();
  });

  it('only snapshots at or below the commit index are valid', async () => {
    const wal = await create();
    await wal.append(state(1, 1n, 10), someEntries(20, 0, 1));
    for (const index of [5, 10, 15]) await wal.saveSnapshot({ index, term: 1, confState: ConfState.create() });
    await wal.close();
    const valid = await validSnapshotRecords(disk, directory);
    expect(valid.map(({ index }) => index)).toEqual([0, 5, 10]);
    await expect(validSnapshotRecords(disk, '/data/none')).rejects.toMatchObject({ code: 'not-found' });
  });

  it('a snapshot that a crash kept from being installed stays invalid when the log reaches its index', async () => {
    const wal = await create();
    await wal.append(state(1, 1n, 2), someEntries(3, 0, 1));
    await wal.saveSnapshot({ index: 7, term: 1, confState: ConfState.create() });
    await wal.append(state(1, 1n, 9), someEntries(6, 3, 1));
    await wal.saveSnapshot({ index: 5, term: 1, confState: ConfState.create() });
    await wal.close();
    expect((await validSnapshotRecords(disk, directory)).map(({ index }) => index)).toEqual([0, 5]);
  });
});

describe('a hard state that only moves the commit index', () => {
  /** A log on a virtual clock that records the size of each write. */
  async function createTimed() {
    const clock = new VirtualClock();
    const written: number[] = [];
    const onFlush = ({ bytes }: { readonly bytes: number }) => written.push(bytes);
    const wal = await Wal.create({ disk, directory, metadata, segmentBytes, clock, onFlush });
    await wal.append(state(1, 1n, 0), someEntries(1, 0, 1));
    written.length = 0;
    return { clock, wal, written };
  }

  it('is written along with the entries that follow', async () => {
    const { clock, wal, written } = await createTimed();
    await wal.append(state(1, 1n, 1), []);
    expect(written).toEqual([]);
    await wal.append(undefined, someEntries(1, 1, 1));
    await clock.advance(1000);
    expect(written).toHaveLength(1);
    expect((await readWal({ disk, directory, from: origin })).hardState.commit).toBe(1);
    await wal.close();
  });

  it('is written on its own if nothing follows', async () => {
    const { clock, wal, written } = await createTimed();
    await wal.append(state(1, 1n, 1), []);
    await clock.advance(3);
    await wal.append(state(1, 1n, 1), []);
    await clock.advance(1000);
    expect(written).toHaveLength(1);
    expect((await readWal({ disk, directory, from: origin })).hardState.commit).toBe(1);
    await wal.close();
  });

  it('is written when the log is closed', async () => {
    const { wal } = await createTimed();
    await wal.append(state(1, 1n, 1), []);
    await wal.close();
    expect((await readWal({ disk, directory, from: origin })).hardState.commit).toBe(1);
  });

  it('resolves no earlier than the previous append', async () => {
    const { wal } = await createTimed();
    const order: string[] = [];
    const entries = wal.append(undefined, someEntries(1, 1, 1)).then(() => order.push('entries'));
    await Promise.all([entries, wal.append(state(1, 1n, 1), []).then(() => order.push('commit'))]);
    expect(order).toEqual(['entries', 'commit']);
    await wal.close();
  });

  it('is written before the record of a snapshot that it covers', async () => {
    const { wal } = await createTimed();
    await wal.append(state(1, 1n, 1), []);
    await wal.saveSnapshot({ index: 1, term: 1, confState: ConfState.create() });
    disk.crash('none');
    expect((await validSnapshotRecords(disk, directory)).map(({ index }) => index)).toEqual([0, 1]);
  });
});
