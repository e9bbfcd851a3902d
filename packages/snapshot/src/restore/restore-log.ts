import type { Disk } from '@quorate/ports';
import { ConfState, RaftSnapshot } from '@quorate/protocol';
import { Wal } from '@quorate/wal';
import { clusterIdFromMemberIds } from '../cluster/cluster-member.ts';
import { foundingLog } from '../cluster/founding-log.ts';
import { encodeLogIdentity } from '../cluster/log-identity.ts';
import { encodeMembershipStore } from '../snap-file/membership-store.ts';
import { saveSnapFile } from '../snap-file/snap-files.ts';
import type { RestoredDatabase } from './restore-database.ts';
import type { MemberDirectories } from './restore-options.ts';

/**
 * Writes the log of a new cluster: its first entries, all committed, followed by a snapshot, both as a `.snap` file and
 * as a record in the log.
 */
export async function restoreLog(
  disk: Disk,
  { walDirectory, snapDirectory }: MemberDirectories,
  { members, local, fingerprint }: RestoredDatabase,
): Promise<void> {
  const ids = members.map(({ id }) => id);
  const clusterId = clusterIdFromMemberIds(ids);
  const metadata = encodeLogIdentity({ nodeId: local.id, clusterId, fingerprint });
  const { hardState, entries } = foundingLog(members);
  const { term, commit } = hardState;
  const confState = ConfState.create({ voters: ids });
  const wal = await Wal.create({ disk, directory: walDirectory, metadata });
  try {
    await wal.append({ ...hardState, vote: ids[0] ?? 0n }, entries);
    const data = encodeMembershipStore({ members });
    await saveSnapFile(
      disk,
      snapDirectory,
      RaftSnapshot.create({ data, metadata: { index: commit, term, confState } }),
    );
    await wal.saveSnapshot({ index: commit, term, confState });
  } finally {
    await wal.close();
  }
}
