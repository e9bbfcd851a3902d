import { X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TLSSocket } from 'node:tls';
import {
  connectTls,
  createCertificate,
  der,
  derTime,
  derUnsigned,
  type KeyPair,
  nameOf,
  signatureAlgorithm,
  signElement,
  type TlsConnectOptions,
  tag,
  toPem,
} from '@quorate/go-net';
import { HandshakeFailures } from '@quorate/grpc-server/listening';
import { silentLogger } from '@quorate/ports';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { parseEtcdUrls } from '../config/etcd-url.ts';
import { requireProtection } from '../config/require-protection.ts';
import type { TransportSecurity } from '../config/server-config.ts';
import type { ProxyValues } from '../grpc-proxy/proxy-flags.ts';
import { clientTls } from '../grpc-proxy/proxy-tls.ts';
import { selfSignedFiles } from './self-signed.ts';
import type { ServerTls } from './server-tls.ts';
import { clientListenerTls, dialerTls, peerListenerTls } from './tls-from-config.ts';

const notBefore = new Date(Date.now() - 3_600_000);
const notAfter = new Date(Date.now() + 3_600_000);

/** A certificate authority for the tests. */
class Authority {
  readonly #root = createCertificate({ commonName: 'test root', hosts: [], notBefore, notAfter, isAuthority: true });

  get certificate(): string {
    return this.#root.certificate;
  }

  issue(commonName: string, hosts: readonly string[]): KeyPair {
    const issuer = { commonName: 'test root', key: this.#root.privateKey };
    return createCertificate({ commonName, hosts, notBefore, notAfter, issuer });
  }

  /** Issues a version 2 revocation list (RFC 5280, section 5.1). */
  revoke(...pairs: readonly KeyPair[]): Buffer {
    const entries = pairs.map((pair) => {
      const serial = Buffer.from(new X509Certificate(pair.certificate).serialNumber, 'hex');
      return der(tag.sequence, derUnsigned(serial), derTime(notBefore));
    });
    const signed = der(
      tag.sequence,
      der(tag.integer, Buffer.from([1])),
      signatureAlgorithm(),
      nameOf(undefined, 'test root'),
      derTime(notBefore),
      derTime(notAfter),
      der(tag.sequence, ...entries),
    );
    return signElement(signed, this.#root.privateKey);
  }
}

let folder = '';
let authority: Authority;
const open: { close(): void }[] = [];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-tls-'));
  authority = new Authority();
  failures.length = 0;
});
afterEach(() => {
  for (const each of open.splice(0)) each.close();
  rmSync(folder, { recursive: true });
});

function write(name: string, content: string | Uint8Array): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
}

const nothing: TransportSecurity = {
  certFile: '',
  keyFile: '',
  clientCertFile: '',
  clientKeyFile: '',
  clientCertAuth: false,
  trustedCaFile: '',
  crlFile: '',
  allowedCommonNames: [],
  allowedHostnames: [],
  auto: false,
  skipClientSanVerification: false,
};

function configOf(tls: Partial<TransportSecurity>, more: Partial<Parameters<typeof clientListenerTls>[0]> = {}) {
  return {
    dataDir: folder,
    discovery: undefined,
    clientTls: { ...nothing, ...tls },
    peerTls: { ...nothing, ...tls },
    listenClientUrls: parseEtcdUrls('https://127.0.0.1:1,https://[::1]:1,https://localhost:1'),
    listenPeerUrls: parseEtcdUrls('https://127.0.0.1:2'),
    selfSignedCertValidityYears: 1,
    cipherSuites: [],
    tlsMinVersion: 'TLS1.2',
    tlsMaxVersion: 'TLS1.3',
    ...more,
  } as const;
}

function pairFiles(pair: KeyPair, name = 'server') {
  return { certFile: write(`${name}.pem`, pair.certificate), keyFile: write(`${name}-key.pem`, pair.key) };
}

let port = 23_000 + Math.floor(Math.random() * 400);

