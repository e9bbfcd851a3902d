import { type Client, type ServiceError, status } from '@grpc/grpc-js';
import type { KeyValueOperation } from '@quorate/linearizability';
import { openChannel } from '../client/unary-call.ts';
import { type Executed, execute } from './execute-operation.ts';

/** How long to wait for a response, in milliseconds. After that, the outcome of the request is unknown. */
export const responseMsMax = 2500;

/** A recorded client's connection to the store. */
export interface HistoryConnection {
  /** Runs an operation once. Rejects if there is no response. */
  execute(operation: KeyValueOperation): Promise<Executed>;
  /** Whether an error from {@link execute} guarantees that the operation had no effect and never will. */
  didNothing(error: unknown): boolean;
  close(): void;
}

/** Connects to one member over plain gRPC. */
export class GrpcConnection implements HistoryConnection {
  readonly #channel: Client;

  constructor(endpoint: string) {
    this.#channel = openChannel(endpoint);
  }

  execute(operation: KeyValueOperation): Promise<Executed> {
    return execute(this.#channel, operation, { deadline: Date.now() + responseMsMax });
  }

  /** grpc-js had no connection, so the request was never sent. */
  didNothing(error: unknown): boolean {
    const { code, details } = error as ServiceError;
    return code === status.UNAVAILABLE && details.startsWith('No connection established');
  }

  close(): void {
    this.#channel.close();
  }
}
