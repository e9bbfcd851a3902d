import type { BackupTarget } from '@quorate/backup';
import { unlessAborted } from '@quorate/ports';
import type { CommandContext } from '../../command-spec.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';

/** Objects that are removed in one call, which is as many as S3 takes. */
const removedAtOnceMax = 1000;

/** @throws {CtlError} if the command has been asked to stop */
export function stopIfInterrupted({ interrupted }: CommandContext['io']): void {
  if (interrupted.aborted) throw new CtlError(exitCode.interrupted, '');
}

/** A target whose calls fail as soon as the command is asked to stop, even if they hang. */
export function interruptible(target: BackupTarget, io: CommandContext['io']): BackupTarget {
  const run = async <Result>(call: () => Promise<Result>) => {
    stopIfInterrupted(io);
    return await unlessAborted(call(), io.interrupted).finally(() => stopIfInterrupted(io));
  };
  const listInPages = target.listInPages?.bind(target);
  return {
    url: target.url,
    mayBeUnmounted: target.mayBeUnmounted ?? false,
    put: (name, content) => run(() => target.put(name, content)),
    get: (name) => run(() => target.get(name)),
    has: (name) => run(() => target.has(name)),
    list: (prefix) => run(() => target.list(prefix)),
    ...(listInPages && {
      listInPages(prefix: string, after?: string) {
        const pages = listInPages(prefix, after)[Symbol.asyncIterator]();
        return { [Symbol.asyncIterator]: () => ({ next: () => run(() => pages.next()) }) };
      },
    }),
    async remove(names) {
      for (let at = 0; at < names.length; at += removedAtOnceMax) {
        await run(() => target.remove(names.slice(at, at + removedAtOnceMax)));
      }
    },
  };
}
