import { type EncodedMessage, messageBytes, type StreamedMessage } from '../message/framing.ts';
import { type HeaderField, Metadata, timeoutMsMax } from '../metadata/metadata.ts';
import { RpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';
import type { Peer, StreamCall } from './call.ts';
import type { DeadlineSlot, Expiring } from './deadline-wheel.ts';
import type { RegisteredMethod } from './method.ts';
import type { ServerCore } from './server-core.ts';

/**
 * A call being served: its end, deadline, cancellation and counters. Each transport has a subclass that sends the bytes
 * to the client.
 *
 * Calls are answered and ended from timers, promises and the loop that applies the log, where an exception would end
 * the process. So these methods throw nothing but a violated invariant; see `ServerCore.contain`.
 */
export abstract class ServerCall implements StreamCall, Expiring {
  readonly core: ServerCore;
  readonly registered: RegisteredMethod;
  readonly peer: Peer;
  user: string | undefined = undefined;
  #ended = false;
  #cancelReason: RpcError | undefined = undefined;
  #deadlineMs = 0;
  #deadlineSlot: DeadlineSlot | undefined = undefined;
  #abort: AbortController | undefined = undefined;
  #metadata: Metadata | undefined = undefined;
  #endListeners: ((error?: unknown) => void)[] | undefined = undefined;
  #startedMs = 0;
  #hold: Promise<void> | undefined = undefined;
  /** The request of a call that takes exactly one, once decoded. */
  decodedRequest: unknown = undefined;
  /** The handler of a unary call has started and not answered yet. It may outlive the call. */
  isHandling = false;
  #requestBytes = 0;
  #responseBytes = 0;
  /** Metadata to send before the first message, and with the status. */
  protected initialMetadata: Metadata | undefined = undefined;
  protected trailingMetadata: Metadata | undefined = undefined;

  constructor(core: ServerCore, registered: RegisteredMethod, peer: Peer) {
    this.core = core;
    this.registered = registered;
    this.peer = peer;
    core.metrics.started(registered.slot);
    if (core.isTimed) this.#startedMs = this.core.clock.monotonicMs();
  }

  abstract header(name: string): string | undefined;
  protected abstract headerFields(): Iterable<HeaderField>;
  /** Sends a message. Returns false if the next one should wait for `drained`. */
  protected abstract deliver(message: EncodedMessage): boolean;
  /** Sends a message chunk by chunk. Resolves when all of it has been taken, or the call has ended. */
  protected abstract deliverStreamed(message: StreamedMessage): Promise<void>;
  /** Reports the end of the call to the client. Called once. */
  protected abstract finish(status: RpcError | undefined): void;
  abstract drained(): Promise<void>;
  abstract get queuedBytes(): number;

  get method() {
    return this.registered.name;
  }

  get ended(): boolean {
    return this.#ended;
  }

  get cancelled(): boolean {
    return this.#cancelReason !== undefined;
  }

  get metadata(): Metadata {
    this.#metadata ??= Metadata.fromHeaders(this.headerFields());
    return this.#metadata;
  }

  get signal(): AbortSignal {
    if (this.#abort === undefined) {
      this.#abort = new AbortController();
      if (this.#cancelReason !== undefined) this.#abort.abort(this.#cancelReason);
    }
    return this.#abort.signal;
  }

  remainingMs(): number | undefined {
    return this.#deadlineMs === 0 ? undefined : Math.max(0, this.#deadlineMs - this.core.clock.monotonicMs());
  }

  /** Stores the client's deadline, which takes effect with `watchDeadline`. */
  setTimeoutMs(timeoutMs: number): void {
    if (timeoutMs < timeoutMsMax) this.#deadlineMs = this.core.clock.monotonicMs() + timeoutMs;
  }

  /** Starts to enforce the deadline. Calls that are answered within the turn do not need this. */
  watchDeadline(): void {
    if (this.#deadlineMs === 0 || this.#ended) return;
    this.#deadlineSlot ??= this.core.deadlines.add(this, this.#deadlineMs);
  }

  expire(): void {
    this.cancel(new RpcError(StatusCode.DeadlineExceeded, 'context deadline exceeded'));
  }

  sendHeaders(metadata: Metadata): void {
    this.initialMetadata = metadata;
  }

  setTrailers(metadata: Metadata): void {
    this.trailingMetadata = metadata;
  }

  holdResponse(until: Promise<void>): void {
    const release = () => (this.#hold = undefined);
    this.#hold = until.then(release, release);
  }

  /** Counts a request message. */
  countReceived(bytes: number): void {
    this.#requestBytes += bytes;
    this.core.metrics.received(this.registered.slot, bytes);
  }

  write(message: EncodedMessage): boolean {
    if (this.#ended) return true;
    try {
      const bytes = this.#countSent(message);
      this.core.observer?.count(this, this.decodedRequest, 0, 0, bytes);
      return this.deliver(message);
    } catch (error) {
      this.abort(error);
      return true;
    }
  }

  async writeStreamed(message: StreamedMessage): Promise<void> {
    if (this.#ended) return;
    this.#responseBytes += message.length;
    this.core.metrics.sent(this.registered.slot, message.length);
    this.core.observer?.count(this, this.decodedRequest, 0, 0, message.length);
    await this.deliverStreamed(message);
  }

  #countSent(message: EncodedMessage): number {
    const bytes = messageBytes(message);
    this.#responseBytes += bytes;
    this.core.metrics.sent(this.registered.slot, bytes);
    return bytes;
  }

  /** Sends the single answer of a unary call and ends the call. */
  respond(message: EncodedMessage): void {
    if (this.#hold !== undefined) return void this.#later(this.respond, message);
    if (this.#endHandling()) return;
    try {
      this.#countSent(message);
      this.#close(undefined, message);
      this.finishWith(message);
    } catch (error) {
      this.abort(error);
    }
  }

  /** Sends the single answer of a unary call as the client takes it, and then ends the call. */
  stream(message: StreamedMessage): void {
    if (this.#hold !== undefined) return void this.#later(this.stream, message);
    const hasEnded = this.#endHandling();
    this.onEnd(() => message.close());
    if (hasEnded) return;
    this.#responseBytes += message.length;
    this.core.metrics.sent(this.registered.slot, message.length);
    this.deliverStreamed(message).then(
      () => {
        if (!this.#ended) this.#conclude(undefined, message.summary);
      },
      (error) => this.fail(error),
    );
  }

  /** Sends the response and the status. Transports that can send both together override this. */
  protected finishWith(message: EncodedMessage): void {
    this.deliver(message);
    this.finish(undefined);
  }

  end(): void {
    if (!this.#ended) this.#conclude(undefined);
  }

  fail(error: unknown): void {
    if (this.#hold !== undefined && this.method.kind === 'unary') this.#later(this.fail, error);
    else if (!this.#endHandling()) this.#conclude(this.core.mapError(error));
  }

  #later<Value>(send: (this: ServerCall, value: Value) => void, value: Value): void {
    this.watchDeadline();
    void this.#hold?.then(() => send.call(this, value));
  }

  #conclude(status: RpcError | undefined, response?: EncodedMessage): void {
    this.#close(status, response);
    if (this.#hold === undefined || this.cancelled) this.#sendStatus(status);
    else void this.#hold.then(() => this.#sendStatus(status));
  }

  #sendStatus(status: RpcError | undefined): void {
    try {
      this.finish(status);
    } catch (error) {
      this.abort(error);
    }
  }

  /** Gives up a call whose response cannot be sent. */
  protected abort(error: unknown): void {
    this.core.contain(error, this);
    this.cancel(new RpcError(StatusCode.Internal, 'grpc: the response could not be sent', { cause: error }));
    this.reset();
  }

  /** Tells the client that the call has failed, in case its status did not get through. */
  protected reset(): void {}

  /** The handler has answered. Returns true if that is too late. */
  #endHandling(): boolean {
    const wasHandling = this.isHandling;
    this.isHandling = false;
    if (this.#ended && wasHandling) this.handlerDone();
    return this.#ended;
  }

  /** Called when the handler of a cancelled call has stopped working on it. */
  protected handlerDone(): void {}

  /** Ends the call from outside the handler, which learns about it from `cancelled`, `signal` and `onEnd`. */
  cancel(reason: RpcError): void {
    if (this.#ended) return;
    this.#cancelReason = reason;
    // A handler that watches the signal stops by itself, perhaps without a response.
    if (this.#abort !== undefined) this.isHandling = false;
    this.#conclude(reason);
    this.#abort?.abort(reason);
  }

  onEnd(listener: (error?: unknown) => void): void {
    if (this.#ended) listener();
    else if (this.#endListeners === undefined) this.#endListeners = [listener];
    else this.#endListeners.push(listener);
  }

  #close(error: RpcError | undefined, response?: EncodedMessage): void {
    this.#ended = true;
    this.#deadlineSlot?.delete(this);
    const { core, registered } = this;
    core.metrics.handled(registered.slot, error?.code ?? StatusCode.OK);
    try {
      if (registered.name.kind === 'unary') {
        core.observer?.count(this, this.decodedRequest, 1, this.#requestBytes, this.#responseBytes);
      }
      if (core.isTimed) this.#reportDuration(response);
    } catch (thrown) {
      core.contain(thrown, this);
    }
    if (this.#endListeners === undefined) return;
    for (const listener of this.#endListeners) {
      try {
        listener(error);
      } catch (thrown) {
        core.contain(thrown, this);
      }
    }
  }

  #reportDuration(response: EncodedMessage | undefined): void {
    const { core, registered } = this;
    const durationMs = this.core.clock.monotonicMs() - this.#startedMs;
    core.metrics.took(registered.slot, durationMs);
    const { slowCalls } = core;
    if (slowCalls === undefined || durationMs <= slowCalls.limitMs || registered.name.kind !== 'unary') return;
    slowCalls.report({
      call: this,
      path: registered.name.path,
      durationMs,
      peerAddress: this.peer.address,
      request: this.decodedRequest,
      requestBytes: this.#requestBytes,
      response,
      responseBytes: this.#responseBytes,
    });
  }
}
