import { Database } from '@quorate/bbolt';
import { makeDurableDirectory } from '@quorate/ports';
import { SimulatedDisk } from '@quorate/ports/simulated';
import { ConfState, RaftSnapshot, WalMetadata } from '@quorate/protocol';
import { finishedCompactionKey, hexId, revisionKey, scheduledCompactionKey } from '@quorate/protocol/conventions';
import { clusterMember, saveSnapFile } from '@quorate/snapshot';
import { encodeConfState, encodeMember, encodeMembershipStore } from '@quorate/snapshot/cluster';
import { Wal } from '@quorate/wal';
import { directories } from './disk-trouble.ts';
import { clusterId, type SimulatedCluster } from './simulated-cluster.ts';

const term = 40;

/**
 * Gives each founder the files of a cluster that has run for years, up to `firstIndex` and `firstRevision`. All its
 * keys are deleted and compacted.
 */
export async function writeOldDirectories({ members: founders, settings }: SimulatedCluster): Promise<void> {
  const { firstIndex: index, firstRevision } = settings;
  const members = founders.map(({ id, name, url }) =>
    clusterMember({ id, name, peerUrls: [url], clientUrls: [`http://${name}:2379`] }),
  );
  const confState = ConfState.create({ voters: members.map(({ id }) => id) });
  for (const founder of founders) {
    // Its own disk would wait for the virtual clock.
    const disk = new SimulatedDisk();
    await makeDurableDirectory(disk, directories.database);
    const database = await Database.open({ disk, path: `${directories.database}/db` });
    const transaction = database.beginWrite();
    const put = (bucket: string, key: string | Uint8Array, value: string | Uint8Array) =>
      transaction.createBucketIfMissing(bucket).put(Buffer.from(key), Buffer.from(value));
    for (const member of members) put('members', hexId(member.id), encodeMember(member));
    for (const key of [scheduledCompactionKey, finishedCompactionKey]) put('meta', key, revisionKey(firstRevision, 0));
    put('meta', 'consistent_index', bigEndian64(index));
    put('meta', 'term', bigEndian64(term));
    put('meta', 'confState', encodeConfState(confState));
    await transaction.commit();
    await database.close();
    const data = encodeMembershipStore({ members });
    await saveSnapFile(disk, directories.database, RaftSnapshot.create({ data, metadata: { index, term, confState } }));
    const metadata = WalMetadata.encode({ nodeId: founder.id, clusterId });
    const wal = await Wal.create({
      disk,
      directory: directories.log,
      metadata,
      segmentBytes: settings.walSegmentBytes,
    });
    await wal.saveSnapshot({ index, term, confState });
    await wal.append({ term, vote: 0n, commit: index }, []);
    await wal.close();
    founder.disk.revertTo(disk);
  }
}

function bigEndian64(value: number): Uint8Array {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(BigInt(value));
  return bytes;
}
