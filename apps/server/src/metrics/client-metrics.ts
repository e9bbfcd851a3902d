import type { ServerMetrics } from '@quorate/grpc-server';
import { statusCodeNames } from '@quorate/grpc-server';
import type { ClientVersions, MethodMetrics, WatchMeasures } from '@quorate/grpc-server/etcd';
import { counter, counters, histogram, histograms, type Labels, type MetricFamily } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

/** The client services that have metrics. */
export interface CountedServices {
  metrics(): ServerMetrics;
  readonly clientVersions: ClientVersions;
  readonly watchMeasures: WatchMeasures;
}

/** Streams whose failures etcd counts, with etcd's names for them. */
const longStreams: ReadonlyMap<string, string> = new Map([
  ['Watch', 'watch'],
  ['LeaseKeepAlive', 'lease-keepalive'],
]);
/** Codes of streams that ended normally or because the client disconnected. */
const peacefulCodes: ReadonlySet<string> = new Set(['OK', 'Canceled', 'DeadlineExceeded', 'Unavailable']);

/** Traffic with clients. With `timesCalls` (`--metrics extensive`), also the duration of calls. */
export function clientMetrics(services: CountedServices, timesCalls: boolean): MetricGroup {
  const { clientVersions, watchMeasures } = services;
  let served = services.metrics();
  const eachMethod = (name: string, help: string, count: (method: MethodMetrics) => number) =>
    counters(name, help, () => served.methods.map((method) => [labelsOf(method), count(method)]));
  return {
    refresh: () => {
      served = services.metrics();
    },
    families: [
      eachMethod('grpc_server_started_total', 'Calls started.', (method) => method.started),
      eachMethod('grpc_server_msg_received_total', 'Messages received.', (method) => method.messagesReceived),
      eachMethod('grpc_server_msg_sent_total', 'Messages sent.', (method) => method.messagesSent),
      // Every combination of method and code exists from the start with the value zero, so that rates have a starting
      // point.
      counters('grpc_server_handled_total', 'Calls completed, by status code.', () =>
        served.methods.flatMap((method) =>
          statusCodeNames.map((code) => [{ grpc_code: code, ...labelsOf(method) }, method.handled[code] ?? 0] as const),
        ),
      ),
      ...(timesCalls ? [handlingSeconds(() => served.methods)] : []),
      counter(
        'etcd_network_client_grpc_received_bytes_total',
        'Bytes received in requests.',
        () => served.receivedBytes,
      ),
      counter('etcd_network_client_grpc_sent_bytes_total', 'Bytes sent in responses.', () => served.sentBytes),
      counters('etcd_network_server_stream_failures_total', 'Client streams that failed.', () =>
        served.methods.flatMap((method) => {
          const api = longStreams.get(method.method);
          const failures = failuresOf(method);
          return api === undefined || failures === 0 ? [] : [[{ Type: 'receive', API: api }, failures] as const];
        }),
      ),
      counters('etcd_server_client_requests_total', 'Requests by client version.', () =>
        clientVersions
          .snapshot()
          .map(({ type, clientApiVersion, count }) => [{ type, client_api_version: clientApiVersion }, count]),
      ),
      counters('quorate_http2_bounds_total', 'HTTP/2 errors, and limits that clients exceeded.', () =>
        Object.entries(served.http2).map(([bound, count]) => [{ bound }, count]),
      ),
      histogram(
        'etcd_debugging_server_watch_send_loop_watch_stream_duration_seconds',
        'Time to send a watcher its events.',
        watchMeasures.events,
      ),
      histogram(
        'etcd_debugging_server_watch_send_loop_watch_stream_duration_per_event_seconds',
        'Time to send a watcher its events, for each event.',
        watchMeasures.perEvent,
      ),
      histogram(
        'etcd_debugging_server_watch_send_loop_control_stream_duration_seconds',
        'Time to respond to a request about a watcher.',
        watchMeasures.controls,
      ),
      histogram(
        'etcd_debugging_server_watch_send_loop_progress_duration_seconds',
        'Time to notify the watchers of a stream of their progress.',
        watchMeasures.progress,
      ),
    ],
  };
}

function handlingSeconds(methods: () => readonly MethodMetrics[]): MetricFamily {
  return histograms('grpc_server_handling_seconds', 'Duration of calls.', () =>
    methods().flatMap((method) => (method.durations ? [[labelsOf(method), method.durations] as const] : [])),
  );
}

function labelsOf({ method, service, kind }: MethodMetrics): Labels {
  return { grpc_method: method, grpc_service: service, grpc_type: kind };
}

function failuresOf({ handled }: MethodMetrics): number {
  return Object.entries(handled).reduce((sum, [code, count]) => (peacefulCodes.has(code) ? sum : sum + count), 0);
}
