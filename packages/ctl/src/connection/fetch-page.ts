import { type IncomingMessage, request as requestPlain } from 'node:http';
import { request as requestSecure } from 'node:https';
import { parseEndpoint, type TlsOptions } from '@quorate/client/raw';
import { placeOf } from '@quorate/client-core';
import { authoritiesIn, TlsAgent } from '@quorate/go-net';
import { serverNameOf } from '@quorate/go-text';

/** Fetches a page such as `/metrics` from an endpoint. Rejects unless its status is 200. */
export async function fetchPage(
  endpoint: string,
  path: string,
  tls: TlsOptions | undefined,
  signal: AbortSignal,
): Promise<string> {
  const address = parseEndpoint(endpoint, tls !== undefined);
  const place = placeOf(address);
  const options = { ...('path' in place ? { socketPath: place.path } : place), path, signal };
  const secure = {
    ca: bufferOf(tls?.ca),
    authorities: () => authoritiesIn(tls?.ca),
    cert: bufferOf(tls?.cert),
    key: bufferOf(tls?.key),
    rejectUnauthorized: tls?.insecureSkipVerify !== true,
    servername: serverNameOf(tls?.serverName ?? address.host),
  };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const call = address.secure
      ? requestSecure({ ...options, ...secure, agent: new TlsAgent() }, resolve)
      : requestPlain({ ...options, agent: false }, resolve);
    call.on('error', reject).end();
  });
  const text = Buffer.concat(await response.toArray()).toString();
  if (response.statusCode !== 200) throw new Error(`${response.statusCode} ${response.statusMessage} for ${path}`);
  return text;
}

function bufferOf(bytes: Uint8Array | string | undefined): Buffer | undefined {
  return bytes === undefined ? undefined : Buffer.from(bytes);
}
