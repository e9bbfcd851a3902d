import { type AnyMethod, type EtcdBackend, unary } from '@quorate/grpc-server';
import { fillHeader } from '@quorate/grpc-server/etcd';
import type { MethodDescriptor, ResponseHeader } from '@quorate/protocol';
import type { Handler, Pipeline } from './pipeline.ts';

/** What Quorate's own services are built from. Their steps are operations of `backend`. */
export interface Api {
  readonly pipeline: Pipeline;
  readonly backend: EtcdBackend;
}

/** Defines a method of Quorate's own services. `handle` may leave out fields of the response, such as the header. */
export function ownMethod<Request, Response extends { header: ResponseHeader | undefined }>(
  { pipeline, backend }: Api,
  method: MethodDescriptor<Request, Response>,
  handle: Handler<Request, Partial<Response>>,
): AnyMethod {
  const operation = pipeline.operation(method, handle);
  return unary(method, async (request, _raw, call) =>
    fillHeader(backend.member, method.response.create(await operation(request, call))),
  );
}
