import type { X509Certificate } from 'node:crypto';
import { type EtcdUrl, isSecure } from '../config/etcd-url.ts';
import { admissionFlags, requireProtection } from '../config/require-protection.ts';
import type { ServerConfig } from '../config/server-config.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import type { ClientTls } from './client-tls.ts';
import { ExpiryWarnings } from './expiry-warnings.ts';
import type { ServerTls } from './server-tls.ts';
import { clientListenerTls, dialerTls, peerListenerTls } from './tls-from-config.ts';
import type { UsedCertificate } from './tls-material.ts';

/** TLS for a member's listeners and for its connections to other members. Each is undefined if it does not use TLS. */
export class MemberTls {
  readonly peerListener: ServerTls | undefined;
  readonly peerDialer: ClientTls | undefined;
  readonly clientListener: ServerTls | undefined;
  readonly clientDialer: ClientTls | undefined;
  readonly #warnings: ExpiryWarnings;
  readonly #namesPeers: boolean;

  /** Throws a `TlsSetupError`. */
  constructor(config: ServerConfig, log: RootLogger) {
    this.#namesPeers = config.peerTls.allowedCommonNames.length + config.peerTls.allowedHostnames.length > 0;
    this.peerListener = peerListenerTls(config, log.named('tls/server-tls.ts', { side: 'peer' }));
    this.peerDialer = dialerTls(config, 'peer', log.named('tls/client-tls.ts', { side: 'peer' }));
    const { listenClientUrls, listenClientHttpUrls, listenMetricsUrls } = config;
    const clientUrls = [...listenClientUrls, ...listenClientHttpUrls];
    if ([...clientUrls, ...listenMetricsUrls].some(isSecure)) {
      this.clientListener = clientListenerTls(config, log.named('tls/server-tls.ts', { side: 'client' }));
      this.clientDialer = dialerTls(config, 'client', log.named('tls/client-tls.ts', { side: 'client' }));
    } else if (config.clientTls.certFile !== '' || config.clientTls.keyFile !== '') {
      log
        .named('tls/member-tls.ts')
        .warn('scheme is http or unix while key and cert files are present; ignoring key and cert files');
    }
    requireProtection(config.listenPeerUrls, config.peerTls, this.peerListener !== undefined, 'peer-');
    requireProtection([...clientUrls, ...listenMetricsUrls], config.clientTls, this.clientListener !== undefined, '');
    reportPlainUrls(config.listenPeerUrls, admissionFlags(config.peerTls, 'peer-'), log);
    reportPlainUrls(clientUrls, admissionFlags(config.clientTls, ''), log);
    this.#warnings = new ExpiryWarnings(() => this.certificates(), log.named('tls/expiry-warnings.ts'));
  }

  /** The certificates that this member depends on, each once for a use. The one that expires first comes first. */
  certificates(): UsedCertificate[] {
    const of = (...sides: readonly (ServerTls | ClientTls | undefined)[]) =>
      sides.flatMap((side) => side?.certificates() ?? []);
    const ofPeers = of(this.peerListener, this.peerDialer).map(
      (each): UsedCertificate => ({ ...each, use: each.use === 'ca' ? 'peer-ca' : 'peer' }),
    );
    const all = [...of(this.clientListener, this.clientDialer), ...ofPeers];
    const distinct = new Map(all.map((each) => [`${each.use} ${each.source} ${each.fingerprint}`, each]));
    return [...distinct.values()].sort((a, b) => a.notAfterMs - b.notAfterMs);
  }

  /** Whether the peer port may have accepted this certificate merely because it is a client's. */
  mayBeOfClient(certificate: X509Certificate): boolean {
    if (this.#namesPeers || !this.clientListener) return false;
    return this.peerListener?.sharesAuthority(certificate, this.clientListener) ?? true;
  }

  /** Stops watching the files. */
  close(): void {
    this.#warnings.close();
    for (const tls of [this.peerListener, this.peerDialer, this.clientListener, this.clientDialer]) tls?.close();
  }
}

/** As in etcd, such URLs work: a local port beside a protected one is common, and so is a cluster on its way to TLS. */
function reportPlainUrls(urls: readonly EtcdUrl[], flags: readonly string[], log: RootLogger): void {
  const plain = urls.filter((url) => !isSecure(url)).map(({ text }) => text);
  if (plain.length === 0 || flags.length === 0) return;
  log.named('tls/member-tls.ts').warn('URLs without TLS ask nobody for a certificate, whatever the flags say', {
    urls: plain,
    flags,
    'what-to-do': 'listen on https, unless everybody who can reach these URLs may use them',
  });
}
