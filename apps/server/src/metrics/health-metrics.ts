import { counter, counters, gauges } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

type CheckType = 'livez' | 'readyz';

interface CheckCounts {
  readonly type: CheckType;
  readonly name: string;
  passedLast: boolean;
  passed: number;
  failed: number;
}

/** Counts the results of `/health`, `/livez` and `/readyz`. */
export class HealthCounts {
  healthy = 0;
  unhealthy = 0;
  readonly checks = new Map<string, CheckCounts>();

  countHealth(isHealthy: boolean): void {
    if (isHealthy) this.healthy++;
    else this.unhealthy++;
  }

  countCheck(type: CheckType, name: string, hasPassed: boolean): void {
    const key = `${type}/${name}`;
    let counts = this.checks.get(key);
    if (counts === undefined) {
      counts = { type, name, passedLast: hasPassed, passed: 0, failed: 0 };
      this.checks.set(key, counts);
    }
    counts.passedLast = hasPassed;
    if (hasPassed) counts.passed++;
    else counts.failed++;
  }
}

export function healthMetrics(counts: HealthCounts): MetricGroup {
  const checks = () => [...counts.checks.values()];
  return {
    families: [
      counter('etcd_server_health_success', 'Times /health returned true.', () => counts.healthy),
      counter('etcd_server_health_failures', 'Times /health returned false.', () => counts.unhealthy),
      gauges('etcd_server_healthcheck', 'Whether a check passed when it was last made.', () =>
        checks().map(({ type, name, passedLast }) => [{ type, name }, Number(passedLast)]),
      ),
      counters('etcd_server_healthchecks_total', 'Checks of /livez and /readyz by their result.', () =>
        checks().flatMap(({ type, name, passed, failed }) =>
          Object.entries({ success: passed, error: failed })
            .filter(([, count]) => count > 0)
            .map(([status, count]) => [{ type, name, status }, count] as const),
        ),
      ),
    ],
  };
}
