import { connect as connectPlain, type Socket } from 'node:net';
import { type ConnectionOptions, connect, type SecureVersion, type TLSSocket } from 'node:tls';
import { Authority, type KeyKind, keyKinds, type Pair } from './authority.ts';

/** What was seen, by the name of the probe. */
export type Findings = Record<string, string>;

const request = 'GET /version HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n';
const versions: readonly SecureVersion[] = ['TLSv1.2', 'TLSv1.3'];
const only = (version: SecureVersion) => ({ minVersion: version, maxVersion: version });
const anySuite = 'ALL:COMPLEMENTOFALL:@SECLEVEL=0';

/** A client of one port that would agree to anything. */
export class Prober {
  readonly #port: number;
  readonly #pair: Pair;

  constructor(port: number, pair: Pair) {
    this.#port = port;
    this.#pair = pair;
  }

  /** Resolves with what `look` finds after the handshake, or with `refused`. */
  async handshake(
    options: ConnectionOptions,
    look: (socket: TLSSocket, raw: Socket) => string | Promise<string>,
  ): Promise<string> {
    const raw = connectPlain(this.#port, '127.0.0.1').on('error', () => {});
    const socket = connect({ socket: raw, rejectUnauthorized: false, ciphers: anySuite, ...this.#pair, ...options });
    try {
      const isSecure = await new Promise<boolean>((resolve) => {
        socket.once('secureConnect', () => resolve(true)).on('error', () => resolve(false));
        socket.once('close', () => resolve(false));
      });
      return isSecure ? await look(socket, raw) : 'refused';
    } finally {
      socket.destroy();
    }
  }

  /** Whether a request gets a response: `served` or `refused`. */
  ask(options: ConnectionOptions = {}): Promise<string> {
    return this.handshake(options, (socket) => ask(socket));
  }

  /** The same without TLS. A port may explain with status 400 that it wants TLS. */
  async askInPlainText(): Promise<string> {
    const socket = connectPlain(this.#port, '127.0.0.1');
    return ask(socket, /^HTTP\/1.1 (?!400)/).finally(() => socket.destroy());
  }

  /** The session that the server offers for later. */
  async session(options: ConnectionOptions): Promise<{ session?: Buffer }> {
    const found: { session?: Buffer } = {};
    await this.handshake(options, (socket) => {
      const session = socket.getSession();
      Object.assign(found, session && { session });
      return ask(socket.on('session', (later) => Object.assign(found, { session: later })));
    });
    return found;
  }

  /** The names that lead to a handshake. */
  async accepted(names: readonly string[], optionsFor: (name: string) => ConnectionOptions): Promise<string> {
    const results = await Promise.all(names.map((name) => this.handshake(optionsFor(name), () => name)));
    return results.filter((result) => result !== 'refused').join(' ');
  }

  /** Offers all suites of TLS 1.2, then all but the chosen one, and so on. */
  async suites(): Promise<string> {
    const found: string[] = [];
    for (;;) {
      const ciphers = [anySuite, ...found.map((name) => `!${name}`)].join(':');
      const name = await this.handshake({ ...only('TLSv1.2'), ciphers }, (socket) => socket.getCipher().name);
      if (name === 'refused') return found.sort().join(' ');
      found.push(name);
    }
  }
}

function ask(socket: Socket, served = /^HTTP\/1.1 /): Promise<string> {
  return new Promise((resolve) => {
    socket.once('data', (chunk) => resolve(served.test(String(chunk)) ? 'served' : 'refused'));
    socket.on('error', () => resolve('refused')).once('close', () => resolve('refused'));
    socket.write(request);
  });
}

function renegotiate(socket: TLSSocket): Promise<string> {
  return new Promise((resolve) => {
    socket.on('error', () => resolve('refused')).once('close', () => resolve('refused'));
    socket.resume().renegotiate({ rejectUnauthorized: false }, (error) => resolve(error ? 'refused' : 'renegotiated'));
  });
}

/** Sends a record that cannot be decrypted, and waits for the server to close the connection. */
function forge(socket: TLSSocket, raw: Socket): Promise<string> {
  return new Promise((resolve) => {
    const patience = setTimeout(resolve, 30_000, 'left open');
    socket.resume().once('close', () => {
      clearTimeout(patience);
      resolve('closed');
    });
    socket.write('G', () => raw.write(Buffer.concat([Buffer.from([23, 3, 3, 0, 32]), Buffer.alloc(32)])));
  });
}

/** What a port agrees to in a handshake. */
export async function probeHandshakes(prober: Prober): Promise<Findings> {
  const suites13 = ['AES_128_GCM_SHA256', 'AES_256_GCM_SHA384', 'CHACHA20_POLY1305_SHA256', 'AES_128_CCM_SHA256'];
  const curves = ['X25519', 'X448', 'P-256', 'P-384', 'P-521', 'secp256k1', 'brainpoolP256r1', 'ffdhe2048'];
  const hybrids = ['X25519MLKEM768', 'SecP256r1MLKEM768', 'SecP384r1MLKEM1024', 'MLKEM768'];
  const hashes = ['SHA1', 'SHA224', 'SHA256', 'SHA384', 'SHA512'];
  const signatures = hashes.flatMap((hash, index) => [
    `RSA+${hash}`,
    `ECDSA+${hash}`,
    ...(index > 1 ? [`RSA-PSS+${hash}`] : []),
  ]);
  const weakFirst = 'ECDHE-RSA-AES128-SHA:ECDHE-ECDSA-AES128-SHA:ECDHE+AESGCM';
  const found: Findings = {
    versions: await prober.accepted(['TLSv1', 'TLSv1.1', ...versions], (name) => only(name as SecureVersion)),
    'suites of TLS 1.2': await prober.suites(),
    'suites of TLS 1.3': await prober.accepted(suites13, (name) => ({ ...only('TLSv1.3'), ciphers: `TLS_${name}` })),
    'suite for a client that prefers a weak one': await prober.handshake(
      { ...only('TLSv1.2'), ciphers: weakFirst },
      (socket) => socket.getCipher().name,
    ),
    'curves of TLS 1.2': await prober.accepted(curves, (ecdhCurve) => ({ ...only('TLSv1.2'), ecdhCurve })),
    'curves of TLS 1.3': await prober.accepted([...curves, ...hybrids], (ecdhCurve) => ({
      ...only('TLSv1.3'),
      ecdhCurve,
    })),
    'certificates sent': await prober.handshake({}, (socket) =>
      socket.getPeerX509Certificate()?.issuerCertificate ? 'with the authority' : 'only its own',
    ),
    'unknown server name': await prober.ask({ servername: 'elsewhere.test' }),
    renegotiation: await prober.handshake(only('TLSv1.2'), renegotiate),
    'forged record': await prober.handshake({}, forge),
  };
  for (const offer of ['h2', 'http/1.1', 'http/1.1 h2', 'other']) {
    // Without a choice, both sides speak HTTP/1.1.
    const chosen = (socket: TLSSocket) => socket.alpnProtocol || 'http/1.1';
    found[`ALPN ${offer}`] = await prober.handshake({ ALPNProtocols: offer.split(' ') }, chosen);
  }
  for (const version of versions) {
    found[`signatures of ${version}`] = await prober.accepted(signatures, (sigalgs) => ({ ...only(version), sigalgs }));
    found[`resumption of ${version}`] = await prober.handshake(
      { ...only(version), ...(await prober.session(only(version))) },
      (socket) => (socket.isSessionReused() ? 'resumed' : 'new session'),
    );
  }
  return found;
}

/** Clients' certificates of all kinds, by name. */
export function clientPairs(authority: Authority): Record<string, Pair> {
  const kinds = Object.keys(keyKinds) as KeyKind[];
  return {
    ...Object.fromEntries(kinds.map((kind) => [kind, authority.issue('client', kind)])),
    none: { cert: '', key: '' },
    expired: authority.issue('client', 'P-256', -1),
    "a stranger's": new Authority('authority').issue('root'),
  };
}

/** Which of them a port serves. */
export async function probeCertificates(prober: Prober, pairs: Readonly<Record<string, Pair>>): Promise<Findings> {
  const found: Findings = {};
  for (const [name, pair] of Object.entries(pairs)) {
    const results = await Promise.all(versions.map((version) => prober.ask({ ...only(version), ...pair })));
    found[`certificate ${name}`] = results.join(' ');
  }
  return found;
}
