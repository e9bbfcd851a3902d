// What the simulator and other tools run of the server.

export { Activity } from './activity/activity.ts';
export { activityMethods } from './api/activity-methods.ts';
export { backupMethods } from './api/backup-methods.ts';
export { createEtcdBackend } from './api/etcd-backend.ts';
export { Pipeline } from './api/pipeline.ts';
export { usageMethod } from './api/usage-method.ts';
export { CallIdentity } from './auth/call-identity.ts';
export { readConfig } from './config/read-config.ts';
export { ClusterView } from './grpc-proxy/cluster-view.ts';
export { keySpace } from './grpc-proxy/namespace/key-space.ts';
export { ProxyMethods } from './grpc-proxy/proxy-methods.ts';
export { MetricRegistry } from './metrics/metric-registry.ts';
export { progressMetrics } from './metrics/progress-metrics.ts';
export { timeoutSignal, Upstream } from './upstream/upstream.ts';
export { MemberUsage } from './usage/member-usage.ts';
