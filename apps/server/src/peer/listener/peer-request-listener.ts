import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { type Clock, type Logger, RepeatedWarning } from '@quorate/ports';
import type { Turns } from '@quorate/scheduler';
import type { HttpPeerTransport } from '../http-peer-transport.ts';
import { originHeaders, senderOf } from '../identity/peer-identity.ts';
import { sendDatabase } from './database-route.ts';
import { MemberRoutes } from './member-routes.ts';
import { PeerRequestError, type PeerRequests } from './peer-requests.ts';
import { clusterHeader, RaftRoutes, type RaftRoutesOptions } from './raft-routes.ts';

export interface PeerListenerOptions extends RaftRoutesOptions {
  readonly transport: HttpPeerTransport;
  readonly requests: PeerRequests;
  readonly turns: Turns;
  readonly logger: Logger;
}

/** Time that a peer has to read a refusal while it is still sending its request, in milliseconds. */
const refusalMsMax = 500;

/** Maximum number of characters in the log of a text from the sender. Strangers could otherwise fill the log. */
const textLengthMax = 100;

type Route = (request: IncomingMessage, response: ServerResponse) => void | Promise<void>;

interface RouteEntry {
  readonly method: 'GET' | 'POST';
  readonly route: Route;
  /** Whether a member needs it before the others know that member. */
  readonly isOpen?: true;
}

/**
 * Answers the requests of other members, in etcd's own protocol over HTTP/1.1. Pass it to a `node:http` or `node:https`
 * server on the peer URLs.
 */
export function peerRequestListener(options: PeerListenerOptions): RequestListener {
  const raft = new RaftRoutes(options.transport, options);
  const member = new MemberRoutes(options.requests, options.transport.identity.clusterId);
  const refusals = new RefusalLog(options);
  return (request, response) => {
    const [name, value] = clusterHeader(options.transport);
    response.setHeader(name, value).setHeaders(new Map(Object.entries(originHeaders(options.transport.identity))));
    void respond(findRoute(raft, member, options, request), request, response, options, refusals);
  };
}

function findRoute(
  raft: RaftRoutes,
  member: MemberRoutes,
  options: PeerListenerOptions,
  request: IncomingMessage,
): RouteEntry | undefined {
  // No URL parser, because it would throw on malformed URLs from unknown senders.
  const [pathname = ''] = (request.url ?? '').split('?');
  const [, , , third = '', fourth = ''] = pathname.split('/');
  switch (
    pathname
      .replace(/^\/raft\/stream\/.*/, '/raft/stream')
      .replace(/^(\/members\/(?:promote|database|backup-target))\/.*/, '$1')
  ) {
    case '/raft':
      return { method: 'POST', route: (req, res) => raft.message(req, res) };
    case '/raft/stream':
      return { method: 'GET', route: (req, res) => raft.stream(req, res, third, fourth) };
    case '/raft/snapshot':
      return { method: 'POST', route: (req, res) => raft.snapshot(req, res) };
    case '/raft/probing':
      return { method: 'GET', route: (_req, res) => raft.probing(res) };
    case '/members':
      return { method: 'GET', route: (_req, res) => member.members(res), isOpen: true };
    case '/members/promote':
      return { method: 'POST', route: (req, res) => member.promote(req, res, third) };
    case '/members/replace':
      return { method: 'POST', route: (req, res) => member.replace(req, res) };
    case '/members/database':
      return { method: 'GET', route: (req, res) => sendDatabase(options, req, res, third) };
    case '/members/gateway':
      return { method: 'GET', route: (_req, res) => member.document('gateway', res) };
    case '/members/backup-target':
      return { method: 'GET', route: (_req, res) => member.backupTarget(res, third) };
    case '/members/milestones':
      return { method: 'GET', route: (_req, res) => member.document('stamps', res) };
    case '/members/hashkv':
      return { method: 'GET', route: (req, res) => member.hashKv(req, res) };
    case '/members/hashrange':
      return { method: 'GET', route: (req, res) => member.hashRange(req, res) };
    case '/leases':
      return { method: 'POST', route: (req, res) => member.renewLease(req, res) };
    case '/leases/batch':
      return { method: 'POST', route: (req, res) => member.renewLeases(req, res) };
    case '/leases/times':
      return { method: 'POST', route: (req, res) => member.leaseTimes(req, res) };
    case '/leases/internal':
      return { method: 'POST', route: (req, res) => member.leaseTimeToLive(req, res, options.turns) };
    case '/downgrade/enabled':
      return { method: 'GET', route: (_req, res) => member.downgradeEnabled(res) };
    case '/version':
      return { method: 'GET', route: (_req, res) => member.version(res), isOpen: true };
    default:
      return undefined;
  }
}

