import { pause, recoveryAdvice } from '@quorate/ports';
import { ConfChange, EntryType } from '@quorate/protocol';
import { loadNewestSnapFile } from '@quorate/snapshot';
import { decodePeerUrls } from '@quorate/snapshot/internal';
import { hasWal } from '@quorate/wal';
import { type BootedLog, startingFingerprint } from '../boot/boot-log.ts';
import { type BootedMember, bootMember, LostDatabaseError, openLog } from '../boot/boot-member.ts';
import { type DataLayout, dataLayout } from '../boot/data-layout.ts';
import { membershipChangeOf } from '../cluster/membership.ts';
import { FatalMemberError, IncompleteLogError, mismatchAdvice } from '../member-error.ts';
import type { MemberOptions } from '../member-options.ts';
import { RecoveryState } from '../recovery/recovery-state.ts';
import type { StateDelegate } from '../state/member-state.ts';
import type { Donor } from './choose-donors.ts';
import { damageIn, problemIn } from './database-damage.ts';
import { fetchDatabase, fetchedPath, readPosition } from './fetch-database.ts';
import { installDatabase } from './install-database.ts';
import type { RepairOptions } from './repair-options.ts';

/** Attempts to fetch a database, one election timeout apart. After a power cut the others are starting too. */
const attemptsMax = 10;

/** Like `bootMember`, but completes a repair that has begun, and repairs a damaged database if the options allow it. */
export async function bootRepairing(options: MemberOptions, delegate: StateDelegate): Promise<BootedMember> {
  const { logger, repair } = options;
  const layout = dataLayout(options.dataDirectory, options.walDirectory);
  let problem = repair?.damage && `${repair.damage.problem}; ${recoveryAdvice}`;
  try {
    if (await completeRepair(options, layout)) problem = undefined;
    if (!repair || problem === undefined) return await bootMember(options, delegate);
  } catch (error) {
    if (!repair || !(await isRepairable(error, options, layout))) throw error;
    problem = (error as Error).message;
    logger.error('the database is damaged', { error: problemIn(error) });
  }
  const log = await openLog(options, layout);
  try {
    await requireLogNotBehind(options, layout, log);
    try {
      await fetchWithPatience(options, repair, layout, log);
    } catch (cause) {
      throw unrepaired(problem, cause, repair);
    }
    await installDatabase(options, layout, log);
  } finally {
    await log.wal.close();
  }
  return bootMember(options, delegate);
}

/** Resolves with whether a database had been fetched, and is in place now. */
async function completeRepair(options: MemberOptions, layout: DataLayout): Promise<boolean> {
  const { disk } = options;
  if ((await disk.kind(fetchedPath(layout))) !== 'file') return false;
  if (!(await hasWal(disk, layout.walDirectory))) {
    // It must not meet the log of another cluster.
    await disk.remove(fetchedPath(layout));
    await disk.syncDirectory(layout.snapDirectory);
    return false;
  }
  const log = await openLog(options, layout);
  return installDatabase(options, layout, log).finally(() => log.wal.close());
}

async function isRepairable(error: unknown, { disk }: MemberOptions, layout: DataLayout): Promise<boolean> {
  if (!(error instanceof LostDatabaseError)) return damageIn(error) !== undefined && hasWal(disk, layout.walDirectory);
  // Without the other files of its directory, the database is more likely on a disk that is not mounted.
  return (await disk.list(layout.snapDirectory)).some((name) => name.endsWith('.snap'));
}

/** A log that has lost its end has forgotten promises. A new database would hide that. */
async function requireLogNotBehind({ disk }: MemberOptions, layout: DataLayout, log: BootedLog): Promise<void> {
  const { index } = await readPosition(disk, layout.databasePath).catch(() => ({ index: 0 }));
  const lastIndex = log.snapshot.index + log.entries.length;
  if (index <= lastIndex) return;
  throw new IncompleteLogError(
    `${layout.databasePath} is damaged and is at entry ${index}, but the log in ${layout.walDirectory} ends at ` +
      `${lastIndex}: they do not belong together, or the log lost its end; ${mismatchAdvice}`,
  );
}

async function fetchWithPatience(
  options: MemberOptions,
  repair: RepairOptions,
  layout: DataLayout,
  log: BootedLog,
): Promise<void> {
  const { memberId, clusterId, snapshot } = log;
  const request = { memberId, clusterId, fingerprint: startingFingerprint(log), indexMin: snapshot.index };
  const { signal } = new AbortController();
  const recovery = await new RecoveryState(options, layout).load(log);
  const noted = await recovery.readDamage();
  const peers = await knownPeers(options, layout, log, repair.damage?.trustedIds ?? noted?.trustedIds);
  const voters = peers.length + 1;
  for (let attempt = 1; ; attempt++) {
    try {
      return await fetchDatabase(peers, { ...options, layout, recovery, repair, request, voters, signal });
    } catch (error) {
      if (attempt === attemptsMax || peers.length === 0) throw error;
      await pause(options.clock, options.electionMs);
    }
  }
}

/** The other members, or the trusted ones, as far as they are known without the database. */
async function knownPeers(
  { disk, repair }: MemberOptions,
  { snapDirectory }: DataLayout,
  { memberId, entries }: BootedLog,
  trustedIds: readonly bigint[] | undefined,
): Promise<Donor[]> {
  const { snapshot } = await loadNewestSnapFile(disk, snapDirectory);
  const peers = decodePeerUrls(snapshot?.data ?? new Uint8Array(0));
  for (const { type, data } of entries) {
    // Removals are left out, because they may have been refused.
    const change = type === EntryType.EntryConfChange ? membershipChangeOf(ConfChange.decode(data)) : undefined;
    if (change?.kind === 'add') peers.set(change.member.id, change.member.peerUrls);
    else if (change?.kind === 'update') peers.set(change.id, change.peerUrls);
  }
  peers.delete(memberId);
  const named = [...peers]
    .filter(([id]) => trustedIds?.includes(id) ?? true)
    .map(([id, peerUrls]) => ({ id, peerUrls }));
  const all = [...(trustedIds ? [] : (repair?.knownPeerUrls ?? [])).map((peerUrls) => ({ peerUrls })), ...named];
  return [...new Map(all.map((donor) => [donor.peerUrls.join(), donor])).values()];
}

function unrepaired(problem: string, cause: unknown, { restoreCommand }: RepairOptions): FatalMemberError {
  const restore = restoreCommand === undefined ? '' : `. To restore from the backups, run \`${restoreCommand}\``;
  return new FatalMemberError(
    `${problem}. The member tries to repair its database at each start, but ${problemIn(cause)}${restore}`,
    { cause },
  );
}
