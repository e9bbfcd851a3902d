import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EtcdClient, prefix } from '@quorate/client';
import { ownedTotals } from '@quorate/ports';
import { freePort } from '@quorate/real-etcd';
import { startMember } from '@quorate/server';
import { assert, expect, it, onTestFinished } from 'vitest';

/** Three members in this process, so that its counters cover them. */
async function startCluster() {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-freed-'));
  const peerUrls: string[] = [];
  for (let at = 0; at < 3; at++) peerUrls.push(`http://127.0.0.1:${await freePort()}`);
  // A short log, whose memory hardly varies.
  const log = { 'snapshot-count': 20, 'snapshot-catchup-entries': 5 };
  const flags = { ...log, 'initial-cluster': peerUrls.map((url, at) => `m${at}=${url}`).join() };
  const members = await Promise.all(
    peerUrls.map((peerUrl, at) =>
      startMember({ dataDir: join(directory, `m${at}`), peerUrl, flags: { ...flags, name: `m${at}` } }),
    ),
  );
  const clients = members.map(({ clientUrl }) => new EtcdClient({ endpoints: clientUrl }));
  onTestFinished(async () => {
    await Promise.all(clients.map((client) => client.close()));
    await Promise.all(members.map((member) => member.stop()));
    rmSync(directory, { recursive: true, force: true });
  });
  return clients;
}

it.each([12_000, 100_000])('updates of %i bytes arrive intact, and free their memory', async (length) => {
  const clients = await startCluster();
  const [keys, updates] = [12, Math.ceil(30_000_000 / length / 12) * 12];
  const contentOf = (number: number) => Buffer.alloc(length, `${number};`);
  const watchers = clients.map((client) => client.watch(prefix('pods/'), { prevKv: true }));
  await Promise.all(watchers.map(({ created }) => created));
  const watching = watchers.map(async (watcher) => {
    const seen = new Map<string, number>();
    let count = 0;
    for await (const event of watcher) {
      assert(event.type === 'put');
      const { key, kv, prevKv } = event;
      const name = Buffer.from(key).toString();
      const last = seen.get(name);
      const number = last === undefined ? Number(name.slice('pods/'.length)) : last + keys;
      expect(contentOf(number).equals(kv.value)).toBe(true);
      if (last !== undefined) expect(contentOf(last).equals(prevKv?.value ?? Buffer.alloc(0))).toBe(true);
      seen.set(name, number);
      if (++count === 2 * updates) break;
    }
  });
  const update = (from: number) =>
    Promise.all(
      Array.from({ length: keys }, async (_, key) => {
        for (let number = from + key; number < from + updates; number += keys) {
          await clients[key % 3]?.kv.put(`pods/${key}`, contentOf(number));
        }
      }),
    );
  // The first round fills the caches and the log.
  await update(0);
  const before = { ...ownedTotals };
  await update(updates);
  await Promise.all(watching);
  const ownedBytes = ownedTotals.ownedBytes - before.ownedBytes;
  const leftBytes = ownedBytes - (ownedTotals.freedBytes - before.freedBytes);
  // Each member has an entry, a block of the log, a record, a page and an event with two values.
  expect(ownedBytes).toBeGreaterThan(18 * updates * length);
  // One of those kinds alone would be nearly three times the values.
  expect(leftBytes).toBeLessThan(2 * updates * length);
});
