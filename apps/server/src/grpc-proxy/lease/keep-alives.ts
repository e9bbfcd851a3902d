import { isRpcError, type RpcError, StatusCode } from '@quorate/grpc-server';
import type { UpstreamCall } from '@quorate/grpc-server/internal';
import type { HeaderField } from '@quorate/http2';
import { LeaseKeepAliveRequest, LeaseKeepAliveResponse, services } from '@quorate/protocol';
import type { Upstream } from '../../upstream/upstream.ts';

const { path } = services['etcdserverpb.Lease'].LeaseKeepAlive;

/**
 * Maximum number of streams for renewals. A member renews the leases of a stream one after another, so many leases need
 * several streams. Callers with a token get their own, because members check who renews a lease.
 */
const lanesMax = 8;

/** Idle streams are closed after this many milliseconds. */
const idleMsMax = 60_000;

/** How many members are tried for a renewal, because the connection to the first may just have been lost. */
const attemptsMax = 3;

/** Renews the leases of all clients over a few streams. Simultaneous renewals of the same lease share an answer. */
export class KeepAlives {
  readonly #upstream: Upstream;
  readonly #lanes = new Map<string, Lane>();

  constructor(upstream: Upstream) {
    this.#upstream = upstream;
  }

  /** Resolves with the member's answer as received. Rejects with the member's error. */
  async renew(id: bigint, headers: readonly HeaderField[]): Promise<Uint8Array> {
    const name = headers.length > 0 ? JSON.stringify(headers) : String(BigInt.asUintN(64, id) % BigInt(lanesMax));
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#laneOf(name, headers).renew(id);
      } catch (error) {
        const mayPass = isRpcError(error) && error.code === StatusCode.Unavailable;
        if (!mayPass || attempt === attemptsMax) throw error;
      }
    }
  }

  #laneOf(name: string, headers: readonly HeaderField[]): Lane {
    const known = this.#lanes.get(name);
    if (known !== undefined) return known;
    const lane = new Lane(this.#upstream, headers, () => {
      if (this.#lanes.get(name) === lane) this.#lanes.delete(name);
    });
    this.#lanes.set(name, lane);
    return lane;
  }
}

interface Waiter {
  readonly resolve: (answer: Uint8Array) => void;
  readonly reject: (error: unknown) => void;
}

/** A stream of renewals. */
class Lane {
  readonly #stream: Promise<UpstreamCall>;
  readonly #waiters = new Map<bigint, Waiter[]>();
  readonly #onEnd: () => void;
  #idle: NodeJS.Timeout | undefined;

  constructor(upstream: Upstream, headers: readonly HeaderField[], onEnd: () => void) {
    this.#onEnd = onEnd;
    this.#stream = upstream.stream(
      path,
      { headers },
      {
        message: (bytes) => this.#answered(bytes),
        end: (error) => this.#ended(error),
      },
    );
    this.#stream.catch((error) => this.#ended(error));
  }

  renew(id: bigint): Promise<Uint8Array> {
    clearTimeout(this.#idle);
    return new Promise((resolve, reject) => {
      const waiters = this.#waiters.get(id);
      if (waiters !== undefined) {
        waiters.push({ resolve, reject });
        return;
      }
      this.#waiters.set(id, [{ resolve, reject }]);
      this.#stream.then((stream) => stream.write(LeaseKeepAliveRequest.encode({ id })), reject);
    });
  }

  #answered(bytes: Uint8Array): void {
    const { id } = LeaseKeepAliveResponse.decode(bytes);
    const waiters = this.#waiters.get(id) ?? [];
    this.#waiters.delete(id);
    for (const { resolve } of waiters) resolve(bytes);
    if (this.#waiters.size > 0) return;
    this.#idle = setTimeout(() => {
      this.#onEnd();
      void this.#stream.then((stream) => stream.cancel());
    }, idleMsMax).unref();
  }

  #ended(error: RpcError | undefined): void {
    clearTimeout(this.#idle);
    this.#onEnd();
    const reason = error ?? new Error('the member ended the renewals');
    for (const { reject } of [...this.#waiters.values()].flat()) reject(reason);
    this.#waiters.clear();
  }
}
