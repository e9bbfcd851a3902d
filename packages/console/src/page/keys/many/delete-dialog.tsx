import type { KeyRange } from '../../../paging/read-in-pages.ts';
import { DialogActions } from '../../parts/dialog-actions.tsx';
import { plural } from '../../parts/format.ts';
import { Dialog, Loading, Problem } from '../../parts/parts.tsx';
import { deleteKeys } from './delete-keys.ts';
import { JobProgress } from './job-progress.tsx';
import { KeyPreview } from './key-preview.tsx';
import { useJob } from './use-job.ts';
import { useOverview } from './use-overview.ts';

export interface ManyDialogProps {
  readonly ranges: readonly KeyRange[];
  readonly onClose: () => void;
  /** Called after keys were changed. */
  readonly onChange: () => void;
}

/** Shows which keys would be deleted, and deletes them. */
export function DeleteDialog({ ranges, onClose, onChange }: ManyDialogProps) {
  const { value: overview, error, reload } = useOverview(ranges, 0);
  const job = useJob();
  const remove = async (event: Event) => {
    event.preventDefault();
    if (overview === undefined) return;
    await job.start((signal, report) => deleteKeys(ranges, overview.revision, signal, report));
    onChange();
  };
  return (
    <Dialog title="Delete keys" onClose={onClose} wide>
      <form onSubmit={remove}>
        {error && <Problem error={error} onRetry={reload} />}
        {overview === undefined && !error && <Loading what="the keys" />}
        {overview && job.state === 'waiting' && <KeyPreview overview={overview} />}
        <JobProgress job={job} verb="Deleted" total={overview?.count} />
        <DialogActions
          onClose={onClose}
          action={`Delete ${plural(overview?.count ?? 0, 'key')}`}
          isDangerous
          isDisabled={!overview?.count}
          state={job.state}
        />
      </form>
    </Dialog>
  );
}
