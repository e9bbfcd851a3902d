import type { FileEntry } from '@quorate/browsing/internal';
import { useState } from 'preact/hooks';
import { onlyKey } from '../../../paging/key-ranges.ts';
import type { KeyRange } from '../../../paging/read-in-pages.ts';
import { type Bytes, compareBytes, joinBytes, noBytes } from '../../gateway/bytes.ts';
import { keyText, parseKeyText } from '../../gateway/visible-text.ts';
import { DialogActions } from '../../parts/dialog-actions.tsx';
import { Dialog, Loading, Problem } from '../../parts/parts.tsx';
import { isPrefix } from '../../users/readable-ranges.ts';
import { readPages } from '../read-pages.ts';
import type { ManyDialogProps } from './delete-dialog.tsx';
import { useOverview } from './use-overview.ts';
import { WriteStep } from './write-step.tsx';

/** Copies keys to names with another beginning. */
export function CopyDialog({ ranges, onClose, onChange }: ManyDialogProps) {
  const { value: overview, error } = useOverview(ranges, 0);
  const shared = sharedPrefix(ranges);
  const [target, setTarget] = useState<Bytes>();
  const choose = (event: SubmitEvent) => {
    event.preventDefault();
    setTarget(parseKeyText(String(new FormData(event.currentTarget as HTMLFormElement).get('target'))));
  };
  async function* copies(to: Bytes, revision: number, signal: AbortSignal): AsyncGenerator<readonly FileEntry[]> {
    for await (const { keyValues } of readPages(ranges, revision, signal)) {
      yield keyValues.map(({ key, value }) => ({ key: joinBytes(to, key.subarray(shared.length)), value }));
    }
  }
  return (
    <Dialog title="Copy keys" onClose={onClose} wide>
      {error && <Problem error={error} />}
      {overview === undefined && !error && <Loading what="the keys" />}
      {overview && target === undefined && (
        <form onSubmit={choose}>
          <label>
            {shared.length === 0 ? 'Put this before each name' : `Copy ${keyText(shared)} to`}
            <input
              name="target"
              class="mono"
              defaultValue={keyText(shared)}
              required
              autofocus
              spellcheck={false}
              autocapitalize="none"
            />
          </label>
          <p class="muted">New keys belong to no lease.</p>
          <DialogActions onClose={onClose} action="Compare" />
        </form>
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

/** The first bytes that all keys of some ranges share. */
function sharedPrefix(ranges: readonly KeyRange[]): Bytes {
  const [first, ...others] = ranges.flatMap((range) => {
    const { key, end } = range;
    const isOneKey = compareBytes(end, onlyKey(key).end) === 0;
    return isPrefix(range) || isOneKey ? [key] : [key, end];
  });
  if (first === undefined) return noBytes;
  return others.reduce((shared, other) => {
    const different = shared.findIndex((byte, index) => byte !== other[index]);
    return different < 0 ? shared : shared.slice(0, different);
  }, first);
}
