import { adviceOf } from '@quorate/diagnosis/conditions';
import { silentLogger } from '@quorate/ports';
import { AlarmAction, AlarmRequest, AlarmType } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { TestCluster } from '../../testdata/test-cluster.ts';

async function clusterWithLog(size = 1) {
  const lines: Record<string, unknown>[] = [];
  const note = (message: string, fields?: object) => {
    if (message.startsWith('alarm ')) lines.push({ message, ...fields });
  };
  const cluster = await TestCluster.started(size, { logger: { ...silentLogger, info: note, warn: note } });
  const request = async (action: AlarmAction, alarm: AlarmType, memberId: bigint) => {
    const alarmRequest = AlarmRequest.create({ action, alarm, memberId });
    const { member } = cluster.leader;
    await cluster.finish(member.propose('alarm', alarmRequest, AlarmRequest.encode(alarmRequest)));
  };
  return { cluster, lines, request };
}

it('an alarm is logged once when it is raised, with the commands that resolve it, and once when it is disarmed', async () => {
  const { cluster, lines, request } = await clusterWithLog();
  for (let i = 0; i < 10; i++) await cluster.leader.put('jobs/\x1b', 'v'.repeat(50_000));
  await cluster.finish(cluster.leader.member.state.flush());
  for (const action of [AlarmAction.Activate, AlarmAction.Activate, AlarmAction.Deactivate, AlarmAction.Deactivate]) {
    await request(action, AlarmType.Nospace, 1n);
  }
  expect(lines).toEqual([
    {
      message: 'alarm raised',
      alarm: 'NOSPACE',
      from: '1',
      cause:
        'Most space is taken by jobs/ (49 KiB live and 440 KiB of history). The key jobs/\\x1b alone has 440 KiB of history.',
      'what-to-do': expect.stringMatching(
        /^run etcdctl compaction --physical 11; etcdctl defrag --cluster; etcdctl alarm disarm \(/,
      ),
    },
    { message: 'alarm disarmed', alarm: 'NOSPACE', from: '1' },
  ]);
});

it('a full database without history gets no advice to compact now', async () => {
  const { cluster, lines, request } = await clusterWithLog();
  for (let i = 0; i < 10; i++) await cluster.leader.put(`blobs/${i}`, 'v'.repeat(50_000));
  await cluster.finish(cluster.leader.member.state.flush());
  await request(AlarmAction.Activate, AlarmType.Nospace, 1n);
  expect(lines[0]?.cause).toBe('Most space is taken by blobs/ (489 KiB live).');
  expect(lines[0]?.['what-to-do']).toMatch(/^delete keys .* then run etcdctl compaction --physical REVISION;/);
});

it('the advice for a corrupt member is to replace it, unless no majority is left', async () => {
  const { lines, request } = await clusterWithLog(3);
  const adviceAfter = async (memberId: bigint) => {
    await request(AlarmAction.Activate, AlarmType.Corrupt, memberId);
    return lines.findLast(({ from }) => from === `${memberId}`)?.['what-to-do'];
  };
  expect(await adviceAfter(1n)).toBe(
    adviceOf({ key: 'corrupt-alarm/member', id: '1', name: 'm1', peerUrls: 'http://m1:2380' }),
  );
  for (const id of [2n, 0n]) expect(await adviceAfter(id)).toBe(adviceOf('corrupt-alarm/no-majority'));
});
