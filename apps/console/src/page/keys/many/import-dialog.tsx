import type { FileEntry } from '@quorate/browsing/internal';
import { useState } from 'preact/hooks';
import { DialogActions } from '../../parts/dialog-actions.tsx';
import { Dialog, Problem } from '../../parts/parts.tsx';
import { WriteStep } from './write-step.tsx';

interface ImportDialogProps {
  readonly onClose: () => void;
  readonly onChange: () => void;
}

/** Writes the keys of a file. */
export function ImportDialog({ onClose, onChange }: ImportDialogProps) {
  const [entries, setEntries] = useState<readonly FileEntry[]>();
  const [error, setError] = useState<Error>();
  const read = async (file: File | undefined) => {
    if (file === undefined) return;
    setError(undefined);
    try {
      const { readEntries } = await import('@quorate/browsing/internal');
      const found = readEntries(new Uint8Array(await file.arrayBuffer()));
      if (found.length === 0) throw new Error('The file has no keys.');
      setEntries(found);
    } catch (reason) {
      setError(new Error(`${file.name}, ${(reason as Error).message}`));
    }
  };
  return (
    <Dialog title="Import keys" onClose={onClose} wide>
      {entries === undefined ? (
        <form>
          <label>
            A file that was exported here, the output of get with -w json or -w yaml, or a CSV file with the columns key
            and value
            <input type="file" onChange={(event) => read(event.currentTarget.files?.[0])} autofocus />
          </label>
          {error && <Problem error={error} />}
          <DialogActions onClose={onClose} />
        </form>
      ) : (
        <WriteStep entries={() => inParts(entries)} onClose={onClose} onChange={onChange} />
      )}
    </Dialog>
  );
}

async function* inParts(entries: readonly FileEntry[]): AsyncGenerator<readonly FileEntry[]> {
  yield entries;
}
