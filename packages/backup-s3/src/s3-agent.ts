import { request as requestPlain } from 'node:http';
import { Agent, type RequestOptions, request as requestEncrypted } from 'node:https';
import { isIPv6 } from 'node:net';
import type { Duplex } from 'node:stream';
import { proxyUrlFor, withChosenOptions } from '@quorate/go-net';

/** As in the agent that AWS's client would make. */
const socketsMax = 50;

/**
 * Connections to a storage service. They are verified whatever `NODE_TLS_REJECT_UNAUTHORIZED` says, and follow
 * `HTTPS_PROXY` and `NO_PROXY`. Node's own agent can do that only from 22.21 on, and knows no networks as exceptions.
 */
export class S3Agent extends Agent {
  readonly #verified: RequestOptions;
  readonly #tunnelMsMax: number;

  /** @param ca who may vouch for servers, in PEM; Node's authorities by default */
  constructor(ca: string | undefined, tunnelMsMax: number) {
    const verified = { ...withChosenOptions({ ca }), rejectUnauthorized: true };
    super({ ...verified, keepAlive: true, maxSockets: socketsMax, maxCachedSessions: 0 });
    this.#verified = verified;
    this.#tunnelMsMax = tunnelMsMax;
  }

  override createConnection(
    options: RequestOptions,
    done: (error: Error | null, socket: Duplex) => void,
  ): Duplex | null | undefined {
    const host = options.host ?? '';
    const proxy = proxyUrlFor(host, String(options.port), process.env);
    if (proxy === undefined) return super.createConnection(options);
    this.#tunnel(proxy, `${isIPv6(host) ? `[${host}]` : host}:${options.port}`)
      .then((socket) => super.createConnection({ ...options, socket } as RequestOptions) as Duplex)
      .then(
        (socket) => done(null, socket),
        (cause: Error) => {
          const error = new Error(`the proxy ${proxy.host} (HTTPS_PROXY): ${cause.message}`, { cause });
          (done as (error: Error) => void)(error);
        },
      );
    return undefined;
  }

  #tunnel({ protocol, host, username, password }: URL, target: string): Promise<Duplex> {
    return new Promise((resolve, reject) => {
      if (!/^https?:$/.test(protocol)) throw new Error(`only http: and https: are supported, not ${protocol}`);
      const credentials = Buffer.from(decodeURIComponent(`${username}:${password}`)).toString('base64');
      const headers = { host: target, ...(username !== '' && { 'proxy-authorization': `Basic ${credentials}` }) };
      const url = new URL(`${protocol}//${host}`);
      // Node would take the name for the proxy's certificate from the header.
      const servername = /^\[|^[\d.]+$/.test(url.hostname) ? '' : url.hostname;
      const options = { method: 'CONNECT', path: target, headers, agent: false, timeout: this.#tunnelMsMax };
      const request =
        protocol === 'https:'
          ? requestEncrypted(url, { ...options, ...this.#verified, servername })
          : requestPlain(url, options);
      request.on('timeout', () => request.destroy(new Error('no response'))).on('error', reject);
      request.on('connect', ({ statusCode, statusMessage }, socket) => {
        if (statusCode === 200) return resolve(socket.setTimeout(0));
        socket.destroy();
        reject(new Error(`${statusCode} ${statusMessage} for ${target}`));
      });
      request.end();
    });
  }
}
