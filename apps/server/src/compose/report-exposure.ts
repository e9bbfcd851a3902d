import type { Logger } from '@quorate/ports';
import { isReachable } from '../config/etcd-url.ts';
import { requiresCertificates } from '../config/require-protection.ts';
import type { ServerConfig } from '../config/server-config.ts';

/** Warns if other machines can reach the client URLs without TLS or without authentication. */
export function reportExposure(config: ServerConfig, isAuthEnabled: boolean, logger: Logger): void {
  const reachable = [...config.listenClientUrls, ...config.listenClientHttpUrls].filter(isReachable);
  const plain = reachable.filter(({ scheme }) => scheme === 'http').map(({ text }) => text);
  if (plain.length > 0) {
    logger.warn('other machines can reach this server without TLS: keys, values and passwords can be intercepted', {
      urls: plain,
      'what-to-do': 'set --cert-file and --key-file and listen on https, or listen on 127.0.0.1 only',
    });
  }
  const open = reachable.filter(({ scheme }) => scheme === 'http' || !requiresCertificates(config.clientTls));
  if (open.length > 0 && !isAuthEnabled) {
    logger.warn(
      'other machines can reach this server, and authentication is disabled: anyone who connects can read and change everything',
      {
        urls: open.map(({ text }) => text),
        'what-to-do':
          'enable it (etcdctl user add root; etcdctl auth enable), or require client certificates (--client-cert-auth)',
      },
    );
  }
}
