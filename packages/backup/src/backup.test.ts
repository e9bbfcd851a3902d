import { LeaseRecord } from '@quorate/protocol';
import { describe, expect, it } from 'vitest';
import { EncryptionKey } from './object/encryption-key.ts';
import { DatabaseSource } from './source/database-source.ts';
import { clusterId, hashOf, restored, SmallCluster } from './testdata/small-cluster.ts';

const second = 1000;

describe('every recovery point of random writes comes back as it was', () => {
  it.each([1, 2, 3, 4])('seed %i', async (seed) => {
    const cluster = await SmallCluster.create(seed);
    const { clock, random, store } = cluster;
    const writer = cluster.writer({ copyEveryMs: 2 * 60 * second });
    writer.start();
    const points: { atMs: number; revision: number; hash: string }[] = [];
    for (let step = 0; step < 300; step++) {
      const key = `key-${random.below(20)}`;
      for (let count = random.below(4); count > 0; count--) cluster.put(key, `value ${step}.${count}`);
      if (random.below(3) === 0) cluster.delete(key);
      const compacts = random.below(40) === 0 && store.revision - 20 > store.compactRevision;
      if (compacts) cluster.compact(store.revision - 20);
      await clock.advance((compacts ? 2 : random.below(4)) * second + 100);
      points.push({ atMs: clock.wallMs(), revision: store.revision, hash: await hashOf(store, clock) });
    }
    await clock.advance(10 * second);
    writer.stop();
    for (let count = 0; count < 8; count++) {
      const { revision } = points[30 + random.below(points.length - 30)] as (typeof points)[number];
      const last = points.findLast((point) => point.revision === revision);
      expect(await restored(cluster, { revision })).toMatchObject({ revision, hash: last?.hash });
    }
  });
});

describe('a backup', () => {
  it('has the leases of its recovery point', async () => {
    const cluster = await SmallCluster.create();
    const { backend, clock } = cluster;
    const writer = cluster.writer();
    writer.start();
    backend.put('lease', Buffer.from('00000001'), LeaseRecord.encode(LeaseRecord.create({ id: 1n, ttl: 60 })));
    cluster.put('a', '1');
    await clock.advance(20 * second);
    const atMs = clock.wallMs();
    backend.delete('lease', Buffer.from('00000001'));
    backend.put('lease', Buffer.from('00000002'), LeaseRecord.encode(LeaseRecord.create({ id: 2n, ttl: 60 })));
    await clock.advance(20 * second);
    cluster.put('a', '2');
    await clock.advance(20 * second);
    writer.stop();
    expect((await restored(cluster, { atMs })).leases).toEqual(['00000001']);
    expect((await restored(cluster, {})).leases).toEqual(['00000002']);
  });

  it('begins with a base that lacks what was deleted and compacted', async () => {
    const cluster = await SmallCluster.create();
    const { store, clock } = cluster;
    cluster.put('gone', 'SECRET'.repeat(2000));
    await clock.advance(second);
    // A read that is under way keeps the pages in the database.
    using _reader = cluster.backend.database.beginRead();
    cluster.delete('gone');
    cluster.put('kept', 'PUBLIC');
    cluster.compact(store.revision);
    await clock.advance(10 * second);
    const { chunks } = await new DatabaseSource({ clusterId, store, clock }).copy();
    let base = Buffer.alloc(0);
    for await (const chunk of chunks) base = Buffer.concat([base, chunk]);
    expect(['SECRET', 'PUBLIC'].filter((text) => base.includes(text))).toEqual(['PUBLIC']);
  });

  it('continues after another member took over', async () => {
    const cluster = await SmallCluster.create();
    let writing = 0;
    const writers = [0, 1, 2].map((id) => cluster.writer({ isResponsible: () => writing === id }));
    for (const writer of writers) writer.start();
    const revisions: number[] = [];
    for (let step = 0; step < 90; step++) {
      writing = Math.trunc(step / 10) % 3;
      cluster.put('counter', String(step));
      revisions.push(cluster.store.revision);
      await cluster.clock.advance(second);
    }
    for (const writer of writers) writer.stop();
    const bases = (await cluster.target.list(`${clusterId}/`)).filter(({ name }) => name.includes('/bases/'));
    expect(bases).toHaveLength(1);
    for (const revision of [revisions[20], revisions[45], revisions[70]] as number[]) {
      expect((await restored(cluster, { revision, needsState: false })).revision).toBe(revision);
    }
  });

  it('is readable only with its key', async () => {
    const cluster = await SmallCluster.create();
    const key = EncryptionKey.parse(Buffer.alloc(32, 7));
    const writer = cluster.writer({ key });
    writer.start();
    cluster.put('password', 'secret');
    await cluster.clock.advance(20 * second);
    writer.stop();
    expect((await restored(cluster, {}, key)).revision).toBe(2);
    await expect(restored(cluster, {})).rejects.toMatchObject({ code: 'key' });
    const other = EncryptionKey.parse(Buffer.alloc(32, 8));
    await expect(restored(cluster, {}, other)).rejects.toMatchObject({ code: 'key' });
  });
});
