import type { HttpHandler, HttpRequest, HttpResponse } from '@quorate/grpc-server';
import { type PageFile, pageFiles } from './page-files.ts';

/** Whether the page offers changes. With `auto`, it does so only in browsers on the server's own machine. */
export const consoleAccesses = ['auto', 'read-write', 'read-only'] as const;
export type ConsoleAccess = (typeof consoleAccesses)[number];

export interface ConsoleOptions {
  readonly access: ConsoleAccess;
  /** Whether a member serves the page, or a command in front of a cluster. Default `member`. */
  readonly servedBy?: 'member' | 'command';
}

const path = '/console/';

/**
 * The page may only run its own scripts and styles and connect to its own server, whatever a key or a value contains.
 */
const securityHeaders = {
  'content-security-policy': [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "img-src 'self'",
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
    "trusted-types 'none'",
  ].join('; '),
  'x-content-type-options': 'nosniff',
  'x-frame-options': 'DENY',
  'referrer-policy': 'no-referrer',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
};

/** Serves the built page below `/console/`. The page gets its data from the JSON gateway of the same origin. */
export function consoleHandler({ access, servedBy = 'member' }: ConsoleOptions): HttpHandler {
  return async (request) => {
    if (request.path === '/console') return { status: 308, headers: { location: 'console/' } };
    if (request.method !== 'GET' && request.method !== 'HEAD') {
      return text(405, 'Method Not Allowed\n', { allow: 'GET, HEAD' });
    }
    let files: ReadonlyMap<string, PageFile>;
    try {
      files = await pageFiles();
    } catch {
      return text(503, 'The console has not been built; run `npm run build`.\n');
    }
    const name = request.path.slice(path.length) || 'index.html';
    const file = files.get(name);
    if (file === undefined) return text(404, '404 page not found\n');
    return name === 'index.html' ? index(file, mayEdit(access, request), servedBy) : asset(file, request);
  };
}

function index(file: PageFile, editable: boolean, servedBy: string): HttpResponse {
  const html = Buffer.from(file.bytes).toString('utf8');
  return {
    status: 200,
    headers: { ...securityHeaders, 'content-type': file.mediaType, 'cache-control': 'no-store' },
    body: html
      .replace('data-access="read-only"', `data-access="${editable ? 'read-write' : 'read-only'}"`)
      .replace('data-served-by="member"', `data-served-by="${servedBy}"`),
  };
}

/** Serves an asset. It can be cached for ever, because its name contains a hash of its content. */
function asset(file: PageFile, request: HttpRequest): HttpResponse {
  const gzipped = /\bgzip\b/.test(request.header('accept-encoding') ?? '');
  return {
    status: 200,
    headers: {
      ...securityHeaders,
      'content-type': file.mediaType,
      'cache-control': 'public, max-age=31536000, immutable',
      vary: 'accept-encoding',
      ...(gzipped ? { 'content-encoding': 'gzip' } : {}),
    },
    body: gzipped ? file.gzipped : file.bytes,
  };
}

function mayEdit(access: ConsoleAccess, request: HttpRequest): boolean {
  if (access !== 'auto') return access === 'read-write';
  // A proxy on this machine also connects from the loopback address, on behalf of remote browsers.
  const isProxied = ['forwarded', 'x-forwarded-for', 'via'].some((name) => request.header(name) !== undefined);
  return !isProxied && isLoopback(request.peer.address) && isLoopback(request.header('host') ?? '');
}

/** Whether an address or a `Host` header refers to this machine. The port is optional. */
function isLoopback(address: string): boolean {
  const host = /^\[([^\]]+)\]/.exec(address)?.[1] ?? address.replace(/:\d+$/, '');
  return host === 'localhost' || host === '::1' || /^(::ffff:)?127\./.test(host);
}

function text(status: number, body: string, headers: Readonly<Record<string, string>> = {}): HttpResponse {
  return { status, headers: { ...securityHeaders, 'content-type': 'text/plain; charset=utf-8', ...headers }, body };
}
