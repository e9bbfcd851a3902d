import { buffer } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { type Catalog, readCatalogs } from './catalog/catalog.ts';
import { expired } from './catalog/expired.ts';
import { EncryptionKey } from './object/encryption-key.ts';
import { LoggedCluster, offeredIn } from './testdata/logged-cluster.ts';
import { clusterId } from './testdata/small-cluster.ts';

import type { BackupWriterOptions } from './writer/backup-writer.ts';

const second = 1000;
const minute = 60 * second;
const billion = 1_000_000_000;

/** A role exists at a time, and is gone soon after. No key is written in between. */
async function passingRole() {
  const cluster = await LoggedCluster.create();
  const { clock } = cluster;
  cluster.start();
  await cluster.write(10);
  cluster.setRole('reader');
  await clock.advance(2 * second);
  const [atMs, { content }] = [clock.wallMs(), cluster];
  await clock.advance(second);
  cluster.setRole('reader', false);
  await clock.advance(40 * second);
  return { cluster, atMs, content };
}

describe('a recovery point', () => {
  it('gives every member the same roles, also after segments were merged', async () => {
    const { cluster, atMs, content } = await passingRole();
    const first = await cluster.restore({ atMs });
    expect(first.content).toEqual(content);
    expect(content).toContain('authRoles/reader');
    const segments = cluster.target.named('/segments/');
    await cluster.write(11 * 60);
    expect(cluster.target.named('/segments/')).not.toContain(segments[1]);
    expect((await cluster.restore({ point: first.point })).content).toEqual(content);
    expect(await cluster.restore({ atMs })).toMatchObject({ content, point: first.point });
  });

  it('is restored in one attempt although its segments are merged meanwhile', async () => {
    const cluster = await LoggedCluster.create();
    const { target } = cluster;
    cluster.start();
    await cluster.write(25 * 60);
    await cluster.clock.advance(10 * second);
    const [{ content }, last] = [cluster, target.named('/segments/').at(-2)];
    const get = target.get.bind(target);
    let attempts = 0;
    target.get = async (name) => {
      if (name.includes('/bases/') && ++attempts === 1) await cluster.write(11 * 60);
      return get(name);
    };
    expect((await cluster.restore()).content).toEqual(content);
    expect(target.named('/segments/')).not.toContain(last);
    expect(attempts).toBe(1);
  });

  it('is the latest of a revision that had several states, and the others are named', async () => {
    const { cluster, content } = await passingRole();
    cluster.setRole('writer');
    await cluster.clock.advance(10 * second);
    const { earlierPoints = [], content: latest } = await cluster.restore({ revision: 11 });
    expect(latest).toEqual(cluster.content);
    const earlier = await Promise.all(earlierPoints.map(({ point }) => cluster.restore({ point })));
    expect(earlier.map((each) => each.content.includes('authRoles/reader'))).toEqual([false, true, false]);
    expect(earlier[1]?.content).toEqual(content);
    expect(await cluster.restore({ revision: 10 })).toMatchObject({ revision: 10, newest: { revision: 11 } });
  });

  it('is not in doubt because the member restarted at its revision', async () => {
    const cluster = await LoggedCluster.create();
    const writer = cluster.start();
    await cluster.write(20);
    await cluster.clock.advance(10 * second);
    writer.stop();
    cluster.appliedIndex += 2;
    cluster.restart();
    cluster.start();
    await cluster.clock.advance(10 * second);
    const { content } = cluster;
    expect(await cluster.restore({ revision: 21 })).toMatchObject({ content, hasExactState: true, earlierPoints: [] });
  });

  it('is not in doubt because the member restarted before and after its revision', async () => {
    const cluster = await LoggedCluster.create();
    let writer = cluster.start();
    await cluster.clock.advance(10 * second);
    for (const name of ['first', 'second']) {
      writer.stop();
      if (name === 'first') cluster.setRole(name);
      cluster.put(name, '');
      cluster.restart();
      writer = cluster.start();
      await cluster.clock.advance(10 * second);
    }
    const content = ['first=', 'authRoles/first'];
    expect(await cluster.restore({ revision: 2 })).toMatchObject({ content, earlierPoints: [] });
  });

  it('is refused if the roles of its revision were lost in a crash', async () => {
    const cluster = await LoggedCluster.create();
    const writer = cluster.start();
    await cluster.write(20);
    writer.stop();
    cluster.setRole('unseen');
    await cluster.write(10);
    cluster.restart();
    cluster.start();
    await cluster.write(20);
    const [before = '', after = ''] = offeredIn(await cluster.restore({ revision: 25 }).catch((error) => error));
    expect(await cluster.restore({ point: before })).toMatchObject({ revision: 16, hasExactState: true });
    expect((await cluster.restore({ point: after })).content).toContain('authRoles/unseen');
    expect(await cluster.restore({ revision: 25, needsState: false })).toMatchObject({ hasExactState: false });
    const later = await cluster.restore({ revision: 40 });
    expect(later.hasExactState).toBe(true);
    expect(later.content).toContain('authRoles/unseen');
  });
});

