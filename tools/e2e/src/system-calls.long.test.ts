import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { KvClient } from './client/kv-client.ts';
import { canKillAtCall, killAtCall } from './disk/kill-at-call.ts';
import { MemberProcess } from './process/member-process.ts';
import { hasManyCases } from './programs/cases.ts';
import { findEarlierRelease } from './programs/earlier-release.ts';
import { serverProgram } from './programs/server-program.ts';
import { call, eventually, get, put } from './scenarios/suite/gateway.ts';

const fastElection = ['--heartbeat-interval=10', '--election-timeout=100'];

/** Returns the keys that a member acknowledges while it is founded, takes snapshots, defragments and stops. */
async function liveUntilKilled(member: MemberProcess): Promise<string[]> {
  const keys: string[] = [];
  member.start([member]);
  try {
    await member.ready();
    for (let number = 0; number < 8; number++) {
      await put(member, `key${number}`, 'v'.repeat(number % 2 === 0 ? 10 : 10_000));
      keys.push(`key${number}`);
      if (number === 5) await call(member, 'maintenance/defragment');
    }
    await member.stop();
  } catch {
    await member.ended();
  }
  return keys;
}

describe.runIf(canKillAtCall)('a member starts again and has what it acknowledged, if it is killed', () => {
  // A member's life has about 120 such calls, and each case takes two starts.
  const step = hasManyCases ? 1 : 11;

  it.each([
    ['before any system call that changes a file', undefined],
    ['within any write, at the end of a block', 'block'],
    ['within any write, in the middle of its data', 'byte'],
  ] as const)(
    '%s',
    async (_, within) => {
      let kills = 0;
      for (let number = 1; ; number += step, kills++) {
        await using member = await MemberProcess.prepare({ flags: [...fastElection, '--snapshot-count=6'] });
        killAtCall(member, { paths: '*', call: number, within });
        const keys = await liveUntilKilled(member);
        const killed = member.log.parsed().find(({ msg }) => msg === 'killed at a system call');
        if (killed === undefined) {
          expect(keys).toHaveLength(8);
          break;
        }
        member.startThrough([]);
        member.restart();
        await member.ready();
        for (const key of keys) expect(await get(member, key), JSON.stringify(killed)).toMatch(/^v+$/);
        await put(member, 'after');
        member.assertCleanLog();
      }
      expect(kills * step).toBeGreaterThan(20);
    },
    1_200_000,
  );
});

/**
 * Stalls the log until a batch of more than 4 MiB has built up, which takes two calls, and kills the member between
 * them. The first ends among the small puts.
 */
async function killWithinBatch(member: MemberProcess): Promise<void> {
  const hold = join(member.folder, 'hold');
  killAtCall(member, { paths: '/member/wal/*.wal', fromBytes: 2 * 1024 * 1024, call: 2, hold });
  member.restart('quorate');
  await member.ready();
  using client = new KvClient(member.endpoint);
  await client.put('acknowledged', 'before');
  writeFileSync(hold, '');
  let sent = 0;
  for (const [count, bytes] of [
    [1, 1],
    [3, 1_390_000],
    [600, 20],
  ] as const) {
    for (let left = count; left > 0; left--) client.put(`key${sent++}`, 'v'.repeat(bytes)).catch(() => {});
    await eventually(`${sent} pending puts`, async () => {
      const metrics = await (await fetch(`${member.endpoint}/metrics`)).text();
      return metrics.includes(`\netcd_server_proposals_pending ${sent}\n`);
    });
  }
  rmSync(hold);
  expect(await member.ended()).toMatchObject({ signal: 'SIGKILL' });
  member.startThrough([]);
}

async function expectPartOfBatch(member: MemberProcess): Promise<void> {
  await member.ready();
  const found = [await get(member, 'acknowledged'), await get(member, 'key4'), await get(member, 'key603')];
  expect(found).toEqual(['before', 'v'.repeat(20), undefined]);
}

describe.runIf(canKillAtCall)('the log of a member that is killed between the calls that write a large batch', () => {
  it('is opened by Quorate and by etcd', async () => {
    await using member = await MemberProcess.single({ kind: 'etcd' });
    await member.stop();
    await killWithinBatch(member);
    const copy = join(member.folder, 'copy');
    cpSync(member.dataDir, copy, { recursive: true });
    // A cut that happens to fall between two records would do no harm either. A record has up to seven zeros in a row.
    const segment = readFileSync(join(copy, 'member/wal/0000000000000000-0000000000000000.wal')).subarray(0, 5_000_000);
    expect(-(segment.findLastIndex((byte) => byte !== 0) + 1) & 4095).toBeLessThan(8);
    member.restart();
    await expectPartOfBatch(member);
    await member.stop();
    member.restart('etcd', [`--data-dir=${copy}`]);
    await expectPartOfBatch(member);
  });

  const release = findEarlierRelease('e5d5cd8a');
  it.runIf('path' in release)(
    'is opened if 0.4.0 has written it, which cuts it in the middle of a sector',
    async () => {
      // The lengths of checksums vary, and some cuts fall where 0.4.0 itself can go on.
      for (let logs = 1, isRefused = false; !isRefused; logs++) {
        expect(logs, 'logs until 0.4.0 refuses one').toBeLessThan(20);
        await using member = await MemberProcess.single({ program: [(release as { path: string }).path] });
        await member.stop();
        await killWithinBatch(member);
        member.restart();
        isRefused = await member.ready().then(
          () => false,
          (error: Error) => error.message.includes('the log is damaged'),
        );
        await member.stop();
        member.runAs('quorate', [serverProgram('quorate')]);
        member.restart();
        await expectPartOfBatch(member);
      }
    },
  );
});
