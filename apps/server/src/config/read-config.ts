import { buildConfig } from './build-config.ts';
import { skippedSuitesWarning } from './cipher-suites.ts';
import { type CommandLine, parseCommandLine } from './command-line.ts';
import { ConfigError, type ConfigNotice } from './config-error.ts';
import { type Environment, environmentName, readEnvironment, unquoted } from './environment.ts';
import { isSecure } from './etcd-url.ts';
import { type FlagInput, type FlagName, type FlagValues, flagDefinition, flagNames } from './flags.ts';
import { type FormerSetting, formerFlags, refuseRemovedBootstrap, withFormerSettings } from './former-flags.ts';
import { refuseIgnoredProtection, refuseOpenPorts } from './refuse-unprotected.ts';
import type { ServerConfig } from './server-config.ts';
import { flagsText, usageText } from './usage.ts';
import { validateFlags } from './validate.ts';
import { withoutSecrets } from './without-secrets.ts';

/** The inputs of a program when it starts. */
export interface ProgramInput {
  /** The arguments after the program's name. */
  readonly words: readonly string[];
  readonly environment: Environment;
  /** Reads a whole text file; may throw the system's error. */
  readonly readFile: (path: string) => string;
  /** The first lines of `--version`. */
  readonly versionText: () => string;
}

/** The action that the program should take. */
export type ProgramPlan =
  /** Run a member. */
  | ({ readonly action: 'serve'; readonly config: ServerConfig } & LogPlan)
  /** Print and exit. */
  | { readonly action: 'print'; readonly stdout: string; readonly stderr: string; readonly exitCode: number }
  /** Log `failed to verify flags` with the reason, and exit with status 1. */
  | ({ readonly action: 'refuse'; readonly reason: string } & LogPlan);

/** Returns the contents of a file, or throws the system's error. */
export type ReadFile = (path: string) => Buffer;

/** The configuration file that a member was started with. */
export interface ConfigFile {
  readonly path: string;
  /** What the same command would do with the contents that `read` returns. */
  planWith(read: (path: string) => Uint8Array): Promise<ProgramPlan>;
}

interface LogPlan {
  /** Messages to log first. */
  readonly notices: readonly ConfigNotice[];
  /** Whether a log format or level was chosen. If not, a person at a terminal gets plain sentences instead. */
  readonly isLogChosen: boolean;
  /** Whether the program only says if a member could start. */
  readonly isCheck: boolean;
}

/** Reads a member's whole configuration: the command line, and then a file if one is named, or else the environment. */
export async function readConfig(input: ProgramInput): Promise<ProgramPlan> {
  const log = { notices: [] as ConfigNotice[], isLogChosen: false, isCheck: false };
  try {
    return await planFor(input, log);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    if (error.code === 'usage') {
      return { action: 'print', stdout: '', stderr: `${withoutSecrets(error.message)}\n${usageText}\n`, exitCode: 2 };
    }
    return { action: 'refuse', reason: withoutSecrets(error.message), ...log };
  }
}

async function planFor(
  input: ProgramInput,
  log: { readonly notices: ConfigNotice[]; isLogChosen: boolean; isCheck: boolean },
): Promise<ProgramPlan> {
  const { notices } = log;
  const commandLine = parseCommandLine(input.words);
  log.isCheck = commandLine.checkConfig;
  if (commandLine.help) return { action: 'print', stdout: flagsText(), stderr: `${usageText}\n`, exitCode: 0 };
  if (commandLine.stray !== undefined) throw new ConfigError('invalid', `"${commandLine.stray}" is not a valid flag`);
  if (commandLine.version) return { action: 'print', stdout: input.versionText(), stderr: '', exitCode: 0 };
  const configFile = commandLine.configFile || unquoted(input.environment.ETCD_CONFIG_FILE ?? '');
  const read =
    configFile === ''
      ? fromCommandLine(input.environment, commandLine, notices)
      : await fromFile(input, configFile, notices);
  if (configFile !== '') notices.push(...ignoredBeside(configFile, commandLine, input.environment));
  const { given, notices: aboutFormer } = withFormerSettings(read.given, read.former);
  notices.push(...aboutFormer);
  log.isLogChosen = given.has('log-format') || given.has('log-level');
  const values = flagValues(given);
  const names = new Set(given.keys());
  if (configFile !== '') refuseIgnoredProtection(configFile, values, commandLine, input.environment);
  validateFlags(values, names);
  const config = buildConfig(values, names);
  refuseOpenPorts(config);
  refuseRemovedBootstrap(read.former, config.walDir);
  notices.push(...adviceFor(config, values, names));
  return { action: 'serve', config, ...log };
}

interface Settings {
  readonly given: ReadonlyMap<FlagName, FlagInput>;
  readonly former: readonly FormerSetting[];
}

function fromCommandLine(environment: Environment, commandLine: CommandLine, notices: ConfigNotice[]): Settings {
  const fromEnvironment = readEnvironment(environment, commandLine.given);
  notices.push(...fromEnvironment.notices);
  return {
    given: new Map([...fromEnvironment.given, ...commandLine.given]),
    former: [...fromEnvironment.former, ...commandLine.former],
  };
}

