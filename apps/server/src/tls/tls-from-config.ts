import { join } from 'node:path';
import { serverNameOf } from '@quorate/go-text';
import type { Logger } from '@quorate/ports';
import type { ServerConfig, TransportSecurity } from '../config/server-config.ts';
import { TlsSetupError } from '../config/tls-setup-error.ts';
import { ClientCertificates } from './client-certificates.ts';
import { ClientTls, type ClientTlsSettings } from './client-tls.ts';
import { type KeyPairFiles, selfSignedFiles } from './self-signed.ts';
import { ServerTls } from './server-tls.ts';
import type { TlsSources } from './tls-material.ts';

type TlsConfig = Pick<
  ServerConfig,
  | 'dataDir'
  | 'clientTls'
  | 'discovery'
  | 'peerTls'
  | 'listenClientUrls'
  | 'listenPeerUrls'
  | 'selfSignedCertValidityYears'
  | 'cipherSuites'
  | 'tlsMinVersion'
  | 'tlsMaxVersion'
>;

/**
 * Returns TLS for the client listeners; undefined if they have no certificate, in which case their URLs use plain HTTP.
 * With `--auto-tls`, a certificate is created in the data directory if none is given. Throws a `TlsSetupError`.
 */
export function clientListenerTls(config: TlsConfig, log: Logger): ServerTls | undefined {
  const files = keyPairFiles(config, 'client', log);
  if (files === undefined) return undefined;
  // Clients may come from anywhere. Only between members do the names in a certificate belong to an address.
  const tls = { ...config.clientTls, skipClientSanVerification: true };
  return listenerTls(config, tls, files, ['h2', 'http/1.1'], log, new ClientCertificates());
}

/** Like `clientListenerTls`, for the peer listeners (`--peer-auto-tls`). */
export function peerListenerTls(config: TlsConfig, log: Logger): ServerTls | undefined {
  const files = keyPairFiles(config, 'peer', log);
  if (files === undefined) return undefined;
  return listenerTls(config, config.peerTls, files, ['http/1.1'], log);
}

/** Returns TLS for connections to the peer or client listeners of other members; undefined if it is not configured. */
export function dialerTls(config: TlsConfig, side: 'client' | 'peer', log: Logger): ClientTls | undefined {
  const settings = dialerSettings(config, side, keyPairFiles(config, side, log));
  return settings && new ClientTls(settings, log);
}

/**
 * What a start would read for one side, without reading or creating anything. Files that the member creates for itself
 * are left out, and listed as `selfSigned`. Throws a `TlsSetupError`.
 */
export function plannedTls(config: TlsConfig, side: 'client' | 'peer') {
  const tls = side === 'client' ? config.clientTls : config.peerTls;
  const isAuto = tls.certFile === '' && tls.auto;
  const files = isAuto ? { certFile: '', keyFile: '' } : tls.certFile === '' ? undefined : tls;
  return {
    listener: files && listenerSources(config, tls, files),
    dialer: dialerSettings(config, side, files),
    selfSigned: isAuto ? ['cert.pem', 'key.pem'].map((name) => join(selfSignedFolder(config, side), name)) : [],
  };
}

function dialerSettings(
  config: TlsConfig,
  side: 'client' | 'peer',
  files: KeyPairFiles | undefined,
): ClientTlsSettings | undefined {
  const tls = side === 'client' ? config.clientTls : config.peerTls;
  if (files === undefined && tls.trustedCaFile === '') return undefined;
  const own = { certFile: files?.certFile ?? '', keyFile: files?.keyFile ?? '', renew: files?.renew };
  const presented = tls.clientCertFile === '' ? own : { certFile: tls.clientCertFile, keyFile: tls.clientKeyFile };
  const trustAnyServer = isSelfSigned(tls) && tls.trustedCaFile === '';
  const sources = { ...bounds(config), ...presented, trustedCaFile: tls.trustedCaFile, crlFile: '' };
  const serverName = expectedName(config, side);
  // A member is both server and client to the others, so the names allowed for clients apply to servers as well.
  return { sources, trustAnyServer, serverName, ...(side === 'peer' ? { policy: tls } : {}) };
}

/**
 * Returns the name that the certificates of other members must contain. DNS answers can be forged, and public CAs sign
 * certificates for anyone's host. So members found through DNS must prove that they belong to the domain, unless they
 * have their own CA.
 */
function expectedName({ discovery, peerTls }: TlsConfig, side: 'client' | 'peer'): string | undefined {
  return side === 'peer' && peerTls.trustedCaFile === '' && discovery?.by === 'dns'
    ? serverNameOf(discovery.domain)
    : undefined;
}

function isSelfSigned(tls: TransportSecurity): boolean {
  return tls.auto && tls.certFile === '' && tls.keyFile === '';
}

function keyPairFiles(config: TlsConfig, side: 'client' | 'peer', log: Logger): KeyPairFiles | undefined {
  const tls = side === 'client' ? config.clientTls : config.peerTls;
  if (tls.certFile !== '') return tls;
  if (!tls.auto) return undefined;
  const urls = side === 'client' ? config.listenClientUrls : config.listenPeerUrls;
  const hosts = urls.map((url) => url.host);
  const files = selfSignedFiles(selfSignedFolder(config, side), hosts, config.selfSignedCertValidityYears);
  if (files.isNew) log.info('created a self-signed certificate', { 'cert-file': files.certFile, hosts });
  return files;
}

function selfSignedFolder({ dataDir }: TlsConfig, side: 'client' | 'peer'): string {
  return join(dataDir, 'fixtures', side);
}

function bounds(config: TlsConfig): Pick<TlsSources, 'cipherSuites' | 'minVersion' | 'maxVersion'> {
  return { cipherSuites: config.cipherSuites, minVersion: config.tlsMinVersion, maxVersion: config.tlsMaxVersion };
}

function listenerSources(config: TlsConfig, tls: TransportSecurity, files: KeyPairFiles): TlsSources {
  if (tls.allowedCommonNames.length > 0 && tls.allowedHostnames.length > 0) {
    throw new TlsSetupError(
      'files',
      `AllowedCN and AllowedHostname are mutually exclusive (cn=${JSON.stringify(tls.allowedCommonNames)}, hostname=${JSON.stringify(tls.allowedHostnames)})`,
    );
  }
  const { certFile, keyFile, renew } = files;
  return { ...bounds(config), certFile, keyFile, renew, trustedCaFile: tls.trustedCaFile, crlFile: tls.crlFile };
}

function listenerTls(
  config: TlsConfig,
  tls: TransportSecurity,
  files: KeyPairFiles,
  alpnProtocols: readonly string[],
  log: Logger,
  clients?: ClientCertificates,
): ServerTls {
  return new ServerTls(
    {
      sources: listenerSources(config, tls, files),
      policy: {
        allowedCommonNames: tls.allowedCommonNames,
        allowedHostnames: tls.allowedHostnames,
        skipSanVerification: tls.skipClientSanVerification,
      },
      clientCertAuth: tls.clientCertAuth,
      alpnProtocols,
      clients,
    },
    log,
  );
}
