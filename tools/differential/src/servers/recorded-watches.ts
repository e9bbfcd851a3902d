import { type Client, type ClientDuplexStream, Metadata } from '@grpc/grpc-js';
import { services, WatchRequest, type WatchRequestRequestUnion, type WatchResponse } from '@quorate/protocol';
import { responseMsMax, Waiting } from './waiting.ts';

const method = services['etcdserverpb.Watch'].Watch;

/** The id in responses that belong to no watch: for rejected watches, and for the progress of the whole stream. */
const noWatch = -1n;

/** A Watch stream that stores responses until someone takes them. */
export class RecordedWatches {
  readonly #stream: ClientDuplexStream<WatchRequest, WatchResponse>;
  readonly #waiting = new Waiting<WatchResponse>();
  readonly #live = new Set<bigint>();
  #received: WatchResponse[] = [];
  #progressRevision = 0;
  /** Watches that were canceled by a compaction. See `exceptions.canceledTwice`. */
  readonly #overtaken = new Set<bigint>();

  constructor(client: Client) {
    this.#stream = client.makeBidiStreamRequest(
      method.path,
      (request: WatchRequest) => Buffer.from(method.request.encode(request)),
      (bytes: Buffer) => method.response.decode(bytes),
      new Metadata(),
    );
    this.#stream.on('data', (response: WatchResponse) => this.#receive(response));
    this.#stream.on('error', (error) => this.#waiting.fail(error));
    this.#stream.on('end', () => this.#waiting.fail(new Error('the watch stream ended')));
  }

  /** Requests a watch, and resolves with the response that says it was created or rejected. */
  create(request: Extract<WatchRequestRequestUnion, { case: 'createRequest' }>['value']): Promise<WatchResponse> {
    this.#send({ case: 'createRequest', value: request });
    return this.#waiting.until(`a watch is created`, (response) => response.created);
  }

  /**
   * Cancels a watch. If it is live, resolves with the response that confirms this. The server does not respond to other
   * ids, so for those it resolves immediately.
   */
  async cancel(watchId: bigint): Promise<WatchResponse | undefined> {
    const isLive = this.#live.has(watchId);
    this.#send({ case: 'cancelRequest', value: { watchId } });
    if (!isLive) return undefined;
    return this.#waiting.until(
      `watch ${watchId} is canceled`,
      (response) => response.canceled && response.watchId === watchId,
    );
  }

  /**
   * Requests progress until the server reports that everything up to `revision` was delivered. The server does not
   * answer if the stream has no watches, or while one is catching up. Rejects on a timeout.
   */
  async settle(revision: number): Promise<void> {
    const end = performance.now() + responseMsMax;
    while (this.#live.size > 0 && this.#progressRevision < revision) {
      if (performance.now() > end) {
        const heard = `progress up to ${this.#progressRevision} and not ${revision}, of watches ${[...this.#live]}`;
        throw new Error(`in ${responseMsMax} ms heard of ${heard}`);
      }
      this.#send({ case: 'progressRequest', value: {} });
      await this.#waiting.briefly(progressAskedMs);
    }
  }

  /** The responses since the last call, except progress and those that other methods returned. */
  take(): WatchResponse[] {
    const received = this.#received;
    this.#received = [];
    return received;
  }

  close(): void {
    this.#waiting.fail(new Error('the watch stream was closed'));
    this.#stream.cancel();
  }

  #send(request: WatchRequestRequestUnion): void {
    this.#stream.write(WatchRequest.create({ requestUnion: request }));
  }

  #receive(response: WatchResponse): void {
    if (response.created && !response.canceled) this.#live.add(response.watchId);
    if (response.canceled) this.#live.delete(response.watchId);
    if (response.canceled && response.compactRevision > 0) {
      this.#overtaken.add(response.watchId);
      this.#send({ case: 'cancelRequest', value: { watchId: response.watchId } });
    } else if (response.canceled && this.#overtaken.delete(response.watchId)) return;
    const isProgress = response.watchId === noWatch && !response.created && !response.canceled;
    if (isProgress) this.#progressRevision = response.header?.revision ?? 0;
    if (!this.#waiting.offer(response) && !isProgress) this.#received.push(response);
  }
}

/**
 * How long to wait before requesting progress again, in milliseconds. A request gets no response while a watch is
 * catching up, which etcd does in a 100 ms loop.
 */
const progressAskedMs = 10;
