import { join } from 'node:path';
import { shellCommand } from '@quorate/go-text';
import { isSecure } from '../config/etcd-url.ts';
import type { ServerConfig } from '../config/server-config.ts';

/** The endpoints that the command-line tool uses by default. */
const defaultEndpoints = new Set(['http://localhost:2379', 'http://127.0.0.1:2379']);

/** Returns a command that writes a first key, ready to be typed in another terminal in the same folder. */
export function nextCommand(config: ServerConfig, tool: string): string {
  const words: string[] = [];
  const [url] = config.advertiseClientUrls;
  if (url !== undefined && !defaultEndpoints.has(url.text)) words.push(`--endpoints=${url.text}`);
  if (url !== undefined && isSecure(url)) {
    const { auto, trustedCaFile, clientCertAuth } = config.clientTls;
    if (auto) words.push(`--cacert=${join(config.dataDir, 'fixtures/client/cert.pem')}`);
    else words.push(`--cacert=${trustedCaFile || 'CA.pem'}`);
    if (clientCertAuth) words.push('--cert=CLIENT.pem', '--key=CLIENT.key');
  }
  return `${tool} ${shellCommand(...words, 'put', 'greeting', 'hello')}`;
}
