import { expect, it } from 'vitest';
import { Account } from './account.ts';
import { Sharing } from './sharing.ts';
import type { Reader } from './unread-responses.ts';

const mebibyte = 1024 * 1024;

function setUp() {
  const timers = new Set<() => void>();
  const setTimer = (_ms: number, callback: () => void) => {
    timers.add(callback);
    return { cancel: () => timers.delete(callback) };
  };
  const wait = () => {
    for (const callback of [...timers]) if (timers.delete(callback)) callback();
  };
  return { timers, wait, unread: new Sharing({ clock: { monotonicMs: () => 0, nextTurn() {}, setTimer } }).unread };
}

it('no timer keeps the process alive after the last connection', () => {
  const { unread, timers } = setUp();
  const reader = { account: new Account(), bytesQueued: 1, stats: { bytesSent: 0 } };
  unread.add(reader);
  expect(timers.size).toBe(1);
  unread.delete(reader);
  expect(timers.size).toBe(0);
});

/**
 * Simulates connections with a number of unread MiB, which read between checks or not. Returns the names of those
 * dropped.
 */
function dropped(waiting: Readonly<Record<string, readonly [mib: number, reads: boolean]>>, checks = 7): string {
  const names: string[] = [];
  let looks = 0;
  const { unread, wait } = setUp();
  for (const [name, [mib, reads]] of Object.entries(waiting)) {
    const reader: Reader = {
      account: new Account(() => names.push(name)),
      get bytesQueued() {
        return names.includes(name) ? 0 : mib * mebibyte;
      },
      get stats() {
        return { bytesSent: reads ? looks : 7 };
      },
    };
    unread.add(reader);
  }
  for (; looks < checks; looks++) wait();
  return names.join(' ');
}

it('clients that read nothing are closed if too much is unread, those with the most first', () => {
  expect(dropped({ a: [500, false], b: [500, false] })).toBe('');
  expect(dropped({ a: [500, false], b: [600, false], c: [300, true] })).toBe('b');
  expect(dropped({ a: [900, true], b: [300, false], c: [800, true] })).toBe('');
});

it('a client may pause for a moment', () => {
  expect(dropped({ a: [1500, false] }, 6)).toBe('');
  expect(dropped({ a: [1500, false] }, 7)).toBe('a');
});

it('clients that read are closed only if far too much is unread', () => {
  expect(dropped({ a: [1400, true], b: [1600, true], c: [1, true] })).toBe('');
  expect(dropped({ a: [1400, true], b: [1700, true], c: [1, true] })).toBe('b');
});

it('connections that say when bytes wait are looked at only then', () => {
  const { unread, wait } = setUp();
  let looks = 0;
  let bytesQueued = 0;
  const dropped: string[] = [];
  const reader: Reader = {
    account: new Account((what) => dropped.push(what)),
    saysWhenWaiting: true,
    get bytesQueued() {
      looks++;
      return bytesQueued;
    },
    stats: { bytesSent: 7 },
  };
  unread.add(reader);
  for (let look = 0; look < 3; look++) wait();
  expect(looks).toBe(1);
  bytesQueued = 1_200 * mebibyte;
  unread.add(reader);
  for (let look = 0; look < 7; look++) wait();
  expect(dropped).toHaveLength(1);
});
