import { type Bytes, noBytes } from '../gateway/bytes.ts';
import { change, modRevisionOf, type ReadKey, readKey } from '../gateway/key-value.ts';
import { keyText } from '../gateway/visible-text.ts';
import { Confirm } from '../parts/confirm.tsx';
import { useSeen } from '../parts/use-seen.ts';
import { Difference } from '../values/difference.tsx';

export interface KeyDialogProps {
  readonly name: Bytes;
  /** The key as the page shows it. */
  readonly current: ReadKey;
  readonly onClose: () => void;
  readonly onWritten: () => void;
}

/** Deletes a key. If it has been changed since the page has shown it, it shows that change first. */
export function DeleteKeyDialog({ name, current, onClose, onWritten }: KeyDialogProps) {
  const seen = useSeen(current, () => readKey(name), modRevisionOf);
  const { keyValue } = seen.state;
  const remove = async () => {
    await change({ key: name, modRevision: modRevisionOf(seen.state) }, undefined);
    onWritten();
  };
  return (
    <Confirm
      title={`Delete ${keyText(name)}?`}
      action="Delete"
      isDangerous
      seen={seen}
      refusal={keyValue === undefined ? 'The key has been deleted already.' : undefined}
      onClose={onClose}
      onConfirm={remove}
    >
      <p>The history keeps its value until the next compaction, so you can restore it until then.</p>
      {keyValue && keyValue.modRevision !== modRevisionOf(current) && (
        <>
          <p>This also deletes the change of revision {keyValue.modRevision}:</p>
          <Difference before={current.keyValue?.value ?? noBytes} after={keyValue.value} />
        </>
      )}
    </Confirm>
  );
}
