import type { Encoding, FileEntry } from '@quorate/browsing/files';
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
  const [warnings, setWarnings] = useState<readonly string[]>([]);
  const [chosen, setChosen] = useState<{ readonly file?: File | undefined; readonly encoding?: Encoding | undefined }>(
    {},
  );
  const read = async (change: typeof chosen) => {
    const { file, encoding } = { ...chosen, ...change };
    setChosen({ file, encoding });
    if (file === undefined) return;
    setError(undefined);
    try {
      const { readEntries } = await import('@quorate/browsing/files');
      const told = new Set<string>();
      const options = {
        encoding,
        encodingAdvice: 'Choose how the file is written',
        warn: (text: string) => void told.add(text),
      };
      const found = readEntries(new Uint8Array(await file.arrayBuffer()), options);
      if (found.length === 0) throw new Error('The file has no keys.');
      setWarnings([...told]);
      setEntries(found);
    } catch (reason) {
      setError(new Error(`${file.name}, ${(reason as Error).message}`));
    }
  };
  return (
    <Dialog title="Import keys" onClose={onClose} wide>
      {warnings.map((text) => (
        <Problem key={text} error={new Error(text)} />
      ))}
      {entries === undefined ? (
        <form>
          <label>
            A file that was exported here, the output of get with -w json or -w yaml, or a CSV file with the columns key
            and value
            <input type="file" onChange={(event) => read({ file: event.currentTarget.files?.[0] })} autofocus />
          </label>
          <label>
            Keys and values are written
            <select
              onChange={(event) => read({ encoding: (event.currentTarget.value || undefined) as Encoding | undefined })}
            >
              <option value="">as the file says</option>
              <option value="text">as text</option>
              <option value="base64">in base64</option>
            </select>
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
