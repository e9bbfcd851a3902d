import { counter, gauge } from '../metrics/metric-family.ts';
import type { MetricGroup } from '../metrics/metric-registry.ts';
import type { ProxyMethods } from './proxy-methods.ts';

/** Metrics of the requests that the proxy saves the members. */
export function proxyMetrics({ cache, hub }: ProxyMethods): MetricGroup {
  return {
    families: [
      gauge('etcd_grpc_proxy_cache_hits_total', 'Reads served from the cache.', () => cache.hits),
      gauge('etcd_grpc_proxy_cache_misses_total', 'Serializable reads that a member served.', () => cache.misses),
      gauge('etcd_grpc_proxy_cache_keys_total', 'Entries in the cache.', () => cache.size),
      counter(
        'etcd_grpc_proxy_events_coalescing_total',
        'Events that reached further watchers without another watch on a member.',
        () => hub.sharedEvents,
      ),
      gauge(
        'etcd_grpc_proxy_watchers_coalescing_total',
        'Watchers that share the watch of another one.',
        () => hub.sharedFollowers,
      ),
    ],
  };
}
