import type { Damage, MemberEnd } from '@quorate/member';
import type { Logger } from '@quorate/ports';
import { hostTimerMsMax } from '@quorate/ports';
import type { RunningServer } from '../process/serve-until-signal.ts';

/** The damaged member gets at least this long to stop, in milliseconds. Its disk may hang. */
const stopMsMin = 30_000;

export interface RestartOptions {
  /** Starts the member, which reports its end to `onEnd`. `damage` is why it has ended before. */
  serve(onEnd: (end: MemberEnd) => void, damage: Damage | undefined): Promise<RunningServer>;
  /** Called when the member has ended for good. */
  onEnd(server: RunningServer, end: MemberEnd): void;
  readonly stopMsMax?: number;
  readonly logger: Logger;
}

/**
 * Runs a member, and starts it again in this process whenever it ends to repair its database. That cannot go on
 * forever: such a start either counts as a repair or fails.
 */
export async function restartAfterDamage(options: RestartOptions): Promise<RunningServer> {
  const { serve, onEnd, logger, stopMsMax = 0 } = options;
  const ready = Promise.withResolvers<void>();
  let isStopping = false;
  /** Undefined if a restart has failed or was called off. */
  let current: Promise<RunningServer | undefined>;
  const outer: RunningServer = {
    ready: ready.promise,
    stopMsMax,
    async stop() {
      isStopping = true;
      await (await current)?.stop();
    },
  };

  async function start(damage?: Damage): Promise<RunningServer> {
    const server = await serve(ended, damage);
    void server.ready.then(ready.resolve);
    return server;
  }

  function ended(end: MemberEnd): void {
    if (end.kind !== 'damaged') onEnd(outer, end);
    else if (!isStopping) {
      logger.warn('restarting the member to replace its damaged database', { error: end.damage.problem });
      current = current
        .then((server) => server && stopped(server, Math.max(stopMsMin, stopMsMax)))
        .then(() => (isStopping ? undefined : start(end.damage)))
        .catch((error: unknown) => void onEnd(outer, { kind: 'failed', error }));
    }
  }

  current = start();
  await current;
  return outer;
}

/** A damaged database may fail its last commit. It is closed all the same. */
function stopped(server: RunningServer, stopMsMax: number): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const timer = setTimeout(
    () => reject(new Error('the member with the damaged database does not stop')),
    Math.min(stopMsMax, hostTimerMsMax),
  );
  server.stop().then(resolve, () => resolve());
  return promise.finally(() => clearTimeout(timer));
}
