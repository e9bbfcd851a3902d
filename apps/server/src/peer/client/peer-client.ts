import { LeaseInternalRequest, LeaseKeepAliveRequest, LeaseKeepAliveResponse } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { Turns } from '@quorate/scheduler';
import {
  decodeOutcomes,
  decodeTimes,
  encodeIntegers,
  type RenewalOutcome,
  type TimesOutcome,
} from '../framing/lease-batch.ts';
import { askerHeaders, decodeLeaseResponse, type LeaseAsker, type LeaseResponse } from '../framing/lease-question.ts';
import { notFromMember } from '../http/member-response.ts';
import type { PeerHttp, PeerRequest } from '../http/peer-request.ts';
import { ask, type PeerResponse, textOf } from '../http/peer-response.ts';
import { clusterOf, originHeaders, type ShownOrigin, shownOrigin } from '../identity/peer-identity.ts';
import { ticketPath } from '../identity/tickets.ts';
import type { HashProvenance, HashRangeRequest } from '../listener/peer-requests.ts';
import { PeerError } from '../peer-error.ts';
import { type DatabaseDownload, downloadDatabase } from './database-download.ts';
import { isFromMember } from './is-from-member.ts';

/** Maximum size of a response in bytes, far above what a member says about itself or its cluster. */
const responseBytesMax = 1024 * 1024;

/** Maximum size of the response about a lease, in bytes: more than a million attached keys of a hundred bytes. */
const leaseResponseBytesMax = 128 * 1024 * 1024;

/** A member's view of its cluster. */
export interface RemoteCluster extends ShownOrigin {
  readonly clusterId: bigint;
  /** The members as a JSON list. */
  readonly members: string;
  /** Checksums of its users and leases. etcd sends none. */
  readonly digests?: string;
  /** How far it has seen the members' logs. etcd and Quorate 0.4 do not tell. */
  readonly positions?: string;
}

export interface HashResponse extends HashProvenance {
  readonly hash: number;
  readonly compactRevision: number;
  readonly hashRevision: number;
  readonly revision: number;
}

/**
 * Sends requests other than raft messages to other members. Each call tries the URLs of one member in turn until one
 * answers.
 */
export class PeerClient {
  readonly #http: PeerHttp;
  readonly #own: ShownOrigin;

  /** With this member's origin, members of another one refuse to compare hashes. */
  constructor(http: PeerHttp, own: ShownOrigin = {}) {
    this.#http = http;
    this.#own = own;
  }

  /** Gets the cluster as that member sees it. */
  async members(urls: readonly string[], timeoutMs: number): Promise<RemoteCluster> {
    const response = await this.#ask(urls, { path: '/members', method: 'GET', headers: {} }, timeoutMs);
    const digests = response.headers['x-quorate-digests']?.toString();
    const positions = response.headers['x-quorate-positions']?.toString();
    return {
      clusterId: clusterOf(response.headers) ?? 0n,
      members: textOf(response),
      ...shownOrigin(response.headers),
      ...(digests ? { digests } : {}),
      ...(positions ? { positions } : {}),
    };
  }

  /** Gets the member's own server version, `3.7.1`. */
  async serverVersion(urls: readonly string[], timeoutMs: number): Promise<string> {
    const response = await this.#ask(urls, { path: '/version', method: 'GET', headers: {} }, timeoutMs);
    const { etcdserver } = documentIn(response) as { etcdserver?: unknown };
    if (typeof etcdserver !== 'string') throw new PeerError('bad-answer', 'the member did not report its version');
    return etcdserver;
  }

