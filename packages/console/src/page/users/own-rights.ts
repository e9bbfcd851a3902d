import { effect, signal } from '@preact/signals';
import { overlapOf } from '@quorate/browsing';
import { contains, onlyKey } from '../../paging/key-ranges.ts';
import { type Bytes, prefixEnd } from '../gateway/bytes.ts';
import { call, lacksQuorum } from '../gateway/call.ts';
import { session } from '../gateway/session.ts';
import { mayEdit, servedBy } from '../shell/access.ts';
import { place } from '../shell/location.ts';
import { useResponse } from '../shell/use-response.ts';
import { ownName } from './own-name.ts';
import { rootRole } from './permissions.ts';
import { type KeyRange, rangesOf } from './readable-ranges.ts';
import { readRole, readUser } from './users.ts';

/** What the user of this page may do in the cluster. */
export interface Rights {
  /** `undefined` for every key. */
  readonly readable: readonly KeyRange[] | undefined;
  /** Keys that may be both read and written, because the page compares before it writes. `undefined` for every key. */
  readonly writable: readonly KeyRange[] | undefined;
  /** Whether the user may change members, users and the history. */
  readonly isAdmin: boolean;
  /** Whether the cluster has confirmed these rights. Otherwise the page offers everything, and the server decides. */
  readonly isKnown: boolean;
  /** Whose rights they are, if authentication is on. */
  readonly user?: string;
}

const everything: Rights = { readable: undefined, writable: undefined, isAdmin: true, isKnown: true };

/** The rights of this page's user; `undefined` until the cluster has been asked. */
export const ownRights = signal<Rights | undefined>(undefined);

/** Keeps {@link ownRights} up to date: asks after each login and whenever another page is opened. */
export function useOwnRights(): void {
  useResponse(
    async (signal) => {
      const rights = await readRights(signal).catch(() => ownRights.peek() ?? { ...everything, isKnown: false });
      if (!signal.aborted) ownRights.value = rights;
    },
    [place.value.page],
  );
}

let lastUser = session.peek()?.name;

effect(() => {
  const user = session.value?.name;
  // A login that ended by itself is usually continued by the same user.
  if (user === undefined || user === lastUser) return;
  lastUser = user;
  ownRights.value = undefined;
});

async function readRights(signal: AbortSignal): Promise<Rights> {
  // A member that requires a login rejects all requests without one.
  if (servedBy === 'member' && session.value === undefined) return everything;
  if (!(await isAuthEnabled(signal))) return everything;
  const name = await ownName(signal);
  if (name === undefined) return { ...everything, isKnown: false };
  const { roles: names } = await readUser(name, signal);
  if (names.includes(rootRole)) return { ...everything, user: name };
  const roles = await Promise.all(names.map((role) => readRole(role, signal)));
  const readable = rangesOf(roles, 'READ');
  return { readable, writable: inBoth(readable, rangesOf(roles, 'WRITE')), isAdmin: false, isKnown: true, user: name };
}

async function isAuthEnabled(signal: AbortSignal): Promise<boolean> {
  try {
    const { enabled = false } = await call<{ enabled?: boolean }>('auth/status', {}, { signal });
    return enabled;
  } catch (error) {
    // etcd 3.4 does not report it.
    if (lacksQuorum(error as Error)) throw error;
    return true;
  }
}

function inBoth(a: Rights['readable'], b: Rights['readable']): Rights['readable'] {
  if (a === undefined || b === undefined) return a ?? b;
  return a.flatMap((one) => b.flatMap((other) => overlapOf(one, other) ?? []));
}

/** Whether to offer changes to all keys of a range. */
export function mayWrite(range: KeyRange): boolean {
  const rights = ownRights.value;
  if (!mayEdit || rights === undefined) return false;
  return rights.writable === undefined || rights.writable.some((each) => contains(each, range));
}

export function mayWriteKey(key: Bytes): boolean {
  return mayWrite(onlyKey(key));
}

/** Whether there are keys that the user may change. */
export function mayWriteSome(): boolean {
  const rights = ownRights.value;
  return mayEdit && rights !== undefined && rights.writable?.length !== 0;
}

/** What the name of a new key begins with: the prefix, or the next one that the user may write. */
export function writableStart(prefix: Bytes): Bytes {
  const { writable } = ownRights.value ?? {};
  const below = { key: prefix, end: prefixEnd(prefix) };
  if (writable === undefined || mayWrite(below)) return prefix;
  const inside = writable.flatMap((range) => overlapOf(range, below) ?? []);
  return (inside[0] ?? writable[0])?.key ?? prefix;
}

/** Whether to offer changes to the cluster itself. */
export function mayAdminister(): boolean {
  return mayEdit && ownRights.value?.isAdmin === true;
}
