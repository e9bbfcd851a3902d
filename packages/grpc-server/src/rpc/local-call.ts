import {
  collectMessage,
  type EncodedMessage,
  isStreamed,
  joinMessage,
  messageBytes,
  type StreamedMessage,
} from '../message/framing.ts';
import { checkMessageBytes } from '../message/message-reader.ts';
import { type HeaderField, parseTimeoutMs } from '../metadata/metadata.ts';
import { RpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';
import type { Peer } from './call.ts';
import type { RegisteredMethod } from './method.ts';
import { openStream, runUnary } from './run-call.ts';
import { ServerCall } from './server-call.ts';
import type { ServerCore } from './server-core.ts';
import { StreamPump } from './stream-pump.ts';

/** Bytes that may wait for the reader before the handler is asked to pause. */
const queuedBytesMax = 256 * 1024;

/**
 * A call made from within the process, for example by the JSON gateway. The same gates, deadlines and counters apply as
 * to other calls.
 */
export class LocalCall extends ServerCall {
  readonly #headers: ReadonlyMap<string, string>;
  readonly #sent: (EncodedMessage | StreamedMessage)[] = [];
  readonly #received: Uint8Array[] = [];
  #sentBytes = 0;
  #finishedSending = false;
  #status: RpcError | undefined;
  #wake: (() => void) | undefined;
  #drained: (() => void)[] = [];
  readonly #taken: (() => void)[] = [];
  #pump: StreamPump | undefined;
  #halfClosed = false;

  /** `headers` is the request metadata by lower-case name. */
  constructor(core: ServerCore, registered: RegisteredMethod, peer: Peer, headers: ReadonlyMap<string, string>) {
    super(core, registered, peer);
    this.#headers = headers;
    const timeout = headers.get('grpc-timeout');
    const timeoutMs = timeout === undefined ? undefined : parseTimeoutMs(timeout);
    if (timeoutMs !== undefined) this.setTimeoutMs(timeoutMs);
  }

  /** Starts a call with a single request message. */
  request(raw: Uint8Array): void {
    if (this.registered.definition.kind === 'unary') {
      try {
        checkMessageBytes(raw.length, this.core.receiveBytesMax);
      } catch (error) {
        this.fail(error);
        return;
      }
      runUnary(this, raw);
      return;
    }
    this.openStream();
    this.push(raw);
    this.halfClose();
  }

  /** Starts a streaming call. Send messages with `push`. */
  openStream(): void {
    const receiver = openStream(this);
    if (receiver === undefined) return;
    const received = this.#received;
    const isHalfClosed = () => this.#halfClosed;
    this.#pump = new StreamPump(this, receiver, {
      next: () => this.#take(),
      get finished() {
        return isHalfClosed() && received.length === 0;
      },
    });
  }

  push(raw: Uint8Array): void {
    this.#received.push(raw);
    this.#pump?.run();
  }

  /** Resolves when the handler has accepted everything pushed so far, or the call is over. */
  taken(): Promise<void> {
    if (this.#received.length === 0 || this.ended) return Promise.resolve();
    return new Promise((resolve) => {
      this.#taken.push(resolve);
    });
  }

  #take(): Uint8Array | undefined {
    const raw = this.#received.shift();
    if (this.#received.length === 0) for (const resolve of this.#taken.splice(0)) resolve();
    if (raw !== undefined) checkMessageBytes(raw.length, this.core.receiveBytesMax);
    return raw;
  }

  halfClose(): void {
    this.#halfClosed = true;
    this.#pump?.run();
  }

  /** The response messages. Throws the status if it is not OK. Can be read only once. */
  async *messages(): AsyncIterable<Uint8Array> {
    for await (const message of this.encodedMessages()) yield joinMessage(await collectMessage(message));
  }

  /** The same without holding a large one in memory. Read a streamed message to its end before the next one. */
  async *encodedMessages(): AsyncIterable<EncodedMessage | StreamedMessage> {
    for (;;) {
      for (let message = this.#sent.shift(); message !== undefined; message = this.#sent.shift()) {
        if (!isStreamed(message)) this.#sentBytes -= messageBytes(message);
        if (this.#sentBytes < queuedBytesMax) this.#release();
        yield message;
      }
      if (this.#finishedSending) break;
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    if (this.#status !== undefined) throw this.#status;
  }

  /** The single message of a unary answer. Throws the status if it is not OK. */
  async answer(): Promise<Uint8Array> {
    return joinMessage(await this.encodedResponse());
  }

  /** The same without copying its parts together. */
  async encodedResponse(): Promise<EncodedMessage> {
    return collectMessage(await this.streamedResponse());
  }

  /** The same without holding a large one in memory. Read a streamed message to its end, or close it. */
  async streamedResponse(): Promise<EncodedMessage | StreamedMessage> {
    for await (const message of this.encodedMessages()) return message;
    throw new RpcError(StatusCode.Internal, 'the call ended without a response');
  }

  override header(name: string): string | undefined {
    return this.#headers.get(name);
  }

  protected override headerFields(): Iterable<HeaderField> {
    return this.#headers;
  }

  protected override deliver(message: EncodedMessage): boolean {
    this.#sent.push(message);
    this.#sentBytes += messageBytes(message);
    this.#wake?.();
    return this.#sentBytes < queuedBytesMax;
  }

  protected override deliverStreamed(message: StreamedMessage): Promise<void> {
    return new Promise((resolve, reject) => {
      const read = async () => {
        try {
          if (this.#status !== undefined) throw this.#status;
          const chunk = await message.read();
          if (chunk === undefined) resolve();
          return chunk;
        } catch (error) {
          reject(error);
          throw this.core.mapError(error);
        }
      };
      const close = () => reject(new RpcError(StatusCode.Canceled, 'context canceled'));
      this.#sent.push({ length: message.length, summary: message.summary, read, close });
      this.#wake?.();
    });
  }

  protected override finish(status: RpcError | undefined): void {
    this.#status = status;
    this.#finishedSending = true;
    this.#wake?.();
    for (const resolve of this.#taken.splice(0)) resolve();
    this.#release();
  }

  override get queuedBytes(): number {
    return this.#sentBytes;
  }

  override drained(): Promise<void> {
    if (this.#finishedSending || this.#sentBytes < queuedBytesMax) return Promise.resolve();
    return new Promise((resolve) => {
      this.#drained.push(resolve);
    });
  }

  #release(): void {
    for (const resolve of this.#drained.splice(0)) resolve();
  }
}
