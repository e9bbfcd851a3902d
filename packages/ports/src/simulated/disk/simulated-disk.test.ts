import { describe, expect, it } from 'vitest';
import { diskChecks } from '../disk-checks/disk-checks.ts';
import { SeededRandom } from '../seeded-random.ts';
import { VirtualClock } from '../virtual-clock.ts';
import { SimulatedDisk } from './simulated-disk.ts';

const text = (words: string): Uint8Array => new TextEncoder().encode(words);
const words = (bytes: Uint8Array | undefined): string | undefined => bytes && new TextDecoder().decode(bytes);

async function withFile(content: string): Promise<SimulatedDisk> {
  const disk = new SimulatedDisk();
  disk.place('/d/f', text(content));
  return disk;
}

describe('is a disk:', () => {
  it.each(diskChecks)('$name', async ({ run }) => {
    const disk = new SimulatedDisk();
    await disk.makeDirectory('/scratch');
    await run(disk, '/scratch');
    expect(disk.openFiles).toBe(0);
  });
});

describe('a crash', () => {
  it('loses what was not synced and keeps what was', async () => {
    const disk = await withFile('durable');
    const file = await disk.open('/d/f', 'read-write');
    await file.write(text('DUR'), 0);
    await file.sync();
    await file.write(text('lost and longer'), 0);
    disk.crash('none');
    expect(words(disk.contents('/d/f'))).toBe('DURable');
    await expect(file.read(new Uint8Array(1), 0)).rejects.toMatchObject({ code: 'io' });
  });

  it('keeps unsynced data if requested', async () => {
    const disk = await withFile('durable');
    const file = await disk.open('/d/f', 'read-write');
    await file.write(text('kept and longer'), 0);
    disk.crash('all');
    expect(words(disk.contents('/d/f'))).toBe('kept and longer');
  });

  it('tears writes between sectors, and only there', async () => {
    const seen = new Set<string>();
    for (let seed = 0; seed < 200; seed++) {
      const disk = new SimulatedDisk();
      disk.place('/f', new Uint8Array(2048).fill(1));
      const file = await disk.open('/f', 'read-write');
      await file.write(new Uint8Array(2048).fill(2), 0);
      disk.crash('some', new SeededRandom(seed));
      const after = disk.contents('/f') ?? new Uint8Array(0);
      const sectors = [0, 512, 1024, 1536].map((at) => new Set(after.subarray(at, at + 512)));
      for (const sector of sectors) expect(sector.size, `seed ${seed}`).toBe(1);
      seen.add(sectors.map((sector) => [...sector].join()).join(''));
    }
    expect([...seen]).toEqual(expect.arrayContaining(['1111', '2222', '2111', '2211', '2221', '1212', '1112']));
  });

  it('is the same for the same seed', async () => {
    const run = async (seed: number): Promise<string | undefined> => {
      const disk = await withFile('x'.repeat(5_000));
      const file = await disk.open('/d/f', 'read-write');
      await file.write(text('y'.repeat(6_000)), 0);
      disk.crash('some', new SeededRandom(seed));
      return words(disk.contents('/d/f'));
    };
    for (let seed = 0; seed < 20; seed++) expect(await run(seed)).toBe(await run(seed));
  });

  it('undoes a name whose directory was not synced, and a rename as a whole', async () => {
    const disk = await withFile('old');
    const file = await disk.open('/d/new', 'create');
    await file.write(text('x'), 0);
    await file.sync();
    await disk.rename('/d/f', '/d/g');
    disk.crash('none');
    expect(disk.paths()).toEqual(['/d/f']);

    await disk.rename('/d/f', '/d/g');
    await disk.syncDirectory('/d');
    disk.crash('none');
    expect(disk.paths()).toEqual(['/d/g']);

    for (let seed = 0; seed < 20; seed++) {
      const other = await withFile('old');
      await other.makeDirectory('/e');
      await other.syncDirectory('/');
      await other.rename('/d/f', '/e/f');
      other.crash('some', new SeededRandom(seed));
      expect(other.paths()).toHaveLength(1);
    }
  });

  it('restores a removed file if the removal was not synced', async () => {
    const disk = await withFile('still here');
    await disk.remove('/d/f');
    disk.crash('none');
    expect(words(disk.contents('/d/f'))).toBe('still here');
  });

  it('can restore truncated data', async () => {
    const disk = await withFile('0123456789');
    const file = await disk.open('/d/f', 'read-write');
    await file.truncate(3);
    disk.crash('none');
    expect(words(disk.contents('/d/f'))).toBe('0123456789');
  });

  it('frees locks', async () => {
    const disk = await withFile('');
    await (await disk.open('/d/f', 'read-write')).lock();
    disk.crash('none');
    await (await disk.open('/d/f', 'read-write')).lock();
  });

  it('loses data written while the sync was running', async () => {
    const clock = new VirtualClock();
    const disk = new SimulatedDisk({ clock, latencyMs: ({ kind }) => (kind === 'sync' ? 10 : 0) });
    disk.place('/f', new Uint8Array(1024));
    const steps = async (): Promise<void> => {
      const file = await disk.open('/f', 'read-write');
      await file.write(text('first'), 0);
      const synced = file.sync();
      await file.write(text('second'), 512);
      await synced;
    };
    const done = steps();
    await clock.advance(100);
    await done;
    disk.crash('none');
    const content = disk.contents('/f');
    expect(words(content?.subarray(0, 5))).toBe('first');
    expect(content?.subarray(512, 518)).toEqual(new Uint8Array(6));
  });
});