/** What a refused client hears, unless the alert names the cause. */
const badCertificate = 'ERR_SSL_SSL/TLS_ALERT_BAD_CERTIFICATE';

/** The reasons for which the servers in this test refused handshakes. */
const failures: string[] = [];

/** A server that greets every client that it accepts. */
async function listen(tls: ServerTls | undefined): Promise<ServerTls> {
  if (tls === undefined) throw new Error('no TLS');
  const server = tls.createServer().on('secureConnection', async (socket: TLSSocket) => {
    socket.on('error', () => {});
    const reason = await tls.verify(socket);
    if (typeof reason !== 'string') socket.end(`hello over ${socket.alpnProtocol}`);
    else failures.push(reason);
  });
  const unfollow = tls.follow(server);
  new HandshakeFailures(server, (_address, { message }) => failures.push(message));
  await new Promise<void>((resolve, reject) => {
    const attempt = (): void => {
      port = port < 23_499 ? port + 1 : 23_000;
      server.listen(port, '127.0.0.1');
    };
    server.on('error', (error) => ('code' in error && error.code === 'EADDRINUSE' ? attempt() : reject(error)));
    server.once('listening', resolve);
    attempt();
  });
  open.push({
    close() {
      unfollow();
      tls.close();
      server.close();
    },
  });
  return tls;
}

/** Returns what a client reads, or the code of its error. */
function dial(options: TlsConnectOptions): Promise<{ said: string; resumed: boolean }> {
  return new Promise((resolve) => {
    const socket = connectTls({ host: '127.0.0.1', port, ...options });
    let said = '';
    let resumed = false;
    socket.on('secureConnect', () => {
      resumed = socket.isSessionReused();
    });
    socket.on('data', (chunk) => {
      said += chunk;
    });
    socket.on('error', (error) => {
      said += 'code' in error ? error.code : error.message;
    });
    socket.on('close', () => resolve({ said, resumed }));
  });
}

describe('a listener with certificates', () => {
  it('supports TLS 1.2 and 1.3, and selects HTTP/2 if offered', async () => {
    await listen(clientListenerTls(configOf(pairFiles(authority.issue('server', ['127.0.0.1']))), silentLogger));
    const ca = authority.certificate;
    for (const version of ['TLSv1.2', 'TLSv1.3'] as const) {
      const { said } = await dial({ ca, minVersion: version, maxVersion: version, ALPNProtocols: ['h2'] });
      expect(said).toBe('hello over h2');
    }
    expect((await dial({ ca, ALPNProtocols: ['http/1.1'] })).said).toBe('hello over http/1.1');
    expect((await dial({})).said).toMatch(/UNABLE_TO|SELF_SIGNED/);
  });

  it('enforces its versions and cipher suites', async () => {
    const files = pairFiles(authority.issue('server', ['127.0.0.1']));
    const cipherSuites = ['TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384'];
    await listen(clientListenerTls(configOf(files, { cipherSuites }), silentLogger));
    const ca = authority.certificate;
    expect((await dial({ ca, maxVersion: 'TLSv1.2', ALPNProtocols: ['h2'] })).said).toBe('hello over h2');
    expect((await dial({ ca, minVersion: 'TLSv1.3', ALPNProtocols: ['h2'] })).said).toBe('hello over h2');
    const other = await dial({ ca, maxVersion: 'TLSv1.2', ciphers: 'ECDHE-ECDSA-AES128-GCM-SHA256' });
    expect(other.said).toMatch(/HANDSHAKE_FAILURE|ECONNRESET/);

    await listen(clientListenerTls(configOf(files, { tlsMinVersion: 'TLS1.3' }), silentLogger));
    expect((await dial({ ca, maxVersion: 'TLSv1.2' })).said).toMatch(/PROTOCOL_VERSION|ECONNRESET/);
  });

  it('serves TLS 1.3 if only its suites are listed', async () => {
    const files = pairFiles(authority.issue('server', ['127.0.0.1']));
    await listen(clientListenerTls(configOf(files, { cipherSuites: ['TLS_AES_128_GCM_SHA256'] }), silentLogger));
    expect((await dial({ ca: authority.certificate, ALPNProtocols: ['h2'] })).said).toBe('hello over h2');
    expect((await dial({ ca: authority.certificate, maxVersion: 'TLSv1.2' })).said).not.toContain('hello');
  });

  it('rejects unusable files by name', () => {
    const one = pairFiles(authority.issue('one', []), 'one');
    const two = pairFiles(authority.issue('two', []), 'two');
    const attempt =
      (tls: Partial<TransportSecurity>, more = {}) =>
      () =>
        clientListenerTls(configOf(tls, more), silentLogger);
    expect(attempt({ ...one, keyFile: two.keyFile })).toThrow(
      `cannot use ${one.certFile}, ${two.keyFile}: tls: private key does not match public key`,
    );
    expect(attempt({ ...one, keyFile: '' })).toThrow('KeyFile and CertFile must both be present');
    expect(attempt({ ...one, certFile: '/nowhere.pem' })).toThrow('open /nowhere.pem: no such file or directory');
    expect(attempt({ ...one, crlFile: write('crl', 'nonsense') })).toThrow('is not a certificate revocation list');
    expect(attempt(one, { cipherSuites: ['foo'] })).toThrow('unexpected TLS cipher suite "foo"');
    expect(attempt({ ...one, allowedCommonNames: ['a'], allowedHostnames: ['b'] })).toThrow('mutually exclusive');
    expect(() => requireProtection(parseEtcdUrls('https://127.0.0.1:1'), configOf({}).peerTls, false, 'peer-')).toThrow(
      'cannot listen on TLS for 127.0.0.1:1: KeyFile and CertFile are not presented; set --peer-cert-file and --peer-key-file, or --peer-auto-tls',
    );
    expect(clientListenerTls(configOf({}), silentLogger)).toBeUndefined();
  });
});

