import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import type { Clock } from '@quorate/ports';
import { emptyBytes } from '@quorate/protocol';
import { ByteQueue } from '@quorate/protocol/wire';
import { PeerError } from '../peer-error.ts';
import type { PeerHttp, PeerRequest } from './peer-request.ts';

/**
 * Is told how many bytes of incomplete bodies have arrived or, if negative, have been released. May throw if there are
 * too many.
 */
export interface BodyMemory {
  add(bytes: number): void;
}

/** A complete answer. */
export interface PeerResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Uint8Array;
}

export interface ResponseLimits {
  /** Maximum length of the body, in bytes. */
  readonly bytesMax: number;
  /** Time until the complete answer must have arrived, in milliseconds. */
  readonly timeoutMs: number;
}

/**
 * Sends a request and reads the complete answer. Rejects with a PeerError `unreachable`, `timeout` or `bad-answer`, or
 * when the request's signal is aborted.
 */
export async function ask(
  http: PeerHttp,
  request: PeerRequest,
  { bytesMax, timeoutMs }: ResponseLimits,
): Promise<PeerResponse> {
  const abort = new AbortController();
  const timer = http.clock.setTimer(timeoutMs, () => {
    abort.abort(new PeerError('timeout', `no answer from ${request.baseUrl} within ${timeoutMs} ms`));
  });
  const giveUp = () => abort.abort(request.signal?.reason);
  request.signal?.addEventListener('abort', giveUp);
  try {
    const response = await http.send({ ...request, signal: abort.signal });
    return responseOf(response, await readBody(response, bytesMax));
  } catch (error) {
    if (abort.signal.aborted) throw abort.signal.reason;
    abort.abort();
    throw asPeerError(error, request.baseUrl);
  } finally {
    timer.cancel();
    request.signal?.removeEventListener('abort', giveUp);
  }
}

/** Reads the body of a response whose headers have arrived. Rejects like `ask`. */
export async function readResponse(
  response: IncomingMessage,
  clock: Clock,
  { bytesMax, timeoutMs }: ResponseLimits,
): Promise<PeerResponse> {
  const late = new PeerError('timeout', `the response did not end within ${timeoutMs} ms`);
  const timer = clock.setTimer(timeoutMs, () => response.destroy(late));
  try {
    return responseOf(response, await readBody(response, bytesMax));
  } catch (error) {
    response.destroy();
    throw asPeerError(error, 'the peer');
  } finally {
    timer.cancel();
  }
}

/**
 * Yields a body in pieces, each with everything that has arrived by then, so that a sender of one-byte chunks does not
 * wake the reader for each of them. The connection stays open if the reader stops early.
 */
export async function* bodyOf(message: IncomingMessage): AsyncGenerator<Uint8Array, void, void> {
  for await (const chunk of message.iterator({ destroyOnReturn: false })) {
    const others: Uint8Array | null = message.readableLength > 0 ? message.read(message.readableLength) : null;
    yield others === null ? chunk : Buffer.concat([chunk, others]);
  }
}

/**
 * Reads a response or request to its end. Rejects with a PeerError `bad-answer` if it is longer than `bytesMax`, at
 * once if its headers already say so. The connection then stays open, so that the sender of a long request still gets
 * an answer.
 */
export async function readBody(message: IncomingMessage, bytesMax: number, memory?: BodyMemory): Promise<Uint8Array> {
  const tooLong = () => new PeerError('bad-answer', `a body of more than ${bytesMax} bytes`);
  if (Number(message.headers['content-length']) > bytesMax) throw tooLong();
  const body = new ByteQueue();
  let countedBytes = 0;
  try {
    for await (const chunk of bodyOf(message)) {
      body.push(chunk);
      countedBytes += chunk.length;
      memory?.add(chunk.length);
      if (body.length > bytesMax) throw tooLong();
    }
    return body.take(body.length) ?? emptyBytes;
  } finally {
    memory?.add(-countedBytes);
  }
}

/** The text of a body, for error messages. */
export function textOf({ body }: PeerResponse): string {
  return new TextDecoder().decode(body).trim();
}

function responseOf(response: IncomingMessage, body: Uint8Array): PeerResponse {
  return { status: response.statusCode ?? 0, headers: response.headers, body };
}

function asPeerError(cause: unknown, whom: string): PeerError {
  if (cause instanceof PeerError) return cause;
  const text = cause instanceof Error ? cause.message : String(cause);
  return new PeerError('unreachable', `the response from ${whom} was cut off: ${text}`, { cause });
}
