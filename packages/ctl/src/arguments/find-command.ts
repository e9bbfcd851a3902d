import { type CommandSpec, flagsOfPath } from '../command-spec.ts';
import type { FlagSpec } from './flag-spec.ts';
import { FlagError, helpFlag, parseFlags } from './parse-flags.ts';

type Path = readonly CommandSpec[];

/** The command that the arguments name. */
export interface FoundCommand {
  /** The commands from the root to the one that was found. */
  readonly path: Path;
  /** The arguments without the words that name the command. */
  readonly typed: readonly string[];
  /** The first word that is neither a flag nor a command, if the command found only has subcommands. */
  readonly unknown: string | undefined;
  readonly isAbbreviated: boolean;
  /** Another word could be the command just as well, as in `--prefix get del`. */
  readonly isAmbiguous?: boolean;
}

/**
 * Finds the command that the arguments name. Flags may appear before, between and after its words, including flags of
 * the command itself. A word may be abbreviated as long as it is unambiguous.
 *
 * Whether a flag takes the next word depends on the command, so there are several readings. In that of etcd's tools, a
 * flag takes it unless the words so far have declared it a switch: `--prefix /app get` works. In the others, one for
 * each command, that command's flags decide: `--prefix get /app` works too.
 *
 * @param isStrict as in etcd's tools, a switch cannot precede its command if another command gives its name a value
 */
export function findCommand(root: CommandSpec, typed: readonly string[], isStrict = false): FoundCommand {
  const withValue = new Set(isStrict ? namesWithValue(root) : []);
  const asEtcd = follow([root], typed, flagsOfPath);
  const readings = candidatePaths([root], typed).flatMap((path) => {
    const flags = flagsOfPath(path).filter(({ name }) => !withValue.has(name));
    const found = follow([root], typed, (above) => [...flagsOfPath(above), ...flags]);
    return found.path.at(-1) === path.at(-1) ? [found] : [];
  });
  if (asEtcd.path.at(-1)?.load !== undefined) readings.unshift(asEtcd);
  const valid = readings.filter(hasValidFlags);
  const speltOut = valid.filter(({ isAbbreviated }) => !isAbbreviated);
  const [found, ...others] = speltOut.length > 0 ? speltOut : valid;
  if (found === undefined) return readings[0] ?? asEtcd;
  return { ...found, isAmbiguous: others.some(({ path }) => path.at(-1) !== found.path.at(-1)) };
}

/** The subcommand with this name, or the only one that starts with it. */
export function subcommandOf(command: CommandSpec | undefined, word: string): CommandSpec | undefined {
  const subcommands = command?.subcommands ?? [];
  const exact = subcommands.find(({ name }) => name === word);
  if (exact !== undefined) return exact;
  const candidates = subcommands.filter(({ name }) => name.startsWith(word));
  return candidates.length === 1 ? candidates[0] : undefined;
}

/** Follows the words down from the last command of a path. */
function follow(path: Path, typed: readonly string[], flagsAt: (path: Path) => readonly FlagSpec[]): FoundCommand {
  const command = path.at(-1);
  if (command?.subcommands === undefined) return { path, typed, unknown: undefined, isAbbreviated: false };
  const position = firstWordAt(typed, [helpFlag, ...flagsAt(path)]);
  const word = typed[position];
  const next = word === undefined ? undefined : subcommandOf(command, word);
  if (next === undefined) return { path, typed, unknown: command.load ? undefined : word, isAbbreviated: false };
  const found = follow([...path, next], typed.toSpliced(position, 1), flagsAt);
  return next.name === word ? found : { ...found, isAbbreviated: true };
}

/** The position of the first word that can name a command; -1 if there is none. */
function firstWordAt(typed: readonly string[], flags: readonly FlagSpec[]): number {
  for (let position = 0; position < typed.length; position++) {
    const word = typed[position] ?? '';
    if (word === '--') break;
    if (word !== '' && !word.startsWith('-')) return position;
    if (takesNext(word, flags)) position++;
  }
  return -1;
}

function takesNext(word: string, flags: readonly FlagSpec[]): boolean {
  if (!/^(--[^=]+|-[^=])$/.test(word)) return false;
  return flags.find(({ name, shorthand = '' }) => word === `--${name}` || word === `-${shorthand}`)?.kind !== 'bool';
}

/** The commands that can be run, and whose words were all typed somewhere. */
function candidatePaths(path: Path, typed: readonly string[]): Path[] {
  const { load, subcommands = [] } = path.at(-1) ?? {};
  const named = subcommands.filter(({ name }) => typed.some((word) => name.startsWith(word)));
  return [...(load === undefined ? [] : [path]), ...named.flatMap((next) => candidatePaths([...path, next], typed))];
}

function namesWithValue({ flags = [], persistentFlags = [], subcommands = [] }: CommandSpec): string[] {
  const own = [...flags, ...persistentFlags].filter(({ kind }) => kind !== 'bool');
  return [...own.map(({ name }) => name), ...subcommands.flatMap(namesWithValue)];
}

function hasValidFlags({ path, typed }: FoundCommand): boolean {
  try {
    parseFlags(flagsOfPath(path), typed);
    return true;
  } catch (error) {
    if (error instanceof FlagError) return false;
    throw error;
  }
}
