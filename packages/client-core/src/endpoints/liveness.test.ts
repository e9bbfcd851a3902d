import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { hostClock } from '../waiting/timer.ts';
import { Liveness } from './liveness.ts';

let bytes: number;
let replies: (() => void)[];
let told: boolean[];
let liveness: Liveness;
const ask = () => liveness.ask((isAlive) => told.push(isAlive));

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['performance', 'setTimeout', 'clearTimeout'] });
  [bytes, replies, told] = [0, [], []];
  const ping = (onReply: () => void) => void replies.push(onReply);
  liveness = new Liveness({ intervalMs: 10_000, timeoutMs: 3_000, bytesReceived: () => bytes, ping }, hostClock);
});
afterEach(() => {
  liveness.stop();
  vi.useRealTimers();
});

it('any bytes count as the reply, and no second ping joins the one that waits', () => {
  for (let round = 0; round < 20; round++) {
    ask();
    vi.advanceTimersByTime(12_000);
    bytes++;
    vi.advanceTimersByTime(500);
  }
  expect([told, replies.length]).toEqual([Array(20).fill(true), 1]);
  replies[0]?.();
  ask();
  expect(replies).toHaveLength(2);
});

it('a connection is dead after the interval and the timeout without a byte', () => {
  vi.advanceTimersByTime(8_000);
  bytes++;
  vi.advanceTimersByTime(2_000);
  ask();
  vi.advanceTimersByTime(10_500);
  expect(told).toEqual([]);
  vi.advanceTimersByTime(500);
  expect(told).toEqual([false]);
});

it('a connection that was idle for long gets the timeout', () => {
  vi.advanceTimersByTime(100_000);
  ask();
  vi.advanceTimersByTime(2_500);
  expect(told).toEqual([]);
  vi.advanceTimersByTime(500);
  expect(told).toEqual([false]);
});
