import type { RootLogger } from '../logging/root-logger.ts';

/** Exit status after an unhandled error; the same as for a Go program that panics. */
export const crashStatus = 2;

export function errorFields(error: unknown) {
  return error instanceof Error ? { error: error.message, stacktrace: error.stack } : { error: String(error) };
}

/**
 * Ensures that only the log prints anything. An unhandled error is logged as one `fatal` line and ends the process, and
 * Node's own warnings become `debug` lines. `server` says what kind of server the process is.
 */
export function guardProcess(log: RootLogger, server = 'member'): void {
  const crash = (error: unknown): void => {
    log.fatal('process/guard-process.ts', `unhandled error; the ${server} is stopping`, errorFields(error));
    process.exit(crashStatus);
  };
  process.on('uncaughtException', crash);
  process.on('unhandledRejection', crash);
  process.removeAllListeners('warning');
  const logger = log.named('process/guard-process.ts');
  process.on('warning', (warning) => {
    logger.debug('runtime warning', { name: warning.name, warning: warning.message });
  });
}
