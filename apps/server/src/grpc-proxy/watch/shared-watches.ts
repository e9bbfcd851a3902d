import { type KeyRange, type KeySpace, repeat, type Timer } from '@quorate/client-core';
import { knob } from '@quorate/ports';
import { limits } from '@quorate/scheduler';
import type { Upstream } from '../../upstream/upstream.ts';
import type { ClusterView } from '../cluster-view.ts';
import type { Follower, WatchedRange } from './follower.ts';
import { Logins } from './logins.ts';
import { MemberStreams } from './member-streams.ts';
import { RangeWatch, type WatchContext } from './range-watch.ts';
import type { EventMemory } from './recent-events.ts';

/** Time between two progress requests to the members, in milliseconds. Compactions are less frequent than this. */
const progressMs = 60_000;

/** Enough for several of etcd's largest events. */
const recentBytes = knob('recent events of a proxy', 4 * 1024 * 1024, 500);

/**
 * Lets watchers of the same range share a watch on a member; usually one is enough. A watcher that needs older events
 * gets its own until it has caught up.
 */
export class SharedWatches implements WatchContext {
  readonly upstream: Upstream;
  readonly streams: MemberStreams;
  readonly view: ClusterView;
  readonly space: KeySpace | undefined;
  readonly recentBytesMax: number;
  readonly eventMemory: EventMemory;
  readonly logins: Logins = new Logins();
  readonly #watches = new Map<string, RangeWatch[]>();
  readonly #progress: Timer;
  heldWatches = 0;

  constructor(
    upstream: Upstream,
    view: ClusterView,
    space: KeySpace | undefined,
    recentBytesMax: number = recentBytes.max,
  ) {
    this.eventMemory = { bytes: 0, bytesMax: limits.proxyEvents.max };
    this.recentBytesMax = recentBytesMax;
    this.upstream = upstream;
    this.view = view;
    this.space = space;
    this.streams = new MemberStreams(upstream, view);
    const askProgress = () => {
      for (const watch of [...this.#watches.values()].flat()) watch.askProgress();
    };
    this.#progress = repeat(progressMs, askProgress, upstream.runtime.clock);
  }

  /** The number of watches that have followers. */
  get size(): number {
    return [...this.#watches.values()].flat().length;
  }

  /**
   * Metrics: the number of followers that share a watch with others, and of events delivered to more than one follower.
   */
  get sharedFollowers(): number {
    return [...this.#watches.values()].flat().reduce((sum, { followers }) => sum + followers.size - 1, 0);
  }

  sharedEvents = 0;

  /** Returns a range of clients' keys as the members know it. */
  enter<Range extends KeyRange>(range: Range): Range {
    return this.space?.enter(range) ?? range;
  }

  /** Delivers all events from the follower's `next` revision on. */
  join(follower: Follower): void {
    const id = idOf(follower.range);
    const watches = this.#watches.get(id) ?? [];
    this.#watches.set(id, watches);
    let watch = watches.find(({ recent }) => recent.coveredFrom <= follower.next);
    if (watch === undefined) {
      watch = new RangeWatch(this, follower.range, follower.next);
      watches.push(watch);
    }
    watch.add(follower);
  }

  leave(follower: Follower): void {
    follower.watch?.remove(follower);
  }

  /** Called when a follower accepts events again. */
  resume(follower: Follower): void {
    if (follower.watch === undefined) this.join(follower);
    else follower.watch.feed(follower);
  }

  /** Merges two watches of the same range that have reached the same revision. */
  advanced(watch: RangeWatch): void {
    this.sharedEvents += Math.max(0, watch.followers.size - 1);
    const other = this.#watches
      .get(idOf(watch.range))
      ?.find(
        (candidate) =>
          candidate !== watch &&
          candidate.isLive &&
          candidate.next >= watch.next &&
          candidate.recent.coveredFrom <= watch.next,
      );
    if (other === undefined) return;
    for (const follower of [...watch.followers]) {
      if (follower.watch !== watch || follower.next < other.recent.coveredFrom) continue;
      watch.remove(follower);
      other.add(follower);
    }
  }

  closed(watch: RangeWatch): void {
    const id = idOf(watch.range);
    const left = this.#watches.get(id)?.filter((each) => each !== watch) ?? [];
    if (left.length === 0) this.#watches.delete(id);
    else this.#watches.set(id, left);
  }

  close(): void {
    this.#progress.cancel();
  }
}

function idOf({ key, rangeEnd, withoutPuts, withoutDeletes, prevKv, owner = '' }: WatchedRange): string {
  const kind = Number(withoutPuts) + 2 * Number(withoutDeletes) + 4 * Number(prevKv);
  return `${owner}${kind} ${key.length} ${Buffer.from(key).toString('latin1')}${Buffer.from(rangeEnd).toString('latin1')}`;
}
