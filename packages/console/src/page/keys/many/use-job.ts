import { useEffect, useRef, useState } from 'preact/hooks';

/** A task on many keys that reports how far it is. */
export interface Job {
  readonly state: 'waiting' | 'running' | 'stopped' | 'done';
  /** Number of keys done so far. */
  readonly done: number;
  /** Why it stopped, unless somebody has stopped it. */
  readonly error: Error | undefined;
  readonly start: (task: JobTask) => Promise<void>;
  readonly stop: () => void;
}

export type JobTask = (signal: AbortSignal, report: (done: number) => void) => Promise<void>;

/** Says that something may have been done without being counted. It is shown even if the job was stopped. */
export class UnknownOutcome extends Error {}

const atFirst = { state: 'waiting', done: 0, error: undefined } as const;

/** Runs one task at a time. It stops when the component disappears. */
export function useJob(): Job {
  const [progress, setProgress] = useState<Omit<Job, 'start' | 'stop'>>(atFirst);
  const running = useRef<AbortController>(undefined);
  useEffect(() => () => running.current?.abort(), []);
  const start = async (task: JobTask) => {
    running.current?.abort();
    const current = new AbortController();
    const { signal } = current;
    running.current = current;
    setProgress({ ...atFirst, state: 'running' });
    try {
      await task(signal, (done) => setProgress((last) => ({ ...last, done })));
      signal.throwIfAborted();
      setProgress((last) => ({ ...last, state: 'done' }));
    } catch (reason) {
      const isAskedFor = signal.aborted && !(reason instanceof UnknownOutcome);
      const error = isAskedFor ? undefined : (reason as Error);
      if (running.current === current) setProgress((last) => ({ ...last, state: 'stopped', error }));
    }
  };
  return { ...progress, start, stop: () => running.current?.abort() };
}