async function respond(
  entry: RouteEntry | undefined,
  request: IncomingMessage,
  response: ServerResponse,
  options: PeerListenerOptions,
  refusals: RefusalLog,
): Promise<void> {
  // The address is read early, because a lost connection no longer has one.
  const { remoteAddress } = request.socket;
  // Whichever code reads or writes notices that the peer has disconnected.
  request.on('error', () => {});
  response.on('error', () => {});
  if (!entry) {
    sendError(response, new PeerRequestError(404, '404 page not found'));
    return;
  }
  if (entry.method !== request.method) {
    response.setHeader('Allow', entry.method);
    sendError(response, new PeerRequestError(405, 'Method Not Allowed'));
    return;
  }
  try {
    if (!entry.isOpen) admit(request, options);
    options.transport.requireSameOrigin(request);
    await entry.route(request, response);
  } catch (error) {
    const refusal = refusalOf(error);
    if (!refusal.isRoutine) refusals.add(refusal, request, remoteAddress);
    if (!request.complete) hangUpSoon(request, response, options.transport.clock);
    sendError(response, refusal);
  }
}

/** A removed member can no longer prove itself, but must learn of its removal. */
function admit(request: IncomingMessage, { requests, transport }: PeerListenerOptions): void {
  try {
    requests.admit?.(request);
  } catch (cause) {
    if (!transport.handler?.isRemoved(senderOf(request.headers) ?? 0n)) throw cause;
    throw new PeerRequestError(410, 'removed member', { cause });
  }
}

/** Logs refused requests, those with the same status as repetitions. */
class RefusalLog {
  readonly #options: PeerListenerOptions;
  readonly #byStatus = new Map<number, RepeatedWarning>();

  constructor(options: PeerListenerOptions) {
    this.#options = options;
  }

  add({ peerStatus: status, message }: PeerRequestError, { url, headers }: IncomingMessage, address?: string): void {
    const known = this.#byStatus.get(status) ?? this.#newWarning();
    this.#byStatus.set(status, known);
    known.add({
      path: url?.slice(0, textLengthMax),
      'remote-addr': address,
      'remote-peer-id': String(headers['x-server-from'] ?? '').slice(0, textLengthMax),
      status,
      error: message,
    });
  }

  #newWarning(): RepeatedWarning {
    const { logger, transport } = this.#options;
    return new RepeatedWarning(
      (count, last) => logger.warn('rejected a request of a peer', { ...last, count }),
      () => transport.clock.monotonicMs(),
    );
  }
}

function refusalOf(error: unknown): PeerRequestError {
  if (error instanceof PeerRequestError) return error;
  const status = (error as { peerStatus?: number }).peerStatus ?? 500;
  return new PeerRequestError(status, error instanceof Error ? error.message : String(error), { cause: error });
}

/** Gives a peer that is still sending time to read the refusal, then closes the connection. */
function hangUpSoon(request: IncomingMessage, response: ServerResponse, clock: Clock): void {
  if (!response.headersSent) response.setHeader('Connection', 'close');
  request.resume();
  const timer = clock.setTimer(refusalMsMax, () => request.destroy());
  request.once('close', () => timer.cancel());
}

function sendError(response: ServerResponse, { peerStatus, message, asJson }: PeerRequestError): void {
  if (response.headersSent) {
    response.destroy();
    return;
  }
  response.setHeader('Content-Type', asJson ? 'application/json' : 'text/plain; charset=utf-8');
  response.writeHead(peerStatus).end(asJson ? JSON.stringify({ message }) : `${message}\n`);
}
