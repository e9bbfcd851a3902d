import type { Watcher } from '@quorate/client';
import { FlagError, parseFlags } from '../../arguments/parse-flags.ts';
import { type CommandContext, localFlags } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { writeText } from '../../ctl-io.ts';
import { readLine } from '../../prompt/read-line.ts';
import { argify } from '../kv/argify.ts';
import { beginWatch, followWatch } from './follow-watch.ts';
import { watchTarget } from './watch-arguments.ts';

/** `watch -i`: until the input ends, each line `watch …` starts a watch, and `progress` asks for their progress. */
export async function watchInteractively(context: CommandContext): Promise<void> {
  const { io, path } = context;
  using cluster = await Cluster.connect(context);
  const client = await cluster.client();
  const watchers = new Set<Watcher>();
  const failure = Promise.withResolvers<never>();

  /** Returns a complaint if the watch cannot start. */
  const begin = (words: readonly string[]): string | undefined => {
    if (words.length === 0 && !io.env.ETCDCTL_WATCH_KEY) return 'command type or key is not provided';
    const parsed = parseFlags(localFlags(path), words);
    const target = watchTarget(parsed, io);
    try {
      const watcher = beginWatch(client, target, parsed.flags, io.interrupted);
      watchers.add(watcher);
      followWatch(context, watcher, target).then(() => watchers.delete(watcher), failure.reject);
      return undefined;
    } catch (error) {
      if (error instanceof CtlError) return error.message;
      throw error;
    }
  };

  const read = async () => {
    for (let line = await readLine(io); line.endsWith('\n'); line = await readLine(io)) {
      const [name, ...words] = argify(line);
      const complain = (colon: string, why?: string) =>
        why && writeText(io.stderr, `Invalid command${colon} ${line.slice(0, -1)} (${why})\n`);
      // The watches share a stream, and the server reports progress for the whole stream.
      if (name === 'progress') [...watchers][0]?.progress().catch(() => undefined);
      else if (name === undefined) complain(':', 'watch and progress supported');
      else complain('', name === 'watch' ? begin(words) : 'only support watch');
    }
    throw new CtlError(exitCode.invalidInput, 'error reading watch request line: EOF');
  };
  await Promise.race([failure.promise, read()]).catch((error: unknown) => {
    throw error instanceof FlagError ? badArguments(error.message) : error;
  });
}
