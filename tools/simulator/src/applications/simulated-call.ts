import type { ClientMachine } from '@quorate/client/machine';
import { StatusCode } from '@quorate/grpc-server';
import { callHeaders, UpstreamCall } from '@quorate/grpc-server/client';
import type { Http2ClientConnection } from '@quorate/http2';
import type { Clock, Timer } from '@quorate/ports';

type Call = ReturnType<ReturnType<ClientMachine['openChannel']>['createCall']>;
type Metadata = Parameters<Call['start']>[0];
type Listener = Parameters<Call['start']>[1];

const limits = { sendBytesMax: 2 ** 21, receiveBytesMax: 2 ** 30 };

/** A call as grpc-js makes it: one message for each read, then the status, and neither from within a method. */
export class SimulatedCall implements Call {
  readonly #clock: Clock;
  readonly #connection: Http2ClientConnection | undefined;
  readonly #target: string;
  readonly #path: string;
  readonly #timeoutMs: number;
  readonly #unread: Uint8Array[] = [];
  #call: UpstreamCall | undefined;
  #started: { readonly listener: Listener; readonly metadata: Metadata } | undefined;
  #deadline: Timer | undefined;
  #isReading = false;
  /** Nothing is delivered while it runs. */
  #delay: Timer | undefined;
  #breaks: { responses: number; readonly afterMs: number } | undefined;
  #status: { readonly code: number; readonly details: string } | undefined;

  /** @param deadlineMs by the wall clock */
  constructor(
    clock: Clock,
    connection: Http2ClientConnection | undefined,
    target: string,
    path: string,
    deadlineMs: number,
  ) {
    this.#clock = clock;
    this.#connection = connection;
    this.#target = target;
    this.#path = path;
    this.#timeoutMs = Math.max(0, deadlineMs - clock.wallMs());
  }

  start(metadata: Metadata, listener: Listener): void {
    this.#started = { listener, metadata };
    if (!this.#connection || this.#connection.availableStreams === 0) {
      this.#end(StatusCode.Unavailable, 'No connection established');
      return;
    }
    const timeoutMs = Number.isFinite(this.#timeoutMs) ? this.#timeoutMs : undefined;
    if (timeoutMs !== undefined) {
      const expire = () => this.cancelWithStatus(StatusCode.DeadlineExceeded, 'Deadline exceeded');
      this.#deadline = this.#clock.setTimer(timeoutMs, expire);
    }
    const headers = Object.entries(metadata.getMap()).map(([name, value]) => [name, String(value)] as const);
    const address = { host: this.#target, target: this.#target, secure: false };
    this.#call = new UpstreamCall(this.#connection, callHeaders(address, this.#path, { headers, timeoutMs }), limits, {
      message: (bytes) => {
        if (this.#isCutOff()) return;
        this.#unread.push(Uint8Array.from(bytes));
        this.#deliverSoon();
      },
      end: (error) => this.#end(error?.code ?? StatusCode.OK, error?.message ?? ''),
    });
  }

  sendMessageWithContext({ callback }: Parameters<Call['sendMessageWithContext']>[0], message: Buffer): void {
    if (this.#status) return;
    this.#call?.write(message);
    if (callback) queueMicrotask(() => callback());
  }

  halfClose(): void {
    if (!this.#status) this.#call?.finish();
  }

  startRead(): void {
    this.#isReading = true;
    this.#deliverSoon();
  }

  cancelWithStatus(code: number, details: string): void {
    this.#call?.cancel();
    if (this.#delay) this.#status = undefined;
    this.#endDelay();
    this.#end(code, details);
  }

  /** Holds the responses back, as a busy server can do with one call of a connection. */
  delayResponses(ms: number): void {
    this.#delay = this.#clock.setTimer(ms, () => this.#endDelay());
  }

  /** Lets so many responses of a stream through. It loses the next ones, and breaks a while after the first of them. */
  breakAfter(responses: number, afterMs: number): void {
    this.#breaks = { responses, afterMs };
  }

  #isCutOff(): boolean {
    if (!this.#breaks) return false;
    const left = this.#breaks.responses--;
    const reset = () => this.cancelWithStatus(StatusCode.Unavailable, 'Connection dropped');
    if (left === 0) this.#clock.setTimer(this.#breaks.afterMs, reset);
    return left <= 0;
  }

  getPeer(): string {
    return this.#target;
  }

  getCallNumber(): number {
    return 0;
  }

  setCredentials(): void {}

  getAuthContext(): null {
    return null;
  }

  #end(code: number, details: string): void {
    this.#status ??= { code, details };
    this.#deliverSoon();
  }

  #endDelay(): void {
    this.#delay?.cancel();
    this.#delay = undefined;
    this.#deliverSoon();
  }

  #deliverSoon(): void {
    queueMicrotask(() => {
      if (!this.#started || this.#delay) return;
      const { listener, metadata } = this.#started;
      const message = this.#isReading ? this.#unread.shift() : undefined;
      if (message) {
        this.#isReading = false;
        listener.onReceiveMessage(message);
      }
      // An error overtakes the messages that have not been read.
      if (!this.#status || (this.#status.code === StatusCode.OK && this.#unread.length > 0)) return;
      this.#started = undefined;
      this.#deadline?.cancel();
      listener.onReceiveStatus({ ...this.#status, metadata });
    });
  }
}
