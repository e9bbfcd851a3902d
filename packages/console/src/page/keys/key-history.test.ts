import { setImmediate as turn } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { utf8 } from '../gateway/bytes.ts';
import { keyText } from '../gateway/visible-text.ts';
import { readUsage } from '../usage/usage.ts';
import { findDeleted, wholeHistory } from './key-history.ts';

const { signal } = new AbortController();
const everything = [{ key: Uint8Array.of(0), end: Uint8Array.of(0) }];
const size = (bytes: number) => `etcd_mvcc_db_total_size_in_use_in_bytes ${bytes}\n`;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  vi.stubGlobal('window', globalThis);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** A server that takes a while to reach the deletion of `/lost` in its history. Another client is always behind. */
function serve(readingMs: number, metrics = ''): readonly string[] {
  const paths: string[] = [];
  let behind = 1;
  const line = (result: object) => utf8(`${JSON.stringify({ result })}\n`);
  const start = (stream: ReadableStreamDefaultController<Uint8Array>, ended: AbortSignal) => {
    behind++;
    stream.enqueue(line({ header: { revision: '900' }, created: true }));
    const timer = setTimeout(() => {
      behind--;
      stream.enqueue(line({ events: [{ type: 'DELETE', kv: { key: btoa('/lost'), mod_revision: '800' } }] }));
    }, readingMs);
    ended.addEventListener('abort', () => {
      clearTimeout(timer);
      stream.error(ended.reason);
    });
  };
  vi.stubGlobal('fetch', async (url: string, init: { signal: AbortSignal }) => {
    paths.push(url);
    if (url === '../metrics') return new Response(`${metrics}etcd_debugging_mvcc_slow_watcher_total ${behind}\n`);
    if (url === '../v3/watch') return new Response(new ReadableStream({ start: (each) => start(each, init.signal) }));
    return Response.json({ header: { revision: '900' } });
  });
  return paths;
}

async function deletedKeys(): Promise<readonly string[]> {
  let isSettled = false;
  const found = findDeleted('lost', everything, signal);
  void Promise.allSettled([found]).then(() => {
    isSettled = true;
  });
  while (!isSettled) await turn().then(() => vi.advanceTimersByTimeAsync(250));
  return (await found).deleted.map(({ key }) => keyText(key));
}

it.each([0, 20_000])('a deleted key is found if the server reads its history for %i ms', async (readingMs) => {
  serve(readingMs, `quorate_build_info 1\n${size(4e8)}`);
  expect(await deletedKeys()).toEqual(['/lost']);
});

it('a search that does not get through the history fails', async () => {
  serve(3_600_000);
  await expect(deletedKeys()).rejects.toThrow('has not finished reading its history');
});

it('a large etcd is not made to read its history', async () => {
  const paths = serve(0, size(4e8));
  await expect(deletedKeys()).rejects.toThrow(/writes could wait.*Run quoratectl diff/);
  await expect(wholeHistory(utf8('/lost'), signal)).rejects.toThrow('Run quoratectl history');
  await expect(readUsage({ prefix: utf8(''), limit: 1, mayScan: true }, signal)).rejects.toThrow('quoratectl usage');
  expect(new Set(paths)).toEqual(new Set(['../metrics']));
});
