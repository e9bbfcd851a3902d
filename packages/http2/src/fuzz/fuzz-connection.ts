import type { SeededRandom } from '@quorate/ports/simulated';
import { Http2ClientConnection } from '../connection/client-connection.ts';
import type { Http2Connection } from '../connection/connection.ts';
import type { CloseReason } from '../connection/connection-options.ts';
import { Http2ServerConnection } from '../connection/server-connection.ts';
import { clientPreface } from '../frame/frame.ts';
import type { Http2Limits } from '../limits/http2-limits.ts';
import { ManualClock } from '../scripted/manual-clock.ts';
import { parseFrames, requestFields, settingsFrame } from '../scripted/raw-frames.ts';
import { ScriptedTransport } from '../scripted/scripted-transport.ts';
import type { Http2Stream, ServerStream, StreamHandler } from '../stream/stream.ts';
import { damage, fuzzedRequests, SessionGenerator } from './session-generator.ts';

/** Small limits, so that the fuzzer reaches them. */
const limits: Partial<Http2Limits> = {
  concurrentStreamsMax: 16,
  headerListBytesMax: 2000,
  headerBlockBytesMax: 3000,
  continuationFramesMax: 4,
  streamWindowBytes: 20_000,
  connectionWindowBytes: 70_000,
  resetsBurst: 20,
  pingsBurst: 20,
  settingsBurst: 20,
  emptyFramesBurst: 10,
  controlFramesBurst: 40,
  streamQueueBytesMax: 2000,
  outputBytesMax: 4000,
};

/** Handlers answer each event with at most this many bytes, so a connection's memory is bounded by its input. */
const responseBytesMax = 3000;

/**
 * More output bytes per input byte than the limits above allow, plus an allowance for what a connection sends by
 * itself.
 */
const outputFactor = 400;
const outputBytesMin = 200_000;

/** The outcome of one session, for comparison and statistics. */
export interface SessionResult {
  readonly events: readonly string[];
  readonly output: Buffer;
  readonly reason: CloseReason | undefined;
}

/** A session: the bytes that the peer sends, step by step. */
export interface FuzzCase {
  readonly side: 'client' | 'server';
  readonly steps: readonly Buffer[];
  readonly handlerSeed: number;
}

/** Generates a session of valid steps, some of them damaged. */
export function makeSession(random: SeededRandom): FuzzCase {
  const side = random.oneIn(3) ? 'server' : 'client';
  const generator = new SessionGenerator(random, side, random.oneIn(3));
  const steps: Buffer[] = [];
  if (side === 'client' && !random.oneIn(50)) steps.push(Buffer.from(clientPreface));
  if (!random.oneIn(50)) steps.push(settingsFrame([4, random.pick([0, 10, 65_535, 1_000_000])]));
  const damageOnceIn = random.pick([10, 100, 1_000_000]);
  for (let count = 1 + random.below(150); count > 0; count--) {
    const step = generator.next();
    steps.push(random.oneIn(damageOnceIn) ? damage(random, step) : step);
  }
  return { side, steps, handlerSeed: random.word() };
}

/**
 * One of our connections with a scripted peer. Its handlers use everything that handlers may do, as chosen by their
 * seed.
 */
export class FuzzedConnection {
  readonly clock = new ManualClock();
  readonly transport = new ScriptedTransport();
  readonly connection: Http2Connection;
  readonly events: string[] = [];
  readonly #random: SeededRandom;
  readonly #output: Buffer[] = [];
  #outputBytes = 0;
  #inputBytes = 0;
  #reason: CloseReason | undefined;
  #closes = 0;

