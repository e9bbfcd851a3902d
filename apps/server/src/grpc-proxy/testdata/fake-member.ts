import { RpcError, StatusCode } from '@quorate/grpc-server';
import { Event, KeyValue, ResponseHeader, WatchRequest, WatchResponse } from '@quorate/protocol';
import type { Upstream } from '../../upstream/upstream.ts';
import type { AnswerHandler, UpstreamCall } from '@quorate/grpc-server/internal';

/** A watch on the fake member. */
export interface FakeStream {
  readonly headers: readonly (readonly [string, string])[];
  readonly handler: AnswerHandler;
  /** The next revision to send; 0 until the watch is created. */
  next: number;
  isPaused: boolean;
}

/** A member with a single key. Each value has its own revision, and watches get events when a test says so. */
export class FakeMember {
  readonly streams = new Set<FakeStream>();
  opened = 0;
  revision = 1;
  /** Revisions that the cluster has beyond this member's. */
  lag = 0;
  compactRevision = 0;
  /** Size of each value in bytes. */
  valueBytes = 1;

  /** The part that watches use. */
  readonly upstream = {
    addresses: [{}],
    ask: async () => ({ header: { revision: this.revision + this.lag } }),
    stream: async (_path: string, caller: { headers: FakeStream['headers'] }, handler: AnswerHandler) =>
      this.#open(caller.headers, handler),
  } as unknown as Upstream;

  /** Sends up to `count` pending events to a stream in one answer. */
  send(stream: FakeStream, count = Number.POSITIVE_INFINITY): void {
    if (stream.next === 0 || stream.isPaused || !this.streams.has(stream)) return;
    if (stream.next < this.compactRevision) {
      this.answer(stream, { canceled: true, compactRevision: this.compactRevision });
      return;
    }
    const last = Math.min(this.revision, stream.next + count - 1);
    const revisions = Array.from({ length: last - stream.next + 1 }, (_, index) => stream.next + index);
    if (revisions.length === 0) return;
    stream.next = last + 1;
    const value = new Uint8Array(this.valueBytes);
    const events = revisions.map((modRevision) =>
      Event.create({ kv: KeyValue.create({ key: Buffer.from('k'), modRevision, value }) }),
    );
    this.answer(stream, { events });
  }

  sendAll(): void {
    for (const stream of [...this.streams]) this.send(stream);
  }

  answer({ handler }: FakeStream, answer: Partial<WatchResponse>): void {
    const header = ResponseHeader.create({ revision: this.revision });
    handler.message(WatchResponse.encode(WatchResponse.create({ header, ...answer })));
  }

  /** Breaks a stream's connection. */
  cut(stream: FakeStream): void {
    if (this.streams.delete(stream)) stream.handler.end(new RpcError(StatusCode.Unavailable, 'cut'));
  }

  #open(headers: FakeStream['headers'], handler: AnswerHandler): UpstreamCall {
    const stream: FakeStream = { headers, handler, next: 0, isPaused: false };
    this.streams.add(stream);
    this.opened++;
    return {
      write: (bytes: Uint8Array) => {
        const { requestUnion } = WatchRequest.decode(bytes);
        if (requestUnion?.case === 'createRequest') {
          stream.next = requestUnion.value.startRevision;
          this.answer(stream, { created: true });
        } else if (stream.next > this.revision) this.answer(stream, { watchId: -1n });
        return true;
      },
      cancel: () => this.streams.delete(stream),
      pause: () => {
        stream.isPaused = true;
      },
      resume: () => {
        stream.isPaused = false;
      },
    } as unknown as UpstreamCall;
  }
}
