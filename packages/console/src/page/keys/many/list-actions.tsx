import { useState } from 'preact/hooks';
import type { KeyRange } from '../../../paging/read-in-pages.ts';
import { formatCount } from '../../parts/format.ts';
import { mayWrite, mayWriteSome } from '../../users/own-rights.ts';
import { chosen } from './chosen.ts';
import { CopyDialog } from './copy-dialog.tsx';
import { DeleteDialog } from './delete-dialog.tsx';
import { ExportDialog } from './export-dialog.tsx';
import { ImportDialog } from './import-dialog.tsx';
import { RenameDialog } from './rename-dialog.tsx';

type ActionKind = 'copy' | 'rename' | 'delete' | 'export' | 'import';

interface ListActionsProps {
  /** 0 for the latest. */
  readonly revision: number;
  /** `undefined` while the values are searched. */
  readonly onSearchValues: (() => void) | undefined;
  readonly onChange: () => void;
}

/** What can be done with many keys at once. */
export function ListActions({ revision, onSearchValues, onChange }: ListActionsProps) {
  /** The open dialog, with the keys that were chosen when it was opened. */
  const [action, setAction] = useState<{
    readonly kind: ActionKind;
    readonly ranges: readonly KeyRange[];
  }>();
  const close = () => setAction(undefined);
  const picked = chosen.value;
  const open = (kind: ActionKind) => setAction({ kind, ranges: picked ?? [] });
  const afterDelete = () => {
    chosen.value = [];
    onChange();
  };
  const canEdit = mayWriteSome() && revision === 0;
  if (picked === undefined) {
    return (
      <div class="list-actions">
        {onSearchValues && (
          <button type="button" class="quiet" onClick={onSearchValues}>
            Search in values
          </button>
        )}
        <button
          type="button"
          class="quiet"
          onClick={() => {
            chosen.value = [];
          }}
        >
          Choose several
        </button>
        {canEdit && (
          <button type="button" class="quiet" onClick={() => open('import')}>
            Import
          </button>
        )}
        {action?.kind === 'import' && <ImportDialog onClose={close} onChange={onChange} />}
      </div>
    );
  }
  const isNone = picked.length === 0;
  return (
    <div class="list-actions">
      <span class="muted" role="status">
        {formatCount(picked.length)} chosen
      </span>
      <button type="button" class="quiet" disabled={isNone} onClick={() => open('export')}>
        Export
      </button>
      {canEdit && (
        <>
          <button type="button" class="quiet" disabled={isNone} onClick={() => open('copy')}>
            Copy to…
          </button>
          <button
            type="button"
            class="quiet"
            disabled={isNone || !picked.every(mayWrite)}
            onClick={() => open('rename')}
          >
            Rename
          </button>
          <button
            type="button"
            class="quiet danger"
            disabled={isNone || !picked.every(mayWrite)}
            onClick={() => open('delete')}
          >
            Delete
          </button>
        </>
      )}
      <button
        type="button"
        class="quiet"
        onClick={() => {
          chosen.value = undefined;
        }}
      >
        Done
      </button>
      {action?.kind === 'export' && <ExportDialog ranges={action.ranges} revision={revision} onClose={close} />}
      {action?.kind === 'copy' && <CopyDialog ranges={action.ranges} onClose={close} onChange={onChange} />}
      {action?.kind === 'rename' && <RenameDialog ranges={action.ranges} onClose={close} onChange={afterDelete} />}
      {action?.kind === 'delete' && <DeleteDialog ranges={action.ranges} onClose={close} onChange={afterDelete} />}
    </div>
  );
}
