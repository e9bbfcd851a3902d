import { mark, pause, transferMsMax } from '@quorate/ports';
import { type Entry, MessageType, type RaftMessage } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { MemoryStorage, RawNode } from '@quorate/raft';
import { limits } from '@quorate/scheduler';
import { defaultSegmentBytes } from '@quorate/wal';
import { committedEntries, segmentsWith } from '@quorate/wal/segments';
import type { DataLayout } from '../../boot/data-layout.ts';
import { installedBytesPerMsMin, type MemberState } from '../../state/member-state.ts';
import type { RaftLoop } from '../loop/raft-loop.ts';
import type { MemberOptions } from '../member-options.ts';
import type { PeerTransport } from '../peers/peer-transport.ts';
import type { LaggingMembers } from './lagging-members.ts';

/** How often acknowledgements are looked for while nothing can be sent, in milliseconds. */
const pollMs = 10;
/** An attempt ends after this many election timeouts without an acknowledgement, unless the link may be slow. */
const electionsMax = 3;
/**
 * How often such an attempt is repeated from the same index before the database is sent. The member may only be busy:
 * its disk stalls, or it drops appends until it has applied earlier ones.
 */
const retriesMax = 5;
/** How often a member is asked while it installs a small database, during which it does not respond to appends. */
const installProbesMax = 20;

export interface LogCatchUpOptions
  extends Pick<MemberOptions, 'clock' | 'disk' | 'logger' | 'electionMs' | 'walSegmentBytes'> {
  readonly layout: DataLayout;
  readonly node: RawNode;
  readonly storage: MemoryStorage;
  readonly state: MemberState;
  readonly transport: PeerTransport;
  readonly lagging: LaggingMembers;
  readonly loop: Pick<RaftLoop, 'isStopped' | 'turn'>;
  /** The index of an entry among these that must not be sent to a member. */
  readonly withheldFrom: (id: bigint, entries: readonly Entry[]) => number | undefined;
  /** Index of the snapshot that the member started from. */
  readonly snapshotIndex: number;
}

/**
 * Catches a member up from the log on disk, if raft wants to send it a snapshot and that is larger. Raft waits for the
 * snapshot meanwhile and sends nothing. The entries go out as ordinary appends, so the member may be etcd, and raft
 * takes over again when their acknowledgements reach the log in memory.
 */
export class LogCatchUp {
  readonly #options: LogCatchUpOptions;
  /** Entries on disk up to this index may be left over from before a snapshot. */
  #snapshotIndex: number;
  /** The index that each member has acknowledged since it was last asked for it. */
  readonly #acknowledged = new Map<bigint, number>();
  /** The request for a snapshot that each member is being served for. */
  readonly #requests = new Map<bigint, RaftMessage>();
  /** The index at which each member last stopped acknowledging, and in how many attempts. */
  readonly #stalls = new Map<bigint, { readonly index: number; readonly attempts: number }>();

  constructor(options: LogCatchUpOptions) {
    this.#options = options;
    this.#snapshotIndex = options.snapshotIndex;
  }

  /** Called with each message from another member. */
  received({ type, reject, from, index }: RaftMessage): void {
    if (type === MessageType.MsgAppResp && !reject) this.#acknowledged.set(from, index);
  }

  /** Called when a leader's snapshot replaces the log up to an index. */
  replaced(index: number): void {
    this.#snapshotIndex = Math.max(this.#snapshotIndex, index);
  }

