import { signal } from '@preact/signals';
import { type CommandWords, withUser } from '@quorate/diagnosis';
import { fetchText } from '../gateway/call.ts';
import { session } from '../gateway/session.ts';
import { servedBy } from '../shell/access.ts';
import { ownRights } from '../users/own-rights.ts';

/** How `quoratectl console` connects, once that is known. */
const given = signal<CommandWords | undefined>(undefined);

/** Asks `quoratectl console` for its flags. After a failure, the next call asks again. */
export async function loadCommandFlags(): Promise<void> {
  if (servedBy === 'member' || given.peek() !== undefined) return;
  given.value = await fetchText('console/flags').then(JSON.parse, () => undefined);
}

/** What a suggested command needs to connect and log in. These commands need the role root. */
export function commandWords(): CommandWords {
  const { commandPrefix = [], commandFlags = [] } = given.value ?? {};
  return { commandPrefix, commandFlags: withLogin(commandFlags) };
}

function withLogin(flags: readonly string[]): readonly string[] {
  const rights = ownRights.value;
  const name = rights?.user ?? session.value?.name;
  // Without a login on this page, the given certificate or user says who it is.
  if (name === undefined || (rights?.isAdmin === true && session.value === undefined)) return flags;
  return withUser(flags, rights?.isAdmin === true ? name : 'root');
}
