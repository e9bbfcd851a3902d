import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createSecureContext, type TLSSocket } from 'node:tls';
import { type ChannelCredentials, credentials } from '@grpc/grpc-js';
import { type EndpointAddress, repeat, type Timer } from '@quorate/client-core';
import { allowShortKeys, authoritiesIn, serverProblem, withChosenOptions } from '@quorate/go-net';
import { invalidArgument } from '../errors/local-errors.ts';
import { notice } from './call-events.ts';
import type { TlsOptions } from './client-options.ts';
import { InspectedCredentials } from './inspected-credentials.ts';

const reloadIntervalMsDefault = 10_000;

/**
 * Sent as the server name (SNI) if the endpoint is an IP address. TLS does not allow an address there, Node.js refuses
 * one, and grpc-js cannot leave the name out. The certificate is still verified against the address.
 */
export const nameOfAddress = 'address.invalid';

type Material = readonly [ca: Buffer | null, key: Buffer | null, cert: Buffer | null];

/** grpc-js reads this variable too. */
const { GRPC_SSL_CIPHER_SUITES: ciphers } = process.env;

/** Creates channel credentials and reloads certificate files when they change. */
export class TlsSource {
  readonly #options: TlsOptions;
  readonly #onChange: () => void;
  readonly #timer: Timer | undefined;
  #material: Material;

  /**
   * @param onChange called after changed files were reloaded; new connections use them
   * @throws {EtcdError} `invalid-argument` if a file cannot be read or the certificates are unusable, e.g. because
   *   certificate and key do not match
   */
  constructor(options: TlsOptions, onChange: () => void) {
    this.#options = options;
    this.#onChange = onChange;
    try {
      this.#material = [
        pem(options.ca) ?? fileNow(options.caFile),
        pem(options.key) ?? fileNow(options.keyFile),
        pem(options.cert) ?? fileNow(options.certFile),
      ];
      if (this.#material.some((bytes) => bytes !== null)) build(this.#material, options, '');
    } catch (error) {
      throw invalidArgument(`TLS cannot be set up: ${error instanceof Error ? error.message : String(error)}`);
    }
    if (options.caFile !== undefined || options.keyFile !== undefined || options.certFile !== undefined) {
      // One at a time: on a file system that hangs, each would take another of the application's threads.
      let isReloading = false;
      this.#timer = repeat(options.reloadIntervalMs ?? reloadIntervalMsDefault, () => {
        if (isReloading) return;
        isReloading = true;
        void this.reload().finally(() => {
          isReloading = false;
        });
      });
    }
  }

  /** The credentials for connections to an endpoint. */
  credentials({ secure, host }: EndpointAddress): ChannelCredentials {
    if (!secure) return credentials.createInsecure();
    return build(this.#material, this.#options, this.#options.serverName || host);
  }

  /**
   * Reloads the files. If one is missing or certificate and key do not match, they are probably being replaced, and the
   * next check tries again. The authorities and the pair do not wait for each other.
   */
  async reload(): Promise<void> {
    const { ca, key, cert, caFile, keyFile, certFile } = this.#options;
    const before = this.#material;
    await this.#adopt(async () => [pem(ca) ?? (await file(caFile)), before[1], before[2]]);
    await this.#adopt(async () => [
      this.#material[0],
      pem(key) ?? (await file(keyFile)),
      pem(cert) ?? (await file(certFile)),
    ]);
    if (this.#material === before) return;
    notice({ type: 'certificates-reloaded' });
    this.#onChange();
  }

  async #adopt(read: () => Promise<Material>): Promise<void> {
    try {
      const material = await read();
      if (material.every((bytes, index) => sameBytes(bytes, this.#material[index] ?? null))) return;
      build(material, this.#options, '');
      this.#material = material;
    } catch {
      // The old files stay in use.
    }
  }

  close(): void {
    this.#timer?.cancel();
  }
}

function build([ca, key, cert]: Material, options: TlsOptions, host: string): ChannelCredentials {
  const given = ca && authoritiesIn(ca);
  // An empty list keeps OpenSSL from reading the authorities of Node.js, which takes 15 ms.
  const material = { ca: ca ?? [], key: key ?? undefined, cert: cert ?? undefined };
  const suites = ciphers ? allowShortKeys(ciphers) : undefined;
  const context = createSecureContext(withChosenOptions({ ...material, ciphers: suites, ALPNProtocols: ['h2'] }));
  const unverified = credentials.createFromSecureContext(context, {
    rejectUnauthorized: false,
    checkServerIdentity: () => undefined,
  });
  if (options.insecureSkipVerify === true) return unverified;
  return new InspectedCredentials(unverified, (socket) =>
    serverProblem(socket as TLSSocket, given ?? authoritiesIn(undefined), { host }),
  );
}

function pem(given: Uint8Array | string | undefined): Buffer | null {
  return given === undefined ? null : Buffer.from(given);
}

function fileNow(path: string | undefined): Buffer | null {
  return path === undefined ? null : readFileSync(path);
}

async function file(path: string | undefined): Promise<Buffer | null> {
  return path === undefined ? null : await readFile(path);
}

function sameBytes(one: Buffer | null, other: Buffer | null): boolean {
  return one === null || other === null ? one === other : one.equals(other);
}
