import { addAbortListener } from 'node:events';
import { type OptionNames, optionProblem } from '@quorate/go-text';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { serveMember } from '../compose/start-member.ts';
import { ConfigError } from '../config/config-error.ts';
import { readConfig } from '../config/read-config.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { usageText } from '../config/usage.ts';
import { createLog, openLog, type RootLogger } from '../logging/root-logger.ts';
import { requirePermissions } from '../start-check/require-permissions.ts';
import { versionText } from '../version.ts';
import { freePorts } from './free-ports.ts';

export interface StartMemberOptions {
  /** Directory for the member's files. Required, unless `inMemory` is set. */
  readonly dataDir?: string;
  /** Keeps the files in memory instead. They are lost when the member stops. */
  readonly inMemory?: boolean;
  /** URL for clients, `http://host:port`; by default, a free port on loopback. */
  readonly clientUrl?: string;
  /** URL for other members; by default, a free port on loopback. */
  readonly peerUrl?: string;
  /** Server flags by name, without dashes, except `config-file`, e.g. `{ 'auto-compaction-retention': '1h' }`. */
  readonly flags?: Readonly<Record<string, string | number | boolean>>;
  /** `silent` by default, because the embedding program has its own log. */
  readonly log?: 'silent' | 'stderr';
  /** Cancels the start, which may wait for a quorum. It has no effect on a member that serves. */
  readonly signal?: AbortSignal | undefined;
}

const optionNames: OptionNames<StartMemberOptions> = {
  dataDir: true,
  inMemory: true,
  clientUrl: true,
  peerUrl: true,
  flags: true,
  log: true,
  signal: true,
};

/** A member that runs in this process. */
export interface EmbeddedMember extends AsyncDisposable {
  /** The URL for clients. */
  readonly clientUrl: string;
  readonly peerUrl: string;
  /** Resolves after `stop`. Rejects once the member has stopped itself, because its disk failed or it was removed. */
  readonly ended: Promise<void>;
  /** Transfers leadership, finishes pending requests and closes everything. Disposing the member does the same. */
  stop(): Promise<void>;
}

/**
 * Starts a member in this process and resolves when it serves clients. It is the only member of its cluster unless
 * `flags` say otherwise. Rejects with a ConfigError if an option or a flag is invalid, with the system's error if an
 * address is in use, and with the reason of `signal`. It then leaves nothing open.
 *
 * @example
 * ```ts
 * await using member = await startMember({ inMemory: true });
 * console.log(member.clientUrl); // http://127.0.0.1:…
 * ```
 */
export async function startMember(options: StartMemberOptions = {}): Promise<EmbeddedMember> {
  if (Number.parseInt(process.versions.node, 10) < 26) {
    throw new Error(`@quorate/server needs Node.js 26 or newer, and this is ${process.version}`);
  }
  const problem = optionProblem('startMember', options, optionNames) ?? storageProblem(options);
  if (problem !== undefined) throw new ConfigError('invalid', problem);
  // Already here, because the search for free ports would fail without a rejection.
  requirePermissions(options.inMemory === true);
  const [clientPort, peerPort] = await freePorts([0, 0]);
  const firstUrlIn = (flag: string) => options.flags?.[flag]?.toString().split(',')[0] || undefined;
  const clientUrl = options.clientUrl ?? firstUrlIn('listen-client-urls') ?? `http://127.0.0.1:${clientPort}`;
  const peerUrl = options.peerUrl ?? firstUrlIn('listen-peer-urls') ?? `http://127.0.0.1:${peerPort}`;
  const config = await configOf(options, clientUrl, peerUrl);
  const { signal } = options;
  const ended = Promise.withResolvers<void>();
  // Avoids an unhandled rejection if nobody uses this promise.
  ended.promise.catch(() => {});
  const log = logOf(options, config);
  // A log file has a thread, which must not outlive the member.
  const closeLog = () => log.close();
  const serving = serveMember(config, log, {
    isEmbedded: true,
    memoryDisk: options.inMemory === true ? new SimulatedDisk() : undefined,
    signal,
    onEnd: (end) =>
      ended.reject(end.kind === 'failed' ? end.error : new Error('the member was removed from the cluster')),
  });
  serving.then(() => ended.promise).then(closeLog, closeLog);
  const served = await serving;
  const stop = () => served.stop().finally(closeLog).then(ended.resolve);
  const cancel = () => void Promise.allSettled([served.stop()]).then(() => ended.reject(signal?.reason));
  using _cancellation = signal && addAbortListener(signal, cancel);
  await Promise.race([served.ready, ended.promise]);
  return { clientUrl, peerUrl, ended: ended.promise, stop, [Symbol.asyncDispose]: stop };
}

/** A variable that is not set must neither cost the data nor name a directory `undefined`. */
function storageProblem({ dataDir, inMemory, flags }: StartMemberOptions): string | undefined {
  const [unset] = Object.entries(flags ?? {}).find(([, value]) => value === undefined || value === null) ?? [];
  if (unset !== undefined) return `the flag ${unset} has no value`;
  const folder = flags?.['data-dir'] ?? dataDir;
  if (inMemory === true) return folder === undefined ? undefined : 'startMember takes dataDir or inMemory, not both';
  return folder
    ? undefined
    : 'startMember needs a dataDir, or inMemory: true for data that is lost when the member stops';
}

function logOf({ log = 'silent' }: StartMemberOptions, config: ServerConfig): RootLogger {
  return log === 'silent' ? createLog(config.log, []) : openLog(config.log);
}

async function configOf(options: StartMemberOptions, clientUrl: string, peerUrl: string): Promise<ServerConfig> {
  const given = options.flags ?? {};
  if (given['config-file']) {
    throw new ConfigError('invalid', 'config-file is not supported by startMember: pass its settings as flags');
  }
  const isDiscovered = given['discovery-srv'] || given['discovery-endpoints'];
  const flags = {
    'data-dir': options.dataDir ?? '/in-memory.etcd',
    'listen-client-urls': clientUrl,
    'advertise-client-urls': clientUrl,
    'listen-peer-urls': peerUrl,
    'initial-advertise-peer-urls': peerUrl,
    ...(isDiscovered ? {} : { 'initial-cluster': `${given.name ?? 'default'}=${peerUrl}` }),
    ...given,
  };
  const plan = await readConfig({
    words: Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`),
    environment: {},
    readFile: () => '',
    versionText,
  });
  if (plan.action === 'serve') return plan.config;
  const reason = plan.action === 'refuse' ? plan.reason : plan.stderr.replace(usageText, '').trim();
  throw new ConfigError('invalid', reason);
}
