import { HealthCheckResponse, ServingStatus, services } from '@quorate/protocol';
import { RpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';
import type { StreamCall } from './call.ts';
import { respondToOneRequest, streaming, unary } from './define-method.ts';
import type { AnyMethod } from './method.ts';

const health = services['grpc.health.v1.Health'];

/** grpc.health.v1.Health for the server as a whole. The only service name it knows is "". */
export class HealthService {
  #status: ServingStatus = ServingStatus.Serving;
  readonly #watchers = new Set<StreamCall>();

  /** Register these with the server. */
  readonly methods: readonly AnyMethod[] = [
    unary(health.Check, ({ service }) => {
      if (service !== '') throw new RpcError(StatusCode.NotFound, 'unknown service');
      return { status: this.#status };
    }),
    unary(health.List, () => ({ statuses: [{ service: '', status: { status: this.#status } }] })),
    streaming(
      health.Watch,
      respondToOneRequest(({ service }, _raw, call) => this.#watch(service, call)),
    ),
  ];

  /** Sets whether the server is serving, and notifies watching clients. */
  setServing(serving: boolean): void {
    const status = serving ? ServingStatus.Serving : ServingStatus.NotServing;
    if (status === this.#status) return;
    this.#status = status;
    for (const call of this.#watchers) call.write(HealthCheckResponse.encode({ status }));
  }

  /** Runs until the client cancels. An unknown service is reported as such. */
  #watch(service: string, call: StreamCall): Promise<void> {
    const known = service === '';
    call.write(HealthCheckResponse.encode({ status: known ? this.#status : ServingStatus.ServiceUnknown }));
    if (known) this.#watchers.add(call);
    return new Promise((resolve) => {
      call.onEnd(() => {
        this.#watchers.delete(call);
        resolve();
      });
    });
  }
}
