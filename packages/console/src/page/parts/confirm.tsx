import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { ConflictError } from '../gateway/key-value.ts';
import { reportFailure } from './notice.tsx';
import { Dialog, Problem } from './parts.tsx';
import type { Seen } from './use-seen.ts';

export interface ConfirmProps {
  readonly title: string;
  /** The label of the button that confirms. */
  readonly action: string;
  readonly isDangerous?: boolean;
  readonly wide?: boolean;
  /** What the dialog shows of the cluster; `undefined` if nothing can change, or the server guards the write. */
  readonly seen: Omit<Seen<unknown>, 'show'> | undefined;
  /** Why the action is not possible in that state. */
  readonly refusal?: string | undefined;
  readonly children: ComponentChildren;
  readonly onClose: () => void;
  /** Receives the form data. Rejects with a `ConflictError` if the condition of a transaction has failed. */
  readonly onConfirm: (fields: FormData) => Promise<void>;
  /** Ends the change half-way, if that is possible. */
  readonly onStop?: () => void;
}

/**
 * Asks for confirmation, and makes the change if the cluster still is as the dialog shows it. If the change fails, the
 * dialog stays open and shows the error.
 */
export function Confirm(props: ConfirmProps) {
  const {
    title,
    action,
    isDangerous = false,
    wide = false,
    seen,
    refusal,
    children,
    onClose,
    onConfirm,
    onStop,
  } = props;
  const [error, setError] = useState<Error>();
  const [step, setStep] = useState<'waiting' | 'checking' | 'sent'>('waiting');
  const isOpen = useRef(true);
  useEffect(
    () => () => {
      isOpen.current = false;
    },
    [],
  );
  const close = () => {
    isOpen.current = false;
    onClose();
  };
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget as HTMLFormElement);
    setStep('checking');
    setError(undefined);
    let isSent = false;
    try {
      await seen?.check();
      if (!isOpen.current) return;
      isSent = true;
      setStep('sent');
      await onConfirm(fields);
      if (isOpen.current) close();
    } catch (reason) {
      if (!isOpen.current && isSent) reportFailure(`“${action}” failed`, reason as Error);
      if (reason instanceof ConflictError && seen !== undefined) seen.noteChange();
      else setError(reason as Error);
      setStep('waiting');
    }
  };
  const leave = step === 'sent' && onStop !== undefined ? onStop : close;
  return (
    <Dialog title={title} onClose={close} onEscape={leave} wide={wide}>
      <form onSubmit={submit}>
        {seen?.isOutdated && (
          <Outdated onShow={() => seen.showNewest().then(() => setError(undefined), setError)}>
            This has changed since it was shown, so nothing was done.
          </Outdated>
        )}
        {children}
        {refusal !== undefined && (
          <p class="finding warning" role="status">
            {refusal}
          </p>
        )}
        {error && <Problem error={error} />}
        <div class="actions">
          {step === 'sent' && onStop === undefined && (
            <span class="loading left" role="status">
              This is under way, and goes on if you close it.
            </span>
          )}
          <button type="button" onClick={leave}>
            {step !== 'sent' ? 'Cancel' : onStop === undefined ? 'Close' : 'Stop'}
          </button>
          <button
            type="submit"
            class={isDangerous ? 'danger' : 'primary'}
            disabled={step !== 'waiting' || seen?.isOutdated || refusal !== undefined}
          >
            {action}
          </button>
        </div>
      </form>
    </Dialog>
  );
}

/** The only way on after a change. It is at the top of a dialog, away from the button that writes. */
export function Outdated({ children, onShow }: { readonly children: ComponentChildren; readonly onShow: () => void }) {
  const element = useRef<HTMLParagraphElement>(null);
  useEffect(() => void element.current?.scrollIntoView({ block: 'nearest' }), []);
  return (
    <p class="finding warning" role="alert" ref={element}>
      <span>{children}</span>
      <button type="button" onClick={onShow}>
        Show what is there now
      </button>
    </p>
  );
}
