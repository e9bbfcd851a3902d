import { useEffect, useRef, useState } from 'preact/hooks';
import { onlyKey } from '../../paging/key-ranges.ts';
import { type Bytes, noBytes } from '../gateway/bytes.ts';
import { type KeyValue, readKey, readsOneMember } from '../gateway/key-value.ts';
import { keyText } from '../gateway/visible-text.ts';
import { type Lease, leaseOf } from '../leases/leases.ts';
import { formatBytes, formatCount, formatDuration, hexId } from '../parts/format.ts';
import { CopyButton, Loading, Problem, RevisionTime } from '../parts/parts.tsx';
import { addressOf, keyToAddress } from '../shell/location.ts';
import { useInterval } from '../shell/use-interval.ts';
import { useResponse } from '../shell/use-response.ts';
import { mayWriteKey } from '../users/own-rights.ts';
import { ValueView } from '../values/value-view.tsx';
import { DeleteKeyDialog } from './delete-key-dialog.tsx';
import { EditDialog } from './edit-dialog.tsx';
import { HistoryView } from './history-view.tsx';
import { RenameDialog } from './many/rename-dialog.tsx';
import { RestoreDialog } from './restore-dialog.tsx';
import { useNewerChange } from './use-newer-change.ts';

export interface KeyDetailProps {
  readonly name: Bytes;
  /** 0 for the latest. */
  readonly revision: number;
  readonly onClose: () => void;
  /** Called after the key was written or deleted here, or read again. */
  readonly onChange: () => void;
  readonly onRenamed: (name: Bytes) => void;
  readonly isEditing: boolean;
  readonly onEdit: (isEditing: boolean) => void;
}

/** Shows a key with its value, metadata and history. */
export function KeyDetail({ name, revision, onClose, onChange, onRenamed, isEditing, onEdit }: KeyDetailProps) {
  const [tab, setTab] = useState<'value' | 'history'>('value');
  /** The open dialog. An earlier version stands for the one that restores it. */
  const [asked, ask] = useState<'delete' | 'rename' | KeyValue>();
  const heading = useRef<HTMLHeadingElement>(null);
  const response = useResponse(
    (signal) => readKey(name, revision, { signal }),
    [keyText(name), revision, readsOneMember.value],
  );
  useEffect(() => heading.current?.focus({ preventScroll: true }), []);
  const { value: found, error, reload } = response;
  const keyValue = found?.keyValue;
  const changedAt = useNewerChange(name, revision === 0 ? found : undefined);
  const refresh = () => {
    reload();
    onChange();
  };
  const canEdit = mayWriteKey(name) && revision === 0 && found !== undefined;
  return (
    <article class="detail" aria-labelledby="key-name">
      <div class="detail-head">
        <h2 id="key-name" class="mono" ref={heading} tabIndex={-1}>
          {keyText(name) || '(empty)'}
        </h2>
        <CopyButton text={() => keyText(name)} />
        <button type="button" class="quiet close" onClick={onClose} aria-label="Close">
          ✕
        </button>
      </div>
      {error && <Problem error={error} onRetry={reload} />}
      {found === undefined && !error && <Loading what="the value" />}
      {changedAt !== undefined && (
        <p class="finding warning" role="status">
          <span>This key was changed elsewhere at revision {formatCount(changedAt)}.</span>
          <button type="button" class="quiet" onClick={refresh}>
            Show the change
          </button>
        </p>
      )}
      {keyValue && <Facts keyValue={keyValue} />}
      {found && (
        <div class="tabs">
          <fieldset class="segments">
            <legend class="unseen">Show</legend>
            {(['value', 'history'] as const).map((each) => (
              <button key={each} type="button" aria-pressed={tab === each} onClick={() => setTab(each)}>
                {each === 'value' ? 'Value' : 'History'}
              </button>
            ))}
          </fieldset>
          <button type="button" class="quiet" onClick={refresh}>
            Reload
          </button>
          <a class="button" href={addressOf('live', { in: keyToAddress(name) })}>
            Watch
          </a>
          {canEdit && keyValue && (
            <>
              <button type="button" class="quiet" onClick={() => onEdit(true)}>
                Edit
              </button>
              <button type="button" class="quiet" onClick={() => ask('rename')}>
                Rename
              </button>
              <button type="button" class="quiet danger" onClick={() => ask('delete')}>
                Delete
              </button>
            </>
          )}
        </div>
      )}
      {found && tab === 'value' && !keyValue && (
        <p class="empty">
          This key does not exist{revision > 0 ? ` at revision ${formatCount(revision)}` : ''}. If it once did, its
          history has its values.
        </p>
      )}
      {tab === 'value' && keyValue && (
        <ValueView value={keyValue.value} fileName={keyText(name).split('/').at(-1) || 'value'} />
      )}
      {found && tab === 'history' && (
        <HistoryView name={name} current={keyValue} onPutBack={canEdit ? ask : undefined} />
      )}
      {canEdit && isEditing && (
        <EditDialog
          name={name}
          current={found}
          onClose={() => onEdit(false)}
          onWritten={() => {
            onEdit(false);
            refresh();
          }}
        />
      )}
      {found && asked === 'delete' && (
        <DeleteKeyDialog name={name} current={found} onClose={() => ask(undefined)} onWritten={refresh} />
      )}
      {asked === 'rename' && (
        <RenameDialog
          ranges={[onlyKey(name)]}
          onClose={() => ask(undefined)}
          onChange={onChange}
          onRenamed={(naming) => onRenamed(naming(name))}
        />
      )}
      {found && typeof asked === 'object' && (
        <RestoreDialog name={name} version={asked} current={found} onClose={() => ask(undefined)} onWritten={refresh} />
      )}
    </article>
  );
}

function Facts({ keyValue }: { readonly keyValue: KeyValue }) {
  const { modRevision, createRevision, version, lease, value = noBytes } = keyValue;
  return (
    <dl class="facts">
      <div>
        <dt>Changed</dt>
        <dd>
          at revision {formatCount(modRevision)} <RevisionTime revision={modRevision} />
        </dd>
      </div>
      <div>
        <dt>Created</dt>
        <dd>at revision {formatCount(createRevision)}</dd>
      </div>
      <div>
        <dt>Version</dt>
        <dd>{formatCount(version)}</dd>
      </div>
      <div>
        <dt>Size</dt>
        <dd>{formatBytes(value.length)}</dd>
      </div>
      {lease !== undefined && (
        <div>
          <dt>Lease</dt>
          <dd>
            <RemainingTtl id={lease} />
          </dd>
        </div>
      )}
    </dl>
  );
}

/** Shows a lease and its remaining time. The owner renews it for as long as it is alive. */
export function RemainingTtl({ id }: { readonly id: string }) {
  const [lease, setLease] = useState<Lease>();
  useInterval(async (signal) => {
    await leaseOf(id, signal).then(setLease, () => undefined);
  }, 2_000);
  return (
    <>
      <a class="mono" href={addressOf('leases', { id: hexId(id) })}>
        {hexId(id)}
      </a>{' '}
      {lease && (
        <span class="muted">{lease.leftSeconds < 0 ? 'expired' : `${formatDuration(lease.leftSeconds)} left`}</span>
      )}
    </>
  );
}
