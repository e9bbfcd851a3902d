import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { MountEvidence } from './mount-evidence.ts';

let root: string;
let mounted: string[];
const at = (path: string) => join(root, path);
const deviceOf = async (path: string) =>
  existsSync(path) ? mounted.findLastIndex((point) => `${path}/`.startsWith(`${at(point)}/`)) : undefined;
const evidence = new MountEvidence(true, deviceOf);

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

it('unless mounts are trusted, only the witness counts', async () => {
  const wary = new MountEvidence(false, deviceOf);
  mounted = ['disk'];
  expect([await wary.isMounted(at('disk')), await wary.isMounted(at('disk/new'))]).toEqual([false, false]);
  await wary.record(at('disk/data'));
  expect(await wary.isMounted(at('disk/data'))).toBe(true);
  mounted = ['disk', 'disk/data'];
  expect(await wary.isMounted(at('disk/data'))).toBe(false);
});

it("the marker file keeps the member's id and the URLs of the others", async () => {
  expect(await evidence.findWitness(at('disk/data'))).toBeUndefined();
  const otherUrls = [['https://a:2380', 'https://[::1]:2380'], ['http://b:2380']];
  await evidence.record(at('disk/data'), otherUrls);
  rmSync(at('disk/data'), { recursive: true });
  expect(await evidence.findWitness(at('disk/data'))).toEqual({ path: at('disk/.data.quorate'), otherUrls });
  await evidence.record(at('disk/data'), otherUrls, 0xabcn);
  expect(await evidence.findWitness(at('disk/data'))).toMatchObject({ otherUrls, memberId: 0xabcn });
});

it('a bind mount from the same file system is a mount, so its absence does not pass for a lost disk', async () => {
  const directory = at('disk/etcd data');
  mkdirSync(directory);
  let table = '';
  const wary = new MountEvidence(false, deviceOf, async () => table);
  await wary.record(directory);
  expect(await wary.isMounted(directory)).toBe(true);
  table = `36 25 8:1 /srv/etcd ${directory.replaceAll(' ', '\\040')} rw,relatime shared:1 - ext4 /dev/sda1 rw\n`;
  await wary.record(directory);
  table = '';
  expect(await wary.isMounted(directory)).toBe(false);
});
