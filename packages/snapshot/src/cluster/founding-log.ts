import type { Entry, HardState } from '@quorate/protocol';
import { foundingEntries, foundingTerm } from '@quorate/protocol/conventions';
import type { ClusterMember } from './cluster-member.ts';
import { encodeMember } from './member-json.ts';

/** The beginning of the log, identical on every founding member of a cluster. */
export interface FoundingLog {
  readonly hardState: HardState;
  readonly entries: Entry[];
}

/**
 * The first entries of a cluster. They add its members in ascending order of ids, because all members must write the
 * same entries.
 */
export function foundingLog(members: readonly ClusterMember[]): FoundingLog {
  const encoder = new TextEncoder();
  const ordered = members.toSorted((a, b) => (a.id < b.id ? -1 : 1));
  const entries = foundingEntries(
    ordered.map((member) => ({ id: member.id, context: encoder.encode(encodeMember(member)) })),
  );
  return { hardState: { term: foundingTerm, vote: 0n, commit: entries.length }, entries };
}
