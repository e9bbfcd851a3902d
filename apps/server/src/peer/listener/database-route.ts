import type { IncomingMessage, ServerResponse } from 'node:http';
import { pipeline } from 'node:stream/promises';
import type { Clock, Logger } from '@quorate/ports';
import { socketBufferBytesMax, transferMsMax } from '@quorate/ports';
import { hexId } from '@quorate/protocol/conventions';
import type { HttpPeerTransport } from '../http-peer-transport.ts';
import { requireCompatible, senderOf } from '../identity/peer-identity.ts';
import { ticketIn } from '../identity/tickets.ts';
import { silenceMsMax } from '../snapshot/snapshot-chunks.ts';
import { PeerRequestError, type PeerRequests } from './peer-requests.ts';

/** GET /members/database/INDEX: sends the database to a member that repairs its own. etcd has no such route. */
export async function sendDatabase(
  {
    transport,
    requests,
    logger,
  }: { readonly transport: HttpPeerTransport; readonly requests: PeerRequests; readonly logger: Logger },
  request: IncomingMessage,
  response: ServerResponse,
  index: string,
): Promise<void> {
  if (!requests.database || !/^\d{1,15}$/.test(index)) throw new PeerRequestError(404, '404 page not found');
  try {
    requireCompatible(request.headers, transport.identity);
  } catch (cause) {
    throw new PeerRequestError(412, (cause as Error).message, { cause });
  }
  const memberId = senderOf(request.headers);
  if (memberId === undefined) throw new PeerRequestError(412, 'the sender did not identify itself');
  const { remoteAddress } = request.socket;
  const asked = { memberId, indexMin: Number(index), ticket: ticketIn(request.headers) };
  const body = await requests.database(asked, request).catch((cause: Error) => {
    throw cause instanceof PeerRequestError ? cause : new PeerRequestError(503, cause.message, { cause });
  });
  try {
    logger.warn('sending the database to a member that repairs its own', {
      'remote-peer-id': hexId(memberId),
      'remote-addr': remoteAddress,
      bytes: body.sizeBytes,
    });
    response.writeHead(200, { 'Content-Type': 'application/octet-stream', 'Content-Length': body.sizeBytes });
    await pipeline(whileRead(body.chunks, response, transport.clock), response);
  } finally {
    body.close();
  }
}

/** Gives up on a receiver that stops reading, because the database grows as long as its copy is open. */
async function* whileRead(chunks: AsyncIterable<Uint8Array>, response: ServerResponse, clock: Clock) {
  for await (const chunk of chunks) {
    // The operating system accepts more only when much of its buffer is free.
    const limitMs = silenceMsMax + transferMsMax(chunk.length + socketBufferBytesMax / 2);
    const timer = clock.setTimer(limitMs, () => response.destroy());
    try {
      yield chunk;
    } finally {
      timer.cancel();
    }
  }
}
