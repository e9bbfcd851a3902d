import type { EtcdClient } from '@quorate/client';
import { expect, it } from 'vitest';
import { pastChanges } from './past-changes.ts';

const last = 100_000;

it.each<[string, (revision: number) => boolean, number]>([
  ['every revision', () => true, 3],
  ['some revisions', (revision) => (revision * revision) % 17 < 5, 3],
  ['few revisions, then all', (revision) => revision > 60_000 || revision % 20 === 0, 5],
  ['all revisions, then none', (revision) => revision < 2_500, 3],
])('the changes in %s arrive once and in order, and etcd reads its history a few times', async (_, has, passesMax) => {
  const revisions = Array.from({ length: last + 50 }, (_, at) => at + 1).filter(has);
  const seen = { passes: 0, watchers: 0 };
  // Like etcd, it serves all watchers that wait in one pass.
  const watch = (_keys: string, { startRevision, fragment }: { startRevision: number; fragment?: boolean }) => {
    expect(fragment).toBeUndefined();
    if (seen.watchers++ === 0) seen.passes++;
    async function* batches() {
      await Promise.resolve();
      seen.watchers = 0;
      const from = revisions.findIndex((revision) => revision >= startRevision);
      const events = from < 0 ? [] : revisions.slice(from, from + 1000).map((revision) => ({ revision }));
      yield { events, revision: events.at(-1)?.revision ?? last + 50 };
    }
    return { batches, close: async () => {} };
  };
  const client = { watch, maintenance: { status: async () => ({ version: '3.7.4' }) } } as unknown as EtcdClient;
  const found: number[] = [];
  for await (const events of pastChanges(client, 'key', 1, last, new AbortController().signal)) {
    found.push(...events.map(({ revision }) => revision));
  }
  expect(found.join()).toBe(revisions.filter((revision) => revision <= last).join());
  expect(seen.passes).toBeLessThanOrEqual(passesMax);
});
