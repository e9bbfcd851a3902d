import { effect, signal } from '@preact/signals';
import { session } from '../gateway/session.ts';
import { formatTime } from './format.ts';

interface Notice {
  readonly text: string;
  readonly isFailure: boolean;
  /** Whether the text is true. It reads signals, and is asked again whenever they change. */
  readonly holds: () => boolean;
}

/** The outcome of the last action. */
const notice = signal<Notice | undefined>(undefined);

/** Shows a sentence while it is true. Once it has ceased to be, it does not return. */
export function report(text: string, holds: () => boolean): void {
  notice.value = { text, holds, isFailure: false };
}

/** Tells of a failure that no dialog shows. It is about a time in the past, so it stays true. */
export function reportFailure(what: string, { message }: Error): void {
  const reason = message.replace(/^etcdserver: /, '').replace(/ is not responding/, ' did not respond');
  const text = `${what} at ${formatTime(new Date())}: ${reason.replace(/\.$/, '')}.`;
  notice.value = { text, holds: () => true, isFailure: true };
}

export function dismissNotice(): void {
  notice.value = undefined;
}

let lastShown: Notice | undefined;

effect(() => {
  const current = notice.value;
  if (current?.holds()) lastShown = current;
  else if (current === lastShown) dismissNotice();
});

// It is for the user who has acted.
effect(() => {
  if (session.value === undefined) dismissNotice();
});

/** Shows what the last action has done. */
export function NoticeView() {
  const current = notice.value;
  return (
    <div role="status" class="notice">
      {current?.holds() && (
        <div class={`finding ${current.isFailure ? 'critical' : 'well'}`}>
          <span>{current.text}</span>
          <button type="button" class="quiet" onClick={dismissNotice}>
            Dismiss
          </button>
        </div>
      )}
    </div>
  );
}
