import { Periodic } from '@quorate/ports';
import type { LogEnd } from '@quorate/protocol/conventions';
import { hexId } from '@quorate/protocol/conventions';
import type { RawNode } from '@quorate/raft';
import type { BootedMember } from '../../boot/open-state.ts';
import type { Lifecycle } from '../lifecycle.ts';
import type { RaftLoop } from '../loop/raft-loop.ts';
import type { MemberOptions } from '../member-options.ts';
import type { PeerTransport } from '../peers/peer-transport.ts';
import { announces } from '../version/entry-support.ts';
import type { LogGuard } from './log-guard.ts';
import { SeenPositions } from './seen-positions.ts';
import { endOf, isBehind } from './voting-rule.ts';

/** Time between two updates of what a member has seen, in milliseconds. */
const lookMs = 1_000;

/** Time for a peer to respond, in milliseconds. A distant one may need a TLS handshake first. */
const responseMsMax = 5_000;

/** A member that stops waits this many milliseconds for its last update, so that a peer that hangs costs little. */
const lastLookMs = 200;

export interface PositionExchangeOptions extends Pick<MemberOptions, 'clock' | 'disk' | 'logger'> {
  readonly positionsOf: MemberOptions['positionsOf'];
  readonly booted: BootedMember;
  readonly lifecycle: Lifecycle;
  readonly guard: Pick<LogGuard, 'seenFurtherOn'>;
  readonly node: RawNode;
  readonly loop: Pick<RaftLoop, 'loggedCommit'>;
  readonly transport: Pick<PeerTransport, 'urlsOf' | 'activeSinceMs' | 'entryKindsOf'>;
}

/**
 * Finds a rollback that has left no trace in the member's own files. Members remember how far each other's logs have
 * reached. A leader knows that from acknowledgements, and the others ask it after their commit index has moved. A
 * restarted member asks before it votes. If a peer has seen its log further on than it is, the log is in doubt.
 *
 * A crash cannot cause that: positions count only entries that are synced, and committed, so never replaced.
 */
export class PositionExchange {
  readonly #options: PositionExchangeOptions;
  readonly #seen: SeenPositions;
  readonly #periodic: Periodic;
  /** What was seen of an earlier log says nothing about a new one. */
  readonly #isNew: boolean;
  /** The peers that have responded since the start, and those that have failed to. */
  readonly #told = new Set<bigint>();
  readonly #failed = new Set<bigint>();
  readonly #asking = new Map<bigint, Promise<void>>();
  /** The commit index at which a peer last had nothing to tell about this history. */
  readonly #silentAt = new Map<bigint, number>();
  /** Called when a peer has responded. */
  onResponse = () => {};

  constructor(options: PositionExchangeOptions) {
    this.#options = options;
    this.#seen = new SeenPositions(options.disk, options.booted);
    this.#periodic = new Periodic(options.clock);
    this.#isNew = options.booted.recovery.log.isNew === true;
  }

  load(): Promise<void> {
    return this.#seen.load();
  }

  start(): void {
    this.#periodic.every(lookMs, () => this.#look());
  }

