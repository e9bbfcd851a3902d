import { signal } from '@preact/signals';

/** A logged-in user. */
export interface LoginSession {
  readonly name: string;
  readonly token: string;
}

const tokenStorage = 'quorate-token';

/** The logged-in user. The token is kept until the tab is closed. */
export const session = signal<LoginSession | undefined>(storedSession());

/**
 * What the server requires before it answers: a user name and password, or the code that `quoratectl console` has
 * printed.
 */
export const needs = signal<'login' | 'code' | undefined>(undefined);

/** A login that ended by itself, and why. The page stays as it was until the user has logged in again. */
export const endedLogin = signal<{ readonly name: string; readonly reason: string } | undefined>(undefined);

/** Counts the logins by hand. Requests that failed without one are repeated after it. */
export const loginCount = signal(0);

/** Kept in memory only, to log in again when a token expires. After a reload, it is not known. */
let password: string | undefined;

function storedSession(): LoginSession | undefined {
  const text = sessionStorage.getItem(tokenStorage);
  return text === null ? undefined : (JSON.parse(text) as LoginSession);
}

export function setSession(next: LoginSession | undefined): void {
  session.value = next;
  if (next === undefined) sessionStorage.removeItem(tokenStorage);
  else sessionStorage.setItem(tokenStorage, JSON.stringify(next));
}

/** Starts a session by hand. */
export function startSession(next: LoginSession, usedPassword: string): void {
  password = usedPassword;
  setSession(next);
  endedLogin.value = undefined;
  loginCount.value++;
  needs.value = undefined;
}

/** The password of the logged-in user, if it was typed since the page was loaded. */
export function knownPassword(): string | undefined {
  return password;
}

/** Asks for a login. Without a reason, the user has logged out, or was never logged in. */
export function endSession(reason?: string): void {
  const name = session.value?.name;
  if (name !== undefined) endedLogin.value = reason === undefined ? undefined : { name, reason };
  password = undefined;
  setSession(undefined);
  needs.value = 'login';
}
