import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { connect as connectTls, createServer as createTlsServer, type SecureVersion, type TLSSocket } from 'node:tls';
import { createCertificate } from '@quorate/go-net';
import { systemClock } from '@quorate/http2';
import { Sharing } from '@quorate/scheduler';
import { afterEach, expect, it, vi } from 'vitest';
import { peerOf } from './socket-peer.ts';
import { TlsEntrance } from './tls-entrance.ts';

const hour = 3_600_000;
const { certificate, key } = createCertificate({
  commonName: 'test',
  hosts: ['127.0.0.1'],
  notBefore: new Date(Date.now() - hour),
  notAfter: new Date(Date.now() + hour),
});
const listener = createServer();
afterEach(() => listener.close());

/** A client whose certificate is being checked. `finish` ends the check. */
async function checkedClient(maxVersion: SecureVersion = 'TLSv1.3') {
  const served: TLSSocket[] = [];
  const rejected: string[] = [];
  const check = Promise.withResolvers<string | X509Certificate | undefined>();
  const checked = Promise.withResolvers<TLSSocket>();
  const entrance = new TlsEntrance({
    server: createTlsServer({ cert: certificate, key }),
    turns: new Sharing({ clock: systemClock }).turns,
    verify: (socket) => {
      checked.resolve(socket);
      return check.promise;
    },
    serve: (socket) => served.push(socket),
    onRejected: (_address, { message }) => rejected.push(message),
  });
  listener.on('connection', (socket) => entrance.enter(socket)).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const raw = connect((listener.address() as AddressInfo).port, '127.0.0.1');
  const client = connectTls({ socket: raw, rejectUnauthorized: false, maxVersion }).on('error', () => {});
  return { raw, client, socket: await checked.promise, finish: check.resolve, served, rejected };
}

it('a client that resets its connection while its certificate is checked ends only the connection', async () => {
  const { raw, socket } = await checkedClient();
  const closed = once(socket, 'close');
  raw.resetAndDestroy();
  await closed;
  expect(socket.destroyed).toBe(true);
});

it('a client is served once it has been checked, or rejected with the reason', async () => {
  const { socket, finish, served, rejected } = await checkedClient();
  expect(served).toEqual([]);
  finish('the certificate was revoked');
  await once(socket, 'close');
  expect([served, rejected]).toEqual([[], ['the certificate was revoked']]);
});

it('a client is who its verification says, whatever its socket says', async () => {
  const { raw, socket, finish, served } = await checkedClient();
  finish(new X509Certificate(certificate));
  await vi.waitUntil(() => served.length > 0);
  expect([socket.getPeerX509Certificate(), peerOf(socket).commonName]).toEqual([undefined, 'test']);
  raw.destroy();
});

it('a client that renegotiates is disconnected, also by a server that would allow it', async () => {
  const { client, socket, finish } = await checkedClient('TLSv1.2');
  await once(client, 'secureConnect');
  finish(undefined);
  const closed = new Promise((resolve) => socket.resume().once('close', resolve));
  client.renegotiate({ rejectUnauthorized: false }, () => {});
  await closed;
  expect(socket.destroyed).toBe(true);
});
