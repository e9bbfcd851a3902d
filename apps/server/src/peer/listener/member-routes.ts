import type { IncomingMessage, ServerResponse } from 'node:http';
import {
  type HashKVResponse,
  LeaseInternalRequest,
  LeaseKeepAliveRequest,
  LeaseKeepAliveResponse,
} from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { Turns } from '@quorate/scheduler';
import { decodeIntegers, encodeOutcomes, encodeTimes } from '../framing/lease-batch.ts';
import { askerIn, encodeLeaseResponse } from '../framing/lease-question.ts';
import { readBody } from '../http/peer-response.ts';
import { type HashProvenance, PeerRequestError, type PeerRequests } from './peer-requests.ts';

/** Maximum size of a lease request, in bytes, as in etcd. */
const leaseRequestBytesMax = 64 * 1024;

/** Maximum size of a member as JSON, in bytes: hundreds of URLs. */
const memberBytesMax = 64 * 1024;

const hashRequestBytesMax = 4096;

/** Encodes a hash like Go's JSON encoder: without zero values, and with 64-bit integers as numbers. */
function hashDocument(response: HashKVResponse & HashProvenance): string {
  const { header } = response;
  return JSON.stringify({
    ...(header
      ? {
          header: {
            cluster_id: JSON.rawJSON(header.clusterId.toString()),
            member_id: JSON.rawJSON(header.memberId.toString()),
            revision: header.revision,
            raft_term: header.raftTerm,
          },
        }
      : {}),
    ...(response.hash ? { hash: response.hash } : {}),
    ...(response.compactRevision ? { compact_revision: response.compactRevision } : {}),
    ...(response.hashRevision ? { hash_revision: response.hashRevision } : {}),
    // Not in etcd, which ignores them.
    ...(response.isCopy ? { is_copy: true } : {}),
    ...(response.isOutvoted ? { is_outvoted: true } : {}),
  });
}

/** Answers requests to the member itself: its view of the cluster, forwarded requests, hashes. */
export class MemberRoutes {
  readonly #requests: PeerRequests;
  readonly #clusterId: bigint;

  constructor(requests: PeerRequests, clusterId: bigint) {
    this.#requests = requests;
    this.#clusterId = clusterId;
  }

