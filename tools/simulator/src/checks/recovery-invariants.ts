import type { Member } from '@quorate/member';
import type { LogFields } from '@quorate/ports';
import { AlarmType } from '@quorate/protocol';
import type { DiskPromises } from './disk-promises.ts';
import type { Violations } from './violation.ts';

interface Machine {
  readonly name: string;
  readonly member: Member | undefined;
  readonly isDamaged: boolean;
  readonly hasOlderLog: boolean;
  readonly hasLostDisk: boolean;
}

/** The invariants of `docs/recovery.md`. Members assert them under the same names. */
export const recoveryInvariants = [
  'one log per id',
  'no blind vote',
  'repair keeps promises',
  'damage does not spread',
  'a copy is no second opinion',
  'disputed data is kept',
  'disputed data is not served',
  'one cluster per id',
  'no revision twice',
] as const;

/** A fault excuses a member that stops, but never one of these assertions. `text` is an error or a line of the log. */
export function checkAssertions(violations: Violations, name: string, text: string): void {
  const broken = recoveryInvariants.find((invariant) => text.includes(`broken invariant: ${invariant}`));
  if (broken) violations.add(broken, `${name}: ${text}`);
}

/** Call it when a member has opened its files. Whatever happened to its database, it has what it told the others. */
export function checkRepairedMember(
  violations: Violations,
  promises: DiskPromises,
  machine: Machine,
  member: Member,
): void {
  if (!member.databaseNotes.copy || machine.isDamaged || machine.hasOlderLog || machine.hasLostDisk) return;
  const promised = promises.of(member.id);
  const { term, vote } = member.raftStatus().hardState;
  const keepsVote = term > promised.term || (term === promised.term && [0n, vote].includes(promised.vote));
  if (keepsVote && member.syncedIndex >= (promised.entry?.index ?? promised.committedIndex)) return;
  const has = `term ${term}, vote ${vote} and entries up to ${member.syncedIndex}`;
  const told = `term ${promised.term}, vote ${promised.vote} and entry ${promised.entry?.index ?? promised.committedIndex}`;
  violations.add('repair keeps promises', `${machine.name} starts with ${has}, after it has promised ${told}`);
}

/** Resolves with what a donor gives, which must be nothing if it knew of damage when it was asked. */
export async function checkDonor<Given>(violations: Violations, donor: Member, give: () => Promise<Given>) {
  const problem = donor.state.damage.found?.problem ?? donor.databaseNotes.notes.wrong?.problem;
  const given = await give();
  if (problem) violations.add('damage does not spread', `m${donor.id} gives its database, although ${problem}`);
  return given;
}

/** Call it for each line that a member logs. */
export function checkLogged(violations: Violations, machine: Machine, message: string, fields: LogFields) {
  const { name, member } = machine;
  if (fields.error !== undefined) checkAssertions(violations, name, String(fields.error));
  if (message !== 'replacing a lost member' || !member) return;
  const id = String(fields['member-id']);
  if (member.databaseNotes.notes.disputed?.[id] && !member.state.alarms.isRaised(BigInt(`0x${id}`), AlarmType.Corrupt))
    violations.add('disputed data is kept', `${name} replaces ${id}, which may have the only right keys`);
}
