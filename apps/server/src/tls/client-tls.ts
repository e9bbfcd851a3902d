import { X509Certificate } from 'node:crypto';
import { createSecureContext, type PeerCertificate, type SecureContext } from 'node:tls';
import { checkServerName, type TlsConnectOptions } from '@quorate/go-net';
import { commonNameOf } from '@quorate/grpc-server/listening';
import type { Logger } from '@quorate/ports';
import type { TlsMaterial, TlsSources, UsedCertificate } from './tls-material.ts';
import { type CertificatePolicy, policyProblem } from './verify-peer-certificate.ts';
import { WatchedMaterial } from './watched-material.ts';

export interface ClientTlsSettings {
  /** The certificate to present, and the CA that must have signed the servers' certificates. */
  readonly sources: TlsSources;
  /** Members with self-signed certificates have no common CA, so their certificates are not verified (as in etcd). */
  readonly trustAnyServer: boolean;
  /** If set, servers' certificates must contain this name instead of their host. */
  readonly serverName?: string | undefined;
  /** If set, servers' certificates must contain an allowed name in addition to their host. */
  readonly policy?: Pick<CertificatePolicy, 'allowedCommonNames' | 'allowedHostnames'>;
}

/** TLS for outgoing connections of this member. */
export class ClientTls {
  readonly #settings: ClientTlsSettings;
  readonly #material: WatchedMaterial;
  readonly #contexts = new WeakMap<TlsMaterial, SecureContext>();

  /** Reads the files. Throws a `TlsSetupError`. */
  constructor(settings: ClientTlsSettings, log: Logger, pollMs?: number) {
    this.#settings = settings;
    this.#material = new WatchedMaterial(settings.sources, log, pollMs);
  }

  /**
   * Returns options for the next `connectTls`, based on the current files. HTTP/2 is not offered, because peers use
   * HTTP/1.1.
   */
  options(): TlsConnectOptions {
    return dialOptions(this.#settings, this.#material.current);
  }

  /**
   * The same with a shared context, which fixes the suites to those of HTTP/1.1. Making one takes milliseconds, and a
   * member that is down is dialled dozens of times a second.
   */
  peerOptions(): TlsConnectOptions {
    const { current } = this.#material;
    const secureContext = this.#contexts.get(current) ?? createSecureContext(current.context);
    this.#contexts.set(current, secureContext);
    return { ...this.options(), secureContext };
  }

  /** That of the certificate which it presents. */
  get commonName(): string | undefined {
    const { own } = this.#material.current;
    return own && commonNameOf(own.toLegacyObject());
  }

  /** The certificates of the files in effect. */
  certificates(): readonly UsedCertificate[] {
    return this.#material.current.certificates;
  }

  /** Checks the files for changes at once. */
  refresh(): void {
    this.#material.refresh();
  }

  close(): void {
    this.#material.close();
  }
}

/** The options of `connectTls` for these contents of the files. */
export function dialOptions(settings: ClientTlsSettings, material: TlsMaterial): TlsConnectOptions {
  const { serverName, trustAnyServer, policy } = settings;
  return {
    ...material.context,
    authorities: material.authorities,
    ...(serverName === undefined ? {} : { servername: serverName }),
    rejectUnauthorized: !trustAnyServer,
    ALPNProtocols: ['http/1.1'],
    checkServerIdentity(host: string, certificate: PeerCertificate) {
      const problem = checkServerName(host, certificate);
      if (problem !== undefined || policy === undefined) return problem;
      const refused = policyProblem(new X509Certificate(certificate.raw), policy);
      return refused === undefined ? undefined : new Error(refused);
    },
  };
}
