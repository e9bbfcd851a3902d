import { type Account, type Budget, type Holding, limits, type Sharing } from '@quorate/scheduler';
import { RpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';
import type { MessageMemory } from './receive-buffer.ts';

/** The memory that the unfinished requests and the streaming calls of one connection take. */
export class RequestMemory implements MessageMemory {
  readonly holding: Holding;
  readonly #streams: Holding;
  readonly #allStreams: Budget;
  readonly #bytesMax: number;

  constructor(sharing: Sharing, account: Account) {
    this.holding = sharing.requests.holdingOf(account);
    this.#streams = sharing.openStreams.holdingOf(account);
    this.#allStreams = sharing.openStreams;
    this.#bytesMax = sharing.bytesMax(limits.requestsOfClient);
  }

  /** Throws etcd's "too many requests" if the connection holds too much. */
  add(bytes: number): void {
    this.holding.add(bytes);
    if (bytes > 0 && this.holding.bytes > this.#bytesMax) throw tooManyRequests();
  }

  /**
   * Counts a streaming call apart from the requests, which would otherwise be dropped for it. Throws etcd's "too many
   * requests", and counts nothing, if there is no room.
   */
  addStream(bytes: number): void {
    const roomBytes = Math.min(this.#bytesMax - this.#streams.bytes, this.#allStreams.freeBytes);
    if (bytes > 0 && bytes > roomBytes) throw tooManyRequests();
    this.#streams.add(bytes);
  }

  get bytes(): number {
    return this.holding.bytes;
  }

  /** Ends the connection and subtracts everything it holds. */
  close(): void {
    this.holding.release();
    this.#streams.release();
    this.holding.account.drop('closed');
  }
}

function tooManyRequests(): RpcError {
  return new RpcError(StatusCode.ResourceExhausted, 'etcdserver: too many requests');
}
