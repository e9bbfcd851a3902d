import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { timeOfRevision } from '../gateway/revision-clock.ts';
import { formatDuration } from './format.ts';

/** Shows an error, with a button to try again. */
export function Problem({ error, onRetry }: { readonly error: Error; readonly onRetry?: () => void }) {
  return (
    <div class="problem" role="alert">
      <span>{sentence(error.message)}</span>
      {onRetry && (
        <button type="button" onClick={onRetry}>
          Try again
        </button>
      )}
    </div>
  );
}

/** Turns an etcd error into a sentence. etcd's errors are lower-case fragments after the name of a component. */
function sentence(message: string): string {
  const text = message.replace(/^(etcdserver: |mvcc: )+/, '');
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}${/[.!?]$/.test(text) ? '' : '.'}`;
}

/** A placeholder for missing content. */
export function Empty({ children }: { readonly children: ComponentChildren }) {
  return <p class="empty">{children}</p>;
}

/** A loading indicator that only appears after a noticeable delay. */
export function Loading({ what }: { readonly what: string }) {
  return (
    <p class="loading" role="status">
      Loading {what}…
    </p>
  );
}

/** Copies a text and confirms it briefly. */
export function CopyButton({ text, label = 'Copy' }: { readonly text: () => string; readonly label?: string }) {
  const [isDone, setDone] = useState(false);
  const copy = async () => {
    await copyText(text());
    setDone(true);
    setTimeout(() => setDone(false), 1500);
  };
  return (
    <button type="button" class="quiet" onClick={copy}>
      {isDone ? 'Copied' : label}
    </button>
  );
}

/** The clipboard API is only available on secure origins, but members are often reached over plain HTTP. */
async function copyText(text: string): Promise<void> {
  if (navigator.clipboard !== undefined) {
    await navigator.clipboard.writeText(text);
    return;
  }
  const area = document.createElement('textarea');
  area.value = text;
  document.body.append(area);
  area.select();
  document.execCommand('copy');
  area.remove();
}

/** A shell command with a button to copy it. */
export function Command({ children }: { readonly children: string }) {
  return (
    <span class="command">
      <code>{children}</code>
      <CopyButton text={() => children} />
    </span>
  );
}

export interface DialogProps {
  readonly title: string;
  readonly children: ComponentChildren;
  readonly onClose: () => void;
  /** Called instead of closing when somebody presses Escape. A second Escape closes the dialog all the same. */
  readonly onEscape?: (() => void) | undefined;
  readonly wide?: boolean;
}

/** A modal dialog. Escape closes it. */
export function Dialog({ title, children, onClose, onEscape, wide = false }: DialogProps) {
  const element = useRef<HTMLDialogElement>(null);
  const opener = useRef<Element>(null);
  // Before the effects of the children, which may move the focus into the open dialog.
  useLayoutEffect(() => {
    opener.current = document.activeElement;
    element.current?.showModal();
  }, []);
  // After the dialog is gone, because nothing behind it can have the focus.
  useEffect(() => () => (opener.current as HTMLElement | null)?.focus(), []);
  const cancel = (event: Event) => {
    if (onEscape === undefined) return;
    event.preventDefault();
    onEscape();
  };
  return (
    <dialog
      ref={element}
      class={wide ? 'wide' : ''}
      aria-labelledby="dialog-title"
      onCancel={cancel}
      onClose={onClose}
      onClickCapture={ignoreSecondClick}
      onKeyDownCapture={ignoreHeldEnter}
    >
      <h2 id="dialog-title">{title}</h2>
      {children}
    </dialog>
  );
}

/**
 * A button may have taken the place of the one that was pressed, as *Write* does after *Review*. So the second click of
 * a double click does nothing in a dialog.
 */
function ignoreSecondClick(event: MouseEvent): void {
  if (event.detail < 2 || !(event.target as Element).closest('button')) return;
  event.preventDefault();
  event.stopPropagation();
}

/** The same goes for a key that is held down. */
function ignoreHeldEnter(event: KeyboardEvent): void {
  if (event.repeat && event.key === 'Enter' && (event.target as Element).matches('button, input'))
    event.preventDefault();
}

/** Shows how long ago a revision was created, as far as the page knows. */
export function RevisionTime({ revision }: { readonly revision: number }) {
  const time = timeOfRevision(revision);
  const seconds = (Date.now() - (time?.timeMs ?? 0)) / 1000;
  // "Before this page was opened" is not informative right after the page was opened.
  if (time === undefined || (time.isBefore && seconds < 60)) return null;
  return (
    <span class="muted">
      {time.isBefore ? `over ${formatDuration(seconds)} ago` : `${formatDuration(seconds)} ago`}
    </span>
  );
}

export interface CardTableProps {
  /** The headings of all columns except the last, which holds the actions. */
  readonly headings: ComponentChildren;
  /** The rows. */
  readonly children: ComponentChildren;
}

/** A table with an action column at the end. On narrow screens, each row becomes a card. */
export function CardTable({ headings, children }: CardTableProps) {
  return (
    <table class="cards">
      <thead>
        <tr>
          {headings}
          <th>
            <span class="unseen">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  );
}
