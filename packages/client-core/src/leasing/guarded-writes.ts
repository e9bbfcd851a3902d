import {
  type DeleteRangeRequest,
  type DeleteRangeResponse,
  PutRequest,
  type PutResponse,
  RangeRequest,
  type RequestOp,
  type ResponseOp,
  type TxnRequest,
  type TxnResponse,
} from '@quorate/protocol';
import { type KeyRange, writtenRanges } from '../keys/key-range.ts';
import { Changes } from '../waiting/changes.ts';
import { type Cancellable, created, idOf, type LeasingCalls, missing, revocation } from './leasing-calls.ts';

/** How long a writer waits for the news that a key was released before it looks, in milliseconds. */
const lookMs = 1_000;

/**
 * Maximum number of times that a write asks owners to release its keys. Beyond this, it is competing with readers that
 * take them again and again.
 */
const revocationsMax = 100;

/**
 * Writes that check in the same transaction that nobody owns their keys. If somebody does, they ask the owners to
 * release them, and try again.
 */
export class GuardedWrites<Options extends Cancellable> {
  readonly #calls: LeasingCalls<Options>;
  readonly #releases: Changes;

  constructor(calls: LeasingCalls<Options>) {
    this.#calls = calls;
    this.#releases = new Changes(calls.clock);
  }

  async put(value: PutRequest, options: Options): Promise<PutResponse> {
    const response = await this.#write({ request: { case: 'requestPut', value } }, options);
    return response?.case === 'responsePut' ? response.value : this.#wrongResponse(response);
  }

  async deleteRange(value: DeleteRangeRequest, options: Options): Promise<DeleteRangeResponse> {
    const response = await this.#write({ request: { case: 'requestDeleteRange', value } }, options);
    return response?.case === 'responseDeleteRange' ? response.value : this.#wrongResponse(response);
  }

  async txn(value: TxnRequest, options: Options): Promise<TxnResponse> {
    const response = await this.#write({ request: { case: 'requestTxn', value } }, options);
    return response?.case === 'responseTxn' ? response.value : this.#wrongResponse(response);
  }

  /** To be called for every deletion of an owner's key. */
  ownerDeleted(key: Uint8Array): void {
    this.#releases.announce(idOf(key));
  }

  async #write(step: RequestOp, options: Options): Promise<ResponseOp['response']> {
    const owners = writtenRanges(step).map(({ key, rangeEnd }) => this.#calls.owners.enter({ key, rangeEnd }));
    const request = { compare: owners.map(missing), success: [step], failure: [] };
    for (let attempt = 0; attempt < revocationsMax; attempt++) {
      const { succeeded, responses, header } = await this.#calls.txn(request, options);
      if (succeeded) {
        const response = responses[0]?.response;
        if (response !== undefined) response.value.header = header;
        return response;
      }
      for (const range of owners) await this.#revoke(range, options);
    }
    const times = `${revocationsMax} times in a row`;
    throw this.#calls.failure(
      'conflict',
      `readers leased the keys again each time they were revoked, ${times}; try again`,
    );
  }

  /** Asks the owners of keys in a range to release them, and waits until they have, or their leases have expired. */
  async #revoke(range: KeyRange, options: Options): Promise<void> {
    const { kvs } = await this.#calls.range(RangeRequest.create({ ...range, keysOnly: true }), options);
    await Promise.all(kvs.map(({ key, createRevision }) => this.#revokeOwner(key, createRevision, options)));
  }

  async #revokeOwner(key: Uint8Array, createRevision: number, options: Options): Promise<void> {
    const value = PutRequest.create({ key, value: revocation, ignoreLease: true });
    const compare = [created(key, createRevision)];
    let success: RequestOp[] = [{ request: { case: 'requestPut', value } }];
    const done = new AbortController();
    const stop = AbortSignal.any(
      [done.signal, options.signal, this.#calls.closed].filter((signal) => signal !== undefined),
    );
    try {
      for (;;) {
        const released = this.#releases.next(lookMs, stop, idOf(key));
        const { succeeded } = await this.#calls.repeatableTxn({ compare, success, failure: [] }, options);
        if (!succeeded || (await released)) return;
        options.signal?.throwIfAborted();
        // The news may have been lost, so look whether the key is still there.
        success = [];
      }
    } finally {
      done.abort();
    }
  }

  #wrongResponse(response: ResponseOp['response']): never {
    throw this.#calls.failure('unknown', `the server responded to a write with ${response?.case ?? 'nothing'}`);
  }
}
