import { session } from '../gateway/session.ts';
import { ownRights } from '../users/own-rights.ts';

/** The flags that a suggested command needs to log in. These commands need the role root. */
export function commandFlags(): readonly string[] {
  const rights = ownRights.value;
  const name = rights?.user ?? session.value?.name;
  if (name === undefined) return [];
  return ['--user', rights?.isAdmin === true ? name : 'root'];
}
