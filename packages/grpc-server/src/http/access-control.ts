import { isIP } from 'node:net';
import { hostname } from 'node:os';
import { shellWord } from '@quorate/ports/internal';
import { type HttpHandler, type HttpRequest, type HttpResponse, plainText } from './http-message.ts';

/** Controls who may use the HTTP side of a listener. */
export interface AccessControlOptions {
  /** Origins whose pages may call this server (`--cors`); `*` allows all. Default: only pages served by this server. */
  readonly corsOrigins?: readonly string[] | undefined;
  /**
   * Host names accepted in requests without TLS (`--host-whitelist`); `*` allows all. Default: all, except in requests
   * that look like DNS rebinding.
   */
  readonly hostWhitelist?: readonly string[] | undefined;
}

/** The host of a `Host` header without its port and the brackets of an IPv6 address. */
export function hostName(header: string): string {
  const bracketed = /^\[([^\]]*)\](?::\d*)?$/.exec(header);
  if (bracketed !== null) return bracketed[1] as string;
  return /^([^:]*):\d*$/.exec(header)?.[1] ?? header;
}

/** Returns the response that refuses a request, or `undefined` if the request is allowed. */
export type AccessCheck = (request: HttpRequest) => HttpResponse | undefined;

/**
 * The checks of etcd's HTTP listeners, plus one for the origin. etcd executes requests from pages of any site, so every
 * page that a developer visits can read the data of an etcd on their machine. Only browsers send an origin, so other
 * clients are not affected.
 *
 * @param ownPort the TCP port that receives the requests; `undefined` for a unix socket
 */
export function accessCheck(options: AccessControlOptions, ownPort: () => number | undefined): AccessCheck {
  const origins = new Set(options.corsOrigins);
  const hosts = options.hostWhitelist && new Set(options.hostWhitelist);
  const anyHost = hosts?.size === 0 || hosts?.has('*');
  return (request) => {
    if (!anyHost && !request.secure) {
      const host = hostName(request.header('host') ?? '');
      if (hosts === undefined ? isRebound(request, ownPort()) : !hosts.has(host)) return unknownHost(host);
    }
    const origin = request.header('origin');
    if (isForEverybody(request)) return undefined;
    if (origin === undefined || origins.has('*') || origins.has(origin) || isOwnPage(request, origin)) return undefined;
    return foreignOrigin(origin);
  };
}

/** Wraps a handler with the access checks and adds CORS headers to its responses. */
export function withAccessControl(
  handler: HttpHandler,
  options: AccessControlOptions,
  ownPort: () => number | undefined,
): HttpHandler {
  const check = accessCheck(options, ownPort);
  const origins = new Set(options.corsOrigins ?? ['*']);
  return async (request) => {
    const refusal = check(request);
    if (refusal !== undefined) return refusal;
    const origin = request.header('origin');
    const allowed = origins.has('*') ? '*' : origin !== undefined && origins.has(origin) ? origin : undefined;
    const response: HttpResponse = request.method === 'OPTIONS' ? { status: 200 } : await handler(request);
    if (allowed === undefined) return response;
    return { ...response, headers: { ...response.headers, ...corsHeaders(allowed) } };
  };
}

/** Dashboards of other sites read these, which say nothing about the data. */
const pathsForEverybody = new Set(['/health', '/livez', '/readyz', '/version']);

function isForEverybody({ method, path }: HttpRequest): boolean {
  return (method === 'GET' || method === 'HEAD') && pathsForEverybody.has(path);
}

/** Pages cannot set these headers themselves. `x-forwarded-host` covers a proxy that changes the host. */
function isOwnPage(request: HttpRequest, origin: string): boolean {
  if (request.header('sec-fetch-site') === 'same-origin') return true;
  const host = origin.replace(/^[a-z]+:\/\//, '');
  return host === request.header('host') || host === request.header('x-forwarded-host');
}

/**
 * Detects DNS rebinding: a page whose host name was pointed at this machine, so that the browser takes our server for
 * the page's own. Names that only this machine can have are safe, and so are requests through a proxy, which uses a
 * different port. Plain GET requests read no keys, and browsers usually send them without an origin. Refusing some of
 * them would only leave the console blank.
 */
function isRebound(request: HttpRequest, ownPort: number | undefined): boolean {
  if (request.header('origin') === undefined || !isLoopback(hostName(request.peer.address))) return false;
  if (request.method === 'GET' && request.header('upgrade') === undefined) return false;
  const host = (request.header('host') ?? '').toLowerCase();
  const name = hostName(host);
  const port = name === host ? 80 : Number(/:(\d+)$/.exec(host)?.[1] ?? 80);
  if (port !== ownPort || isIP(name) !== 0) return false;
  return !/(^|\.)localhost$/.test(name) && name !== hostname().toLowerCase();
}

function isLoopback(address: string): boolean {
  return address === '::1' || /^(::ffff:)?127\./.test(address);
}

function foreignOrigin(origin: string): HttpResponse {
  const name = JSON.stringify(origin);
  return plainText(
    403,
    `Pages from ${name} may not use this server. To allow them, start it with\n  --cors ${shellWord(origin)}\nor with --cors '*' for every page of the web.\n`,
  );
}

function corsHeaders(origin: string): Record<string, string> {
  return {
    'access-control-allow-methods': 'POST, GET, OPTIONS, PUT, DELETE',
    'access-control-allow-origin': origin,
    'access-control-allow-headers': 'accept, content-type, authorization',
  };
}

/**
 * With DNS rebinding, a web page can reach a server on the visitor's own machine. A list of allowed hosts prevents it.
 */
function unknownHost(host: string): HttpResponse {
  const name = JSON.stringify(host);
  return plainText(
    421,
    `The host ${name} of this request is not one that the server accepts without TLS, which guards against\n` +
      `"DNS rebinding" (CVE-2018-5702). Use TLS, or start the server with this host allowed:\n` +
      `  etcd --host-whitelist ${shellWord(host)}\n`,
  );
}
