import { expect, it, vi } from 'vitest';
import { LoggedCluster } from './testdata/logged-cluster.ts';

it('a follower keeps only the changes that the leader has not stored', async () => {
  const cluster = await LoggedCluster.create();
  const { clock, store } = cluster;
  const leader = cluster.start();
  cluster.restart();
  const release = vi.spyOn(cluster.source, 'release');
  const follower = cluster.start({ isResponsible: () => false });
  const writeFor = async (seconds: number) => {
    for (let count = 0; count < seconds; count++) {
      cluster.put('key', `${count}`);
      await clock.advance(1000);
    }
  };
  await writeFor(60);
  expect(release.mock.lastCall?.[0]).toBeGreaterThan(store.revision - 30);
  leader.stop();
  const stored = store.revision;
  await writeFor(120);
  expect(release.mock.lastCall?.[0]).toBeLessThan(stored);
  follower.stop();
});
