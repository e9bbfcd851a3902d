import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import type { S3Client } from '@aws-sdk/client-s3';

type Handler = S3Client['config']['requestHandler'];

/** Uploads are written in pieces of this many bytes. With TLS, only a write that is complete shows progress. */
const pieceBytes = 64 * 1024;

/**
 * Bytes that were written may still wait in the system's buffers or in a proxy, where their progress cannot be seen.
 * They are taken to move at 256 kbit/s or more.
 */
const bytesPerMsMin = 32;

/** Makes requests fail with a `TimeoutError` if nothing moves for `silenceMs`, however long they take as a whole. */
export function untilSilent(handler: Handler, silenceMs: number): Handler {
  const timeout = (what: string) => Object.assign(new Error(what), { name: 'TimeoutError' });
  return {
    destroy: () => handler.destroy?.(),
    async handle(request, options) {
      const abort = new AbortController();
      let timer: NodeJS.Timeout | undefined;
      let isOver = false;
      const moved = (writtenBytes: number) => {
        if (isOver) return;
        clearTimeout(timer);
        const limitMs = silenceMs + writtenBytes / bytesPerMsMin;
        const giveUp = () => abort.abort(timeout(`the request timed out after ${Math.round(limitMs / 1000)} s`));
        timer = setTimeout(giveUp, Math.min(limitMs, 2 ** 31 - 1)).unref();
      };
      const { body } = request;
      const pieces = body instanceof Uint8Array && body.length > pieceBytes ? piecesOf(body, moved) : undefined;
      moved(pieces ? 0 : (body?.length ?? 0));
      try {
        // A copy, because the client sends the same request again after a failure.
        const sent = { ...request, body: pieces ? Readable.from(pieces, { objectMode: false }) : body };
        const result = await handler.handle(sent, { ...options, abortSignal: abort.signal });
        const response: IncomingMessage = result.response.body;
        if (!response.complete)
          response.setTimeout(silenceMs, () => response.destroy(timeout('the service stopped sending')));
        return result;
      } catch (error) {
        throw abort.signal.aborted ? abort.signal.reason : error;
      } finally {
        isOver = true;
        clearTimeout(timer);
      }
    },
  };
}

function* piecesOf(body: Uint8Array, onTaken: (bytes: number) => void): Generator<Uint8Array, void> {
  for (let at = 0; at < body.length; at += pieceBytes) {
    onTaken(Math.min(body.length, at + pieceBytes));
    yield body.subarray(at, at + pieceBytes);
  }
}
