import type { FileEntry } from '@quorate/browsing/files';
import { useState } from 'preact/hooks';
import { Dialog, Loading, Problem } from '../../parts/parts.tsx';
import { readPages } from '../read-pages.ts';
import type { ManyDialogProps } from './delete-dialog.tsx';
import { type Naming, NewNames } from './new-names.tsx';
import { useOverview } from './use-overview.ts';
import { WriteStep } from './write-step.tsx';

/** Copies keys to names with another beginning. */
export function CopyDialog({ ranges, onClose, onChange }: ManyDialogProps) {
  const { value: overview, error } = useOverview(ranges, 0);
  const [target, setTarget] = useState<Naming>();
  async function* copies(naming: Naming, revision: number, signal: AbortSignal): AsyncGenerator<readonly FileEntry[]> {
    for await (const { keyValues } of readPages(ranges, revision, signal)) {
      yield keyValues.map(({ key, value, lease }) => ({ key: naming(key), value, lease: BigInt(lease ?? 0) }));
    }
  }
  return (
    <Dialog title="Copy keys" onClose={onClose} wide>
      {error && <Problem error={error} />}
      {overview === undefined && !error && <Loading what="the keys" />}
      {overview && target === undefined && (
        <NewNames verb="Copy" ranges={ranges} onChoose={(naming) => setTarget(() => naming)} onClose={onClose} />
      )}
      {overview && target !== undefined && (
        <WriteStep
          entries={(signal) => copies(target, overview.revision, signal)}
          onClose={onClose}
          onChange={onChange}
        />
      )}
    </Dialog>
  );
}
