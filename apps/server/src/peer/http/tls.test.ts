import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TLSSocket } from 'node:tls';
import { NodeClock } from '@quorate/node-ports';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type ClientTls, PeerHttp } from './peer-request.ts';
import { ask } from './peer-response.ts';

/** Certificates for 127.0.0.1: `one` and `two` are signed by `ca`, `stranger` is self-signed. */
const pem = (name: string) => readFileSync(new URL(`../testdata/tls/${name}.pem`, import.meta.url), 'utf8');
const pair = (name: string) => ({ cert: pem(name), key: pem(`${name}-key`) });
const limits = { bytesMax: 1000, timeoutMs: 5000 };

describe('requests over TLS', () => {
  let server: Server;
  let url: string;
  /** The clients that opened a connection, in order. */
  let clients: string[] = [];

  beforeEach(async () => {
    clients = [];
    server = createServer({ ...pair('one'), ca: pem('ca'), requestCert: true }, (_request, response) =>
      response.end('ok'),
    );
    server.on('secureConnection', (socket: TLSSocket) => clients.push(String(socket.getPeerCertificate().subject?.CN)));
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });

  afterEach(async () => {
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  });

  const open = (tls: ClientTls) => new PeerHttp({ clock: new NodeClock(), tls });
  const get = (http: PeerHttp) => ask(http, { baseUrl: url, path: '/', method: 'GET', headers: {} }, limits);

  it('reuse a connection', async () => {
    const http = open(() => ({ ...pair('one'), ca: pem('ca') }));
    for (let at = 0; at < 5; at++) expect((await get(http)).status).toBe(200);
    expect(clients).toEqual(['one']);
    http.close();
  });

  it('name the likely cause if the server hangs up during the handshake', async () => {
    server.removeAllListeners('connection').on('connection', (socket) => socket.resume().end());
    const http = open(() => ({ ...pair('one'), ca: pem('ca') }));
    await expect(get(http)).rejects.toThrow('It probably refuses our certificate');
    http.close();
  });

  it('reach a server at a unix socket, whose name its certificate must hold', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-peer-'));
    const previous = process.cwd();
    process.chdir(folder);
    const http = open(() => ({ ...pair('two'), ca: pem('ca') }));
    const local = createServer(pair('one'), (_request, response) => response.end('ok'));
    const getAt = (baseUrl: string) => ask(http, { baseUrl, path: '/', method: 'GET', headers: {} }, limits);
    try {
      await new Promise<void>((resolve) => local.listen('127.0.0.1:2380', resolve));
      expect((await getAt('unixs://127.0.0.1:2380')).status).toBe(200);
      await expect(getAt(`unixs://${folder}/127.0.0.1:2380`)).rejects.toThrow('localhost');
    } finally {
      http.close();
      await new Promise((resolve) => local.close(resolve));
      process.chdir(previous);
      rmSync(folder, { recursive: true });
    }
  });

  it('use renewed certificates for new connections', async () => {
    let name = 'one';
    const http = open(() => ({ ...pair(name), ca: pem('ca') }));
    await get(http);
    name = 'two';
    server.closeIdleConnections();
    await expect.poll(async () => (await get(http).catch(() => undefined))?.status).toBe(200);
    expect(clients.at(-1)).toBe('two');
    http.close();
  });

  it('reject a server whose certificate is not signed by the CA, with the reason', async () => {
    const http = open(() => ({ ca: pem('stranger') }));
    await expect(get(http)).rejects.toMatchObject({
      code: 'unreachable',
      message: expect.stringContaining('certificate'),
    });
    http.close();
  });

  it('say nothing of flags of Node when the server signed its certificate itself', async () => {
    server.setSecureContext(pair('stranger'));
    const http = open(() => ({ ca: pem('ca') }));
    await expect(get(http)).rejects.toThrow(/: self-signed certificate$/);
    http.close();
  });

  it('fail if the server rejects the certificate', async () => {
    const http = open(() => ({ ...pair('stranger'), ca: pem('ca') }));
    await expect(get(http)).rejects.toMatchObject({ code: 'unreachable' });
    http.close();
  });
});
