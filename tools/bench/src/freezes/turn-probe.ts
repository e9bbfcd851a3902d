// Loaded into each member before everything else (`node --import`). It measures the turns of the event loop without
// the member's own detector, and tells whoever connects to its socket about the longest since the last connection.

import { createServer } from 'node:net';
import { isMainThread } from 'node:worker_threads';

/** The most CPU time and the most time between two ticks, in milliseconds. */
export interface LongestTurn {
  readonly cpuMs: number;
  readonly tookMs: number;
}

/** A turn seems longer than it is by at most this many milliseconds. */
const tickMs = 4;

function measure(): LongestTurn {
  const { user, system } = process.threadCpuUsage();
  return { cpuMs: (user + system) / 1_000, tookMs: performance.now() };
}

if (isMainThread) {
  let before = measure();
  let longest = { cpuMs: 0, tookMs: 0 };
  const tick = () => {
    const now = measure();
    longest.cpuMs = Math.max(longest.cpuMs, now.cpuMs - before.cpuMs);
    longest.tookMs = Math.max(longest.tookMs, now.tookMs - before.tookMs);
    before = now;
  };
  setInterval(tick, tickMs).unref();
  const server = createServer((socket) => {
    tick();
    socket.end(JSON.stringify(longest));
    longest = { cpuMs: 0, tookMs: 0 };
  });
  server.listen('turn-probe').unref();
}
