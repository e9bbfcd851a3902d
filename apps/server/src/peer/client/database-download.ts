import { notFromMember } from '../http/member-response.ts';
import type { PeerHttp } from '../http/peer-request.ts';
import { readResponse, textOf } from '../http/peer-response.ts';
import { clusterOf, type PeerIdentity, requestHeaders } from '../identity/peer-identity.ts';
import { ticketHeader } from '../identity/tickets.ts';
import { PeerError } from '../peer-error.ts';
import { snapshotChunks } from '../snapshot/snapshot-chunks.ts';
import { isFromMember } from './is-from-member.ts';

/** Time until the member must have begun to respond, in milliseconds. It commits its database first. */
const responseTimeoutMs = 15_000;

const refusalBytesMax = 64 * 1024;

export interface DatabaseDownload {
  readonly urls: readonly string[];
  readonly identity: PeerIdentity;
  /** The member refuses if it has not applied this entry. */
  readonly indexMin: number;
  /** One of this member's `Tickets`. */
  readonly ticket?: string;
  readonly signal: AbortSignal;
}

/**
 * Yields another member's database, followed by its SHA-256. Throws a PeerError, which has the status 404 if the member
 * runs etcd, or has no proof that a member asks.
 */
export async function* downloadDatabase(http: PeerHttp, download: DatabaseDownload): AsyncGenerator<Uint8Array> {
  const response = await firstResponse(http, download);
  try {
    yield* snapshotChunks(response, http.clock);
  } finally {
    response.destroy();
  }
}

async function firstResponse(http: PeerHttp, { urls, identity, indexMin, ticket, signal }: DatabaseDownload) {
  const path = `/members/database/${indexMin}`;
  let last: unknown = new PeerError('unreachable', 'the member has no URL');
  for (const baseUrl of urls) {
    try {
      const response = await http.send({
        baseUrl,
        path,
        method: 'GET',
        headers: { ...requestHeaders(identity), ...(ticket && { [ticketHeader]: ticket }) },
        signal,
        responseTimeoutMs,
      });
      if (response.statusCode === 200 && clusterOf(response.headers) !== undefined) return response;
      const refusal = await readResponse(response, http.clock, {
        bytesMax: refusalBytesMax,
        timeoutMs: responseTimeoutMs,
      });
      if (!(await isFromMember(http, { baseUrl, path }, refusal, responseTimeoutMs)))
        throw notFromMember(baseUrl, refusal);
      throw new PeerError('status', textOf(refusal), { status: refusal.status });
    } catch (error) {
      if (error instanceof PeerError && error.status !== undefined) throw error;
      last = error;
    }
  }
  throw last;
}
