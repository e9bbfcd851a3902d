import { DiskError, mark } from '@quorate/ports';
import { emptyBytes, type RaftMessage, RaftSnapshot } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import { purgeSnapFiles, saveSnapFile } from '@quorate/snapshot';
import type { KnownMembers } from '@quorate/snapshot/cluster';
import { decodeMembershipStore, encodeMembershipStore } from '@quorate/snapshot/cluster';
import { findReceivedDatabase, purgeReceivedDatabases, saveReceivedDatabase } from '@quorate/snapshot/files';
import type { Wal } from '@quorate/wal';
import type { DataLayout } from '../../boot/data-layout.ts';
import type { RecoveryState } from '../../boot/recovery-state.ts';
import { keepIfDisputed } from '../../boot/repair/set-database-aside.ts';
import { addPublished } from '../../state/apply/published-attributes.ts';
import { correctMembers, isJoint, storedMembers } from '../../state/cluster/correct-members.ts';
import { loggedMembers } from '../../state/cluster/logged-members.ts';
import { problemIn } from '../../state/database-damage.ts';
import { FatalMemberError } from '../../state/member-error.ts';
import { type CheckedDatabase, checkDatabase, type MemberState } from '../../state/member-state.ts';
import type { MemberOptions } from '../member-options.ts';
import type { PeerTransport } from '../peers/peer-transport.ts';
import { runsQuorate } from '../version/entry-support.ts';
import type { LaggingMembers } from './lagging-members.ts';

export interface SnapshotExchangeOptions
  extends Pick<MemberOptions, 'clock' | 'disk' | 'measures' | 'logger' | 'failpoints'> {
  readonly layout: DataLayout;
  readonly wal: Wal;
  readonly recovery: Pick<RecoveryState, 'noteCopy' | 'notes'>;
  readonly state: MemberState;
  readonly transport: PeerTransport;
  readonly lagging: LaggingMembers;
}

/**
 * Sends this member's database to members that need compacted entries, and installs databases received from a leader.
 */
export class SnapshotExchange {
  readonly #options: SnapshotExchangeOptions;

  /** Snapshot indexes of the databases that are being received. */
  readonly #receiving = new Set<number>();
  /** The received databases that raft has accepted and that are not installed yet, by snapshot index. */
  readonly #taken = new Map<number, CheckedDatabase>();
  /** Members that have not confirmed the last database sent to them. They may have found it damaged. */
  readonly #unconfirmed = new Set<bigint>();
  #installed = Promise.withResolvers<void>();
  /** Of the last installed snapshot. Raft reports it as pending a little longer, also to a duplicate. */
  #installedIndex = 0;

  constructor(options: SnapshotExchangeOptions) {
    this.#options = options;
  }

  /** Resolves when the next database has been installed. */
  get nextInstall(): Promise<void> {
    return this.#installed.promise;
  }

  /** Writes the `.snap` file of a snapshot: the membership in the format that etcd up to 3.6 reads. */
  async writeSnapFile(metadata: RaftSnapshot['metadata'], known: KnownMembers): Promise<void> {
    await this.#saveSnapFile(RaftSnapshot.create({ data: membershipStore(known), metadata }));
  }

  /** Removes the oldest `.snap` files beyond `keep` (0 keeps all), and received databases that are outdated. */
  async purgeSnapFiles(keep: number): Promise<void> {
    const { disk, layout, state } = this.#options;
    await purgeReceivedDatabases(disk, layout.snapDirectory, state.consistentIndex.index);
    if (keep > 0) await purgeSnapFiles(disk, layout.snapDirectory, keep);
  }

  /**
   * Sends the current database instead of the older snapshot that raft chose. Its pages are checked on the way, unless
   * the receiver runs Quorate, which does that. After a failure they always are, so that this member finds its own
   * damage.
   */
  async send(message: RaftMessage): Promise<void> {
    const { state, transport, logger, lagging } = this.#options;
    // Raft continues after the snapshot it chose until it learns that the member has more.
    lagging.sending(message.to, message.snapshot?.metadata.index ?? 0, state.consistentIndex.index);
    try {
      const skipsCheck = runsQuorate(transport, message.to) && !this.#unconfirmed.has(message.to);
      this.#unconfirmed.add(message.to);
      // A member discards a database that ends early, and so does etcd.
      const { database: copy, index, term, confState, known } = await state.copy({ checksWhileRead: true, skipsCheck });
      const data = membershipStore(known);
      const metadata = { index, term, confState: confState ?? message.snapshot?.metadata.confState };
      if (!metadata.confState)
        throw new FatalMemberError('there is no cluster configuration to send with the database');
      const snapshot = RaftSnapshot.create({ data, metadata: { ...metadata, confState: metadata.confState } });
      mark('a snapshot is sent');
      transport.sendSnapshot(
        { ...message, snapshot },
        {
          sizeBytes: copy.sizeBytes,
          chunks: copy.chunks(),
          recycle: (chunk) => copy.recycle?.(chunk),
          close: () => {
            lagging.sent(message.to, copy.sizeBytes);
            copy.close();
          },
        },
      );
    } catch (error) {
      lagging.sent(message.to);
      logger.warn('cannot send the database', { 'member-id': hexId(message.to), error: String(error) });
      throw error;
    }
  }

  /** Called when a member has confirmed a database. */
  delivered(id: bigint): void {
    this.#unconfirmed.delete(id);
    this.#options.lagging.delivered(id);
  }

