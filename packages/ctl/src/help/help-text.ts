import type { FlagSpec } from '../arguments/flag-spec.ts';
import { formatFlagValue } from '../arguments/flag-value.ts';
import { type CommandSpec, inheritedFlags, localFlags, type Tool } from '../command-spec.ts';

/** Minimum width of the command column. */
const commandColumnMin = 11;

/** The heading for commands without a group, if others have one. */
const otherCommands = 'Utility commands';

/** The help text for the last command in a path. The format is that of Go's cobra. */
export function helpText(tool: Tool, path: readonly CommandSpec[]): string {
  const usage = usageText(tool, path);
  if (tool.helpStyle !== 'etcdctl') return usage;
  const { long, short } = path.at(-1) ?? tool.root;
  const options = `Use "${tool.name} options" for a list of global command-line options (applies to all commands).`;
  return `${(long ?? short).trimEnd()}\n\n${usage}${options}\n`;
}

/** The part of the help text that also follows an error in the flags. */
export function usageText(tool: Tool, path: readonly CommandSpec[]): string {
  const command = path.at(-1) ?? tool.root;
  const isRoot = path.length === 1;
  const words = [tool.name, ...path.slice(1).map(({ name }) => name)].join(' ');
  const lines = ['Usage:', `  ${command.subcommands ? `${words} [command]` : usageLine(words, command)}`];
  for (const [heading, commands] of groupsOf(command))
    lines.push('', heading, ...commandLines(words, byName(commands)));
  // etcdctl lists the flags of all commands in `options` alone.
  const hidesGlobal = tool.helpStyle === 'etcdctl';
  if (!isRoot || !hidesGlobal) {
    const help: FlagSpec = {
      name: 'help',
      shorthand: 'h',
      kind: 'bool',
      value: false,
      usage: `help for ${isRoot ? tool.name : command.name}`,
    };
    lines.push('', 'Flags:', ...flagLines([...localFlags(path), help]));
  }
  const inherited = inheritedFlags(hidesGlobal ? path.slice(1) : path);
  if (inherited.length > 0) lines.push('', 'Global Flags:', ...flagLines(inherited));
  const common = (tool.root.persistentFlags ?? []).filter(({ isCommon }) => isCommon);
  if (common.length > 0)
    lines.push('', 'Common Global Flags:', ...flagLines(common.map((flag) => withFormatsOf(command, flag))));
  if (command.subcommands) lines.push('', `Use "${words} [command] --help" for more information about a command.`);
  return `${lines.join('\n')}\n`;
}

/** Most commands print a message of the server, which has no table. */
const formatsOfMost = ['fields', 'json', 'protobuf', 'simple', 'yaml'];

function withFormatsOf({ subcommands, formats = formatsOfMost }: CommandSpec, flag: FlagSpec): FlagSpec {
  if (flag.name !== 'write-out' || subcommands !== undefined) return flag;
  return { ...flag, usage: `set the output format (${formats.join(', ')})` };
}

/** Describes flags, one per line, sorted by name. */
export function flagLines(flags: readonly FlagSpec[]): string[] {
  const sorted = byName(flags);
  const cells = sorted.map(flagCell);
  const width = Math.max(...cells.map((cell) => cell.length));
  return sorted.map((flag, index) => `${(cells[index] ?? '').padEnd(width)}   ${flag.usage}${defaultOf(flag)}`);
}

export function usageLine(words: string, command: CommandSpec): string {
  return [words, command.parameters, command.hidesFlags === true ? undefined : '[flags]'].filter(Boolean).join(' ');
}

export function groupsOf({ subcommands = [] }: CommandSpec): ReadonlyMap<string, readonly CommandSpec[]> {
  const isGrouped = subcommands.some(({ group }) => group !== undefined);
  const headingOf = ({ group }: CommandSpec) => (isGrouped ? (group ?? otherCommands) : 'Available Commands:');
  const visible = subcommands.filter(({ hidden }) => hidden !== true);
  return Map.groupBy(visible, headingOf);
}

function commandLines(words: string, commands: readonly CommandSpec[]): string[] {
  const width = Math.max(commandColumnMin, ...commands.map(({ name }) => name.length));
  return commands.map(({ name, short, group, subcommands }) => {
    const more = group && subcommands ? `. Use \`${words} ${name} --help\` to see subcommands` : '';
    return `  ${name.padEnd(width)} ${short}${more}`;
  });
}

export function byName<T extends { readonly name: string; readonly hidden?: boolean }>(items: readonly T[]): T[] {
  const visible = items.filter(({ hidden }) => hidden !== true);
  return visible.sort((one, other) => (one.name < other.name ? -1 : 1));
}

function flagCell({ name, shorthand, kind }: FlagSpec): string {
  const type = kind === 'bool' ? '' : ` ${kind}`;
  return `  ${shorthand ? `-${shorthand}, ` : '    '}--${name}${type}`;
}

/** A flag's default, unless it is the zero of its type. */
export function shownDefault(flag: FlagSpec): string | undefined {
  const value = formatFlagValue(flag.kind, flag.value);
  return ['', 'false', '0', '[]'].includes(value) ? undefined : value;
}

function defaultOf(flag: FlagSpec): string {
  const value = shownDefault(flag);
  if (value === undefined) return '';
  return ` (default ${flag.kind === 'string' ? JSON.stringify(value) : value})`;
}
