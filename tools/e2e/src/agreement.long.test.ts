import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { it, vi } from 'vitest';
import { KvClient } from './client/kv-client.ts';
import { damageColdValue, putColdValue } from './damage/cold-value.ts';
import { stopAndChange } from './damage/stop-and-change.ts';
import { Etcdctl } from './etcdctl/etcdctl.ts';
import { gaugeOf } from './metrics/scrape.ts';
import { Cluster } from './process/cluster.ts';
import type { MemberProcess } from './process/member-process.ts';
import { hasManyCases } from './programs/cases.ts';

type Three = [MemberProcess, MemberProcess, MemberProcess];

const patience = { timeout: 120_000, interval: 250 };
const etcdctl = ({ endpoint }: MemberProcess, ...words: string[]) => new Etcdctl('3.5', [endpoint]).output(words);
const readiness = async ({ endpoint }: MemberProcess) => (await fetch(`${endpoint}/readyz`)).status;
const notesOf = ({ dataDir }: MemberProcess) => readFile(join(dataDir, 'member/recovery'), 'utf8').catch(() => '');

async function restart(member: MemberProcess, ...flags: string[]): Promise<void> {
  member.restart(member.kind, flags);
  await member.ready();
}

it.concurrent('without any flag, a member that differs is unready until it may replace its data', async ({
  expect,
}) => {
  await using cluster = await Cluster.start([{}, {}, {}]);
  const [sound, odd] = cluster.members as Three;
  const agreed = () => gaugeOf(sound, 'quorate_agreed_revision');
  await etcdctl(sound, 'put', 'k', 'value');
  await etcdctl(sound, 'compact', '2');
  await expect.poll(agreed, patience).toBe(2);
  await stopAndChange(odd);
  await restart(odd);
  await expect.poll(() => readiness(odd), patience).toBe(503);
  await expect.poll(() => gaugeOf(sound, 'quorate_differing_members'), patience).toBe(1);
  await expect(etcdctl(odd, 'snapshot', 'save', join(odd.folder, 'saved'))).rejects.toThrow('its keys differ');
  await etcdctl(sound, 'put', 'later', 'value');
  expect([await readiness(sound), await etcdctl(sound, 'alarm', 'list')]).toEqual([200, '']);
  expect(await agreed()).toBeLessThan(2);
  expect(await gaugeOf(odd, 'quorate_database_repairs')).toBe(0);
  await odd.stop();
  odd.restart(odd.kind, ['--auto-replace']);
  await expect.poll(agreed, patience).toBe(3);
  expect(await etcdctl(odd, 'get', 'k', '--print-value-only')).toBe('value\n');
});

if (hasManyCases) {
  it('compactions, a restore and a member of etcd cause no false alarm', async ({ expect }) => {
    await using cluster = await Cluster.start([{}, {}, {}]);
    const [first, second, third] = cluster.members as Three;
    const saved = join(first.folder, 'saved');
    const compact = async () => {
      await etcdctl(first, 'put', 'k', 'value');
      const { header } = JSON.parse(await etcdctl(first, 'del', 'k', '--write-out=json'));
      await etcdctl(first, 'compact', `${header.revision}`);
      return header.revision as number;
    };
    const compactUntilAgreed = async () => {
      const revision = await compact();
      const agreed = () => compact().then(() => gaugeOf(first, 'quorate_agreed_revision'));
      await expect.poll(agreed, patience).toBeGreaterThanOrEqual(revision);
    };
    await etcdctl(first, 'put', 'kept', 'value');
    await compactUntilAgreed();
    await etcdctl(first, 'snapshot', 'save', saved);
    await Promise.all(cluster.members.map((member) => member.stop()));
    for (const member of cluster.members) {
      await member.wipe();
      await etcdctl(member, 'snapshot', 'restore', saved, ...member.restoreFlags(cluster.members));
    }
    third.restart('etcd');
    await Promise.all([restart(first), restart(second)]);
    // Members of Quorate compare every five seconds.
    for (const end = Date.now() + 12_000; Date.now() < end;) await compact();
    await third.stop();
    third.restart('quorate');
    await compactUntilAgreed();
    for (const member of cluster.members) {
      expect(await readiness(member)).toBe(200);
      expect(member.log.raw.join('\n')).not.toMatch(/have different keys|its keys differ/);
    }
  });
}

it.concurrent('a wrong member and its copy do not turn the right one away', async ({ expect }) => {
  await using cluster = await Cluster.start([{}, {}, {}]);
  const [copy, odd, right] = cluster.members as Three;
  const client = new KvClient(copy.endpoint);
  await putColdValue((key, value) => client.put(key, value)).finally(() => client.close());
  await etcdctl(copy, 'put', 'k', 'value');
  await etcdctl(right, 'get', 'k');
  await right.stop();
  await etcdctl(copy, 'get', 'k');
  await stopAndChange(odd);
  await copy.stop();
  await damageColdValue(copy);
  odd.restart();
  await restart(copy);
  await restart(right, '--feature-gates=InitialCorruptCheck=true');
  await expect.poll(() => gaugeOf(right, 'quorate_differing_members'), patience).toBe(2);
  await expect.poll(() => etcdctl(right, 'alarm', 'list'), patience).toMatch(/^alarm:CORRUPT/);
  expect(await gaugeOf(right, 'quorate_database_damaged')).toBe(0);
  expect(await etcdctl(right, 'get', 'k', '--consistency=s', '--print-value-only')).toBe('value\n');
  expect(await notesOf(copy)).toContain('"copy"');
});

it.concurrent('after a catch-up by snapshot, the alarm names the member that differs', async ({ expect }) => {
  const flags = ['--snapshot-count=5', '--snapshot-catchup-entries=2', '--corrupt-check-time=1s'];
  await using cluster = await Cluster.start([{ flags }, { flags }, { flags }]);
  const [sound, odd, late] = cluster.members as Three;
  await late.stop();
  const client = new KvClient(sound.endpoint);
  for (let at = 0; at < 100; at++) await client.put('k', 'x'.repeat(3000));
  client.close();
  await restart(late);
  expect(late.log.raw.join()).toContain('receiving database snapshot');
  await vi.waitFor(async () => expect(await notesOf(late)).not.toContain('"copy"'), patience);
  // Another snapshot would replace the difference.
  for (const member of [sound, late]) {
    await member.stop();
    await restart(member, '--snapshot-catchup-entries=5000');
  }
  const [, id] = (await etcdctl(odd, 'endpoint', 'status')).split(', ');
  await stopAndChange(odd);
  odd.restart();
  const alarms = () => etcdctl(sound, 'alarm', 'list');
  await expect.poll(alarms, patience).toContain(`memberID:${BigInt(`0x${id}`)} alarm:CORRUPT`);
});
