import { silentLogger } from '@quorate/ports';
import { AlarmAction, AlarmRequest, AlarmType } from '@quorate/protocol';
import { expect, it, vi } from 'vitest';
import { TestCluster } from '../../testdata/test-cluster.ts';
import { AutoDefragmenter } from './auto-defragmenter.ts';
import { Defragmenter } from './defragmenter.ts';

const quotaBytes = 1_000_000;
const value = 'v'.repeat(20_000);

async function started(freeDiskBytes: number) {
  const cluster = await TestCluster.started(1, { quotaBytes });
  const { clock, leader } = cluster;
  const { member } = leader;
  const lines: string[] = [];
  const log = (message: string) => void lines.push(message);
  const logger = { ...silentLogger, info: log, warn: log };
  const { path: databasePath = '' } = member.state.backend.database;
  new AutoDefragmenter({
    ratio: 0.5,
    gainBytesMin: 1,
    quotaBytes,
    member,
    clock,
    logger,
    isReachable: () => true,
    freeBytes: async () => freeDiskBytes,
    defragmenter: new Defragmenter(member, { clock, logger, databasePath }),
  }).start();
  return { cluster, leader, member, lines, isRaised: () => member.state.alarms.isActive(AlarmType.Nospace) };
}

it.each([
  ['defragments', 1e10, 'finished defragmenting directory'],
  ['has no disk for a copy', 0, 'not defragmenting automatically'],
])('a full member that %s takes writes again after a compaction, and not before', async (_, freeDiskBytes, line) => {
  const { cluster, leader, member, lines, isRaised } = await started(freeDiskBytes);
  for (let puts = 0; puts < 100 && !isRaised(); puts++) {
    await leader.put('key', value).catch(() => {});
    await cluster.finish(member.state.backend.forceCommit());
  }
  await cluster.clock.advance(10_000);
  expect([isRaised(), member.state.store.compactRevision]).toEqual([true, -1]);
  await cluster.finish(member.state.store.compact(member.state.store.revision).done);
  await cluster.clock.advance(10_000);
  expect(isRaised()).toBe(false);
  await cluster.clock.advance(60_000);
  expect(lines).toEqual(expect.arrayContaining([line, expect.stringContaining('disarmed the NOSPACE alarm')]));
  expect(member.state.sizeBytes < quotaBytes / 2).toBe(freeDiskBytes > 0);
  await leader.put('key', value);
});

it('its own alarm is disarmed although the file has shrunk before the next look, and one raised by hand stays', async () => {
  const { cluster, leader, member, isRaised } = await started(1e10);
  const size = vi.spyOn(member.state, 'sizeBytes', 'get').mockReturnValue(quotaBytes);
  const refused = leader.put('key', value.repeat(6));
  size.mockRestore();
  await expect(refused).rejects.toMatchObject({ code: 'no-space' });
  await leader.delete('key');
  expect(isRaised()).toBe(true);
  await cluster.clock.runUntil(() => !isRaised(), 10_000);
  expect(isRaised()).toBe(false);
  const raise = AlarmRequest.create({ action: AlarmAction.Activate, memberId: member.id, alarm: AlarmType.Nospace });
  await cluster.finish(member.propose('alarm', raise, AlarmRequest.encode(raise)));
  await cluster.clock.advance(10_000);
  expect(isRaised()).toBe(true);
});

it('an alarm that was raised by hand stays', async () => {
  const { cluster, member, isRaised } = await started(1e10);
  const raise = AlarmRequest.create({ action: AlarmAction.Activate, memberId: member.id, alarm: AlarmType.Nospace });
  await cluster.finish(member.propose('alarm', raise, AlarmRequest.encode(raise)));
  await cluster.clock.advance(10_000);
  expect(isRaised()).toBe(true);
});
