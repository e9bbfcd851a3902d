import { type Account, type Holding, limits, type Sharing } from '@quorate/scheduler';
import { RpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';
import type { MessageMemory } from './receive-buffer.ts';

/** The memory that the unfinished requests of one connection take. */
export class RequestMemory implements MessageMemory {
  readonly holding: Holding;
  readonly #bytesMax: number;

  constructor(sharing: Sharing, account: Account) {
    this.holding = sharing.requests.holdingOf(account);
    this.#bytesMax = sharing.bytesMax(limits.requestsOfClient);
  }

  /** Throws etcd's "too many requests" if the connection holds too much. */
  add(bytes: number): void {
    this.holding.add(bytes);
    if (bytes > 0 && this.holding.bytes > this.#bytesMax) {
      throw new RpcError(StatusCode.ResourceExhausted, 'etcdserver: too many requests');
    }
  }

  get bytes(): number {
    return this.holding.bytes;
  }

  /** Ends the connection and subtracts everything it holds. */
  close(): void {
    this.holding.release();
    this.holding.account.drop('closed');
  }
}
