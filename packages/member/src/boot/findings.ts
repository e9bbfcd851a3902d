import { foundingTerm } from '@quorate/protocol/conventions';
import { WalError } from '@quorate/wal';
import { listSegments } from '@quorate/wal/segments';
import { damageIn, problemIn } from '../state/database-damage.ts';
import { FatalMemberError, IncompleteLogError } from '../state/member-error.ts';
import { isDataMounted, type MemberFiles } from './boot-log.ts';
import type { BootOptions } from './boot-options.ts';
import type { DataLayout } from './data-layout.ts';
import type { Found } from './decide.ts';
import { readPosition, sizeOf } from './repair/fetch-database.ts';

/** etcd's message for a log that refers to a missing database. Runbooks and alerts search for this text. */
const noSnapshotDatabase = "failed to find database snapshot file (snap: snapshot file doesn't exist)";

const damagedLogCodes = ['corrupt', 'not-found', 'snapshot-not-found', 'snapshot-mismatch'];

/** What is known before any file is read or any member asked. */
function settingsOf({ repair, autoReplace, forceNewCluster }: BootOptions) {
  const replace = autoReplace && !forceNewCluster ? 'on' : 'off';
  return { repair: repair ? 'on' : 'off', replace, mount: 'present', peers: 'unasked' } as const;
}

/** There is no log. It changes nothing, because an empty directory may be the mount point of a missing disk. */
export async function inspectWithoutLog(options: BootOptions, layout: DataLayout): Promise<Found> {
  const { disk } = options;
  const { databasePath: path, dataDirectory } = layout;
  const isUnused = async () => (await sizeOf(disk, path)) === 0 || (await readPosition(disk, path)).index === 0;
  const unlessDamaged = (error: unknown) => (damageIn(error) ? false : Promise.reject(error));
  // etcd creates its database before its log. But before a member replaces itself, any file shows that it has run.
  const isStrict = settingsOf(options).replace === 'on';
  const isEmpty = isStrict ? !(await disk.kind(path)) : await isUnused().catch(unlessDamaged);
  const problem = `there is ${isEmpty ? 'no data' : 'a database, but no log'} in ${dataDirectory}`;
  return { ...settingsOf(options), log: 'none', database: isEmpty ? 'none' : 'unread', past: 'none', problem };
}

/**
 * `snapshot restore --if-missing` fills any directory that is empty, also that of a member which has lost its disk.
 * So until the others have said that it has never run, the member counts as one without data.
 */
export function withoutRestore(options: BootOptions, { dataDirectory }: DataLayout): Found {
  const problem = `${dataDirectory} has only what "snapshot restore --if-missing" has put there`;
  return { ...settingsOf(options), log: 'none', database: 'none', past: 'none', problem };
}

/** The log could not be opened. Throws `error` unless it is about what the log holds. */
export async function inspectFailure(options: BootOptions, layout: DataLayout, error: unknown): Promise<Found> {
  const isDamaged = error instanceof WalError && damagedLogCodes.includes(error.code);
  if (!isDamaged && !(error instanceof IncompleteLogError)) throw error;
  const found = { log: isDamaged ? 'damaged' : 'short', database: 'unread', past: 'none' } as const;
  const position = await readPosition(options.disk, layout.databasePath).catch(() => undefined);
  const advice = `If it was copied over an older directory, move ${layout.memberDirectory} away, and copy it again`;
  const isRestored =
    position?.term === foundingTerm && (await listSegments(options.disk, layout.walDirectory)).length > 1;
  const cause = isRestored
    ? new FatalMemberError(`${problemIn(error)}. The database is that of a restore. ${advice}`, { cause: error })
    : error;
  return { ...settingsOf(options), ...found, problem: problemIn(cause), cause };
}

/** Compares the position of the database with the log, and changes neither. */
export async function inspect(options: BootOptions, files: MemberFiles): Promise<Found> {
  const [{ disk }, { layout, log, recovery, isRestart }] = [options, files];
  const { databasePath: path, walDirectory } = layout;
  const { doubt, acknowledged = 0 } = recovery.log;
  const lastIndex = log.snapshot.index + log.entries.length;
  const ends = `the log in ${walDirectory} ends at ${lastIndex}`;
  const isFounded = !options.forceNewCluster && log.snapshot.index === 0 && log.entries.at(-1)?.term === foundingTerm;
  const past = isFounded ? 'founded' : options.joiner.wasRemoved ? 'removed' : 'none';
  const found: Found = {
    ...settingsOf(options),
    log: acknowledged > lastIndex ? 'outdated' : doubt ? 'unchecked' : 'intact',
    database: 'intact',
    past: (await disk.kind(layout.fetchedPath)) ? 'fetched' : isRestart ? past : 'none',
    problem: `${ends}, and lacks entries that the member has acknowledged: it may be an old copy`,
  };
  // A crash has interrupted the installation, which has already judged the database.
  const isInstalling = found.past === 'fetched' && recovery.copy && recovery.copy.revision === undefined;
  if (isInstalling) return { ...found, database: 'damaged', problem: `${path} was being replaced` };
  // The database is created after the log, and before the first election.
  const isNew = log.snapshot.index === 0 && log.hardState.term <= foundingTerm;
  if ((await sizeOf(disk, path)) === 0) {
    if (log.snapshot.index === 0) return { ...found, database: isNew ? 'intact' : 'none' };
    const isThere = await isDataMounted(options, layout);
    const problem = `${noSnapshotDatabase}: ${path} is missing or empty, and the log in ${walDirectory} does not reach back to the beginning`;
    return { ...found, database: 'missing', mount: isThere ? 'present' : 'unproven', problem };
  }
  try {
    const { index, term } = await readPosition(disk, path);
    const at = `${path} is at entry ${index}, but`;
    const short = `${at} ${ends}: they do not belong together, or the log lost its end`;
    const wasCopied = doubt === 'copied' || log.isRetouched;
    if (index > lastIndex)
      return { ...found, ...(wasCopied ? { database: 'ahead' } : { log: 'short' }), problem: short };
    if (index >= log.snapshot.index) return found;
    const problem = `${noSnapshotDatabase}: ${at} the log begins after ${log.snapshot.index}: the entries in between are lost`;
    // A restored database must not be replaced with that of the old cluster.
    return { ...found, database: term === foundingTerm ? 'foreign' : wasCopied ? 'behind' : 'old', problem };
  } catch (error) {
    if (!damageIn(error)) throw error;
    return isNew ? found : { ...found, database: 'unreadable', problem: problemIn(error), cause: error };
  }
}
