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

/** A request that has not been answered. */
interface Renewal {
  response: EncodedMessage | undefined;
  failure: { readonly error: unknown } | undefined;
  next: Renewal | undefined;
}

class KeepAliveStream implements StreamReceiver<LeaseKeepAliveRequest> {
  readonly #all: Renewals;
  readonly #call: StreamCall;
  #underWay = 0;
  #oldest: Renewal | undefined;
  #newest: Renewal | undefined;
  /** Called once every request so far has been answered. */
  #onAnswered: (() => void) | undefined;
  /** Whether the client has fallen behind in reading the responses. */
  #isBehind = false;

  constructor(all: Renewals, call: StreamCall) {
    this.#all = all;
    this.#call = call;
  }

  message({ id }: LeaseKeepAliveRequest): void | Promise<void> {
    const renewal: Renewal = { response: undefined, failure: undefined, next: undefined };
    this.#all.renew(id, this.#call).then(
      (response) => {
        renewal.response = response;
        this.#respond();
      },
      (error) => {
        renewal.failure = { error };
        this.#respond();
      },
    );
    if (this.#newest) this.#newest.next = renewal;
    else this.#oldest = renewal;
    this.#newest = renewal;
    this.#underWay++;
    this.#all.underWay++;
    // Meanwhile, further requests wait in the stream's flow-control window.
    if (this.#isBehind) return this.#answered().then(() => this.#call.drained());
    const max = this.#all.underWay < renewalsMax.ofAll ? renewalsMax.ofStream : renewalsMax.guaranteed;
    return this.#underWay < max ? undefined : this.#answered();
  }

  halfClose(): void {
    void this.#answered().then(() => this.#call.end());
  }

  #answered(): Promise<void> {
    return new Promise((resolve) => {
      const earlier = this.#onAnswered;
      this.#onAnswered = () => resolve(earlier?.());
      this.#respond();
    });
  }

  /** Sends the responses whose turn has come. */
  #respond(): void {
    for (let renewal = this.#oldest; renewal; renewal = this.#oldest) {
      const { response, failure, next } = renewal;
      if (failure) this.#call.fail(failure.error);
      else if (response) this.#isBehind = !this.#call.write(response);
      else return;
      this.#oldest = next;
      this.#underWay--;
      this.#all.underWay--;
    }
    this.#newest = undefined;
    this.#onAnswered?.();
    this.#onAnswered = undefined;
  }
}
