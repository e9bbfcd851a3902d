import { type NewMemberOptions, type RestoredMember, restoreMember } from '@quorate/snapshot';
import type { History } from '../catalog/names.ts';
import { extendPlan, planEnd, type RestorePlan } from '../catalog/plan.ts';
import { type Compression, zstd } from '../piece/compression.ts';
import type { EncryptionKey } from '../piece/encryption-key.ts';
import type { BackupTarget } from '../target/backup-target.ts';
import { applyChanges } from './apply-changes.ts';
import { fillDatabase, type RestoreProgress } from './fill-database.ts';
import { type FoundMoment, findMoment, type Moment, type UntimedChanges } from './moment.ts';

export interface RestoreBackupOptions extends NewMemberOptions, Moment {
  readonly target: BackupTarget;
  readonly key?: EncryptionKey | undefined;
  readonly compression?: Compression;
  /**
   * Also restores what was changed within this time after the moment, in milliseconds, and keeps what was compacted. So
   * the database has all moments from the last copy on.
   */
  readonly spanMs?: number;
  /** An error that it throws ends the restore. */
  readonly onProgress?: RestoreProgress;
}

export interface RestoredBackup extends RestoredMember {
  /** The revision that was restored, before any increase. */
  readonly revision: number;
  /** The cluster whose backup it was, in hexadecimal. */
  readonly originalClusterId: string;
  readonly history: History;
  /** Changes that are left out, although some may be from before the time that was asked for. */
  readonly untimed?: UntimedChanges | undefined;
}

/** How often a restore begins again because pieces were joined while it read them. */
const attemptsMax = 3;

/**
 * Creates the data directory of a new cluster's member with the data of a moment. Rejects with BackupError, or with the
 * errors of `restoreSnapshot`; nothing remains then.
 */
export async function restoreBackup(options: RestoreBackupOptions): Promise<RestoredBackup> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await restoreOnce(options);
    } catch (error) {
      const isMissing = error instanceof Error && 'code' in error && error.code === 'missing';
      if (!isMissing || attempt === attemptsMax) throw error;
    }
  }
}

async function restoreOnce(options: RestoreBackupOptions): Promise<RestoredBackup> {
  const { target, compression = zstd, key, spanMs, onProgress = () => {} } = options;
  const format = { compression, key };
  const found = await findMoment(target, format, options);
  const { copy, changes } = spanMs === undefined ? found.plan : withFollowing(found, options.atMs, spanMs);
  const revision = spanMs === undefined ? found.revision : planEnd({ copy, changes });
  const totalBytes = [copy, ...changes].reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const report = (doneBytes: number) => onProgress(doneBytes, totalBytes);
  const restored = await restoreMember(options, {
    name: target.url,
    fill: (file) => fillDatabase(copy, target, format, file, report),
    complete: (database) =>
      applyChanges(database, { changes, revision, keepsHistory: spanMs !== undefined }, target, format, (bytes) =>
        report(copy.sizeBytes + bytes),
      ),
  });
  const { clusterId, catalog, untimed } = found;
  return { ...restored, revision: found.revision, originalClusterId: clusterId, history: catalog.history, untimed };
}

/** Adds what was changed in the time after a moment. */
function withFollowing({ catalog, plan }: FoundMoment, atMs: number | undefined, spanMs: number): RestorePlan {
  const momentMs = atMs ?? plan.changes.at(-1)?.toMs ?? plan.copy.atMs;
  return extendPlan(catalog, plan, momentMs + spanMs);
}
