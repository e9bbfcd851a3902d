import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ClientCertificates } from '../client/unary-call.ts';
import type { MemberOptions } from '../process/member-process.ts';

/** The files of a certificate, its key, and the authority that signed it. */
export interface CertificateFiles {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/** A certificate authority in its own folder, created with openssl. */
export class Authority implements Disposable {
  readonly #folder = mkdtempSync(join(tmpdir(), 'quorate-e2e-ca-'));
  readonly caFile = this.#path('ca.pem');
  #issued = 0;

  constructor() {
    const subject = ['-subj', '/CN=e2e authority', '-days', '30'];
    this.#request(this.#path('ca.key'), this.caFile, ['-x509', ...subject]);
  }

  /**
   * Issues a certificate for clients, and for servers with these alternative names. The default names are for
   * 127.0.0.1. With an empty list, only clients can use it. Kubernetes takes the organization for the client's group.
   */
  issue(commonName: string, names = 'IP:127.0.0.1,DNS:localhost', organization?: string): CertificateFiles {
    const name = `${commonName}-${++this.#issued}`;
    const [key, request, cert] = [this.#path(`${name}.key`), this.#path(`${name}.csr`), this.#path(`${name}.pem`)];
    const extensions = this.#path(`${name}.ext`);
    const alternatives = names === '' ? '' : `subjectAltName=${names}\n`;
    writeFileSync(extensions, `${alternatives}extendedKeyUsage=serverAuth,clientAuth\n`);
    this.#request(key, request, [
      '-subj',
      `${organization === undefined ? '' : `/O=${organization}`}/CN=${commonName}`,
    ]);
    const signedBy = ['-CA', this.caFile, '-CAkey', this.#path('ca.key'), '-set_serial', String(1000 + this.#issued)];
    this.#openssl(['x509', '-req', '-in', request, ...signedBy, '-days', '30', '-extfile', extensions, '-out', cert]);
    return { ca: this.caFile, cert, key };
  }

  [Symbol.dispose](): void {
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #path(name: string): string {
    return join(this.#folder, name);
  }

  #request(key: string, out: string, words: readonly string[]): void {
    this.#openssl(['req', '-newkey', 'rsa:2048', '-nodes', ...words, '-keyout', key, '-out', out]);
  }

  #openssl(words: readonly string[]): void {
    execFileSync('openssl', [...words], { stdio: 'pipe' });
  }
}

/** Reads the files for a gRPC client. */
export function clientCertificates({ ca, cert, key }: CertificateFiles): ClientCertificates {
  const read = (path: string) => readFileSync(path, 'utf8');
  return { ca: read(ca), cert: read(cert), key: read(key) };
}

/** Flags that make a member require client certificates, from clients and from other members. */
export function tlsFlags({ ca, cert, key }: CertificateFiles): string[] {
  return ['', 'peer-'].flatMap((side) => [
    `--${side}cert-file=${cert}`,
    `--${side}key-file=${key}`,
    `--${side}trusted-ca-file=${ca}`,
    `--${side}client-cert-auth`,
  ]);
}

/** The flags with which etcdctl uses this certificate. */
export function etcdctlFlags({ ca, cert, key }: CertificateFiles): string[] {
  return [`--cacert=${ca}`, `--cert=${cert}`, `--key=${key}`];
}

/** A member with a certificate of its own, for clients and peers. */
export function secured(authority: Authority, ...flags: string[]): MemberOptions {
  return { scheme: 'https', peerScheme: 'https', flags: [...tlsFlags(authority.issue('member')), ...flags] };
}
