import type { Clock, Logger } from '@quorate/ports';
import { RaftMessage } from '@quorate/protocol';
import { hexId, type SnapshotBody } from '@quorate/protocol/conventions';
import { lengthBytes, writeLength } from '../framing/length-prefix.ts';
import { requireDelivered } from '../http/member-response.ts';
import type { PeerHttp } from '../http/peer-request.ts';
import { readResponse } from '../http/peer-response.ts';
import { type PeerIdentity, requestHeaders } from '../identity/peer-identity.ts';
import type { PeerActivity } from '../peer-activity.ts';
import type { PeerCounters } from '../peer-counters.ts';
import { PeerError } from '../peer-error.ts';
import type { PeerUrls } from '../peer-urls.ts';

/**
 * The response to a snapshot is empty or an error text, and arrives soon after its headers. etcd waits equally long.
 */
const responseLimits = { bytesMax: 64 * 1024, timeoutMs: 5000 };

/**
 * A transfer without progress for this many milliseconds is aborted so that raft tries again, because the peer's
 * machine may be gone. The limit is long because a peer only answers once its disk has the whole database.
 */
const stallMsMax = 5 * 60_000;

/** After the last byte, a peer checks the database, at least this many bytes in a millisecond. That is no stall. */
const checkedBytesPerMsMin = 20_000;

export interface SnapshotSenderOptions {
  readonly peerId: bigint;
  readonly identity: PeerIdentity;
  readonly urls: PeerUrls;
  readonly http: PeerHttp;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly activity: PeerActivity;
  readonly counters: PeerCounters;
  readonly onRemoved: () => void;
}

/** Sends a MsgSnap followed by the database: 8 bytes of length, the message, the file. */
export class SnapshotSender {
  readonly #options: SnapshotSenderOptions;
  readonly #underWay = new Set<AbortController>();

  constructor(options: SnapshotSenderOptions) {
    this.#options = options;
  }

  /** Resolves with whether the peer has saved the database. Never rejects. */
  async send(message: RaftMessage, body: SnapshotBody): Promise<boolean> {
    const { urls, clock, counters, activity, logger, peerId } = this.#options;
    const startedMs = clock.monotonicMs();
    const url = urls.current;
    const fields = {
      'remote-peer-id': hexId(peerId),
      'snapshot-index': message.snapshot?.metadata.index,
      bytes: body.sizeBytes,
    };
    counters.snapshotSendsInFlight++;
    logger.info('sending database snapshot', fields);
    try {
      if (url === undefined) throw new PeerError('unreachable', 'the peer has no URL');
      await this.#post(url, RaftMessage.encode(message), body);
      activity.reached();
      counters.snapshotsSent++;
      counters.snapshotSends.observe((clock.monotonicMs() - startedMs) / 1000);
      logger.info('sent database snapshot', fields);
      return true;
    } catch (error) {
      counters.snapshotSendFailures++;
      counters.sentFailures++;
      if (url !== undefined) urls.unreachable(url);
      activity.failed('send snapshot', error);
      logger.warn('failed to send database snapshot', { ...fields, error: String(error) });
      if (error instanceof PeerError && error.code === 'removed') this.#options.onRemoved();
      return false;
    } finally {
      counters.snapshotSendsInFlight--;
      body.close();
    }
  }

  stop(): void {
    for (const abort of this.#underWay) abort.abort();
  }

  async #post(baseUrl: string, message: Uint8Array, body: SnapshotBody): Promise<void> {
    const { identity, http, counters, clock, peerId } = this.#options;
    const sizeBytes = lengthBytes + message.length + body.sizeBytes;
    const abort = new AbortController();
    const watch = new StallWatch(clock, () => {
      abort.abort(new PeerError('timeout', `the transfer of the snapshot made no progress for ${stallMsMax / 1000} s`));
    });
    this.#underWay.add(abort);
    try {
      const response = await http.send({
        baseUrl,
        path: '/raft/snapshot',
        method: 'POST',
        headers: { ...requestHeaders(identity), 'Content-Type': 'application/octet-stream' },
        body: {
          sizeBytes,
          chunks: envelope(message, body, (busyMs) => watch.moved(busyMs)),
          onWritten: (chunk) => body.recycle?.(chunk),
        },
        signal: abort.signal,
      });
      const reply = await readResponse(response, clock, responseLimits);
      requireDelivered(peerId, identity.clusterId, reply);
      counters.sentBytes += sizeBytes;
    } catch (error) {
      // If the peer refused before it had received everything, the rest must not be sent.
      abort.abort();
      throw error;
    } finally {
      watch.stop();
      this.#underWay.delete(abort);
    }
  }
}

async function* envelope(message: Uint8Array, body: SnapshotBody, onMoved: (busyMs: number) => void) {
  const head = new Uint8Array(lengthBytes + message.length);
  head.set(message, writeLength(head, 0, message.length));
  yield head;
  for await (const chunk of body.chunks) {
    onMoved(0);
    yield chunk;
  }
  onMoved(Math.floor(body.sizeBytes / checkedBytesPerMsMin));
}

/** Calls back when a transfer has made no progress for too long. */
class StallWatch {
  readonly #clock: Clock;
  readonly #onStall: () => void;
  #movedMs: number;
  #timer: { cancel(): void };

  constructor(clock: Clock, onStall: () => void) {
    this.#clock = clock;
    this.#onStall = onStall;
    this.#movedMs = clock.monotonicMs();
    this.#timer = this.#schedule(stallMsMax);
  }

  /** `busyMs` is how long the peer may work before the next progress is due. */
  moved(busyMs: number): void {
    this.#movedMs = this.#clock.monotonicMs() + busyMs;
  }

  stop(): void {
    this.#timer.cancel();
  }

  #schedule(ms: number): { cancel(): void } {
    return this.#clock.setTimer(ms, () => {
      const leftMs = this.#movedMs + stallMsMax - this.#clock.monotonicMs();
      if (leftMs <= 0) this.#onStall();
      else this.#timer = this.#schedule(leftMs);
    });
  }
}
