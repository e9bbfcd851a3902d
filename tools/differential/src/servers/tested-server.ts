import type { Client, ServiceError } from '@grpc/grpc-js';
import { callUnary, MemberProcess, openChannel, type ServerKind } from '@quorate/e2e';
import { type MethodDescriptor, services } from '@quorate/protocol';
import { findRealEtcd } from '@quorate/real-etcd';
import type { ComparedRelease } from '../compare/compare-responses.ts';
import { requestBytesMax } from '../requests/keys.ts';
import { watchStreams } from '../requests/step.ts';
import { txnOperationsMax } from '../requests/txn-request.ts';
import { KeepAliveStream } from './keep-alive-stream.ts';
import { RecordedWatches } from './recorded-watches.ts';
import type { Answer } from './response.ts';
import { responseMsMax } from './waiting.ts';

/** We follow the contract of etcd 3.7. If it is not available, compare with 3.5. */
const etcd = findRealEtcd('etcd', '3.7');

export const comparedRelease: ComparedRelease = 'path' in etcd ? '3.7' : '3.5';

/** No test here involves power cuts, so fsync is off. Low limits make it cheap to exceed them. */
const flags = ['--unsafe-no-fsync', `--max-txn-ops=${txnOperationsMax}`, `--max-request-bytes=${requestBytesMax}`];

/** A server in its own process, with one client: a channel, watch streams and a keep-alive stream. */
export class TestedServer {
  readonly #member: MemberProcess;
  #channel: Client;
  #watches: readonly RecordedWatches[] = [];
  #keepAlives: KeepAliveStream;

  private constructor(member: MemberProcess) {
    this.#member = member;
    this.#channel = openChannel(member.endpoint);
    this.#keepAlives = this.#openStreams();
  }

  /** Starts a server with no data. */
  static async start(kind: ServerKind): Promise<TestedServer> {
    const program = kind === 'etcd' && 'path' in etcd ? [etcd.path] : undefined;
    return new TestedServer(await MemberProcess.single({ kind, flags, ...(program ? { program } : {}) }));
  }

  /** The client's watch streams. */
  get watches(): readonly RecordedWatches[] {
    return this.#watches;
  }

  /** The last lines of the server's log. */
  get logTail(): string {
    return this.#member.log.tail(3);
  }

  call(method: MethodDescriptor, request: object): Promise<Answer> {
    return answered(callUnary(this.#channel, method, request, { deadline: Date.now() + responseMsMax }));
  }

  keepAlive(lease: bigint): Promise<Answer> {
    return answered(this.#keepAlives.keepAlive(lease));
  }

  createWatch(stream: number, request: Parameters<RecordedWatches['create']>[0]): Promise<Answer> {
    return answered(this.#watch(stream).create(request));
  }

  async cancelWatch(stream: number, watchId: bigint): Promise<Answer> {
    const nothing = services['etcdserverpb.Watch'].Watch.response.create();
    return answered(
      this.#watch(stream)
        .cancel(watchId)
        .then((response) => response ?? nothing),
    );
  }

  /** Shuts the server down cleanly and restarts it. The client gets new streams. */
  async restart(): Promise<void> {
    this.#close();
    await this.#member.bounce();
    this.#channel = openChannel(this.#member.endpoint);
    this.#keepAlives = this.#openStreams();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#close();
    await this.#member[Symbol.asyncDispose]();
  }

  #watch(stream: number): RecordedWatches {
    const found = this.#watches[stream];
    if (found === undefined) throw new RangeError(`there are ${watchStreams} watch streams, and no number ${stream}`);
    return found;
  }

  #openStreams(): KeepAliveStream {
    this.#watches = Array.from({ length: watchStreams }, () => new RecordedWatches(this.#channel));
    return new KeepAliveStream(this.#channel);
  }

  #close(): void {
    for (const watch of this.#watches) watch.close();
    this.#keepAlives.close();
    this.#channel.close();
  }
}

async function answered(response: Promise<object>): Promise<Answer> {
  try {
    return { kind: 'message', message: await response };
  } catch (error) {
    const { code = -1, details, message } = error as Partial<ServiceError>;
    return { kind: 'error', code, text: details ?? message ?? String(error) };
  }
}
