import { hostRuntime } from '@quorate/client-core';
import { RpcError, StatusCode } from '@quorate/grpc-server';
import type { ReplyHandler, UpstreamCall } from '@quorate/grpc-server/client';
import { Event, KeyValue, ResponseHeader, WatchRequest, WatchResponse } from '@quorate/protocol';
import type { Upstream } from '../../upstream/upstream.ts';

/** A watch on the fake member. */
export interface FakeStream {
  readonly headers: readonly (readonly [string, string])[];
  /** Shared by the watches of one call. */
  readonly handler: ReplyHandler;
  readonly watchId: bigint;
  readonly key: string;
  readonly startRevision: number;
  /** The next revision to send. */
  next: number;
}

/**
 * A member on which only the key `k` changes. Each value has its own revision, and watches get events when a test says
 * so. It reports progress as etcd does.
 */
export class FakeMember {
  readonly streams = new Set<FakeStream>();
  /** The calls that are open. */
  readonly calls = new Set<ReplyHandler>();
  /** How many watches were created. */
  opened = 0;
  revision = 1;
  /** Revisions that the cluster has beyond this member's. */
  lag = 0;
  compactRevision = 0;
  clusterId = 1n;
  isReachable = true;
  /** Size of each value in bytes. */
  valueBytes = 1;
  /** Whether it reports progress before it has sent the events, as early releases of etcd do. */
  reportsEarly = false;

  /** The tokens whose new watches are not confirmed, as at a member that hangs. */
  readonly hangsFor = new Set<string | undefined>();

  /** The part that watches use. */
  readonly upstream = {
    runtime: hostRuntime,
    addresses: [{}],
    ask: async () => ({ header: { revision: this.revision + this.lag } }),
    stream: async (_path: string, caller: { headers: FakeStream['headers'] }, handler: ReplyHandler) =>
      this.#open(caller.headers, handler),
  } as unknown as Upstream;

  /** Sends up to `count` pending events to a watch in one response. */
  send(stream: FakeStream, count = Number.POSITIVE_INFINITY): void {
    if (!this.streams.has(stream)) return;
    if (stream.next < this.compactRevision) {
      this.streams.delete(stream);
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
    if (stream.key === 'k') this.answer(stream, { events });
  }

  sendAll(): void {
    for (const stream of [...this.streams]) this.send(stream);
  }

  answer({ handler, watchId }: Pick<FakeStream, 'handler' | 'watchId'>, response: Partial<WatchResponse>): void {
    const header = ResponseHeader.create({ revision: this.revision, clusterId: this.clusterId });
    handler.message(WatchResponse.encode(WatchResponse.create({ header, watchId, ...response })));
  }

  /** Breaks the connection of a watch's call. */
  cut({ handler }: FakeStream): void {
    if (this.#close(handler)) handler.end(new RpcError(StatusCode.Unavailable, 'cut'));
  }

  #watchesOf(handler: ReplyHandler): FakeStream[] {
    return [...this.streams].filter((stream) => stream.handler === handler);
  }

  #close(handler: ReplyHandler): boolean {
    for (const stream of this.#watchesOf(handler)) this.streams.delete(stream);
    return this.calls.delete(handler);
  }

  #open(headers: FakeStream['headers'], handler: ReplyHandler): UpstreamCall {
    if (!this.isReachable) throw new RpcError(StatusCode.Unavailable, 'no member can be reached');
    this.calls.add(handler);
    let nextId = 0n;
    const isSynced = ({ next, startRevision }: FakeStream) => next > this.revision && startRevision <= this.revision;
    const write = (bytes: Uint8Array) => {
      const { requestUnion: request } = WatchRequest.decode(bytes);
      const watches = this.#watchesOf(handler);
      if (request?.case === 'createRequest') {
        const { startRevision } = request.value;
        const key = Buffer.from(request.value.key).toString();
        const stream = { headers, handler, watchId: nextId++, key, startRevision, next: startRevision };
        this.streams.add(stream);
        this.opened++;
        if (!this.hangsFor.has(headers[0]?.[1])) this.answer(stream, { created: true });
      } else if (request?.case === 'cancelRequest') {
        for (const stream of watches) if (stream.watchId === request.value.watchId) this.streams.delete(stream);
      } else if (this.reportsEarly || watches.every(isSynced)) this.answer({ handler, watchId: -1n }, {});
      return true;
    };
    return { write, cancel: () => this.#close(handler) } as unknown as UpstreamCall;
  }
}
