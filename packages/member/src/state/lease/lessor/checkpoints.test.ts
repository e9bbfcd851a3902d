import { LeaseRecord } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { openLessor } from '../testdata/test-lessor.ts';
import type { Checkpoint } from './lessor-options.ts';

const hour = 3_600;

it('the remaining time of long leases is reported every five minutes', async () => {
  const { lessor, clock, checkpoints } = openLessor();
  lessor.promote(0);
  lessor.grant(1n, hour);
  lessor.grant(2n, 300);
  await clock.advance(299_999);
  expect(checkpoints).toEqual([]);
  await clock.advance(1);
  expect(checkpoints).toEqual([[{ id: 1n, remainingTtl: hour - 300 }]]);
});

it('the next report is scheduled once the previous one is applied', async () => {
  const { lessor, clock, checkpoints } = openLessor();
  lessor.promote(0);
  lessor.grant(1n, hour);
  await clock.advance(900_000);
  expect(checkpoints).toHaveLength(1);
  lessor.checkpoint(checkpoints[0] ?? []);
  await clock.advance(300_000);
  expect(checkpoints[1]).toEqual([{ id: 1n, remainingTtl: hour - 1_200 }]);
});

it('a new leader continues with the remaining time, also after a restart', async () => {
  const follower = openLessor();
  follower.lessor.grant(1n, hour);
  follower.lessor.checkpoint([
    { id: 1n, remainingTtl: 100 },
    { id: 9n, remainingTtl: 100 },
  ]);
  const { backend, clock } = follower;
  const record = LeaseRecord.decode(backend.get('lease', Buffer.from('0000000000000001', 'hex')) as Uint8Array);
  expect(record).toEqual({ id: 1n, ttl: hour, remainingTtl: 100 });
  for (const { lessor, expired } of [follower, openLessor({ backend }, clock)]) {
    const startMs = clock.monotonicMs();
    lessor.promote(1_000);
    expect(lessor.lookup(1n)).toMatchObject({ grantedTtl: hour, remainingTtl: 101 });
    await clock.advance(101_000);
    expect(expired).toEqual([`${startMs + 101_000}: 1`]);
    lessor.demote();
  }
});

it('without checkpoints, a new leader restores the full time', async () => {
  const { lessor, clock } = openLessor();
  lessor.grant(1n, 100);
  await clock.advance(90_000);
  lessor.promote(0);
  expect(lessor.lookup(1n)?.remainingTtl).toBe(100);
});

/** A lessor whose checkpoints go through a log. The test applies or loses each entry. */
function withLog(checkpointIntervalSeconds = 300) {
  const log: { readonly due: readonly Checkpoint[]; readonly apply: () => void; readonly lose: () => void }[] = [];
  const opened = openLessor({
    checkpointIntervalSeconds,
    onCheckpoint: (due) => {
      const { promise, resolve, reject } = Promise.withResolvers<void>();
      const apply = () => {
        opened.lessor.checkpoint(due);
        resolve();
      };
      log.push({ due, apply, lose: () => reject(new Error('lost')) });
      return promise;
    },
  });
  const answers: (number | string)[] = [];
  const renew = () => {
    opened.lessor.renew(1n).then(
      (ttl) => answers.push(ttl),
      (error) => answers.push(error.message),
    );
    return opened.clock.runTurns();
  };
  return { ...opened, log, answers, renew };
}

it('a renewal is answered once the log has cancelled the checkpoint', async () => {
  const { lessor, clock, log, answers, renew } = withLog();
  lessor.grant(1n, hour);
  lessor.checkpoint([{ id: 1n, remainingTtl: 100 }]);
  lessor.promote(0);
  await renew();
  await renew();
  expect(log.map(({ due }) => due)).toEqual([[{ id: 1n, remainingTtl: 0 }]]);
  expect(lessor.lookup(1n)?.remainingTtl).toBe(hour);
  expect(answers).toEqual([]);
  log[0]?.apply();
  await clock.runTurns();
  expect(answers).toEqual([hour, hour]);
  await renew();
  expect(answers).toHaveLength(3);
  expect(log).toHaveLength(1);
});

it('a renewal also cancels a checkpoint that is still on its way', async () => {
  const { lessor, clock, log, answers, renew } = withLog();
  lessor.promote(0);
  lessor.grant(1n, hour);
  await clock.advance(300_000);
  await renew();
  expect(log.map(({ due }) => due[0]?.remainingTtl)).toEqual([hour - 300, 0]);
  log[0]?.apply();
  await clock.runTurns();
  expect(answers).toEqual([]);
  log[1]?.apply();
  await clock.runTurns();
  expect(answers).toEqual([hour]);
  lessor.demote();
  lessor.promote(0);
  expect(lessor.lookup(1n)?.remainingTtl).toBe(hour);
});

it('a checkpoint after the cancellation is cancelled by the next renewal', async () => {
  const { lessor, clock, log, answers, renew } = withLog(10);
  lessor.promote(0);
  lessor.grant(1n, hour);
  await clock.advance(10_000);
  await renew();
  await clock.advance(10_000);
  await renew();
  expect(log.map(({ due }) => due[0]?.remainingTtl)).toEqual([hour - 10, 0, hour - 10, 0]);
  for (const { apply } of log.slice(0, 3)) apply();
  await clock.runTurns();
  expect(answers).toEqual([hour]);
  log[3]?.apply();
  await clock.runTurns();
  expect(answers).toEqual([hour, hour]);
});

it('a renewal fails if the cancellation fails, and the next one retries', async () => {
  const { lessor, clock, log, answers, renew } = withLog();
  lessor.grant(1n, hour);
  lessor.checkpoint([{ id: 1n, remainingTtl: 100 }]);
  lessor.promote(0);
  await renew();
  log[0]?.lose();
  await clock.runTurns();
  expect(answers).toEqual(['lost']);
  await renew();
  expect(log).toHaveLength(2);
  lessor.demote();
  log[1]?.apply();
  await clock.runTurns();
  expect(answers).toEqual(['lost', 'not a primary lessor']);
});

it('at most 1,000 go into one report', async () => {
  const { lessor, clock, checkpoints } = openLessor({ checkpointIntervalSeconds: 10 });
  lessor.promote(0);
  for (let id = 1n; id <= 2_500n; id++) lessor.grant(id, hour);
  await clock.advance(11_500);
  expect(checkpoints.map(({ length }) => length)).toEqual([1_000, 1_000, 500]);
});

it('other members report nothing', async () => {
  const { lessor, clock, checkpoints } = openLessor();
  lessor.grant(1n, hour);
  await clock.advance(1_000_000);
  lessor.promote(0);
  lessor.demote();
  await clock.advance(1_000_000);
  expect(checkpoints).toEqual([]);
});

it('checkpoints count as applied if the option returns nothing', async () => {
  const seen: Checkpoint[] = [];
  const { lessor, clock } = openLessor({
    checkpointIntervalSeconds: 10,
    onCheckpoint: (due) => void seen.push(...due),
  });
  lessor.grant(1n, hour);
  lessor.promote(0);
  await clock.advance(15_000);
  expect(seen).toEqual([{ id: 1n, remainingTtl: hour - 10 }]);
  expect(await lessor.renew(1n)).toBe(hour);
  expect(seen.at(-1)).toEqual({ id: 1n, remainingTtl: 0 });
});
