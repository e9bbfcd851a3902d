import { FrameType } from '../frame/frame.ts';
import { ErrorCode, Http2Error } from '../frame/http2-error.ts';
import { encodeSettings } from '../frame/settings.ts';
import { type Http2Clock, type Http2Timer, systemClock } from '../limits/clock.ts';
import { FloodError, FloodGuards } from '../limits/flood-guard.ts';
import type { Http2Counter } from '../limits/http2-counter.ts';
import { defaultLimits, type Http2Limits } from '../limits/http2-limits.ts';
import { Stall, Watchdog } from '../limits/watchdog.ts';
import type { StreamState } from '../stream/stream-state.ts';
import type { Transport } from '../transport/transport.ts';
import { BandwidthProbes } from './bandwidth-probes.ts';
import type { CloseReason, ConnectionOptions, ConnectionStats } from './connection-options.ts';
import { FrameWriter } from './frame-writer.ts';
import { IncomingFrames } from './incoming-frames.ts';
import { Output } from './output.ts';
import { Pings } from './pings.ts';
import { SlowUpload } from './slow-upload.ts';
import { Streams } from './streams.ts';

/**
 * A client that cannot write does not pause reading either. It gives up once its output exceeds `outputBytesMax` by
 * this factor.
 */
const outputGiveUpFactor = 16;

/**
 * How often a peer that has closed its sending half is pinged, in milliseconds, so that a dead one is noticed quickly.
 */
const halfClosedProbeMs = 100;

/**
 * The common part of server and client connections: starting, reading, writing, and the different ways to end:
 *
 *     running ──shutdown──▶ draining (GOAWAY, streams run out) ──▶ closed ──▶ transport ended
 *        └────────error, close, destroy─────────────────────────▶ closed ──▶ transport ended or destroyed
 *
 * What it writes in a turn of the event loop goes out at the end of that turn, in one write:
 *
 *     chunk ──▶ IncomingFrames, HpackDecoder ──▶ stream handler
 *                                                        │ respond, sendData, …
 *     transport ◀── Output ◀── FrameWriter, SendScheduler ◀┘
 */
export abstract class Http2Connection<Stream extends StreamState = StreamState> {
  protected readonly limits: Http2Limits;
  protected readonly clock: Http2Clock;
  protected readonly guards: FloodGuards;
  protected readonly writer: FrameWriter;
  protected readonly streams: Streams<Stream>;
  protected readonly frames: IncomingFrames;
  readonly #transport: Transport;
  readonly #output: Output;
  readonly #pings: Pings;
  readonly #watchdog: Watchdog;
  readonly #writeStall: Stall;
  readonly #upload: SlowUpload | undefined;
  readonly #count: (name: Http2Counter) => void;
  readonly #isServer: boolean;
  readonly #startedMs: number;
  #closed = false;
  #draining = false;
  #bytesReceived = 0;
  /** The end was announced, or nothing more can arrive. The connection closes with its last stream. */
  #endsWithLastStream = false;
  #readingPaused = false;
  /** The remaining output is being written; after that the transport ends. */
  #ending = false;
  #transportClosed = false;
  #linger: Http2Timer | undefined;
  #grace: Http2Timer | undefined;
  #probe: Http2Timer | undefined;
  #shutdown: { readonly promise: Promise<void>; readonly resolve: () => void } | undefined;

