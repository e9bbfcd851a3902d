import { EncryptionKey } from '@quorate/backup';
import type { MemberState } from '@quorate/member';
import type { HttpPeerTransport } from '@quorate/peer';
import { silentLogger, splitList } from '@quorate/ports';
import { readUrl } from '@quorate/ports/internal';
import { tokenSettings } from '../auth/token-settings.ts';
import { isSecure } from '../config/etcd-url.ts';
import type { ConfigFile } from '../config/read-config.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { dialOptions } from '../tls/client-tls.ts';
import type { MemberTls } from '../tls/member-tls.ts';
import { requireProtection } from '../tls/require-protection.ts';
import { plannedTls } from '../tls/tls-from-config.ts';
import { loadTlsMaterial, type TlsSources } from '../tls/tls-material.ts';
import { isListening, requireBindable } from './check-addresses.ts';
import { requireAcceptable, requireAcceptableToClients } from './check-certificates.ts';
import { mayOpen, requireAppendable, requireFiles, requireWritable } from './check-directories.ts';
import { checkPeers, type Dialing } from './check-peers.ts';
import type { StartProblem } from './start-check.ts';
import { StartFiles } from './start-files.ts';

/** The member as it runs. */
export interface RunningMember {
  readonly config: ServerConfig;
  readonly configFile: ConfigFile | undefined;
  readonly isInMemory: boolean;
  readonly tls: Pick<MemberTls, 'peerDialer' | 'peerListener' | 'clientListener'>;
  readonly transport: HttpPeerTransport;
  readonly membership: Pick<MemberState['membership'], 'get'>;
  /** The address that connections to peers come from. */
  localAddressOf(config: ServerConfig): string | undefined;
}

/** Goes through the steps of a start with the files and the network as they are now, and changes nothing. */
export class StartRehearsal {
  readonly #running: RunningMember;
  readonly #files: StartFiles;
  readonly #firstClientCertificate: string | undefined;

  constructor(running: RunningMember) {
    this.#running = running;
    this.#files = new StartFiles(running.transport.clock);
    this.#firstClientCertificate = running.tls.clientListener?.identity().cert?.toString();
  }

  /** Resolves with the first problem of each step, also if a file system hangs. Runs must not overlap. */
  async run(): Promise<StartProblem[]> {
    const problems: StartProblem[] = [];
    const step = <Result>(check: StartProblem['check'], work: Promise<Result>) =>
      work.catch(({ message, cause }: Error) => {
        // etcd's text for token keys does not name the file.
        const detail = check === 'keys' && cause instanceof Error && !message.includes(cause.message);
        return void problems.push({ check, text: detail ? `${message}: ${cause.message}` : message });
      });
    const { tls, transport, isInMemory } = this.#running;
    const config = (await step('configuration', this.#configuration())) ?? this.#running.config;
    await step('certificates', this.#tls(config, 'client'));
    // With unusable files, the peers still need to know whether this member would reach them after their restart.
    const dialer = (await step('certificates', this.#tls(config, 'peer'))) ?? tls.peerDialer?.peerOptions();
    const peers = checkPeers(transport, { tls: dialer, localAddress: this.#running.localAddressOf(config) });
    await step('keys', this.#keys(config));
    if (!isInMemory) await step('directories', this.#directories());
    if (!isInMemory) await step('files', this.#dataAndLogs(config));
    await step('addresses', this.#addresses(config));
    return [...problems, ...(await peers)];
  }

  async #configuration(): Promise<ServerConfig | undefined> {
    const { configFile: file, config, transport } = this.#running;
    const plan = file && (await this.#files.parse('configuration', [file.path], undefined, file.planWith));
    if (!file || !plan) return undefined;
    if (plan.action !== 'serve')
      throw new Error(`${file.path}: ${plan.action === 'refuse' ? plan.reason : plan.stderr}`);
    // A flag that this start had too does nothing at the next.
    if (!plan.config.forceNewCluster || config.forceNewCluster || transport.peerCount === 0) return plan.config;
    throw new Error(`${file.path} sets force-new-cluster, so the member would leave the others, or refuse to start`);
  }

  /** Resolves with the options for connections, unless they are those in effect. */
  async #tls(config: ServerConfig, side: 'client' | 'peer'): Promise<Dialing['tls']> {
    const { listenPeerUrls, listenClientUrls, listenClientHttpUrls, listenMetricsUrls } = config;
    const isPeer = side === 'peer';
    const urls = isPeer ? listenPeerUrls : [...listenClientUrls, ...listenClientHttpUrls, ...listenMetricsUrls];
    if (!isPeer && !urls.some(isSecure)) return undefined;
    const { listener, dialer, selfSigned } = plannedTls(config, side);
    requireProtection(urls, isPeer ? config.peerTls : config.clientTls, listener !== undefined, isPeer ? 'peer-' : '');
    // A start replaces them if they are missing or unusable.
    for (const path of selfSigned) await this.#files.at(path, () => mayOpen(path, 'r'));
    const served = listener && (await this.#material(`${side} listener`, listener));
    const presented = dialer && (await this.#material(`${side} dialer`, dialer.sources));
    try {
      if (!isPeer && served?.own)
        requireAcceptableToClients(served.own, this.#firstClientCertificate, config.advertiseClientUrls);
    } catch (cause) {
      throw new Error(`clients would refuse ${listener?.certFile}: ${(cause as Error).message}`, { cause });
    }
    if (!isPeer || !dialer || !presented || selfSigned.length > 0) return undefined;
    const { tls, transport, membership } = this.#running;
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
    return dialOptions(dialer, presented);
  }

  #material(name: string, sources: TlsSources) {
    const paths = [sources.certFile, sources.keyFile, sources.trustedCaFile, sources.crlFile];
    return this.#files.parse(name, paths, sources, (read) => loadTlsMaterial(sources, undefined, [], read));
  }

  async #keys({ authToken, authTokenTtlSeconds: ttl, backup }: ServerConfig): Promise<void> {
    const paths = splitList(authToken).flatMap((option) => /^(?:pub|priv)-key=(.*)/s.exec(option)?.[1] ?? []);
    await this.#files.parse('tokens', paths, authToken, (read) => tokenSettings(authToken, ttl, silentLogger, read));
    if (!backup?.keyFile) return;
    await this.#files
      .parse('backups', [backup.keyFile], undefined, (read) => EncryptionKey.parse(read(backup.keyFile)))
      .catch(({ message }: Error) => Promise.reject(new Error(`--backup-key-file cannot be used: ${message}`)));
  }

  /** Those in which the running member creates snapshots and segments. */
  async #directories(): Promise<void> {
    const { dataDir, walDir } = this.#running.config;
    for (const path of [`${dataDir}/member/snap`, walDir]) {
      await this.#files.at(path, () => requireWritable(path));
    }
  }

  async #dataAndLogs({ dataDir, walDir, log, auditLog }: ServerConfig): Promise<void> {
    const [memberDir, snapDir] = [`${dataDir}/member`, `${dataDir}/member/snap`];
    await this.#files.at(walDir, () => requireFiles(walDir, '.wal'));
    await this.#files.at(snapDir, () => requireFiles(snapDir, 'db'));
    await this.#files.at(memberDir, () => requireWritable(memberDir));
    const outputs = [...log.outputs.filter((name) => name !== 'stderr' && name !== 'stdout'), auditLog?.path ?? []];
    for (const path of outputs.flat()) await this.#files.at(path, () => requireAppendable(path));
  }

  async #addresses(config: ServerConfig): Promise<void> {
    const { config: running, transport, membership } = this.#running;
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
    await requireBindable(running, config);
  }
}