it('a hanging sync makes nothing durable until it ends', async () => {
  const disk = await withFile('durable');
  const released = Promise.withResolvers<void>();
  disk.hangs = ({ kind }) => (kind === 'sync' ? released.promise : undefined);
  const file = await disk.open('/d/f', 'read-write');
  await file.write(text('DUR'), 0);
  const synced = file.sync();
  disk.crash('none');
  expect(words(disk.contents('/d/f'))).toBe('durable');
  released.resolve();
  await expect(synced).rejects.toMatchObject({ code: 'io' });
});

describe('a fault', () => {
  it('fails exactly the given operation', async () => {
    const disk = new SimulatedDisk({ record: true });
    await disk.makeDirectory('/d');
    disk.faults = ({ number }) => (number === 3 ? { kind: 'fail', code: 'io' } : undefined);
    const file = await disk.open('/d/f', 'create');
    await expect(file.write(text('x'), 0)).rejects.toMatchObject({ code: 'io', path: '/d/f' });
    await file.write(text('y'), 0);
    expect(disk.operations.map(({ kind }) => kind)).toEqual(['make-directory', 'create', 'write', 'write']);
    expect(disk.operationCount).toBe(4);
  });

  it('writes a part', async () => {
    const disk = await withFile('..........');
    const file = await disk.open('/d/f', 'read-write');
    disk.faults = () => ({ kind: 'short-write', bytes: 4, code: 'no-space' });
    await expect(file.writeAll([text('abc'), text('def')], 0)).rejects.toMatchObject({ code: 'no-space' });
    expect(words(disk.contents('/d/f'))).toBe('abcd......');
  });

  it('of a sync leaves its data uncertain even if a later sync succeeds', async () => {
    const disk = await withFile('..........');
    const file = await disk.open('/d/f', 'read-write');
    await file.write(text('abc'), 0);
    disk.faults = ({ kind }) => (kind === 'sync' ? { kind: 'fail', code: 'io' } : undefined);
    await expect(file.sync()).rejects.toMatchObject({ code: 'io' });
    disk.faults = undefined;
    await file.sync();
    disk.crash('none');
    expect(words(disk.contents('/d/f'))).toBe('..........');
  });

  it('cuts the power before or after the operation', async () => {
    for (const kind of ['power-cut-before', 'power-cut-after'] as const) {
      const disk = await withFile('..........');
      const file = await disk.open('/d/f', 'read-write');
      await file.write(text('abc'), 0);
      disk.faults = (operation) => (operation.kind === 'sync' ? { kind } : undefined);
      await expect(file.sync()).rejects.toMatchObject({ code: 'io' });
      await expect(disk.open('/d/f', 'read')).rejects.toMatchObject({ code: 'io' });
      expect(disk.powered).toBe(false);
      disk.crash('none');
      expect(words(disk.contents('/d/f'))).toBe(kind === 'power-cut-after' ? 'abc.......' : '..........');
    }
  });

  it('a full disk, too many open files, a read-only disk', async () => {
    const disk = new SimulatedDisk({ capacityBytes: 100, openFilesMax: 2 });
    const file = await disk.open('/f', 'create');
    await file.write(new Uint8Array(90), 0);
    await expect(file.write(new Uint8Array(20), 90)).rejects.toMatchObject({ code: 'no-space' });
    await expect(file.truncate(101)).rejects.toMatchObject({ code: 'no-space' });
    await file.truncate(10);
    await disk.open('/g', 'create');
    await expect(disk.open('/h', 'create')).rejects.toMatchObject({ code: 'too-many-files' });
    disk.readOnly = true;
    await expect(file.write(new Uint8Array(1), 0)).rejects.toMatchObject({ code: 'read-only' });
    expect(await file.read(new Uint8Array(10), 0)).toBe(10);
  });

  it('flips a bit', async () => {
    const disk = await withFile('a');
    disk.flipBit('/d/f', 0, 1);
    expect(words(disk.contents('/d/f'))).toBe('c');
  });

  it('overwrites bytes for good', async () => {
    const disk = await withFile('abc');
    disk.overwrite('/d/f', 1, Uint8Array.of(120));
    disk.crash('none');
    expect(words(disk.contents('/d/f'))).toBe('axc');
  });
});

