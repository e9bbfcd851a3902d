import { backoffMs, type EtcdErrorCode, type KeySpace, type Timer } from '@quorate/client-core';
import type { RpcError } from '@quorate/grpc-server';
import type { HeaderField } from '@quorate/http2';
import { Event, FilterType, services, WatchCreateRequest, type WatchResponse } from '@quorate/protocol';
import { limits } from '@quorate/scheduler';
import { meaningOf, timeoutSignal, type Upstream } from '../../upstream/upstream.ts';
import type { ClusterView } from '../cluster-view.ts';
import { type FollowedWatch, type Follower, reachedBy, type WatchedRange } from './follower.ts';
import type { MemberStreams, MemberWatch } from './member-streams.ts';
import { type EventMemory, RecentEvents } from './recent-events.ts';
import type { WatchReply } from './watch-response.ts';

/** Errors that other members would report too. A learner only gets the call if there are no voters. */
const refusals: ReadonlySet<EtcdErrorCode | undefined> = new Set<EtcdErrorCode>([
  'invalid-auth-token',
  'permission-denied',
  'not-supported-for-learner',
]);

/** Time for a read that shows the cluster's revision, in milliseconds. */
const readMsMax = 10_000;

/** The parts of the hub that a watch uses. */
export interface WatchContext {
  readonly upstream: Upstream;
  readonly streams: MemberStreams;
  readonly view: ClusterView;
  readonly space: KeySpace | undefined;
  /** Bytes of recent events that each watch keeps for followers that are slightly behind. */
  readonly recentBytesMax: number;
  readonly eventMemory: EventMemory;
  /** Number of watches that are paused because none of their followers is reading. */
  heldWatches: number;
  /** Called for followers that need older events than their watch has. */
  join(follower: Follower): void;
  /** Called when events have been delivered. */
  advanced(watch: RangeWatch): void;
  closed(watch: RangeWatch): void;
}

/**
 * A watch on a member, shared by all its followers. If the member is lost, the watch continues on another one without
 * missing events.
 */
export class RangeWatch implements FollowedWatch {
  readonly range: WatchedRange;
  readonly followers = new Set<Follower>();
  readonly recent: RecentEvents;
  readonly #context: WatchContext;
  /** The next revision whose events have not arrived yet. */
  next: number;
  isLive = false;
  #watch: MemberWatch | undefined;
  #credentials: readonly HeaderField[] = [];
  #failures = 0;
  #reopening: Timer | undefined;
  #isHeld = false;
  #isClosed = false;
  /** The member has confirmed that there are no further events up to this revision. */
  #progressRevision = 0;
  /** Number of consecutive members that knew no leader. */
  #withoutLeader = 0;
  /** The highest revision that the cluster is known to have had. */
  #seenRevision: number;
  #clusterId: bigint | undefined;

