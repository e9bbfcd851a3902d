import { backoffMs, type EtcdErrorCode, type KeySpace, setTimer, type Timer } from '@quorate/client-core';
import { isRpcError, type RpcError } from '@quorate/grpc-server';
import type { UpstreamCall } from '@quorate/grpc-server/internal';
import type { HeaderField } from '@quorate/http2';
import { Event, FilterType, services, WatchCreateRequest, WatchRequest, type WatchResponse } from '@quorate/protocol';
import { limits } from '@quorate/sharing';
import { meaningOf, timeoutSignal, type Upstream } from '../../upstream/upstream.ts';
import type { ClusterView } from '../cluster-view.ts';
import type { FollowedWatch, Follower, WatchedRange } from './follower.ts';
import { type EventMemory, RecentEvents } from './recent-events.ts';
import { readWatchAnswer, type WatchAnswer } from './watch-answer.ts';

/** Number of watches that are paused because none of their followers is reading. */
let held = 0;

/** Errors that other members would report too. A learner only gets the call if there are no voters. */
const refusals: ReadonlySet<EtcdErrorCode | undefined> = new Set<EtcdErrorCode>([
  'invalid-auth-token',
  'permission-denied',
  'not-supported-for-learner',
]);

/** Time for a read that shows the cluster's revision, in milliseconds. */
const readMsMax = 10_000;

const progressRequest = WatchRequest.encode({ requestUnion: { case: 'progressRequest', value: {} } });

/** The parts of the hub that a watch uses. */
export interface WatchContext {
  readonly upstream: Upstream;
  readonly view: ClusterView;
  readonly space: KeySpace | undefined;
  /** Bytes of recent events that each watch keeps for followers that are slightly behind. */
  readonly recentBytesMax: number;
  readonly eventMemory: EventMemory;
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
  #stream: UpstreamCall | undefined;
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

