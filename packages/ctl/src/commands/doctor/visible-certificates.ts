import type { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { parseEndpoint, type TlsOptions } from '@quorate/client/raw';
import { placeOf } from '@quorate/client-core';
import type { Certificate } from '@quorate/diagnosis';
import { checkServerName, connectTls, expiriesIn, expiryOf, presentedCertificates } from '@quorate/go-net';
import { serverNameOf } from '@quorate/go-text';

/**
 * The certificates that can be seen from outside a member: those that it presents at its URLs, and those that this
 * command was given. Rejects if a URL cannot be reached.
 */
export async function visibleCertificates(
  urls: { readonly client: string; readonly peer: string | undefined },
  tls: TlsOptions | undefined,
  signal: AbortSignal,
): Promise<Certificate[]> {
  const given = (pem: Uint8Array | string | undefined, use: string, source: string) =>
    expiriesIn(pem ?? '').map((expiry) => ({ ...expiry, use, source }));
  const presented = await Promise.all([
    presentedAt(urls.client, 'server', tls, signal),
    urls.peer === undefined ? [] : presentedAt(urls.peer, 'peer', tls, signal),
  ]);
  return [...presented.flat(), ...given(tls?.ca, 'ca', '--cacert'), ...given(tls?.cert, 'client', '--cert')];
}

/**
 * Returns the reason why the other members would refuse the certificate at a peer URL. Returns undefined if we find no
 * fault in it, or cannot reach the URL. The issuer is not checked, because only the members know which CAs they trust.
 */
export async function certificateProblemAt(
  url: string,
  tls: TlsOptions | undefined,
  signal: AbortSignal,
): Promise<string | undefined> {
  const chain = await chainAt(url, tls, signal).catch((error: Error) => error);
  if (chain instanceof Error) {
    // etcd reads its certificate and key for each handshake, and sends this alert if it cannot.
    const isUnreadable = (chain.cause as { code?: string } | undefined)?.code === 'ERR_SSL_TLSV1_ALERT_INTERNAL_ERROR';
    return isUnreadable ? `it cannot load the certificate or the key for ${url}` : undefined;
  }
  const [leaf] = chain;
  // With --peer-auto-tls, nobody verifies it.
  if (leaf === undefined || leaf.subject === leaf.issuer) return undefined;
  if (expiryOf(leaf).notAfterMs < Date.now()) return `the certificate at ${url} has expired`;
  const problem = checkServerName(parseEndpoint(url, true).host || 'localhost', leaf.toLegacyObject());
  return problem && `the certificate at ${url} is for another host: ${problem.message}`;
}

async function presentedAt(
  url: string,
  use: string,
  tls: TlsOptions | undefined,
  signal: AbortSignal,
): Promise<Certificate[]> {
  return (await chainAt(url, tls, signal)).map((each) => ({ ...expiryOf(each), use, source: url }));
}

async function chainAt(
  url: string,
  tls: TlsOptions | undefined,
  signal: AbortSignal,
): Promise<readonly X509Certificate[]> {
  const address = parseEndpoint(url, tls !== undefined);
  if (!address.secure || url.startsWith('http:')) return [];
  const socket = connectTls({
    ...placeOf(address),
    servername: serverNameOf(address.host),
    cert: tls?.cert && Buffer.from(tls.cert),
    key: tls?.key && Buffer.from(tls.key),
    // Nothing is sent, and an expired certificate is what we are looking for.
    rejectUnauthorized: false,
  });
  // The server may refuse us after the handshake.
  socket.on('error', () => undefined);
  try {
    await once(socket, 'secureConnect', { signal });
    return presentedCertificates(socket);
  } catch (error) {
    throw new Error(`${url}: ${signal.aborted ? 'no response' : (error as Error).message}`, { cause: error });
  } finally {
    socket.destroy();
  }
}
