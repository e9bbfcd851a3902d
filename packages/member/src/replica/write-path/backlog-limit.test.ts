import { expect, it } from 'vitest';
import { BacklogLimit } from './backlog-limit.ts';

const mebibyte = 1024 * 1024;
const backlogBytesMax = 128 * mebibyte;
const lookMs = 500;

/** Overloads a member for a few minutes; returns how long the last answered write had waited, in milliseconds. */
function waitUnderOverload(diskBytesPerMs: number): number {
  const limit = new BacklogLimit(backlogBytesMax);
  const queue: { readonly atMs: number; bytes: number }[] = [];
  let heldBytes = 0;
  let answeredBytes = 0;
  let waitedMs = 0;
  for (let nowMs = 0; nowMs < 200_000; nowMs += 10) {
    if (heldBytes < limit.bytes) queue.push({ atMs: nowMs, bytes: limit.bytes - heldBytes });
    heldBytes = Math.max(heldBytes, limit.bytes);
    for (let left = diskBytesPerMs * 10; left > 0 && queue[0];) {
      const [first] = queue;
      const bytes = Math.min(left, first.bytes);
      first.bytes -= bytes;
      left -= bytes;
      heldBytes -= bytes;
      answeredBytes += bytes;
      waitedMs = nowMs - first.atMs;
      if (first.bytes === 0) queue.shift();
    }
    if (nowMs % lookMs === 0) {
      limit.adjust({ waitedMs, heldBytes, answeredBytes, elapsedMs: lookMs });
      answeredBytes = 0;
    }
  }
  return waitedMs;
}

it('under overload, accepted writes wait for about two seconds', () => {
  for (const mebibytesPerSecond of [1, 12, 60]) {
    const waitMs = waitUnderOverload((mebibytesPerSecond * mebibyte) / 1000);
    expect(waitMs).toBeGreaterThan(1000);
    expect(waitMs).toBeLessThan(2500);
  }
});

it('a short hang of the disk rejects no writes; during a longer one the limit stays, and it recovers with the disk', () => {
  const limit = new BacklogLimit(backlogBytesMax);
  const look = (waitedMs: number, answeredBytes: number) =>
    limit.adjust({ waitedMs, heldBytes: 5 * mebibyte, answeredBytes, elapsedMs: lookMs });
  look(5, 2 * mebibyte);
  for (let waitedMs = lookMs; waitedMs <= 5000; waitedMs += lookMs) look(waitedMs, 0);
  expect(limit.bytes).toBe(backlogBytesMax);
  look(5500, 0);
  expect(limit.bytes).toBe(8 * mebibyte);
  for (let at = 0; at < 4; at++) look(5, 10_000);
  expect(limit.bytes).toBe(backlogBytesMax);
});

it('the writes that pile up during an election are all accepted, also while they are worked off', () => {
  const limit = new BacklogLimit(backlogBytesMax);
  const bytesPerLook = 1.5 * mebibyte;
  let heldBytes = 0;
  for (let look = 1; heldBytes >= 0; look++) {
    const answeredBytes = look <= 7 ? 0 : 2 * bytesPerLook;
    heldBytes += bytesPerLook - answeredBytes;
    limit.adjust({ waitedMs: (heldBytes / bytesPerLook) * lookMs, heldBytes, answeredBytes, elapsedMs: lookMs });
    expect(limit.bytes).toBe(backlogBytesMax);
  }
});

it('a pause that begins just after a write was answered is not taken for a slow disk', () => {
  const limit = new BacklogLimit(backlogBytesMax);
  for (const [look, answeredBytes] of [2_500, 0, 0, 4 * mebibyte].entries()) {
    limit.adjust({ waitedMs: 502 + look * lookMs, heldBytes: (look + 1) * mebibyte, answeredBytes, elapsedMs: 505 });
    expect(limit.bytes).toBe(backlogBytesMax);
  }
});
