import { isRpcError, type RpcError } from '@quorate/grpc-server';
import type { UpstreamCall } from '@quorate/grpc-server/client';
import type { HeaderField } from '@quorate/http2';
import { services, type WatchCreateRequest, WatchRequest } from '@quorate/protocol';
import type { Upstream } from '../../upstream/upstream.ts';
import type { ClusterView } from '../cluster-view.ts';
import { readWatchResponse, type WatchReply } from './watch-response.ts';

/**
 * Streams for the watches of one token. Several spread the work over the members, and keep a watch that reads a long
 * history from delaying all others.
 */
const streamsMax = 4;

/** Beyond this many streams in all, a token gets only one. With authentication, each client has its own token. */
const sparingStreams = 32;

/**
 * How long one stream gets all new watches, in milliseconds. A stream reports no progress until they have caught up,
 * which takes etcd 100 ms, so each needs times without any.
 */
const turnMs = 200;

/** Progress responses that may be on their way. Requests that are unanswered beyond this count as dropped. */
const progressResponsesMax = 16;

/** The id in responses that concern no single watch. */
const noWatch = -1n;

/** Receives what a member says about one watch. */
export interface WatchListener {
  /** The first revision whose events it lacks when the watch is created. */
  readonly next: number;
  answered(response: WatchReply): void;
  /** The stream has ended, and the watch with it. It was never open if no member could be reached in time. */
  ended(error: RpcError | undefined, wasOpen: boolean): void;
}

/** A watch on a member. */
export interface MemberWatch {
  /** The member does not respond while any watch of the stream is catching up, so callers have to ask again. */
  askProgress(): void;
  /** The listener gets no more calls. */
  cancel(): void;
}

/** Carries any number of watches over a few streams, because a member allows only so many on a connection. */
export class MemberStreams {
  readonly #upstream: Upstream;
  readonly #view: ClusterView;
  readonly #byToken = new Map<string, Set<MemberStream>>();
  #size = 0;

  constructor(upstream: Upstream, view: ClusterView) {
    this.#upstream = upstream;
    this.#view = view;
  }

  get size(): number {
    return this.#size;
  }

  /** The watch must not start at a future revision, or else no watch of its stream is told any progress. */
  watch(credentials: readonly HeaderField[], request: WatchCreateRequest, listener: WatchListener): MemberWatch {
    const token = JSON.stringify(credentials);
    const streams = this.#byToken.get(token) ?? new Set();
    this.#byToken.set(token, streams);
    if (streams.size >= (this.#size < sparingStreams ? streamsMax : 1)) {
      const turn = Math.floor(this.#upstream.runtime.clock.monotonicMs() / turnMs);
      return ([...streams][turn % streams.size] as MemberStream).add(request, listener);
    }
    const stream = new MemberStream(this.#upstream, this.#view, credentials, () => {
      this.#size--;
      if (streams.delete(stream) && streams.size === 0) this.#byToken.delete(token);
    });
    this.#size++;
    streams.add(stream);
    return stream.add(request, listener);
  }
}

interface Entry {
  readonly listener: WatchListener;
  /** Chosen by the member. */
  id?: bigint;
  createdRevision?: number;
  /**
   * Progress responses that may answer requests from before this watch. They say nothing about it, and etcd can send
   * them after the watch's first response.
   */
  earlierResponses: number;
}

/** One Watch call, which ends with its last watch. */
class MemberStream {
  readonly #view: ClusterView;
  readonly #onEnd: () => void;
  readonly #entries = new Set<Entry>();
  readonly #byId = new Map<bigint, Entry>();
  /** The watches that the member has not confirmed, in order. Some may have been cancelled. */
  readonly #unconfirmed = new Set<Entry>();
  readonly #asking = new Set<Entry>();
  #call: UpstreamCall | undefined;
  /** Requests that wait for the call. */
  #unsent: Uint8Array[] = [];
  #unansweredRequests = 0;
  #isRequestDue = false;
  #isOver = false;

