import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { MountEvidence } from './mount-evidence.ts';

let root: string;
let mounted: string[];
const at = (path: string) => join(root, path);
const evidence = new MountEvidence(async (path) =>
  existsSync(path) ? mounted.findLastIndex((point) => `${path}/`.startsWith(`${at(point)}/`)) : undefined,
);

beforeEach(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-mounts-')));
  mounted = [];
  mkdirSync(at('disk/data'), { recursive: true });
});
afterEach(() => rmSync(root, { recursive: true }));

it('a mount point counts only while its disk is mounted, even on another mounted disk', async () => {
  mounted = ['disk', 'disk/data'];
  await evidence.record(at('disk/data'));
  expect(await evidence.isMounted(at('disk/data/'))).toBe(true);
  mounted = ['disk'];
  expect(await evidence.isMounted(at('disk/data'))).toBe(false);
});

it('a missing directory counts if its parent is mounted, and still does once it has been created', async () => {
  expect(await evidence.isMounted(at('disk/new'))).toBe(false);
  mounted = ['disk'];
  expect(await evidence.isMounted(at('disk/missing/new'))).toBe(false);
  expect(await evidence.isMounted(at('disk/new'))).toBe(true);
  mkdirSync(at('disk/new'));
  expect(await evidence.isMounted(at('disk/new'))).toBe(true);
});

it('a directory that was deleted counts, unless it has become a mount point since', async () => {
  expect(await evidence.isMounted(at('disk/data'))).toBe(false);
  await evidence.record(at('disk/data'));
  rmSync(at('disk/data'), { recursive: true });
  expect(await evidence.isMounted(at('disk/data'))).toBe(true);
  mkdirSync(at('disk/data'));
  mounted = ['disk/data'];
  await evidence.record(at('disk/data'));
  mounted = [];
  expect(await evidence.isMounted(at('disk/data'))).toBe(false);
});

it('a link counts as what it points to', async () => {
  symlinkSync(at('disk/data'), at('link'));
  await evidence.record(at('link'));
  expect(await evidence.isMounted(at('link'))).toBe(true);
  rmSync(at('disk'), { recursive: true });
  expect(await evidence.isMounted(at('link'))).toBe(false);
});
