import type { Readable } from 'node:stream';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { untilSilent } from './until-silent.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers());

const mebibyte = 1024 * 1024;
const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** Uploads through a link that accepts `bufferBytes` at once. Resolves with `stored`, or the name of the error. */
async function upload(bytes: number, kilobitsPerSecond: number, bufferBytes: number): Promise<string> {
  const msOf = (count: number) => Math.min(2 ** 31 - 1, (8 * count) / kilobitsPerSecond);
  const carry = async (body: Readable | Uint8Array) => {
    let taken = 0;
    for await (const { length } of body instanceof Uint8Array ? [body] : body) {
      taken += length;
      if (taken > bufferBytes) await sleep(msOf(length));
    }
    await sleep(msOf(Math.min(taken, bufferBytes)));
    return { response: { body: { complete: true } } };
  };
  const handle = ({ body }: { body: Readable }, { abortSignal }: { abortSignal: AbortSignal }) =>
    new Promise((resolve, reject) => {
      abortSignal.addEventListener('abort', () => reject(new Error('aborted')));
      carry(body).then(resolve);
    });
  let outcome: string | undefined;
  untilSilent({ handle } as never, 10_000)
    .handle({ body: new Uint8Array(bytes) }, {})
    .then(
      () => 'stored',
      ({ name }) => name,
    )
    .then((said) => (outcome = said));
  for (let minutes = 0; minutes < 60 && outcome === undefined; minutes++) await vi.advanceTimersByTimeAsync(60_000);
  return outcome ?? 'still waits';
}

it.each([
  { kilobits: 3000, bufferBytes: 0 },
  { kilobits: 3000, bufferBytes: 4 * mebibyte },
  { kilobits: 300, bufferBytes: 16 * mebibyte },
  { kilobits: 64, bufferBytes: mebibyte },
])('a part of a base backup gets through a slow link: %j', async ({ kilobits, bufferBytes }) => {
  expect(await upload(16 * mebibyte, kilobits, bufferBytes)).toBe('stored');
});

it.each([100, 16 * mebibyte])('an upload of %i bytes that does not move times out', async (bytes) => {
  expect(await upload(bytes, 0, 4 * mebibyte)).toBe('TimeoutError');
});
