import type { StreamReceiver } from './method.ts';
import { decodeRequest } from './run-call.ts';
import type { ServerCall } from './server-call.ts';

/** Supplies the messages of a stream. */
export interface MessageSource {
  /** The next message, uncompressed; `undefined` if none is complete yet. Throws if the stream is malformed. */
  next(): Uint8Array | undefined;
  /** True once the client has sent everything. */
  readonly finished: boolean;
}

/** Passes the messages of a stream to its receiver one at a time, waiting for the receiver to finish each. */
export class StreamPump {
  readonly #call: ServerCall;
  readonly #receiver: StreamReceiver<unknown>;
  readonly #source: MessageSource;
  #busy = false;
  #closed = false;

  constructor(call: ServerCall, receiver: StreamReceiver<unknown>, source: MessageSource) {
    this.#call = call;
    this.#receiver = receiver;
    this.#source = source;
  }

  /** Passes on the messages received so far. Call this whenever the source has more data or has finished. */
  run(): void {
    const call = this.#call;
    try {
      while (!this.#busy && !call.ended) {
        const raw = this.#source.next();
        if (raw === undefined) break;
        call.countReceived(raw.length);
        const request = decodeRequest(call.registered.definition.request, raw);
        if (call.method.kind === 'server_stream') call.decodedRequest = request;
        call.core.observer?.count(call, call.decodedRequest, 1, raw.length, 0);
        const done = this.#receiver.message(request, raw);
        if (done instanceof Promise) this.#waitFor(done);
      }
      if (this.#source.finished && !this.#busy && !this.#closed && !call.ended) {
        this.#closed = true;
        this.#receiver.halfClose();
      }
    } catch (error) {
      call.fail(error);
    }
  }

  #waitFor(done: Promise<void>): void {
    this.#busy = true;
    done.then(
      () => {
        this.#busy = false;
        this.run();
      },
      (error) => this.#call.fail(error),
    );
  }
}
