// The gRPC client of the proxy and of the command line's short commands.

export { handshake, openHttp2 } from './client/handshake.ts';
export {
  type AnswerHandler,
  callHeaders,
  type MessageLimits,
  NoAnswerError,
  UpstreamCall,
} from './client/upstream-call.ts';

// The proxy serves renewals as a member does.

export { keepAliveStreams } from './etcd/lease/keep-alive-stream.ts';

// For `quoratectl doctor`, whose checks read the gateway's JSON.

export { fromJson } from './gateway/json-reader.ts';
export { toJson } from './gateway/json-writer.ts';
export { gatewayMethod } from './gateway/routes.ts';

// For the peer port.

export { isKnownHost } from './http/access-control.ts';
export { identify, verifiedCertificate } from './listener/socket-peer.ts';

// For `quoratectl shadow`.

export { checkOverlaps } from './etcd/kv/txn-overlaps.ts';
