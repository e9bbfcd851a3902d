import { useEffect, useRef, useState } from 'preact/hooks';
import { type Bytes, noBytes } from '../gateway/bytes.ts';
import { change, type KeyValue, range, readsOneMember } from '../gateway/key-value.ts';
import { keyText } from '../gateway/visible-text.ts';
import { type Lease, leaseOf } from '../leases/leases.ts';
import { formatBytes, formatCount, formatDuration, hexId } from '../parts/format.ts';
import { Confirm, CopyButton, Loading, Problem, RevisionTime } from '../parts/parts.tsx';
import { addressOf, keyToAddress } from '../shell/location.ts';
import { useAnswer } from '../shell/use-answer.ts';
import { useInterval } from '../shell/use-interval.ts';
import { mayWriteKey } from '../users/own-rights.ts';
import { editableText } from '../values/editable-text.ts';
import { ValueView } from '../values/value-view.tsx';
import { keepDraft } from './drafts.ts';
import { EditDialog } from './edit-dialog.tsx';
import { HistoryView } from './history-view.tsx';
import { useNewerChange } from './use-newer-change.ts';

export interface KeyDetailProps {
  readonly name: Bytes;
  /** 0 for the latest. */
  readonly revision: number;
  readonly onClose: () => void;
  /** Called after the key was written or deleted here. */
  readonly onChange: () => void;
  readonly isEditing: boolean;
  readonly onEdit: (isEditing: boolean) => void;
}

/** Shows a key with its value, metadata and history. */
export function KeyDetail({ name, revision, onClose, onChange, isEditing, onEdit }: KeyDetailProps) {
  const [tab, setTab] = useState<'value' | 'history'>('value');
  const [isDeleting, setDeleting] = useState(false);
  const heading = useRef<HTMLHeadingElement>(null);
  const answer = useAnswer(
    (signal) =>
      range(name, { revision }, { signal }).then(({ keyValues, revision: now }) => ({
        keyValue: keyValues[0],
        revision: now,
      })),
    [keyText(name), revision, readsOneMember.value],
  );
  useEffect(() => heading.current?.focus({ preventScroll: true }), []);
  const { value: found, error, reload } = answer;
  const keyValue = found?.keyValue;
  const changedAt = useNewerChange(name, revision === 0 ? found : undefined);
  const written = () => {
    reload();
    onChange();
  };
  const restore = async ({ value: original, lease }: KeyValue) => {
    const { text } = await editableText(original);
    const modRevision = keyValue?.modRevision ?? 0;
    const typedName = keyText(name);
    const hadLease = lease !== undefined;
    keepDraft({ key: name, typedName, original, text, modRevision, hadLease, isReviewing: true, isTyped: false });
    onEdit(true);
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
          <button type="button" class="quiet" onClick={reload}>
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
          <button type="button" class="quiet" onClick={reload}>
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
              <button type="button" class="quiet danger" onClick={() => setDeleting(true)}>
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
        <HistoryView name={name} current={keyValue} onPutBack={canEdit ? restore : undefined} />
      )}
      {canEdit && isEditing && (
        <EditDialog
          name={name}
          current={keyValue}
          changedAt={changedAt}
          onClose={() => onEdit(false)}
          onWritten={() => {
            onEdit(false);
            written();
          }}
        />
      )}
      {isDeleting && keyValue && (
        <Confirm
          title={`Delete ${keyText(name)}?`}
          action="Delete"
          isDangerous
          onClose={() => setDeleting(false)}
          onConfirm={async () => {
            await change(keyValue, undefined);
            written();
          }}
        >
          <p>The history keeps its value until the next compaction, so you can restore it until then.</p>
        </Confirm>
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
