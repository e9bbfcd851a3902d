import type { Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import type { CertificateErrorCode } from '../chain/certificate-error.ts';
import { alertRecord } from './alert-record.ts';

/** What is needed to tell a client why it is refused. Node.js itself cannot send alerts. */
interface Channel {
  /** The connection below TLS. */
  readonly raw: Socket;
  secret: Buffer | undefined;
}

/** Numbers of the alerts (RFC 8446, section 6): unknown authority, expired, and bad certificate for everything else. */
const alerts: Partial<Record<CertificateErrorCode, number>> = { authority: 48, expired: 45 };
const badCertificate = 42;

const channels = new WeakMap<TLSSocket, Channel>();

/** OpenSSL sends two session tickets after the handshake, and nothing else before the server writes. */
const recordsAfterHandshake = 2;

/** Time for a refused client to read the alert and close the connection, in milliseconds. */
const farewellMs = 500;

/** What a client may send before it has read the alert, in bytes: a request, but not a flood. */
const farewellBytesMax = 64 * 1024;

/** Prepares `refuseClient`. Call this before the handshake. */
export function watchSecret(socket: TLSSocket, raw: Socket): void {
  const channel: Channel = { raw, secret: undefined };
  channels.set(socket, channel);
  socket.on('keylog', (line: Buffer) => {
    const [, secret] = /^SERVER_TRAFFIC_SECRET_0 \S+ ([0-9a-f]+)/.exec(line.toString('latin1')) ?? [];
    if (secret !== undefined) channel.secret = Buffer.from(secret, 'hex');
  });
}

/**
 * Closes a connection with an alert that names the cause, as Go does: clients then report `tls: unknown certificate
 * authority`, for example, instead of a lost connection. Only before anything was written to the socket. With TLS 1.2,
 * the connection is closed without an alert.
 */
export async function refuseClient(socket: TLSSocket, code: CertificateErrorCode = 'invalid'): Promise<void> {
  const { raw, secret } = channels.get(socket) ?? {};
  channels.delete(socket);
  const suite = socket.getCipher()?.standardName ?? '';
  const record = secret && alertRecord(secret, suite, recordsAfterHandshake, alerts[code] ?? badCertificate);
  if (raw !== undefined && record !== undefined && !socket.destroyed) {
    await new Promise<void>((resolve) => {
      socket.once('close', resolve);
      setTimeout(resolve, farewellMs);
      // Closing with unread data would reset the connection, and the client might not see the alert.
      let bytes = 0;
      socket.on('data', (chunk: Uint8Array) => {
        bytes += chunk.length;
        if (bytes > farewellBytesMax) socket.destroy();
      });
      // OpenSSL writes the tickets in this turn of the event loop.
      setImmediate(() => raw.end(record));
    });
  }
  socket.destroy();
}