describe('client certificates', () => {
  const greeting = 'hello over h2';

  /** Listens with a certificate of the authority, and trusts the clients that have one too. */
  function strictListener(policy: Partial<TransportSecurity>, listenerTls = clientListenerTls): Promise<ServerTls> {
    const trustedCaFile = write('ca.pem', authority.certificate);
    const files = pairFiles(authority.issue('server', ['127.0.0.1']));
    return listen(listenerTls(configOf({ ...files, trustedCaFile, ...policy }), silentLogger));
  }

  /** Returns what a client with this certificate reads, or the code of its error. */
  async function call(pair?: KeyPair, protocol = 'h2'): Promise<string> {
    const identity = pair && { cert: pair.certificate, key: pair.key };
    return (await dial({ ca: authority.certificate, ALPNProtocols: [protocol], ...identity })).said;
  }

  const callAsPeer = (pair: KeyPair) => call(pair, 'http/1.1');

  it('are required and must be signed by the trusted CA', async () => {
    await strictListener({ clientCertAuth: true });
    expect(await call(authority.issue('client', []))).toBe(greeting);
    // Clients without a certificate see different errors, depending on how far the handshake has got.
    expect(await call()).not.toContain('hello');
    expect(failures).toEqual(["tls: client didn't provide a certificate"]);
    expect(await call(new Authority().issue('client', []))).toBe('ERR_SSL_TLSV1_ALERT_UNKNOWN_CA');
    await expect
      .poll(() => failures.at(-1))
      .toContain('tls: failed to verify certificate: x509: certificate signed by unknown authority');
  });

  it('must carry an allowed host name, in a subject alternative name', async () => {
    await strictListener({
      allowedCommonNames: [],
      allowedHostnames: ['etcd.example.com'],
    });
    expect(await call(authority.issue('client', ['etcd.example.com', '127.0.0.1']))).toBe(greeting);
    expect(await call(authority.issue('etcd.example.com', ['127.0.0.1']))).toBe(badCertificate);
    await expect.poll(() => failures.at(-1)).toContain('none of the allowed host names');
  });

  it('must have an allowed common name', async () => {
    await strictListener({ allowedCommonNames: ['alice', 'bob'] }, peerListenerTls);
    expect(await callAsPeer(authority.issue('bob', []))).toBe('hello over http/1.1');
    expect(await callAsPeer(authority.issue('mallory', []))).toBe(badCertificate);
    await expect
      .poll(() => failures)
      .toEqual(['client certificate authentication failed: CN "mallory" is not allowed']);
  });

  it('are shown each time: no session is resumed, of either version', async () => {
    const tls = await strictListener({});
    const pair = authority.issue('client', []);
    for (const version of ['TLSv1.2', 'TLSv1.3'] as const) {
      const options: TlsConnectOptions = {
        ca: authority.certificate,
        cert: pair.certificate,
        key: pair.key,
        ALPNProtocols: ['h2'],
        maxVersion: version,
      };
      let session: Buffer | undefined;
      const first = connectTls({ host: '127.0.0.1', port, ...options });
      first.on('session', (each) => {
        session = each;
      });
      await new Promise((resolve) => first.resume().on('close', resolve));
      const again = await dial({ ...options, ...(session && { session }) });
      expect(again.said).toBe(greeting);
      expect(again.resumed).toBe(false);
    }
    expect(tls.options().requestCert).toBe(true);
  });

  it('may name any host, because clients come from anywhere', async () => {
    await strictListener({});
    for (const hosts of [['billing'], ['10.0.0.1'], ['10.0.0.1', 'quorate.invalid']]) {
      expect(await call(authority.issue('c', hosts))).toBe(greeting);
    }
  });

  it('may name any host at a gRPC proxy too', async () => {
    const files = pairFiles(authority.issue('proxy', ['127.0.0.1']));
    const flags = {
      'cert-file': files.certFile,
      'key-file': files.keyFile,
      'client-crl-file': '',
      'listen-addr': '127.0.0.1:1',
      'metrics-addr': [],
      'data-dir': folder,
      'trusted-ca-file': write('ca.pem', authority.certificate),
      'listen-cipher-suites': [],
      'tls-min-version': '',
      'tls-max-version': '',
    };
    await listen(clientTls(flags as unknown as ProxyValues, '127.0.0.1', silentLogger));
    expect(await call(authority.issue('c', ['billing']))).toBe(greeting);
  });

  it('of peers that list hosts or addresses must list the one of the peer', async () => {
    await strictListener({}, peerListenerTls);
    expect(await callAsPeer(authority.issue('c', ['127.0.0.1', '10.0.0.1']))).toBe('hello over http/1.1');
    expect(await callAsPeer(authority.issue('c', ['localhost']))).toBe('hello over http/1.1');
    expect(await callAsPeer(authority.issue('c', ['10.0.0.1']))).toBe(badCertificate);
    expect(await callAsPeer(authority.issue('c', ['10.0.0.1', 'quorate.invalid']))).toBe(badCertificate);
    await expect
      .poll(() => failures)
      .toEqual([
        'x509: certificate is valid for 10.0.0.1, not 127.0.0.1',
        'tls: "127.0.0.1" does not match any of DNSNames ["quorate.invalid"]',
      ]);
  });

  it('that are revoked are rejected, also after the list is replaced at runtime', async () => {
    const bad = authority.issue('bad', []);
    const worse = authority.issue('worse', []);
    const crlFile = write('crl.der', authority.revoke(bad));
    const tls = await strictListener({ crlFile });
    expect(await call(bad)).toBe(badCertificate);
    await expect.poll(() => failures.pop()).toMatch(/^transport: certificate serial ([0-9a-f]{2})+ revoked$/);
    expect(await call(worse)).toBe(greeting);
    write('crl.der', toPem('X509 CRL', authority.revoke(bad, worse)));
    tls.refresh();
    expect(await call(worse)).toBe(badCertificate);
    await expect.poll(() => failures).toHaveLength(1);

    const [worst, good] = [authority.issue('worst', []), authority.issue('good', [])];
    const lists = [bad, worst].map((pair) => toPem('X509 CRL', authority.revoke(pair))).join('');
    write('crl.der', lists);
    tls.refresh();
    expect([await call(bad), await call(worst), await call(good)]).toEqual([badCertificate, badCertificate, greeting]);
    write('crl.der', lists.slice(0, -40));
    tls.refresh();
    expect(await call(worst)).toBe(badCertificate);
  });
});

