import { on } from 'node:events';
import type { IncomingMessage } from 'node:http';
import type { Clock, Timer } from '@quorate/ports';

/**
 * A database of which nothing arrives for this many milliseconds is given up. Its sender's machine may be gone, and the
 * same database is not accepted again while it is being received.
 */
export const silenceMsMax = 60_000;

/** Chunks that wait for the disk before the connection is paused. Each has at most 64 KiB. */
const chunksMax = 64;

/**
 * Yields the body of a snapshot request. Rejects if it ends early, or if nothing arrives for `silenceMsMax`; the time
 * that the reader takes does not count. With TLS a gigabyte comes in 65,000 chunks, so none of them gets a timer of its
 * own or passes through the stream's buffer. `direct` is the body if the request's events are not used.
 */
export async function* snapshotChunks(
  request: IncomingMessage,
  clock: Clock,
  direct?: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  let waitingSinceMs: number | undefined = clock.monotonicMs();
  let timer: Timer | undefined;
  const checkSilence = () => {
    const silentMs = waitingSinceMs === undefined ? 0 : clock.monotonicMs() - waitingSinceMs;
    if (silentMs >= silenceMsMax) request.destroy(new Error(`nothing arrived for ${silenceMsMax / 1000} s`));
    else timer = clock.setTimer(silenceMsMax - silentMs, checkSilence);
  };
  checkSilence();
  try {
    const events =
      direct ?? (request.destroyed ? [] : on(request, 'data', { highWaterMark: chunksMax, close: ['end', 'close'] }));
    for await (const event of events) {
      waitingSinceMs = undefined;
      yield event instanceof Uint8Array ? event : event[0];
      waitingSinceMs = clock.monotonicMs();
    }
    if (!direct && !request.readableEnded) throw new Error('the connection was closed before the end of the database');
  } finally {
    timer?.cancel();
    request.pause();
  }
}
