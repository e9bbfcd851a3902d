import type { UsedCertificate } from '../tls/tls-material.ts';
import { gauges, type Labels, type Series } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

/** How many clients get a series of their own. */
const namedClientsMax = 20;

/**
 * How long the certificates are still valid.
 *
 * @param showsNames whether clients are named. Metrics need no login, and a certificate's name may be that of a user.
 */
export function certificateMetrics(read: () => readonly UsedCertificate[], showsNames: boolean): MetricGroup {
  function* series(): Iterable<Series<number>> {
    const seen = new Set<string>();
    let clients = 0;
    for (const { use, subject, notAfterMs } of read().toSorted((a, b) => a.notAfterMs - b.notAfterMs)) {
      const labels: Labels = showsNames && use === 'client' ? { use, subject } : { use };
      const key = JSON.stringify(labels);
      if (seen.has(key) || (use === 'client' && clients++ >= namedClientsMax)) continue;
      seen.add(key);
      yield [labels, Math.floor((notAfterMs - Date.now()) / 1000)];
    }
  }
  const help = 'Time until the first certificate of this use expires; negative if it has expired.';
  return { families: [gauges('quorate_certificate_remaining_seconds', help, series)] };
}
