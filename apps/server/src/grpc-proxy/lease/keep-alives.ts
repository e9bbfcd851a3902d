import type { Timer, TimerClock } from '@quorate/client-core';
import { isRpcError, RpcError, StatusCode } from '@quorate/grpc-server';
import type { UpstreamCall } from '@quorate/grpc-server/client';
import type { HeaderField } from '@quorate/http2';
import { transferMsMax } from '@quorate/ports';
import { LeaseKeepAliveRequest, LeaseKeepAliveResponse, services } from '@quorate/protocol';
import type { Upstream } from '../../upstream/upstream.ts';

const { path } = services['etcdserverpb.Lease'].LeaseKeepAlive;

/**
 * etcd renews the leases of a stream one after another, at a follower each in a round trip. So another stream is opened
 * when all owe this many answers, up to a maximum. Callers with a token get their own, since members check who renews.
 */
const lanes = { owedMax: 4, max: 256 };

/** Idle streams are closed after this many milliseconds. */
const idleMsMax = 60_000;

/** A member that owes answers and gives none for so many milliseconds is left, in time to save short leases. */
const silenceMsMax = 1_500;

/** How many members are tried for a renewal, because the connection to the first may just have been lost. */
const attemptsMax = 3;

/** Another member may be up, or have room for another stream. */
const passingCodes: ReadonlySet<StatusCode> = new Set([StatusCode.Unavailable, StatusCode.ResourceExhausted]);

/** Renews the leases of all clients over shared streams. Renewals of a lease that wait together share a response. */
export class KeepAlives {
  readonly #upstream: Upstream;
  readonly #lanes = new Map<string, Set<Lane>>();

  constructor(upstream: Upstream) {
    this.#upstream = upstream;
  }

  /** The number of open streams. */
  get size(): number {
    return [...this.#lanes.values()].reduce((sum, { size }) => sum + size, 0);
  }

  /** Resolves with the member's response as received. Rejects with the member's error. */
  async renew(id: bigint, headers: readonly HeaderField[]): Promise<Uint8Array> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#laneOf(id, headers, attempt).renew(id);
      } catch (error) {
        const mayPass = isRpcError(error) && passingCodes.has(error.code);
        if (!mayPass || attempt === attemptsMax) throw error;
      }
    }
  }

  #laneOf(id: bigint, headers: readonly HeaderField[], attempt: number): Lane {
    const name = JSON.stringify(headers);
    const open = this.#lanes.get(name) ?? new Set();
    let best: Lane | undefined;
    for (const lane of open) {
      if (lane.owed.has(id)) return lane;
      // The first with room is preferred, so that those from a burst become idle.
      if (!best || (best.owed.size >= lanes.owedMax && lane.owed.size < best.owed.size)) best = lane;
    }
    if (best && (best.owed.size < lanes.owedMax || open.size >= lanes.max)) return best;
    // All members may be slow.
    const lane = new Lane(this.#upstream, headers, silenceMsMax * 2 ** (attempt - 1), () => {
      if (open.delete(lane) && open.size === 0) this.#lanes.delete(name);
    });
    this.#lanes.set(name, open.add(lane));
    return lane;
  }
}

type Renewal = PromiseWithResolvers<Uint8Array>;

/** A stream of renewals. */
class Lane {
  readonly #stream: Promise<UpstreamCall>;
  #call: UpstreamCall | undefined;
  readonly #clock: TimerClock;
  readonly #sent = new Map<bigint, Renewal>();
  /**
   * To be sent once the earlier renewal of the lease is answered. They cannot share that answer, because a client
   * counts the TTL from its own request, and the member may have renewed the lease long before.
   */
  readonly #waiting = new Map<bigint, Renewal>();
  readonly #patienceMs: number;
  readonly #onEnd: () => void;
  /** Ends the stream when it is idle, or the member is silent. */
  #timer: Timer | undefined;
  /** What the connection had received when the timer was set. */
  #bytesBefore = 0;

  constructor(upstream: Upstream, headers: readonly HeaderField[], patienceMs: number, onEnd: () => void) {
    this.#patienceMs = patienceMs;
    this.#onEnd = onEnd;
    this.#clock = upstream.runtime.clock;
    this.#stream = upstream.stream(
      path,
      { headers },
      {
        message: (bytes) => this.#answered(bytes),
        end: (error) => this.#ended(error),
      },
    );
    this.#stream.then(
      (call) => {
        this.#call = call;
        this.#bytesBefore = call.connectionBytesReceived;
      },
      (error) => this.#ended(error),
    );
  }

  /** The leases about which the member owes a response. */
  get owed(): Pick<ReadonlySet<bigint>, 'has' | 'size'> {
    return this.#sent;
  }

  renew(id: bigint): Promise<Uint8Array> {
    if (this.#sent.size === 0) this.#endAfter(this.#patienceMs);
    const renewal = this.#waiting.get(id) ?? Promise.withResolvers();
    if (this.#sent.has(id)) this.#waiting.set(id, renewal);
    else this.#send(id, renewal);
    return renewal.promise;
  }

  #send(id: bigint, renewal: Renewal): void {
    this.#sent.set(id, renewal);
    this.#stream.then((stream) => stream.write(LeaseKeepAliveRequest.encode({ id }))).catch(renewal.reject);
  }

  #answered(bytes: Uint8Array): void {
    const { id } = LeaseKeepAliveResponse.decode(bytes);
    this.#sent.get(id)?.resolve(bytes);
    this.#sent.delete(id);
    const next = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (next !== undefined) this.#send(id, next);
    this.#endAfter(this.#sent.size > 0 ? this.#patienceMs : idleMsMax);
  }

  #endAfter(ms: number): void {
    this.#bytesBefore = this.#call?.connectionBytesReceived ?? 0;
    const end = () => {
      // The responses may be waiting behind a download that fills a slow link, and so would those of a new stream.
      const bytes = (this.#call?.connectionBytesReceived ?? 0) - this.#bytesBefore;
      if (this.#sent.size > 0 && transferMsMax(bytes) >= ms / 2) return this.#endAfter(ms);
      this.#stream.then((stream) => stream.cancel()).catch(() => undefined);
      this.#ended(new RpcError(StatusCode.Unavailable, `the member has renewed no lease for ${ms / 1_000} s`));
    };
    this.#timer?.cancel();
    this.#timer = this.#clock.setTimer(ms, end, false);
  }

  #ended(error: RpcError | undefined): void {
    this.#timer?.cancel();
    this.#onEnd();
    const reason = error ?? new Error('the member ended the renewals');
    for (const { reject } of [...this.#sent.values(), ...this.#waiting.values()]) reject(reason);
    this.#sent.clear();
    this.#waiting.clear();
  }
}
