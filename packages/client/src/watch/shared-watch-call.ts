import { codeOfReason, wantsToken } from '@quorate/client-core';
import {
  type Event,
  ResponseHeader,
  services,
  type WatchCreateRequest,
  WatchRequest,
  type WatchResponse,
} from '@quorate/protocol';
import type { StreamCall } from '../connection/stream-call.ts';
import type { Transport } from '../connection/transport.ts';
import { CompactedError, EtcdError, isEtcdError } from '../errors/etcd-error.ts';
import type { WatchHandle, WatchListener } from './watch-calls.ts';

const method = services['etcdserverpb.Watch'].Watch;

/** Watch id in responses that apply to every watch on the stream. */
const everyWatch = -1n;

/** More progress requests than this without a response were dropped, rather than being on their way. */
const unansweredMax = 16;

/** A watch on the stream, and the handle that its creator holds. */
class Subscription implements WatchHandle {
  readonly listener: WatchListener;
  readonly startRevision: number;
  /** Assigned by the server. */
  id: bigint | undefined;
  isCanceled = false;
  /** The store's revision when the watch was created. */
  createdRevision = 0;
  /** How many progress responses may still come for requests from before this watch. */
  earlierResponses = 0;
  /** Events of a response whose last fragment has not arrived yet. */
  fragments: Event[] | undefined = undefined;
  readonly #stream: SharedWatchCall;

  constructor(stream: SharedWatchCall, listener: WatchListener, startRevision: number) {
    this.#stream = stream;
    this.startRevision = startRevision;
    this.listener = listener;
    this.id = undefined;
  }

  requestProgress(storeRevision?: number): void {
    if (storeRevision !== undefined) this.#stream.displaceAfter(storeRevision, this);
    this.#stream.requestProgress();
  }

  cancel(): void {
    this.#stream.cancel(this);
  }
}

/** Watches that share a stream. The server answers create requests in order. */
export class SharedWatchCall {
  readonly #transport: Transport;
  readonly #onEnd: () => void;
  readonly #creating: Subscription[] = [];
  readonly #watches = new Map<bigint, Subscription>();
  /** Requests waiting for the stream to open. */
  readonly #unsent: WatchRequest[] = [];
  readonly #opening = new AbortController();
  #call: StreamCall<WatchRequest, WatchResponse> | undefined;
  #isOver = false;
  #isDisplacing = false;
  /** The highest revision in a response. */
  #revision = 0;
  /** Progress requests without a response. */
  #unanswered = 0;

  /** @param onEnd called when the stream accepts no more watches */
  constructor(transport: Transport, requireLeader: boolean, onEnd: () => void) {
    this.#transport = transport;
    this.#onEnd = onEnd;
    void this.#open(requireLeader);
  }

  /** Number of watches on the stream, including those being created. */
  get size(): number {
    return this.#creating.length + this.#watches.size;
  }

  /** Whether watches are being moved away, so that they must not be added again. */
  get isDisplacing(): boolean {
    return this.#isDisplacing;
  }

  /** Adds a watch. */
  add(request: WatchCreateRequest, listener: WatchListener): WatchHandle {
    const subscription = new Subscription(this, listener, request.startRevision);
    subscription.earlierResponses = this.#unanswered;
    this.#creating.push(subscription);
    this.#send({ case: 'createRequest', value: request });
    return subscription;
  }

  /** Asks the server for an empty response once all events of all watches have been sent. */
  requestProgress(): void {
    this.#unanswered = Math.min(this.#unanswered + 1, unansweredMax);
    this.#send({ case: 'progressRequest', value: {} });
  }

