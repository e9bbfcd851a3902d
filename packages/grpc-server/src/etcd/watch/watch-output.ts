import type { Http2Clock, Http2Timer } from '@quorate/http2';
import { assert, InvariantError } from '@quorate/ports';
import type { ResponseHeader } from '@quorate/protocol';
import type { PackedEvents, StreamedEvents } from '@quorate/protocol/conventions';
import { type EncodedMessage, messageBytes } from '../../message/framing.ts';
import type { StreamCall } from '../../rpc/call.ts';
import { RpcError } from '../../status/rpc-error.ts';
import { StatusCode } from '../../status/status-code.ts';
import { encodeWatchResponse, splitEvents } from './watch-response.ts';

type Events = PackedEvents | StreamedEvents;

/**
 * Waiting to free events keeps all of them in memory, while a client is charged only for those that are not sent. So
 * more than this many bytes wait only for this long, and are then left to the garbage collector.
 */
const longWaitBytesMax = 64 * 1024;
const releaseWaitMsMax = 1000;

/**
 * Writes the responses of a Watch call in order, although some are sent as the client takes them. Each method that
 * writes returns false if the next events should wait for `drained`.
 */
export class WatchOutput {
  /** A fragment has fewer bytes of events, unless it has only one. */
  readonly fragmentBytes: number;
  readonly #call: StreamCall;
  readonly #clock: Http2Clock;
  #open: Set<StreamedEvents> | undefined;
  /** Resolves when all is written; undefined if it is. */
  #last: Promise<void> | undefined;

  constructor(call: StreamCall, fragmentBytes: number, clock: Http2Clock) {
    this.#clock = clock;
    this.#call = call;
    this.fragmentBytes = fragmentBytes;
  }

  /** Bytes that wait for the client. Unlimited while something waits to be written. */
  get queuedBytes(): number {
    return this.#last === undefined ? this.#call.queuedBytes : Number.POSITIVE_INFINITY;
  }

  /** Closes the events once they are written or discarded, or the call has ended. */
  adopt(events: StreamedEvents): void {
    this.#open ??= new Set();
    this.#open.add(events);
  }

  discard(events: Events): void {
    if ('read' in events && this.#open?.delete(events)) events.close();
  }

  close(): void {
    for (const events of this.#open ?? []) this.discard(events);
  }

  write(message: EncodedMessage): boolean {
    return this.#last === undefined ? this.#call.write(message) : this.#later(() => void this.#call.write(message));
  }

  /** Writes one response. `head` has its other fields. */
  writeEvents(head: Uint8Array, events: Events): boolean {
    if (!('read' in events)) return this.#writePacked(events, (parts) => [[head, ...parts]]);
    let before = [head];
    const read = async (heldBytes?: number) => {
      const chunk = await readChunk(events, false, heldBytes);
      const parts = chunk && [...before, ...chunk];
      before = [];
      return parts;
    };
    const close = () => this.discard(events);
    return this.#later(async () => {
      await this.#call.drained();
      await this.#call.writeStreamed({ length: head.length + events.byteLength, summary: head, read, close });
      close();
      this.#release(events);
    });
  }

  writeFragments(header: ResponseHeader, watchId: bigint, events: Events): boolean {
    let unsentBytes = events.byteLength;
    const fragmentsOf = (parts: readonly Uint8Array[]) =>
      splitEvents(parts, this.fragmentBytes).map((piece) => {
        unsentBytes -= messageBytes(piece);
        return [encodeWatchResponse({ header, watchId, fragment: unsentBytes > 0 }), ...piece];
      });
    if (!('read' in events)) return this.#writePacked(events, fragmentsOf);
    return this.#later(async () => {
      let heldBytes = 0;
      let isKnown = true;
      while (unsentBytes > 0 && !this.#call.ended) {
        await this.#call.drained();
        const chunk = (await readChunk(events, true, isKnown ? heldBytes : undefined)) ?? [];
        const bytes = messageBytes(chunk);
        heldBytes += bytes;
        for (const fragment of fragmentsOf(chunk)) this.#call.write(fragment);
        isKnown = this.#call.whenTaken?.(() => (heldBytes -= bytes)) === true;
      }
      await this.#call.drained();
      this.discard(events);
      this.#release(events);
    });
  }

  #writePacked(events: PackedEvents, messagesOf: (parts: readonly Uint8Array[]) => EncodedMessage[]): boolean {
    const write = () => {
      assert(messageBytes(events.parts) === events.byteLength, 'events are not freed before they are written');
      const takesMore = messagesOf(events.parts).reduce((_, message) => this.#call.write(message), true);
      this.#release(events);
      return takesMore;
    };
    return this.#last === undefined ? write() : this.#later(() => void write());
  }

  /** Call it once, when all of them have been written. */
  #release(events: Events): void {
    let { release } = events;
    if (release === undefined) return;
    let timer: Http2Timer | undefined;
    const isWaiting = this.#call.whenTaken?.(() => {
      timer?.cancel();
      release?.();
      release = undefined;
    });
    if (!isWaiting || release === undefined || events.byteLength <= longWaitBytesMax) return;
    timer = this.#clock.setTimer(releaseWaitMsMax, () => (release = undefined));
  }

  /** Resolves when everything has been passed to the transport, or the call is over. */
  async drained(): Promise<void> {
    do {
      if (this.#last !== undefined) await this.#last;
      await this.#call.drained();
    } while (this.#last !== undefined);
  }

  #later(write: () => void | Promise<void>): false {
    const last = (this.#last ?? Promise.resolve())
      .then(write)
      .catch((error) => this.#call.fail(error))
      .finally(() => {
        if (this.#last === last) this.#last = undefined;
      });
    this.#last = last;
    return false;
  }
}

/** Whatever keeps the store from reading on, clients open the stream again, and resume after their last revision. */
async function readChunk(
  events: StreamedEvents,
  wholeEvents: boolean,
  heldBytes?: number,
): Promise<readonly Uint8Array[] | undefined> {
  try {
    return await events.read(wholeEvents, heldBytes);
  } catch (error) {
    if (!(error instanceof Error) || error instanceof InvariantError) throw error;
    const message = `the events of a revision were cut off: ${error.message}`;
    throw new RpcError(StatusCode.Unavailable, message, { cause: error });
  }
}
