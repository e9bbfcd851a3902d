import { createSocket } from 'node:dgram';
import { connect, isIP } from 'node:net';
import {
  decodeResponse,
  encodeQuery,
  type Question,
  type RecordData,
  type RecordType,
  type Repeat,
  type Reply,
} from './dns-message.ts';

/** How to ask a server. */
export interface Exchange {
  /** `10.0.0.1:53` or `[fd00::1]:53`. */
  readonly server: string;
  /** How long to wait for each response, in milliseconds. */
  readonly timeoutMs: number;
  readonly usesTcp: boolean;
  /** Ends the wait. */
  readonly signal: AbortSignal;
}

/**
 * Puts a question to one server, and never rejects. `dns.Resolver` cannot do this job: it takes the empty response of a
 * server that knows nothing for a name without records, where Go asks the next server.
 */
export async function askServer<T extends RecordType>(
  question: Question<T>,
  exchange: Exchange,
): Promise<Reply<RecordData[T]>> {
  let reply = await roundTrip(question, exchange, true);
  const hasExtensions = reply !== 'without-extensions';
  if (!hasExtensions) reply = await roundTrip(question, exchange, false);
  if (reply === 'over-tcp') reply = await roundTrip(question, { ...exchange, usesTcp: true }, hasExtensions);
  const { server } = exchange;
  if (typeof reply === 'string') return { kind: 'failed', reason: 'server misbehaving', server };
  return reply.kind === 'found' ? reply : { ...reply, server };
}

/** Each query has its own socket and a random id, which a forged response would have to guess (RFC 5452). */
async function roundTrip<T extends RecordType>(
  question: Question<T>,
  { server, timeoutMs, usesTcp, signal }: Exchange,
  hasExtensions: boolean,
): Promise<Reply<RecordData[T]> | Repeat> {
  const { promise, resolve } = Promise.withResolvers<Reply<RecordData[T]> | Repeat>();
  const fail = (reason: string) => resolve({ kind: 'failed', reason });
  const giveUp = () => fail('i/o timeout');
  // The global object loads `node:crypto` only now, which would be a tenth of a short command's time.
  const [id = 0] = crypto.getRandomValues(new Uint16Array(1));
  const [, host = '', port] = /^\[?(.*?)\]?:(\d+)$/.exec(server) ?? [];
  const close = (usesTcp ? sendOverTcp : sendOverUdp)(encodeQuery(id, question, hasExtensions), {
    host,
    port: Number(port),
    onMessage(message) {
      const reply = decodeResponse(message, id, question);
      if (reply !== undefined) resolve(reply);
    },
    onError: ({ code, message }) => fail(code === 'ECONNREFUSED' ? 'connection refused' : message),
  });
  const timer = setTimeout(giveUp, Math.min(timeoutMs, 2 ** 31 - 1));
  signal.addEventListener('abort', giveUp);
  if (signal.aborted) giveUp();
  try {
    return await promise;
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', giveUp);
    close();
  }
}

interface Destination {
  readonly host: string;
  readonly port: number;
  readonly onMessage: (message: Buffer) => void;
  readonly onError: (error: NodeJS.ErrnoException) => void;
}

/** Returns the function that closes the socket. */
function sendOverUdp(query: Buffer, { host, port, onMessage, onError }: Destination): () => void {
  const family = isIP(host);
  // Node would pass even an address to `dns.lookup`, which an application may have replaced.
  const socket = createSocket({
    type: family === 6 ? 'udp6' : 'udp4',
    lookup: (address, _, done) => process.nextTick(done, null, address, family),
  });
  socket.on('message', onMessage).on('error', onError);
  // A connected socket hears only its server, and learns if nothing listens there.
  socket.once('connect', () => socket.send(query, (error) => error && onError(error))).connect(port, host);
  return () => socket.close();
}

/** RFC 1035, section 4.2.2. Returns the function that closes the socket. */
function sendOverTcp(query: Buffer, { host, port, onMessage, onError }: Destination): () => void {
  let received = Buffer.alloc(0);
  const socket = connect({ host, port }).on('error', onError);
  socket.on('close', () => onError(new Error('no answer from DNS server')));
  socket.on('data', (chunk: Buffer) => {
    received = Buffer.concat([received, chunk]);
    if (received.length < 2 || received.length < 2 + received.readUInt16BE(0)) return;
    onMessage(received.subarray(2));
    socket.destroy();
  });
  socket.write(Buffer.concat([Buffer.of(query.length >> 8, query.length), query]));
  return () => socket.destroy();
}
