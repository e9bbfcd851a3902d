import { Readable } from 'node:stream';
import { type CommandSpec, loadTool, runCtl, type Tool, type ToolName } from '@quorate/ctl';

type FlagSpec = NonNullable<CommandSpec['flags']>[number];

/** A command with one of its flags somewhere among its words. */
export interface FlagPosition {
  readonly line: readonly string[];
  /** The command, and the value that the flag must get. */
  readonly meaning: string;
}

const values = { string: 'x1', strings: 'x1', int: '7', uint: '7', duration: '7ms', bool: 'true' } as const;

/** Each flag of each command, in each spelling, before, between and after the command's words. */
export function* flagPositions(
  { subcommands = [], flags = [], persistentFlags = [], load }: CommandSpec,
  isWanted: (globalFlag: string) => boolean = () => true,
  words: readonly string[] = [],
  inherited: readonly FlagSpec[] = [],
): Generator<FlagPosition> {
  const passedOn = [...inherited, ...persistentFlags.filter(({ name }) => words.length > 0 || isWanted(name))];
  for (const next of subcommands) yield* flagPositions(next, isWanted, [...words, next.name], passedOn);
  if (load === undefined) return;
  const command = words.join(' ');
  for (const flag of [...flags, ...passedOn]) {
    const meaning = `${command} ${flag.name}=${flag.kind === 'duration' ? 7 : values[flag.kind]}`;
    for (const spelling of spellings(flag)) {
      for (let at = 0; at <= words.length; at++) yield { line: words.toSpliced(at, 0, ...spelling), meaning };
    }
  }
}

function spellings({ name, shorthand, kind }: FlagSpec): string[][] {
  const names = [`--${name}`, ...(shorthand === undefined ? [] : [`-${shorthand}`])];
  return names.flatMap((flag) => [[`${flag}=${values[kind]}`], kind === 'bool' ? [flag] : [flag, values[kind]]]);
}

/** One of our tools, whose commands only print their words, the flags that they were given, and their arguments. */
export async function echoingTool(name: ToolName): Promise<Tool> {
  const tool = await loadTool(name);
  const optional = (flags: readonly FlagSpec[] = []) => flags.map((flag) => ({ ...flag, required: false }));
  const echoing = (command: CommandSpec): CommandSpec => ({
    ...command,
    flags: optional(command.flags),
    ...(command.subcommands && { subcommands: command.subcommands.map(echoing) }),
    ...(command.load && { load: async () => echo }),
  });
  return { ...tool, root: echoing(tool.root) };
}

const echo: Awaited<ReturnType<NonNullable<CommandSpec['load']>>> = async ({ path, flags, args, io }) => {
  const names = path
    .flatMap((each) => [...(each.flags ?? []), ...(each.persistentFlags ?? [])])
    .map(({ name }) => name);
  const given = [...new Set(names)].filter((name) => flags.isGiven(name)).map((name) => `${name}=${flags.value(name)}`);
  io.stdout.write([...path.slice(1).map(({ name }) => name), ...given, ...args].join(' '));
};

/** Runs a tool in this process. Both of its outputs are in `printed`. */
export async function runHere(tool: Tool, line: readonly string[]): Promise<{ code: number; printed: string }> {
  let printed = '';
  const write = (text: string | Uint8Array) => {
    printed += text;
  };
  const output = { isTerminal: false, columns: 80, write };
  const interrupted = new AbortController().signal;
  const io = { stdin: Readable.from([]), stdout: output, stderr: output, env: {}, interrupted };
  return { code: await runCtl(tool, line, io), printed };
}