  constructor(session: FuzzCase, handlerRandom: SeededRandom) {
    this.#random = handlerRandom;
    const options = { clock: this.clock, limits };
    const onClose = (_connection: Http2Connection, reason: CloseReason) => {
      this.#reason = reason;
      this.#closes++;
    };
    if (session.side === 'client') {
      const onStream = (stream: ServerStream) => this.#onRequest(stream);
      this.connection = new Http2ServerConnection(this.transport, { onStream, onClose }, options);
    } else {
      const client = new Http2ClientConnection(this.transport, { onClose }, options);
      this.connection = client;
      for (let count = 0; count < fuzzedRequests; count++) {
        const endStream = handlerRandom.oneIn(2);
        const handler = this.#handler();
        const stream = client.request(requestFields, endStream, {
          ...handler,
          onHeaders: (of, headers) => this.events.push(`${of.id} headers ${headers.status}`),
        });
        if (!endStream) stream.sendData(Buffer.alloc(handlerRandom.below(responseBytesMax)), true);
      }
    }
  }

  /** Delivers bytes to the connection. */
  deliver(bytes: Buffer): void {
    this.#inputBytes += bytes.length;
    this.transport.deliver(Buffer.from(bytes));
  }

  /**
   * Takes the output and checks that it is proportionate to the input, and that no more streams are open than allowed.
   */
  check(): void {
    const bytes = this.transport.takeWritten();
    this.#output.push(bytes);
    this.#outputBytes += bytes.length;
    if (this.#outputBytes > outputBytesMin + outputFactor * this.#inputBytes) {
      throw new Error(`${this.#outputBytes} bytes of output for ${this.#inputBytes} of input`);
    }
    if (this.connection.stats.streamsOpen > 16) throw new Error('more streams are open than allowed');
  }

  /**
   * Breaks the transport, then checks that every handler was notified exactly once, that nothing is still running, and
   * that the output consists of valid frames.
   */
  finish(): SessionResult {
    this.clock.endTurn();
    this.check();
    this.transport.breakOff();
    this.clock.advance(600_000);
    if (this.#reason?.error !== undefined) throw this.#reason.error;
    if (!this.connection.closed || this.#closes !== 1) throw new Error(`onClose was called ${this.#closes} times`);
    if (this.clock.timers > 0) throw new Error(`${this.clock.timers} timers are left`);
    if (this.connection.stats.streamsOpen > 0) throw new Error('streams are left');
    const output = Buffer.concat(this.#output);
    const preface = output.subarray(0, clientPreface.length).equals(clientPreface) ? clientPreface.length : 0;
    for (const { payload } of parseFrames(output.subarray(preface))) {
      if (payload.length > 16_384) throw new Error(`a frame of ${payload.length} bytes was sent`);
    }
    return { events: this.events, output, reason: this.#reason };
  }

  #onRequest(stream: ServerStream): StreamHandler<ServerStream> {
    this.events.push(`${stream.id} opened`);
    if (this.#random.oneIn(10)) stream.reset(8);
    else stream.respond([[':status', '200']], this.#random.oneIn(10));
    if (this.#random.oneIn(2)) this.#respond(stream);
    return this.#handler();
  }

  #handler(): StreamHandler<Http2Stream> {
    let over = false;
    const note = (stream: Http2Stream, what: string) => {
      if (over) throw new Error(`stream ${stream.id} was told of ${what} after its end`);
      this.events.push(`${stream.id} ${what}`);
    };
    return {
      onData: (stream: Http2Stream, bytes: Uint8Array, endStream: boolean) => {
        note(stream, `data ${bytes.length} ${endStream}`);
        if (!this.#random.oneIn(4)) stream.consumed(bytes.length);
        if (this.#random.oneIn(2)) this.#respond(stream);
      },
      onTrailers: (stream: Http2Stream) => note(stream, 'trailers'),
      onReset: (stream: Http2Stream, code: number) => {
        note(stream, `reset ${code}`);
        over = true;
      },
      onWritable: (stream: Http2Stream) => {
        note(stream, 'writable');
        this.#respond(stream);
      },
    };
  }

  #respond(stream: Http2Stream): void {
    const random = this.#random;
    const length = random.below(responseBytesMax);
    if (random.oneIn(12)) stream.reset(random.below(14));
    else if (random.oneIn(6)) stream.sendTrailers([['grpc-status', '0']]);
    else stream.sendData([Buffer.alloc(length >>> 1), Buffer.alloc(length - (length >>> 1))], random.oneIn(4));
  }
}
