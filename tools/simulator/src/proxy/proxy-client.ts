import { isRpcError } from '@quorate/grpc-server';
import type { UpstreamCall } from '@quorate/grpc-server/client';
import { pause } from '@quorate/ports';
import type { SeededRandom } from '@quorate/ports/simulated';
import type { MethodDescriptor } from '@quorate/protocol';
import { timeoutSignal } from '@quorate/server/parts';
import type { ClientProcess } from '../bridge/client-network.ts';
import type { WorkloadParts } from '../bridge/workload.ts';
import type { Observed } from '../clients/observed.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import type { ProxyFlags, SimulatedProxy } from './simulated-proxy.ts';
import { SimulatedUpstream } from './simulated-upstream.ts';

/** How long a client waits for a response, in milliseconds. */
const responseMsMax = 5_000;

/** What the clients of a run share. */
export interface ProxyRun extends WorkloadParts {
  readonly flags: ProxyFlags;
  /** The longest value, in bytes. */
  readonly valueBytesMax: number;
  /** A client's longest pause between two requests, in milliseconds. */
  readonly thinkMsMax: number;
  /** The latest keys that were put with a lease. */
  readonly leaseKeys: string[];
}

/** An application that uses one proxy. It names keys as the members know them, and sends them without the namespace. */
export abstract class ProxyClient {
  readonly name: string;
  protected readonly run: ProxyRun;
  protected readonly cluster: SimulatedCluster;
  protected readonly observed: Observed;
  protected readonly random: SeededRandom;
  protected readonly proxy: SimulatedProxy;
  protected isStopping = false;
  readonly #process: ClientProcess;
  readonly #connection: SimulatedUpstream;
  #working: Promise<void> | undefined;

  constructor(run: ProxyRun, name: string, proxy: SimulatedProxy) {
    this.name = name;
    this.run = run;
    this.cluster = run.cluster;
    this.observed = run.observed;
    this.proxy = proxy;
    this.#process = run.network.process(name);
    this.random = run.cluster.random.fork(name);
    this.#connection = new SimulatedUpstream(run.network, this.#process, this.pick([1024, 65_535]));
  }

  start(): void {
    this.#connection.connectTo([this.proxy.name]);
    this.#working = this.work().catch((error) => this.cluster.violations.addError('a client works', error));
  }

  /** Resolves when it has finished its work and made its last checks. */
  async stop(): Promise<void> {
    this.isStopping = true;
    await this.#working;
    this.#connection.upstream.close();
  }

  protected abstract work(): Promise<void>;

  protected get nowMs(): number {
    return this.cluster.clock.monotonicMs();
  }

  protected pick<T>(choices: readonly T[]): T {
    return choices[this.random.below(choices.length)] as T;
  }

  protected sleep(ms: number): Promise<void> {
    return pause(this.#process.clock, ms);
  }

  protected think(): Promise<void> {
    return this.sleep(1 + this.random.below(this.run.thinkMsMax));
  }

  protected tell(what: () => string): void {
    this.cluster.trace.tell(this.name, what);
  }

  /** A key of the application as the members know it. */
  protected keyOf(name: string): string {
    return this.run.flags.namespace + name;
  }

  protected toProxy(key: string): Uint8Array {
    return Buffer.from(key.slice(this.run.flags.namespace.length));
  }

  protected fromProxy(key: Uint8Array | undefined): string {
    return this.keyOf(Buffer.from(key ?? []).toString());
  }

  /** Resolves with undefined if the call fails or takes too long. */
  protected async call<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    request: Partial<Request>,
    timeoutMs: number = responseMsMax,
  ): Promise<Response | undefined> {
    const signal = timeoutSignal(timeoutMs, this.#process.clock);
    try {
      return await this.#connection.upstream.ask(method, request, { headers: [], timeoutMs, signal });
    } catch (error) {
      if (!isRpcError(error) && !signal.aborted) throw error;
      this.tell(() => `fails: ${method.path} ${String(error)}`);
      await this.sleep(20 + this.random.below(100));
      return undefined;
    }
  }

  /** Opens a stream. Resolves with undefined if the proxy cannot be reached. */
  protected async stream<Response>(
    { path, response }: Pick<MethodDescriptor<unknown, Response>, 'path' | 'response'>,
    received: (response: Response) => void,
    ended: (reason: string) => void,
  ): Promise<UpstreamCall | undefined> {
    const message = (bytes: Uint8Array) => {
      try {
        received(response.decode(bytes));
      } catch (error) {
        this.cluster.violations.addError('a client works', error);
      }
    };
    const end = (error: Error | undefined) => {
      this.tell(() => `its stream ends: ${error?.message}`);
      ended(error?.message ?? '');
    };
    return await this.#connection.upstream.stream(path, { headers: [] }, { message, end }).catch(() => undefined);
  }
}
