import type { X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import { type PeerCertificate, TLSSocket } from 'node:tls';
import type { Peer } from '../rpc/call.ts';

/** Who a client is does not change after its verification, whatever its socket reports later. */
const verdicts = new WeakMap<Socket, X509Certificate | undefined>();

/** The client at the other end of a socket. Only a verified certificate proves a name, even if that name is empty. */
export function peerOf(socket: Socket): Peer {
  const certificate = verdicts.has(socket) ? verdicts.get(socket) : verifiedByNode(socket);
  const commonName = certificate && commonNameOf(certificate.toLegacyObject());
  return { address: addressOf(socket), commonName, viaGateway: false };
}

/** Settles who the client is: the holder of the certificate, by default of the one that Node has verified, if any. */
export function identify(socket: TLSSocket, certificate = verifiedByNode(socket)): void {
  verdicts.set(socket, certificate);
}

/** The certificate that was verified when a `TlsEntrance` accepted the connection. */
export function verifiedCertificate(socket: Socket): X509Certificate | undefined {
  return verdicts.get(socket);
}

function verifiedByNode(socket: Socket): X509Certificate | undefined {
  return socket instanceof TLSSocket && socket.authorized ? socket.getPeerX509Certificate() : undefined;
}

export function addressOf({ remoteAddress, remotePort }: Pick<Socket, 'remoteAddress' | 'remotePort'>): string {
  if (remoteAddress === undefined) return '';
  // On a listener for both families, this is how the system shows an IPv4 address.
  const address = remoteAddress.replace(/^::ffff:(?=\d+\.)/, '');
  return address.includes(':') ? `[${address}]:${remotePort}` : `${address}:${remotePort}`;
}

/** The common name of a certificate: the last one if there are several, as in Go. Empty if there is none. */
export function commonNameOf({ subject }: Partial<Pick<PeerCertificate, 'subject'>>): string {
  const name = subject?.CN;
  return (Array.isArray(name) ? name.at(-1) : name) ?? '';
}
