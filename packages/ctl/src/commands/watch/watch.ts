import type { Watcher } from '@quorate/client';
import { hostTimerMsMax } from '@quorate/ports';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { alreadySaid, CtlError, exitCode } from '../../ctl-error.ts';
import { beginWatch, followWatch } from './follow-watch.ts';
import { watchTarget } from './watch-arguments.ts';

/** `watch [key] [range_end] [-- command…]` */
export async function watch(context: CommandContext): Promise<void> {
  if (context.flags.bool('interactive')) {
    const { watchInteractively } = await import('./watch-interactively.ts');
    return watchInteractively(context);
  }
  const { interrupted } = context.io;
  const target = watchTarget(context, context.io);
  using cluster = await Cluster.connect(context);
  const watcher = beginWatch(await cluster.client(), target, context.flags, interrupted);
  using _ = hintWhenLate(context, cluster, watcher);
  const hint = await followWatch(context, watcher, target);
  const message = interrupted.aborted ? '' : 'watch is canceled by the server';
  throw alreadySaid(context, new CtlError(exitCode.interrupted, message, hint));
}

/** A watch waits for a server without a time limit, so tell the user what it is waiting for. */
function hintWhenLate({ tool, flags, io }: CommandContext, cluster: Cluster, watcher: Watcher): Disposable {
  const timer = tool.showsHints
    ? setTimeout(
        () => {
          void cluster.noResponseHint().then((hint) => io.stderr.write(`Hint: ${hint} Still waiting.\n`));
        },
        Math.min(flags.milliseconds('command-timeout'), hostTimerMsMax),
      )
    : undefined;
  const stop = () => clearTimeout(timer);
  watcher.created.then(stop, stop);
  return { [Symbol.dispose]: stop };
}
