import { endBySignal } from '@quorate/node-ports/process';
import { hostTimerMsMax } from '@quorate/ports';
import { writeLastWords } from '../logging/gap-recorder.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import { notifyServiceManager, type ServiceState } from './service-manager.ts';

/** A running member or proxy. */
export interface RunningServer {
  /** Resolves when clients are served. For a member, this requires a quorum. */
  readonly ready: Promise<void>;
  /** Finishes pending requests and closes everything. A member transfers leadership first. Called at most once. */
  stop(): Promise<void>;
  /** How long `stop` may take, in milliseconds, if that is more than 15 s. */
  readonly stopMsMax?: number;
}

/** Time limit for stopping, in milliseconds, in case a member hangs in its last steps. */
const stopMsDefault = 15_000;

/** Go's names for the signals, which operators know from etcd's log. */
const signalNames = { SIGTERM: 'terminated', SIGINT: 'interrupt' } as const;

/**
 * Reports a server's state to the service manager, and stops the server on SIGTERM and SIGINT. The process then ends
 * with the same signal, so that its parent sees the reason (status 143 or 130 in a shell). As process 1, for which
 * signals have no default effect, it exits with 0. A second signal ends it at once.
 */
export function serveUntilSignal(server: RunningServer, log: RootLogger): void {
  const logger = log.named('process/serve-until-signal.ts');
  const notify = (state: ServiceState) =>
    notifyServiceManager(state, process.env, log.named('process/service-manager.ts'));
  void server.ready.then(() => notify('READY=1'));
  const stopMsMax = Math.min(Math.max(stopMsDefault, server.stopMsMax ?? 0), hostTimerMsMax);
  let isStopping = false;
  const stop = (signal: keyof typeof signalNames) => {
    if (isStopping) return endBySignal(signal, 0);
    isStopping = true;
    const end = () => {
      writeLastWords();
      endBySignal(signal, 0);
    };
    logger.info('received signal; shutting down', { signal: signalNames[signal] });
    setTimeout(() => {
      logger.warn('shutdown is taking too long; exiting now', { 'limit-ms': stopMsMax });
      end();
    }, stopMsMax);
    Promise.all([notify('STOPPING=1'), server.stop()])
      .catch((error: unknown) => logger.error('failed to shut down gracefully', { error }))
      .finally(end);
  };
  process.on('SIGTERM', stop).on('SIGINT', stop);
}
