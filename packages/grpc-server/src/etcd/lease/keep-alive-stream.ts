import type { LeaseKeepAliveRequest } from '@quorate/protocol';
import type { EncodedMessage } from '../../message/framing.ts';
import type { StreamCall } from '../../rpc/call.ts';
import type { StreamReceiver } from '../../rpc/method.ts';

/**
 * Concurrent renewals. At a follower each takes a round trip to the leader, and a client may have thousands of leases.
 * Once all streams together have reached their limit, each keeps only the guaranteed number.
 */
const renewalsMax = { guaranteed: 16, ofStream: 4096, ofAll: 32_768 };

/** Renews a lease, and resolves with the response. */
type Renew = (id: bigint, call: StreamCall) => Promise<EncodedMessage>;

/** What the streams of a member or proxy share. */
interface Renewals {
  readonly renew: Renew;
  underWay: number;
}

/** Returns a function that opens streams. They renew many leases at a time, and respond in order. */
export function keepAliveStreams(renew: Renew): (call: StreamCall) => StreamReceiver<LeaseKeepAliveRequest> {
  const all = { renew, underWay: 0 };
  return (call) => new KeepAliveStream(all, call);
}

class KeepAliveStream implements StreamReceiver<LeaseKeepAliveRequest> {
  readonly #all: Renewals;
  readonly #call: StreamCall;
  #underWay = 0;
  /** Resolves when every request so far has been answered. Never rejects. */
  #answered: Promise<void> = Promise.resolve();
  /** Whether the client has fallen behind in reading the responses. */
  #isBehind = false;

  constructor(all: Renewals, call: StreamCall) {
    this.#all = all;
    this.#call = call;
  }

  message({ id }: LeaseKeepAliveRequest): void | Promise<void> {
    const response = this.#all.renew(id, this.#call);
    // `#answer` reports the error when it is this request's turn.
    response.catch(() => {});
    this.#answered = this.#answer(this.#answered, response);
    // Meanwhile, further requests wait in the stream's flow-control window.
    if (this.#isBehind) return this.#answered.then(() => this.#call.drained());
    const max = this.#all.underWay < renewalsMax.ofAll ? renewalsMax.ofStream : renewalsMax.guaranteed;
    return this.#underWay < max ? undefined : this.#answered;
  }

  halfClose(): void {
    void this.#answered.then(() => this.#call.end());
  }

  async #answer(before: Promise<void>, response: Promise<EncodedMessage>): Promise<void> {
    this.#underWay++;
    this.#all.underWay++;
    await before;
    try {
      this.#isBehind = !this.#call.write(await response);
    } catch (error) {
      this.#call.fail(error);
    } finally {
      this.#underWay--;
      this.#all.underWay--;
    }
  }
}
