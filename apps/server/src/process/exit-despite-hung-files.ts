import { startupFiles } from '@quorate/node-ports/blocking';

/**
 * Node's exit waits for its threads, so it never ends while a call hangs in a file system, such as a backup folder
 * whose server is gone. The member would keep its ports and locks, and ignore SIGTERM as process 1. Executing a program
 * ends the threads, so this executes its own, which `main.ts` ends at once with the same status.
 */
export function exitDespiteHungFiles(): void {
  // Node's `--permission` may forbid this, and no member runs under it.
  if (process.permission) return;
  process.on('exit', (status) => {
    const { execPath, execArgv, argv, env } = process;
    const isWaiting = process.getActiveResourcesInfo().some((name) => /^(FSReq|CloseReq|MessagePort)/.test(name));
    // An upgrade may have removed them.
    if (!isWaiting || ![execPath, argv[1] ?? ''].every(startupFiles.existsSync)) return;
    process.execve?.(execPath, [execPath, ...execArgv, ...argv.slice(1)], { ...env, QUORATE_EXIT_STATUS: `${status}` });
  });
}