  constructor(context: WatchContext, range: WatchedRange, startRevision: number) {
    this.#context = context;
    this.range = range;
    this.#seenRevision = context.view.revision();
    // A follower that starts in the future waits for its revision here, and others can share the watch meanwhile.
    this.next = this.#seenRevision === 0 ? startRevision : Math.min(startRevision, this.#seenRevision + 1);
    this.recent = new RecentEvents(this.next, context.recentBytesMax, context.eventMemory);
    // Deferred until the first follower has joined, because the watch is opened with its credentials.
    queueMicrotask(() => this.#open());
  }

  add(follower: Follower): void {
    this.followers.add(follower);
    follower.watch = this;
    if (this.isLive) follower.accepted?.();
    this.feed(follower);
  }

  remove(follower: Follower): void {
    if (!this.followers.delete(follower)) return;
    follower.watch = undefined;
    if (this.followers.size === 0) this.#close();
  }

  feed(follower: Follower): void {
    this.#deliver(follower);
    if (follower.isOpen) this.#trim(follower.watch === this);
  }

  askProgress(): void {
    if (this.isLive) this.#watch?.askProgress();
  }

  #open(): void {
    const [first] = this.followers;
    if (this.#isClosed || this.#isHeld || this.#watch !== undefined || first === undefined) return;
    this.#credentials = first.credentials;
    this.#watch = this.#context.streams.watch(this.#credentials, this.#createRequest(), {
      next: this.next,
      answered: (response) => this.#receive(response),
      ended: (error, wasOpen) => this.#ended(error, wasOpen),
    });
  }

  #cancel(): void {
    this.#watch?.cancel();
    this.#watch = undefined;
    this.isLive = false;
  }

  #createRequest(): WatchCreateRequest {
    const { key, rangeEnd, withoutPuts, withoutDeletes, prevKv } = this.range;
    const filters = [...(withoutPuts ? [FilterType.Noput] : []), ...(withoutDeletes ? [FilterType.Nodelete] : [])];
    return WatchCreateRequest.create({
      key,
      rangeEnd,
      filters,
      prevKv,
      startRevision: this.#startRevision(),
      progressNotify: true,
    });
  }

  /**
   * etcd does not report progress for a watch that starts at a future revision. A watch for upcoming events therefore
   * starts at the latest revision, whose events arrive a second time.
   */
  #startRevision(): number {
    return Math.min(this.next, this.#context.view.revision() || this.next);
  }

  #receive(response: WatchReply): void {
    const { head, events } = response;
    const revision = head.header?.revision ?? 0;
    this.#seenRevision = Math.max(this.#seenRevision, revision);
    if (head.canceled) {
      this.#canceled(head);
    } else if (head.created && this.#isOtherCluster(head)) {
      this.#restored(revision);
    } else if (head.created) {
      this.isLive = true;
      this.#failures = 0;
      this.#withoutLeader = 0;
      for (const follower of [...this.followers]) follower.accepted?.();
      this.askProgress();
      if (revision < this.#seenRevision) void this.#endIfRestored();
    } else if (events.length > 0) {
      this.#distribute(response);
    } else {
      this.#progressed(revision);
    }
  }

  /**
   * A linearizable read tells a member that lags from a cluster that was started empty or restored. The followers of
   * such a cluster are told that their history is compacted, upon which clients read their keys again.
   */
  async #endIfRestored(): Promise<void> {
    const { upstream } = this.#context;
    const [watch, seen] = [this.#watch, this.#seenRevision];
    const request = { key: this.range.key, countOnly: true };
    const caller = { headers: this.#credentials, signal: timeoutSignal(readMsMax, upstream.runtime.clock) };
    const response = await upstream.ask(services['etcdserverpb.KV'].Range, request, caller).catch(() => undefined);
    const revision = response?.header?.revision;
    if (revision !== undefined && revision < seen) {
      this.#restored(revision);
    } else if (revision === undefined && this.isLive && watch === this.#watch) {
      this.#cancel();
      this.#openLater();
    }
  }

  #isOtherCluster({ header }: WatchResponse): boolean {
    this.#clusterId ??= header?.clusterId;
    return this.#clusterId !== header?.clusterId;
  }

  #restored(revision: number): void {
    this.#context.view.rewind(revision);
    this.#dismiss([...this.followers], (follower) => follower.compacted(revision));
  }

  #distribute({ head, events, revisions }: WatchReply): void {
    const first = revisions.findIndex((each) => each >= this.next);
    if (first < 0) return;
    const { space } = this.#context;
    const fresh = events.slice(first);
    this.recent.add({
      revision: head.header?.revision ?? 0,
      revisions: revisions.slice(first),
      events: space === undefined ? fresh : fresh.map((event) => outer(space, event)),
    });
    this.next = (revisions.at(-1) as number) + 1;
    for (const follower of [...this.followers]) this.#deliver(follower);
    this.#trim();
    this.#context.advanced(this);
  }

  #deliver(follower: Follower): void {
    // Delivering to another follower may have ended this one's call.
    if (follower.watch !== this) return;
    if (follower.isOpen && follower.next < this.recent.coveredFrom) {
      this.remove(follower);
      this.#context.join(follower);
      return;
    }
    if (follower.isOpen) this.recent.feed(follower);
    // A paused watch goes on only when a follower is resumed, even one that has all its events.
    if (follower.next < this.next || this.#isHeld) follower.stalled?.();
  }

  #progressed(memberRevision: number): void {
    this.#progressRevision = Math.max(this.#progressRevision, memberRevision);
    for (const follower of [...this.followers]) {
      const { next, revisionMax = memberRevision } = follower;
      const revision = Math.min(memberRevision, revisionMax);
      const lacksEvents = next < this.recent.coveredFrom || this.recent.has(next, revision);
      if (follower.watch !== this || lacksEvents || revision < reachedBy(follower)) continue;
      follower.progress = revision;
      follower.progressed(revision);
    }
  }

  /**
   * Drops old events. If some followers are reading, the others must catch up on their own later. If none is, the
   * member is paused.
   */
  #trim(isRead = false): void {
    if (isRead || !this.recent.isFull || [...this.followers].some(({ isOpen }) => isOpen)) {
      while (this.recent.isFull) this.recent.drop();
      this.#hold(false);
      return;
    }
    for (const follower of this.followers) follower.stalled?.();
    if (this.#isHeld || this.#context.heldWatches < limits.proxyPausedWatches.max) {
      this.#hold(true);
    } else {
      // They join again when they resume reading.
      for (const follower of [...this.followers]) this.remove(follower);
    }
  }

  /** Pausing the stream would hold up other watches, so the member's watch is cancelled and later created again. */
  #hold(isHeld: boolean): void {
    if (this.#isHeld === isHeld) return;
    this.#isHeld = isHeld;
    this.#context.heldWatches += isHeld ? 1 : -1;
    if (isHeld) this.#cancel();
    else this.#open();
  }

  #canceled({ compactRevision, cancelReason }: WatchResponse): void {
    this.#cancel();
    if (compactRevision === 0) {
      this.#refused(cancelReason);
      return;
    }
    if (compactRevision > Math.max(this.next, this.#progressRevision + 1)) {
      const late = [...this.followers].filter((follower) => reachedBy(follower) + 1 < compactRevision);
      this.#dismiss(late, (follower) => follower.compacted(compactRevision));
      for (const follower of this.followers) follower.next = Math.max(follower.next, compactRevision);
      this.recent.restart(compactRevision);
    }
    this.next = Math.max(this.next, compactRevision);
    this.#openLater();
  }

  /**
   * Only the followers with the credentials that the member refused are affected. For the others, the watch is opened
   * again with different credentials.
   */
  #refused(reason: string): void {
    const token = JSON.stringify(this.#credentials);
    const refused = [...this.followers].filter(({ credentials }) => JSON.stringify(credentials) === token);
    this.#dismiss(refused, (follower) => follower.refused(reason));
    this.#openLater();
  }

  #dismiss(followers: readonly Follower[], tell: (follower: Follower) => void): void {
    for (const follower of followers) {
      if (follower.watch !== this) continue;
      this.remove(follower);
      tell(follower);
    }
  }

  #ended(error: RpcError | undefined, wasOpen: boolean): void {
    this.#cancel();
    for (const follower of [...this.followers]) follower.interrupted(wasOpen ? undefined : error);
    const meaning = error && meaningOf(error);
    if (refusals.has(meaning)) {
      this.#refused(error?.describe() ?? '');
      return;
    }
    if (meaning === 'no-leader' && ++this.#withoutLeader >= this.#context.upstream.addresses.length) {
      this.#context.view.leaderLost();
    }
    this.#openLater();
  }

  #openLater(): void {
    this.#reopening?.cancel();
    if (this.#isClosed) return;
    const { clock, random } = this.#context.upstream.runtime;
    this.#reopening = clock.setTimer(backoffMs(++this.#failures, random), () => this.#open());
  }

  #close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#reopening?.cancel();
    this.#cancel();
    this.#hold(false);
    this.recent.clear();
    this.#context.closed(this);
  }
}

function outer(space: KeySpace, bytes: Uint8Array): Uint8Array {
  const event = Event.decode(bytes);
  space.leave(event.kv);
  space.leave(event.prevKv);
  return Event.encode(event);
}
