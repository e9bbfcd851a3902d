import { startupFiles } from '@quorate/node-ports/blocking';
import { accessFlags } from './access-flags.ts';
import { ConfigError, type ConfigNotice } from './config-error.ts';
import { type FlagKind, FlagValueError } from './flag-kind.ts';
import { type FlagName, flagDefinition, flagNames, isFlagName } from './flags.ts';
import { type FormerSetting, formerFlags } from './former-flags.ts';
import { similarFlag } from './similar-name.ts';
import { isSecret } from './visible-arguments.ts';

/** The environment variables of a program. */
export type Environment = Readonly<Record<string, string | undefined>>;

/** Variables that have etcd's prefix but are not flags. */
const otherVariables = new Set(['ETCD_CONFIG_FILE', 'ETCD_UNSUPPORTED_ARCH', 'ETCD_VERIFY', 'ETCD_VERSION']);

/**
 * Whether quotes and spaces around a value count: in passwords, in the token that a cluster's id depends on, and in the
 * name of a folder that exists. etcd creates folders with quotes in their names, and the data is there.
 */
function isLiteral(name: FlagName, text: string): boolean {
  if (name === 'data-dir' || name === 'wal-dir') return startupFiles.existsSync(text);
  return isSecret(name) && name !== 'discovery-token';
}

/** The name of a flag's environment variable. */
export function environmentName(flagName: string): string {
  return `ETCD_${flagName.toUpperCase().replaceAll('-', '_')}`;
}

/** The flags set through the environment, and notices about them. */
export interface EnvironmentFlags {
  readonly given: ReadonlyMap<FlagName, string>;
  readonly former: readonly FormerSetting[];
  readonly notices: readonly ConfigNotice[];
}

/**
 * Reads flags from the environment. A flag that is also on the command line is an error, because it would be unclear
 * which value applies. Throws a `ConfigError`.
 */
export function readEnvironment(
  environment: Environment,
  onCommandLine: ReadonlyMap<FlagName, string>,
): EnvironmentFlags {
  const given = new Map<FlagName, string>();
  const notices: ConfigNotice[] = [];
  for (const name of flagNames) {
    const variable = environmentName(name);
    const text = environment[variable] ?? '';
    if (text === '') continue;
    const value = isLiteral(name, text) ? text.replace(/\r?\n$/, '') : unquoted(text);
    if (value === '') continue;
    if (onCommandLine.has(name)) {
      throw new ConfigError(
        'invalid',
        `conflicting environment variable "${variable}" is shadowed by corresponding command-line flag (either unset environment variable or disable flag)`,
      );
    }
    checkVariable(flagDefinition(name).kind, variable, value);
    given.set(name, value);
    notices.push({
      level: 'info',
      message: 'recognized and used environment variable',
      fields: { 'variable-name': variable, 'variable-value': isSecret(name) ? '…' : value },
    });
  }
  return { given, former: formerSettings(environment), notices: [...notices, ...unrecognized(environment)] };
}

function formerSettings(environment: Environment): FormerSetting[] {
  return [...formerFlags].flatMap(([name, former]) => {
    const written = environmentName(name);
    const value = unquoted(environment[written] ?? '');
    if (value === '') return [];
    checkVariable(former.kind, written, value);
    return { name, former, value, written, advice };
  });
}

function advice(flag: FlagName, value?: string): string {
  return `set ${environmentName(flag)}${value ? `=${value}` : ''}`;
}

/**
 * Removes the quotes around a value, and the line end behind it. Files for environment variables are written with
 * quotes, which Docker and others take as a part of the value.
 */
export function unquoted(text: string): string {
  const trimmed = text.trim();
  return /^(["'])(.*)\1$/s.exec(trimmed)?.[2] ?? trimmed;
}

function checkVariable(kind: FlagKind<unknown>, variable: string, value: string): void {
  try {
    kind.parse(value);
  } catch (error) {
    if (!(error instanceof FlagValueError)) throw error;
    throw new ConfigError('invalid', `invalid value "${value}" for ${variable}: ${error.message}`);
  }
}

function unrecognized(environment: Environment): ConfigNotice[] {
  return Object.entries(environment)
    .filter(([variable]) => variable.startsWith('ETCD_') && !otherVariables.has(variable))
    .map(([variable, value = '']) => ({ variable, value, name: flagNameOf(variable) }))
    .filter(({ name }) => !isFlagName(name) && !formerFlags.has(name))
    .map(({ variable, value, name }) => {
      const similar = similarFlag(name);
      if (similar && accessFlags.has(similar) && !['', 'false'].includes(unquoted(value))) {
        const reason = `unknown variable ${variable}; without it, anybody might be able to connect`;
        throw new ConfigError('invalid', `${reason}. Write ${environmentName(similar)}`);
      }
      return {
        level: 'warn',
        message: 'unrecognized environment variable',
        fields: {
          // The value may be a password that is meant for another program.
          'environment-variable': variable,
          ...(similar && { 'what-to-do': `${advice(similar)} instead` }),
        },
      };
    });
}

function flagNameOf(variable: string): string {
  return variable.slice('ETCD_'.length).toLowerCase().replaceAll('_', '-');
}
