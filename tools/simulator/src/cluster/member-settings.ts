import type { InitialCluster, MemberSettings } from '@quorate/member';
import { SeededRandom } from '@quorate/ports/simulated';
import type { Settings } from '../run/settings.ts';
import type { SimulatedMember } from './simulated-member.ts';
import { simulatedPasswords, simulatedSignedTokens } from './simulated-passwords.ts';

/** Keys of the clients that the operator never needs to write. */
const limitedPrefixes = ['q/', 'r/a'];

export const hasAutoReplace = ({ autoReplace, diskLosses }: Settings): boolean => autoReplace > 0 || diskLosses > 0;

/** The flags of a simulated member. Times and sizes are small, so that everything happens within a run. */
export function memberSettings(
  settings: Settings,
  machine: SimulatedMember,
  initialCluster: InitialCluster,
): MemberSettings {
  const { prefixQuotaBytes: limitBytes, retentionMs, retentionRevisions, corruptCheckMs } = settings;
  return {
    name: machine.name,
    clientUrls: [`http://${machine.name}:2379`],
    peerUrls: initialCluster.members.get(machine.name) ?? [machine.url],
    initialCluster,
    auth: {
      tokens: settings.signedTokens > 0 ? simulatedSignedTokens : { simpleTtlMs: settings.tokenTtlMs },
      passwords: simulatedPasswords(() => machine.life?.clock, new SeededRandom(Number(machine.id & 0xffffn))),
      passwordChecksMax: 1,
    },
    dataDirectory: '/data',
    heartbeatMs: settings.heartbeatMs,
    electionMs: settings.electionMs,
    preVote: settings.preVote,
    leaderPriority: machine.priority,
    electionTickAdvance: true,
    requestBytesMax: 1_572_864,
    quotaBytes: settings.quotaBytes,
    snapshotEntries: settings.snapshotEntries,
    catchUpEntries: settings.catchUpEntries,
    walSegmentsMax: settings.walSegmentsMax,
    snapshotFilesMax: settings.snapshotFilesMax,
    learnersMax: 1,
    strictReconfigCheck: true,
    walSegmentBytes: settings.walSegmentBytes,
    databaseCacheBytes: settings.databaseCacheBytes,
    batchIntervalMs: settings.batchIntervalMs,
    batchOperationsMax: settings.batchOperationsMax,
    compactionBatchMax: settings.compactionBatchMax,
    // Few keys are deleted at a time, and yet some deletions should take several turns.
    deletionBatchMax: Math.ceil(settings.compactionBatchMax / 5),
    compactionPauseMs: 10,
    leaseCheckpointSeconds: settings.leaseCheckpointSeconds,
    ...(settings.repairs > 0 ? { scrubBytesPerSecond: 10 * 2 ** 20 } : {}),
    repairsMax: Number.POSITIVE_INFINITY,
    prefixQuotas: limitBytes > 0 ? limitedPrefixes.map((prefix) => ({ prefix: Buffer.from(prefix), limitBytes })) : [],
    holdsClusterVersion: settings.versionHold > 0 || undefined,
    autoReplace: hasAutoReplace(settings),
    updatesPeerUrls: settings.updatePeerUrls > 0,
    initialCorruptCheck: settings.initialCorruptCheck > 0,
    corruptCheckMs,
    compactHashCheckMs: corruptCheckMs || undefined,
    autoCompaction:
      retentionMs > 0
        ? { mode: 'periodic', retentionMs }
        : retentionRevisions > 0
          ? { mode: 'revision', retentionRevisions }
          : { mode: 'off' },
    autoDefragRatio: settings.autoDefragRatio,
    autoDefragGainBytesMin: 1,
    startDefragBytes: settings.startDefragBytes,
    backup:
      settings.backups > 0
        ? { to: '/backups', keyFile: '', keepMs: 30 * 86_400_000, copyEveryMs: 10_000, verifyEveryMs: 20_000 }
        : undefined,
  };
}
