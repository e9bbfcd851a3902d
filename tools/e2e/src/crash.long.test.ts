import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, vi } from 'vitest';
import { type AcknowledgedPut, KvClient } from './client/kv-client.ts';
import { forgetfulDisk } from './disk/forgetful-disk.ts';
import { randomOf, seedFor } from './history/random.ts';
import { MemberProcess } from './process/member-process.ts';
import { hasManyCases } from './programs/cases.ts';

/** The number of puts in progress at any time. */
const writers = 16;
/** The member is killed at a random time, at most this many milliseconds after it was ready. */
const killAfterMsMax = 150;
const kills = hasManyCases ? 15 : 8;

describe('a member in the middle of a stream of puts', () => {
  it(`that loses its power has every acknowledged put after each of ${kills} restarts`, async () => {
    await using member = await MemberProcess.single({ environment: forgetfulDisk });
    const random = randomOf(seedFor('crash'));
    const client = new KvClient(member.endpoint);
    const acknowledged = new Map<string, AcknowledgedPut>();
    let issued = 0;
    for (let kill = 1; kill <= kills; kill++) {
      let killed = false;
      const write = async (): Promise<void> => {
        while (!killed) {
          const number = ++issued;
          try {
            const put = await client.put(`put/${number}`, `value ${number}`, { deadline: Date.now() + 10_000 });
            acknowledged.set(put.key, put);
          } catch {
            // The put was interrupted and not acknowledged, so either outcome is fine.
            if (!killed) await sleep(5);
          }
        }
      };
      const writing = Array.from({ length: writers }, write);
      const before = acknowledged.size;
      await vi.waitUntil(() => acknowledged.size > before, { timeout: 120_000, interval: 1 });
      await sleep(random() * killAfterMsMax);
      const ended = member.stop('SIGKILL');
      killed = true;
      await Promise.all([ended, ...writing]);
      member.restart();
      await member.ready();
      expectAllThere(acknowledged, await client.range('put/'), kill);
    }
    expect(acknowledged.size).toBeGreaterThan(kills);
    client.close();
    member.assertCleanLog();
  }, 300_000);
});

function expectAllThere(
  acknowledged: ReadonlyMap<string, AcknowledgedPut>,
  found: ReadonlyMap<string, { value: string; revision: number }>,
  kill: number,
): void {
  const lost = [...acknowledged.values()].filter((put) => {
    const there = found.get(put.key);
    return there === undefined || there.value !== put.value || there.revision !== put.revision;
  });
  expect(lost, `lost after kill ${kill} of ${acknowledged.size} acknowledged puts`).toEqual([]);
}
