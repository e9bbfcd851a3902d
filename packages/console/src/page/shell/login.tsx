import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { enterCode, logIn, logOut } from '../gateway/login.ts';
import { session } from '../gateway/session.ts';
import { nameText } from '../gateway/visible-text.ts';
import { drafts } from '../keys/drafts.ts';
import { Confirm } from '../parts/confirm.tsx';
import { plural } from '../parts/format.ts';
import { Problem } from '../parts/parts.tsx';

/** Shown instead of the page while the server requires a login. */
export function LoginPage() {
  return <LoginForm explanation="Log in as a user of this cluster. Closing this tab logs you out." />;
}

/** Covers the page after a login has ended by itself. The page below stays as it was, with everything typed into it. */
export function LoginAgain({ name, reason }: { readonly name: string; readonly reason: string }) {
  const element = useRef<HTMLDialogElement>(null);
  const open = () => element.current?.showModal();
  useEffect(open, []);
  return (
    // Escape closes a dialog, but this one is needed.
    <dialog ref={element} class="login-again" aria-label="Log in" onClose={open}>
      <LoginForm name={name} explanation={`Your login has ended. ${reason} Log in to continue where you were.`} />
    </dialog>
  );
}

function LoginForm({ explanation, name }: { readonly explanation: string; readonly name?: string }) {
  return (
    <Gate
      title="Log in"
      explanation={explanation}
      action="Log in"
      enter={(field) => logIn(field('name'), field('password'))}
    >
      <label>
        User
        <input
          name="name"
          autocomplete="username"
          required
          autofocus={name === undefined}
          defaultValue={name}
          spellcheck={false}
          autocapitalize="none"
        />
      </label>
      <label>
        Password
        <input name="password" type="password" autocomplete="current-password" autofocus={name !== undefined} />
      </label>
    </Gate>
  );
}

/**
 * Shown by `quoratectl console`. The console acts with the credentials that the command was given, so it only admits
 * people who can see the terminal.
 */
export function CodePage() {
  return (
    <Gate
      title="Enter the code"
      explanation="quoratectl printed it in the terminal where it is running."
      action="Open the console"
      enter={(field) => enterCode(field('code'))}
    >
      <label>
        Code
        <input
          name="code"
          class="mono"
          required
          autofocus
          autocomplete="off"
          spellcheck={false}
          autocapitalize="none"
        />
      </label>
    </Gate>
  );
}

interface GateProps {
  readonly title: string;
  readonly explanation: string;
  readonly action: string;
  readonly children: ComponentChildren;
  readonly enter: (field: (name: string) => string) => Promise<void>;
}

function Gate({ title, explanation, action, children, enter }: GateProps) {
  const [error, setError] = useState<Error>();
  const [isBusy, setBusy] = useState(false);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget as HTMLFormElement);
    setBusy(true);
    await enter((name) => String(fields.get(name))).catch(setError);
    setBusy(false);
  };
  return (
    <form class="login" onSubmit={submit}>
      <h1>{title}</h1>
      <p class="muted">{explanation}</p>
      {children}
      {error && <Problem error={error} />}
      <button type="submit" class="primary" disabled={isBusy}>
        {action}
      </button>
    </form>
  );
}

export function SessionMenu() {
  const [isAsking, setAsking] = useState(false);
  const unsaved = drafts.value.size;
  if (session.value === undefined) return null;
  return (
    <>
      <span class="muted">{nameText(session.value.name)}</span>
      <button type="button" class="quiet" onClick={() => (unsaved > 0 ? setAsking(true) : logOut())}>
        Log out
      </button>
      {isAsking && (
        <Confirm
          title="Log out?"
          action="Discard and log out"
          isDangerous
          seen={undefined}
          onClose={() => setAsking(false)}
          onConfirm={async () => logOut()}
        >
          <p>This discards {plural(unsaved, 'change')} to keys that you have not saved.</p>
        </Confirm>
      )}
    </>
  );
}
