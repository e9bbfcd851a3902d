import { EncryptionKey } from '@quorate/backup';
import { readUrl, splitList } from '@quorate/go-text';
import { silentLogger } from '@quorate/ports';
import { tokenSettings } from '../auth/token-settings.ts';
import { isSecure } from '../config/etcd-url.ts';
import { requireProtection } from '../config/require-protection.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { dialOptions } from '../tls/client-tls.ts';
import { plannedTls } from '../tls/tls-from-config.ts';
import { loadTlsMaterial, type TlsSources } from '../tls/tls-material.ts';
import { isListening } from './check-addresses.ts';
import { requireAcceptable, requireAcceptableToClients } from './check-certificates.ts';
import { mayOpen, requireAppendable } from './check-directories.ts';
import type { Rehearsal, RunningMember } from './rehearsal.ts';
import type { StartFiles } from './start-files.ts';

/** Loads the TLS files of one side, as a start would. Resolves with undefined if it would read none. */
export async function loadTls({ files, config, firstClientCertificate: earlier }: Rehearsal, side: 'client' | 'peer') {
  const { listenPeerUrls, listenClientUrls, listenClientHttpUrls, listenMetricsUrls } = config;
  const isPeer = side === 'peer';
  const urls = isPeer ? listenPeerUrls : [...listenClientUrls, ...listenClientHttpUrls, ...listenMetricsUrls];
  if (!isPeer && !urls.some(isSecure)) return undefined;
  const { listener, dialer, selfSigned } = plannedTls(config, side);
  requireProtection(urls, isPeer ? config.peerTls : config.clientTls, listener !== undefined, isPeer ? 'peer-' : '');
  // A start replaces them if they are missing or unusable.
  for (const path of selfSigned) await files.at(path, () => mayOpen(path, 'r'));
  const served = listener && (await materialOf(files, `${side} listener`, listener));
  const presented = dialer && (await materialOf(files, `${side} dialer`, dialer.sources));
  try {
    if (!isPeer && served?.own) requireAcceptableToClients(served.own, earlier, config.advertiseClientUrls);
  } catch (cause) {
    throw new Error(`clients would refuse ${listener?.certFile}: ${(cause as Error).message}`, { cause });
  }
  return { listener, dialer, served, presented, isSelfSigned: selfSigned.length > 0 };
}

function materialOf(files: StartFiles, name: string, sources: TlsSources) {
  const paths = [sources.certFile, sources.keyFile, sources.trustedCaFile, sources.crlFile];
  return files.parse(name, paths, sources, (read) => loadTlsMaterial(sources, undefined, [], read));
}

/** Rejects unless the files for peers can be loaded, and the other members would accept them. */
export async function rehearsePeerTls(rehearsal: Rehearsal): Promise<void> {
  const { listener, dialer, served, presented, isSelfSigned } = (await loadTls(rehearsal, 'peer')) ?? {};
  if (!rehearsal.running || !dialer || !presented || isSelfSigned) return;
  const { tls, transport, membership } = rehearsal.running;
  const peers = [...transport.counters().keys()];
  // Peers try the certificate in effect with their own checks, unless they run etcd.
  const isUntried =
    String(served?.context.cert) !== String(tls.peerListener?.identity().cert) ||
    peers.some((id) => transport.entryKindsOf(id) === 'etcd');
  try {
    const stored = membership.get(transport.identity.memberId)?.peerUrls ?? [];
    if (served && isUntried && peers.length > 0) requireAcceptable(served, stored, dialer.serverName);
  } catch (cause) {
    throw new Error(`the other members would refuse ${listener?.certFile}: ${(cause as Error).message}`, { cause });
  }
  rehearsal.peerOptions = dialOptions(dialer, presented);
}

/** Throws if the member would no longer listen where the others or its clients call it. */
export function requireStillListening(
  { config: running, transport, membership }: RunningMember,
  config: ServerConfig,
): void {
  const stored = membership.get(transport.identity.memberId)?.peerUrls ?? [];
  const called = stored.map((url) => readUrl(url)).filter((url) => typeof url !== 'string');
  const servesPeers = (of: ServerConfig) => isListening(of.listenPeerUrls, called);
  if (transport.peerCount > 0 && !config.updatePeerUrls && servesPeers(running) && !servesPeers(config))
    throw new Error(`it would no longer listen at ${stored.join(', ')}, where the other members call it`);
  const servesClients = (of: ServerConfig) =>
    isListening([...of.listenClientUrls, ...of.listenClientHttpUrls], of.advertiseClientUrls);
  if (servesClients(running) && !servesClients(config)) {
    const advertised = config.advertiseClientUrls.map(({ text }) => text).join(', ');
    throw new Error(`it would not listen at ${advertised}, which it advertises to clients`);
  }
}

/** Rejects unless the keys for tokens can be used. */
export async function requireTokenKeys({ files, config }: Rehearsal): Promise<void> {
  const { authToken, authTokenTtlSeconds: ttl } = config;
  const paths = splitList(authToken).flatMap((option) => /^(?:pub|priv)-key=(.*)/s.exec(option)?.[1] ?? []);
  await files.parse('tokens', paths, authToken, (read) => tokenSettings(authToken, ttl, silentLogger, read));
}

/** Rejects unless the key for backups can be used. */
export async function requireBackupKey({ files, config: { backup } }: Rehearsal): Promise<void> {
  if (!backup?.keyFile) return;
  await files
    .parse('backups', [backup.keyFile], undefined, (read) => EncryptionKey.parse(read(backup.keyFile)))
    .catch(({ message }: Error) => Promise.reject(new Error(`--backup-key-file cannot be used: ${message}`)));
}

/** Rejects unless these outputs of a log can be written. */
export async function requireLogs(files: StartFiles, outputs: readonly string[]): Promise<void> {
  for (const path of outputs.filter((name) => name !== 'stderr' && name !== 'stdout'))
    await files.at(path, () => requireAppendable(path));
}
