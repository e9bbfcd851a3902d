import { useEffect, useState } from 'preact/hooks';
import { DialogActions } from '../../parts/dialog-actions.tsx';
import { formatCount, plural } from '../../parts/format.ts';
import { Dialog, Loading, Problem } from '../../parts/parts.tsx';
import type { ManyDialogProps } from './delete-dialog.tsx';
import { JobProgress } from './job-progress.tsx';
import { type Naming, NewNames } from './new-names.tsx';
import type { Renaming, RenamingPlan } from './rename-keys.ts';
import { useJob } from './use-job.ts';
import { useOverview } from './use-overview.ts';

interface RenameDialogProps extends ManyDialogProps {
  /** Called once all keys have their new names. */
  readonly onRenamed?: (naming: Naming) => void;
}

/** Gives keys names with another beginning. */
export function RenameDialog(props: RenameDialogProps) {
  const { ranges, onClose } = props;
  const { value: overview, error } = useOverview(ranges, 0);
  const [naming, setNaming] = useState<Naming>();
  return (
    <Dialog title={overview?.count === 1 ? 'Rename a key' : 'Rename keys'} onClose={onClose} wide>
      {error && <Problem error={error} />}
      {overview === undefined && !error && <Loading what="the keys" />}
      {overview && naming === undefined && (
        <NewNames verb="Rename" ranges={ranges} onChoose={(chosen) => setNaming(() => chosen)} onClose={onClose} />
      )}
      {overview && naming && (
        <RenameStep {...props} renaming={{ ranges, revision: overview.revision, naming }} count={overview.count} />
      )}
    </Dialog>
  );
}

function RenameStep(props: RenameDialogProps & { readonly renaming: Renaming; readonly count: number }) {
  const { renaming, count, onClose, onChange, onRenamed } = props;
  const [plan, setPlan] = useState<RenamingPlan>();
  const planning = useJob();
  const writing = useJob();
  useEffect(() => {
    void planning.start(async (signal, report) => {
      const { planRenaming } = await import('./rename-keys.ts');
      setPlan(await planRenaming(renaming, signal, report));
    });
  }, []);
  const rename = async (event: Event) => {
    event.preventDefault();
    await writing.start(async (signal, report) => {
      const { renameKeys } = await import('./rename-keys.ts');
      await renameKeys(renaming, signal, report);
      onRenamed?.(renaming.naming);
    });
    onChange();
  };
  return (
    <form onSubmit={rename}>
      {plan === undefined && <JobProgress job={planning} verb="Compared" total={count} />}
      {plan && writing.state === 'waiting' && (
        <>
          <p>
            {plan.transactions > 1
              ? `This takes ${formatCount(plan.transactions)} transactions. In between, each key has either its old or its new name.`
              : 'This is one transaction.'}{' '}
            A key keeps its value and its lease. Its history stays under the old name.
          </p>
          <section class="code key-preview" tabIndex={0} aria-label="Affected keys">
            {plan.lines.join('\n')}
            {count > plan.lines.length && '\n…'}
          </section>
        </>
      )}
      <JobProgress job={writing} verb="Renamed" total={count} />
      <DialogActions
        onClose={onClose}
        action={`Rename ${plural(count, 'key')}`}
        isDisabled={plan === undefined || count === 0}
        state={writing.state}
      />
    </form>
  );
}
