import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { adoptChunk, readSocket } from '@quorate/http2';
import { type Clock, free, type Logger, type Timer } from '@quorate/ports';
import type { RaftMessage } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import { refusalIn } from '../http/member-response.ts';
import type { PeerHttp } from '../http/peer-request.ts';
import { readResponse } from '../http/peer-response.ts';
import { isSameCluster, type PeerIdentity, requireCompatible, streamHeaders } from '../identity/peer-identity.ts';
import type { PeerActivity } from '../peer-activity.ts';
import type { PeerCounters } from '../peer-counters.ts';
import { PeerError } from '../peer-error.ts';
import type { PeerUrls } from '../peer-urls.ts';
import { type StreamKind, streamDecoder, streamPath } from './stream-kind.ts';

/**
 * Pause between connection attempts, as in etcd: short enough to hear from a returning peer well within an election
 * timeout.
 */
const redialMs = 100;

/** Limits for reading a peer's reason to refuse a stream. */
const refusalLimits = { bytesMax: 4096, timeoutMs: 5000 };

/**
 * The same error is logged once in this many attempts, because connecting to a peer that is down fails ten times a
 * second.
 */
const logEveryFailures = 100;

/** Number of different errors that are logged in addition, until the peer is reached again. */
const reasonsMax = 8;

export interface IncomingStreamOptions {
  readonly kind: StreamKind;
  readonly peerId: bigint;
  readonly identity: PeerIdentity;
  readonly urls: PeerUrls;
  readonly http: PeerHttp;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly activity: PeerActivity;
  readonly counters: PeerCounters;
  /**
   * A stream that receives nothing for this long counts as broken, because the writer sends heartbeats when it is idle.
   */
  readonly readTimeoutMs: number;
  /** Why the member that has sent these headers must be refused, if it must. */
  readonly refusal: (headers: IncomingHttpHeaders) => string | undefined;
  readonly onMessages: (messages: readonly RaftMessage[]) => void;
  /** The peer says that this member was removed from the cluster. */
  readonly onRemoved: () => void;
}

/**
 * Lends the chunks of a response's body. One that ends with its connection, as ours do, is read straight from the
 * socket: the HTTP parser would only copy it into a second stream. etcd sends chunks, which need the parser.
 */
function readBody(response: IncomingMessage, onData: (chunk: Uint8Array) => void): void {
  const { headers, socket } = response;
  // The response still reports the end of the connection.
  response.on('data', onData);
  if (headers['transfer-encoding'] !== undefined || headers['content-length'] !== undefined) return;
  // What came with the headers goes first. Reading it calls the listener.
  while (response.read() !== null);
  readSocket(socket.removeAllListeners('data'), (chunk) => {
    onData(chunk);
    const owned = adoptChunk(chunk);
    if (owned) free(owned);
  });
  socket.resume();
  // The agent's timer for idle connections would be restarted with every read.
  socket.setTimeout(0);
}

/** Reads from a peer: requests a stream, and requests it again whenever it breaks, until stopped. */
export class IncomingStream {
  readonly #options: IncomingStreamOptions;
  #stopped = false;
  #response: IncomingMessage | undefined;
  #redial: Timer | undefined;
  #abort = new AbortController();
  #failures = 0;
  readonly #reasons = new Set<string>();
  /** Whether the attempt that just failed had opened a stream. */
  #wasConnected = false;

  constructor(options: IncomingStreamOptions) {
    this.#options = options;
  }

  start(): void {
    void this.#dial();
  }

  stop(): void {
    this.#stopped = true;
    this.#redial?.cancel();
    this.#abort.abort();
    this.#response?.destroy();
  }

