import { clientPreface, Flag, FrameType, max31Bits, readUint31, readUint32 } from '../frame/frame.ts';
import { FrameReader, type FrameSink } from '../frame/frame-reader.ts';
import { ErrorCode, Http2Error } from '../frame/http2-error.ts';
import { applySettings, initialPeerSettings, type PeerSettings } from '../frame/settings.ts';
import { HpackDecoder, initialTableBytes } from '../hpack/hpack-decoder.ts';
import { FloodError, type FloodGuards } from '../limits/flood-guard.ts';
import type { Http2Limits } from '../limits/http2-limits.ts';
import { Stall, type Watchdog } from '../limits/watchdog.ts';
import type { StreamState } from '../stream/stream-state.ts';
import { type BandwidthProbes, isBandwidthProbe, probePayload } from './bandwidth-probes.ts';
import type { FrameWriter } from './frame-writer.ts';
import { HeaderAssembler } from './header-assembler.ts';
import type { Pings } from './pings.ts';
import type { Streams } from './streams.ts';

const nothing = new Uint8Array(0);

/** What client and server do differently. */
export interface SideRules {
  /**
   * Processes a complete header block, `bytes[start, end)`. It must be decoded even if the stream is refused, to keep
   * the dynamic table in sync.
   */
  onHeaderBlock(
    streamId: number,
    endStream: boolean,
    selfDependent: boolean,
    bytes: Buffer,
    start: number,
    end: number,
  ): void;
  /** Whether a stream has never been opened (RFC 9113 section 5.1, "idle"). */
  isIdle(streamId: number): boolean;
  onGoAway(lastStreamId: number, code: ErrorCode, debug: Buffer): void;
  /** The peer's settings now apply. */
  onSettings(): void;
  /** The peer sent a PING. */
  onPing(): void;
}

/** The parts of the connection that incoming frames act on. */
export interface FramesContext {
  readonly limits: Http2Limits;
  readonly streams: Streams<StreamState>;
  readonly writer: FrameWriter;
  readonly guards: FloodGuards;
  readonly watchdog: Watchdog;
  readonly pings: Pings;
  readonly probes: BandwidthProbes;
  readonly rules: SideRules;
}

/**
 * Processes every type of frame, for both sides (RFC 9113 section 6). Violations that end the connection are thrown as
 * an `Http2Error`. Those that end a stream go to `Streams.fail`.
 */
export class IncomingFrames implements FrameSink {
  readonly decoder: HpackDecoder;
  readonly peer: PeerSettings = initialPeerSettings();
  /** The peer's first SETTINGS have arrived. */
  settingsReceived = false;
  /** The peer has acknowledged our settings. */
  settingsAcknowledged = false;
  readonly #limits: Http2Limits;
  readonly #streams: Streams<StreamState>;
  readonly #writer: FrameWriter;
  readonly #guards: FloodGuards;
  readonly #watchdog: Watchdog;
  readonly #pings: Pings;
  readonly #probes: BandwidthProbes;
  readonly #rules: SideRules;
  readonly #reader: FrameReader;
  readonly #assembler: HeaderAssembler;
  readonly #headerBlockStall: Stall;
  /** Number of bytes of the client's preface received so far. */
  #prefaceBytes: number;
  /** Number of fragmented header blocks so far, which lets the watchdog tell them apart. */
  #blocksInPieces = 0;
  /** Number of DATA frames sent when the last control frame was checked. */
  #dataFramesSeen = 0;
  /** A bandwidth probe waits for its response. */
  #owesProbe = false;
  /** Whether the frames that are being read are valid only until their handlers return. */
  #isLent = false;

  /** `prefaceExpected`: whether the client's preface precedes the first frame. */
  constructor(context: FramesContext, prefaceExpected: boolean) {
    const { limits } = context;
    this.#limits = limits;
    this.#streams = context.streams;
    this.#writer = context.writer;
    this.#guards = context.guards;
    this.#watchdog = context.watchdog;
    this.#pings = context.pings;
    this.#probes = context.probes;
    this.#rules = context.rules;
    this.#prefaceBytes = prefaceExpected ? 0 : clientPreface.length;
    this.decoder = new HpackDecoder(limits.headerListBytesMax);
    this.#reader = new FrameReader(this, limits.frameBytesMax);
    this.#assembler = new HeaderAssembler(limits.headerBlockBytesMax, limits.continuationFramesMax);
    this.#headerBlockStall = new Stall(limits.headerBlockTimeoutMs);
  }

  get closed(): boolean {
    return this.#streams.dropped;
  }

  /** Processes the next bytes. Throws errors that end the connection. */
  receive(chunk: Buffer, isLent: boolean): void {
    this.#isLent = isLent;
    this.#reader.read(chunk, this.#prefaceBytes < clientPreface.length ? this.#readPreface(chunk) : 0, isLent);
  }

