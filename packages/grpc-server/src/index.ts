// A gRPC server, its methods and their calls.

export type { Call, Responder, StreamCall } from './rpc/call.ts';
export { streaming, unary } from './rpc/define-method.ts';
export { HealthService } from './rpc/health-service.ts';
export type { AnyMethod, MessageDecoder, Reply, StreamingMethod, StreamReceiver, UnaryMethod } from './rpc/method.ts';
export type { CallObserver, GrpcServerOptions, SlowCall } from './rpc/server-options.ts';
export { isRpcError, RpcError } from './status/rpc-error.ts';
export { StatusCode, statusCodeNames } from './status/status-code.ts';
export { GrpcServer, type ServerMetrics } from './transport/grpc-server.ts';

// etcd's services, and the interfaces that a member implements for them.

export type { WatcherOptions, WatchSink, WatchSource } from '@quorate/protocol/conventions';
export type { AuthBackend } from './etcd/auth/auth-backend.ts';
export type {
  ClusterBackend,
  DatabaseCopy,
  EtcdBackend,
  KvBackend,
  LeaseBackend,
  MaintenanceBackend,
  MemberView,
} from './etcd/backend.ts';
export { etcdError, toEtcdError } from './etcd/etcd-errors.ts';
export { etcdServices } from './etcd/etcd-services.ts';
export type { WatchBackend } from './etcd/watch/watch-backend.ts';

// The port that gRPC shares with HTTP, and the HTTP endpoints served there.

export type { EndpointsBackend } from './endpoints/endpoints-backend.ts';
export { clientRoutes, observabilityRoutes } from './endpoints/routes.ts';
export { type HttpHandler, type HttpRequest, type HttpResponse, plainText, redirectTo } from './http/http-message.ts';
export { HttpRouter } from './http/http-router.ts';
export { ClientListener, type ClientListenerOptions } from './listener/client-listener.ts';
