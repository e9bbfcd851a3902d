import type { Comparison, FileEntry } from '@quorate/browsing/files';
import { useEffect, useState } from 'preact/hooks';
import { keyText } from '../../gateway/visible-text.ts';
import { DialogActions } from '../../parts/dialog-actions.tsx';
import { plural } from '../../parts/format.ts';
import { writeRefusal } from '../../users/write-refusal.ts';
import { gatewayStore } from './gateway-store.ts';
import { JobProgress } from './job-progress.tsx';
import { useJob } from './use-job.ts';

/** Number of keys whose names are shown. */
const shownMax = 100;

const marks = { added: '+', replaced: '~', equal: '=', ended: '!' };

/** What writing some entries would do. */
interface Plan {
  readonly added: number;
  readonly replaced: number;
  readonly equal: number;
  /** Keys that are left out, because their lease has ended. */
  readonly ended: number;
  /** Keys that get a lease. */
  readonly leased: number;
  /** The first names, each with a mark for what happens to it. */
  readonly lines: readonly string[];
  /** For each entry, once all are compared. Values are not kept, because they may be too many. */
  readonly preview: readonly Comparison[];
}

const nothing: Plan = { added: 0, replaced: 0, equal: 0, ended: 0, leased: 0, lines: [], preview: [] };

function kindOf({ isLeftOut, isSame, modRevision }: Comparison): keyof typeof marks {
  if (isLeftOut) return 'ended';
  if (isSame) return 'equal';
  return modRevision > 0 ? 'replaced' : 'added';
}

interface WriteStepProps {
  /** Reads the entries. Called once to show what would happen, and again to write. Both times must yield the same. */
  readonly entries: (signal: AbortSignal) => AsyncIterable<readonly FileEntry[]>;
  readonly onClose: () => void;
  readonly onChange: () => void;
}

/** Shows what writing many keys would do, and does it. */
export function WriteStep({ entries, onClose, onChange }: WriteStepProps) {
  const [plan, setPlan] = useState(nothing);
  const [replaces, setReplaces] = useState(false);
  const [withoutLeases, setWithoutLeases] = useState(false);
  const planning = useJob();
  const writing = useJob();
  useEffect(() => {
    void planning.start(async (signal, report) => {
      const { planImport } = await import('@quorate/browsing/files');
      const { inBatches } = await import('./write-entries.ts');
      const [preview, lines]: [Comparison[], string[]] = [[], []];
      const counts = { added: 0, replaced: 0, equal: 0, ended: 0, leased: 0 };
      for await (const part of entries(signal)) {
        for (const batch of inBatches(part)) {
          const refusal = await writeRefusal(
            batch.map(({ key }) => key),
            signal,
          );
          if (refusal !== undefined) throw new Error(refusal);
          for (const { key, value: _, ...comparison } of await planImport(gatewayStore(signal), batch, withoutLeases)) {
            const kind = kindOf(comparison);
            preview.push(comparison);
            counts[kind]++;
            if (comparison.lease && (kind === 'added' || kind === 'replaced')) counts.leased++;
            if (lines.length < shownMax) lines.push(`${marks[kind]} ${keyText(key)}`);
          }
          setPlan({ ...nothing, ...counts, lines });
          report(preview.length);
        }
      }
      setPlan({ ...counts, lines, preview });
    });
  }, [withoutLeases]);
  const { added, replaced, equal, ended, leased, lines, preview } = plan;
  const total = added + (replaces ? replaced : 0);
  const write = async (event: Event) => {
    event.preventDefault();
    const wanted = preview.map((seen) =>
      !seen.isSame && !seen.isLeftOut && (replaces || seen.modRevision === 0) ? seen : undefined,
    );
    await writing.start(async (signal, report) => {
      const { writeEntries } = await import('./write-entries.ts');
      await writeEntries(entries(signal), wanted, signal, report);
    });
    onChange();
  };
  const isPlanned = planning.state === 'done' && preview.length > 0;
  return (
    <form onSubmit={write}>
      {!isPlanned && <JobProgress job={planning} verb="Compared" total={undefined} />}
      {writing.state === 'waiting' && lines.length > 0 && (
        <>
          <p>
            {plural(added, 'key')} would be new (+).{' '}
            {replaced > 0 && `${plural(replaced, 'key exists', 'keys exist')} with another value or lease (~). `}
            {equal > 0 && `${plural(equal, 'key is', 'keys are')} already as wanted (=). `}
            {ended > 0 && `${plural(ended, 'key is', 'keys are')} left out, because the lease has ended (!). `}
            {leased > 0 && `${plural(leased, 'key gets its lease', 'keys get their leases')}, and will expire.`}
          </p>
          <section class="code key-preview" tabIndex={0} aria-label="Affected keys">
            {lines.join('\n')}
            {added + replaced + equal + ended > lines.length && '\n…'}
          </section>
        </>
      )}
      {writing.state === 'waiting' && replaced > 0 && (
        <label class="inline">
          <input type="checkbox" checked={replaces} onChange={(event) => setReplaces(event.currentTarget.checked)} />
          Replace {plural(replaced, 'existing key')}
        </label>
      )}
      {writing.state === 'waiting' && (ended > 0 || withoutLeases) && (
        <label class="inline">
          <input
            type="checkbox"
            checked={withoutLeases}
            onChange={() => {
              setPlan({ ...plan, preview: [] });
              setWithoutLeases(!withoutLeases);
            }}
          />
          Write keys whose lease has ended as permanent keys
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
