import { transferMsMax } from '@quorate/ports';
import { RaftMessage } from '@quorate/protocol';
import { requireDelivered } from '../http/member-response.ts';
import type { PeerHttp } from '../http/peer-request.ts';
import { ask } from '../http/peer-response.ts';
import { type PeerIdentity, requestHeaders } from '../identity/peer-identity.ts';
import type { PeerActivity } from '../peer-activity.ts';
import type { PeerCounters } from '../peer-counters.ts';
import { PeerError } from '../peer-error.ts';
import type { PeerUrls } from '../peer-urls.ts';

/** Concurrent requests to a member, as in etcd, so that a slow one does not hold up the others. */
const connectionsMaxDefault = 4;

/** Messages that may wait for a free connection, as in etcd. */
const waitingMax = 64;

/** Maximum size of a response in bytes; it is empty or an error text. */
const responseBytesMax = 64 * 1024;

/**
 * Time limit for delivering a message, in milliseconds, on top of what the bytes under way take on the slowest link.
 * After that it is outdated: raft has sent it again, or something newer.
 */
const deliveryMsMax = 5000;

export interface PipelineOptions {
  readonly peerId: bigint;
  readonly identity: PeerIdentity;
  readonly urls: PeerUrls;
  readonly http: PeerHttp;
  readonly activity: PeerActivity;
  readonly counters: PeerCounters;
  /** Maximum number of concurrent requests. */
  readonly connectionsMax?: number | undefined;
  readonly onFailed: () => void;
  readonly onRemoved: () => void;
}

/** Sends single messages by POST while the peer has no stream attached. */
export class Pipeline {
  readonly #options: PipelineOptions;
  /** Encoded, because the entries of a message are only borrowed. */
  readonly #waiting: Uint8Array[] = [];
  readonly #abandoned = new AbortController();
  #underWay = 0;
  #bytesUnderWay = 0;
  #stopped = false;

  constructor(options: PipelineOptions) {
    this.#options = options;
  }

  /** Sends a message as soon as a connection is free; returns false if too many messages are waiting. */
  send(message: RaftMessage): boolean {
    if (this.#stopped || this.#options.urls.current === undefined || this.#waiting.length >= waitingMax) return false;
    this.#waiting.push(RaftMessage.encode(message));
    this.#next();
    return true;
  }

  /** Drops waiting messages. Those under way may still arrive. */
  stop(): void {
    this.#stopped = true;
    this.#waiting.length = 0;
  }

  /** Drops all messages, and closes the connections of those under way. */
  abandon(): void {
    this.stop();
    this.#abandoned.abort();
  }

  #next(): void {
    const { connectionsMax = connectionsMaxDefault } = this.#options;
    while (this.#underWay < connectionsMax) {
      const body = this.#waiting.shift();
      if (!body) return;
      this.#underWay++;
      void this.#post(body).finally(() => {
        this.#underWay--;
        this.#next();
      });
    }
  }

  async #post(body: Uint8Array): Promise<void> {
    const { urls, activity, counters, onFailed, onRemoved } = this.#options;
    const url = urls.current;
    if (url === undefined) return;
    this.#bytesUnderWay += body.length;
    try {
      await this.#deliver(url, body);
      activity.reached();
    } catch (error) {
      if (this.#stopped) return;
      counters.sentFailures++;
      urls.unreachable(url);
      activity.failed('post message', error);
      onFailed();
      if (error instanceof PeerError && error.code === 'removed') onRemoved();
    } finally {
      this.#bytesUnderWay -= body.length;
    }
  }

  async #deliver(baseUrl: string, body: Uint8Array): Promise<void> {
    const { identity, http, peerId, counters } = this.#options;
    const headers = { ...requestHeaders(identity), 'Content-Type': 'application/protobuf' };
    const limits = { bytesMax: responseBytesMax, timeoutMs: deliveryMsMax + transferMsMax(this.#bytesUnderWay) };
    const { signal } = this.#abandoned;
    const response = await ask(http, { baseUrl, path: '/raft', method: 'POST', headers, body, signal }, limits);
    requireDelivered(peerId, identity.clusterId, response);
    counters.sentBytes += body.length;
  }
}
