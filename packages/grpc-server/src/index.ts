// A gRPC server, its methods and their calls.

export { accountOf } from './rpc/account-of.ts';
export { BackgroundCall } from './rpc/background-call.ts';
export type { Call, Responder, StreamCall } from './rpc/call.ts';
export { CallMetrics, type MethodMetrics } from './rpc/call-metrics.ts';
export { streaming, unary } from './rpc/define-method.ts';
export { HealthService } from './rpc/health-service.ts';
export type { Answer, AnyMethod, MessageDecoder, StreamingMethod, StreamReceiver, UnaryMethod } from './rpc/method.ts';
export type { CallObserver, GrpcServerOptions, SlowCall } from './rpc/server-options.ts';
export { isRpcError, RpcError } from './status/rpc-error.ts';
export { StatusCode, statusCodeNames } from './status/status-code.ts';
export { GrpcServer, type ServerMetrics } from './transport/grpc-server.ts';

// etcd's services, and the interfaces that a member implements for them.

export type { WatcherOptions, WatchSink, WatchSource } from '@quorate/protocol';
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
export { ClientVersions } from './etcd/client-versions.ts';
export { etcdError, toEtcdError } from './etcd/etcd-errors.ts';
export { etcdServices } from './etcd/etcd-services.ts';
export { etcdGate } from './etcd/gates.ts';
export { fillHeader } from './etcd/response-header.ts';
export { GRPC_OVERHEAD_BYTES } from './etcd/service-options.ts';
export type { WatchBackend } from './etcd/watch/watch-backend.ts';
export { WatchMeasures } from './etcd/watch/watch-measures.ts';
export { EventsEncoder } from './etcd/watch/watch-response.ts';
export { WatchStream } from './etcd/watch/watch-stream.ts';

// The port that gRPC shares with HTTP, and the HTTP endpoints served there.

export type { EndpointsBackend } from './endpoints/endpoints-backend.ts';
export { clientRoutes, observabilityRoutes } from './endpoints/routes.ts';
export { gatewayHandler } from './gateway/gateway-handler.ts';
export { cleanTarget } from './http/clean-target.ts';
export { ForwardError, forwardRequest, type HttpOrigin } from './http/forward-request.ts';
export { type HttpHandler, type HttpRequest, type HttpResponse, plainText, redirectTo } from './http/http-message.ts';
export { HttpRouter } from './http/http-router.ts';
export { type MemberDirectory, withMemberRouting } from './http/member-routing.ts';
export { ClientListener, type ClientListenerOptions } from './listener/client-listener.ts';
export { websocketUpgrade } from './websocket/websocket-upgrade.ts';

// For gRPC clients, and for listeners of other protocols that share the event loop with this one.

export { answerInOrder } from './http/answer-in-order.ts';
export { HandshakeFailures } from './listener/handshake-failures.ts';
export { keepAlive, type ListenAddress, listenTcp } from './listener/listen-tcp.ts';
export { PacedHandshake, PacedSocket } from './listener/paced-socket.ts';
export { sniffTls } from './listener/sniff-protocol.ts';
export { commonNameOf, peerOf } from './listener/socket-peer.ts';
export { destroyOnError, TlsEntrance, type TlsEntranceOptions } from './listener/tls-entrance.ts';
export { type EncodedMessage, frameMessage, messageBytes, type StreamedMessage } from './message/framing.ts';
export { MessageReader } from './message/message-reader.ts';
export { ReceiveBuffer } from './message/receive-buffer.ts';
export { decodeStatusMessage } from './status/status-message.ts';

// For programs written for earlier releases.
