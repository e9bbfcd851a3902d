import type { Clock, Logger } from '@quorate/ports';
import { AlarmAction, AlarmRequest, AlarmType, hexId } from '@quorate/protocol';
import { exponentialBackoffMs } from '@quorate/protocol/internal';
import type { Member } from '../member.ts';
import { type MemberHash, type PeerHash, votersAgainst } from './hash-comparison.ts';

/**
 * Time from a compaction until its hashes are compared, in milliseconds. A member that has not finished it by then must
 * read its whole database to respond.
 */
const compactionDelayMs = 60_000;

/** Comparisons for one alarm. Each makes all members read their whole database. */
const alarmAttemptsMax = 5;

/** For how long after its start a repaired member disarms the alarm, in milliseconds. A later one has another cause. */
const disarmsForMs = 600_000;

/** Pauses between the attempts to confirm a copied database, in milliseconds. Each makes all members read their own. */
const copyPauseMsMin = 10_000;
const copyPauseMsMax = 3_600_000;

export interface DivergenceCheckOptions {
  readonly member: Member;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly askPeers: (revision: number) => Promise<PeerHash[]>;
}

/**
 * Finds out whether this member's keys differ from those of a majority that agrees, and reports that as damage, so that
 * the member repairs itself. It compares the hashes of compactions, and all keys while the alarm CORRUPT is raised. The
 * alarm alone proves nothing, because a leader with wrong data blames the others.
 */
export class DivergenceCheck {
  readonly #options: DivergenceCheckOptions;
  readonly #startedMs: number;
  #compaction: { readonly own: Omit<MemberHash, 'revision'>; readonly revision: number; dueMs: number } | undefined;
  #alarmAttempts = 0;
  #hasDiffered = false;
  #copyAttempts = 0;
  #copyDueMs = 0;

  constructor(options: DivergenceCheckOptions) {
    this.#options = options;
    this.#startedMs = options.clock.monotonicMs();
  }

  /** Call it every few seconds. */
  async check(): Promise<void> {
    const { alarms, damage } = this.#options.member.state;
    if (damage.found) return;
    if (alarms.isActive(AlarmType.Corrupt)) return this.#checkAlarm();
    this.#alarmAttempts = 0;
    this.#hasDiffered = false;
    await this.#checkCompaction();
    await this.#checkCopy();
  }

  /** Reports damage, and returns true, if a majority agrees on another hash than this member's. */
  reportIfOutvoted(own: Omit<MemberHash, 'revision'>, peers: readonly PeerHash[], revision: number): boolean {
    const { membership, damage } = this.#options.member.state;
    const trustedIds = votersAgainst(own, peers, membership.voters());
    if (trustedIds === undefined) return false;
    const problem = `at revision ${revision} its keys differ from those of ${trustedIds.map(hexId).join(' and ')}`;
    damage.report({ kind: 'content', problem, trustedIds });
    return true;
  }

  async #checkCompaction(): Promise<void> {
    const { member, clock, askPeers } = this.#options;
    const { store } = member.state;
    const waiting = this.#compaction;
    if (waiting && waiting.dueMs !== Number.POSITIVE_INFINITY) {
      if (clock.monotonicMs() < waiting.dueMs) return;
      waiting.dueMs = Number.POSITIVE_INFINITY;
      this.reportIfOutvoted(waiting.own, await askPeers(waiting.revision), waiting.revision);
    }
    const [own] = store.compactionHashes();
    if (own === undefined || own.hashRevision === waiting?.revision) return;
    this.#compaction = { own, revision: own.hashRevision, dueMs: clock.monotonicMs() + compactionDelayMs };
  }

  /** A database that came from another member counts as an opinion of its own once all voters have the same keys. */
  async #checkCopy(): Promise<void> {
    const { member, clock, askPeers } = this.#options;
    const { copy } = member.databaseNotes;
    if (copy === undefined) this.#copyAttempts = 0;
    if (copy === undefined || clock.monotonicMs() < this.#copyDueMs) return;
    this.#copyDueMs = clock.monotonicMs() + exponentialBackoffMs(++this.#copyAttempts, copyPauseMsMin, copyPauseMsMax);
    await member.linearizableBarrier();
    const own = await member.state.store.hashKv(0);
    // For the revision of a compaction, members that ran it would answer with the hash from before it.
    const peers = await askPeers(own.hashRevision === own.compactRevision ? 0 : own.hashRevision);
    if (this.#isUnanimous(own, peers)) await member.databaseNotes.confirm(copy);
  }

  #isUnanimous(own: MemberHash, peers: readonly PeerHash[]): boolean {
    const { id: ownId, state } = this.#options.member;
    const agrees = (id: bigint) => peers.some(({ memberId, answer }) => memberId === id && answer?.hash === own.hash);
    return state.membership.voters().every(({ id }) => id === ownId || agrees(id));
  }

  /** The alarm stops all writes, so members with the same data are at the same revision. */
  async #checkAlarm(): Promise<void> {
    const { member, askPeers } = this.#options;
    if (this.#alarmAttempts >= alarmAttemptsMax) return;
    await member.linearizableBarrier();
    this.#alarmAttempts++;
    const { copy } = member.databaseNotes;
    const [own, peers] = await Promise.all([member.state.store.hashKv(0), askPeers(0)]);
    const sameIds = peers.filter(({ answer }) => answer?.hash === own.hash).map(({ memberId }) => memberId);
    if (votersAgainst(own, peers, member.state.membership.voters())) {
      // A compaction that is under way can change a hash, so a difference must show twice.
      if (this.#hasDiffered) this.reportIfOutvoted(own, peers, own.hashRevision);
      this.#hasDiffered = true;
      return;
    }
    this.#hasDiffered = false;
    if (sameIds.length === peers.length) this.#alarmAttempts = alarmAttemptsMax;
    const isUnanimous = this.#isUnanimous(own, peers);
    if (isUnanimous) await member.databaseNotes.confirm(copy);
    const copyIds = peers.filter(({ answer }) => answer?.isCopy).map(({ memberId }) => memberId);
    if (copy) copyIds.push(member.id);
    const ids = [member.id, ...sameIds, ...(sameIds.length === peers.length ? [0n] : [])];
    await this.#disarm(ids, isUnanimous ? [] : copyIds);
  }

  /** After a repair, disarms the alarms of these members, if they are a majority and have the same data. */
  async #disarm(sameIds: readonly bigint[], copyIds: readonly bigint[]): Promise<void> {
    const { member, clock, logger } = this.#options;
    const { membership, alarms } = member.state;
    const voters = membership.voters();
    if (member.recentRepairs === 0 || clock.monotonicMs() - this.#startedMs > disarmsForMs) return;
    if (voters.filter(({ id }) => sameIds.includes(id) && !copyIds.includes(id)).length <= voters.length / 2) return;
    for (const memberId of sameIds.filter((id) => alarms.isRaised(id, AlarmType.Corrupt))) {
      logger.info('the repaired member has the same data as the others', { 'alarm-of': hexId(memberId) });
      const request = AlarmRequest.create({ action: AlarmAction.Deactivate, memberId, alarm: AlarmType.Corrupt });
      await member.propose('alarm', request, AlarmRequest.encode(request)).catch((error) => {
        this.#alarmAttempts = 0;
        throw error;
      });
    }
  }
}