describe('restores of restores', () => {
  it('never take revisions back, and a late member gets the same one', async () => {
    const original = await LoggedCluster.create();
    const writer = original.start();
    await original.write(20);
    await original.clock.advance(10 * second);
    writer.stop();
    const first = await original.restore({ revision: 15, bumpRevision: billion });
    expect(first.cluster.store.revision).toBe(billion + 15);
    first.cluster.start();
    await first.cluster.write(20);
    const again = await original.restore({ revision: 5, bumpRevision: billion });
    expect(again.cluster.store.revision).toBe(2 * billion + 5);
    const late = await original.restore({ point: `${first.point}+${first.raise}`, bumpRevision: billion });
    expect(late.cluster.store.revision).toBe(billion + 15);
  });

  it('never continue the timeline that they come from, even if their log is too short to tell', async () => {
    const original = await LoggedCluster.create();
    const writer = original.start();
    await original.write(5);
    await original.clock.advance(10 * second);
    writer.stop();
    const { cluster } = await original.restore();
    cluster.appliedIndex += 1000;
    cluster.requestAt = () => undefined;
    cluster.start();
    await cluster.clock.advance(10 * second);
    expect(await readCatalogs(original.target)).toHaveLength(2);
  });

  it('with the same revisions are told apart', async () => {
    const original = await LoggedCluster.create();
    const writer = original.start();
    await original.write(20);
    await original.clock.advance(10 * second);
    writer.stop();
    const { cluster } = await original.restore({ revision: 5 });
    await cluster.clock.advance(minute);
    cluster.start();
    await cluster.write(20);
    await cluster.clock.advance(10 * second);
    await expect(original.restore({ revision: 15 })).rejects.toThrow(/more than once; choose one with --point: .*; /);
    expect((await original.restore()).content).toEqual(cluster.content);
  });
});

it.each([
  ['one after the other', true],
  ['at the same time', false],
])('two clusters with one id and the same last write are not mixed: %s', async (_, stopsFirst) => {
  const one = await LoggedCluster.create();
  const other = await LoggedCluster.create({ beside: one });
  const writer = one.start();
  one.put('of one', '');
  other.put('of the other', '');
  for (const cluster of [one, other]) cluster.put('same', 'value');
  await one.clock.advance(20 * second);
  if (stopsFirst) writer.stop();
  other.start();
  other.put('more', '');
  await one.clock.advance(2 * minute);
  const catalogs = await readCatalogs(one.target, clusterId);
  const contents = catalogs.map(
    async ({ timeline }) => (await one.restore({ timeline: timeline.id.slice(-8) })).content,
  );
  expect(await Promise.all(contents)).toEqual([other.content, one.content]);
  if (!stopsFirst) await expect(one.restore()).rejects.toMatchObject({ code: 'ambiguous' });
});

describe('another cluster with the same id', () => {
  async function twins(options: Partial<BackupWriterOptions> = {}) {
    const one = await LoggedCluster.create();
    const other = await LoggedCluster.create({ beside: one });
    const writer = one.start({ copyEveryMs: minute });
    await one.write(130, 10_000);
    await one.clock.advance(20 * second);
    other.start(options);
    return { one, other, writer };
  }

  it.each([{ keepMs: minute }, { sizeBytesMax: 100_000 }])('does not expire its backups with %o', async (options) => {
    const { one } = await twins(options);
    const bases = one.target.named('/bases/');
    await one.clock.advance(5 * minute);
    expect(one.target.named('/bases/')).toEqual(expect.arrayContaining(bases));
  });

  it('keeps the backups of one that has run for less time, although the clock jumps', async () => {
    const old = await LoggedCluster.create();
    const young = await LoggedCluster.create({ beside: old });
    const keepMs = 10 * minute;
    const writers = [young.start({ keepMs }), old.start({ keepMs })];
    await young.write(10);
    writers[0]?.stop();
    await old.clock.advance(9 * minute);
    const catalogs = await readCatalogs(old.target);
    const [{ timeline }] = catalogs.toSorted((a, b) => b.changes.length - a.changes.length) as [Catalog];
    // A third cluster has just begun, with the running time of a fourth that has run for a day.
    const runMs = 24 * 60 * minute;
    const own = {
      ...catalogs[0],
      timeline: { ...timeline, id: 'new' },
      changes: [],
      copies: catalogs[0]?.copies.map((base) => ({ ...base, parts: [], runMs })),
    } as Catalog;
    const retention = {
      timelineId: 'new',
      runMs,
      wallMs: 0,
      keepMs,
      sizeBytesMax: Number.POSITIVE_INFINITY,
      isInProgress: () => false,
    };
    expect(expired([own, ...catalogs], retention)).toMatchObject({ bases: [], names: [] });
  });

  it('is not restored for a time that this one has not stored', async () => {
    const { one, other, writer } = await twins();
    await other.write(60);
    writer.stop();
    const atMs = one.clock.wallMs();
    await other.write(20);
    await expect(one.restore({ atMs })).rejects.toMatchObject({ code: 'ambiguous' });
  });
});

