import {
  type AnyMethod,
  type Call,
  etcdServices,
  RpcError,
  StatusCode,
  type StreamCall,
  type StreamReceiver,
} from '@quorate/grpc-server';
import type { EncodedMessage, StreamedMessage } from '@quorate/grpc-server/client';
import { GRPC_OVERHEAD_BYTES } from '@quorate/grpc-server/etcd';
import { isFreed } from '@quorate/ports';
import type { SeededRandom } from '@quorate/ports/simulated';
import type { MethodDescriptor } from '@quorate/protocol';
import { Account } from '@quorate/scheduler';
import { serverOf } from '../bridge/member-server.ts';
import type { ModelStep } from '../model/state-model.ts';
import type { Life } from './member-life.ts';

/** How a client identifies itself: with a token, with a certificate, or not at all. */
export interface Credentials {
  readonly token?: string | undefined;
  readonly commonName?: string | undefined;
}

/** The client's end of a call. */
export interface CallListener {
  message(bytes: Uint8Array): void;
  /** The error is undefined if the call has succeeded. */
  ended(error: unknown): void;
}

export interface CallOptions {
  readonly credentials: Credentials;
  readonly random: SeededRandom;
  /** The client pauses after one in so many messages or chunks; 0 for never. */
  readonly pauseOdds: number;
  /** Whether the call must fail at a member without a leader. */
  readonly requiresLeader?: boolean;
}

/** Long enough for a watcher to fall behind, and for a compaction or a snapshot to meet a streamed response. */
const pauseMsMax = 400;
const streamPauseMsMax = 1_000;

/** Responses above these sizes are split: those of watches into fragments, and streamed ranges into pieces. */
const fragmentBytes = 300;
const pieceBytes = 1_000;

const servicesByLife = new WeakMap<Life, ReturnType<typeof createServices>>();

/** Makes a member serve these methods in place of the usual ones. */
export function serveMethods(life: Life, methods: readonly AnyMethod[]): void {
  servicesByLife.set(life, { gates: [], methods: new Map(methods.map((method) => [method.path, method])) });
}

function createServices(life: Life) {
  const backend = serverOf(life)?.backend;
  if (!backend || !life.ports) return undefined;
  const { sharing, random } = life.ports;
  const options = { sharing, random, clock: life.clock, watchProgressIntervalMs: 700 };
  const { methods, gates } = etcdServices(backend, { ...options, maxRequestBytes: pieceBytes });
  const watching = etcdServices(backend, { ...options, maxRequestBytes: fragmentBytes - GRPC_OVERHEAD_BYTES });
  const all = [...methods, ...watching.methods.filter(({ path }) => path.endsWith('/Watch'))];
  return { gates, methods: new Map<string, AnyMethod>(all.map((method) => [method.path, method])) };
}

/**
 * A call to the server's own handler of a gRPC method, with encoded messages but without HTTP/2. Its client reads
 * slowly now and then. Use it only from within the member's process.
 */
export class SimulatedCall implements StreamCall {
  readonly method: Call['method'];
  readonly peer: Call['peer'];
  ended = false;
  cancelled = false;
  /** What the model has made of the entry with its request. */
  step: ModelStep | undefined;
  readonly #life: Life;
  readonly #options: CallOptions;
  readonly #listener: CallListener;
  readonly #endListeners: (() => void)[] = [];
  #receiver: StreamReceiver<unknown> | undefined;
  /** Resolves when the handler has taken all messages so far. */
  #received: Promise<unknown> = Promise.resolve();
  #paused: Promise<void> | undefined;
  #wasPaused = false;
  #abort: AbortController | undefined;

  constructor(
    life: Life,
    descriptor: Omit<MethodDescriptor, 'request' | 'response'>,
    options: CallOptions,
    listener: CallListener,
  ) {
    const { path, service, name, serverStreaming } = descriptor;
    this.method = { path, service, method: name, kind: serverStreaming ? 'bidi_stream' : 'unary' };
    const { commonName } = options.credentials;
    this.peer = { address: `${options.random.seed}`, commonName, viaGateway: false, account: new Account() };
    this.#life = life;
    this.#options = options;
    this.#listener = listener;
  }

