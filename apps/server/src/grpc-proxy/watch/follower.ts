import type { RpcError } from '@quorate/grpc-server';
import type { HeaderField } from '@quorate/http2';

/** A watched range, in the store's keys. Watchers of the same range share the events from a member. */
export interface WatchedRange {
  readonly key: Uint8Array;
  readonly rangeEnd: Uint8Array;
  readonly withoutPuts: boolean;
  readonly withoutDeletes: boolean;
  readonly prevKv: boolean;
  /** If set, only followers with the same owner share a watch. */
  readonly owner?: string;
}

/** The source of a follower's events. */
export interface FollowedWatch {
  /** Asks the member for its progress, which is then reported to the followers. The request may be dropped. */
  askProgress(): void;
  /** Resumes a follower that is accepting events again. */
  feed(follower: Follower): void;
  remove(follower: Follower): void;
}

/** A recipient of a range's events: a client's watcher, or the cache. */
export interface Follower {
  readonly range: WatchedRange;
  /** The token that was sent with the request. */
  readonly credentials: readonly HeaderField[];
  /** The next revision whose events it must receive. */
  next: number;
  /**
   * The latest progress that it was told, set by its watch. Events are not skipped because of it, since etcd before
   * 3.4.25 and 3.5.8 reports progress too early.
   */
  progress?: number;
  /** Events of later revisions have to wait. */
  readonly revisionMax?: number;
  /** Set by the hub. */
  watch: FollowedWatch | undefined;
  /** Whether it currently accepts events. */
  readonly isOpen: boolean;
  /** A member has accepted its watch. It may be told more than once. */
  accepted?(): void;
  events(revision: number, events: readonly Uint8Array[]): void;
  /** Events wait for it, or its watch does. It has to be resumed when it accepts them again. */
  stalled?(): void;
  /** It has received everything up to this revision, and nothing later. */
  progressed(revision: number): void;
  /** Events that it needs have been compacted, so it is no longer served. */
  compacted(compactRevision: number): void;
  /** A member refused its watch for this reason, so it is no longer served. */
  refused(reason: string): void;
  /** The connection to the member broke, so events are delayed. With an error, no member can be reached. */
  interrupted(cutOff?: RpcError): void;
}

/** The revision up to which a follower has received everything. */
export function reachedBy({ next, progress = 0 }: Follower): number {
  return Math.max(next - 1, progress);
}
