import { onlyKey } from '../../paging/key-ranges.ts';
import type { KeyRange } from '../../paging/read-in-pages.ts';
import { type Bytes, compareBytes } from '../gateway/bytes.ts';
import { keyText, visibleText } from '../gateway/visible-text.ts';
import { formatCount, plural } from '../parts/format.ts';
import { Problem } from '../parts/parts.tsx';
import { ChoiceBox, ChooseAll } from './many/choice-box.tsx';
import { useSearch } from './use-search.ts';

export interface SearchResultsProps {
  readonly place: 'names' | 'values';
  readonly text: string;
  readonly ranges: readonly KeyRange[];
  /** Whether there may be matches that the user may not read. */
  readonly isLimited?: boolean;
  /** 0 for the latest. */
  readonly revision: number;
  /** It searches again when this number changes. */
  readonly changes: number;
  readonly selected: Bytes | undefined;
  readonly onSelect: (key: Bytes) => void;
}

/** Lists the keys whose name or value contains a text, while the server is still searching. */
export function SearchResults(props: SearchResultsProps) {
  const { place, text, ranges, isLimited = false, revision, changes, selected, onSelect } = props;
  const { found, searched, total, end, error, stop } = useSearch({ text, in: place, revision }, ranges, changes);
  const isSelected = (key: Bytes) => selected !== undefined && compareBytes(selected, key) === 0;
  const words = place === 'names' ? text.split(/\s+/) : [text];
  return (
    <>
      <div class="tree-summary muted">
        <span role="status">
          <ChooseAll ranges={found.map(({ key }) => onlyKey(key))} />
          {end === 'cut' ? `The first ${formatCount(found.length)} keys` : plural(found.length, 'key')} with “{text}” in
          the {place === 'names' ? 'name' : 'value'}
          {isLimited && ', among the keys that you may read'}
          {end === 'stopped' && `, of ${formatCount(searched)} searched`}
        </span>
        {end === undefined && searched > 0 && (
          <>
            <progress max={total ?? searched} value={searched} aria-label="Keys searched" />
            <button type="button" class="quiet" onClick={stop}>
              Stop
            </button>
          </>
        )}
      </div>
      <ul>
        {found.map(({ key, excerpt }) => (
          <li key={keyText(key)}>
            <ChoiceBox range={onlyKey(key)} name={keyText(key)} />
            <button type="button" class="entry match" aria-current={isSelected(key)} onClick={() => onSelect(key)}>
              <span>{place === 'names' ? marked(keyText(key), words) : keyText(key)}</span>
              {excerpt !== undefined && <span class="excerpt">{marked(visibleText(excerpt), words)}</span>}
            </button>
          </li>
        ))}
      </ul>
      {error && <Problem error={error} />}
    </>
  );
}

/** Marks the words in a text. */
function marked(text: string, words: readonly string[]) {
  const patterns = words.filter((word) => word !== '').map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  if (patterns.length === 0) return text;
  const pieces = text.split(new RegExp(`(${patterns.join('|')})`, 'gi'));
  return pieces.map((piece, index) => (index % 2 === 0 ? piece : <mark key={index}>{piece}</mark>));
}
