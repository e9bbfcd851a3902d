import { onlyKey } from '../../../paging/key-ranges.ts';
import type { KeyRange } from '../../../paging/read-in-pages.ts';
import { type Bytes, compareBytes, joinBytes, noBytes } from '../../gateway/bytes.ts';
import { keyText, parseKeyText } from '../../gateway/visible-text.ts';
import { DialogActions } from '../../parts/dialog-actions.tsx';
import { isPrefix } from '../../users/readable-ranges.ts';

/** Gives a key its new name. */
export type Naming = (key: Bytes) => Bytes;

interface NewNamesProps {
  readonly verb: 'Copy' | 'Rename';
  readonly ranges: readonly KeyRange[];
  readonly onChoose: (naming: Naming) => void;
  readonly onClose: () => void;
}

/** Asks for another beginning for the names of some keys. */
export function NewNames({ verb, ranges, onChoose, onClose }: NewNamesProps) {
  const shared = sharedPrefix(ranges);
  const choose = (event: SubmitEvent) => {
    event.preventDefault();
    const target = parseKeyText(String(new FormData(event.currentTarget as HTMLFormElement).get('target')));
    onChoose((key) => joinBytes(target, key.subarray(shared.length)));
  };
  return (
    <form onSubmit={choose}>
      <label>
        {shared.length === 0 ? 'Put this before each name' : `${verb} ${keyText(shared)} to`}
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
      <DialogActions onClose={onClose} action="Compare" />
    </form>
  );
}

export function isOneKey({ key, end }: KeyRange): boolean {
  return compareBytes(end, onlyKey(key).end) === 0;
}

/** The first bytes that all keys of some ranges share. */
function sharedPrefix(ranges: readonly KeyRange[]): Bytes {
  const [first, ...others] = ranges.flatMap((range) =>
    isPrefix(range) || isOneKey(range) ? [range.key] : [range.key, range.end],
  );
  if (first === undefined) return noBytes;
  return others.reduce((shared, other) => {
    const different = shared.findIndex((byte, index) => byte !== other[index]);
    return different < 0 ? shared : shared.slice(0, different);
  }, first);
}
