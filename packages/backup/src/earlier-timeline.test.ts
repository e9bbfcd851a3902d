import { expect, it } from 'vitest';
import { readCatalogs } from './catalog/catalog.ts';
import { suspectNoteName } from './catalog/names.ts';
import { LoggedCluster } from './testdata/logged-cluster.ts';

it.each(['its head', 'a listing'])(
  'a restore asks as soon as an earlier timeline is continued from %s',
  async (way) => {
    const cluster = await LoggedCluster.create();
    const { clock, target, requestAt } = cluster;
    const leadBriefly = async () => {
      cluster.restart();
      const writer = cluster.start();
      await clock.advance(1000);
      writer.stop();
    };
    cluster.put('first', '');
    await leadBriefly();
    const provenIndex = cluster.appliedIndex;
    // The note only serves to get a second timeline that descends from the first, and so has no rivals.
    const note = suspectNoteName((await readCatalogs(target))[0]?.timeline ?? expect.fail(), 'abc');
    await target.put(note, new Uint8Array(0));
    await cluster.write(10);
    await leadBriefly();
    await target.remove([note]);
    // The next leader can prove the first timeline, but not the second.
    cluster.forgetPast();
    cluster.requestAt = (index) =>
      index <= provenIndex || index === cluster.appliedIndex ? requestAt(index) : undefined;
    if (way === 'a listing') await target.remove(target.named('.heads/'));
    await leadBriefly();
    const catalogs = await readCatalogs(target);
    expect(catalogs.map(({ copies }) => copies.at(-1)?.revision)).toEqual([12, 22]);
    await expect(cluster.restore().then(({ revision }) => revision)).rejects.toMatchObject({ code: 'ambiguous' });
  },
);
