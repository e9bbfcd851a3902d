import type { ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Clock, Timer } from '@quorate/ports';
import { allocateOwned, free, type OwnedBytes, socketBufferBytesMax, transferMsMax } from '@quorate/ports';
import type { RaftMessage } from '@quorate/protocol';
import { allocate } from '@quorate/protocol/wire';
import { limits } from '@quorate/scheduler';
import { linkHeartbeat } from '../framing/message-stream.ts';
import type { PeerCounters } from '../peer-counters.ts';
import { type StreamEncoder, type StreamKind, streamEncoder } from './stream-kind.ts';

/**
 * Time between heartbeats on a stream, in milliseconds: a third of the shortest timeout that a reader may have. It does
 * not depend on this member's own timeouts, because the reader may be configured differently.
 */
const linkHeartbeatMs = 5000 / 3;

/** A write of this many bytes is freed when it has completed. For a smaller one, learning that would cost more. */
const ownedBytesMin = 2048;

export interface OutgoingStreamOptions {
  readonly kind: StreamKind;
  readonly clock: Clock;
  readonly counters: PeerCounters;
  /** Time for a reader to accept what is waiting, in milliseconds, on top of what the slowest link would take. */
  readonly writeTimeoutMs: number;
  /** Called when the connection was lost without a call of `detach`. */
  readonly onDetached: (error: unknown) => void;
}

/**
 * The stream on which a peer reads from this member. The peer requests it with a GET whose response never ends. A newer
 * request replaces the connection of an older one.
 */
export class OutgoingStream {
  readonly #options: OutgoingStreamOptions;
  /** The socket of the response. The body ends with the connection, so bytes can be written without HTTP framing. */
  #socket: Socket | undefined;
  #encode: StreamEncoder | undefined;
  #heartbeat: Timer | undefined;
  #writtenBytes = 0;
  /** Bytes that the operating system had accepted when this number last grew, and the time of that. */
  #takenBytes = 0;
  #takenMs = 0;

  constructor(options: OutgoingStreamOptions) {
    this.#options = options;
  }

  get isAttached(): boolean {
    return this.#socket !== undefined;
  }

  /** Takes over the connection of a response whose headers have been sent and whose body is not chunked. */
  attach({ socket }: ServerResponse): void {
    this.detach();
    if (!socket) return;
    this.#socket = socket;
    this.#encode = streamEncoder(this.#options.kind);
    this.#writtenBytes = 0;
    this.#takenBytes = 0;
    this.#takenMs = this.#options.clock.monotonicMs();
    const lost = (error?: unknown) => {
      if (this.#socket !== socket) return;
      this.detach();
      this.#options.onDetached(error ?? new Error('the reader closed the stream'));
    };
    socket.once('close', () => lost());
    socket.once('error', lost);
    this.#scheduleHeartbeat();
  }

  /** Sends messages in one write. Returns false and drops them if there is no reader or it is too far behind. */
  send(messages: readonly RaftMessage[]): boolean {
    if (!this.#socket || !this.#encode || this.#socket.writableLength > limits.unsent.max) return false;
    let owned: OwnedBytes | undefined;
    const bytes = this.#encode(messages, (size) => {
      if (size >= ownedBytesMin) owned = allocateOwned(size);
      return owned ?? allocate(size);
    });
    this.#options.counters.sentBytes += bytes.length;
    this.#writtenBytes += bytes.length;
    this.#socket.write(bytes, owned && freeWhenWritten(owned));
    return true;
  }

  /** Closes the connection, if there is one. */
  detach(): void {
    const socket = this.#socket;
    this.#heartbeat?.cancel();
    this.#socket = undefined;
    this.#encode = undefined;
    socket?.destroy();
  }

  #scheduleHeartbeat(): void {
    this.#heartbeat = this.#options.clock.setTimer(linkHeartbeatMs, () => {
      this.#cutIfStuck();
      if (!this.#socket) return;
      this.send([linkHeartbeat]);
      this.#scheduleHeartbeat();
    });
  }

  #cutIfStuck(): void {
    const { clock, writeTimeoutMs, onDetached } = this.#options;
    if (!this.#socket) return;
    const { writableLength } = this.#socket;
    const takenBytes = this.#writtenBytes - writableLength;
    const nowMs = clock.monotonicMs();
    if (writableLength === 0 || takenBytes > this.#takenBytes) {
      this.#takenBytes = takenBytes;
      this.#takenMs = nowMs;
      return;
    }
    // The operating system reports a write only at its end, and resumes it only when much of its buffer is free.
    const limitMs = writeTimeoutMs + transferMsMax(writableLength + Math.min(takenBytes, socketBufferBytesMax / 2));
    if (nowMs - this.#takenMs < limitMs) return;
    this.detach();
    onDetached(new Error(`the reader accepted no data for ${Math.round(nowMs - this.#takenMs)} ms`));
  }
}

/** After an error, nothing says that the system has let go of the bytes. */
function freeWhenWritten(bytes: OwnedBytes): (error?: Error | null) => void {
  return (error) => {
    if (!error) free(bytes);
  };
}