  protected constructor(transport: Transport, options: ConnectionOptions, isServer: boolean) {
    const limits = { ...defaultLimits, ...options.limits };
    const count = options.count ?? (() => {});
    const clock = options.clock ?? systemClock;
    this.limits = limits;
    this.clock = clock;
    this.#count = count;
    this.#isServer = isServer;
    this.#transport = transport;
    this.#startedMs = clock.monotonicMs();
    const watchdog = new Watchdog(clock, (nowMs) => this.#checkTime(nowMs));
    const onWaiting = () => this.onWaiting();
    const onBlocked = () => {
      watchdog.watch();
      onWaiting();
    };
    const output = new Output(transport, clock, { onRoom: () => this.#pump(), onBlocked });
    const writer = new FrameWriter(output);
    const guards = new FloodGuards(limits, clock, this.#startedMs);
    const pings = new Pings(clock);
    const onRemoved = () => this.#onStreamRemoved();
    const streams = new Streams<Stream>({ limits, output, writer, guards, watchdog, onWaiting, count, onRemoved });
    const rules = {
      onHeaderBlock: (
        streamId: number,
        endStream: boolean,
        selfDependent: boolean,
        bytes: Buffer,
        start: number,
        end: number,
      ) => this.onHeaderBlock(streamId, endStream, selfDependent, bytes, start, end),
      isIdle: (streamId: number) => this.isIdle(streamId),
      onSettings: () => this.onSettings(),
      onPing: () => this.onPing(),
      onGoAway: (lastStreamId: number, code: ErrorCode, debug: Buffer) => {
        this.#draining = true;
        this.onGoAway(lastStreamId, code, debug);
      },
    };
    const probes = BandwidthProbes.of(clock);
    this.frames = new IncomingFrames({ limits, streams, writer, guards, watchdog, pings, probes, rules }, isServer);
    this.#output = output;
    this.#watchdog = watchdog;
    this.#pings = pings;
    this.#writeStall = new Stall(limits.writeStallTimeoutMs);
    this.#upload = isServer ? new SlowUpload(clock) : undefined;
    this.writer = writer;
    this.guards = guards;
    this.streams = streams;
  }

  // What client and server do differently. `SideRules` describes these methods.
  protected abstract onHeaderBlock(
    streamId: number,
    endStream: boolean,
    selfDependent: boolean,
    bytes: Buffer,
    start: number,
    end: number,
  ): void;
  protected abstract isIdle(streamId: number): boolean;
  protected abstract onGoAway(lastStreamId: number, code: ErrorCode, debug: Buffer): void;
  protected onSettings(): void {}
  protected onPing(): void {}
  protected onWaiting(): void {}

  /** The highest stream of the peer that was or may have been processed. */
  protected abstract lastStreamId(): number;
  /** Announces that no more streams are accepted. Calls `closeAfterStreams` once that is final. */
  protected abstract announceEnd(): void;
  protected abstract tellClosed(reason: CloseReason): void;
  /** A stream has ended while the connection continues. */
  protected onStreamClosed(): void {}

  /** True once the connection accepts no more streams and sends nothing more. */
  get closed(): boolean {
    return this.#closed;
  }

  /** True once either side has announced the end with GOAWAY. */
  get draining(): boolean {
    return this.#draining;
  }

  /** Bytes waiting for the peer's windows or for the transport. */
  get bytesQueued(): number {
    return this.streams.scheduler.queuedBytes + this.#output.length;
  }

  get stats(): ConnectionStats {
    const { scheduler } = this.streams;
    return {
      streamsOpen: this.streams.open.size,
      streamsTotal: this.streams.total,
      bytesReceived: this.#bytesReceived,
      bytesSent: this.#output.bytesSent,
      bytesQueued: this.bytesQueued,
      messageFramesSent: scheduler.dataFramesSent + this.writer.headerBlocks,
    };
  }

  /** Number of streams that the peer allows to be open at once. */
  get peerConcurrentStreamsMax(): number {
    return this.frames.peer.concurrentStreamsMax;
  }

  /** Sends our SETTINGS and starts reading. */
  protected start(settings: readonly (readonly [id: number, value: number])[]): void {
    this.writer.frame(FrameType.Settings, 0, 0, encodeSettings(settings));
    this.streams.announceWindow();
    this.#watchdog.watch();
    this.#transport.start({
      onData: (chunk, isLent) => this.receive(chunk, isLent),
      onDrain: () => this.#onDrain(),
      onEnd: () => this.#onEnd(),
      onClose: (error) => this.#onClose(error),
    });
  }

  /**
   * Processes bytes as if the transport had delivered them. For a listener that has read the first bytes to detect the
   * protocol.
   */
  receive(chunk: Uint8Array, isLent = false): void {
    if (this.#closed) return;
    this.#bytesReceived += chunk.length;
    try {
      this.frames.receive(
        chunk instanceof Buffer ? chunk : Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength),
        isLent,
      );
    } catch (error) {
      this.#fail(error);
    }
    if (this.#output.blocked && !this.#closed) this.#limitBacklog();
    else if (this.#upload?.needsSignOfLife(chunk.length, this.#output.bytesSent)) this.ping(() => {});
  }

  /**
   * Sends a PING. `onResponse` receives the round-trip time in milliseconds. It is not called if the connection closes
   * first.
   */
  ping(onResponse: (roundTripMs: number) => void): void {
    if (!this.#closed) this.writer.frame(FrameType.Ping, 0, 0, this.#pings.create(onResponse));
  }

  /**
   * Shuts down gracefully: sends GOAWAY, lets open streams finish, then closes the transport. Resolves once it is
   * closed. With `graceMs`, streams still open after that many milliseconds are reset with CANCEL.
   */
  shutdown(graceMs?: number): Promise<void> {
    if (this.#shutdown === undefined) {
      this.#shutdown = Promise.withResolvers<void>();
      if (this.#transportClosed) this.#shutdown.resolve();
      else if (!this.#closed) {
        this.#draining = true;
        this.announceEnd();
      }
    }
    if (graceMs !== undefined && !this.#closed) {
      this.#grace?.cancel();
      this.#grace = this.clock.setTimer(graceMs, () =>
        this.close(ErrorCode.NoError, 'open streams did not finish in time'),
      );
    }
    return this.#shutdown.promise;
  }

  /**
   * Closes immediately: sends GOAWAY with `code` and `message`, notifies streams through `onReset`, and closes the
   * transport.
   */
  close(code: ErrorCode, message: string): void {
    this.#terminate({ code, message });
  }

  /** Drops the transport without sending anything. */
  destroy(): void {
    this.#finish({ code: ErrorCode.NoError, message: 'destroyed' }, ErrorCode.Cancel);
    this.#output.finish();
    this.#transport.destroy();
  }

  /** Closes as soon as no streams are open. */
  protected closeAfterStreams(): void {
    this.#endsWithLastStream = true;
    this.#closeWhenIdle();
  }

  #closeWhenIdle(): void {
    if (this.#closed || this.streams.open.size > 0) return;
    this.#finish({ code: ErrorCode.NoError, message: 'drained' }, ErrorCode.Cancel);
    this.#end();
  }

  #onStreamRemoved(): void {
    if (!this.#closed) this.onStreamClosed();
    if (this.#endsWithLastStream) this.#closeWhenIdle();
  }

  /** Writes queued data. */
  #pump(): void {
    if (this.#closed) return;
    try {
      this.streams.scheduler.pump();
    } catch (error) {
      this.#fail(error);
    }
  }

  #onDrain(): void {
    this.#output.onDrain();
    if (this.#ending) this.#endWhenWritten();
    else if (this.#readingPaused && !(this.#output.blocked && this.#backlogged)) {
      this.#readingPaused = false;
      this.#transport.resumeReading();
    }
  }

  /** The peer has closed its sending half. Complete requests are still answered. */
  #onEnd(): void {
    if (this.#closed) return;
    this.#draining = true;
    try {
      this.#endsWithLastStream = true;
      this.streams.inputEnded();
      this.#closeWhenIdle();
    } catch (error) {
      this.#fail(error);
    }
    this.#probeHalfClosed(this.clock.monotonicMs() + this.limits.halfClosedTimeoutMs);
  }

  /**
   * Checks whether the peer still reads. A peer that has disappeared looks the same until we write something. Its
   * system answers the first PING with a TCP reset, and the next write fails.
   */
  #probeHalfClosed(untilMs: number): void {
    if (this.#closed) return;
    if (this.clock.monotonicMs() >= untilMs) {
      this.destroy();
      return;
    }
    this.ping(() => {});
    this.#probe = this.clock.setTimer(halfClosedProbeMs, () => this.#probeHalfClosed(untilMs));
  }

  #onClose(error: Error | undefined): void {
    this.#transportClosed = true;
    this.#finish({ code: ErrorCode.NoError, message: 'the transport was closed', error }, ErrorCode.Cancel);
    this.#output.finish();
    this.#linger?.cancel();
    this.#shutdown?.resolve();
  }

  /** Ends the connection because of an error, caused by the peer or thrown by a handler. */
  #fail(error: unknown): void {
    if (error instanceof FloodError) {
      this.#count(error.counter);
      this.#terminate({ code: error.code, message: error.message });
    } else if (error instanceof Http2Error) {
      this.#count(error.code === ErrorCode.FlowControlError ? 'window_overflow' : 'connection_error');
      this.#terminate({ code: error.code, message: error.message });
    } else {
      this.#terminate({ code: ErrorCode.InternalError, message: 'internal error', error });
    }
  }

  #terminate(reason: CloseReason): void {
    if (this.#closed) return;
    this.writer.goAway(this.lastStreamId(), reason.code, reason.message);
    this.#finish(reason, reason.code === ErrorCode.NoError ? ErrorCode.Cancel : reason.code);
    this.#end();
  }

  /** Ends all streams, ignores further input and notifies the handler once. */
  #finish(reason: CloseReason, streamCode: ErrorCode): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#draining = true;
    this.#watchdog.stop();
    this.#grace?.cancel();
    this.#probe?.cancel();
    this.streams.drop(streamCode);
    this.tellClosed(reason);
  }

  /**
   * Sends the remaining output, then closes. Keeps reading the peer's input, because otherwise its system could discard
   * our last frames.
   */
  #end(): void {
    this.#ending = true;
    if (this.#readingPaused) this.#transport.resumeReading();
    this.#linger = this.clock.setTimer(this.limits.lingerMs, () => this.#transport.destroy());
    this.#output.flush();
    this.#endWhenWritten();
  }

  #endWhenWritten(): void {
    if (!this.#output.blocked && this.#output.length === 0) this.#transport.end();
  }

  /** True if too much output is waiting for a blocked transport. */
  get #backlogged(): boolean {
    const { outputBytesMax, connectionQueueBytesMax } = this.limits;
    return this.#output.length > outputBytesMax || this.streams.scheduler.heldBytes > connectionQueueBytesMax / 2;
  }

  /**
   * A server stops reading from a peer that does not read. A client keeps reading, because otherwise both could wait
   * for each other forever.
   */
  #limitBacklog(): void {
    if (this.#output.length > this.limits.outputBytesMax * outputGiveUpFactor) this.#giveUp('output_overflow');
    else if (this.#isServer && !this.#readingPaused && this.#backlogged) {
      this.#readingPaused = true;
      this.#transport.pauseReading();
    }
  }

  /** The peer is not accepting our output, so drop the connection without a GOAWAY. */
  #giveUp(counter: Http2Counter): void {
    this.#count(counter);
    this.#finish({ code: ErrorCode.EnhanceYourCalm, message: counter }, ErrorCode.EnhanceYourCalm);
    this.#output.finish();
    this.#transport.destroy();
  }

  /** Checks the timeouts. Returns true while there is something to watch. */
  #checkTime(nowMs: number): boolean {
    const { blocked, bytesSent } = this.#output;
    const handshakeDone = this.frames.settingsReceived;
    if (this.#writeStall.expired(blocked ? bytesSent : -1, nowMs)) this.#giveUp('slow_read');
    else if (!handshakeDone && nowMs - this.#startedMs >= this.limits.handshakeTimeoutMs) {
      this.#fail(new FloodError('handshake_timeout'));
    }
    if (this.#closed) return false;
    try {
      const blockOpen = this.frames.checkHeaderBlock(nowMs);
      return this.streams.checkStalls(nowMs) || blockOpen || blocked || !handshakeDone;
    } catch (error) {
      this.#fail(error);
      return false;
    }
  }
}