async function fromFile(input: ProgramInput, path: string, notices: ConfigNotice[]): Promise<Settings> {
  let text: string;
  try {
    text = input.readFile(path);
  } catch (error) {
    const missing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
    throw new ConfigError('invalid', `open ${path}: ${missing ? 'no such file or directory' : String(error)}`);
  }
  // Loaded only if there is a configuration file, because the YAML library would double the time until the first line
  // of output.
  const { parseConfigFile } = await import('./config-file.ts');
  const file = parseConfigFile(text);
  notices.push(
    {
      level: 'info',
      message:
        'loaded server configuration, other configuration command line flags and environment variables will be ignored if provided',
      fields: { path },
    },
    ...file.notices,
  );
  return file;
}

/** Warns about flags that somebody set and that have no effect, such as --force-new-cluster in an emergency. */
function ignoredBeside(path: string, { given, former }: CommandLine, environment: Environment): ConfigNotice[] {
  const variables = [...flagNames, ...formerFlags.keys()].map(environmentName).filter((name) => environment[name]);
  const ignored = [...given.keys(), ...former.map(({ name }) => name)].map((name) => `--${name}`).concat(variables);
  if (ignored.length === 0) return [];
  return [
    {
      level: 'warn',
      message: 'ignored flags and environment variables, because there is a configuration file',
      fields: { ignored, 'what-to-do': `set them in ${path}` },
    },
  ];
}

/** As in etcd, an empty value of these flags and of all lists of URLs means the default. */
const emptyMeansDefault: ReadonlySet<FlagName> = new Set([
  'auto-compaction-retention',
  'log-format',
  'log-level',
  'log-outputs',
]);

/** The value of every flag, with defaults for those not given. */
function flagValues(given: ReadonlyMap<FlagName, FlagInput>): FlagValues {
  const entries = flagNames.map((name) => {
    const { kind, default: byDefault } = flagDefinition(name);
    const input = given.get(name) ?? byDefault;
    const isDefault = input.length === 0 && (kind.fileType === 'urls' || emptyMeansDefault.has(name));
    const value = isDefault ? byDefault : input;
    return [name, typeof value === 'string' ? kind.parse(value) : value] as const;
  });
  // The same table defines each flag's kind and the types in FlagValues, so the values have the right types.
  return Object.fromEntries(entries) as unknown as FlagValues;
}

/** etcd's messages about deprecated flags. */
const deprecatedFlags: ReadonlyMap<FlagName, string> = new Map([
  ['max-snapshots', '--max-snapshots is deprecated in 3.6 and will be decommissioned in 3.8.'],
  [
    'v2-deprecation',
    '--v2-deprecation is deprecated and scheduled for removal in v3.8. The default value is enforced, ignoring user input.',
  ],
]);

function adviceFor(config: ServerConfig, values: FlagValues, given: ReadonlySet<FlagName>): ConfigNotice[] {
  const notices: ConfigNotice[] = [];
  if (config.listenClientHttpUrls.length === 0) {
    notices.push({
      level: 'warn',
      message: 'Running http and grpc server on single port. This is not recommended for production.',
    });
  }
  if (values['memory-mlock']) {
    notices.push({
      level: 'warn',
      message: '--memory-mlock has no effect, because Node.js cannot lock memory',
      fields: { 'what-to-do': 'set MemorySwapMax=0 in the systemd unit, or disable swap on the machine' },
    });
  }
  const skipped = skippedSuitesWarning(config.cipherSuites);
  if (skipped !== undefined) notices.push({ level: 'warn', message: skipped });
  // etcd starts with any value.
  if (![config.metrics, ''].includes(values.metrics.trim().toLowerCase())) {
    notices.push({
      level: 'warn',
      message: `unknown value "${values.metrics}" for --metrics; using basic`,
      fields: { 'what-to-do': 'write basic or extensive' },
    });
  }
  for (const [name, message] of deprecatedFlags) if (given.has(name)) notices.push({ level: 'warn', message });
  const { LeaseCheckpoint, LeaseCheckpointPersist } = config.featureGates;
  if (LeaseCheckpoint && !LeaseCheckpointPersist) {
    notices.push({
      level: 'warn',
      message:
        'Detected that checkpointing is enabled without persistence. Consider enabling feature gate LeaseCheckpointPersist',
    });
  }
  const { peerTls, initialAdvertisePeerUrls } = config;
  const verifiesPeers = peerTls.clientCertAuth || peerTls.trustedCaFile !== '';
  if (config.autoReplace && !(verifiesPeers && initialAdvertisePeerUrls.some(isSecure))) {
    notices.push({
      level: 'warn',
      message: '--auto-replace cannot replace a member that has lost its disk, because peers are not verified',
      fields: {
        'what-to-do': 'use https peer URLs, with --peer-cert-file, --peer-key-file and --peer-trusted-ca-file',
      },
    });
  }
  if (!given.has('data-dir')) {
    notices.push({
      level: 'warn',
      message: "'data-dir' was empty; using default",
      fields: { 'data-dir': config.dataDir },
    });
  }
  return notices;
}
