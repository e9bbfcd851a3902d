import { type Http2Clock, systemClock } from '@quorate/http2';
import { RpcError, toRpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';
import type { Call, StreamCall } from './call.ts';
import { CallMetrics } from './call-metrics.ts';
import { DeadlineWheel } from './deadline-wheel.ts';
import { type AnyMethod, type RegisteredMethod, splitPath } from './method.ts';
import type { CallGate, GrpcServerOptions } from './server-options.ts';

/** etcd's largest request, 1.5 MiB, plus its allowance of 512 KiB for what gRPC adds. */
const receiveBytesMax = 2_097_152;

/** State shared by all calls of a server, whatever their transport. */
export class ServerCore {
  readonly metrics: CallMetrics;
  readonly clock: Http2Clock;
  readonly deadlines: DeadlineWheel;
  readonly gates: readonly CallGate[];
  readonly receiveBytesMax: number;
  readonly mapError: (error: unknown) => RpcError;
  readonly slowCalls: GrpcServerOptions['slowCalls'];
  readonly observer: GrpcServerOptions['observer'];
  /** Whether calls measure their duration. */
  readonly isTimed: boolean;
  /** Set once the server stops. Streams that were on their way by then still arrive. */
  streamRefusal: ((path: string) => RpcError | undefined) | undefined;
  readonly #onError: GrpcServerOptions['onError'];
  readonly #methods = new Map<string, RegisteredMethod>();
  readonly #services = new Set<string>();
  readonly #openStreams = new Set<StreamCall>();

  constructor(options: GrpcServerOptions) {
    this.clock = options.clock ?? systemClock;
    this.deadlines = new DeadlineWheel(this.clock);
    this.gates = options.gates ?? [];
    this.receiveBytesMax = options.receiveBytesMax ?? receiveBytesMax;
    this.mapError = options.mapError ?? toRpcError;
    this.metrics = new CallMetrics(options.timesCalls);
    this.slowCalls = options.slowCalls;
    this.observer = options.observer;
    this.#onError = options.onError;
    this.isTimed = options.timesCalls === true || options.slowCalls !== undefined;
    for (const method of options.methods) this.#register(method);
  }

  #register(definition: AnyMethod): void {
    const split = splitPath(definition.path);
    if (split === undefined || this.#methods.has(definition.path)) {
      throw new Error(
        `cannot register ${definition.path}: it is not the path of a method, or it is already registered`,
      );
    }
    const name = { path: definition.path, kind: definition.kind, ...split };
    this.#methods.set(definition.path, { name, definition, slot: this.metrics.addMethod(name) });
    this.#services.add(split.service);
  }

  /** Reports an error that concerns one call only. A violated invariant concerns the process, and is thrown again. */
  contain(error: unknown, call: Call): void {
    if (error instanceof Error && error.name === 'InvariantError') throw error;
    this.#onError?.(error, call);
  }

  find(path: string): RegisteredMethod | undefined {
    return this.#methods.get(path);
  }

  /** True if the path names a registered service, whether or not the method exists. */
  hasService(path: string): boolean {
    const split = splitPath(path);
    return split !== undefined && this.#services.has(split.service);
  }

  /** grpc-go's error for a path that has no method. */
  unimplemented(path: string): RpcError {
    const split = splitPath(path);
    if (split === undefined) {
      return new RpcError(StatusCode.Unimplemented, `malformed method name: ${JSON.stringify(path)}`);
    }
    const message = this.#services.has(split.service)
      ? `unknown method ${split.method} for service ${split.service}`
      : `unknown service ${split.service}`;
    return new RpcError(StatusCode.Unimplemented, message);
  }

  /** Streaming calls that have not ended yet. */
  get openStreams(): ReadonlySet<StreamCall> {
    return this.#openStreams;
  }

  streamOpened(call: StreamCall): void {
    this.#openStreams.add(call);
    call.onEnd(() => this.#openStreams.delete(call));
  }
}
