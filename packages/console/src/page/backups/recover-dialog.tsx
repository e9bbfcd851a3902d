import { useRef, useState } from 'preact/hooks';
import type { Bytes } from '../gateway/bytes.ts';
import { keyText } from '../gateway/visible-text.ts';
import { Confirm } from '../parts/confirm.tsx';
import { formatCount, plural } from '../parts/format.ts';
import { Dialog, Loading, Problem } from '../parts/parts.tsx';
import { useResponse } from '../shell/use-response.ts';
import { type Point, type RecoveryAction, recover } from './backups.ts';

const words: Readonly<Record<RecoveryAction, string>> = {
  PUT_BACK: 'written again',
  OVERWRITE: 'overwritten',
  KEEP: 'stays, changed since',
  KEEP_CREATED: 'stays, created since',
  LEASE_ENDED: 'not written, its lease has ended',
};

const isWritten = (action: RecoveryAction) => action === 'PUT_BACK' || action === 'OVERWRITE';

/** Maximum number of keys to list in the preview. The counts include all. */
const shownMax = 500;

interface RecoverDialogProps {
  readonly point: Point;
  readonly keys: readonly { readonly key: Bytes; readonly end?: Bytes }[];
  readonly onClose: () => void;
  /** Receives a sentence that says what was written. */
  readonly onDone: (result: string) => void;
}

/** Shows what recovering some keys will write, and writes it. */
export function RecoverDialog({ point, keys, onClose, onDone }: RecoverDialogProps) {
  const [overwrite, setOverwrite] = useState(false);
  const request = { point, keys, overwrite };
  const preview = useResponse((signal) => recover(request, signal), [overwrite]);
  const writing = useRef<AbortController>(undefined);
  const [isPartial, setPartial] = useState(false);
  const partial = isPartial && (
    <p class="finding warning">Some keys may have been recovered. The preview shows those that are still different.</p>
  );
  if (preview.value === undefined) {
    return (
      <Dialog title="Recover keys" onClose={onClose}>
        {partial}
        {preview.error ? <Problem error={preview.error} onRetry={preview.reload} /> : <Loading what="the preview" />}
      </Dialog>
    );
  }
  const shown = preview.value;
  const { keys: affected, warnings } = shown;
  const written = affected.filter(({ action }) => isWritten(action)).length;
  const confirm = async () => {
    if (preview.isLoading) throw new Error('The preview is still being made.');
    const stop = new AbortController();
    writing.current = stop;
    try {
      const done = await recover({ ...request, preview: shown }, stop.signal);
      const count = done.keys.filter(({ action }) => isWritten(action)).length;
      const left = written - count;
      const kept =
        left > 0 ? ` ${plural(left, 'key was', 'keys were')} left out, because of changes after the preview.` : '';
      onDone(`${plural(count, 'key was', 'keys were')} recovered.${kept}`);
    } catch (error) {
      preview.reload();
      setPartial(true);
      throw stop.signal.aborted ? new Error('Stopped.') : error;
    } finally {
      writing.current = undefined;
    }
  };
  const hasChanged = overwrite || affected.some(({ action }) => action === 'KEEP');
  return (
    <Confirm
      title={written === 0 ? 'There is nothing to write' : `Write ${plural(written, 'key')}?`}
      action={written === 0 ? 'Close' : 'Recover'}
      isDangerous={overwrite}
      seen={undefined}
      onClose={onClose}
      onStop={() => writing.current?.abort()}
      onConfirm={written === 0 ? async () => {} : confirm}
    >
      {partial}
      {warnings.map((text) => (
        <p key={text} class="finding warning">
          {text}
        </p>
      ))}
      <ul class="recovery">
        {affected.slice(0, shownMax).map(({ key, action }) => (
          <li key={keyText(key)}>
            <span class="mono">{keyText(key)}</span>{' '}
            <span class={isWritten(action) ? 'badge accent' : 'badge'}>{words[action]}</span>
          </li>
        ))}
        {affected.length > shownMax && <li class="muted">and {formatCount(affected.length - shownMax)} more</li>}
      </ul>
      {hasChanged && (
        <label class="inline">
          <input type="checkbox" checked={overwrite} onChange={() => setOverwrite(!overwrite)} />
          Overwrite keys that have been changed since
        </label>
      )}
    </Confirm>
  );
}
