import type { X509Certificate } from 'node:crypto';
import {
  type ConnectionOptions,
  createServer,
  type SecureContextOptions,
  type Server,
  type TLSSocket,
  type TlsOptions,
} from 'node:tls';
import {
  addressesOf,
  CertificateError,
  DeferringTlsServer,
  namesOf,
  presentedCertificates,
  refuseClient,
  verifyChain,
} from '@quorate/go-net';
import type { Logger } from '@quorate/ports';
import type { ClientCertificates } from './client-certificates.ts';
import type { TlsSources, UsedCertificate } from './tls-material.ts';
import { type CertificatePolicy, type Resolver, verifyPeerCertificate } from './verify-peer-certificate.ts';
import { WatchedMaterial } from './watched-material.ts';

/** Time limit for a client's TLS handshake, in milliseconds. */
const handshakeMsMax = 10_000;

/** A server whose certificates can be replaced while it is listening: a `tls.Server`. */
export interface ContextHolder {
  setSecureContext(options: SecureContextOptions): void;
}

export interface ServerTlsSettings {
  readonly sources: TlsSources;
  readonly policy: CertificatePolicy;
  /**
   * Require clients to present a certificate signed by the trusted CA. As in etcd, this is always the case if there is
   * a trusted CA.
   */
  readonly clientCertAuth: boolean;
  readonly alpnProtocols: readonly string[];
  /** Remembers the certificates of the clients that are accepted. */
  readonly clients?: ClientCertificates | undefined;
}

const systemResolver: Resolver = { addressesOf, namesOf };

/** TLS for one listener. */
export class ServerTls {
  readonly #settings: ServerTlsSettings;
  readonly #material: WatchedMaterial;
  readonly #resolver: Resolver;
  /** From each verified certificate to its authority. */
  readonly #chains = new WeakMap<X509Certificate, readonly X509Certificate[]>();

  /** Reads the files. Throws a `TlsSetupError`. */
  constructor(settings: ServerTlsSettings, log: Logger, resolver: Resolver = systemResolver, pollMs?: number) {
    this.#settings = settings;
    this.#material = new WatchedMaterial(settings.sources, log, pollMs);
    this.#resolver = resolver;
  }

  /**
   * Creates a server for handshakes. If clients must present certificates, the server leaves it to `verify` to check
   * them.
   */
  createServer(options: TlsOptions = this.options()): Server {
    return this.#requestsCertificates() ? new DeferringTlsServer(options) : createServer(options);
  }

  /** Returns the options for `createServer`. */
  options(): TlsOptions {
    const { alpnProtocols } = this.#settings;
    const requestCert = this.#requestsCertificates();
    return {
      ...this.#material.current.context,
      requestCert,
      rejectUnauthorized: requestCert,
      handshakeTimeout: handshakeMsMax,
      ALPNProtocols: [...alpnProtocols],
    };
  }

  /** Returns the listener's certificate and key, with which this process can identify itself to its own listener. */
  identity(): ConnectionOptions {
    const { cert, key } = this.#material.current.context;
    return { ...(cert && { cert }), ...(key && { key }) };
  }

  /**
   * Updates a server's certificates when the files change; new connections then use them. Returns a function that stops
   * this.
   */
  follow(server: ContextHolder): () => void {
    return this.#material.onChange((material) => server.setSecureContext(material.context));
  }

  /**
   * Verifies a client's certificates: who signed them, revocation, allowed names, and whether they belong to the
   * client's address. Await this before serving the first byte of a connection. Resolves with the verified
   * certificate, or with the reason for refusing the client. The connection is closed by then.
   */
  async verify(socket: TLSSocket): Promise<X509Certificate | string | undefined> {
    if (!this.#requestsCertificates()) return undefined;
    try {
      return await this.#verified(socket);
    } catch (error) {
      const isOfChain = error instanceof CertificateError;
      await refuseClient(socket, isOfChain ? error.code : 'invalid');
      return `${isOfChain ? 'tls: failed to verify certificate: ' : ''}${(error as Error).message}`;
    }
  }

  async #verified(socket: TLSSocket): Promise<X509Certificate | undefined> {
    const { authorities, revoked } = this.#material.current;
    const presented = presentedCertificates(socket);
    const chain = verifyChain(presented, authorities(), 'client');
    const { policy, clients } = this.#settings;
    const refusal = await verifyPeerCertificate(presented, socket.remoteAddress ?? '', policy, revoked, this.#resolver);
    if (refusal !== undefined) throw new Error(refusal);
    // The last one is in the file of authorities.
    for (const { certificate } of chain.slice(0, -1)) clients?.add(certificate, socket);
    if (presented[0])
      this.#chains.set(
        presented[0],
        chain.map(({ certificate }) => certificate),
      );
    return presented[0];
  }

  /** Whether a certificate that `verify` has accepted also comes from an authority for the other listener's clients. */
  sharesAuthority(certificate: X509Certificate, other: ServerTls): boolean {
    if (!other.#requestsCertificates()) return false;
    const chain = this.#chains.get(certificate) ?? [certificate];
    try {
      verifyChain(chain, other.#material.current.authorities(), 'client');
      return true;
    } catch (error) {
      // One that has expired since the handshake does not become a member's.
      return (error as CertificateError).code !== 'authority';
    }
  }

  /** The certificates of the files in effect, and those of clients. */
  certificates(): readonly UsedCertificate[] {
    return [...this.#material.current.certificates, ...(this.#settings.clients?.list() ?? [])];
  }

  #requestsCertificates(): boolean {
    return this.#settings.clientCertAuth || this.#settings.sources.trustedCaFile !== '';
  }

  /** Checks the files for changes at once instead of at the next interval. */
  refresh(): void {
    this.#material.refresh();
  }

  close(): void {
    this.#material.close();
  }
}
