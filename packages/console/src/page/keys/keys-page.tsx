import { useState } from 'preact/hooks';
import { noBytes } from '../gateway/bytes.ts';
import { readsOneMember } from '../gateway/key-value.ts';
import { keyText } from '../gateway/visible-text.ts';
import { place } from '../shell/location.ts';
import { mayWriteSome, writableStart } from '../users/own-rights.ts';
import { DraftNotices } from './draft-notices.tsx';
import { EditDialog } from './edit-dialog.tsx';
import { KeyDetail } from './key-detail.tsx';
import { KeyList } from './key-list.tsx';
import { Toolbar } from './toolbar.tsx';
import { isPath, show, showInstead, spanOf, viewOf } from './view.ts';

export function KeysPage() {
  const view = viewOf(place.value.parameters);
  const { find, revision, key, edit } = view;
  /** Incremented after a key was created or deleted, to reload the tree. */
  const [changes, setChanges] = useState(0);
  const noteChange = () => setChanges((count) => count + 1);
  return (
    <>
      <Toolbar view={view} onReload={noteChange} />
      {revision > 0 && (
        <p class="finding warning">
          <span>The keys as of revision {revision}.</span>
          <button type="button" class="quiet" onClick={() => show({ ...view, revision: 0 })}>
            Back to the present
          </button>
        </p>
      )}
      {readsOneMember.value && (
        <p class="finding warning">
          <span>These keys come from a single member and may be out of date.</span>
          <button
            type="button"
            class="quiet"
            onClick={() => {
              readsOneMember.value = false;
            }}
          >
            Read from the whole cluster
          </button>
        </p>
      )}
      <DraftNotices view={view} />
      <div class={`split ${key === undefined ? '' : 'has-detail'}`}>
        <KeyList view={view} changes={changes} onChange={noteChange} />
        {key === undefined ? (
          <p class="empty detail">Choose a key to see its value and its history.</p>
        ) : (
          <KeyDetail
            key={keyText(key)}
            name={key}
            revision={revision}
            onClose={() => show({ ...view, key: undefined })}
            onChange={noteChange}
            onRenamed={(renamed) => showInstead({ ...view, key: renamed })}
            isEditing={edit === 'key'}
            onEdit={(isEditing) =>
              isEditing ? show({ ...view, edit: 'key' }) : showInstead({ ...view, edit: undefined })
            }
          />
        )}
      </div>
      {mayWriteSome() && edit === 'new' && (
        <EditDialog
          name={undefined}
          prefix={writableStart(isPath(view) ? spanOf(find).prefix : noBytes)}
          onClose={() => showInstead({ ...view, edit: undefined })}
          onWritten={(created) => {
            noteChange();
            showInstead({ ...view, key: created, edit: undefined });
          }}
        />
      )}
    </>
  );
}