  #readPreface(chunk: Buffer): number {
    let at = 0;
    while (at < chunk.length && this.#prefaceBytes < clientPreface.length) {
      if (chunk[at++] !== clientPreface[this.#prefaceBytes++])
        throw protocolError('the connection does not begin with the HTTP/2 preface', '3.4');
    }
    return at;
  }

  /** Throws if a header block has been incomplete for too long. Returns true while one is incomplete. */
  checkHeaderBlock(nowMs: number): boolean {
    const open = this.#assembler.streamId !== 0;
    if (this.#headerBlockStall.expired(open ? this.#blocksInPieces : -1, nowMs)) {
      throw new FloodError('header_block_timeout');
    }
    return open;
  }

  onFrame(type: number, flags: number, streamId: number, bytes: Buffer, start: number, end: number): void {
    if (this.#assembler.streamId !== 0 && type !== FrameType.Continuation) {
      throw protocolError('a frame inside a header block', '4.3');
    }
    if (!this.settingsReceived && (type !== FrameType.Settings || (flags & Flag.Ack) !== 0)) {
      throw protocolError('the first frame is not SETTINGS', '3.4');
    }
    switch (type) {
      case FrameType.Data:
        this.#onData(flags, streamId, bytes, start, end);
        break;
      case FrameType.Headers:
        this.#onHeaders(flags, streamId, bytes, start, end);
        break;
      case FrameType.Continuation:
        this.#onContinuation(flags, streamId, bytes.subarray(start, end));
        break;
      case FrameType.WindowUpdate:
        this.#onWindowUpdate(streamId, bytes, start, end - start);
        break;
      case FrameType.RstStream:
        this.#onReset(streamId, bytes, start, end - start);
        break;
      case FrameType.Settings:
        this.#onSettingsFrame(flags, streamId, bytes, start, end);
        break;
      case FrameType.Ping:
        this.#onPing(flags, streamId, bytes, start, end - start);
        break;
      case FrameType.GoAway:
        this.#onGoAwayFrame(streamId, bytes, start, end);
        break;
      case FrameType.Priority:
        this.#onPriority(streamId, bytes, start, end - start);
        break;
      case FrameType.PushPromise:
        throw protocolError('PUSH_PROMISE, which this side never allows', '8.4');
      default:
        this.#takeControlFrame();
    }
  }

  #onData(flags: number, streamId: number, bytes: Buffer, start: number, end: number): void {
    if (streamId === 0) throw protocolError('DATA on stream 0', '6.1');
    const length = end - start;
    this.#streams.receiveWindow -= length;
    if (this.#streams.receiveWindow < 0) throw flowControlError('DATA beyond the connection window', '6.9');
    let from = start;
    let to = end;
    if ((flags & Flag.Padded) !== 0) {
      from = start + 1;
      to = end - (length > 0 ? (bytes[start] as number) : 0);
      if (length === 0 || to < from) throw protocolError('DATA with more padding than payload', '6.1');
    }
    const stream = this.#streams.open.get(streamId);
    if (stream === undefined) {
      this.#streams.giveConnectionCredit(length);
      this.#onFrameOfClosedStream(streamId);
      return;
    }
    if (stream.remoteEnded) {
      this.#streams.giveConnectionCredit(length);
      this.#streams.fail(stream, ErrorCode.StreamClosed);
      return;
    }
    stream.receiveWindow -= length;
    if (stream.receiveWindow < 0) {
      this.#streams.giveConnectionCredit(length);
      this.#streams.fail(stream, ErrorCode.FlowControlError, 'window_overflow');
      return;
    }
    const dataLength = to - from;
    if (dataLength < length) this.#streams.giveCredit(stream, length - dataLength);
    this.#deliver(stream, bytes, from, to, (flags & Flag.EndStream) !== 0);
  }

  #deliver(stream: StreamState, bytes: Buffer, from: number, to: number, endStream: boolean): void {
    const length = to - from;
    if (length > 0) this.#guards.progress();
    else if (!endStream) {
      this.#guards.emptyFrames.take();
      return;
    }
    if (stream.contentLeft >= 0) {
      stream.contentLeft -= length;
      // RFC 9113 section 8.1.1: the lengths of all DATA frames add up to the content-length.
      if (stream.contentLeft < 0 || (endStream && stream.contentLeft > 0)) {
        this.#streams.giveConnectionCredit(length);
        this.#streams.fail(stream, ErrorCode.ProtocolError);
        return;
      }
    }
    stream.unconsumed += length;
    if (endStream) stream.remoteEnded = true;
    stream.tellData(bytes.subarray(from, to), endStream, this.#isLent);
    if (endStream) this.#streams.remoteSideDone(stream);
  }

  #onHeaders(flags: number, streamId: number, bytes: Buffer, start: number, end: number): void {
    if (streamId === 0) throw protocolError('HEADERS on stream 0', '6.2');
    let from = start;
    let to = end;
    let selfDependent = false;
    if ((flags & Flag.Padded) !== 0 && from < end) to -= bytes[from++] as number;
    else if ((flags & Flag.Padded) !== 0) throw frameSizeError('HEADERS without its padding length', '6.2');
    if ((flags & Flag.Priority) !== 0) {
      if (from + 5 > end) throw frameSizeError('HEADERS without its priority fields', '6.2');
      selfDependent = readUint31(bytes, from) === streamId;
      from += 5;
    }
    if (to < from) throw protocolError('HEADERS with more padding than payload', '6.2');
    if ((flags & Flag.EndHeaders) !== 0) {
      if (to - from > this.#limits.headerBlockBytesMax) throw new FloodError('header_block');
      this.#rules.onHeaderBlock(streamId, (flags & Flag.EndStream) !== 0, selfDependent, bytes, from, to);
      return;
    }
    if (from === to) this.#guards.emptyFrames.take();
    this.#assembler.begin(streamId, flags, selfDependent, bytes.subarray(from, to));
    this.#blocksInPieces++;
    this.#watchdog.watch();
  }

  #onContinuation(flags: number, streamId: number, fragment: Buffer): void {
    const assembler = this.#assembler;
    assembler.continue(streamId, fragment);
    if ((flags & Flag.EndHeaders) === 0) return;
    const endStream = (assembler.flags & Flag.EndStream) !== 0;
    const block = assembler.finish();
    this.#rules.onHeaderBlock(streamId, endStream, assembler.selfDependent, block, 0, block.length);
  }