  /** Gets the document that says how to reach a member's JSON gateway. etcd responds with status 404. */
  async gateway(urls: readonly string[], timeoutMs: number): Promise<unknown> {
    return documentIn(await this.#ask(urls, { path: '/members/gateway', method: 'GET', headers: {} }, timeoutMs));
  }

  /** Gets the checksums that a member remembers of its cluster's log, by index. etcd has none. */
  async stamps(urls: readonly string[], timeoutMs: number): Promise<Record<string, number>> {
    try {
      const response = await this.#ask(urls, { path: '/members/milestones', method: 'GET', headers: {} }, timeoutMs);
      return Object.fromEntries(Object.entries(documentIn(response)).filter(([, crc]) => Number.isInteger(crc)));
    } catch (error) {
      if (error instanceof PeerError && error.status === 404) return {};
      throw error;
    }
  }

  /** Asks whether a member's backup target has a probe. One that makes no backups responds with status 404. */
  async backupTarget(
    urls: readonly string[],
    probe: string,
    timeoutMs: number,
  ): Promise<{ writer: string; hasProbe: boolean | undefined }> {
    const request = { path: `/members/backup-target/${probe}`, method: 'GET' as const, headers: {} };
    const { writer, hasProbe } = documentIn(await this.#ask(urls, request, timeoutMs)) as Record<string, unknown>;
    return { writer: String(writer), hasProbe: typeof hasProbe === 'boolean' ? hasProbe : undefined };
  }

  /** Asks the leader to renew a lease. Resolves with its TTL in seconds, or undefined if the lease does not exist. */
  async renewLease(urls: readonly string[], id: bigint, timeoutMs: number): Promise<number | undefined> {
    const request = {
      path: '/leases',
      method: 'POST' as const,
      headers: { 'Content-Type': 'application/protobuf' },
      body: LeaseKeepAliveRequest.encode(LeaseKeepAliveRequest.create({ id })),
    };
    try {
      return LeaseKeepAliveResponse.decode((await this.#ask(urls, request, timeoutMs)).body).ttl;
    } catch (error) {
      if (isLeaseNotFound(error)) return undefined;
      throw error;
    }
  }

  /** Renews up to 8,192 leases in one request. etcd responds with status 404. */
  async renewLeases(urls: readonly string[], ids: readonly bigint[], timeoutMs: number): Promise<RenewalOutcome[]> {
    const request = { path: '/leases/batch', method: 'POST' as const, headers: {}, body: encodeIntegers(ids) };
    return decodeOutcomes((await this.#ask(urls, request, timeoutMs)).body, ids.length);
  }

  /** Asks for the times of up to 8,192 leases in one request. etcd and Quorate 0.4 respond with status 404. */
  async leaseTimes(
    urls: readonly string[],
    ids: readonly bigint[],
    timeoutMs: number,
    asker?: LeaseAsker,
  ): Promise<TimesOutcome[]> {
    const request = {
      path: '/leases/times',
      method: 'POST' as const,
      headers: askerHeaders(asker),
      body: encodeIntegers(ids),
    };
    return decodeTimes((await this.#ask(urls, request, timeoutMs)).body, ids.length);
  }

  /** Asks the leader about a lease; undefined if the lease does not exist. */
  async leaseTimeToLive(
    urls: readonly string[],
    request: LeaseInternalRequest,
    turns: Turns,
    timeoutMs: number,
    asker?: LeaseAsker,
  ): Promise<LeaseResponse | undefined> {
    try {
      const body = LeaseInternalRequest.encode(request);
      const headers = { 'Content-Type': 'application/protobuf', ...askerHeaders(asker) };
      const asked = await this.#ask(
        urls,
        { path: '/leases/internal', method: 'POST', headers, body },
        timeoutMs,
        leaseResponseBytesMax,
      );
      return await turns.pace().run(decodeLeaseResponse(asked));
    } catch (error) {
      if (isLeaseNotFound(error)) return undefined;
      throw error;
    }
  }

  /**
   * Asks the leader to promote a learner on behalf of the user that `authorization` identifies. Resolves with the
   * members after that, as a JSON list.
   */
  async promote(urls: readonly string[], id: bigint, timeoutMs: number, authorization?: string): Promise<string> {
    const headers: Record<string, string> = authorization === undefined ? {} : { authorization };
    const request = { path: `/members/promote/${id}`, method: 'POST' as const, headers };
    return textOf(await this.#ask(urls, request, timeoutMs));
  }

  /** Resolves when the member has applied all that a quorum has committed. etcd does that before it answers here. */
  async catchUp(urls: readonly string[], timeoutMs: number): Promise<void> {
    await this.#ask(urls, { path: '/downgrade/enabled', method: 'GET', headers: {} }, timeoutMs);
  }

  /** Asks to replace this member, given as JSON, because it has lost its data. etcd answers with the status 404. */
  async replace(urls: readonly string[], member: string, timeoutMs: number): Promise<void> {
    const body = new TextEncoder().encode(member);
    await this.#ask(urls, { path: '/members/replace', method: 'POST', headers: {}, body }, timeoutMs);
  }

  /** Gets the member's hash of its keys at a revision. */
  hashKv(urls: readonly string[], clusterId: bigint, revision: number, timeoutMs: number): Promise<HashResponse> {
    return this.#hash(urls, '/members/hashkv', clusterId, { revision }, timeoutMs);
  }

  /** Gets the member's hash of a range of revisions. etcd responds with status 404. */
  hashRange(
    urls: readonly string[],
    clusterId: bigint,
    range: HashRangeRequest,
    timeoutMs: number,
  ): Promise<HashResponse> {
    return this.#hash(urls, '/members/hashrange', clusterId, range, timeoutMs);
  }

  async #hash(urls: readonly string[], path: string, clusterId: bigint, request: object, timeoutMs: number) {
    const body = new TextEncoder().encode(JSON.stringify(request));
    const headers = {
      'Content-Type': 'application/json',
      'X-Etcd-Cluster-ID': hexId(clusterId),
      ...originHeaders(this.#own),
    };
    const asked = await this.#ask(urls, { path, method: 'GET', headers, body }, timeoutMs);
    const response = documentIn(asked) as Record<string, number | undefined> & {
      header?: { revision?: number };
    };
    return {
      hash: response.hash ?? 0,
      compactRevision: response.compact_revision ?? 0,
      hashRevision: response.hash_revision ?? 0,
      revision: response.header?.revision ?? 0,
      ...(response.is_copy ? { isCopy: true } : {}),
      ...(response.is_outvoted ? { isOutvoted: true } : {}),
    };
  }

  /** Whether the member at these URLs has issued a ticket. */
  async confirms(urls: readonly string[], ticket: string, timeoutMs: number): Promise<boolean> {
    const statusOf = async (baseUrl: string, asked: string) => {
      const request = { baseUrl, path: ticketPath(asked), method: 'GET' as const, headers: {} };
      return (await ask(this.#http, request, { bytesMax: responseBytesMax, timeoutMs }).catch(() => undefined))?.status;
    };
    for (const baseUrl of urls) {
      // A member that is starting names no cluster. Unlike a proxy, it does not say the same of every ticket.
      if ((await statusOf(baseUrl, ticket)) === 204) return ((await statusOf(baseUrl, 'none')) ?? 204) !== 204;
    }
    return false;
  }

  /** Yields the member's database, followed by its SHA-256. Throws a PeerError with the status 404 if it runs etcd. */
  database(download: DatabaseDownload): AsyncGenerator<Uint8Array> {
    return downloadDatabase(this.#http, download);
  }

  async #ask(
    urls: readonly string[],
    request: Omit<PeerRequest, 'baseUrl' | 'signal'>,
    timeoutMs: number,
    bytesMax = responseBytesMax,
  ): Promise<PeerResponse> {
    let last: unknown = new PeerError('unreachable', 'the member has no URL');
    for (const baseUrl of urls) {
      try {
        const response = await ask(this.#http, { ...request, baseUrl }, { bytesMax, timeoutMs });
        const { status } = response;
        if (!(await isFromMember(this.#http, { ...request, baseUrl }, response, timeoutMs)))
          throw notFromMember(baseUrl, response);
        if (status >= 300) throw new PeerError('status', textOf(response), { status });
        return response;
      } catch (error) {
        // A member's error status is a response too. The next URL is only tried if there was no response.
        if (error instanceof PeerError && error.status !== undefined) throw error;
        last = error;
      }
    }
    throw last;
  }
}

function isLeaseNotFound(error: unknown): boolean {
  return error instanceof PeerError && error.status === 404 && error.message.includes('lease not found');
}

function documentIn(response: PeerResponse): object {
  try {
    const document: unknown = JSON.parse(textOf(response));
    if (typeof document === 'object' && document !== null) return document;
  } catch {
    // Reported below, like any other malformed answer.
  }
  throw new PeerError('bad-answer', `not a JSON object: ${textOf(response).slice(0, 200)}`);
}
