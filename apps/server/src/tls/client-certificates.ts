import type { X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import { expiryOf } from '@quorate/go-net';
import type { UsedCertificate } from './tls-material.ts';

/** How many certificates are remembered. Those that expire first are kept, because only they need attention. */
const certificatesMax = 100;

/** A certificate counts as in use for this long after its last connection, in milliseconds, so that jobs show up. */
const idleMsMax = 3_600_000;

interface TrackedCertificate {
  certificate: UsedCertificate;
  connections: number;
  /** From when it is forgotten, unless it has connections. */
  untilMs: number;
  /** Whether a later certificate for the same subject has been presented since this one was. */
  isRenewed: boolean;
}

/** The certificates that clients use, in bounded memory. */
export class ClientCertificates {
  /** By fingerprint. */
  readonly #entries = new Map<string, TrackedCertificate>();

  /** Notes a verified certificate as in use until the connection closes. */
  add(presented: X509Certificate, socket: Pick<Socket, 'remoteAddress' | 'destroyed' | 'once'>): void {
    const certificate: UsedCertificate = { ...expiryOf(presented), use: 'client', source: socket.remoteAddress ?? '' };
    for (const other of this.#entries.values()) {
      const { subject, notAfterMs } = other.certificate;
      if (subject === certificate.subject && notAfterMs < certificate.notAfterMs) other.isRenewed = true;
    }
    const entry = this.#entries.get(certificate.fingerprint) ?? {
      certificate,
      connections: 0,
      untilMs: 0,
      isRenewed: false,
    };
    entry.certificate = certificate;
    entry.isRenewed = false;
    entry.connections++;
    const leave = () => {
      entry.connections--;
      entry.untilMs = Date.now() + idleMsMax;
    };
    if (socket.destroyed) leave();
    else socket.once('close', leave);
    this.#entries.set(certificate.fingerprint, entry);
    if (this.#entries.size <= certificatesMax) return;
    for (const { fingerprint } of this.list().slice(certificatesMax)) this.#entries.delete(fingerprint);
  }

  /** The one that expires first comes first. */
  list(): UsedCertificate[] {
    const nowMs = Date.now();
    for (const [fingerprint, { connections, untilMs, isRenewed }] of this.#entries) {
      if (connections === 0 && (isRenewed || nowMs > untilMs)) this.#entries.delete(fingerprint);
    }
    return Array.from(this.#entries.values(), (each) => each.certificate).sort((a, b) => a.notAfterMs - b.notAfterMs);
  }
}
