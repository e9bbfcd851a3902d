import { parseArguments } from '@quorate/go-text';
import { refuseUsage } from './config-error.ts';
import { type FlagKind, FlagValueError } from './flag-kind.ts';
import { type FlagName, flagDefinition, ignoredFlags, isFlagName } from './flags.ts';
import { type FormerSetting, formerFlags } from './former-flags.ts';
import { similarFlag } from './similar-name.ts';

/** The parsed command line. */
export interface CommandLine {
  /** The values of the given flags as text; if a flag is repeated, the last one counts, but some lists add up. */
  readonly given: ReadonlyMap<FlagName, string>;
  readonly former: readonly FormerSetting[];
  readonly configFile: string;
  readonly checkConfig: boolean;
  readonly version: boolean;
  readonly help: boolean;
  /** The first word that is not a flag; parsing stops there. */
  readonly stray: string | undefined;
}

const booleanSwitches = new Set(['check-config', 'version', 'help', 'h']);

/** Parses a member's flags. Throws a `ConfigError` with code `usage`. */
export function parseCommandLine(words: readonly string[]): CommandLine {
  const given = new Map<FlagName, string>();
  const former = new Map<string, FormerSetting>();
  const switches = new Map<string, string>();
  const { args } = parseArguments<string>(words, {
    find(name) {
      const isKnown = kindOf(name) || booleanSwitches.has(name) || name === 'config-file' || ignoredFlags.has(name);
      return isKnown ? name : refuseUsage(`flag provided but not defined: -${name}${adviceFor(name)}`);
    },
    isSwitch: (name) => kindOf(name)?.isBoolean ?? booleanSwitches.has(name),
    set(name, value) {
      const kind = kindOf(name);
      if (kind) checkValue(name, kind, value);
      const old = formerFlags.get(name);
      if (old) former.set(name, { name, former: old, value, written: `--${name}`, advice });
      else if (addsUp(name) && given.has(name)) given.set(name, `${given.get(name)},${value}`);
      else if (isFlagName(name)) given.set(name, value);
      else switches.set(name, value);
    },
    refuse: refuseUsage,
  });
  return {
    given,
    former: [...former.values()],
    configFile: switches.get('config-file') ?? '',
    checkConfig: switches.get('check-config') === 'true',
    version: switches.get('version') === 'true',
    help: switches.get('help') === 'true' || switches.get('h') === 'true',
    stray: args[0],
  };
}

function addsUp(name: string): name is 'feature-gates' | 'quota-prefix' {
  return name === 'feature-gates' || name === 'quota-prefix';
}

function kindOf(name: string): FlagKind<unknown> | undefined {
  return isFlagName(name) ? flagDefinition(name).kind : formerFlags.get(name)?.kind;
}

function advice(flag: FlagName, value?: string): string {
  return `use --${flag}${value ? `=${value}` : ''}`;
}

/** Names the flag that the user probably means. Empty if there is none. */
function adviceFor(name: string): string {
  const similar = similarFlag(name);
  return similar ? `; did you mean --${similar}?` : '';
}

function checkValue(name: string, kind: FlagKind<unknown>, value: string): void {
  try {
    kind.parse(value);
  } catch (error) {
    if (!(error instanceof FlagValueError)) throw error;
    const what = kind.isBoolean ? `invalid boolean value "${value}" for` : `invalid value "${value}" for flag`;
    refuseUsage(`${what} -${name}: ${error.message}`);
  }
}
