import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { expect, it } from 'vitest';
import { authoritiesIn } from '../authorities/authorities-in.ts';
import { CertificateError } from '../chain/certificate-error.ts';
import { verifyChain } from '../chain/verify-chain.ts';
import { type Chain, chains } from '../testdata/chains.ts';
import { connectTls, type TlsConnectOptions } from './connect-tls.ts';
import { DeferringTlsServer } from './deferring-tls-server.ts';
import { presentedCertificates } from './presented-certificates.ts';
import { refuseClient } from './refuse-client.ts';
import { tlsErrorText } from './tls-error-text.ts';

const pemOf = (made: Chain['trusted']) => made.map(({ pem }) => pem).join('');

/**
 * What each side of a connection makes of the other, if both present the same chain and trust the same authorities. The
 * options are those of the client.
 */
async function shakeHands(chain: Chain, options: TlsConnectOptions = {}): Promise<{ client: string; server: string }> {
  const [leaf] = chain.presented;
  if (leaf === undefined) throw new Error('there is no certificate');
  const pair = { cert: pemOf(chain.presented), key: leaf.privateKey.export({ type: 'pkcs8', format: 'pem' }) };
  const ciphers = 'DEFAULT:@SECLEVEL=0';
  const authorities = authoritiesIn(pemOf(chain.trusted));
  let server = 'silent';
  const listener = new DeferringTlsServer({ ...pair, ciphers }).on('secureConnection', (socket: TLSSocket) => {
    socket.on('error', () => {});
    try {
      verifyChain(presentedCertificates(socket), authorities, 'client');
      socket.once('data', (data) => {
        server = String(data);
        socket.end();
      });
    } catch (error) {
      server = String(error);
      void refuseClient(socket, error instanceof CertificateError ? error.code : undefined);
    }
  });
  listener.listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const { port } = listener.address() as AddressInfo;
  const socket = connectTls({ host: '127.0.0.1', port, ...pair, ciphers, authorities, ...options });
  let client = 'refused';
  socket.once('secureConnect', () => {
    client = 'accepted';
  });
  socket.on('error', (error) => {
    if (client === 'accepted') client = tlsErrorText(error) ?? error.message;
  });
  socket.write('hello');
  await new Promise((resolve) => socket.once('close', resolve).resume());
  await new Promise((resolve) => listener.close(resolve));
  return { client, server };
}

const all = chains();
const usable = all.filter(({ asClient, asServer }) => asClient === 'accepted' && asServer === 'accepted');

it.each(usable)('both sides accept $title, with TLS 1.2 and 1.3', async (chain) => {
  for (const version of ['TLSv1.2', 'TLSv1.3'] as const) {
    const versions = { minVersion: version, maxVersion: version };
    expect(await shakeHands(chain, versions)).toEqual({ client: 'accepted', server: 'hello' });
  }
});

it('a server that is refused gets no data, and the client never hears that it is connected', async () => {
  const stranger = all.find(({ title }) => title === 'a self-signed stranger');
  if (stranger === undefined) throw new Error('there is no such chain');
  for (const maxVersion of ['TLSv1.2', 'TLSv1.3'] as const) {
    const { client, server } = await shakeHands(stranger, { maxVersion });
    expect(client).toBe('refused');
    expect(server).not.toContain('hello');
  }
});

it.each(['TLS_AES_128_GCM_SHA256', 'TLS_AES_256_GCM_SHA384', 'TLS_CHACHA20_POLY1305_SHA256'])(
  'a refused client hears why, with %s',
  async (ciphers) => {
    const alerts = [
      ['a self-signed stranger', 'remote error: tls: unknown certificate authority'],
      ['an expired leaf', 'remote error: tls: expired certificate'],
      ['a leaf for servers only', 'remote error: tls: bad certificate'],
    ];
    for (const [title, said] of alerts) {
      const chain = all.find((each) => each.title === title);
      if (chain === undefined) throw new Error(`there is no chain "${title}"`);
      expect(await shakeHands(chain, { ciphers, rejectUnauthorized: false })).toMatchObject({ client: said });
    }
  },
);

it('the name must match', async () => {
  const [chain] = usable;
  if (chain === undefined) throw new Error('there is no chain');
  expect(await shakeHands(chain, { servername: 'elsewhere' })).toMatchObject({ client: 'refused' });
});
