import { AlarmType } from '@quorate/protocol';
import { hexId, type SnapshotBody } from '@quorate/protocol/conventions';
import { snapshotBlobs, trailerBytes } from '@quorate/snapshot/files';
import type { DatabaseRequest } from '../../boot/repair/repair-options.ts';
import type { MemberState } from '../../state/member-state.ts';

/**
 * Copies the database for a member that repairs its own, followed by its SHA-256. Rejects if this member's database is
 * not fit for that. The caller must close the result.
 */
export async function giveDatabase(
  ownId: bigint,
  state: MemberState,
  { memberId, indexMin }: Pick<DatabaseRequest, 'memberId' | 'indexMin'>,
): Promise<SnapshotBody> {
  const { membership, alarms, store } = state;
  const { index } = state.consistentIndex;
  if (memberId === ownId || !membership.get(memberId)) throw new Error(`${hexId(memberId)} is not another member`);
  // The id 0 stands for any member.
  if ([ownId, 0n].some((id) => alarms.isRaised(id, AlarmType.Corrupt))) throw new Error('it has the alarm CORRUPT');
  if (index < indexMin) throw new Error(`it has applied only ${index} of ${indexMin} entries`);
  const permit = store.sharing.snapshots.tryEnter(memberId);
  if (permit === undefined) throw new Error('it is sending too many snapshots');
  try {
    const { database } = await state.copy({ checksWhileRead: true });
    const chunks = async function* () {
      for await (const { blob } of snapshotBlobs(database)) yield blob;
    };
    const close = () => {
      database.close();
      permit.leave();
    };
    return { sizeBytes: database.sizeBytes + trailerBytes, chunks: chunks(), close };
  } catch (error) {
    permit.leave();
    throw error;
  }
}