  /**
   * Serves raft's request for a snapshot. Resolves with `done` if raft has taken over or no longer waits, with `partly`
   * if it should probe the member again, and with `no` if the member needs the database.
   */
  async serve(request: RaftMessage): Promise<'done' | 'partly' | 'no'> {
    const { disk, layout, logger, lagging, storage, state, walSegmentBytes = defaultSegmentBytes } = this.#options;
    const { to } = request;
    this.#requests.set(to, request);
    let matchIndex = this.#matchIndex(request);
    if (matchIndex === undefined) return 'done';
    // Under the same load, a second database would be outdated on arrival like the first.
    const bytesMax = lagging.hasDatabase(to) ? Number.POSITIVE_INFINITY : state.sizeBytes;
    if (bytesMax <= walSegmentBytes) return 'no';
    lagging.sending(to, storage.firstIndex() - 1);
    let hasStalled = false;
    try {
      if (lagging.hasDatabase(to)) matchIndex = (await this.#installed(request)) ?? matchIndex;
      matchIndex = Math.max(matchIndex, await this.#commitIndex(request));
      const segments =
        matchIndex > this.#snapshotIndex ? await segmentsWith(disk, layout.walDirectory, matchIndex) : [];
      if (segments[0] !== undefined && segments.length * walSegmentBytes < bytesMax) {
        logger.info('sending entries from the log on disk instead of the database', {
          'member-id': hexId(to),
          'after-index': matchIndex,
        });
        mark('a member is caught up from the log on disk');
        hasStalled = !(await this.#send(request, matchIndex));
      }
    } catch (error) {
      logger.warn('cannot send entries from the log on disk', { 'member-id': hexId(to), error: String(error) });
    } finally {
      if (this.#requests.get(to) === request) lagging.sent(to);
    }
    const reached = this.#matchIndex(request);
    if (reached === undefined) return 'done';
    if (reached > matchIndex) return 'partly';
    if (!hasStalled) return 'no';
    const last = this.#stalls.get(to);
    const attempts = last?.index === reached ? last.attempts + 1 : 1;
    this.#stalls.set(to, { index: reached, attempts });
    return attempts <= retriesMax ? 'partly' : 'no';
  }

  /** Waits until a member has installed or refused its database. Resolves with its match index. */
  async #installed(request: RaftMessage): Promise<number | undefined> {
    const { clock, transport, state, lagging, electionMs } = this.#options;
    const databaseIndex = lagging.databaseIndex(request.to);
    const probesMax = installProbesMax + state.sizeBytes / installedBytesPerMsMin / (electionsMax * electionMs);
    const isOver = () => (this.#matchIndex(request) ?? databaseIndex) >= databaseIndex;
    // The database may have overtaken responses, so those that come at first do not mean that it was refused.
    const drainedMs = clock.monotonicMs() + electionMs;
    await this.#until(request, () => isOver() || clock.monotonicMs() >= drainedMs);
    for (let probes = 0, responses = 0; probes < probesMax && this.#matchIndex(request) !== undefined; probes++) {
      await this.#commitIndex(request);
      // Nor does a single one: a member sends those that it has held back just before it installs.
      responses = this.#acknowledged.has(request.to) ? responses + 1 : 0;
      if (responses >= (isOver() ? 1 : 2) || transport.activeSinceMs(request.to) === undefined) break;
    }
    return this.#matchIndex(request);
  }

  /**
   * Asks for the member's commit index; 0 if it does not say. It responds with that to any append that begins earlier,
   * and ignores its entries. Later entries may be an earlier leader's.
   */
  async #commitIndex(request: RaftMessage): Promise<number> {
    this.#acknowledged.delete(request.to);
    this.#append(request, { index: 0, term: 0 }, []);
    await this.#until(request, () => this.#acknowledged.has(request.to));
    return this.#acknowledged.get(request.to) ?? 0;
  }

  #append({ to }: RaftMessage, previous: Pick<Entry, 'index' | 'term'>, entries: Entry[]): void {
    this.#options.node.sendCommitted(to, previous, entries);
    this.#options.loop.turn();
  }

  /** Resolves with true if the member has acknowledged all that the log on disk has. */
  async #send(request: RaftMessage, after: number): Promise<boolean> {
    const { disk, layout, storage, withheldFrom } = this.#options;
    const unacknowledged: { readonly index: number; readonly bytes: number }[] = [];
    const hasRoom = (matchIndex: number): boolean => {
      while ((unacknowledged[0]?.index ?? Number.POSITIVE_INFINITY) <= matchIndex) unacknowledged.shift();
      const isNeeded = (unacknowledged.at(-1)?.index ?? 0) + 1 < storage.firstIndex();
      return isNeeded && unacknowledged.reduce((sum, { bytes }) => sum + bytes, 0) < limits.appendBytes.max;
    };
    const until = async (condition: (matchIndex: number) => boolean): Promise<boolean> => {
      while (!(await this.#until(request, condition))) {
        const matchIndex = this.#matchIndex(request) ?? 0;
        const oldest = unacknowledged.find(({ index }) => index > matchIndex);
        if (!(await this.#arrivesLate(request, oldest?.bytes ?? 0))) return false;
      }
      return true;
    };
    for await (const { previous, entries, bytes } of inAppends(committedEntries(disk, layout.walDirectory, after))) {
      const withheld = withheldFrom(request.to, entries);
      if (withheld !== undefined) throw new Error(`the member cannot apply entry ${withheld}, so it gets the database`);
      if (!(await until(hasRoom))) return false;
      this.#append(request, previous, entries);
      unacknowledged.push({ index: previous.index + entries.length, bytes });
    }
    return until((matchIndex) => matchIndex >= (unacknowledged.at(-1)?.index ?? 0));
  }

  /**
   * Whether an append of these bytes was only slow, so that repeating it would fill the link with copies. A probe waits
   * behind it. If the member responds to that without having acknowledged more, the append was lost or dropped.
   */
  async #arrivesLate(request: RaftMessage, bytes: number): Promise<boolean> {
    const { clock, transport } = this.#options;
    const before = this.#matchIndex(request);
    if (before === undefined) return false;
    const untilMs = clock.monotonicMs() + transferMsMax(bytes);
    const mayArrive = () => clock.monotonicMs() < untilMs && transport.activeSinceMs(request.to) !== undefined;
    while (this.#matchIndex(request) === before && mayArrive()) {
      await this.#commitIndex(request);
      if (this.#acknowledged.has(request.to)) break;
    }
    return (this.#matchIndex(request) ?? 0) > before;
  }

  /** Waits for a condition on the member's progress. Resolves with false if it makes none, or raft no longer waits. */
  async #until(request: RaftMessage, condition: (matchIndex: number) => boolean): Promise<boolean> {
    const { clock, electionMs } = this.#options;
    for (let [seenIndex, seenMs] = [-1, 0]; ; await pause(clock, pollMs)) {
      const matchIndex = this.#matchIndex(request);
      if (matchIndex === undefined) return false;
      if (condition(matchIndex)) return true;
      if (matchIndex > seenIndex) [seenIndex, seenMs] = [matchIndex, clock.monotonicMs()];
      if (clock.monotonicMs() - seenMs > electionsMax * electionMs) return false;
    }
  }

  /** Undefined unless this member still leads in the request's term, and raft still waits for that snapshot. */
  #matchIndex(request: RaftMessage): number | undefined {
    const { node, loop } = this.#options;
    if (loop.isStopped || this.#requests.get(request.to) !== request) return undefined;
    const { hardState, progress } = node.status();
    const member = progress.find(({ id }) => id === request.to);
    return hardState.term === request.term && member?.state === 'snapshot' ? member.matchIndex : undefined;
  }
}

/** Groups entries. The first one only tells the term of the entry before the first append. */
async function* inAppends(
  batches: AsyncIterable<readonly Entry[]>,
): AsyncGenerator<{ readonly previous: Entry; readonly entries: Entry[]; readonly bytes: number }> {
  let previous: Entry | undefined;
  let [entries, bytes]: [Entry[], number] = [[], 0];
  for await (const batch of batches) {
    for (const entry of batch) {
      if (previous === undefined) {
        previous = entry;
        continue;
      }
      const last = entries.at(-1);
      if (last !== undefined && bytes + entry.data.length > limits.append.max) {
        yield { previous, entries, bytes };
        [previous, entries, bytes] = [last, [], 0];
      }
      entries.push(entry);
      bytes += entry.data.length;
    }
  }
  if (previous !== undefined && entries.length > 0) yield { previous, entries, bytes };
}