  async #dial(): Promise<void> {
    const { urls, clock } = this.#options;
    const url = urls.current;
    this.#wasConnected = false;
    try {
      if (url === undefined) throw new PeerError('unreachable', 'the peer has no URL');
      await this.#read(await this.#open(url));
    } catch (error) {
      if (this.#stopped) return;
      this.#logFailure(error);
      if (url !== undefined) urls.unreachable(url);
      if (error instanceof PeerError && error.code === 'removed') this.#options.onRemoved();
    }
    if (!this.#stopped) this.#redial = clock.setTimer(redialMs, () => void this.#dial());
  }

  async #open(baseUrl: string): Promise<IncomingMessage> {
    const { kind, peerId, identity, http, readTimeoutMs } = this.#options;
    this.#abort = new AbortController();
    const response = await http.send({
      baseUrl,
      path: streamPath(kind, hexId(identity.memberId)),
      method: 'GET',
      headers: streamHeaders(identity, peerId),
      signal: this.#abort.signal,
      responseTimeoutMs: readTimeoutMs,
    });
    if (this.#stopped) {
      response.destroy();
      throw new PeerError('unreachable', 'stopped');
    }
    try {
      await this.#check(response);
      return response;
    } catch (error) {
      response.destroy();
      throw error;
    }
  }

  /** Throws unless the response is a stream of this cluster. A peer that refuses says why. */
  async #check(response: IncomingMessage): Promise<void> {
    const { identity, peerId, clock } = this.#options;
    const status = response.statusCode ?? 0;
    const { headers } = response;
    // A member that is starting names no cluster.
    const refusal = isSameCluster(headers, identity.clusterId) ? this.#options.refusal(headers) : undefined;
    if (refusal !== undefined) throw new PeerError('incompatible', refusal);
    if (status === 200 && headers['x-etcd-cluster-id'] !== undefined) requireCompatible(headers, identity);
    else throw refusalIn(peerId, identity.clusterId, await readResponse(response, clock, refusalLimits));
  }

  /** Passes on messages until the stream breaks. */
  #read(response: IncomingMessage): Promise<never> {
    const { kind, peerId, identity, activity, counters, clock, logger, readTimeoutMs, onMessages } = this.#options;
    const { promise, reject } = Promise.withResolvers<never>();
    const decoder = streamDecoder(kind, identity.memberId, peerId);
    let heardMs = clock.monotonicMs();
    let watch: Timer | undefined;
    const watchSilence = () => {
      const silentMs = clock.monotonicMs() - heardMs;
      if (silentMs >= readTimeoutMs)
        response.destroy(new PeerError('timeout', `received nothing for ${readTimeoutMs} ms`));
      else watch = clock.setTimer(readTimeoutMs - silentMs, watchSilence);
    };
    watchSilence();
    this.#response = response;
    this.#failures = 0;
    this.#reasons.clear();
    this.#wasConnected = true;
    activity.reached();
    logger.info('established TCP streaming connection with remote peer', {
      'stream-reader-type': kind,
      'remote-peer-id': hexId(peerId),
    });
    const onData = (chunk: Uint8Array) => {
      if (response.destroyed) return;
      heardMs = clock.monotonicMs();
      counters.receivedBytes += chunk.length;
      activity.reached();
      try {
        const messages = decoder.push(chunk);
        if (messages.length > 0) onMessages(messages);
      } catch (error) {
        counters.receivedFailures++;
        response.destroy(error instanceof Error ? error : new Error(String(error)));
      }
    };
    response.once('error', reject);
    response.once('close', () => {
      watch?.cancel();
      this.#response = undefined;
      activity.failed(`read ${kind} stream`, 'the stream broke');
      reject(new PeerError('unreachable', 'the stream ended'));
    });
    readBody(response, onData);
    return promise;
  }

  #logFailure(error: unknown): void {
    const { kind, peerId, logger } = this.#options;
    const fields = {
      'stream-reader-type': kind,
      'remote-peer-id': hexId(peerId),
      error: error instanceof Error ? error.message : String(error),
    };
    if (this.#wasConnected) {
      logger.warn('lost TCP streaming connection with remote peer', fields);
    } else if (this.#isAnotherReason(fields.error) || this.#failures % logEveryFailures === 0) {
      logger.warn('failed to dial a remote peer', { ...fields, attempts: this.#failures + 1 });
    }
    this.#failures++;
  }

  /**
   * Whether an error is new since the peer was last reached. A peer that is starting may refuse connections first and
   * then the certificate.
   */
  #isAnotherReason(reason: string): boolean {
    if (this.#reasons.has(reason) || this.#reasons.size >= reasonsMax) return false;
    this.#reasons.add(reason);
    return true;
  }
}
