import { foundingTerm } from '@quorate/protocol/conventions';
import { dataFingerprint } from '@quorate/snapshot/cluster';
import type { MemberState } from '../state/member-state.ts';
import { isUnused, type MemberFiles, startingFingerprint } from './boot-log.ts';
import type { BootOptions } from './boot-options.ts';
import { type Origin, originOfData } from './origin.ts';

/** The origin of a member's files: what it has noted, or else what its log shows. */
export function originOf({ log, recovery }: Pick<MemberFiles, 'log' | 'recovery'>): Origin {
  if (recovery.notes.origin) return recovery.notes.origin;
  const data = startingFingerprint(log);
  // The log of a member that was added begins empty in any cluster, so that says nothing about the data.
  return data === undefined && log.beganEmpty && !isUnused(log) ? { kind: 'empty' } : originOfData(data);
}

/**
 * Call it when log and database are open. A log that no leader has written to belongs to no cluster yet, whatever was
 * noted about an earlier one in the same place.
 */
export async function settleOrigin({ disk }: BootOptions, files: MemberFiles, state: MemberState): Promise<void> {
  const { layout, log, recovery } = files;
  if (!isUnused(log) || recovery.notes.origin?.kind === 'forced') return;
  let origin: Origin | undefined;
  // etcdutl records no fingerprint. Only members that were restored side by side need one.
  if (log.snapshot.term === foundingTerm && log.fingerprint === undefined) {
    using transaction = state.backend.database.beginRead();
    const pause = () => disk.kind(layout.databasePath);
    const data = state.membership.list().length > 1 ? await dataFingerprint(transaction, pause) : undefined;
    origin = { kind: 'restored', data };
  }
  if (origin || recovery.notes.origin) await recovery.note({ origin });
}
