import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createSecureServer } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Channel, connectivityState } from '@grpc/grpc-js';
import { createCertificate, type Issuer } from '@quorate/go-net';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import type { TlsOptions } from './client-options.ts';
import { parseEndpoint } from './endpoint-address.ts';
import { nameOfAddress, TlsSource } from './tls-source.ts';

const dates = { notBefore: new Date(Date.now() - 3_600_000), notAfter: new Date(Date.now() + 3_600_000) };

function makeAuthority(commonName: string, issuer?: Issuer) {
  const made = createCertificate({ commonName, hosts: [], isAuthority: true, ...dates, ...(issuer && { issuer }) });
  return { ...made, issuer: { commonName, key: made.privateKey } };
}

const root = makeAuthority('root');
const middle = makeAuthority('middle', root.issuer);
const leaf = createCertificate({ hosts: ['127.0.0.1'], ...dates, issuer: middle.issuer });
const server = createSecureServer({ cert: leaf.certificate, key: leaf.key });

beforeAll(async () => {
  server.on('sessionError', () => {}).listen(0, '127.0.0.1');
  await once(server, 'listening');
});
afterAll(() => void server.close());

/** The first state of a connection that is neither idle nor connecting. */
async function outcome(options: TlsOptions, host = '127.0.0.1'): Promise<string | undefined> {
  const { port } = server.address() as AddressInfo;
  const tls = new TlsSource(options, () => {});
  const address = parseEndpoint(`https://${host}:${port}`, true);
  const name = host === '127.0.0.1' ? { 'grpc.ssl_target_name_override': nameOfAddress } : {};
  const channel = new Channel(address.target, tls.credentials(address), {
    ...name,
    'grpc.use_local_subchannel_pool': 1,
  });
  const settled = [connectivityState.READY, connectivityState.TRANSIENT_FAILURE];
  let state = channel.getConnectivityState(true);
  while (!settled.includes(state)) {
    const before = state;
    await new Promise<void>((resolve) =>
      channel.watchConnectivityState(before, Number.POSITIVE_INFINITY, () => resolve()),
    );
    state = channel.getConnectivityState(false);
  }
  channel.close();
  tls.close();
  return connectivityState[state];
}

it('a server is accepted if the CA is an intermediate one, as in Go', async () => {
  expect(await outcome({ ca: middle.certificate })).toBe('READY');
});

it('a server is refused if nobody who is trusted vouches for it, or if it is another one', async () => {
  expect(await outcome({ ca: root.certificate })).toBe('TRANSIENT_FAILURE');
  expect(await outcome({ ca: makeAuthority('middle').certificate })).toBe('TRANSIENT_FAILURE');
  expect(await outcome({})).toBe('TRANSIENT_FAILURE');
  expect(await outcome({ ca: middle.certificate }, 'localhost')).toBe('TRANSIENT_FAILURE');
  expect(await outcome({ ca: middle.certificate, serverName: 'elsewhere' })).toBe('TRANSIENT_FAILURE');
});

it('any server is accepted if verification is off', async () => {
  expect(await outcome({ insecureSkipVerify: true })).toBe('READY');
});

it('a new CA file does not wait for a certificate that lacks its key, nor a new pair for a missing CA file', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-tls-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = { caFile: join(folder, 'ca'), certFile: join(folder, 'cert'), keyFile: join(folder, 'key') };
  writeFileSync(files.caFile, root.certificate);
  writeFileSync(files.certFile, leaf.certificate.replaceAll('\n', ' \n\n'));
  writeFileSync(files.keyFile, leaf.key.replaceAll('\n', ' \n\n'));
  const onChange = vi.fn();
  const tls = new TlsSource(files, onChange);
  tls.close();
  writeFileSync(files.certFile, middle.certificate);
  await tls.reload();
  expect(onChange).toHaveBeenCalledTimes(0);
  writeFileSync(files.caFile, middle.certificate);
  await tls.reload();
  expect(onChange).toHaveBeenCalledTimes(1);
  rmSync(files.caFile);
  writeFileSync(files.keyFile, middle.key);
  await tls.reload();
  expect(onChange).toHaveBeenCalledTimes(2);
});