  /**
   * Moves the watches that start after a revision to another stream. etcd drops all progress requests of a stream as
   * long as one of its watches starts in the future.
   */
  displaceAfter(storeRevision: number, asking: Subscription): void {
    const revision = Math.max(storeRevision, this.#revision);
    this.#isDisplacing = true;
    for (const subscription of [...this.#watches.values()]) {
      if (subscription === asking || subscription.isCanceled || subscription.startRevision <= revision) continue;
      this.cancel(subscription);
      subscription.listener.displaced();
    }
    this.#isDisplacing = false;
  }

  /** Cancels a watch. Its listener hears nothing more. */
  cancel(subscription: Subscription): void {
    if (subscription.isCanceled) return;
    subscription.isCanceled = true;
    if (subscription.id !== undefined && this.#watches.delete(subscription.id)) {
      this.#send({ case: 'cancelRequest', value: { watchId: subscription.id } });
    }
    // A watch still being created is cancelled once its id is known, if other watches still need the stream by then.
    if (this.#watches.size === 0 && this.#creating.every(({ isCanceled }) => isCanceled)) this.#leave();
  }

  async #open(requireLeader: boolean): Promise<void> {
    try {
      const { signal } = this.#opening;
      this.#call = await this.#transport.stream(
        method,
        { requireLeader, signal, isReopened: true },
        {
          message: (response) => this.#receive(response),
          end: (error) => this.#end(error),
        },
      );
    } catch (error) {
      this.#end(isEtcdError(error) ? error : undefined);
      return;
    }
    if (this.#isOver) return;
    for (const request of this.#unsent.splice(0)) this.#call.write(request);
    this.#call.read();
  }

  #send(requestUnion: WatchRequest['requestUnion']): void {
    const request = WatchRequest.create({ requestUnion });
    if (this.#call === undefined) this.#unsent.push(request);
    else this.#call.write(request);
  }

  #receive(response: WatchResponse): void {
    this.#call?.read();
    const header = response.header ?? ResponseHeader.create();
    // etcd's proxy makes up the header of a created watch, with the revision that was asked for.
    if (!response.created) this.#revision = Math.max(this.#revision, header.revision);
    if (response.created) {
      this.#created(response, header);
    } else if (response.watchId === everyWatch) {
      this.#progressed(header);
    } else {
      const subscription = this.#watches.get(response.watchId);
      if (subscription === undefined) return;
      if (response.canceled) {
        this.#watches.delete(response.watchId);
        this.#refused(subscription, response);
      } else {
        this.#events(subscription, response, header);
      }
    }
  }

  /**
   * etcd may report a watch as created before it responds to an earlier progress request. That response says nothing
   * about the events that the new watch has to catch up on.
   */
  #progressed(header: ResponseHeader): void {
    this.#unanswered = Math.max(0, this.#unanswered - 1);
    let isAskedAgain = false;
    for (const subscription of this.#watches.values()) {
      const { startRevision, createdRevision, listener } = subscription;
      const mayBeEarlier = subscription.earlierResponses-- > 0 && header.revision <= createdRevision;
      if (mayBeEarlier && startRevision > 0 && startRevision <= header.revision) isAskedAgain = true;
      else listener.events([], header);
    }
    if (isAskedAgain) this.requestProgress();
  }

  #created(response: WatchResponse, header: ResponseHeader): void {
    const subscription = this.#creating.shift();
    if (subscription === undefined) return;
    if (response.canceled) {
      if (!subscription.isCanceled) this.#refused(subscription, response);
    } else if (subscription.isCanceled) {
      this.#send({ case: 'cancelRequest', value: { watchId: response.watchId } });
    } else {
      subscription.id = response.watchId;
      subscription.createdRevision = header.revision;
      this.#watches.set(response.watchId, subscription);
      subscription.listener.created(header);
    }
  }

  #events(subscription: Subscription, response: WatchResponse, header: ResponseHeader): void {
    if (response.fragment) {
      subscription.fragments ??= [];
      for (const event of response.events) subscription.fragments.push(event);
      return;
    }
    const { fragments } = subscription;
    if (fragments === undefined) {
      subscription.listener.events(response.events, header);
      return;
    }
    subscription.fragments = undefined;
    subscription.listener.events([...fragments, ...response.events], header);
  }

  #refused({ listener }: Subscription, response: WatchResponse): void {
    const error = refusal(response, this.#call?.endpoint.address.name);
    if (wantsToken(error.code) && this.#transport.canRenewToken) {
      // The token was sent when the stream was opened, so all its watches need a new stream with a new token.
      listener.interrupted(error);
      this.#call?.cancel(error);
      return;
    }
    listener.canceled(error);
    if (this.size === 0) this.#leave();
  }

  #leave(): void {
    this.#opening.abort();
    if (this.#call === undefined) this.#end(undefined);
    else this.#call.cancel();
  }

  #end(error: EtcdError | undefined): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#onEnd();
    const reason = error ?? streamError('unavailable', 'the stream ended', this.#call?.endpoint.address.name);
    // A learner serves no watches, and there is nobody else to ask.
    const isFinal = reason.code === 'not-supported-for-learner' && this.#transport.endpoints.areLearners();
    for (const { listener, isCanceled } of [...this.#watches.values(), ...this.#creating]) {
      if (isCanceled) continue;
      if (isFinal) listener.canceled(reason);
      else listener.interrupted(reason);
    }
  }
}

function refusal({ compactRevision, cancelReason, header }: WatchResponse, endpoint: string | undefined): EtcdError {
  if (compactRevision > 0) {
    const message = `the revision to watch from has been compacted; the earliest available revision is ${compactRevision}`;
    return new CompactedError(compactRevision, {
      message,
      grpcCode: 11,
      mayHaveExecuted: false,
      endpoint,
      method: method.path,
      header,
    });
  }
  // etcd gives no reason when it ends a watch for internal causes.
  if (cancelReason === '') return streamError('unavailable', 'the server ended the watch without a reason', endpoint);
  return streamError(codeOfReason(cancelReason), cancelReason, endpoint, header);
}

function streamError(
  code: EtcdError['code'],
  reason: string,
  endpoint: string | undefined,
  header?: ResponseHeader | undefined,
): EtcdError {
  const message = `${method.path} at ${endpoint ?? 'no endpoint'}: ${reason}`;
  return new EtcdError(code, { message, grpcCode: 2, mayHaveExecuted: false, endpoint, method: method.path, header });
}
