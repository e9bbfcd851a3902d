import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { DatedFiles } from './dated-files.ts';

it('names files by time, and removes the oldest of them and nothing else', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-dated-'));
  try {
    const files = DatedFiles.of(join(folder, 'db-{time}.db'));
    expect(files?.at(new Date('2026-01-02T03:04:05.678Z'))).toBe(join(folder, 'db-20260102T030405Z.db'));
    const times = ['20251231T235959Z', '20260101T000000Z', '20260102T000000Z'];
    const others = ['db-notes.db', 'db-20250101T000000Z.db.part', 'other-20250101T000000Z.db'];
    for (const name of [...times.map((time) => `db-${time}.db`), ...others]) writeFileSync(join(folder, name), '');
    expect(await files?.keepNewest(2)).toEqual([join(folder, 'db-20251231T235959Z.db')]);
    expect(readdirSync(folder).sort()).toEqual([...others, 'db-20260101T000000Z.db', 'db-20260102T000000Z.db'].sort());
  } finally {
    rmSync(folder, { recursive: true });
  }
});

it.each([
  [100, []],
  [95, ['db-20260104T000000Z.db.part']],
  [75, ['db-20260104T000000Z.db.part', 'db-20260101T000000Z.db', 'db-20260102T000000Z.db']],
  // Only deleting the newest would be enough.
  [65, []],
])('with %i of 100 bytes free, makes room by deleting %j', async (freeBytes, deleted) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-dated-'));
  try {
    const ours = [1, 2, 3].map((day) => `db-2026010${day}T000000Z.db`);
    const names = [...ours, 'db-20260104T000000Z.db.part', 'db-20260105T000000Z.db.part', 'db-notes.db'];
    for (const name of names) writeFileSync(join(folder, name), Buffer.alloc(10));
    const files = DatedFiles.of(join(folder, 'db-{time}.db'));
    const removed = await files?.makeRoom(join(folder, 'db-20260105T000000Z.db'), 100, freeBytes);
    expect(removed).toEqual(deleted.map((name) => join(folder, name)));
    expect(readdirSync(folder).sort()).toEqual(names.filter((name) => !deleted.some((each) => each === name)));
  } finally {
    rmSync(folder, { recursive: true });
  }
});

it('is undefined for a name without a time', () => {
  expect(DatedFiles.of('backup.db')).toBeUndefined();
  expect(DatedFiles.of('{time}/backup.db')).toBeUndefined();
});