  constructor(context: WatchContext, range: WatchedRange, startRevision: number) {
    this.#context = context;
    this.range = range;
    this.next = startRevision;
    this.#seenRevision = context.view.revision();
    this.recent = new RecentEvents(startRevision, context.recentBytesMax, context.eventMemory);
    // Deferred until the first follower has joined, because the watch is opened with its credentials.
    queueMicrotask(() => void this.#open());
  }

  add(follower: Follower): void {
    this.followers.add(follower);
    follower.watch = this;
    this.feed(follower);
  }

  remove(follower: Follower): void {
    if (!this.followers.delete(follower)) return;
    follower.watch = undefined;
    if (this.followers.size === 0) this.#close();
  }

  feed(follower: Follower): void {
    this.#deliver(follower);
    if (follower.isOpen) this.#trim();
  }

  askProgress(): void {
    if (this.isLive) this.#stream?.write(progressRequest);
  }

  async #open(): Promise<void> {
    const [first] = this.followers;
    if (this.#isClosed || first === undefined) return;
    this.#credentials = first.credentials;
    const { upstream } = this.#context;
    try {
      // A member that is cut off from the others would never send any events, so it is asked to report that it has no
      // leader.
      const caller = { headers: [...this.#credentials, ['hasleader', 'true'] as const] };
      const stream = await upstream.stream(services['etcdserverpb.Watch'].Watch.path, caller, {
        message: (bytes) => this.#receive(bytes),
        end: (error) => this.#ended(error),
      });
      this.#stream = stream;
      if (this.#isClosed) stream.cancel();
      else stream.write(this.#createRequest());
    } catch (error) {
      this.#ended(isRpcError(error) ? error : undefined);
    }
  }

  #createRequest(): Uint8Array {
    const { key, rangeEnd, withoutPuts, withoutDeletes, prevKv } = this.range;
    const filters = [...(withoutPuts ? [FilterType.Noput] : []), ...(withoutDeletes ? [FilterType.Nodelete] : [])];
    const value = WatchCreateRequest.create({
      key,
      rangeEnd,
      filters,
      prevKv,
      startRevision: this.#startRevision(),
      progressNotify: true,
    });
    return WatchRequest.encode({ requestUnion: { case: 'createRequest', value } });
  }

  /**
   * A member does not report progress for a watch that starts at a future revision. A watch for upcoming events
   * therefore starts at the latest revision, whose events its followers already have.
   */
  #startRevision(): number {
    return this.next === this.#context.view.revision() + 1 ? Math.max(1, this.next - 1) : this.next;
  }

  #receive(bytes: Uint8Array): void {
    this.#context.view.learn(bytes);
    const answer = readWatchAnswer(bytes);
    const { head, events } = answer;
    const revision = head.header?.revision ?? 0;
    this.#seenRevision = Math.max(this.#seenRevision, revision);
    if (head.canceled) {
      this.#canceled(head);
    } else if (head.created) {
      this.isLive = true;
      this.#failures = 0;
      this.#withoutLeader = 0;
      this.askProgress();
      if (revision < this.#seenRevision) void this.#endIfRestored();
    } else if (events.length > 0) {
      this.#distribute(answer);
    } else {
      this.#progressed(revision);
    }
  }

  /**
   * A linearizable read tells a member that lags from a cluster that was started empty or restored. The followers of
   * such a cluster are told that their history is compacted, upon which clients read their keys again.
   */
  async #endIfRestored(): Promise<void> {
    const { upstream, view } = this.#context;
    const [stream, seen] = [this.#stream, this.#seenRevision];
    const request = { key: this.range.key, countOnly: true };
    const caller = { headers: this.#credentials, signal: timeoutSignal(readMsMax) };
    const response = await upstream.ask(services['etcdserverpb.KV'].Range, request, caller).catch(() => undefined);
    const revision = response?.header?.revision;
    if (revision !== undefined && revision < seen) {
      view.rewind(revision);
      this.#dismiss([...this.followers], (follower) => follower.compacted(revision));
    } else if (revision === undefined && this.isLive && stream === this.#stream) {
      stream?.cancel();
      this.isLive = false;
      this.#openLater();
    }
  }

  #distribute({ head, events, revisions }: WatchAnswer): void {
    const revision = head.header?.revision ?? 0;
    const { space } = this.#context;
    this.recent.add({
      revision,
      revisions,
      events: space === undefined ? events : events.map((event) => outer(space, event)),
    });
    this.next = (revisions.at(-1) ?? revision) + 1;
    for (const follower of [...this.followers]) this.#deliver(follower);
    this.#trim();
    this.#context.advanced(this);
  }

  #deliver(follower: Follower): void {
    if (!follower.isOpen) return;
    if (follower.next >= this.recent.coveredFrom) {
      this.recent.feed(follower);
      return;
    }
    this.remove(follower);
    this.#context.join(follower);
  }

  #progressed(revision: number): void {
    this.#progressRevision = revision;
    for (const follower of [...this.followers]) {
      if (follower.isOpen && follower.next >= this.next) follower.progressed(revision);
    }
  }

  /**
   * Drops old events. If some followers are reading, the others must catch up on their own later. If none is, the
   * member is paused.
   */
  #trim(): void {
    const isRead = [...this.followers].some(({ isOpen }) => isOpen);
    if (isRead || !this.recent.isFull) {
      while (this.recent.isFull) this.recent.drop();
      this.#hold(false);
    } else if (this.#isHeld || held < limits.proxyPausedWatches.max) {
      this.#hold(true);
    } else {
      // They join again when they resume reading.
      for (const follower of [...this.followers]) this.remove(follower);
    }
  }

  #hold(isHeld: boolean): void {
    if (this.#isHeld === isHeld) return;
    this.#isHeld = isHeld;
    held += isHeld ? 1 : -1;
    if (isHeld) this.#stream?.pause();
    else this.#stream?.resume();
  }

  #canceled({ compactRevision, cancelReason }: WatchResponse): void {
    this.#stream?.cancel();
    this.isLive = false;
    if (compactRevision === 0) {
      this.#refused(cancelReason);
    } else if (this.#progressRevision + 1 >= Math.max(compactRevision, this.next)) {
      // All events of this range that were compacted have already been delivered.
      this.next = this.#progressRevision + 1;
      this.#openLater();
    } else {
      const late = [...this.followers].filter(({ next }) => next < compactRevision);
      this.#dismiss(late, (follower) => follower.compacted(compactRevision));
      this.next = compactRevision;
      this.recent.restart(compactRevision);
      this.#openLater();
    }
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
      this.remove(follower);
      tell(follower);
    }
  }

  #ended(error: RpcError | undefined): void {
    this.#stream = undefined;
    this.isLive = false;
    this.#hold(false);
    for (const follower of [...this.followers]) follower.interrupted();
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
    this.#reopening = setTimer(backoffMs(++this.#failures), () => void this.#open());
  }

  #close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#reopening?.cancel();
    this.#stream?.cancel();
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
