import { keyText } from '../gateway/visible-text.ts';
import { drafts, dropDraft } from './drafts.ts';
import { show, type View } from './view.ts';

/** Offers the drafts of this tab, except the one that is open. */
export function DraftNotices({ view }: { readonly view: View }) {
  const others = [...drafts.value].filter(([, { key }]) => {
    const isOpen = key === undefined ? view.edit === 'new' : view.edit === 'key' && isSame(key, view.key);
    return !isOpen;
  });
  return (
    <>
      {others.map(([id, { key, typedName }]) => (
        <p key={id} class="finding warning" role="status">
          <span>
            {key === undefined ? 'A new key, ' : 'Your change to '}
            <b class="mono">{typedName}</b>
            {key === undefined ? ', is not saved.' : ' is not saved.'}
          </span>
          <button
            type="button"
            class="quiet"
            onClick={() =>
              show(
                key === undefined ? { ...view, edit: 'new', revision: 0 } : { ...view, key, edit: 'key', revision: 0 },
              )
            }
          >
            Continue
          </button>
          <button type="button" class="quiet" onClick={() => dropDraft(id)}>
            Discard
          </button>
        </p>
      ))}
    </>
  );
}

function isSame(a: Uint8Array, b: Uint8Array | undefined): boolean {
  return b !== undefined && keyText(a) === keyText(b);
}
