import { claimsToBeJson } from '@quorate/browsing';
import type { FunctionComponent } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { type Bytes, compareBytes, noBytes } from '../gateway/bytes.ts';
import { ConflictError, change, modRevisionOf, type ReadKey, readKey } from '../gateway/key-value.ts';
import { keyText, parseKeyText } from '../gateway/visible-text.ts';
import { Outdated } from '../parts/confirm.tsx';
import { plural } from '../parts/format.ts';
import { Dialog, Problem } from '../parts/parts.tsx';
import { useSeen } from '../parts/use-seen.ts';
import { writeRefusal } from '../users/write-refusal.ts';
import { indentJson } from '../values/describe-value.ts';
import { Difference } from '../values/difference.tsx';
import { type EditableText, editableText, type FormName, formLabels } from '../values/editable-text.ts';
import type { TextEditorProps } from '../values/text-editor.tsx';
import { type Draft, draftId, dropDraft, keepDraft } from './drafts.ts';
import { useNewerChange } from './use-newer-change.ts';

/** What is assumed of a new key. */
export const notExisting: ReadKey = { keyValue: undefined, revision: 0 };

export interface EditDialogProps {
  /** `undefined` to create a key. */
  readonly name: Bytes | undefined;
  /** The initial text for the name of a new key. */
  readonly prefix?: Bytes;
  /** The key as the page shows it; `undefined` for a new one. */
  readonly current?: ReadKey;
  readonly onClose: () => void;
  readonly onWritten: (key: Bytes) => void;
}

interface EditFormProps extends EditDialogProps {
  readonly current: ReadKey;
  readonly format: EditableText;
  readonly TextEditor: FunctionComponent<TextEditorProps>;
  readonly initial: Omit<Draft, 'user'>;
}

/**
 * First the value, then a review of the changes. The write only succeeds if nobody else has changed the key since the
 * review.
 */
export function EditForm(props: EditFormProps) {
  const { name, prefix = noBytes, current, onClose, onWritten, initial, TextEditor } = props;
  const [draft, setDraft] = useState(initial);
  const [format, setFormat] = useState(props.format);
  const [replacement, setReplacement] = useState<{ readonly text: string }>();
  const [isLeaving, setLeaving] = useState(false);
  const [error, setError] = useState<Error>();
  const [isBusy, setBusy] = useState(false);
  const { text, typedName, modRevision, isReviewing } = draft;
  const id = draftId(name);
  const key = name ?? parseKeyText(typedName);
  const seen = useSeen(current, () => readKey(key), modRevisionOf);
  const base = seen.state.keyValue;
  const changedAt = useNewerChange(key, name && seen.state);
  // A draft may be older than what the page has read.
  const isOutdated = seen.isOutdated || changedAt !== undefined || modRevision !== modRevisionOf(seen.state);
  /** Whether the value to replace is one that somebody else has written since the text was begun. */
  const [overwrites, setOverwrites] = useState(false);
  const mistake = useAfterTyping(async () => format.warning?.(text), text);
  const refusal = useAfterTyping((signal) => writeRefusal([key], signal), keyText(key));
  const reviewed = useMemo(() => (isReviewing ? format.encode(text) : undefined), [isReviewing, text]);

  // Another form replaces the original, which then has what was typed before.
  const differs = (next: typeof draft, { text: untouched }: EditableText) =>
    next.text !== untouched ||
    next.typedName !== keyText(name ?? prefix) ||
    compareBytes(next.original, current.keyValue?.value ?? noBytes) !== 0;
  const isTyped = differs(draft, format);
  const update = (changes: Partial<Draft>, nextFormat = format) => {
    const next = { ...draft, ...changes };
    setDraft(next);
    setFormat(nextFormat);
    setLeaving(false);
    setError(undefined);
    if (differs(next, nextFormat)) keepDraft(next);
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
      if (reason instanceof ConflictError) seen.noteChange();
      else setError(reason as Error);
    }
    setBusy(false);
  };
  /** What was shown of the key with the former name does not hold for this one. */
  const rename = (typedName: string) => {
    seen.show(notExisting);
    setOverwrites(false);
    update({ typedName, modRevision: 0 });
  };
  const compare = () =>
    attempt(async () => {
      format.encode(text);
      const newest = await seen.showNewest();
      setOverwrites(true);
      update({ modRevision: modRevisionOf(newest), isReviewing: true });
    });
  const editAs = (form: FormName) =>
    attempt(async () => {
      const original = format.encode(text);
      const next = await editableText(original, form);
      update({ form, original, text: next.text }, next);
    });
  const submit = (event: Event) => {
    event.preventDefault();
    return attempt(async () => {
      const value = format.encode(text);
      if (!isReviewing) {
        update({ isReviewing: true });
        // The review must not say that it creates a key that exists.
        if (name === undefined) await seen.check();
        return;
      }
      await change({ key, modRevision }, value);
      dropDraft(id);
      onWritten(key);
    });
  };
  const offered = (Object.keys(formLabels) as FormName[]).filter(
    (form) => form === 'text' || form === 'hex' || form === props.format.form,
  );

  return (
    <Dialog
      title={name === undefined ? 'New key' : `Change ${keyText(name)}`}
      onClose={isTyped ? onClose : discard}
      onEscape={leave}
      wide
    >
      <form onSubmit={submit}>
        {isOutdated && (
          <Outdated onShow={compare}>
            {name === undefined ? 'A key with this name exists.' : 'Somebody else has changed this key.'} Your text has
            not been written.
          </Outdated>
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
                ? `This creates ${keyText(key)}${current.keyValue?.lease === undefined ? '' : ' as a permanent key, without the lease that it had'}.`
                : `This replaces the value of revision ${base.modRevision}.`}{' '}
              <span class="muted">
                {formLabels[format.form]}: {plural(reviewed.length, 'byte')}.
              </span>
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
            <label class="inline">
              Edit as
              <select value={format.form} onChange={(event) => editAs(event.currentTarget.value as FormName)}>
                {offered.map((form) => (
                  <option key={form} value={form}>
                    {formLabels[form]}
                  </option>
                ))}
              </select>
            </label>
            <TextEditor
              key={format.form}
              label={`Value: ${formLabels[format.form]}`}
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
            {!isReviewing && format.form !== 'hex' && claimsToBeJson(text) && (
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
            <button
              type="submit"
              class={isReviewing && overwrites && base ? 'danger' : 'primary'}
              disabled={isBusy || (isReviewing && isOutdated)}
            >
              {!isReviewing ? 'Review' : base === undefined ? 'Create' : overwrites ? 'Overwrite' : 'Write'}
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
