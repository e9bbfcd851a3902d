import { createHash } from 'node:crypto';
import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import { bytesOfStream } from '../http/bytes-of-stream.ts';
import type { HttpHandler, HttpRequest } from '../http/http-message.ts';
import type { UpgradeHandler } from '../http/http1-server.ts';
import { joinMessage } from '../message/framing.ts';
import { ReceiveBuffer } from '../message/receive-buffer.ts';
import { encodeFrame, Opcode, WebSocketError, WebSocketFrameReader } from './websocket-frame.ts';

/** Appended to a client's key before hashing (RFC 6455 section 1.3). */
const handshakeGuid = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';

/** Maximum size of one message from a client, in bytes: the gateway's largest request in JSON. */
const messageBytesMax = 4 * 1024 * 1024;

/** How long a client may take to close its side after we have closed ours, in milliseconds. */
const closeTimeoutMs = 5_000;

/**
 * Serves WebSocket connections with a plain HTTP handler, as etcd's gateway does for its streams. The client's messages
 * become the body of a POST to the same path, and each line of the response becomes a message.
 */
export function websocketUpgrade(handler: HttpHandler): UpgradeHandler {
  return (request, socket, head) => {
    const key = request.header('sec-websocket-key');
    const upgrade = request.header('upgrade')?.toLowerCase();
    if (request.method !== 'GET' || upgrade !== 'websocket' || key === undefined) return false;
    const token = tokenOf(request);
    const subprotocol = token === undefined ? '' : 'sec-websocket-protocol: Bearer\r\n';
    const accept = createHash('sha1').update(`${key}${handshakeGuid}`).digest('base64');
    socket.write(
      `HTTP/1.1 101 Switching Protocols\r\nupgrade: websocket\r\nconnection: Upgrade\r\nsec-websocket-accept: ${accept}\r\n${subprotocol}\r\n`,
    );
    if (head.length > 0) socket.unshift(head);
    void serve(handler, request, token ?? cookieTokenOf(request), socket);
    return true;
  };
}

/**
 * Browsers cannot set headers on WebSocket connections, so they send their token as a subprotocol: `Bearer, TOKEN`.
 * Returns `undefined` if there is none; the usual header then applies.
 */
function tokenOf(request: HttpRequest): string | undefined {
  return /^Bearer,\s*(\S+)\s*$/.exec(request.header('sec-websocket-protocol') ?? '')?.[1];
}

/** The cookie `token`. Any application on the same host may have set it, so a token that is sent on purpose wins. */
function cookieTokenOf(request: HttpRequest): string | undefined {
  if (request.header('authorization') !== undefined) return undefined;
  return /(?:^|;)\s*token="?([^\s";]+)/.exec(request.header('cookie') ?? '')?.[1];
}

async function serve(
  handler: HttpHandler,
  request: HttpRequest,
  token: string | undefined,
  socket: Duplex,
): Promise<void> {
  const gone = new AbortController();
  socket.on('close', () => gone.abort());
  if (socket.destroyed) gone.abort();
  socket.on('error', () => socket.destroy());
  try {
    const body = messagesOf(request, socket);
    const response = await handler({ ...postOf(request, token), body, signal: gone.signal });
    if (response.body === undefined || typeof response.body === 'string' || response.body instanceof Uint8Array) {
      if (!socket.writableEnded) socket.write(encodeFrame(Opcode.Text, Buffer.from(response.body ?? '')));
    } else {
      for await (const line of linesOf(response.body)) {
        if (socket.destroyed || socket.writableEnded) break;
        await write(socket, encodeFrame(Opcode.Text, withoutNewline(line)));
      }
    }
    close(socket, 1000);
  } catch {
    close(socket, 1011);
  }
}

/** Joins the parts of a long line, because each line is one message. */
async function* linesOf(body: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
  const parts: Uint8Array[] = [];
  for await (const part of body) {
    parts.push(part);
    if (part.at(-1) === 0x0a) yield joinMessage(parts.splice(0));
  }
  if (parts.length > 0) yield joinMessage(parts);
}

/**
 * Turns the request into a POST. Copies the fields one by one, because a spread would lose those defined on a class
 * prototype.
 */
function postOf(request: HttpRequest, token: string | undefined): HttpRequest {
  const { path, query, peer, memory, secure, body, signal } = request;
  return {
    method: 'POST',
    path,
    query,
    peer,
    memory,
    secure,
    body,
    signal,
    header: (name) => (name === 'authorization' && token !== undefined ? token : request.header(name)),
    headers: () => (token === undefined ? request.headers() : [...request.headers(), ['authorization', token]]),
  };
}

/** The client's messages in order, until it closes. Answers pings along the way. */
async function* messagesOf({ memory }: HttpRequest, socket: Duplex): AsyncIterable<Uint8Array> {
  const received = new ReceiveBuffer(memory);
  const reader = new WebSocketFrameReader(received, messageBytesMax);
  const message = new ReceiveBuffer(memory);
  try {
    for await (const chunk of bytesOfStream(socket)) {
      reader.push(chunk);
      for (let frame = reader.next(); frame !== undefined; frame = reader.next()) {
        if (frame.opcode === Opcode.Close) {
          close(socket, 1000);
          return;
        }
        if (frame.opcode === Opcode.Ping) await write(socket, encodeFrame(Opcode.Pong, frame.payload));
        if (frame.opcode >= Opcode.Close) continue;
        message.push(frame.payload);
        if (message.length > messageBytesMax) {
          throw new WebSocketError(1009, `a message has more than ${messageBytesMax} bytes`);
        }
        if (frame.final) yield message.take(message.length) ?? frame.payload;
      }
    }
    // The client disconnected without a close frame.
    close(socket, 1000);
  } catch (error) {
    close(socket, error instanceof WebSocketError ? error.closeCode : 1011);
    throw error;
  } finally {
    received.clear();
    message.clear();
  }
}

/** Waits until the client reads if it is behind, so that its unread frames cannot fill the memory. */
async function write(socket: Duplex, frame: Uint8Array): Promise<void> {
  if (socket.destroyed || socket.writableEnded || socket.write(frame)) return;
  await Promise.race([once(socket, 'drain'), once(socket, 'close')]);
}

function close(socket: Duplex, code: number): void {
  if (socket.destroyed || socket.writableEnded) return;
  socket.end(encodeFrame(Opcode.Close, Uint8Array.of(code >>> 8, code & 0xff)));
  setTimeout(() => socket.destroy(), closeTimeoutMs).unref();
}

function withoutNewline(line: Uint8Array): Uint8Array {
  return line.at(-1) === 0x0a ? line.subarray(0, -1) : line;
}