it.each([8, 9, 11, 20])('a changed byte %i of a header is damage, and not another key or release', async (at) => {
  const cluster = await LoggedCluster.create();
  const key = EncryptionKey.parse(Buffer.alloc(32, 7));
  cluster.start({ key, copyEveryMs: 30 * second });
  await cluster.write(35);
  await cluster.clock.advance(10 * second);
  cluster.target.flip(cluster.target.named('/bases/').at(-1), at);
  expect((await cluster.restore({ key })).content).toEqual(cluster.content);
});

it('a base backup from a member that lagged is not taken for its revision', async () => {
  const cluster = await LoggedCluster.create();
  const { source, clock } = cluster;
  cluster.start({ copyEveryMs: 30 * second });
  await cluster.write(10);
  const early = await source.copy();
  source.copy = async () => ({ ...early, revision: source.revision, step: source.step });
  cluster.put('between', '');
  await clock.advance(30 * second);
  expect(cluster.target.named('/bases/')).toHaveLength(2);
  expect((await cluster.restore()).content).toEqual(cluster.content);
});

it('a member that has failed ships no changes, and begins no base backup without its last writes', async () => {
  const cluster = await LoggedCluster.create();
  cluster.put('uncommitted', '');
  cluster.store.backend.halt();
  await expect(cluster.source.open(0)).rejects.toThrow('its member has failed');
  await expect(cluster.source.copy()).rejects.toThrow('its member has failed');
});

it('a base backup is not finished if the commit of its last writes fails', async () => {
  const cluster = await LoggedCluster.create();
  cluster.store.backend.forceCommit = () => Promise.reject(new Error('the disk has failed'));
  const { chunks } = await cluster.source.copy();
  await expect(buffer(chunks)).rejects.toThrow('the disk has failed');
});

describe('the newest state of two timelines', () => {
  /** A second cluster writes for a while, by a clock that is a year ahead. */
  async function afterRehearsal() {
    const one = await LoggedCluster.create();
    const other = await LoggedCluster.create({ beside: one });
    one.start();
    await one.write(20);
    one.clock.jumpWall(365 * 24 * 60 * minute);
    const writer = other.start();
    await other.write(20);
    writer.stop();
    one.clock.jumpWall(-365 * 24 * 60 * minute);
    await one.write(60);
    return one;
  }

  it('is not that of the one with the later clock', async () => {
    await expect((await afterRehearsal()).restore()).rejects.toMatchObject({ code: 'ambiguous' });
  });

  it('names both as choices if one is damaged', async () => {
    const one = await afterRehearsal();
    const [rehearsal, own] = await readCatalogs(one.target);
    one.target.truncate(rehearsal?.changes.at(-1)?.name);
    const message = expect.stringContaining(`${own?.timeline.id.slice(-8)}-`);
    await expect(one.restore()).rejects.toMatchObject({ code: 'ambiguous', message });
  });

  it('is that of the restored cluster, even if the clock of the old one was ahead', async () => {
    const old = await LoggedCluster.create();
    const writer = old.start();
    await old.write(20);
    writer.stop();
    old.clock.jumpWall(-60 * minute);
    const { cluster } = await old.restore({ bumpRevision: 1000 });
    cluster.start();
    await cluster.write(5);
    await cluster.clock.advance(minute);
    expect((await cluster.restore()).content).toEqual(cluster.content);
  });
});

it('a member that has started on an empty disk does not pass for the newest state', async () => {
  const original = await LoggedCluster.create();
  const writer = original.start();
  await original.write(20);
  writer.stop();
  (await LoggedCluster.create({ beside: original })).start();
  await original.clock.advance(minute);
  await expect(original.restore()).rejects.toThrow(/choose one with --point: .*revision 1,.*revision \d\d,/);
});

it('an unencrypted object is refused if there is a key, unless that is allowed', async () => {
  const cluster = await LoggedCluster.create();
  const key = EncryptionKey.parse(Buffer.alloc(32, 7));
  const writer = cluster.start();
  await cluster.write(10);
  writer.stop();
  await expect(cluster.restore({ key })).rejects.toThrow('is not encrypted');
  expect((await cluster.restore({ key, allowsUnencrypted: true })).revision).toBeGreaterThan(1);
  // A key that is set later begins a timeline that is encrypted as a whole.
  cluster.start({ key });
  await cluster.clock.advance(10 * second);
  expect((await cluster.restore({ key })).content).toEqual(cluster.content);
});
