import { isIP } from 'node:net';
import { hostname } from 'node:os';
import { shellWord } from '@quorate/go-text';
import { type HttpHandler, type HttpRequest, type HttpResponse, plainText } from './http-message.ts';

/** Controls who may use the HTTP side of a listener. */
export interface AccessControlOptions {
  /** Origins whose pages may call this server (`--cors`); `*` allows all. Default: only pages served by this server. */
  readonly corsOrigins?: readonly string[] | undefined;
  /**
   * Host names accepted in requests without TLS (`--host-whitelist`); `*` allows all. Default: all, but a browser must
   * use an IP address, a name of this machine, one of `ownHosts`, or a page of `corsOrigins`.
   */
  readonly hostWhitelist?: readonly string[] | undefined;
  /** The host names that the server advertises. */
  readonly ownHosts?: readonly string[] | undefined;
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
 */
export function accessCheck(options: AccessControlOptions): AccessCheck {
  const origins = new Set(options.corsOrigins);
  const hosts = options.hostWhitelist && new Set(options.hostWhitelist);
  const anyHost = hosts?.size === 0 || hosts?.has('*');
  const known = [
    ...(options.ownHosts ?? []),
    ...[...origins].map((origin) => URL.parse(origin)?.hostname ?? []),
  ].flat();
  return (request) => {
    const host = request.header('host') ?? '';
    if (hosts && !anyHost && !request.secure && !hosts.has(hostName(host))) return unknownHost(host);
    const origin = request.header('origin');
    if (isForEverybody(request) || origins.has('*') || (origin !== undefined && origins.has(origin))) return undefined;
    if (origin !== undefined && !isOwnPage(request, origin)) return foreignOrigin(origin);
    if (hosts || !isFromPlainPage(request)) return undefined;
    // A proxy may have changed the host, and a page may have made up the other header.
    const rebound = [host, request.header('x-forwarded-host') ?? host].find((each) => !isKnownHost(each, known));
    return rebound === undefined ? undefined : unknownHost(rebound, true);
  };
}

/** Wraps a handler with the access checks and adds CORS headers to its responses. */
export function withAccessControl(handler: HttpHandler, options: AccessControlOptions): HttpHandler {
  const check = accessCheck(options);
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
 * Whether a browser has sent the request without TLS, also to a proxy in between. Only a GET, which reads no keys, can
 * lack the origin. With TLS, it has `Sec-Fetch-Site`, unless it opens a WebSocket. An origin with `https` alone does
 * not show TLS, because such a page may send a form without it.
 */
function isFromPlainPage(request: HttpRequest): boolean {
  if (request.secure) return false;
  const origin = request.header('origin');
  const hasSite = request.header('sec-fetch-site') !== undefined;
  if (origin !== undefined) return !origin.startsWith('https:') || !(hasSite || request.header('upgrade'));
  return !hasSite && request.method === 'GET' && request.header('user-agent')?.startsWith('Mozilla/') === true;
}

/**
 * Whether nobody else can have pointed the name in a `Host` header at this machine. Otherwise a browser may take our
 * server for that of a stranger's page, which is called DNS rebinding.
 */
export function isKnownHost(header: string, ownHosts: readonly string[]): boolean {
  const name = hostName(header).toLowerCase();
  if (isIP(name) !== 0 || /(^|\.)localhost$/.test(name)) return true;
  return [hostname(), ...ownHosts].some((own) => own.toLowerCase() === name);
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
function unknownHost(header: string, isPage = false): HttpResponse {
  const host = hostName(header);
  const page = `this page allowed:\n  --cors ${shellWord(`http://${header}`)}\nor with a list of every host that clients and health checks use, such as`;
  const name = JSON.stringify(host);
  return plainText(
    421,
    `The host ${name} of this request is not one that the server accepts without TLS, which guards against\n` +
      `"DNS rebinding" (CVE-2018-5702). Use TLS, or start the server with ${isPage ? page : 'this host allowed'}:\n` +
      `  etcd --host-whitelist ${shellWord(host)}\n`,
  );
}
