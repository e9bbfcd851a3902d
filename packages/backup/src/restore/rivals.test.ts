import { expect, it } from 'vitest';
import { readCatalogs } from '../catalog/catalog.ts';
import { LoggedCluster } from '../testdata/logged-cluster.ts';
import { requestDefault } from '../verify/checks.ts';

const minute = 60_000;

/** A cluster that began empty beside the timeline of an earlier one, and has overtaken it. */
async function afterLostDisk() {
  const original = await LoggedCluster.create();
  const former = original.start();
  await original.write(10);
  await original.clock.advance(10_000);
  former.stop();
  const empty = await LoggedCluster.create({ beside: original });
  for (let count = 0; count < 50; count++) empty.put('new', `${count}`);
  return { original, empty, clock: empty.clock, target: empty.target };
}

function flipSegments({ target }: LoggedCluster, part: string): void {
  for (const name of target.named('/segments/').filter((each) => each.includes(part))) {
    const content = Buffer.from(target.objects.get(name) ?? []);
    content[content.length - 1] = (content.at(-1) ?? 0) ^ 1;
    target.objects.set(name, content);
  }
}

it('the gauge counts beside a rival, through a restart, until the cluster is made the default', async () => {
  const { original, empty, clock, target } = await afterLostDisk();
  const { point } = await original.restore();
  const former = empty.start();
  await clock.advance(minute);
  former.stop();
  const writer = empty.start();
  await clock.advance(3000);
  expect(writer.status.missingMs).toBeGreaterThan(minute);
  for (const { history } of (await readCatalogs(target)).slice(0, 1)) await requestDefault(target, history, 1);
  await clock.advance(minute);
  expect(writer.status).toMatchObject({ missingMs: 0, rivalTimelines: 0, restarts: 0 });
  expect(await readCatalogs(target)).toHaveLength(3);
  expect((await empty.restore()).content).toEqual(empty.content);
  expect((await empty.restore({ point })).content).toEqual(original.content);
});

it('a restore rules out no rival if the segments of the newest timeline cannot be read', async () => {
  const { empty, clock } = await afterLostDisk();
  const writer = empty.start();
  await clock.advance(10_000);
  writer.stop();
  flipSegments(empty, '/000002-');
  await expect(empty.restore()).rejects.toMatchObject({ code: 'ambiguous' });
});

it('a writer rules out no rival if the segments of the timeline before cannot be read', async () => {
  const { empty, clock } = await afterLostDisk();
  flipSegments(empty, '/000001-');
  const writer = empty.start();
  await clock.advance(10_000);
  expect(writer.status.rivalTimelines).toBe(1);
  await expect(empty.restore()).rejects.toMatchObject({ code: 'ambiguous' });
});

it('a timeline that arrives late is no rival for a leader whose log is too short for a stamp', async () => {
  const cluster = await LoggedCluster.create();
  const { target } = cluster;
  const former = cluster.start();
  await cluster.write(20);
  former.stop();
  const late = new Map(target.objects);
  target.objects.clear();
  cluster.requestAt = () => undefined;
  const writer = cluster.start();
  await cluster.write(3);
  for (const [name, content] of late) target.objects.set(name, content);
  await cluster.write(90);
  await cluster.clock.advance(10_000);
  expect(writer.status).toMatchObject({ missingMs: 0, rivalTimelines: 0, restarts: 1 });
  expect((await cluster.restore()).content).toEqual(cluster.content);
});
