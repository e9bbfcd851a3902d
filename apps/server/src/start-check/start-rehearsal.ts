import type { ServerConfig } from '../config/server-config.ts';
import { checkPeers } from './check-peers.ts';
import type { Rehearsal, RunningMember } from './rehearsal.ts';
import type { StartProblem } from './start-check.ts';
import { StartFiles } from './start-files.ts';
import { rehearseSteps } from './start-steps.ts';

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

  /** Resolves with the problems, also if a file system hangs. Runs must not overlap. */
  async run(): Promise<StartProblem[]> {
    const running = this.#running;
    const problems: StartProblem[] = [];
    const planned = await this.#configuration().catch(
      ({ message }: Error) => void problems.push({ check: 'configuration', text: message }),
    );
    const config = planned ?? running.config;
    const rehearsal: Rehearsal = {
      config,
      files: this.#files,
      running,
      firstClientCertificate: this.#firstClientCertificate,
    };
    problems.push(...(await rehearseSteps(rehearsal)));
    // With unusable files, the peers still need to know whether this member would reach them after their restart.
    const tls = rehearsal.peerOptions ?? running.tls.peerDialer?.peerOptions();
    return [
      ...problems,
      ...(await checkPeers(running.transport, { tls, localAddress: running.localAddressOf(config) })),
    ];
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
}
