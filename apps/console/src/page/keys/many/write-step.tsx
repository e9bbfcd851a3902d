import type { FileEntry } from '@quorate/browsing/internal';
import { useEffect, useState } from 'preact/hooks';
import { keyText } from '../../gateway/visible-text.ts';
import { DialogActions } from '../../parts/dialog-actions.tsx';
import { plural } from '../../parts/format.ts';
import { writeRefusal } from '../../users/write-refusal.ts';
import { JobProgress } from './job-progress.tsx';
import { useJob } from './use-job.ts';
import { inBatches, isEqual, planWrites, writeEntries } from './write-entries.ts';

/** Number of keys whose names are shown. */
const shownMax = 100;

/** What writing some entries would do. */
interface Plan {
  readonly added: number;
  readonly replaced: number;
  readonly equal: number;
  /** The first names, each with a mark for what happens to it. */
  readonly lines: readonly string[];
  /** The latest revision that the plan has seen. */
  readonly revision: number;
}

const nothing: Plan = { added: 0, replaced: 0, equal: 0, lines: [], revision: 0 };

interface WriteStepProps {
  /** Reads the entries. Called once to show what would happen, and again to write. */
  readonly entries: (signal: AbortSignal) => AsyncIterable<readonly FileEntry[]>;
  readonly onClose: () => void;
  readonly onChange: () => void;
}

/** Shows what writing many keys would do, and does it. */
export function WriteStep({ entries, onClose, onChange }: WriteStepProps) {
  const [plan, setPlan] = useState(nothing);
  const [replaces, setReplaces] = useState(false);
  const planning = useJob();
  const writing = useJob();
  useEffect(() => {
    void planning.start(async (signal, report) => {
      let next = nothing;
      for await (const batch of inBatches(entries(signal))) {
        const refusal = await writeRefusal(
          batch.map(({ key }) => key),
          signal,
        );
        if (refusal !== undefined) throw new Error(refusal);
        const { writes, revision } = await planWrites(batch, signal);
        const lines = [...next.lines];
        let { added, replaced, equal } = next;
        for (const write of writes) {
          if (isEqual(write)) equal++;
          else if (write.existing) replaced++;
          else added++;
          const mark = isEqual(write) ? '=' : write.existing ? '~' : '+';
          if (lines.length < shownMax) lines.push(`${mark} ${keyText(write.key)}`);
        }
        next = { added, replaced, equal, lines, revision: next.revision || revision };
        setPlan(next);
        report(added + replaced + equal);
      }
    });
  }, []);
  const { added, replaced, equal, lines, revision } = plan;
  const total = added + (replaces ? replaced : 0);
  const write = async (event: Event) => {
    event.preventDefault();
    await writing.start(async (signal, report) => {
      let done = 0;
      for await (const batch of inBatches(entries(signal))) {
        const { writes } = await planWrites(batch, signal);
        const changed = writes.find(({ existing }) => existing !== undefined && existing.modRevision > revision);
        if (changed) throw new Error(`Somebody has changed ${keyText(changed.key)}. Look at the keys again.`);
        const wanted = writes.filter((each) => !isEqual(each) && (replaces || each.existing === undefined));
        await writeEntries(wanted);
        done += wanted.length;
        report(done);
      }
    });
    onChange();
  };
  const isPlanned = planning.state === 'done';
  return (
    <form onSubmit={write}>
      {!isPlanned && <JobProgress job={planning} verb="Compared" total={undefined} />}
      {writing.state === 'waiting' && lines.length > 0 && (
        <>
          <p>
            {plural(added, 'key')} would be new (+).{' '}
            {replaced > 0 && `${plural(replaced, 'key exists', 'keys exist')} with another value (~). `}
            {equal > 0 && `${plural(equal, 'key is', 'keys are')} already as wanted (=).`}
          </p>
          <section class="code key-preview" tabIndex={0} aria-label="Affected keys">
            {lines.join('\n')}
            {added + replaced + equal > lines.length && '\n…'}
          </section>
        </>
      )}
      {writing.state === 'waiting' && replaced > 0 && (
        <label class="inline">
          <input type="checkbox" checked={replaces} onChange={(event) => setReplaces(event.currentTarget.checked)} />
          Replace the values of {plural(replaced, 'existing key')}
        </label>
      )}
      <JobProgress job={writing} verb="Wrote" total={total} />
      <DialogActions
        onClose={onClose}
        action={`Write ${plural(total, 'key')}`}
        isDisabled={!isPlanned || total === 0}
        state={writing.state}
      />
    </form>
  );
}
