import { isSecure } from '../config/etcd-url.ts';
import type { ServerConfig } from '../config/server-config.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import type { ClientTls } from './client-tls.ts';
import { ExpiryWarnings } from './expiry-warnings.ts';
import type { ServerTls } from './server-tls.ts';
import { clientListenerTls, dialerTls, peerListenerTls, requireTls } from './tls-from-config.ts';
import type { UsedCertificate } from './tls-material.ts';

/** TLS for a member's listeners and for its connections to other members. Each is undefined if it does not use TLS. */
export class MemberTls {
  readonly peerListener: ServerTls | undefined;
  readonly peerDialer: ClientTls | undefined;
  readonly clientListener: ServerTls | undefined;
  readonly clientDialer: ClientTls | undefined;
  readonly #warnings: ExpiryWarnings;

  /** Throws a `TlsSetupError`. */
  constructor(config: ServerConfig, log: RootLogger) {
    this.peerListener = peerListenerTls(config, log.named('tls/peer'));
    this.peerDialer = dialerTls(config, 'peer', log.named('tls/peer-dialer'));
    const { listenClientUrls, listenClientHttpUrls, listenMetricsUrls } = config;
    if ([...listenClientUrls, ...listenClientHttpUrls, ...listenMetricsUrls].some(isSecure)) {
      this.clientListener = clientListenerTls(config, log.named('tls/client'));
      this.clientDialer = dialerTls(config, 'client', log.named('tls/client-dialer'));
    } else if (config.clientTls.certFile !== '' || config.clientTls.keyFile !== '') {
      log
        .named('tls/member-tls.ts')
        .warn('scheme is http or unix while key and cert files are present; ignoring key and cert files');
    }
    requireTls(config.listenPeerUrls, this.peerListener, 'peer-');
    requireTls(config.listenClientUrls, this.clientListener, '');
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

  /** Stops watching the files. */
  close(): void {
    this.#warnings.close();
    for (const tls of [this.peerListener, this.peerDialer, this.clientListener, this.clientDialer]) tls?.close();
  }
}
