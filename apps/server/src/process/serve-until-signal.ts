import { endBySignal } from '@quorate/node-ports';
import type { Logger } from '@quorate/ports';
import { hostTimerMsMax } from '@quorate/ports';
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

/** Reports a server's state to the service manager, and stops the server when the process is asked to end. */
export function serveUntilSignal(server: RunningServer, log: RootLogger): void {
  const notify = (state: ServiceState) =>
    notifyServiceManager(state, process.env, log.named('process/service-manager.ts'));
  void server.ready.then(() => notify('READY=1'));
  const stop = async () => {
    await Promise.all([notify('STOPPING=1'), server.stop()]);
  };
  stopOnSignals(stop, log.named('process/serve-until-signal.ts'), Math.max(stopMsDefault, server.stopMsMax ?? 0));
}

/** Time limit for stopping, in milliseconds, in case a member hangs in its last steps. */
const stopMsDefault = 15_000;

const stopSignals = ['SIGTERM', 'SIGINT'] as const;

/** Go's names for the signals, which operators know from etcd's log. */
const signalNames = { SIGTERM: 'terminated', SIGINT: 'interrupt' } as const;

/**
 * Stops the process cleanly on SIGTERM and SIGINT. After `stop`, the process ends with the same signal, so that its
 * parent sees the reason (status 143 or 130 in a shell). As process 1, for which signals have no default effect, it
 * exits with 0. A second signal ends it at once. Returns a function that removes the handlers.
 */
export function stopOnSignals(stop: () => Promise<void>, log: Logger, stopMsMax = stopMsDefault): () => void {
  let stopping = false;
  const handlers = stopSignals.map((signal) => {
    const handle = (): void => {
      if (stopping) {
        endBySignal(signal, 0);
        return;
      }
      stopping = true;
      log.info('received signal; shutting down', { signal: signalNames[signal] });
      const deadline = setTimeout(
        () => {
          log.warn('shutdown is taking too long; exiting now', { 'limit-ms': stopMsMax });
          endBySignal(signal, 0);
        },
        Math.min(stopMsMax, hostTimerMsMax),
      );
      stop()
        .catch((error: unknown) => log.error('failed to shut down gracefully', { error }))
        .finally(() => {
          clearTimeout(deadline);
          endBySignal(signal, 0);
        });
    };
    process.on(signal, handle);
    return { signal, handle };
  });
  return () => {
    for (const { signal, handle } of handlers) process.off(signal, handle);
  };
}
