import type { ClientStream, Http2ClientConnection, ResponseHandler } from '@quorate/http2';
import { RangeRequest, SortOrder, SortTarget } from '@quorate/protocol';
import { frameMessage } from '../servers/etcd-call.ts';
import type { GeneratorTask } from './generator-task.ts';
import { keyOf } from './keys.ts';
import { callHeaders, openConnection } from './open-connection.ts';
import { methodPaths } from './request-maker.ts';

const everything = { key: keyOf(0), rangeEnd: Uint8Array.of(0) };

/** What greedy clients ask for: each needs all keys. The second one counts them at a past revision. */
const requests = [
  { ...everything, sortTarget: SortTarget.Value, sortOrder: SortOrder.Descend, limit: 1 },
  { ...everything, countOnly: true, revision: 10 },
  everything,
].map((request) => frameMessage(RangeRequest.encode(RangeRequest.create(request))));

/** Starts clients that ask for as much as they can until the process ends. */
export async function startGreedy(task: GeneratorTask): Promise<void> {
  const [endpoint] = task.endpoints;
  if (endpoint === undefined) throw new Error('no endpoint to ask');
  const connections = await Promise.all(Array.from({ length: task.connections }, () => openConnection(endpoint)));
  for (const [number, connection] of connections.entries()) {
    for (let stream = 0; stream < task.streams; stream++) new GreedyLoop(connection, endpoint, number + stream).ask();
  }
}

/** Sends one request after the other, and throws the responses away. */
class GreedyLoop implements ResponseHandler {
  readonly #connection: Http2ClientConnection;
  readonly #headers;
  #count: number;

  constructor(connection: Http2ClientConnection, endpoint: string, first: number) {
    this.#connection = connection;
    this.#headers = callHeaders(endpoint, methodPaths.range);
    this.#count = first;
  }

  ask(): void {
    const request = requests[this.#count++ % requests.length] as Uint8Array;
    this.#connection.request(this.#headers, false, this).sendData(request, true);
  }

  onHeaders(): void {}

  onData(stream: ClientStream, bytes: Uint8Array): void {
    stream.consumed(bytes.length);
  }

  onTrailers(): void {
    this.ask();
  }

  onReset(_stream: ClientStream, code: number): void {
    throw new Error(`the server reset a stream with code ${code}`);
  }

  onWritable(): void {}
}