  constructor(upstream: Upstream, view: ClusterView, credentials: readonly HeaderField[], onEnd: () => void) {
    this.#view = view;
    this.#onEnd = onEnd;
    // A member that is cut off from the others would never send any events, so it is asked to report that it has no
    // leader.
    const caller = { headers: [...credentials, ['hasleader', 'true'] as const] };
    upstream
      .stream(services['etcdserverpb.Watch'].Watch.path, caller, {
        message: (bytes) => this.#receive(bytes),
        end: (error) => this.#end(error),
      })
      .then(
        (call) => {
          this.#call = call;
          if (this.#isOver) call.cancel();
          for (const request of this.#unsent.splice(0)) this.#write(request);
        },
        (error) => this.#end(isRpcError(error) ? error : undefined),
      );
  }

  add(request: WatchCreateRequest, listener: WatchListener): MemberWatch {
    const entry: Entry = { listener, earlierResponses: this.#unansweredRequests };
    this.#entries.add(entry);
    this.#unconfirmed.add(entry);
    this.#send({ case: 'createRequest', value: request });
    return {
      askProgress: () => {
        if (!this.#entries.has(entry)) return;
        this.#asking.add(entry);
        this.#askProgress();
      },
      cancel: () => {
        if (this.#entries.delete(entry)) this.#cancel(entry);
      },
    };
  }

  #cancel(entry: Entry): void {
    this.#asking.delete(entry);
    if (this.#entries.size === 0) this.#end(undefined);
    else if (entry.id !== undefined && this.#byId.delete(entry.id)) {
      this.#send({ case: 'cancelRequest', value: { watchId: entry.id } });
    }
  }

  /** One request serves all who ask at the same time. */
  #askProgress(): void {
    if (this.#isRequestDue) return;
    this.#isRequestDue = true;
    queueMicrotask(() => {
      this.#isRequestDue = false;
      this.#unansweredRequests = Math.min(this.#unansweredRequests + 1, progressResponsesMax);
      this.#send({ case: 'progressRequest', value: {} });
    });
  }

  #send(requestUnion: WatchRequest['requestUnion']): void {
    const request = WatchRequest.encode({ requestUnion });
    if (this.#call === undefined) this.#unsent.push(request);
    else this.#write(request);
  }

  #write(request: Uint8Array): void {
    try {
      if (!this.#isOver) this.#call?.write(request);
    } catch (error) {
      if (!isRpcError(error)) throw error;
      queueMicrotask(() => this.#end(error));
    }
  }

  #receive(bytes: Uint8Array): void {
    this.#view.learn(bytes);
    const response = readWatchResponse(bytes);
    const { watchId, created, canceled } = response.head;
    if (created) this.#created(response);
    else if (watchId !== noWatch) this.#byId.get(watchId)?.listener.answered(response);
    else if (!canceled) this.#progressed(response);
  }

  #created(response: WatchReply): void {
    const [entry] = this.#unconfirmed;
    if (entry === undefined) return;
    this.#unconfirmed.delete(entry);
    const { watchId, canceled, header } = response.head;
    if (!canceled) {
      entry.id = watchId;
      entry.createdRevision = header?.revision ?? 0;
      this.#byId.set(watchId, entry);
    }
    if (this.#entries.has(entry)) entry.listener.answered(response);
    else this.#cancel(entry);
  }

  #progressed(response: WatchReply): void {
    this.#unansweredRequests = Math.max(0, this.#unansweredRequests - 1);
    const revision = response.head.header?.revision ?? 0;
    for (const entry of [...this.#asking]) {
      const { listener, createdRevision = revision } = entry;
      const mayBeEarlier = entry.earlierResponses-- > 0 && revision <= createdRevision;
      if (mayBeEarlier && revision >= listener.next) this.#askProgress();
      else if (this.#asking.delete(entry)) listener.answered(response);
    }
  }

  #end(error: RpcError | undefined): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#call?.cancel();
    this.#onEnd();
    this.#byId.clear();
    for (const entry of this.#entries) {
      this.#entries.delete(entry);
      entry.listener.ended(error, this.#call !== undefined);
    }
  }
}
