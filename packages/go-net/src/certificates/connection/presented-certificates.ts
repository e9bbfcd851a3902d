import type { X509Certificate } from 'node:crypto';
import type { TLSSocket } from 'node:tls';

/** A chain of more certificates is not read to its end. Real ones have up to five. */
const certificatesMax = 20;

/** Returns the certificates that the other side of a connection sent, its own first. Empty if there are none. */
export function presentedCertificates(socket: TLSSocket): X509Certificate[] {
  const presented: X509Certificate[] = [];
  let next = socket.getPeerX509Certificate();
  while (next !== undefined && presented.length < certificatesMax) {
    presented.push(next);
    next = next.issuerCertificate;
  }
  return presented;
}
