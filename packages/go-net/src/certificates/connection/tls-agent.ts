import { Agent, type RequestOptions } from 'node:https';
import type { Duplex } from 'node:stream';
import { connectTls, type TlsConnectOptions } from './connect-tls.ts';

/** Connections for `https.request` that verify servers like `connectTls`. Sessions are not resumed. */
export class TlsAgent extends Agent {
  override createConnection(options: RequestOptions & TlsConnectOptions): Duplex {
    return connectTls(options);
  }
}
