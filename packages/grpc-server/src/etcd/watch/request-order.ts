import type { Http2Clock, Http2Timer } from '@quorate/http2';

/**
 * Bytes of requests that may wait on one stream: thousands of creations. Further ones stay in the stream's flow-control
 * window.
 */
const waitingBytesMax = 2 * 1024 * 1024;

/** What a waiting request takes besides its keys, in bytes. */
const requestBytes = 512;

/** How long creations may hold up other requests, in milliseconds. In a healthy cluster, they take a round trip. */
const patienceMs = 100;

interface Request {
  readonly bytes: number;
  /** Undefined while it is not known how to respond. */
  respond: (() => void) | undefined;
}

/**
 * Responds to the requests of a watch stream in their order, while any number of creations wait for their permission
 * together. Clients tell by that order which creation a response belongs to.
 */
export class RequestOrder {
  readonly #clock: Http2Clock;
  readonly #fail: (error: unknown) => void;
  readonly #requests = new Set<Request>();
  #bytes = 0;
  #room: PromiseWithResolvers<void> | undefined;
  #overtaking: (() => void)[] = [];
  #patience: Http2Timer | undefined;

  /** `fail` gets what a response throws. */
  constructor(clock: Http2Clock, fail: (error: unknown) => void) {
    this.#clock = clock;
    this.#fail = fail;
  }

  get isEmpty(): boolean {
    return this.#requests.size === 0;
  }

  /** Resolves when another request may wait; undefined if it may now. */
  untilRoom(): Promise<void> | undefined {
    if (this.#bytes < waitingBytesMax) return undefined;
    this.#room ??= Promise.withResolvers();
    return this.#room.promise;
  }

  /** Calls what `decision` resolves with, once all earlier requests have their response. */
  addCreation(keyBytes: number, decision: Promise<() => void>): void {
    const request = this.#add(keyBytes, undefined);
    void decision.then((respond) => {
      request.respond = respond;
      this.#advance();
    });
  }

  /** Calls `respond` once all earlier requests have their response. If that takes long, calls `overtake` before. */
  addOther(respond: () => void, overtake: () => void): void {
    const request = this.#add(0, respond);
    this.#overtaking.push(() => this.#requests.has(request) && overtake());
    this.#patience ??= this.#clock.setTimer(patienceMs, () => {
      this.#patience = undefined;
      for (const action of this.#overtaking.splice(0)) this.#run(action);
    });
  }

  close(): void {
    this.#requests.clear();
    this.#overtaking = [];
    this.#patience?.cancel();
  }

  #add(keyBytes: number, respond: Request['respond']): Request {
    const request = { bytes: requestBytes + keyBytes, respond };
    this.#requests.add(request);
    this.#bytes += request.bytes;
    return request;
  }

  #advance(): void {
    for (const request of this.#requests) {
      if (request.respond === undefined) break;
      this.#requests.delete(request);
      this.#bytes -= request.bytes;
      this.#run(request.respond);
    }
    if (this.#bytes >= waitingBytesMax) return;
    this.#room?.resolve();
    this.#room = undefined;
  }

  #run(action: () => void): void {
    try {
      action();
    } catch (error) {
      this.#fail(error);
    }
  }
}
