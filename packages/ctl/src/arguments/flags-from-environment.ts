import { CtlError, exitCode } from '../ctl-error.ts';
import type { CtlIo } from '../ctl-io.ts';
import type { FlagSpec } from './flag-spec.ts';
import { formatFlagValue, parseFlagValue } from './flag-value.ts';
import type { Flags } from './flags.ts';

/** Variables with the prefix that do not set a flag. */
const otherVariables = new Set(['ETCDCTL_API', 'ETCDCTL_WATCH_KEY', 'ETCDCTL_WATCH_RANGE_END']);

/** The environment variable that sets a flag. */
export function variableOf(prefix: string, flag: string): string {
  return `${prefix}_${flag.toUpperCase().replaceAll('-', '_')}`;
}

/**
 * Sets flags that were not given from the variables `<PREFIX>_<FLAG>`. Warns about variables with the prefix that match
 * no flag, by name only: the value may be a password.
 *
 * @throws {CtlError} if a flag was given and its variable is set too, or if a value is invalid for its flag
 */
export function setFlagsFromEnvironment(flags: Flags, specs: readonly FlagSpec[], prefix: string, io: CtlIo): void {
  const known = new Set(otherVariables);
  for (const spec of specs) {
    const variable = variableOf(prefix, spec.name);
    known.add(variable);
    const given = io.env[variable];
    if (given === undefined) continue;
    if (flags.isGiven(spec.name)) throw conflict(variable);
    const text = asWritten(spec.name, given);
    if (text === '') continue;
    try {
      flags.set(spec.name, parseFlagValue(spec.kind, text));
    } catch (error) {
      if (error instanceof CtlError) throw error;
      const reason = error instanceof Error ? error.message : String(error);
      throw new CtlError(exitCode.badArguments, `invalid value ${JSON.stringify(text)} for ${variable}: ${reason}`);
    }
  }
  for (const name of Object.keys(io.env)) {
    if (name.startsWith(`${prefix}_`) && !known.has(name)) {
      io.stderr.write(`${warning('unrecognized environment variable', name)}\n`);
    }
  }
}

/**
 * The value of a variable without what is left in it by files for environment variables, e.g. those of containers, and
 * by secrets read from files: a line break, and the quotes and spaces around the value. A password may contain all but
 * the first.
 */
function asWritten(flag: string, text: string): string {
  const line = text.replace(/\r?\n$/, '');
  if (flag === 'password') return line;
  const bare = line.replace(/^\s*(["'])(.*)\1\s*$/s, '$2');
  return flag === 'user' ? bare : bare.trim();
}

/**
 * Prints the current values of the flags as the environment variables that would set them, one per line, sorted by
 * name. Hidden flags and passwords are left out.
 */
export function flagsAsVariables(flags: Flags, specs: readonly FlagSpec[], prefix: string): string {
  return specs
    .filter(({ hidden }) => hidden !== true)
    .map(({ name, kind }) => ({ name, text: withoutSecret(name, formatFlagValue(kind, flags.value(name))) }))
    .sort((one, other) => (one.name < other.name ? -1 : 1))
    .map(({ name, text }) => `${variableOf(prefix, name)}=${text}\n`)
    .join('');
}

function withoutSecret(flag: string, text: string): string {
  if (flag === 'password' || flag === 'auth-jwt-token') return text && '…';
  return flag === 'user' ? text.replace(/:.*/s, ':…') : text.replace(/:\/\/[^/]*@/g, '://…@');
}

/** etcdctl logs the same text. */
function conflict(variable: string): CtlError {
  return new CtlError(
    exitCode.error,
    `conflicting environment variable ${JSON.stringify(variable)} is shadowed by corresponding command-line flag (either unset environment variable or disable flag)`,
  );
}

/** A warning as one line of JSON, the way etcd's client logs it. */
function warning(message: string, variable: string): string {
  return JSON.stringify({ level: 'warn', msg: message, 'environment-variable': variable });
}
