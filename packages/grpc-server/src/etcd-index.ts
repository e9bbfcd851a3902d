// Parts of etcd's services, for the member's backend and for the proxy.

export { ClientVersions } from './etcd/client-versions.ts';
export { etcdGate } from './etcd/gates.ts';
export { checkOverlaps } from './etcd/kv/txn-overlaps.ts';
export { keepAliveStreams } from './etcd/lease/keep-alive-stream.ts';
export { decodeLongList, encodeLongList } from './etcd/lease/long-list.ts';
export { fillHeader } from './etcd/response-header.ts';
export { GRPC_OVERHEAD_BYTES } from './etcd/service-options.ts';
export { WatchMeasures } from './etcd/watch/watch-measures.ts';
export { EventsEncoder } from './etcd/watch/watch-response.ts';
export { WatchStream } from './etcd/watch/watch-stream.ts';
export { accountOf } from './rpc/account-of.ts';
export { BackgroundCall } from './rpc/background-call.ts';
export { CallMetrics, type MethodMetrics } from './rpc/call-metrics.ts';
