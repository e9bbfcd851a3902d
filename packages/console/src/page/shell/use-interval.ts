import { useEffect, useRef } from 'preact/hooks';
import { needs } from '../gateway/session.ts';

/**
 * Runs a task immediately and then repeatedly, each time `intervalMs` after the last run has finished. Pauses while the
 * tab is hidden or the user has to log in, and continues at once when the tab is shown again.
 */
export function useInterval(task: (signal: AbortSignal) => Promise<void> | void, intervalMs: number): void {
  const latest = useRef(task);
  latest.current = task;
  useEffect(() => {
    const ended = new AbortController();
    let timer = 0;
    let isRunning = false;
    const run = async () => {
      window.clearTimeout(timer);
      isRunning = true;
      if (!document.hidden && needs.value === undefined) await latest.current(ended.signal);
      isRunning = false;
      if (!ended.signal.aborted) timer = window.setTimeout(run, intervalMs);
    };
    const runIfShown = () => {
      if (!document.hidden && !isRunning) void run();
    };
    document.addEventListener('visibilitychange', runIfShown, { signal: ended.signal });
    void run();
    return () => {
      ended.abort();
      window.clearTimeout(timer);
    };
  }, [intervalMs]);
}
