import { claimsToBeJson } from '@quorate/browsing';
import type { FunctionComponent } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { type Bytes, noBytes } from '../gateway/bytes.ts';
import { ConflictError, change, type KeyValue, range } from '../gateway/key-value.ts';
import { keyText, parseKeyText } from '../gateway/visible-text.ts';
import { Dialog, Problem } from '../parts/parts.tsx';
import { writeRefusal } from '../users/write-refusal.ts';
import { indentJson } from '../values/describe-value.ts';
import { Difference } from '../values/difference.tsx';
import type { EditableText } from '../values/editable-text.ts';
import type { TextEditorProps } from '../values/text-editor.tsx';
import { type Draft, draftId, dropDraft, keepDraft } from './drafts.ts';

export interface EditDialogProps {
  /** `undefined` to create a key. */
  readonly name: Bytes | undefined;
  /** The initial text for the name of a new key. */
  readonly prefix?: Bytes;
  /** The key as last displayed; `undefined` if it does not exist. */
  readonly current?: KeyValue | undefined;
  /** The revision at which somebody else has changed the key since `current` was read. */
  readonly changedAt?: number | undefined;
  readonly onClose: () => void;
  readonly onWritten: (key: Bytes) => void;
}

interface EditFormProps extends EditDialogProps {
  readonly format: EditableText;
  readonly TextEditor: FunctionComponent<TextEditorProps>;
  readonly initial: Omit<Draft, 'user'>;
}

/**
 * First the value, then a review of the changes. The write only succeeds if nobody else has changed the key since the
 * review.
 */