  #onWindowUpdate(streamId: number, bytes: Buffer, start: number, length: number): void {
    if (length !== 4) throw frameSizeError(`WINDOW_UPDATE of ${length} bytes`, '6.9');
    const increment = readUint31(bytes, start);
    this.#takeControlFrame();
    if (streamId === 0) {
      if (increment === 0) throw protocolError('WINDOW_UPDATE by 0 on the connection', '6.9');
      this.#streams.scheduler.widen(increment);
      return;
    }
    const stream = this.#streams.open.get(streamId);
    if (stream === undefined) {
      if (this.#rules.isIdle(streamId)) throw protocolError('WINDOW_UPDATE on an idle stream', '5.1');
      return;
    }
    stream.sendWindow += increment;
    if (increment === 0) this.#streams.fail(stream, ErrorCode.ProtocolError);
    else if (stream.sendWindow > max31Bits) {
      this.#streams.fail(stream, ErrorCode.FlowControlError, 'window_overflow');
    } else {
      this.#streams.scheduler.windowChanged(stream);
      this.#streams.scheduler.pump();
    }
  }

  #onReset(streamId: number, bytes: Buffer, start: number, length: number): void {
    if (streamId === 0) throw protocolError('RST_STREAM on stream 0', '6.4');
    if (length !== 4) throw frameSizeError(`RST_STREAM of ${length} bytes`, '6.4');
    if (this.#rules.isIdle(streamId)) throw protocolError('RST_STREAM on an idle stream', '6.4');
    // A client may cancel any number of calls at once, answered or not, for example when all of them time out.
    const stream = this.#streams.open.get(streamId);
    if (stream !== undefined) this.#streams.resetByPeer(stream, readUint32(bytes, start));
  }

