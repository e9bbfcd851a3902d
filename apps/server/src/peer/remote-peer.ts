import type { ServerResponse } from 'node:http';
import type { Clock, Failpoints, Logger } from '@quorate/ports';
import { MessageType, type RaftMessage } from '@quorate/protocol';
import type { PeerHandler, SnapshotBody } from '@quorate/protocol/conventions';
import type { PeerHttp } from './http/peer-request.ts';
import type { PeerIdentity } from './identity/peer-identity.ts';
import { PeerActivity } from './peer-activity.ts';
import { PeerCounters } from './peer-counters.ts';
import { isBetweenMembers, normalised } from './peer-messages.ts';
import { PeerUrls } from './peer-urls.ts';
import { Pipeline } from './pipeline/pipeline.ts';
import { Prober } from './probing/prober.ts';
import { RepeatedAppends } from './repeated-appends.ts';
import { SnapshotSender } from './snapshot/snapshot-sender.ts';
import { IncomingStream, type IncomingStreamOptions } from './stream/incoming-stream.ts';
import { OutgoingStream } from './stream/outgoing-stream.ts';
import type { StreamKind } from './stream/stream-kind.ts';

export interface RemotePeerOptions {
  readonly peerId: bigint;
  readonly urls: readonly string[];
  readonly identity: PeerIdentity;
  readonly http: PeerHttp;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly handler: PeerHandler;
  readonly refusal: IncomingStreamOptions['refusal'];
  readonly failpoints: Failpoints | undefined;
  readonly readTimeoutMs: number;
  readonly writeTimeoutMs: number;
  /** Maximum number of concurrent requests with single messages. */
  readonly connectionsMax?: number | undefined;
}

/**
 * All communication with one other member: the streams in both directions, the pipeline, snapshots and probes. A peer
 * that was never started only gets messages through the pipeline.
 */
export class RemotePeer {
  readonly id: bigint;
  readonly urls: PeerUrls;
  readonly activity: PeerActivity;
  readonly counters = new PeerCounters();
  /** The kinds of log entries that the peer announced when it last connected; `etcd` if it runs etcd. */
  entryKinds: ReadonlySet<string> | 'etcd' | undefined;
  /** The release of etcd that was last reported as outdated. */
  outdatedVersion: string | undefined;
  /** Whether it was of another origin when it last called or responded. */
  isRefused = false;
  readonly #handler: PeerHandler;
  readonly #appends: OutgoingStream;
  readonly #others: OutgoingStream;
  readonly #incoming: IncomingStream[];
  readonly #pipeline: Pipeline;
  readonly #snapshots: SnapshotSender;
  readonly #prober: Prober;
  readonly #repeated: RepeatedAppends;

  constructor(options: RemotePeerOptions) {
    const { peerId, clock, logger, handler, failpoints, writeTimeoutMs } = options;
    this.id = peerId;
    this.#handler = handler;
    this.#repeated = new RepeatedAppends(clock);
    this.urls = new PeerUrls(options.urls);
    this.activity = new PeerActivity(peerId, clock, logger, this.counters);
    const onRemoved = () => handler.removedFromCluster(peerId);
    const shared = { ...options, urls: this.urls, activity: this.activity, counters: this.counters, onRemoved };
    const onDetached = (error: unknown) => {
      this.counters.sentFailures++;
      this.activity.failed('write stream', error);
      // The last messages may not have arrived, so raft must ask how far the peer is before it continues.
      this.#reportLoss();
    };
    const outgoing = { clock, counters: this.counters, writeTimeoutMs, onDetached };
    this.#appends = new OutgoingStream({ kind: 'msgapp', ...outgoing });
    this.#others = new OutgoingStream({ kind: 'message', ...outgoing });
    const onMessages = (messages: readonly RaftMessage[]) => {
      for (const message of messages) {
        this.#repeated.received(message);
        if (isBetweenMembers(message) && !failpoints?.skips('raftDropHeartbeat')) handler.receive(normalised(message));
      }
    };
    this.#incoming = (['msgapp', 'message'] as const).map(
      (kind) => new IncomingStream({ ...shared, kind, onMessages }),
    );
    this.#pipeline = new Pipeline({ ...shared, onFailed: () => this.#reportLoss() });
    this.#snapshots = new SnapshotSender(shared);
    this.#prober = new Prober(shared);
  }

  start(): void {
    for (const stream of this.#incoming) stream.start();
    this.#prober.start();
  }

  stop(): void {
    for (const stream of this.#incoming) stream.stop();
    this.#appends.detach();
    this.#others.detach();
    this.#pipeline.stop();
    this.#snapshots.stop();
    this.#prober.stop();
  }

  /** Like `stop`, but also closes the connections for messages that are under way. */
  abandon(): void {
    this.stop();
    this.#pipeline.abandon();
  }

  /** Attaches a stream that the peer requested to read from this member. */
  attach(kind: StreamKind, response: ServerResponse): void {
    (kind === 'msgapp' ? this.#appends : this.#others).attach(response);
    this.#repeated.forget();
    this.activity.reached();
  }

  /** Sends messages. Appends have their own stream, so that heartbeats never wait behind them. */
  send(messages: readonly RaftMessage[]): void {
    if (this.isRefused) return;
    const appends: RaftMessage[] = [];
    const others: RaftMessage[] = [];
    for (const message of messages) {
      if (this.#repeated.isUnderWay(message)) continue;
      if (message.type === MessageType.MsgApp && this.#appends.isAttached) appends.push(message);
      else others.push(message);
    }
    this.#sendOn(this.#others, others);
    this.#sendOn(this.#appends, appends);
  }

  sendSnapshot(message: RaftMessage, body: SnapshotBody): void {
    void this.#snapshots.send(message, body).then((delivered) => this.#handler.reportSnapshot(this.id, delivered));
  }

  #sendOn(stream: OutgoingStream, messages: readonly RaftMessage[]): void {
    if (messages.length === 0) return;
    const sent = stream.isAttached ? stream.send(messages) : this.#post(messages);
    if (sent) return;
    this.counters.sentFailures++;
    this.#reportLoss();
  }

  #reportLoss(): void {
    this.#repeated.forget();
    this.#handler.reportUnreachable(this.id);
  }

  #post(messages: readonly RaftMessage[]): boolean {
    return messages.every((message) => this.#pipeline.send(message));
  }
}
