import { basename } from 'node:path';
import { isatty } from 'node:tty';
import { decodeText } from '@quorate/go-text/decode';
import { startupFiles } from '@quorate/node-ports/blocking';
import { endProgram } from '@quorate/node-ports/process';
import { type ConfigFile, type ProgramPlan, readConfig } from '../config/read-config.ts';
import type { LogSettings, ServerConfig } from '../config/server-config.ts';
import { visibleArguments } from '../config/visible-arguments.ts';
import { GapRecorder } from '../logging/gap-recorder.ts';
import { openLogOutput } from '../logging/open-log-output.ts';
import { openLog, type RootLogger } from '../logging/root-logger.ts';
import { findProgram } from '../terminal/find-program.ts';
import { createTerminalLog } from '../terminal/terminal-log.ts';
import { versionText } from '../version.ts';
import { guardProcess } from './guard-process.ts';
import { type RunningServer, serveUntilSignal } from './serve-until-signal.ts';

/** Starts a member. Resolves as soon as the member can be stopped, which may be before it is ready. */
export type StartServer = (config: ServerConfig, log: RootLogger, file?: ConfigFile) => Promise<RunningServer>;

/** Does what `--check-config` asks for. */
type CheckConfig = (
  plan: Exclude<ProgramPlan, { action: 'print' }>,
) => Promise<{ stdout: string; stderr: string; exitCode: number }>;

/** Exit status after a failure; the same as after etcd's fatal log lines. */
export const failedStatus = 1;

const defaultLog: LogSettings = { level: 'info', format: 'json', outputs: ['stderr'], rotation: undefined };

/** Runs the `quorate` process: reads the configuration, opens the log, and runs the member until the end. */
export async function runProgram(start: StartServer, check: CheckConfig): Promise<void> {
  const words = process.argv.slice(2);
  const planWith = (read: (path: string) => Uint8Array) =>
    readConfig({ words, environment: process.env, readFile: (path) => decodeText(read(path)), versionText });
  let file: ConfigFile | undefined;
  const plan = await planWith((path) => {
    file = { path, planWith };
    return startupFiles.readFileSync(path);
  });
  if (plan.action === 'print') return await endProgram(plan.exitCode, plan);
  if (plan.isCheck) {
    const result = await check(plan);
    return await endProgram(result.exitCode, result);
  }
  const log = terminalLog(plan) ?? openLogOrEnd(plan.action === 'serve' ? plan.config.log : defaultLog);
  guardProcess(log);
  const logger = log.named('process/run-program.ts');
  const configLogger = log.named('config/read-config.ts');
  logger.info('Running: ', { args: visibleArguments() });
  for (const notice of plan.notices) configLogger[notice.level](notice.message, notice.fields);
  if (plan.action === 'refuse') {
    logger.warn('failed to verify flags', { error: plan.reason });
    process.exitCode = failedStatus;
    return;
  }
  try {
    const server = await start(plan.config, log, file);
    serveUntilSignal(server, log);
    // `quorate dev` waits for this. The callback takes the error if it has ended meanwhile.
    void server.ready.then(() => process.send?.('ready', () => {}));
  } catch (error) {
    log.fatal('process/run-program.ts', 'failed to start', { error });
    process.exit(failedStatus);
  }
}

/** Programs that start `etcd` may give it a terminal, and wait for lines of its log. */
function isCalledEtcd(): boolean {
  return (process.env.QUORATE_CALLED_AS ?? basename(process.argv[1] ?? '')).startsWith('etcd');
}

/** The log for a person who runs `quorate` at a terminal and has not chosen a log format; otherwise undefined. */
function terminalLog(plan: Exclude<ProgramPlan, { action: 'print' }>): RootLogger | undefined {
  const config = plan.action === 'serve' ? plan.config : undefined;
  const [output, ...others] = (config?.log ?? defaultLog).outputs;
  const descriptor = output === 'stdout' ? 1 : 2;
  const isStandard = (output === 'stdout' || output === 'stderr') && others.length === 0;
  if (plan.isLogChosen || isCalledEtcd() || !isStandard || !isatty(descriptor)) return undefined;
  const { NO_COLOR: noColour = '', TERM: kind } = process.env;
  const lineFor = ({ lines }: { lines: number }) => `${lines} lines were lost\n`;
  const writer = new GapRecorder(openLogOutput(output, undefined), { lineFor, warn() {} });
  return createTerminalLog({
    write: (text) => writer.write(text),
    isColoured: noColour === '' && kind !== 'dumb',
    server: findProgram('quorate'),
    tool: findProgram('quoratectl'),
    config,
  });
}

function openLogOrEnd(settings: LogSettings): RootLogger {
  try {
    return openLog(settings);
  } catch (error) {
    const log = openLog(defaultLog);
    log.fatal('process/run-program.ts', 'failed to open the log', { error, 'log-outputs': settings.outputs });
    process.exit(failedStatus);
  }
}