export function EditForm(props: EditFormProps) {
  const { name, prefix = noBytes, current, changedAt, onClose, onWritten, format, initial, TextEditor } = props;
  const [draft, setDraft] = useState(initial);
  const [base, setBase] = useState(current);
  const [replacement, setReplacement] = useState<{ readonly text: string }>();
  const [isLeaving, setLeaving] = useState(false);
  const [error, setError] = useState<Error>();
  const [isBusy, setBusy] = useState(false);
  const { text, typedName, modRevision, isReviewing, isTyped } = draft;
  const id = draftId(name);
  const key = name ?? parseKeyText(typedName);
  const mistake = useAfterTyping(async () => format.warning?.(text), text);
  const refusal = useAfterTyping((signal) => writeRefusal([key], signal), keyText(key));
  const reviewed = useMemo(() => (isReviewing ? format.encode(text) : undefined), [isReviewing, text]);

  const update = (changes: Partial<Draft>) => {
    const next = { ...draft, ...changes };
    next.isTyped = next.text !== format.text || next.typedName !== keyText(name ?? prefix);
    setDraft(next);
    setLeaving(false);
    setError(undefined);
    if (next.isTyped) keepDraft(next);
    else dropDraft(id);
  };
  const discard = () => {
    dropDraft(id);
    onClose();
  };
  const leave = () => (isTyped ? setLeaving(true) : discard());
  const attempt = async (task: () => Promise<void> | void) => {
    setBusy(true);
    setError(undefined);
    try {
      await task();
    } catch (reason) {
      setError(reason as Error);
    }
    setBusy(false);
  };
  /** The next review compares with the state that somebody else has left. */
  const reviewAgainst = (newest: KeyValue | undefined) => {
    setBase(newest);
    update({ modRevision: newest?.modRevision ?? 0, isReviewing: true });
  };
  /** What a conflict has shown of the key with the former name does not hold for this one. */
  const rename = (typedName: string) => {
    setBase(undefined);
    update({ typedName, modRevision: 0 });
  };
  const compare = () => attempt(async () => reviewAgainst((await range(key)).keyValues[0]));
  const submit = (event: Event) => {
    event.preventDefault();
    return attempt(async () => {
      const value = format.encode(text);
      if (!isReviewing) return update({ isReviewing: true });
      try {
        await change({ key, modRevision }, value);
      } catch (reason) {
        if (reason instanceof ConflictError) reviewAgainst(reason.current);
        throw reason;
      }
      dropDraft(id);
      onWritten(key);
    });
  };

  const newestRevision = changedAt ?? base?.modRevision ?? 0;
  return (
    <Dialog
      title={name === undefined ? 'New key' : `Change ${keyText(name)}`}
      onClose={isTyped ? onClose : discard}
      onEscape={leave}
      wide
    >
      <form onSubmit={submit}>
        {newestRevision > modRevision && !error && (
          <p class="finding warning" role="status">
            <span>Somebody else has changed this key, at revision {newestRevision}.</span>
            <button type="button" class="quiet" onClick={compare}>
              Compare with that
            </button>
          </p>
        )}
        {draft.hadLease && base?.lease === undefined && (
          <p class="finding warning" role="status">
            Leases are not restored: this key had one, and will not expire.
          </p>
        )}
        {refusal !== undefined && (
          <p class="finding warning" role="status">
            {refusal}
          </p>
        )}
        {reviewed !== undefined ? (
          <>
            <p>
              {base === undefined
                ? `This creates ${keyText(key)}.`
                : `This replaces the value of revision ${base.modRevision}. If somebody else changes the key first, nothing is written.`}
            </p>
            <Difference before={base?.value ?? noBytes} after={reviewed} />
          </>
        ) : (
          <>
            {name === undefined && (
              <label>
                Key
                <input
                  class="mono"
                  value={typedName}
                  onInput={(event) => rename(event.currentTarget.value)}
                  required
                  autofocus
                  spellcheck={false}
                  autocapitalize="none"
                />
              </label>
            )}
            <TextEditor
              label={format.label}
              text={text}
              replacement={replacement}
              onInput={(changed) => update({ text: changed })}
              hasFocus={name !== undefined}
            />
          </>
        )}
        {mistake !== undefined && (
          <p class="finding warning" role="status">
            {mistake}
          </p>
        )}
        {error && <Problem error={error} />}
        {isLeaving ? (
          // The keys keep a click on one of these buttons from submitting the form by the one that replaces it.
          <div key="leaving" class="actions" role="alert">
            <b class="left">Keep what you have typed?</b>
            <button type="button" class="danger" onClick={discard}>
              Discard
            </button>
            <button type="button" onClick={onClose}>
              Keep as draft
            </button>
            <button type="button" class="primary" onClick={() => setLeaving(false)} autofocus>
              Continue editing
            </button>
          </div>
        ) : (
          <div key="editing" class="actions">
            {!isReviewing && claimsToBeJson(text) && (
              <button
                type="button"
                class="quiet left"
                onClick={() => setReplacement({ text: indentJson(text) ?? text })}
              >
                Indent
              </button>
            )}
            <button type="button" onClick={leave}>
              Cancel
            </button>
            {isReviewing && (
              <button type="button" onClick={() => update({ isReviewing: false })}>
                Edit
              </button>
            )}
            <button type="submit" class="primary" disabled={isBusy}>
              {!isReviewing ? 'Review' : base === undefined ? 'Create' : 'Write'}
            </button>
          </div>
        )}
      </form>
    </Dialog>
  );
}

/** Pause in typing, in milliseconds, after which a text is checked. Checking a megabyte takes some milliseconds. */
const checkDelayMs = 250;

/** What a check says about a text, when nobody has typed for a moment. */
function useAfterTyping(check: (signal: AbortSignal) => Promise<string | undefined>, text: string): string | undefined {
  const [shown, setShown] = useState<string>();
  useEffect(() => {
    const outdated = new AbortController();
    const { signal } = outdated;
    const timer = window.setTimeout(async () => {
      const warning = await check(signal);
      if (!signal.aborted) setShown(warning);
    }, checkDelayMs);
    return () => {
      window.clearTimeout(timer);
      outdated.abort();
    };
  }, [text]);
  return shown;
}
