import { SeededRandom } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import type { Catalog, Segment } from './catalog.ts';
import { expired } from './expired.ts';
import type { BaseBackup } from './listed-bases.ts';
import { newTimeline } from './names.ts';
import { windowsOf } from './spans.ts';

const hourMs = 3600_000;
const cases = process.env.QUORATE_CASES === 'many' ? 20_000 : 300;

/** A timeline of up to ten hours, with a segment for each, and base backups at its start and at random hours. */
function randomCatalog(number: number, random: SeededRandom): Catalog {
  const [changes, bases]: [Segment[], BaseBackup[]] = [[], []];
  for (let hour = 0, hours = 1 + random.below(10); hour < hours; hour++) {
    const [start, end] = [hour + 1, hour + 2].map((revision) => ({ revision, step: revision }));
    const runMs = (10 * number + hour) * hourMs;
    const writer = random.oneIn(5) ? 'bbbbbbbb' : 'aaaaaaaa';
    const common = { runMs, sizeBytes: 1 + random.below(100) };
    const segment = { ...common, name: `${number}/${hour}`, start, end, toMs: runMs, writer };
    const base = { ...common, parts: [`${number}/${hour}-${writer}/0`], position: start, atMs: runMs, keepMs: 0 };
    changes.push(segment as Segment);
    if (hour === 0 || random.oneIn(3)) bases.push({ ...base, isUnconfirmed: random.oneIn(3) } as unknown as BaseBackup);
  }
  const timeline = newTimeline('0'.repeat(16), number, 10 * number * hourMs, '0'.repeat(8));
  return { timeline, copies: bases, changes, checks: [], unfinished: [], damaged: [], notes: [] };
}

it('expiry keeps the newest recovery point of the cluster and of each rival, whatever the limits are', () => {
  const random = new SeededRandom(Number(process.env.QUORATE_SEED || 1));
  let removedTimelines = 0;
  for (let count = 0; count < cases; count++) {
    const catalogs = [4, 3, 2, 1].map((number) => randomCatalog(number, random));
    const own = catalogs[random.below(2)] as Catalog;
    const rivals = catalogs.filter((each) => each !== own && random.oneIn(2));
    const { bases, names } = expired(catalogs, {
      timelineId: own.timeline.id,
      runMs: (50 + random.below(50)) * hourMs,
      wallMs: random.below(200) * hourMs,
      keepMs: random.below(60) * hourMs,
      sizeBytesMax: random.below(3000),
      isInProgress: () => false,
      rivals,
    });
    for (const catalog of catalogs) {
      const copies = catalog.copies.filter((base) => !bases.includes(base));
      const changes = catalog.changes.filter(({ name }) => !names.includes(name));
      const newest = windowsOf({ copies, changes }).at(-1)?.to;
      if (catalog === own || rivals.includes(catalog)) expect(newest).toEqual(catalog.changes.at(-1)?.end);
      else if (newest === undefined) removedTimelines++;
    }
  }
  expect(removedTimelines).toBeGreaterThan(0);
});
