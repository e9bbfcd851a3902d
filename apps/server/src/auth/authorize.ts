import type { Caller, Member } from '@quorate/member';
import { knob } from '@quorate/ports';
import { emptyBytes } from '@quorate/protocol';
import type { KeyUse, MethodRow } from '@quorate/protocol/conventions';
import type { Slices } from '@quorate/scheduler';

/** Permissions to check in one go: less than a millisecond of work. */
const checksPerSlice = knob('checksPerSlice', 1_000, 1);

/** Throws an AuthError unless a caller may make a request, and a MemberError if it needs data that may be wrong. */
export function authorize<Request>(member: Member, row: MethodRow<Request>, request: Request, caller: Caller): void {
  requireTrusted(member, row);
  if (!member.state.auth.isEnabled) return;
  const { permissions } = member.authorization;
  if (row.who === 'root') permissions.requireAdministrator(caller);
  if (row.who === 'user') permissions.requireIdentity(caller);
  if (row.lease) permissions.requireLeaseKeys(row.onlyReads ? 'read' : 'write', caller, row.lease(request));
  if (row.entry) permissions.requireLogged({ kind: row.entry, request, caller } as never);
  else for (const { key, rangeEnd } of row.keys?.(request) ?? []) permissions.requireRead(caller, key, rangeEnd);
}

/**
 * While a difference between members is undecided, nobody knows what a write would change or a linearizable read must
 * return. All else goes on, so that leases stay alive and the operator can look at the data, save it and remove a
 * member. An outvoted member shows no keys at all. If its users are wrong, it neither shows them, nor can it tell who
 * may change the cluster.
 */
function requireTrusted<Request>({ agreement, state: { damage } }: Member, row: MethodRow<Request>): void {
  const isOfData = row.entry !== undefined && row.entry !== 'alarm';
  if (isOfData ? !row.onlyReads : row.keys && row.catchesUp === 'always') agreement.requireUndisputed();
  if (!damage.isOutvoted) return;
  const showsKeys = row.keys || (row.lease && row.onlyReads);
  const needsUsers = (isOfData && row.entry !== 'authStatus') || (row.who === 'root' && !row.onlyReads);
  // After a restart, only the noted verdict tells what is wrong.
  const hasWrongUsers = agreement.differingIn.users.size > 0 || damage.found?.problem.includes('users or roles');
  if (showsKeys || (needsUsers && hasWrongUsers)) agreement.requireNotOutvoted();
}

/** True for everybody while authentication is off. */
export function isAdministrator(member: Member, caller: Caller): boolean {
  return member.authorization.permissions.administratorError(caller) === undefined;
}

/** Whether a user may still read keys at this member. It does not matter whether its token is still valid. */
export function mayRead(member: Member, name: string, { key, rangeEnd }: Omit<KeyUse, 'does'>): boolean {
  if (member.state.damage.isOutvoted) return false;
  try {
    member.authorization.permissions.requireRead({ name, revision: member.state.auth.revision }, key, rangeEnd);
    return true;
  } catch {
    return false;
  }
}

/**
 * Requires that a caller may read what a response lists: keys, or the keys of leases. Other calls run in between,
 * because there can be hundreds of thousands.
 */
export async function requireReadable(member: Member, caller: Caller, listed: readonly (Uint8Array | bigint)[]) {
  if (isAdministrator(member, caller)) return;
  await member.state.store.sharing.reads.run(() => checkEach(member, caller, listed));
}

function* checkEach(member: Member, caller: Caller, listed: readonly (Uint8Array | bigint)[]): Slices<void> {
  const { permissions } = member.authorization;
  for (const [index, item] of listed.entries()) {
    if ((index + 1) % checksPerSlice.max === 0) yield;
    if (typeof item === 'bigint') permissions.requireLeaseKeys('read', caller, item);
    else permissions.requireRead(caller, item, emptyBytes);
  }
}
