import { expect, it } from 'vitest';
import { KvClient } from './client/kv-client.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { gaugeOf } from './metrics/scrape.ts';
import { Cluster } from './process/cluster.ts';
import type { MemberProcess } from './process/member-process.ts';

const mebibyte = 1024 * 1024;
/** A small quota keeps each member's turn short. */
const flags = [`--quota-backend-bytes=${40 * mebibyte}`, '--auto-defrag-ratio=0.5', '--log-level=debug'];
const doneMsMax = 60_000;

/** When a member started and finished rewriting its database, according to its log. */
function spanOf({ log }: MemberProcess): [number, number] {
  const atOf = (message: string) => Date.parse(log.parsed().find(({ msg }) => msg.startsWith(message))?.ts ?? '');
  return [atOf('defragmenting the database'), atOf('finished defragmenting')];
}

it('after a compaction, the members defragment automatically, one after the other', async () => {
  await using cluster = await Cluster.start([{ flags }, { flags }, { flags }]);
  const [first] = cluster.members as readonly [MemberProcess];
  const client = new KvClient(first.endpoint);
  let revision = 0;
  for (let n = 0; n < 24; n++) ({ revision } = await client.put('k', `${n}`.padEnd(mebibyte)));
  await new Etcdctl('3.5', [first.endpoint]).output(['compaction', '--physical', `${revision}`]);
  await Promise.all(cluster.members.map(({ log }) => log.waitFor('finished defragmenting directory', doneMsMax)));
  for (const member of cluster.members) {
    expect(await gaugeOf(member, 'etcd_mvcc_db_total_size_in_bytes')).toBeLessThan(8 * mebibyte);
    expect(await gaugeOf(member, 'quorate_defrag_last_freed_bytes')).toBeGreaterThan(16 * mebibyte);
    expect(await gaugeOf(member, 'quorate_defrag_last_timestamp_seconds')).toBeGreaterThan(0);
  }
  const [one, two, three] = cluster.members.map(spanOf).sort(([a], [b]) => a - b);
  expect(one?.[1]).toBeLessThan(two?.[0] ?? 0);
  expect(two?.[1]).toBeLessThan(three?.[0] ?? 0);
  expect((await client.range('k')).get('k')?.value.trim()).toBe('23');
  client.close();
  cluster.assertCleanLogs();
});
