import { readdirSync, readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { Database } from '@quorate/bbolt';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { describe, expect, it } from 'vitest';
import { readCatalogs } from './catalog/catalog.ts';
import { isFormat1 } from './catalog/names.ts';
import { EncryptionKey } from './object/encryption-key.ts';
import type { PointQuery } from './restore/found-point.ts';
import { restoreBackup } from './restore/restore-backup.ts';
import { LoggedCluster } from './testdata/logged-cluster.ts';
import { compressionNow } from './testdata/small-cluster.ts';
import { contentOf, keyFile, type StoredBackup } from './testdata/stored-formats/stored-backup.ts';

const folder = new URL('testdata/stored-formats/', import.meta.url);
const read = (name: string) => readFileSync(new URL(name, folder));

/**
 * Every file but the scripts belongs to a recording. One that is incomplete or misnamed fails for its missing files.
 */
const names = readdirSync(folder)
  .filter((file) => !file.endsWith('.ts'))
  .map((file) => file.replace(/(\.json|-plain\.br|-encrypted\.br)$/, ''));
const recordings = [...new Set(names)].flatMap((recording) => [
  { recording, name: 'plain', key: undefined },
  { recording, name: 'encrypted', key: EncryptionKey.parse(keyFile) },
]);

describe.for(recordings)('a recorded backup of format $recording, $name', ({ recording, name, key }) => {
  const format = Number.parseInt(recording, 10);
  const { endMs, restores }: StoredBackup = JSON.parse(read(`${recording}.json`).toString());

  async function recorded() {
    const empty = await LoggedCluster.create();
    const { target, clock } = empty;
    const objects: Record<string, string> = JSON.parse(
      brotliDecompressSync(read(`${recording}-${name}.br`)).toString(),
    );
    for (const [object, content] of Object.entries(objects)) target.objects.set(object, Buffer.from(content, 'base64'));
    clock.jumpWall(endMs - clock.wallMs());
    const restore = async (query: PointQuery) => {
      const disk = new SimulatedDisk();
      const options = { disk, target, key, compression: compressionNow, bumpRevision: 0, ...query };
      const { revision, point, snapDirectory } = await restoreBackup(options);
      return { revision, point, content: contentOf(await Database.open({ disk, path: `${snapDirectory}/db` })) };
    };
    return { empty, target, restore };
  }

  it('has two base backups, a merged segment and small ones', async () => {
    const [catalog] = await readCatalogs((await recorded()).target);
    expect(catalog?.copies).toHaveLength(2);
    expect(catalog?.changes.filter(({ fromMs, toMs }) => toMs - fromMs > 9 * 60_000)).toHaveLength(1);
    expect(catalog?.changes.length).toBeGreaterThan(3);
  });

  it('gives what its own release gave: the newest state, by time, by revision, and by the point of each', async () => {
    const { restore } = await recorded();
    for (const { query, revision, content } of restores.filter((_, at) => !key || at % 5 === 0)) {
      const first = await restore(query);
      expect.soft(first, JSON.stringify(query)).toMatchObject({ revision, content });
      expect.soft(await restore({ point: first.point }), first.point).toEqual(first);
    }
  });

  it('is continued by a new writer, and stays restorable', async () => {
    const { empty, target, restore } = await recorded();
    const { cluster } = await empty.restore({ key });
    const writer = cluster.start({ key });
    await cluster.write(5);
    cluster.setRole('new');
    await cluster.write(5);
    await cluster.clock.advance(60_000);
    // The restored cluster cannot continue a timeline that names the entries of another log.
    expect(writer.status).toMatchObject({ missingMs: 0, failures: 0, restarts: format === 1 ? 0 : 1 });
    expect((await readCatalogs(target)).map(({ timeline }) => isFormat1(timeline))).toEqual([false, format === 1]);
    expect((await cluster.restore({ key })).content).toEqual(cluster.content);
    for (const { query, revision, content } of restores.filter(({ query }) => query.atMs).slice(-3)) {
      expect(await restore(query)).toMatchObject({ revision, content });
    }
  });

  if (format < 2) return;

  it('is continued in its timeline by the cluster that has written it', async () => {
    const { empty, target } = await recorded();
    const { cluster } = await empty.restore({ key });
    const steps = (await readCatalogs(target)).flatMap(({ changes }) => changes.map(({ end }) => end.step));
    Object.assign(cluster, { origin: undefined, appliedIndex: Math.max(...steps), requestAt: () => undefined });
    cluster.restart();
    const writer = cluster.start({ key });
    await cluster.write(5);
    await cluster.clock.advance(10_000);
    expect(writer.status).toMatchObject({ missingMs: 0, failures: 0, restarts: 0, rivalTimelines: 0 });
    expect((await readCatalogs(target)).map(({ copies }) => copies.length)).toEqual([2]);
    expect((await cluster.restore({ key })).content).toEqual(cluster.content);
  });

  if (format < 3) return;

  it('is not restored by default once a note calls its writer suspect', async () => {
    const { target, restore } = await recorded();
    const [timeline, segment = ''] = target.named('/segments/')[0]?.split('/segments/') ?? [];
    target.objects.set(`${timeline}/notes/suspect-${segment.slice(-8, -5)}`, new Uint8Array(0));
    await expect(restore({})).rejects.toThrow('some values may be wrong');
  });
});