  /** Sends a request. Only a stream takes more than one. */
  send(raw: Uint8Array): void {
    const services = servicesByLife.get(this.#life) ?? createServices(this.#life);
    servicesByLife.set(this.#life, services);
    const method = services?.methods.get(this.method.path);
    const deliver = async () => {
      if (!services || !method) throw new Error(`the member does not serve ${this.method.path}`);
      if (this.ended) return;
      if (!this.#receiver) for (const gate of services.gates) await gate(this);
      const request = method.request.decode(raw);
      if (method.kind === 'unary') {
        const response = await method.handle(request, raw, this);
        if (response) this.respond(response);
      } else {
        this.#receiver ??= method.open(this);
        await this.#receiver.message(request, raw);
      }
    };
    this.#received = this.#received.then(deliver).catch((error) => this.fail(error));
  }

  cancel(): void {
    this.cancelled = true;
    this.end();
  }

  /** Whether the client has paused at any time since the last call of this method. */
  takeWasPaused(): boolean {
    const wasPaused = this.#wasPaused;
    this.#wasPaused = this.#paused !== undefined;
    return wasPaused;
  }

  respond(message: EncodedMessage): void {
    if (!this.ended) this.#listener.message(Buffer.concat([message].flat()));
    this.end();
  }

  stream(message: StreamedMessage): void {
    this.#collect(message)
      .then((whole) => whole && this.respond(whole))
      .catch((error) => this.fail(error));
  }

  async writeStreamed(message: StreamedMessage): Promise<void> {
    // The watchers of its stream fall behind meanwhile, as when it pauses.
    this.#wasPaused = true;
    const whole = await this.#collect(message);
    if (whole) this.write(whole);
  }

  /** Undefined if the call ends meanwhile. */
  async #collect(message: StreamedMessage): Promise<Uint8Array | undefined> {
    const chunks: Uint8Array[] = [];
    // The last chunk is held, as by a socket, while the next one is read.
    let held: readonly Uint8Array[] = [];
    for (;;) {
      const parts = await message.read(held.reduce((sum, { length }) => sum + length, 0));
      // Not thrown: that would only end the call, which its client takes for a lost connection.
      if (held.some(isFreed)) void Promise.reject(new Error('a chunk was freed while its call held it'));
      chunks.push(Buffer.concat(held));
      if (!parts) break;
      held = parts;
      if (!this.#mayGoOn(streamPauseMsMax)) await this.drained();
      if (this.ended) return void message.close();
    }
    const whole = Buffer.concat(chunks);
    if (whole.length !== message.length) throw new Error(`${whole.length} bytes are sent, not ${message.length}`);
    return whole;
  }

  write(message: EncodedMessage): boolean {
    if (!this.ended) this.#listener.message(Buffer.concat([message].flat()));
    return this.#mayGoOn(pauseMsMax);
  }

  whenTaken(onTaken: () => void): boolean {
    if (this.#paused) void this.#paused.then(onTaken);
    else onTaken();
    return true;
  }

  #mayGoOn(msMax: number): boolean {
    const { random, pauseOdds } = this.#options;
    if (this.#paused || pauseOdds === 0 || !random.oneIn(pauseOdds)) return !this.#paused;
    this.#wasPaused = true;
    this.#paused = new Promise((resolve) => {
      this.#life.clock.setTimer(random.below(random.oneIn(4) ? msMax : 10), () => {
        this.#paused = undefined;
        resolve();
      });
    });
    return false;
  }

  /** A pause stands for a full queue. */
  get queuedBytes(): number {
    return this.#paused ? Number.POSITIVE_INFINITY : 0;
  }

  async drained(): Promise<void> {
    await this.#paused;
  }

  end(): void {
    this.fail(undefined);
  }

  fail(error: unknown): void {
    if (this.ended) return;
    this.ended = true;
    for (const listener of this.#endListeners) listener();
    this.#listener.ended(error);
  }

  onEnd(listener: () => void): void {
    if (this.ended) listener();
    else this.#endListeners.push(listener);
  }

  header(name: string): string | undefined {
    if (name === 'hasleader') return `${this.#options.requiresLeader}`;
    return name === 'token' ? this.#options.credentials.token : undefined;
  }

  remainingMs(): undefined {}
  sendHeaders(): void {}
  setTrailers(): void {}

  get metadata(): never {
    throw new Error('a simulated call has no metadata');
  }

  get signal(): AbortSignal {
    if (this.#abort) return this.#abort.signal;
    const abort = new AbortController();
    this.#abort = abort;
    this.onEnd(() => abort.abort(new RpcError(StatusCode.Canceled, 'context canceled')));
    return abort.signal;
  }
}
