import { silentLogger } from '@quorate/ports';
import { VirtualClock } from '@quorate/ports/simulated';
import { Account, Sharing } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { MemoryWatch } from './memory-watch.ts';

const mebibyte = 1024 ** 2;

function watchOf(megabytes: { resident: number; heap: number; buffers: number; garbage?: number }) {
  const lines: string[] = [];
  const log = (message: string) => lines.push(message);
  const clock = new VirtualClock();
  const sharing = new Sharing({ clock, processBytes: 1000 * mebibyte });
  const measure = () => ({
    residentBytes: megabytes.resident * mebibyte,
    heapBytes: megabytes.heap * mebibyte,
    heapBytesMax: 500 * mebibyte,
    bufferBytes: (megabytes.buffers + (megabytes.garbage ?? 0)) * mebibyte,
  });
  const collect = () => {
    lines.push('collected');
    megabytes.garbage = 0;
  };
  const logger = { ...silentLogger, warn: log, error: log };
  const watch = new MemoryWatch({ sharing, logger, clock, measure, collect });
  const isShort = () => {
    watch.look();
    return sharing.isShortOfMemory;
  };
  return { sharing, lines, watch, isShort };
}

it('a member refuses to store more when its data takes almost all memory, until some of it is free again', () => {
  const use = { resident: 790, heap: 100, buffers: 700 };
  const { lines, isShort } = watchOf(use);
  expect(isShort()).toBe(false);
  use.resident = 860;
  expect(isShort()).toBe(true);
  use.buffers = 620;
  expect(isShort()).toBe(true);
  // Freed memory stays with the process.
  use.buffers = 500;
  expect(isShort()).toBe(false);
  expect(lines).toEqual(['collected', 'collected', expect.stringContaining('almost all memory')]);
});

it('garbage is collected however often it fills the memory, and never counts as data', () => {
  const use = { resident: 990, heap: 100, buffers: 400, garbage: 0 };
  const { lines, sharing, isShort } = watchOf(use);
  for (let list = 0; list < 3; list++) {
    use.garbage = 300;
    expect(isShort()).toBe(false);
  }
  expect(lines).toEqual(['collected', 'collected', 'collected']);
  expect(sharing.clients.bytesMax).toBe(250 * mebibyte);
});

it('looks less often the more room there is', () => {
  const periodOf = (resident: number) => watchOf({ resident, heap: 10, buffers: 900 }).watch.look();
  expect([50, 350, 600, 790].map(periodOf)).toEqual([300, 150, 100, 100]);
});

it('a growing answer does not wait for the next look', () => {
  const { lines, sharing, watch } = watchOf({ resident: 990, heap: 100, buffers: 400, garbage: 300 });
  watch.start();
  sharing.reads.run(function* (held) {
    held.add(5 * mebibyte);
    yield;
  });
  watch.stop();
  expect(lines).toEqual(['collected']);
});

it('an answer that has just been handed to its connection is no data either', () => {
  const { sharing, isShort } = watchOf({ resident: 990, heap: 100, buffers: 700 });
  sharing.unread.add({ account: new Account(), bytesQueued: 300 * mebibyte, stats: { bytesSent: 0 } });
  expect(isShort()).toBe(false);
});

it('nor is what such an answer keeps in use besides its bytes', () => {
  const { sharing, isShort } = watchOf({ resident: 990, heap: 100, buffers: 690 });
  sharing.unread.add({ account: new Account(), bytesQueued: 30 * mebibyte, stats: { bytesSent: 0 } });
  expect(isShort()).toBe(false);
});

it('nor is that of a client that has just been dropped', () => {
  const { sharing, isShort } = watchOf({ resident: 990, heap: 100, buffers: 700 });
  sharing.unread.add({ account: new Account(), bytesQueued: 600 * mebibyte, stats: { bytesSent: 0 } });
  expect([isShort(), sharing.clients.bytes]).toEqual([false, 0]);
});

it('a full heap counts as well', () => {
  expect(watchOf({ resident: 500, heap: 450, buffers: 0 }).isShort()).toBe(true);
});

it('at the start, a member warns if its keys need more memory than there is', () => {
  const { lines, watch } = watchOf({ resident: 0, heap: 0, buffers: 0 });
  watch.checkKeys(5_000_000);
  expect(lines).toEqual([]);
  watch.checkKeys(6_000_000);
  expect(lines).toEqual(['this member has too little memory for its keys']);
});

it('a member that can open no more files, and so cannot measure its memory, goes on', () => {
  const sharing = new Sharing({ clock: new VirtualClock(), processBytes: 1000 * mebibyte });
  const measure = () => {
    throw new Error('EMFILE: too many open files, uv_resident_set_memory');
  };
  new MemoryWatch({ sharing, logger: silentLogger, clock: new VirtualClock(), measure }).look();
  expect(sharing.isShortOfMemory).toBe(false);
});

it.each([
  ['is refused if the data leaves too little', { buffers: 400 }, false, ['collected']],
  ['is allowed if only garbage was in its way', { buffers: 100, garbage: 300 }, true, ['collected']],
  ['costs no collection if there is room', { buffers: 100 }, true, []],
])('a write with a large response, before memory was ever tight, %s', (_, use, isAllowed, expected) => {
  const { lines, sharing, watch } = watchOf({ resident: 990, heap: 100, ...use });
  watch.start();
  const share = sharing.shareOfResponse(400 * mebibyte);
  watch.stop();
  expect([share <= 1, lines]).toEqual([isAllowed, expected]);
});