describe('unsynced data', () => {
  it('outlives the process, but not the next power cut', async () => {
    const disk = await withFile('old');
    const file = await disk.open('/d/f', 'read-write');
    await file.lock();
    await file.write(text('new'), 0);
    disk.kill();
    await expect(file.size()).rejects.toThrow('crashed');
    await (await disk.open('/d/f', 'read')).lock();
    expect(words(disk.contents('/d/f'))).toBe('new');
    disk.crash('none');
    expect(words(disk.contents('/d/f'))).toBe('old');
  });

  it('is unsynced in a copy too, whose crash leaves the original alone', async () => {
    const disk = await withFile('old');
    await (await disk.open('/d/f', 'read-write')).write(text('new'), 0);
    await disk.rename('/d/f', '/d/g');
    const [kept, lost] = [disk.copy(), disk.copy()];
    kept.crash('all');
    lost.crash('none');
    expect(
      [disk, kept, lost].map((each) => each.paths().map((path) => `${path} ${words(each.contents(path))}`)),
    ).toEqual([['/d/g new'], ['/d/g new'], ['/d/f old']]);
  });

  it('is not synced by a durable write elsewhere in the file', async () => {
    const disk = await withFile('old');
    const file = await disk.open('/d/f', 'read-write');
    await file.write(text('new'), 0);
    await file.writeDurably([text('end')], 1024);
    disk.crash('none');
    expect(words(disk.contents('/d/f'))?.replaceAll('\0', '')).toBe('oldend');
  });

  it('has a new birth when it replaces a file from the image of another disk', async () => {
    const [image, disk] = [await withFile('old'), new SimulatedDisk()];
    disk.revertTo(image);
    disk.place('/d/f', text('old'));
    expect(await disk.birthOf('/d/f')).toBeGreaterThan(await image.birthOf('/d/f'));
  });
});
