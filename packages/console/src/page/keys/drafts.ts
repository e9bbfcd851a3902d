import { effect, signal } from '@preact/signals';
import { type Bytes, fromBase64, toBase64 } from '../gateway/bytes.ts';
import { endedLogin, session } from '../gateway/session.ts';
import type { FormName } from '../values/editable-text.ts';

/** Text in the editor that is not saved. */
export interface Draft {
  /** `undefined` for a new key. */
  readonly key: Bytes | undefined;
  /** The name of a new key, as typed. */
  readonly typedName: string;
  /** The value that the text was made from. */
  readonly original: Bytes;
  readonly text: string;
  /** How the text is stored. */
  readonly form: FormName;
  /** The revision of the key's last change when the draft was begun; 0 if it did not exist. */
  readonly modRevision: number;
  readonly isReviewing: boolean;
  /** Who was logged in; `undefined` if the cluster needs no login. */
  readonly user: string | undefined;
}

/** What the tab's storage holds for a draft. */
interface StoredDraft extends Omit<Draft, 'key' | 'original'> {
  readonly key: string | undefined;
  readonly original: string;
}

/** Several clusters can be served below different paths of one site. */
const itemPrefix = `quorate-draft ${window.location.pathname} `;

/** Storing a draft of a megabyte takes some milliseconds, which would be felt at every keystroke. */
const storeDelayMs = 300;

/**
 * The drafts of this tab by {@link draftId}. They survive reloading, and end with the tab, a logout or another user's
 * login.
 */
export const drafts = signal<ReadonlyMap<string, Draft>>(new Map(storedDrafts()));

export function draftId(key: Bytes | undefined): string {
  return key === undefined ? 'new' : `key ${toBase64(key)}`;
}

const unstored = new Set<string>();
let timer: number | undefined;

export function keepDraft(draft: Omit<Draft, 'user'>): void {
  const id = draftId(draft.key);
  drafts.value = new Map([...drafts.peek(), [id, { ...draft, user: (session.peek() ?? endedLogin.peek())?.name }]]);
  unstored.add(id);
  timer ??= window.setTimeout(storeDrafts, storeDelayMs);
}

export function dropDraft(id: string): void {
  drafts.value = new Map([...drafts.peek()].filter(([each]) => each !== id));
  sessionStorage.removeItem(itemPrefix + id);
}

function storedDrafts(): (readonly [string, Draft])[] {
  const names = Object.keys(sessionStorage).filter((name) => name.startsWith(itemPrefix));
  return names.map((name) => {
    const stored = JSON.parse(sessionStorage.getItem(name) ?? '') as StoredDraft;
    const key = stored.key === undefined ? undefined : fromBase64(stored.key);
    return [name.slice(itemPrefix.length), { ...stored, key, original: fromBase64(stored.original) }];
  });
}

function storeDrafts(): void {
  window.clearTimeout(timer);
  timer = undefined;
  for (const id of unstored) {
    const draft = drafts.value.get(id);
    if (draft === undefined) continue;
    const stored: StoredDraft = {
      ...draft,
      key: draft.key && toBase64(draft.key),
      original: toBase64(draft.original),
    };
    try {
      sessionStorage.setItem(itemPrefix + id, JSON.stringify(stored));
    } catch {
      // The tab's storage is full. The draft stays in memory, and the browser asks before it unloads the page.
    }
  }
  unstored.clear();
}

window.addEventListener('pagehide', storeDrafts);

effect(() => {
  if (drafts.value.size > 0) window.addEventListener('beforeunload', askBeforeUnload);
  else window.removeEventListener('beforeunload', askBeforeUnload);
});

function askBeforeUnload(event: BeforeUnloadEvent): void {
  event.preventDefault();
}

let lastUser = session.peek()?.name;

effect(() => {
  const user = session.value?.name;
  // A login that ended by itself leaves the drafts, because the same user continues with them.
  const hasLoggedOut = user === undefined && lastUser !== undefined && endedLogin.peek() === undefined;
  if (user === undefined && !hasLoggedOut) return;
  for (const [id, draft] of drafts.peek()) {
    // A draft from before authentication was enabled belongs to the first who logs in.
    if (!hasLoggedOut && draft.user === undefined) keepDraft(draft);
    else if (hasLoggedOut || draft.user !== user) dropDraft(id);
  }
  lastUser = user;
});
