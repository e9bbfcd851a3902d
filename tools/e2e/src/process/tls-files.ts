import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createCertificate } from '@quorate/go-net';

const daysFromNow = (days: number) => new Date(Date.now() + days * 86_400_000);

/** An authority and the certificates that it issues for 127.0.0.1, as files in a temporary folder. */
export class TlsFiles implements Disposable {
  readonly #folder = mkdtempSync(join(tmpdir(), 'quorate-tls-'));
  readonly #authority = TlsFiles.authority('ca', 3650);
  readonly ca = join(this.#folder, 'ca.crt');

  constructor() {
    this.trustAlso('');
  }

  static authority(commonName: string, days: number): ReturnType<typeof createCertificate> {
    const validity = { notBefore: daysFromNow(-400), notAfter: daysFromNow(days) };
    return createCertificate({ commonName, hosts: [], isAuthority: true, ...validity });
  }

  /** Rewrites the file of authorities with more certificates after the own one. */
  trustAlso(pem: string): void {
    replace(this.ca, this.#authority.certificate + pem);
  }

  /** Writes or replaces a certificate that expires in so many days. The file has its key too. */
  issue(commonName: string, days: number): string {
    const { certificate, key } = createCertificate({
      commonName,
      hosts: ['127.0.0.1'],
      notBefore: daysFromNow(-400),
      notAfter: daysFromNow(days),
      issuer: { commonName: 'ca', key: this.#authority.privateKey },
    });
    const path = join(this.#folder, `${commonName}.pem`);
    replace(path, certificate + key);
    return path;
  }

  /** The flags for a member's client or peer side, with a new certificate. */
  memberFlags(side: 'server' | 'peer', days: number): string[] {
    const [path, start] = [this.issue(side, days), side === 'peer' ? '--peer-' : '--'];
    return [`${start}cert-file=${path}`, `${start}key-file=${path}`, `${start}trusted-ca-file=${this.ca}`];
  }

  /** The flags for a command, with a new certificate. */
  clientFlags(commonName: string, days: number): string[] {
    const path = this.issue(commonName, days);
    return [`--cacert=${this.ca}`, `--cert=${path}`, `--key=${path}`];
  }

  [Symbol.dispose](): void {
    rmSync(this.#folder, { recursive: true });
  }
}

function replace(path: string, text: string): void {
  writeFileSync(`${path}.new`, text);
  renameSync(`${path}.new`, path);
}
