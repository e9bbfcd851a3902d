import { findCommand } from './arguments/find-command.ts';
import { FlagError, parseFlags } from './arguments/parse-flags.ts';
import { type CommandSpec, flagsOfPath, type Tool } from './command-spec.ts';
import { badArguments, CtlError, exitCode } from './ctl-error.ts';
import { type CtlIo, writeText } from './ctl-io.ts';

/** The only API version left. Scripts still select it with `ETCDCTL_API`. */
const apiVersion = '3';

/** The position from which the arguments of a command may be any bytes. All others are text. */
const bytesFrom = new Map([
  ...['get', 'put', 'del', 'watch', 'lock', 'elect'].map((name) => [name, 0] as const),
  ['role grant-permission', 2],
  ['role revoke-permission', 1],
]);

/**
 * Runs a command of a tool and returns the exit code, once all output has been taken. Errors are printed to standard
 * error.
 *
 * @param typed the arguments after the tool's name
 */
export async function runCtl(tool: Tool, typed: readonly string[], io: CtlIo): Promise<number> {
  try {
    return await run(tool, typed, io);
  } catch (error) {
    if (!(error instanceof CtlError)) throw error;
    if (error.message !== '') writeText(io.stderr, `Error: ${error.message}\n`);
    if (tool.showsHints && error.hint !== undefined) writeText(io.stderr, `Hint: ${error.hint}\n`);
    return error.exitCode;
  } finally {
    await Promise.all([io.stdout.flushed?.(), io.stderr.flushed?.()]);
  }
}

async function run(tool: Tool, typed: readonly string[], io: CtlIo): Promise<number> {
  const version = tool.environmentPrefix && io.env[`${tool.environmentPrefix}_API`];
  if (version && version !== apiVersion) {
    io.stderr.write(`unsupported API version: ${version}\n`);
    return exitCode.error;
  }
  const { path, typed: rest, unknown, isAmbiguous } = findCommand(tool.root, typed, !tool.showsHints);
  const command = path.at(-1) ?? tool.root;
  if (isAmbiguous) throw new CtlError(exitCode.error, 'two of the words could be the command: write the command first');
  // Below the first word, etcd's tools show the help for a misspelt command, and succeed.
  if (unknown !== undefined && (path.length === 1 || tool.showsHints)) {
    throw await unknownCommand(tool, path, typed, unknown);
  }
  try {
    const parsed = parseFlags(flagsOfPath(path), rest);
    if (parsed.wantsHelp) return await showHelp(tool, path, io);
    if (command.load === undefined) {
      await showHelp(tool, path, io);
      if (command.needsSubcommand !== true && (parsed.args.length === 0 || !tool.showsHints)) return exitCode.ok;
      throw new CtlError(exitCode.error, `"${wordsOf(path)}" needs a subcommand`);
    }
    const { flags, args, argsBeforeDash } = parsed;
    const missing = flagsOfPath(path).filter(({ name, required }) => required === true && !flags.isGiven(name));
    if (missing[0])
      throw new FlagError(`required flag(s) ${missing.map(({ name }) => `"${name}"`).join(', ')} not set`);
    const notText = args.slice(0, bytesFrom.get(wordsOf(path.slice(1)))).findIndex((arg) => !arg.isWellFormed());
    if (notText >= 0) throw badArguments(`argument ${notText + 1} is not valid UTF-8`);
    const work = await command.load();
    return (await work({ args, argsBeforeDash, typed, flags, io, tool, path })) ?? exitCode.ok;
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    const { usageText } = await import('./help/help-text.ts');
    const { flagHint } = await import('./help/suggestions.ts');
    const names = flagsOfPath(path).map(({ name }) => name);
    // Scripts know etcd's tools, which print the whole usage. People would have to scroll back to the error.
    const usage = tool.showsHints ? `Run '${wordsOf(path)} --help' for usage.` : usageText(tool, path);
    // From a shadow, status 1 means a difference.
    const status = command.name === 'shadow' ? exitCode.badArguments : exitCode.error;
    throw new CtlError(status, `${error.message}\n${usage}`, flagHint(names, error.message));
  }
}

async function unknownCommand(
  tool: Tool,
  path: readonly CommandSpec[],
  typed: readonly string[],
  word: string,
): Promise<CtlError> {
  const { misspeltFlag, suggestions } = await import('./help/suggestions.ts');
  const usage = `Run '${wordsOf(path)} --help' for usage.`;
  // The word after an unknown flag was taken for its value.
  const flag = tool.showsHints ? misspeltFlag(tool.root, typed) : undefined;
  if (flag !== undefined) return new CtlError(exitCode.error, `unknown flag: ${flag.typed}\n${usage}`, flag.hint);
  const near = suggestions(path.at(-1) ?? tool.root, word);
  return new CtlError(exitCode.error, `unknown command "${word}" for "${wordsOf(path)}"${near}\n${usage}`);
}

function wordsOf(path: readonly CommandSpec[]): string {
  return path.map(({ name }) => name).join(' ');
}

async function showHelp(tool: Tool, path: readonly CommandSpec[], io: CtlIo): Promise<number> {
  const { helpText } = await import('./help/help-text.ts');
  io.stdout.write(helpText(tool, path));
  return exitCode.ok;
}
