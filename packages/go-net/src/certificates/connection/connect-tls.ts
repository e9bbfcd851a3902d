import { type ConnectionOptions, connect, type TLSSocket } from 'node:tls';
import type { Authorities } from '../authorities/authorities.ts';
import { checkServerName } from '../chain/check-server-name.ts';
import { verifyChain } from '../chain/verify-chain.ts';
import { withChosenOptions } from './chosen-options.ts';
import { presentedCertificates } from './presented-certificates.ts';

/** Options for `tls.connect`, and who may vouch for the server. */
export interface TlsConnectOptions extends ConnectionOptions {
  /**
   * With them, the server's certificates are verified as Go does. Without them, and in a plain `tls.connect`, OpenSSL
   * decides, which is stricter. A function is called when the server has presented its certificates.
   */
  readonly authorities?: Authorities | (() => Authorities) | undefined;
}

/**
 * Connects like `tls.connect`: `secureConnect` means that the server is verified. One that is refused destroys the
 * socket with a `CertificateError`. Data that is written to the socket waits for the verdict. Versions, suites and
 * curves are Go's by default, whatever `NODE_OPTIONS` says, and `NODE_TLS_REJECT_UNAUTHORIZED` has no effect.
 */
export function connectTls({ authorities, ...rest }: TlsConnectOptions): TLSSocket {
  const options = withChosenOptions({ ...rest, rejectUnauthorized: rest.rejectUnauthorized !== false });
  if (authorities === undefined || !options.rejectUnauthorized) return connect(options);
  // A resumed session would not show the certificates again.
  const { session: _, ...fresh } = options;
  const unverified = { rejectUnauthorized: false, checkServerIdentity: () => undefined };
  const socket = connect({ ...fresh, ...unverified });
  socket.cork();
  const emit: (event: string | symbol, ...values: unknown[]) => boolean = socket.emit.bind(socket);
  // Node has no other place for a verdict between the handshake and this event.
  socket.emit = (event: string | symbol, ...values: unknown[]): boolean => {
    if (event !== 'secureConnect') return emit(event, ...values);
    const problem = serverProblem(socket, typeof authorities === 'function' ? authorities() : authorities, options);
    if (problem !== undefined) {
      socket.destroy(problem);
      return true;
    }
    socket.authorized = true;
    socket.uncork();
    return emit(event, ...values);
  };
  return socket;
}

/** Why the server at the other end of a connection is refused. Undefined if it is accepted. */
export function serverProblem(
  socket: TLSSocket,
  authorities: Authorities,
  { servername, host, checkServerIdentity = checkServerName }: ConnectionOptions,
): Error | undefined {
  try {
    const [{ certificate } = {}] = verifyChain(presentedCertificates(socket), authorities, 'server');
    if (certificate === undefined) throw new Error('the chain is empty');
    // The name in a handshake has no dot at its end, but that in a certificate may have the host's.
    const name = host === `${servername}.` ? host : servername || host;
    return checkServerIdentity(name || 'localhost', certificate.toLegacyObject());
  } catch (error) {
    return error instanceof Error ? error : new Error(String(error));
  }
}
