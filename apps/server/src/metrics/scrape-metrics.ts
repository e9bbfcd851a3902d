import { counters, gauge } from './metric-family.ts';
import { type MetricGroup, MetricRegistry } from './metric-registry.ts';

/**
 * Returns the function that answers `/metrics`. It counts scrapes like Prometheus' Go handler: by HTTP status, and the
 * number in progress, which is always one.
 */
export function scrapeMetrics(groups: readonly MetricGroup[]): () => string {
  let inFlight = 0;
  let succeeded = 0;
  let failed = 0;
  const own: MetricGroup = {
    families: [
      gauge('promhttp_metric_handler_requests_in_flight', 'Scrapes being served.', () => inFlight),
      counters('promhttp_metric_handler_requests_total', 'Scrapes by HTTP status.', () => [
        [{ code: '200' }, succeeded],
        [{ code: '500' }, failed],
        // Go's handler returns this status if too many scrapes run at once. Here they run one after another.
        [{ code: '503' }, 0],
      ]),
    ],
  };
  const registry = new MetricRegistry([...groups, own]);
  return () => {
    inFlight++;
    try {
      const text = registry.text();
      succeeded++;
      return text;
    } catch (error) {
      failed++;
      throw error;
    } finally {
      inFlight--;
    }
  };
}