  /**
   * Saves and checks the database that arrives with a MsgSnap, so that `install` can find it. Rejects if it is damaged.
   * `handOver` passes the message to raft and returns whether raft accepted the snapshot. Raft refuses a snapshot that
   * is outdated or arrives while entries are being applied, and the leader then sends a newer one.
   */
  async receive(message: RaftMessage, chunks: AsyncIterable<Uint8Array>, handOver: () => boolean): Promise<void> {
    const { clock, disk, layout, logger, measures } = this.#options;
    const index = message.snapshot?.metadata.index ?? 0;
    logger.info('receiving database snapshot', { 'snapshot-index': index, 'remote-peer-id': hexId(message.from) });
    // Both transfers would write to the same file. The leader sends another snapshot after this failure.
    if (this.#receiving.has(index)) throw new Error(`the database of index ${index} is already being received`);
    this.#receiving.add(index);
    const syncs = { clock, syncs: measures.receivedDatabaseSyncs };
    try {
      const path = await measures.receivedDatabaseSaves.time(clock, () =>
        saveReceivedDatabase(disk, layout.snapDirectory, index, chunks, undefined, syncs),
      );
      logger.info('received and saved database snapshot', { 'snapshot-index': index });
      const checked = this.#taken.get(index) ?? (await this.#check(path, message.from));
      if (handOver() && index > this.#installedIndex) this.#taken.set(index, checked);
    } finally {
      await this.#removeUnlessTaken(index).finally(() => this.#receiving.delete(index));
    }
  }

  async #check(path: string, from: bigint): Promise<CheckedDatabase> {
    const { disk, logger } = this.#options;
    try {
      return await checkDatabase(disk, path);
    } catch (error) {
      // The error's advice is for damage to this member's own files.
      const problem = problemIn(error);
      logger.warn('refused a database snapshot that failed its check', { 'remote-peer-id': hexId(from), problem });
      throw new Error(`the received database failed its check: ${problem}`, { cause: error });
    }
  }

  async #removeUnlessTaken(index: number): Promise<void> {
    const { disk, layout } = this.#options;
    if (this.#taken.has(index) && index > this.#installedIndex) return;
    const refused = await findReceivedDatabase(disk, layout.snapDirectory, index);
    try {
      if (refused) await disk.remove(refused);
    } catch (error) {
      // A purge has removed it in the meantime.
      if (!(error instanceof DiskError) || error.code !== 'not-found') throw error;
    }
  }

  /**
   * Records in the log that a received database replaces all entries up to a snapshot. From then on, the installation
   * is completed even after a crash.
   */
  async record(snapshot: RaftSnapshot): Promise<void> {
    const { wal, logger, failpoints } = this.#options;
    const { index, term, confState } = snapshot.metadata;
    await this.#received(index);
    mark('a snapshot is received');
    logger.info('applying snapshot', { 'incoming-leader-snapshot-index': index });
    await failpoints?.hit('raftBeforeSaveSnap');
    await this.#saveSnapFile(snapshot);
    await failpoints?.hit('raftBeforeWALSaveSnaphot');
    await wal.saveSnapshot({ index, term, confState });
    await failpoints?.hit('raftAfterSaveSnap');
  }

  /** Replaces the current database with a received and recorded one. */
  async install(snapshot: RaftSnapshot): Promise<void> {
    const { disk, layout, state, recovery, logger, failpoints } = this.#options;
    const { index, term, confState } = snapshot.metadata;
    const received = await this.#received(index);
    await failpoints?.hit('applyBeforeOpenSnapshot');
    mark('a received snapshot is installed');
    const checked = this.#taken.get(index);
    const putInPlace = async () => {
      await keepIfDisputed(this.#options, layout, recovery);
      await recovery.noteCopy(checked?.keys.revision);
      await disk.rename(received, layout.databasePath);
      await disk.syncDirectory(layout.snapDirectory);
      logger.info('applySnapshot: opened snapshot backend', { 'snapshot-index': index });
    };
    await state.replace(layout.databasePath, putInPlace, checked);
    state.consistentIndex.index = Math.max(state.consistentIndex.index, index);
    state.consistentIndex.term = Math.max(state.consistentIndex.term, term);
    state.consistentIndex.confState = confState;
    const listed = decodeMembershipStore(snapshot.data);
    // Raft has taken the leader's configuration, so the roles in the database do not count.
    const stored = { ...storedMembers(state), isBucketInForce: false };
    if (!isJoint(confState)) correctMembers(state, loggedMembers({ confState, listed, entries: [] }, stored), logger);
    addPublished(state, listed, []);
    this.#installedIndex = index;
    // The same database may have been received again in the meantime.
    await purgeReceivedDatabases(disk, layout.snapDirectory, index + 1);
    for (const taken of this.#taken.keys()) if (taken <= index) this.#taken.delete(taken);
    logger.info('applied snapshot', { 'incoming-leader-snapshot-index': index });
    this.#installed.resolve();
    this.#installed = Promise.withResolvers();
  }

  async #saveSnapFile(snapshot: RaftSnapshot): Promise<void> {
    const { clock, disk, layout, measures } = this.#options;
    const parts = { clock, encodings: measures.snapFileEncodings, syncs: measures.snapFileSyncs };
    await measures.snapFileSaves.time(clock, () => saveSnapFile(disk, layout.snapDirectory, snapshot, parts));
  }

  async #received(index: number): Promise<string> {
    const { disk, layout } = this.#options;
    const received = await findReceivedDatabase(disk, layout.snapDirectory, index);
    if (received) return received;
    throw new FatalMemberError(
      `a snapshot at index ${index} came without its database in ${layout.snapDirectory}; restart the member`,
    );
  }
}

function membershipStore(known: KnownMembers): Uint8Array {
  return known.members.length === 0 ? emptyBytes : encodeMembershipStore(known);
}
