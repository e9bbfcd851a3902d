import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NodeDisk } from '@quorate/node-ports';
import { DiskError } from '@quorate/ports';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { readHead } from './object/head.ts';
import { findPoint } from './restore/find-point.ts';
import { FolderTarget } from './target/folder-target.ts';
import { LoggedCluster } from './testdata/logged-cluster.ts';
import { compressionNow, SmallCluster } from './testdata/small-cluster.ts';

async function backedUp() {
  const cluster = await LoggedCluster.create();
  const writer = cluster.start();
  await cluster.write(40);
  await cluster.clock.advance(10_000);
  writer.stop();
  return cluster;
}

describe.each([
  ['its last segments', 2, undefined],
  ['segments in the middle', 2, 4],
  ['all segments', 0, undefined],
])('a listing that misses %s', (_, from, to) => {
  async function missingOnce() {
    const cluster = await backedUp();
    const { target } = cluster;
    const [list, missed] = [target.list.bind(target), target.named('/segments/').slice(from, to)];
    target.list = async (prefix) => {
      target.list = list;
      return (await list(prefix)).filter(({ name }) => !missed.includes(name)).reverse();
    };
    return cluster;
  }

  it('is repeated by a restore', async () => {
    const cluster = await missingOnce();
    expect(await cluster.restore()).toMatchObject({ content: cluster.content, newest: { revision: 41 } });
  });

  it('is repeated for an earlier revision', async () => {
    const { target } = await missingOnce();
    expect(await findPoint(target, { compression: compressionNow }, { revision: 40 })).toMatchObject({ revision: 40 });
  });
});

it('a listing is repeated if it has the base backup of a new timeline, but not its first segment', async () => {
  const { cluster } = await (await backedUp()).restore();
  const { target } = cluster;
  cluster.start();
  await cluster.clock.advance(2000);
  const list = target.list.bind(target);
  target.list = async (prefix) => {
    target.list = list;
    return (await list(prefix)).filter(({ name }) => !/\/000002-.*\/segments\//.test(name));
  };
  expect((await cluster.restore()).content).toEqual(cluster.content);
});

it('a restore refuses if the head names a later segment than any listing, and says what it has', async () => {
  const cluster = await backedUp();
  await cluster.target.remove(cluster.target.named('/segments/').slice(3));
  const { message } = await cluster.restore().catch((error) => error);
  expect(message).toContain('the newest known write (revision 41) cannot be restored');
  expect((await cluster.restore({ point: message.split(' ').at(-1) })).newest.revision).toBe(41);
});

it('a head that cannot be read fails a restore of the newest state, and no other', async () => {
  const cluster = await backedUp();
  const { target } = cluster;
  const { point } = await cluster.restore();
  const get = target.get.bind(target);
  target.get = (name) => (name.includes('.heads/') ? Promise.reject(new Error('EIO')) : get(name));
  await expect(cluster.restore()).rejects.toThrow('EIO');
  expect((await cluster.restore({ point })).content).toEqual(cluster.content);
});

it('a restore refuses if the timeline that was written last has only its head', async () => {
  const { cluster } = await (await backedUp()).restore();
  const writer = cluster.start();
  await cluster.write(20);
  writer.stop();
  await cluster.target.remove(cluster.target.named('/000002-').filter((name) => !name.includes('.heads/')));
  await expect(cluster.restore()).rejects.toThrow('--point');
});

it('a file that another machine has replaced is read again', async () => {
  const { disk, target } = await SmallCluster.create();
  await target.put('a/1', Uint8Array.of(7));
  const stale = new DiskError('io', 'a/1', 'stale', { cause: { code: 'ESTALE' } });
  const open = vi.spyOn(disk, 'open').mockRejectedValueOnce(stale);
  expect([...(await target.get('a/1'))]).toEqual([7]);
  open.mockRejectedValueOnce(stale);
  expect(await target.list('')).toEqual([{ name: 'a/1', sizeBytes: 1 }]);
});

it('a merge removes segments only once the head names the merged one', async () => {
  const cluster = await LoggedCluster.create();
  const { target } = cluster;
  target.onPut = (name) => (name.includes('.heads/') ? 300 : 0);
  const remove = target.remove.bind(target);
  const named: boolean[] = [];
  target.remove = async (names) => {
    const head = await readHead({ target, format: { compression: compressionNow } }, target.named('.heads/')[0] ?? '');
    named.push(head?.name === target.named('/segments/').at(-1));
    await remove(names);
  };
  cluster.start();
  await cluster.write(620);
  expect(named).toEqual([true]);
});

it.each([
  [500_000, [3]],
  [1_000_000, []],
])('with %i bytes a second, the merged segments number %j', async (bytes, counts) => {
  const cluster = await LoggedCluster.create();
  const remove = vi.spyOn(cluster.target, 'remove');
  cluster.start();
  await cluster.write(20, bytes);
  remove.mockClear();
  await cluster.write(21, bytes);
  expect(remove.mock.calls.map(([names]) => names.length)).toEqual(counts);
});

it('a folder is read again if a file vanishes before its size is known', async () => {
  const { disk, target } = await SmallCluster.create();
  for (const name of ['a/1', 'a/3', 'a/4']) await target.put(name, Uint8Array.of(0));
  const kind = disk.kind.bind(disk);
  disk.kind = async (path) => {
    if (path === '/backups/a/3' && (await kind(path))) {
      await disk.rename(path, '/backups/a/2');
      await disk.remove('/backups/a/4');
    }
    return kind(path);
  };
  expect((await target.list('')).map(({ name }) => name)).toEqual(['a/1', 'a/2']);
});

it('a folder that only looked empty keeps what another member has stored in it', async () => {
  const [disk, folder] = [new NodeDisk(), await mkdtemp(join(tmpdir(), 'quorate-backup-'))];
  onTestFinished(() => rm(folder, { recursive: true }));
  const target = new FolderTarget(disk, folder);
  for (const name of ['a/own', 'a/other', 'b/own']) await target.put(name, Uint8Array.of(0));
  disk.listInPages = async function* () {};
  await target.remove(['a/own', 'b/own']);
  expect([await target.has('a/other'), await disk.kind(join(folder, 'b'))]).toEqual([true, undefined]);
});

it.each([
  ['idle', 0, 35_000, 10_000],
  ['busy', 1, 55_000, 30_000],
])(
  'the leader of a cluster that is %s makes no more requests a day than the README for S3 says',
  async (_, isBusy, ...most) => {
    const cluster = await backedUp();
    const { target, clock } = cluster;
    // A month has this many segments, and a large target is polled in more steps.
    const [first = ''] = target.named('/segments/');
    for (let count = 0; count < 4300; count++) {
      target.objects.set(first.replace(/-\d+(-\d+-\w+-\w+)$/, `-${count}$1`), await target.get(first));
    }
    const counts = { put: 0, list: 0, get: 0, has: 0 };
    for (const name of ['put', 'list', 'get', 'has'] as const) {
      const request = target[name].bind(target) as (...words: unknown[]) => unknown;
      Object.assign(target, { [name]: (...words: unknown[]) => ++counts[name] && request(...words) });
    }
    cluster.start();
    await (isBusy ? cluster.write(600) : clock.advance(600_000));
    const [writes, reads] = [144 * (counts.put + counts.list), 144 * (counts.get + counts.has)];
    expect(writes).toBeLessThan(most[0]);
    expect(writes).toBeGreaterThan(0.8 * most[0]);
    expect(reads).toBeLessThan(most[1]);
  },
);
