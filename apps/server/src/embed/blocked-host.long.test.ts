import { execFileSync } from 'node:child_process';
import { expect, it, vi } from 'vitest';
import { startMember } from './start-member.ts';

it('a synchronous call of the embedding program is not blamed on the system', async () => {
  await using member = await startMember({ inMemory: true });
  execFileSync('sleep', ['1.5']);
  const metrics = await vi.waitFor(async () => {
    const text = await (await fetch(`${member.clientUrl}/metrics`)).text();
    expect(text).toMatch(/^quorate_event_loop_stalls_total\{cause="host"\} [1-9]/m);
    return text;
  }, 30_000);
  expect(metrics).toMatch(/^quorate_recent_events\{event="stall"\} [1-9]/m);
});