  #onSettingsFrame(flags: number, streamId: number, bytes: Buffer, start: number, end: number): void {
    const length = end - start;
    if (streamId !== 0) throw protocolError('SETTINGS on a stream', '6.5');
    if ((flags & Flag.Ack) !== 0) {
      if (length !== 0) throw frameSizeError('SETTINGS acknowledgement with a payload', '6.5');
      this.#onSettingsAcknowledged();
      return;
    }
    if (length % 6 !== 0) throw frameSizeError(`SETTINGS of ${length} bytes`, '6.5');
    this.#guards.settings.take();
    const windowBefore = this.peer.streamWindowBytes;
    applySettings(this.peer, bytes, start, end);
    this.#writer.setHeaderTableBytesMax(this.peer.headerTableBytesMax);
    const difference = this.peer.streamWindowBytes - windowBefore;
    if (difference !== 0 && !this.#streams.changeSendWindows(difference)) {
      throw flowControlError('SETTINGS_INITIAL_WINDOW_SIZE makes a window exceed 2^31 - 1', '6.9.2');
    }
    this.settingsReceived = true;
    this.#writer.frame(FrameType.Settings, Flag.Ack, 0, nothing);
    this.#rules.onSettings();
    this.#streams.scheduler.pump();
  }

  /** Our settings apply to the peer from here on. Until now it could rely on the initial values. */
  #onSettingsAcknowledged(): void {
    if (this.settingsAcknowledged) {
      this.#takeControlFrame();
      return;
    }
    this.settingsAcknowledged = true;
    if (this.#limits.headerTableBytesMax < initialTableBytes) {
      this.decoder.acknowledgeTableBytesMax(this.#limits.headerTableBytesMax);
    }
    this.#streams.shrinkReceiveWindows();
  }

  #onPing(flags: number, streamId: number, bytes: Buffer, start: number, length: number): void {
    if (streamId !== 0) throw protocolError('PING on a stream', '6.7');
    if (length !== 8) throw frameSizeError(`PING of ${length} bytes`, '6.7');
    if ((flags & Flag.Ack) !== 0) {
      this.#takeControlFrame();
      this.#pings.answered(bytes, start);
      return;
    }
    this.#forgiveIfDataFlowed();
    this.#guards.pings.take();
    if (!this.#owesProbe && isBandwidthProbe(bytes, start)) {
      this.#owesProbe = true;
      this.#probes.add(() => this.#respondToProbe());
    } else this.#writer.frame(FrameType.Ping, Flag.Ack, 0, bytes.subarray(start, start + 8));
    this.#rules.onPing();
  }

  #respondToProbe(): void {
    this.#owesProbe = false;
    if (!this.closed) this.#writer.frame(FrameType.Ping, Flag.Ack, 0, probePayload);
  }

  #onGoAwayFrame(streamId: number, bytes: Buffer, start: number, end: number): void {
    if (streamId !== 0) throw protocolError('GOAWAY on a stream', '6.8');
    if (end - start < 8) throw frameSizeError(`GOAWAY of ${end - start} bytes`, '6.8');
    this.#takeControlFrame();
    this.#rules.onGoAway(
      readUint31(bytes, start),
      readUint32(bytes, start + 4),
      Buffer.from(bytes.subarray(start + 8, end)),
    );
  }

  /** Priorities are ignored (RFC 9113 section 5.3.2), but malformed frames are still refused. */
  #onPriority(streamId: number, bytes: Buffer, start: number, length: number): void {
    if (streamId === 0) throw protocolError('PRIORITY on stream 0', '6.3');
    this.#takeControlFrame();
    const selfDependent = length === 5 && readUint31(bytes, start) === streamId;
    if (length === 5 && !selfDependent) return;
    const code = selfDependent ? ErrorCode.ProtocolError : ErrorCode.FrameSizeError;
    const stream = this.#streams.open.get(streamId);
    if (stream !== undefined) this.#streams.fail(stream, code);
    // RST_STREAM must not be sent for an idle stream (section 6.4), so the error has to end the connection.
    else throw new Http2Error(code, 'malformed PRIORITY (RFC 9113 section 6.3)');
  }

  /** Handles DATA or HEADERS on a stream that is not open (RFC 9113 section 5.1). */
  #onFrameOfClosedStream(streamId: number): void {
    if (this.#rules.isIdle(streamId)) throw protocolError(`a frame on stream ${streamId}, which is idle`, '5.1');
    this.onClosedStream(streamId);
  }

  /** The same, for a stream known not to be idle. */
  onClosedStream(streamId: number): void {
    switch (this.#streams.closed.kindOf(streamId)) {
      case 'reset-by-us':
        this.#takeControlFrame();
        break;
      case 'reset-by-peer':
        this.#streams.refuse(streamId, ErrorCode.StreamClosed);
        break;
      case 'ended':
        throw new Http2Error(
          ErrorCode.StreamClosed,
          `a frame on stream ${streamId}, which has ended (RFC 9113 section 5.1)`,
        );
      case 'skipped':
        throw protocolError(`stream ${streamId} is below one opened before`, '5.1.1');
    }
  }

  /** Counts a frame that is only useful alongside requests and data. */
  #takeControlFrame(): void {
    this.#forgiveIfDataFlowed();
    this.#guards.controlFrames.take();
  }

  #forgiveIfDataFlowed(): void {
    if (this.#streams.scheduler.dataFramesSent === this.#dataFramesSeen) return;
    this.#dataFramesSeen = this.#streams.scheduler.dataFramesSent;
    this.#guards.progress();
  }
}

export function protocolError(message: string, section: string): Http2Error {
  return new Http2Error(ErrorCode.ProtocolError, `${message} (RFC 9113 section ${section})`);
}

function frameSizeError(message: string, section: string): Http2Error {
  return new Http2Error(ErrorCode.FrameSizeError, `${message} (RFC 9113 section ${section})`);
}

function flowControlError(message: string, section: string): Http2Error {
  return new Http2Error(ErrorCode.FlowControlError, `${message} (RFC 9113 section ${section})`);
}
