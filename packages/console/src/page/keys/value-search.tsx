import type { KeyRange } from '../../paging/read-in-pages.ts';
import type { Bytes } from '../gateway/bytes.ts';
import { Empty } from '../parts/parts.tsx';
import { KeyRows } from './key-rows.tsx';
import { SearchResults } from './search-results.tsx';
import { show, type View } from './view.ts';

interface ValueSearchProps {
  readonly view: View;
  /** It searches again when this number changes. */
  readonly changes: number;
  readonly ranges: readonly KeyRange[];
  readonly onSelect: (key: Bytes) => void;
}

/** Looks for a text in the values of the selected keys. */
export function ValueSearch({ view, changes, ranges, onSelect }: ValueSearchProps) {
  const { find, text = '', revision, key } = view;
  const search = (event: SubmitEvent) => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget as HTMLFormElement);
    show({ ...view, text: String(fields.get('text')) });
  };
  return (
    <>
      <form class="toolbar value-search" onSubmit={search} key={text}>
        <input
          name="text"
          type="search"
          aria-label="Text in the values"
          placeholder="Text in the values"
          defaultValue={text}
          autofocus={text === ''}
          spellcheck={false}
          autocapitalize="none"
          autocomplete="off"
        />
        <button type="submit">Search</button>
        <button type="button" class="quiet" onClick={() => show({ ...view, text: undefined })}>
          Back
        </button>
      </form>
      {ranges.length === 0 ? null : text === '' ? (
        <Empty>This searches the values of {find === '' ? 'all keys' : `the keys of ${find}`}.</Empty>
      ) : (
        <KeyRows>
          <SearchResults
            place="values"
            text={text}
            ranges={ranges}
            revision={revision}
            changes={changes}
            selected={key}
            onSelect={onSelect}
          />
        </KeyRows>
      )}
    </>
  );
}
