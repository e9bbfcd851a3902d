import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync, zstdCompressSync } from 'node:zlib';
import { SnapshotError } from '@quorate/snapshot';
import { expect, it, onTestFinished } from 'vitest';
import { fileFailure, snapshotFailure } from './file-failure.ts';

it('a snapshot without its hash may be incomplete, and the hint says so', () => {
  const failure = fileFailure(new SnapshotError('no-hash', 'snapshot missing hash but --skip-hash-check=false'));
  expect(failure).toMatchObject({ hint: expect.stringContaining('The file is incomplete') });
});

it.each([
  [gzipSync('db'), /^gunzip /],
  [zstdCompressSync('db'), /^unzstd /],
  ['PK\x03\x04', /^unzip /],
  [`${'db'.padEnd(257, '\0')}ustar`, /^tar /],
  [Buffer.alloc(100), /--skip-hash-check/],
])('a packed snapshot is not called damaged: %#', (content, hint) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-packed-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'snapshot');
  writeFileSync(path, content);
  expect(snapshotFailure(new SnapshotError('no-hash', 'no hash'), path)).toMatchObject({
    hint: expect.stringMatching(hint),
  });
});