  async stop(): Promise<void> {
    this.#periodic.stop();
    if (this.#options.lifecycle.isAt('failed')) return;
    this.#noteFollowers();
    await Promise.all(this.#outdatedIds().map((id) => this.#request(id, lastLookMs)));
    await this.#seen.save();
  }

  /** For the other members. */
  get text(): string {
    const { lifecycle, loop } = this.#options;
    this.#noteFollowers();
    return this.#seen.text(lifecycle.isAt('published') ? this.#positionAt(loop.loggedCommit) : undefined);
  }

  /**
   * Whether enough voters have said what they have seen of this member, so that it may take part in an election with
   * `peerId`. Asks those that have not. Unless `isPatient`, only that peer counts, and only for one attempt.
   */
  hasHeard(peerId: bigint, isPatient: boolean): boolean {
    if (!this.#isUnchecked) return true;
    const { voters } = this.#options.node.status().confState;
    const ids = [peerId, ...voters.filter((id) => this.#isReachable(id))];
    const untold = ids.filter((id) => this.#canTell(id) && !this.#told.has(id));
    for (const id of untold) void this.#ask(id);
    return isPatient ? untold.length === 0 : !untold.includes(peerId) || this.#failed.has(peerId);
  }

  /** Whether the log may have been rolled back without the member knowing. */
  get #isUnchecked(): boolean {
    const { lifecycle, booted } = this.#options;
    return !this.#isNew && !lifecycle.isAt('published') && !booted.recovery.log.doubt;
  }

  async #look(): Promise<void> {
    this.#noteFollowers();
    // The leader knows about all members, so the others are rarely asked.
    const { leaderId } = this.#options.node.basicStatus();
    await this.#askBriefly(this.#outdatedIds().filter((id) => id === leaderId));
    await this.#askBriefly(this.#outdatedIds());
    if (!this.#periodic.isStopped) await this.#seen.save();
  }

  /** A peer that hangs must not hold up what the others tell. A late response counts for the next update. */
  async #askBriefly(ids: readonly bigint[]): Promise<void> {
    if (ids.length === 0 || this.#periodic.isStopped) return;
    await Promise.race([Promise.all(ids.map((id) => this.#ask(id))), this.#periodic.pause(lookMs)]);
  }

  /** The reachable members that may have news. In an idle cluster there are none. */
  #outdatedIds(): bigint[] {
    const { booted, node } = this.#options;
    const isOutdated = (id: bigint) =>
      (this.#isUnchecked && !this.#told.has(id)) ||
      Math.max(this.#seen.of(id)?.index ?? 0, this.#silentAt.get(id) ?? 0) < node.committedIndex;
    const ids = booted.state.membership.list().map(({ id }) => id);
    return ids.filter((id) => this.#isReachable(id) && this.#canTell(id) && isOutdated(id));
  }

  /** Only a leader has progress. */
  #noteFollowers(): void {
    const { node } = this.#options;
    for (const { id, matchIndex } of node.status().progress) {
      const position = this.#positionAt(Math.min(matchIndex, node.committedIndex));
      if (position) this.#seen.note(id, position);
    }
  }

  #positionAt(index: number): LogEnd | undefined {
    const logTerm = index > 0 ? this.#options.node.termAt(index) : undefined;
    return logTerm === undefined ? undefined : { index, logTerm };
  }

  #ask(id: bigint): Promise<void> {
    const asking = this.#asking.get(id) ?? this.#request(id, responseMsMax).finally(() => this.#asking.delete(id));
    this.#asking.set(id, asking);
    return asking;
  }

  async #request(id: bigint, timeoutMs: number): Promise<void> {
    const { positionsOf, transport, booted, node } = this.#options;
    let text: string | undefined;
    try {
      text = await positionsOf(transport.urlsOf(id) ?? booted.state.membership.get(id)?.peerUrls ?? [], timeoutMs);
    } catch {
      this.#failed.add(id);
      return;
    }
    const positions = this.#seen.parse(text);
    if (!positions) this.#silentAt.set(id, node.committedIndex);
    for (const [each, position] of positions ?? []) this.#seen.note(each, position);
    if (this.#periodic.isStopped) return;
    this.#check(id, positions?.get(node.id));
    this.#told.add(id);
    this.onResponse();
  }

  /** Compares with the present end of the log, since the peer may have seen what was appended after the start. */
  #check(peerId: bigint, seen: LogEnd | undefined): void {
    const { booted, guard, logger } = this.#options;
    const end = endOf(booted.storage);
    if (!seen || !this.#isUnchecked || !isBehind(end, seen)) return;
    logger.warn("another member has seen this member's log further on than it is, so its files are an old copy", {
      'remote-peer-id': hexId(peerId),
      'seen-index': seen.index,
      'last-index': end.index,
    });
    guard.seenFurtherOn();
  }

  #isReachable(id: bigint): boolean {
    return this.#options.transport.activeSinceMs(id) !== undefined;
  }

  /** One that has not announced itself yet may. */
  #canTell(id: bigint): boolean {
    const { transport, node } = this.#options;
    return id !== node.id && announces(transport, id, 'showsPositions') !== false;
  }
}
