import type { Readable } from 'node:stream';
import { ByteQueue } from '@quorate/protocol/wire';

/** Bytes buffered for the reader before the sender has to wait. */
const waitingBytesMax = 64 * 1024;

/**
 * The bytes of a request, at most one piece per turn of the event loop. Chunks that arrive together are merged, so a
 * client that sends tiny chunks does not multiply the work per piece. If the reader stops early, the rest is discarded
 * and the connection stays usable. Rejects if the stream breaks off.
 */
export async function* bytesOfStream(stream: Readable): AsyncGenerator<Uint8Array, void, void> {
  const received = new ByteQueue();
  let isOver = stream.readableEnded || stream.destroyed;
  let error = stream.destroyed && !stream.readableEnded ? new Error('the client disconnected') : undefined;
  let wake: (() => void) | undefined;
  const wakeLater = () => {
    if (wake !== undefined) setImmediate(wake);
    wake = undefined;
  };
  const onData = (chunk: Uint8Array) => {
    received.push(chunk);
    if (received.length >= waitingBytesMax) stream.pause();
    wakeLater();
  };
  const onError = (reason: Error) => {
    error = reason;
  };
  const onClose = () => {
    if (!stream.readableEnded) error ??= new Error('the client disconnected');
    isOver = true;
    wakeLater();
  };
  const onEnd = () => {
    isOver = true;
    wakeLater();
  };
  stream.on('data', onData).on('end', onEnd).on('error', onError).on('close', onClose);
  try {
    while (received.length > 0 || !isOver) {
      if (received.length === 0) {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
        continue;
      }
      const piece = received.take(received.length) as Uint8Array;
      stream.resume();
      yield piece;
    }
    if (error !== undefined) throw error;
  } finally {
    stream.off('data', onData).off('end', onEnd).off('error', onError).off('close', onClose).resume();
  }
}