  members(response: ServerResponse): void {
    if (this.#requests.digests) response.setHeader('X-Quorate-Digests', this.#requests.digests());
    if (this.#requests.positions) response.setHeader('X-Quorate-Positions', this.#requests.positions());
    response.setHeader('Content-Type', 'application/json');
    response.writeHead(200).end(`${this.#requests.members()}\n`);
  }

  version(response: ServerResponse): void {
    response.setHeader('Content-Type', 'application/json');
    response.writeHead(200).end(this.#requests.version());
  }

  document(name: 'gateway' | 'stamps', response: ServerResponse): void {
    if (this.#requests[name] === undefined) throw new PeerRequestError(404, '404 page not found');
    response.setHeader('Content-Type', 'application/json');
    response.writeHead(200).end(this.#requests[name]());
  }

  async backupTarget(response: ServerResponse, probe: string): Promise<void> {
    if (!this.#requests.backupTarget) throw new PeerRequestError(404, '404 page not found');
    const report = JSON.stringify(await this.#requests.backupTarget(probe));
    response.setHeader('Content-Type', 'application/json');
    response.writeHead(200).end(report);
  }

  async promote(request: IncomingMessage, response: ServerResponse, id: string): Promise<void> {
    if (!/^\d{1,20}$/.test(id)) throw new PeerRequestError(404, `member ${id} not found in cluster`);
    const members = await this.#requests.promote(BigInt(id), request.headers.authorization);
    response.setHeader('Content-Type', 'application/json');
    response.writeHead(200).end(`${members}\n`);
  }

  async replace(request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (!this.#requests.replace) throw new PeerRequestError(404, '404 page not found');
    await this.#requests.replace(new TextDecoder().decode(await readBody(request, memberBytesMax)), request);
    response.writeHead(204).end();
  }

  async hashKv(request: IncomingMessage, response: ServerResponse): Promise<void> {
    sendHash(response, await this.#requests.hashKv(await this.#integersIn(request, ['revision'])));
  }

  async hashRange(request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (!this.#requests.hashRange) throw new PeerRequestError(404, '404 page not found');
    const range = await this.#integersIn(request, ['from', 'to', 'floor', 'hash', 'index', 'revision', 'summed']);
    if (Object.values(range).some((value) => value < 0)) throw new PeerRequestError(400, 'error unmarshalling request');
    sendHash(response, await this.#requests.hashRange(range));
  }

  /** Reads a request for a hash. A missing field is 0. */
  async #integersIn<Name extends string>(request: IncomingMessage, names: Name[]): Promise<Record<Name, number>> {
    const cluster = request.headers['x-etcd-cluster-id'];
    if (cluster && cluster !== hexId(this.#clusterId)) throw new PeerRequestError(412, 'cluster ID mismatch');
    const body = new TextDecoder().decode(await readBody(request, hashRequestBytesMax));
    return decoded(() => {
      const document = JSON.parse(body);
      const fields = names.map((name) => [name, document[name] === undefined ? 0 : document[name]]);
      if (!fields.every(([, value]) => Number.isSafeInteger(value))) throw new TypeError('not an integer');
      return Object.fromEntries(fields);
    });
  }

  async renewLease(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await leaseBody(request);
    const reply = await this.#requests.renewLease(decoded(() => LeaseKeepAliveRequest.decode(body)));
    sendLease(response, reply && LeaseKeepAliveResponse.encode(reply));
  }

  async renewLeases(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await leaseBody(request);
    const outcomes = await this.#requests.renewLeases(decoded(() => decodeIntegers(body)));
    response.writeHead(200).end(encodeOutcomes(outcomes));
  }

  async leaseTimes(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await leaseBody(request);
    const ids = decoded(() => decodeIntegers(body));
    const times = encodeTimes(await this.#requests.leaseTimes(ids, askerIn(request.headers)));
    response.writeHead(200, { 'Content-Length': times.length }).end(times);
  }

  async leaseTimeToLive(request: IncomingMessage, response: ServerResponse, turns: Turns): Promise<void> {
    const body = await leaseBody(request);
    const question = decoded(() => LeaseInternalRequest.decode(body));
    const reply = await this.#requests.leaseTimeToLive(question, askerIn(request.headers));
    const encoded = reply && (await turns.pace().run(encodeLeaseResponse(reply)));
    sendLease(response, encoded?.body, encoded?.headers);
  }

  async downgradeEnabled(response: ServerResponse): Promise<void> {
    const enabled = await this.#requests.downgradeEnabled();
    response.setHeader('Content-Type', 'text/plain');
    response.writeHead(200).end(String(enabled));
  }
}

function sendHash(response: ServerResponse, reply: HashKVResponse & HashProvenance): void {
  response.setHeader('Content-Type', 'application/json');
  response.writeHead(200).end(hashDocument(reply));
}

function decoded<T>(decode: () => T): T {
  try {
    return decode();
  } catch (cause) {
    throw new PeerRequestError(400, 'error unmarshalling request', { cause });
  }
}

async function leaseBody(request: IncomingMessage): Promise<Uint8Array> {
  try {
    return await readBody(request, leaseRequestBytesMax);
  } catch (cause) {
    throw new PeerRequestError(413, 'error reading body', { cause });
  }
}

/**
 * Sends a response about a lease; `body` is undefined if there is none. That is not logged, because clients may ask for
 * unknown leases as often as they like.
 */
function sendLease(response: ServerResponse, body: Uint8Array | undefined, headers = {}): void {
  if (body === undefined) {
    response.setHeader('Content-Type', 'text/plain; charset=utf-8');
    response.writeHead(404).end('lease not found\n');
    return;
  }
  response.setHeader('Content-Type', 'application/protobuf');
  response.writeHead(200, { ...headers, 'Content-Length': body.length }).end(body);
}
