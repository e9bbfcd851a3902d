import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { onlyKey } from '../../paging/key-ranges.ts';
import { type Bytes, compareBytes, startsWith } from '../gateway/bytes.ts';
import { lacksQuorum } from '../gateway/call.ts';
import { readsOneMember } from '../gateway/key-value.ts';
import { keyText } from '../gateway/visible-text.ts';
import { formatCount, plural } from '../parts/format.ts';
import { Loading, Problem } from '../parts/parts.tsx';
import { describeRange } from '../users/permissions.ts';
import { type LevelEntry, type LevelPage, type LevelQuery, levelInside, listLevel } from './list-level.ts';
import { ChoiceBox, ChooseAll } from './many/choice-box.tsx';
import type { TreeRange } from './view.ts';

export interface KeyTreeProps extends Pick<LevelQuery, 'separator' | 'revision'> {
  /** The ranges of keys to show, one below the other. */
  readonly spans: readonly TreeRange[];
  readonly selected: Bytes | undefined;
  readonly onSelect: (key: Bytes) => void;
  /** The tree reloads when this number changes. */
  readonly changes: number;
  /** Whether the user may read only these ranges, so that their names say something. */
  readonly isLimited: boolean;
  /** Shown if there are no keys. */
  readonly otherwise: ComponentChildren;
}

/** Shows keys in collapsible folders, with arrow-key navigation. */
export function KeyTree({ spans, ...props }: KeyTreeProps) {
  return spans.map((span) => (
    <div key={`${keyText(span.from)} ${keyText(span.end)}`} class="span">
      {props.isLimited && <h2>{describeRange({ key: span.from, end: span.end })}</h2>}
      <Level {...props} {...span} isRoot />
    </div>
  ));
}

/** Number of entries shown initially. */
const entriesShown = 100;

function entriesOf(pages: readonly LevelPage[]): readonly LevelEntry[] {
  return pages.flatMap((page) => page.entries);
}

interface LevelProps extends Omit<KeyTreeProps, 'spans'>, LevelQuery {
  readonly isRoot?: boolean;
}

function Level(props: LevelProps) {
  const { prefix, from, end, separator, revision, changes, otherwise, isRoot = false } = props;
  const [pages, setPages] = useState<readonly LevelPage[]>([]);
  const [error, setError] = useState<Error>();
  const [isLoading, setLoading] = useState(true);
  const running = useRef<AbortController>(undefined);
  const load = async (before: readonly LevelPage[]) => {
    running.current?.abort();
    const current = new AbortController();
    running.current = current;
    setLoading(true);
    setError(undefined);
    try {
      let known = before;
      do {
        const last = known.at(-1);
        const query = { prefix, from: last?.next ?? from, end, separator, revision: last?.revision ?? revision };
        const page = await listLevel(query, current.signal);
        if (current.signal.aborted) return;
        known = [...known, page];
        setPages(known);
      } while (known.at(-1)?.next !== undefined && entriesOf(known).length < entriesOf(before).length + entriesShown);
    } catch (reason) {
      if (!current.signal.aborted) setError(reason as Error);
    }
    if (!current.signal.aborted) setLoading(false);
  };
  const question = `${keyText(prefix)} ${keyText(from)} ${keyText(end)} ${separator} ${revision} ${changes} ${readsOneMember.value}`;
  useEffect(() => {
    void load([]);
    return () => running.current?.abort();
  }, [question]);
  const entries = useMemo(() => entriesOf(pages), [pages]);
  const first = pages[0];
  const next = pages.at(-1)?.next;
  if (first === undefined && isLoading) return <Loading what="keys" />;
  return (
    <>
      {isRoot && first && first.count > 0 && (
        <p class="tree-summary muted">
          <span>
            <ChooseAll ranges={[{ key: from, end }]} />
            {plural(first.count, 'key')} at revision {formatCount(first.revision)}
          </span>
          <span>Changed at revision</span>
        </p>
      )}
      {first?.entries.length === 0 && otherwise}
      <ul>
        {entries.map((entry) => (
          <Row
            key={keyText(entry.kind === 'key' ? entry.keyValue.key : entry.prefix)}
            {...props}
            entry={entry}
            isOnly={entries.length === 1 && next === undefined}
          />
        ))}
      </ul>
      {error && <Problem error={error} onRetry={() => load(pages)} />}
      {error && isRoot && lacksQuorum(error) && !readsOneMember.value && (
        <p class="muted">
          The members may have no quorum.{' '}
          <button
            type="button"
            class="quiet"
            onClick={() => {
              readsOneMember.value = true;
            }}
          >
            Show this member's copy
          </button>
        </p>
      )}
      {next !== undefined && !error && (
        <button type="button" class="quiet entry" disabled={isLoading} onClick={() => load(pages)}>
          {isLoading ? 'Loading…' : 'Show more'}
        </button>
      )}
    </>
  );
}

interface RowProps extends LevelProps {
  readonly entry: LevelEntry;
  readonly isOnly: boolean;
}

function Row(props: RowProps) {
  const { entry, selected, onSelect, isOnly } = props;
  if (entry.kind === 'folder') return <Folder {...props} folder={entry} isOnly={isOnly} />;
  const { key, modRevision } = entry.keyValue;
  const isSelected = selected !== undefined && compareBytes(selected, key) === 0;
  return (
    <li>
      <ChoiceBox range={onlyKey(key)} name={keyText(key)} />
      <button type="button" class="entry" aria-current={isSelected} onClick={() => onSelect(key)} title={keyText(key)}>
        <span class="entry-name">{nameIn(props, key)}</span>
        <span class="muted">{formatCount(modRevision)}</span>
      </button>
    </li>
  );
}

function Folder(props: RowProps & { readonly folder: LevelEntry & { kind: 'folder' } }) {
  const { folder, selected, isOnly } = props;
  const [isOpen, setOpen] = useState(isOnly || (selected !== undefined && startsWith(selected, folder.prefix)));
  const inside = levelInside(props, folder.prefix);
  return (
    <li>
      <ChoiceBox range={{ key: inside.from, end: inside.end }} name={keyText(folder.prefix)} />
      <button type="button" class="entry folder" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <span class="entry-name">
          {nameIn(props, folder.prefix)}{' '}
          {folder.count !== undefined && <span class="muted">{formatCount(folder.count)}</span>}
        </span>
      </button>
      {isOpen && <Level {...props} {...inside} isRoot={false} />}
    </li>
  );
}

/**
 * The name of a key within its level. If the search ends in the middle of a name, the whole name is shown. A flat list
 * shows full keys.
 */
function nameIn({ prefix, separator }: LevelQuery, key: Bytes): string {
  const start = separator === undefined ? 0 : prefix.lastIndexOf(separator) + 1;
  return keyText(key.subarray(start)) || '(empty)';
}
