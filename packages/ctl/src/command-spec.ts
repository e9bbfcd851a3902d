import type { Completion, FlagSpec } from './arguments/flag-spec.ts';
import type { Flags } from './arguments/flags.ts';
import type { CtlIo } from './ctl-io.ts';

/** Runs a command. May resolve with an exit code. */
export type CommandRun = (context: CommandContext) => Promise<number | undefined> | Promise<void>;

/**
 * A command as the parser, the help text and completion see it. The code that runs it is only loaded when it is called.
 */
export interface CommandSpec {
  readonly name: string;
  /** The arguments in the usage line, e.g. `<key> [range_end]`. */
  readonly parameters?: string;
  readonly short: string;
  readonly long?: string;
  readonly flags?: readonly FlagSpec[];
  /** Flags that the subcommands accept too. */
  readonly persistentFlags?: readonly FlagSpec[];
  readonly subcommands?: readonly CommandSpec[];
  /** Fail if no subcommand is given. As in etcd's tools, other commands with subcommands then show their help. */
  readonly needsSubcommand?: boolean;
  /** The heading over the command in the help text of its parent. */
  readonly group?: string;
  /** Leave out `[flags]` at the end of the usage line. */
  readonly hidesFlags?: boolean;
  /** The command works but is not listed in the help text. */
  readonly hidden?: boolean;
  /** What shell completion offers for each argument. */
  readonly completes?: readonly Completion[];
  /** The formats of `--write-out` that the command supports, if they are not those of most commands. */
  readonly formats?: readonly string[];
  readonly load?: () => Promise<CommandRun>;
}

/** A command-line tool: its name, its commands and its style of output. */
export interface Tool {
  readonly name: string;
  readonly root: CommandSpec;
  /** Environment variables named `<prefix>_<FLAG>` set the flags of the root command. */
  readonly environmentPrefix: string | undefined;
  /** With `etcdctl`, only the command `options` lists the flags of the root command. */
  readonly helpStyle: 'etcdctl' | 'cobra';
  /** Whether errors may be followed by a hint on what to try next. */
  readonly showsHints: boolean;
}

/** What a command runs with. */
export interface CommandContext {
  /** The arguments other than flags. */
  readonly args: readonly string[];
  /** How many of `args` came before `--`; `undefined` if there was no `--`. */
  readonly argsBeforeDash: number | undefined;
  /** Everything after the tool's name, exactly as typed. */
  readonly typed: readonly string[];
  readonly flags: Flags;
  readonly io: CtlIo;
  readonly tool: Tool;
  /** The commands from the tool's root to this one. */
  readonly path: readonly CommandSpec[];
}

/** All flags of the last command in a path: its own, and the persistent ones of its parents. */
export function flagsOfPath(path: readonly CommandSpec[]): FlagSpec[] {
  return [...localFlags(path), ...inheritedFlags(path)];
}

/** The flags that the last command in a path defines itself, including its persistent ones. */
export function localFlags(path: readonly CommandSpec[]): FlagSpec[] {
  const command = path.at(-1);
  return [...(command?.flags ?? []), ...(command?.persistentFlags ?? [])];
}

/** The flags that the last command in a path inherits from its parents. */
export function inheritedFlags(path: readonly CommandSpec[]): FlagSpec[] {
  return path.slice(0, -1).flatMap((command) => command.persistentFlags ?? []);
}
