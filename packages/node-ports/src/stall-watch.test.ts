import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Stall } from './stall-watch.ts';

// A process has one watch, and a member of an earlier test may still use it.
vi.resetModules();
const { NodeClock } = await import('./node-clock.ts');
const { noteBlocked, noteWork, watchStalls } = await import('./stall-watch.ts');

let [nowMs, cpuMs] = [0, 0];
let stalls: Stall[] = [];
let stop = () => {};

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  vi.spyOn(process, 'threadCpuUsage').mockImplementation(() => ({ user: cpuMs * 1_000, system: 0 }));
  stalls = [];
  stop = watchStalls({ ticked() {}, stalled: (stall) => stalls.push(stall) });
});

afterEach(() => {
  stop();
  vi.restoreAllMocks();
  vi.useRealTimers();
});

function compute(ms: number): void {
  nowMs += ms;
  cpuMs += ms;
  new NodeClock().monotonicMs();
}

const tick = () => vi.advanceTimersByTime(100);

it('a long turn is reported with its length, its stack and the recent work, and a busy loop is not', () => {
  noteWork('long ago');
  for (let count = 0; count < 5; count++) [compute(150), tick()];
  noteWork('DeleteRange');
  compute(2_000);
  tick();
  expect(stalls).toMatchObject([{ cause: 'computing', cpuMs: 2_000, work: ['DeleteRange'] }]);
  expect(stalls[0]?.tookMs).toBeGreaterThanOrEqual(1_900);
  expect(stalls[0]?.stack.slice(0, 2)).toEqual(['NodeClock.monotonicMs', 'compute']);
});

it('slow reads are told from a process that did not run', () => {
  for (let count = 0; count < 200; count++, nowMs += 5) noteBlocked('db', nowMs, nowMs + 5);
  noteBlocked('log', nowMs, nowMs + 2);
  tick();
  nowMs += 1_000;
  compute(50);
  tick();
  expect(stalls).toMatchObject([
    { cause: 'disk', blocking: { calls: 201, ms: 1_002, path: 'db' } },
    { cause: 'not-scheduled', cpuMs: 50 },
  ]);
});

it('a synchronous call of an embedding program is told from a wait for a processor, and from a pause', () => {
  let [queuedMs, idleMs] = [0, 0];
  vi.spyOn(performance, 'nodeTiming', 'get').mockImplementation(() => ({ idleTime: idleMs }) as never);
  const stopHost = watchStalls({ ticked() {}, stalled() {}, queuedMs: () => queuedMs });
  tick();
  for (const [queued, idle] of [
    [0, 0],
    [1_800, 0],
    [0, 2_000],
  ] as const) {
    [nowMs, queuedMs, idleMs] = [nowMs + 2_000, queuedMs + queued, idleMs + idle];
    tick();
  }
  stopHost();
  expect(stalls.map(({ cause }) => cause)).toEqual(['host', 'not-scheduled', 'not-scheduled']);
});
