import { pause } from '@quorate/ports';
import { describe, expect, it, vi } from 'vitest';
import { readEnd } from './ancestry/own-timeline.ts';
import { newestKnown, readCatalogs } from './catalog/catalog.ts';
import { headName, suspectNoteName } from './catalog/names.ts';
import { DatabaseView } from './source/database-view.ts';
import { LoggedCluster } from './testdata/logged-cluster.ts';
import { clusterId, compressionNow } from './testdata/small-cluster.ts';

const listingSeconds = 20;

async function leadBriefly(cluster: LoggedCluster): Promise<void> {
  cluster.restart();
  const writer = cluster.start();
  await cluster.clock.advance(1000);
  writer.stop();
}

/** A cluster that has begun a second timeline, but whose next leader can prove only the first. */
async function withUnprovenTimeline(): Promise<LoggedCluster> {
  const cluster = await LoggedCluster.create();
  const { target, requestAt } = cluster;
  cluster.put('first', '');
  await leadBriefly(cluster);
  const provenIndex = cluster.appliedIndex;
  // The note only serves to get a second timeline that descends from the first, and so has no rivals.
  const note = suspectNoteName((await readCatalogs(target))[0]?.timeline ?? expect.fail(), 'abc');
  await target.put(note, new Uint8Array(0));
  await cluster.write(10);
  await leadBriefly(cluster);
  await target.remove([note]);
  cluster.forgetPast();
  cluster.requestAt = (index) =>
    index <= provenIndex || index === cluster.appliedIndex ? requestAt(index) : undefined;
  return cluster;
}

/** A cluster whose restored copy has begun a second timeline, at a position that the first one does not reach. */
async function withRestoredCopy(): Promise<LoggedCluster> {
  const cluster = await LoggedCluster.create();
  cluster.put('first', '');
  await leadBriefly(cluster);
  const { cluster: copy } = await cluster.restore();
  await copy.write(10);
  await leadBriefly(copy);
  cluster.put('second', '');
  return cluster;
}

/** Makes the next leader go by the heads, if it can. */
function delayListings({ target, clock }: LoggedCluster): void {
  const list = target.list.bind(target);
  target.list = async (prefix) => {
    if (prefix === `${clusterId}/`) await pause(clock, listingSeconds * 1000);
    return list(prefix);
  };
}

/** Starts a leader, and resolves with the seconds until the first timeline has the cluster's last write. */
async function continueFirstTimeline(cluster: LoggedCluster): Promise<number> {
  cluster.restart();
  cluster.start();
  for (let seconds = 1; seconds < 2 * listingSeconds; seconds++) {
    await cluster.clock.advance(1000);
    const [later = expect.fail(), first = expect.fail()] = await readCatalogs(cluster.target);
    expect(later.copies.map(({ position }) => position.revision)).toEqual([12]);
    if (newestKnown(first).end.revision === cluster.store.revision) return seconds;
  }
  return expect.fail('the first timeline is not continued');
}

async function expectRestoreToAsk(cluster: LoggedCluster): Promise<void> {
  await expect(cluster.restore().then(({ revision }) => revision)).rejects.toMatchObject({ code: 'ambiguous' });
}

describe.each([
  ['its own cluster', withUnprovenTimeline],
  ['a restored cluster', withRestoredCopy],
])('after %s has begun a later timeline, a restore asks as soon as the earlier one is continued', (_, create) => {
  it('from a listing', async () => {
    const cluster = await create();
    await cluster.target.remove(cluster.target.named('.heads/'));
    expect(await continueFirstTimeline(cluster)).toBe(1);
    await expectRestoreToAsk(cluster);
  });

  it('from its head', async () => {
    const cluster = await create();
    delayListings(cluster);
    expect(await continueFirstTimeline(cluster)).toBeLessThan(listingSeconds);
    await expectRestoreToAsk(cluster);
  });

  it.each(['missing', 'damaged'])('while the head of the later one is %s', async (fault) => {
    const cluster = await create();
    const { target } = cluster;
    const head = headName((await readCatalogs(target))[0]?.timeline ?? expect.fail());
    if (fault === 'missing') await target.remove([head]);
    else target.truncate(head);
    delayListings(cluster);
    await continueFirstTimeline(cluster);
    await expectRestoreToAsk(cluster);
  });
});

it('a segment has its own stamp although the log is dropped while its records are read', async () => {
  const cluster = await LoggedCluster.create();
  cluster.put('key', '');
  const { addRecords } = DatabaseView.prototype;
  using _dropping = vi.spyOn(DatabaseView.prototype, 'addRecords').mockImplementation(function (
    this: DatabaseView,
    ...given
  ) {
    cluster.requestAt = () => undefined;
    return addRecords.apply(this, given);
  });
  const writer = cluster.start();
  await cluster.clock.advance(1000);
  writer.stop();
  const [catalog] = await readCatalogs(cluster.target);
  const reading = { target: cluster.target, format: { compression: compressionNow } };
  const end = await readEnd(catalog ?? expect.fail(), reading);
  expect(end?.summary?.stamp).toEqual({ index: cluster.appliedIndex, crc: expect.any(Number) });
});
