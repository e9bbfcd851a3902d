import type { Clock } from '@quorate/ports';
import type { MemberEnd } from '../replica/lifecycle.ts';
import { IncompleteLogError } from '../state/member-error.ts';
import type { Machine } from './machine.ts';
import type { MemberSettings } from './member-settings.ts';
import type { Start } from './open-member.ts';
import { type StartedMember, startMember } from './start-member.ts';
import { stopMsMaxOf } from './stop-member.ts';

/**
 * How long a member that has ended gets to stop, in milliseconds. Its disk may hang. One that starts again needs its
 * files closed, and one that has failed for good has nothing left to save.
 */
const endedStopMsMin = 30_000;
const failedStopMsMax = 3000;

export interface RunningMember extends Omit<StartedMember, 'ended' | 'isUnused'> {
  /** How long `stop` may take on a disk that works, in milliseconds. */
  readonly stopMsMax: number;
}

/**
 * Runs a member: decides how it starts, opens it, and keeps its background tasks going. This is the only way in which
 * the server and the simulator get one. Resolves as soon as it can be stopped, even if it still waits for a quorum.
 * Until then, `signal` cancels the start.
 *
 * Whenever the member ends to repair itself, it is started again. That cannot go on forever: such a start counts as a
 * repair, fails, or waits for a replacement. `onEnd` is called when it has ended for good, and was stopped.
 */
export async function runMember(
  settings: MemberSettings,
  machine: Machine,
  onEnd: (end: MemberEnd) => void,
  signal: AbortSignal = new AbortController().signal,
): Promise<RunningMember> {
  const logger = machine.log.named('assembly/run-member.ts');
  const stopMsMax = stopMsMaxOf(settings.electionMs);
  const ready = Promise.withResolvers<void>();
  const restarts = new AbortController();
  let [hasAskedAgain, hasServed] = [false, false];
  void ready.promise.then(() => (hasServed = true));
  /** Undefined if a restart has failed or was called off. */
  let current: Promise<StartedMember | undefined> = start(undefined, signal);

  async function start(cause: Start['cause'], signal: AbortSignal): Promise<StartedMember> {
    signal.throwIfAborted();
    const started = await startMember(settings, machine, cause, signal);
    void started.ready.then(ready.resolve);
    void started.ended.then((end) => {
      current = afterEnd(started, end);
    });
    return started;
  }

  async function afterEnd(started: StartedMember, end: MemberEnd): Promise<StartedMember | undefined> {
    const isIncomplete = end.kind === 'failed' && end.error instanceof IncompleteLogError;
    const damage = end.kind === 'damaged' ? end.damage : undefined;
    // A founder whose peers were slow to respond may have missed that it has a successor. So may an old volume.
    const mayHaveSuccessor = () => started.isUnused() || (settings.autoReplace === true && !hasServed);
    const asksAgain = end.kind === 'removed' && mayHaveSuccessor() && !hasAskedAgain;
    hasAskedAgain ||= asksAgain;
    const isFinal = !damage && !asksAgain && !(isIncomplete && settings.autoReplace);
    if (isFinal) logger.info('the member has ended; stopping', 'error' in end ? { error: end.error } : {});
    else if (damage) logger.warn('restarting the member to replace its damaged database', { error: damage.problem });
    else if (asksAgain)
      logger.warn('restarting the member, which was removed before this start, to find its successor');
    else logger.warn('restarting the member to have it replaced, because its log lacks entries that it acknowledged');
    const limitMs = isFinal && end.kind === 'failed' ? failedStopMsMax : Math.max(endedStopMsMin, stopMsMax);
    const hasStopped = await stopsWithin(limitMs, started, machine.clock);
    const fail = (error: unknown) => void (restarts.signal.aborted || onEnd({ kind: 'failed', error }));
    if (isFinal) onEnd(end);
    else if (hasStopped) return start(asksAgain ? 'removed' : damage, restarts.signal).catch(fail);
    else fail(new Error('the member with the damaged database does not stop'));
    return started;
  }

  await current;
  return {
    ready: ready.promise,
    stopMsMax,
    async stop() {
      restarts.abort();
      // A failure during the stop is reported first.
      await (await current)?.stop().finally(() => current);
    },
  };
}

/** A damaged database may fail its last commit. It is closed all the same. */
function stopsWithin(limitMs: number, started: StartedMember, clock: Clock): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const timer = clock.setTimer(limitMs, () => resolve(false));
  void Promise.allSettled([started.stop()]).then(() => resolve(true));
  return promise.finally(() => timer.cancel());
}
