import { EncryptionKey } from '@quorate/backup';
import { silentLogger, splitList } from '@quorate/ports';
import { tokenSettings } from '../auth/token-settings.ts';
import { isSecure } from '../config/etcd-url.ts';
import { requireProtection } from '../config/require-protection.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { plannedTls } from '../tls/tls-from-config.ts';
import { loadTlsMaterial, type TlsSources } from '../tls/tls-material.ts';
import { requireAcceptableToClients } from './check-certificates.ts';
import { mayOpen, requireAppendable } from './check-directories.ts';
import type { StartProblem } from './start-check.ts';
import type { StartFiles } from './start-files.ts';

/** Collects the first problem of each step. A step that fails resolves with undefined. */
export function stepsInto(problems: StartProblem[]) {
  return <Result>(check: StartProblem['check'], work: Promise<Result>) =>
    work.catch(({ message, cause }: Error) => {
      // etcd's text for token keys does not name the file.
      const detail = check === 'keys' && cause instanceof Error && !message.includes(cause.message);
      return void problems.push({ check, text: detail ? `${message}: ${cause.message}` : message });
    });
}

/**
 * Loads the TLS files of one side, as a start would. Resolves with undefined if it would read none.
 *
 * @param earlier the certificate that clients know already
 */
export async function loadTls(files: StartFiles, config: ServerConfig, side: 'client' | 'peer', earlier?: string) {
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

/** Rejects unless the keys for tokens and for backups can be used. */
export async function requireKeys(files: StartFiles, config: ServerConfig): Promise<void> {
  const { authToken, authTokenTtlSeconds: ttl, backup } = config;
  const paths = splitList(authToken).flatMap((option) => /^(?:pub|priv)-key=(.*)/s.exec(option)?.[1] ?? []);
  await files.parse('tokens', paths, authToken, (read) => tokenSettings(authToken, ttl, silentLogger, read));
  if (!backup?.keyFile) return;
  await files
    .parse('backups', [backup.keyFile], undefined, (read) => EncryptionKey.parse(read(backup.keyFile)))
    .catch(({ message }: Error) => Promise.reject(new Error(`--backup-key-file cannot be used: ${message}`)));
}

/** Rejects unless the log and the audit log can be written. */
export async function requireLogs(files: StartFiles, { log, auditLog }: ServerConfig): Promise<void> {
  const outputs = [...log.outputs.filter((name) => name !== 'stderr' && name !== 'stdout'), auditLog?.path ?? []];
  for (const path of outputs.flat()) await files.at(path, () => requireAppendable(path));
}