describe('a member that dials another', () => {
  it('accepts only a server with an allowed name', async () => {
    const files = pairFiles(authority.issue('mallory', ['127.0.0.1']));
    const config = configOf({ ...files, trustedCaFile: write('ca.pem', authority.certificate) });
    await listen(peerListenerTls(config, silentLogger));
    const responseTo = async (policy: Partial<TransportSecurity>) => {
      const dialer = dialerTls({ ...config, peerTls: { ...config.peerTls, ...policy } }, 'peer', silentLogger);
      if (dialer === undefined) throw new Error('no TLS');
      open.push(dialer);
      return (await dial(dialer.peerOptions())).said;
    };
    expect(await responseTo({})).toBe('hello over http/1.1');
    expect(await responseTo({ allowedCommonNames: ['mallory'] })).toBe('hello over http/1.1');
    expect(await responseTo({ allowedCommonNames: ['alice'] })).toContain('CN "mallory" is not allowed');
    expect(await responseTo({ allowedHostnames: ['127.0.0.1'] })).toBe('hello over http/1.1');
    expect(await responseTo({ allowedHostnames: ['alice'] })).toContain('none of the allowed host names');
  });
});

describe('certificates that a member makes for itself', () => {
  it('are kept in the data directory and carry the listeners’ hosts', async () => {
    const config = configOf({ auto: true });
    await listen(clientListenerTls(config, silentLogger));
    const certFile = join(folder, 'fixtures', 'client', 'cert.pem');
    const certificate = new X509Certificate(readFileSync(certFile));
    expect(certificate.subject).toBe('O=etcd');
    expect(certificate.subjectAltName).toBe('IP Address:127.0.0.1, IP Address:0:0:0:0:0:0:0:1, DNS:localhost');
    expect(certificate.verify(certificate.publicKey)).toBe(true);
    expect(statSync(join(folder, 'fixtures', 'client', 'key.pem')).mode & 0o777).toBe(0o600);
    const { said } = await dial({ ca: readFileSync(certFile), ALPNProtocols: ['h2'] });
    expect(said).toBe('hello over h2');
    const before = readFileSync(certFile, 'utf8');
    clientListenerTls(config, silentLogger)?.close();
    expect(readFileSync(certFile, 'utf8')).toBe(before);
  });

  it('are renewed once they have expired', () => {
    const hosts = ['127.0.0.1'];
    const tenYearsAgo = new Date(Date.now() - 3650 * 86_400_000);
    const { certFile, isNew } = selfSignedFiles(folder, hosts, 1, tenYearsAgo);
    const expired = readFileSync(certFile, 'utf8');
    expect([isNew, selfSignedFiles(folder, hosts, 1).isNew, selfSignedFiles(folder, hosts, 1).isNew]).toEqual([
      true,
      true,
      false,
    ]);
    expect(readFileSync(certFile, 'utf8')).not.toBe(expired);
  });

  it('are replaced if the clock was ahead, but not if it is corrected a little or not set yet', () => {
    const isNewAt = (time: string) => selfSignedFiles(join(folder, 'clock'), ['127.0.0.1'], 1, new Date(time)).isNew;
    const times = ['2040-01-01T00:00:10Z', '2040-01-01T00:00:00Z', '1970-01-01', '2030-01-01'];
    expect(times.map(isNewAt)).toEqual([true, false, false, true]);
  });

  it('are renewed while the member runs', () => {
    vi.useFakeTimers({ toFake: ['Date'] });
    const tls = clientListenerTls(configOf({ auto: true }), silentLogger);
    const before = tls?.identity().cert;
    vi.setSystemTime(Date.now() + 400 * 86_400_000);
    tls?.refresh();
    const after = tls?.identity().cert;
    tls?.close();
    vi.useRealTimers();
    expect(after).not.toEqual(before);
    expect(new Date(new X509Certificate(String(after)).validTo).getTime()).toBeGreaterThan(
      Date.now() + 700 * 86_400_000,
    );
  });

  it('are accepted between members, which then trust any certificate', async () => {
    const config = configOf({ auto: true });
    const tls = peerListenerTls(config, silentLogger);
    const dialer = dialerTls(config, 'peer', silentLogger);
    if (tls === undefined || dialer === undefined) throw new Error('no TLS');
    await listen(tls);
    expect((await dial(dialer.peerOptions())).said).toBe('hello over http/1.1');
    dialer.close();
  });
});

