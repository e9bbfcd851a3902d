import type { MemberState } from '@quorate/member';
import type { HttpPeerTransport } from '@quorate/peer';
import { readUrl } from '@quorate/ports/internal';
import type { ConfigFile } from '../config/read-config.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { dialOptions } from '../tls/client-tls.ts';
import type { MemberTls } from '../tls/member-tls.ts';
import { isListening, requireBindable } from './check-addresses.ts';
import { requireAcceptable } from './check-certificates.ts';
import { requireFiles, requireWritable } from './check-directories.ts';
import { checkPeers, type Dialing } from './check-peers.ts';
import { loadTls, requireKeys, requireLogs, stepsInto } from './check-settings.ts';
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
    const step = stepsInto(problems);
    const { tls, transport, isInMemory } = this.#running;
    const config = (await step('configuration', this.#configuration())) ?? this.#running.config;
    await step('certificates', this.#tls(config, 'client'));
    // With unusable files, the peers still need to know whether this member would reach them after their restart.
    const dialer = (await step('certificates', this.#tls(config, 'peer'))) ?? tls.peerDialer?.peerOptions();
    const peers = checkPeers(transport, { tls: dialer, localAddress: this.#running.localAddressOf(config) });
    await step('keys', requireKeys(this.#files, config));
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
    const loaded = await loadTls(this.#files, config, side, this.#firstClientCertificate);
    if (side === 'client' || !loaded) return undefined;
    const { listener, dialer, served, presented, isSelfSigned } = loaded;
    if (!dialer || !presented || isSelfSigned) return undefined;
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

  /** Those in which the running member creates snapshots and segments. */
  async #directories(): Promise<void> {
    const { dataDir, walDir } = this.#running.config;
    for (const path of [`${dataDir}/member/snap`, walDir]) {
      await this.#files.at(path, () => requireWritable(path));
    }
  }

  async #dataAndLogs(config: ServerConfig): Promise<void> {
    const { dataDir, walDir } = config;
    const [memberDir, snapDir] = [`${dataDir}/member`, `${dataDir}/member/snap`];
    await this.#files.at(walDir, () => requireFiles(walDir, '.wal'));
    await this.#files.at(snapDir, () => requireFiles(snapDir, 'db'));
    await this.#files.at(memberDir, () => requireWritable(memberDir));
    await requireLogs(this.#files, config);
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
