import { useEffect, useRef, useState } from 'preact/hooks';
import { mayWriteSome } from '../users/own-rights.ts';
import { show, showInstead, type View } from './view.ts';

/** Pause in typing, in milliseconds, after which the keys are shown. */
const typingMs = 250;

export interface ToolbarProps {
  readonly view: View;
  /** Reads the keys again. */
  readonly onReload: () => void;
}

/** Selects which keys the page shows, and how. */
export function Toolbar({ view, onReload }: ToolbarProps) {
  const { find, separator, revision } = view;
  const [typed, setTyped] = useState(find);
  /** Searches that are on their way into the address. Until they arrive there, more may have been typed. */
  const sent = useRef<string[]>([]);
  useEffect(() => {
    const index = sent.current.indexOf(find);
    if (index < 0) setTyped(find);
    sent.current.splice(0, index + 1);
  }, [find]);
  useEffect(() => {
    if (typed === find) return;
    const timer = window.setTimeout(() => {
      sent.current.push(typed);
      showInstead({ ...view, find: typed });
    }, typingMs);
    return () => window.clearTimeout(timer);
  }, [typed, find]);
  const search = (event: SubmitEvent) => {
    event.preventDefault();
    const at = Number(new FormData(event.currentTarget as HTMLFormElement).get('at')) || 0;
    if (typed === find && at === revision) onReload();
    else show({ ...view, find: typed, revision: at });
  };
  return (
    <form class="toolbar" onSubmit={search}>
      <h1>Keys</h1>
      <input
        name="find"
        type="search"
        aria-label="Part of a name, prefix, or from .. to"
        placeholder="Part of a name, prefix, or from .. to"
        value={typed}
        onInput={(event) => setTyped(event.currentTarget.value)}
        spellcheck={false}
        autocapitalize="none"
        autocomplete="off"
      />
      <label class="inline">
        Folders by
        <select value={separator} onChange={(event) => show({ ...view, separator: event.currentTarget.value })}>
          <option value="/">/</option>
          <option value=".">.</option>
          <option value=":">:</option>
          <option value="-">-</option>
          <option value="">none</option>
        </select>
      </label>
      <label class="inline">
        At revision
        <input
          key={revision}
          name="at"
          inputMode="numeric"
          pattern="[0-9]*"
          placeholder="newest"
          size={9}
          defaultValue={revision === 0 ? '' : String(revision)}
        />
      </label>
      <button type="submit">Show</button>
      {mayWriteSome() && revision === 0 && (
        <button type="button" onClick={() => show({ ...view, edit: 'new' })}>
          New key
        </button>
      )}
    </form>
  );
}