describe('files that are replaced', () => {
  it('apply to new connections of servers and clients', async () => {
    const files = pairFiles(authority.issue('first', ['127.0.0.1']));
    const config = configOf({ ...files, trustedCaFile: write('ca.pem', authority.certificate) });
    const tls = peerListenerTls(config, silentLogger);
    const dialer = dialerTls(config, 'peer', silentLogger);
    if (tls === undefined || dialer === undefined) throw new Error('no TLS');
    await listen(tls);
    expect((await dial(dialer.peerOptions())).said).toBe('hello over http/1.1');
    const successor = new Authority();
    write('ca.pem', successor.certificate);
    pairFiles(successor.issue('second', ['127.0.0.1']));
    tls.refresh();
    expect((await dial(dialer.peerOptions())).said).not.toContain('hello');
    dialer.refresh();
    expect((await dial(dialer.peerOptions())).said).toBe('hello over http/1.1');
    dialer.close();
  });

  it('that are unusable leave the old ones in use, with one warning', async () => {
    const files = pairFiles(authority.issue('first', ['127.0.0.1']));
    const warnings: string[] = [];
    const log = { ...silentLogger, warn: (message: string) => warnings.push(message) };
    const tls = await listen(clientListenerTls(configOf(files), log));
    write('server.pem', authority.issue('half written', []).certificate);
    tls.refresh();
    tls.refresh();
    expect(warnings).toHaveLength(1);
    expect((await dial({ ca: authority.certificate, ALPNProtocols: ['h2'] })).said).toBe('hello over h2');
  });

  it('may have expired, which the log says once', () => {
    const { certificate, key } = createCertificate({ hosts: [], notBefore: new Date(0), notAfter: notBefore });
    const warnings: string[] = [];
    const log = { ...silentLogger, warn: (message: string) => warnings.push(message) };
    const tls = clientListenerTls(configOf(pairFiles({ certificate, key })), log);
    tls?.refresh();
    tls?.close();
    expect(warnings).toEqual(['the certificate has expired, and others may refuse it']);
  });

  it('are noticed automatically', async () => {
    const files = pairFiles(authority.issue('first', ['127.0.0.1']));
    const changed = new Promise<string>((resolve) => {
      const log = { ...silentLogger, info: (message: string) => resolve(message) };
      const tls = clientListenerTls(configOf(files), log);
      if (tls !== undefined) open.push(tls);
    });
    pairFiles(authority.issue('second', ['127.0.0.1']));
    expect(await changed).toBe('TLS files changed; new connections use them');
  });
});

describe('members found through DNS', () => {
  const nameExpected = (more: Parameters<typeof configOf>[0]) => {
    const discovery = { by: 'dns', domain: 'example.com', serviceName: '' } as const;
    const dialer = dialerTls(
      configOf({ ...pairFiles(authority.issue('member', ['example.com'])), ...more }, { discovery }),
      'peer',
      silentLogger,
    );
    dialer?.close();
    return dialer?.options().servername;
  };

  it('must have a certificate for the domain, unless they have an authority of their own', () => {
    expect(nameExpected({})).toBe('example.com');
    expect(nameExpected({ trustedCaFile: write('ca.pem', authority.certificate) })).toBeUndefined();
  });
});
