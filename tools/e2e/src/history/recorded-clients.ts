import { setTimeout as sleep } from 'node:timers/promises';
import type { KeyValueOperation, KeyValueResponse, Observation } from '@quorate/linearizability';
import { eventually } from '../scenarios/suite/gateway.ts';
import { GrpcConnection, type HistoryConnection } from './history-connection.ts';
import { OperationMaker } from './operation-maker.ts';

/** How long a client waits after a failed request, in milliseconds. Unknown outcomes make a history hard to check. */
const afterFailureMs = 100;

/** The longest pause between two operations of a client. */
const thinkMsMax = 10;

export interface RecordedClientsOptions {
  /** The connections to use. Each client starts with a different one, and moves to the next if it gets no response. */
  readonly connections?: readonly HistoryConnection[];
  /** Members to connect to over plain gRPC, as an alternative to `connections`. */
  readonly endpoints?: readonly string[];
  /** The prefix of all keys. */
  readonly prefix: string;
  readonly random: () => number;
  readonly clients?: number;
}

/** An acknowledged write. */
export interface AcknowledgedWrite {
  readonly key: string;
  readonly revision: number;
}

/**
 * Several clients that concurrently put, get, delete and compare the same few keys, and record a history that can be
 * checked. All clients are in this process and share a counter as their clock. An operation starts before it is sent,
 * and ends after its response arrives.
 */
export class RecordedClients implements AsyncDisposable {
  readonly observations: Observation<KeyValueOperation, KeyValueResponse>[] = [];
  readonly acknowledged: AcknowledgedWrite[] = [];
  readonly #options: RecordedClientsOptions;
  readonly #maker: OperationMaker;
  readonly #connections: readonly HistoryConnection[];
  readonly #running: readonly Promise<void>[];
  #moment = 0;
  #answered = 0;
  #failed = 0;
  #isStopped = false;

  constructor(options: RecordedClientsOptions) {
    const { endpoints = [], connections, prefix, random, clients = 6 } = options;
    this.#options = options;
    this.#maker = new OperationMaker(prefix, random);
    this.#connections = connections ?? endpoints.map((endpoint) => new GrpcConnection(endpoint));
    this.#running = Array.from({ length: clients }, (_, number) => this.#run(number));
  }

  /** The number of operations that were answered. */
  get answered(): number {
    return this.#answered;
  }

  /** The number of operations without a response. */
  get failed(): number {
    return this.#failed;
  }

  /** Resolves after this many more operations have been answered. Rejects after `msMax`. */
  async more(count: number, msMax = 30_000): Promise<void> {
    const wanted = this.#answered + count;
    await eventually(`${count} more responses`, () => this.#answered >= wanted, msMax, 10);
  }

  /** Starts no more operations, and resolves once the last one has ended. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#running);
    for (const connection of this.#connections) connection.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  async #run(number: number): Promise<void> {
    const { random } = this.#options;
    for (let at = number; !this.#isStopped;) {
      const connection = this.#connections[at % this.#connections.length] as HistoryConnection;
      const isAnswered = await this.#observe(connection);
      if (!isAnswered) at++;
      await sleep(isAnswered ? random() * thinkMsMax : afterFailureMs);
    }
  }

  /** Runs one operation and records it. Returns whether it was answered. */
  async #observe(connection: HistoryConnection): Promise<boolean> {
    const operation = this.#maker.next();
    const invoked = ++this.#moment;
    try {
      const { response, revision } = await connection.execute(operation);
      this.observations.push({ operation, invoked, returned: ++this.#moment, response: { ...response, revision } });
      this.#answered++;
      this.#maker.saw(operation, response);
      for (const key of written(operation, response)) this.acknowledged.push({ key, revision });
      return true;
    } catch (error) {
      this.#failed++;
      if (connection.didNothing(error) || !isWrite(operation)) return false;
      this.observations.push({ operation, invoked, returned: undefined, response: undefined });
      this.#maker.lostSightOf(operation);
      return false;
    }
  }
}

function isWrite({ success, failure }: KeyValueOperation): boolean {
  return [...success, ...failure].some(({ kind }) => kind !== 'get');
}

/** The keys that an operation changed. */
function written({ success, failure }: KeyValueOperation, { succeeded, before }: KeyValueResponse): string[] {
  return (succeeded ? success : failure)
    .filter(({ kind }, at) => kind === 'put' || (kind === 'delete' && before?.[at] !== undefined))
    .map(({ key }) => key);
}
