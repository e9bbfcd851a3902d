import { useEffect, useRef } from 'preact/hooks';
import { formatCount } from '../../parts/format.ts';
import { Problem } from '../../parts/parts.tsx';
import type { Job } from './use-job.ts';

interface JobProgressProps {
  readonly job: Job;
  /** What happens to the keys, e.g. `Deleted`. */
  readonly verb: string;
  readonly total: number | undefined;
}

/** Says how many keys a job has done, with a way to stop it, and why it ended half-way. */
export function JobProgress({ job, verb, total }: JobProgressProps) {
  const { state, done, error, stop } = job;
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (state !== 'running') return;
    // Escape stops the job, and leaves the dialog to say how far it came.
    const cancel = (event: Event) => {
      event.preventDefault();
      stop();
    };
    const dialog = element.current?.closest('dialog');
    dialog?.addEventListener('cancel', cancel);
    return () => dialog?.removeEventListener('cancel', cancel);
  }, [state]);
  if (state === 'waiting') return null;
  return (
    <>
      <div class="progress" ref={element}>
        <span role="status">
          {state === 'stopped' && 'Stopped. '}
          {verb} {formatCount(done)}
          {total !== undefined && ` of ${formatCount(total)}`} keys.
        </span>
        {state === 'running' && (
          <>
            <progress max={total ?? 1} value={total === undefined ? undefined : done} aria-label={verb} />
            <button type="button" onClick={stop}>
              Stop
            </button>
          </>
        )}
      </div>
      {error && <Problem error={error} />}
    </>
  );
}
