import type { Sharing } from '@quorate/scheduler';
import { gauge } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

/** Metrics of the memory that a member may use. What it does use is in Go's and the process's own metrics. */
export function sharingMetrics(sharing: Sharing): MetricGroup {
  return {
    families: [
      gauge('quorate_memory_limit_bytes', 'Memory that the member may use.', () => sharing.processBytes),
      gauge(
        'quorate_memory_is_short',
        '1 while the member refuses writes because its data takes almost all memory.',
        () => Number(sharing.isShortOfMemory),
      ),
      gauge(
        'quorate_memory_clients_bytes',
        'Bytes of unfinished requests, and of responses that are being read or sent.',
        () => sharing.clients.bytes,
      ),
    ],
  };
}
