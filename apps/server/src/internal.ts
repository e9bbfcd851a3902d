// What the simulator runs of the server.

export { createEtcdBackend } from './compose/backend/etcd-backend.ts';
export { ClusterView } from './grpc-proxy/cluster-view.ts';
export { keySpace } from './grpc-proxy/namespace/key-space.ts';
export { ProxyMethods } from './grpc-proxy/proxy-methods.ts';
export { timeoutSignal, Upstream } from './upstream/upstream.ts';
