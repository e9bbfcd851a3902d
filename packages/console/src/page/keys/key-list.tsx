import { useEffect } from 'preact/hooks';
import type { Bytes } from '../gateway/bytes.ts';
import { Empty, Loading } from '../parts/parts.tsx';
import { ownRights } from '../users/own-rights.ts';
import { ReadableLinks } from '../users/readable-links.tsx';
import { type KeyRange, searchFor } from '../users/readable-ranges.ts';
import { DeletedKeys } from './deleted-keys.tsx';
import { KeyRows } from './key-rows.tsx';
import { KeyTree } from './key-tree.tsx';
import { chosen } from './many/chosen.ts';
import { ListActions } from './many/list-actions.tsx';
import { SearchResults } from './search-results.tsx';
import { ValueSearch } from './value-search.tsx';
import { addressFor, isPath, isRange, readableSpans, show, type View } from './view.ts';

const everything = [{ key: new Uint8Array(0), end: Uint8Array.of(0) }];

export interface KeyListProps {
  readonly view: View;
  /** The list is read again when this number changes. */
  readonly changes: number;
  /** Called after keys were changed here. */
  readonly onChange: () => void;
}

/** Lists the keys that the search selects, as far as the user may read them. */
export function KeyList(props: KeyListProps) {
  useEffect(
    () => () => {
      chosen.value = undefined;
    },
    [],
  );
  const rights = ownRights.value;
  return (
    <div class="tree">
      {rights === undefined ? <Loading what="keys" /> : <Listed {...props} readable={rights.readable} />}
    </div>
  );
}

interface ListedProps extends KeyListProps {
  /** `undefined` for every key. */
  readonly readable: readonly KeyRange[] | undefined;
}

function Listed({ view, changes, onChange, readable }: ListedProps) {
  const { find, separator, revision, key, text } = view;
  const onSelect = (next: Bytes) => show({ ...view, key: next });
  const spans = readableSpans(find, readable);
  const ranges = spans.map(({ from, end }) => ({ key: from, end }));
  const isPart = find.trim() !== '' && !isRange(find);
  const matches = isPart && (
    <SearchResults
      place="names"
      text={find}
      ranges={readable ?? everything}
      isLimited={readable !== undefined}
      revision={revision}
      changes={changes}
      selected={key}
      onSelect={onSelect}
    />
  );
  // What looks like a path is the beginning of a key, unless there are none.
  const isBeginning = isPath(view);
  // Other text may also be a part of the names that the user may read.
  const isUnreadable = spans.length === 0 && (!isPart || find.startsWith('/') || text !== undefined);
  const allowed = readable && (
    <ReadableLinks ranges={readable} addressFor={(range) => addressFor({ ...view, find: searchFor(range) })} />
  );
  // A part of a name does not say which values to search.
  const searchValues = () => show({ ...view, find: isPart && !isBeginning ? '' : find, text: '' });
  if (readable?.length === 0) return allowed;
  return (
    <>
      <ListActions
        revision={revision}
        onSearchValues={text === undefined && !isUnreadable ? searchValues : undefined}
        onChange={onChange}
      />
      {isUnreadable && (
        <>
          <p class="finding warning" role="status">
            You may not read the keys of {find}.
          </p>
          {allowed}
        </>
      )}
      {text !== undefined ? (
        <ValueSearch view={view} changes={changes} ranges={ranges} onSelect={onSelect} />
      ) : (
        <KeyRows>
          <KeyTree
            spans={spans}
            isLimited={readable !== undefined}
            separator={separator === '' ? undefined : separator.charCodeAt(0)}
            revision={revision}
            changes={changes}
            selected={key}
            onSelect={onSelect}
            otherwise={isPart ? isBeginning && matches : <Empty>There are no keys here.</Empty>}
          />
          {(spans.length === 0 || !isBeginning) && !isUnreadable && matches}
          {isPart && !isUnreadable && revision === 0 && (
            <DeletedKeys key={`${find} ${changes}`} text={find} ranges={readable ?? everything} onSelect={onSelect} />
          )}
        </KeyRows>
      )}
    </>
  );
}
