import { endProgram } from '@quorate/node-ports/process';
import { ConfigError } from '../config/config-error.ts';
import { visibleArguments } from '../config/visible-arguments.ts';
import { withoutSecrets } from '../config/without-secrets.ts';
import { openLog, type RootLogger } from '../logging/root-logger.ts';
import { crashStatus, guardProcess } from '../process/guard-process.ts';
import { type RunningServer, serveUntilSignal } from '../process/serve-until-signal.ts';
import { type AddressFlags, isListenError, listenFailure } from '../terminal/listen-failure.ts';
import { groupHelp, startHelp } from './help-text.ts';
import { flagsOfStart, parseFlags } from './parse-flags.ts';
import type { FlagTable, SubCommand, ValuesOf } from './sub-command.ts';

/** Runs the process as a proxy. `words` are the arguments after the sub-command's name. */
export async function runSubCommand<Flags extends FlagTable>(
  command: SubCommand<Flags>,
  words: readonly string[],
): Promise<void> {
  const flags = flagsOfStart(words);
  if (flags === undefined) return await endProgram(0, { stdout: groupHelp(command) });
  try {
    const parsed = parseFlags(command.flags, flags);
    if (parsed.wantsHelp) return await endProgram(0, { stdout: `${command.about}\n\n${startHelp(command)}` });
    const isDebug = Reflect.get(parsed.values, 'debug') === true;
    const log = openLog({
      level: isDebug ? 'debug' : 'info',
      format: 'json',
      outputs: ['stderr'],
      rotation: undefined,
    });
    guardProcess(log, command.name);
    log.named('sub-command/run-sub-command.ts').info('Running: ', { args: visibleArguments() });
    serveUntilSignal(await startOrEnd(command, parsed.values, log), log);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    const usage = error.code === 'usage' ? `Error: ${error.message}\n${startHelp(command)}` : `${error.message}\n`;
    await endProgram(1, { stderr: withoutSecrets(usage) });
  }
}

/** Starts a proxy. If it cannot listen on its address, prints the reason and ends the process. */
async function startOrEnd<Flags extends FlagTable>(
  command: SubCommand<Flags>,
  values: ValuesOf<Flags>,
  log: RootLogger,
): Promise<RunningServer> {
  try {
    return await command.start(values, log);
  } catch (error) {
    if (!isListenError(error)) throw error;
    const { text, advice } = listenFailure(error, addressFlags(values, error.port));
    return await endProgram(crashStatus, { stderr: `${text} ${advice}\n` });
  }
}

function addressFlags(values: Readonly<Record<string, unknown>>, port: number | undefined): AddressFlags {
  if (!String(values['listen-addr']).endsWith(`:${port}`)) return { listen: 'metrics-addr' };
  return { listen: 'listen-addr', advertise: 'advertise-client-url' in values ? 'advertise-client-url' : undefined };
}
