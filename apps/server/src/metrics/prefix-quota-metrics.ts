import { keyText } from '@quorate/go-text';
import type { Member } from '@quorate/member';
import { counters, gauges, type Series } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

/** Metrics of `--quota-prefix`. They need no login, so a quota is labelled by its position unless `showsNames`. */
export function prefixQuotaMetrics(quotas: Member['prefixQuotas'], showsNames: boolean): MetricGroup {
  const series = (field: 'limitBytes' | 'usedBytes' | 'refusals') => () =>
    quotas
      .list()
      .map(
        (quota, at): Series<number> => [{ prefix: showsNames ? keyText(quota.prefix) : `#${at + 1}` }, quota[field]],
      );
  return {
    families: [
      gauges('quorate_prefix_quota_bytes', 'The limit of a prefix (--quota-prefix).', series('limitBytes')),
      gauges('quorate_prefix_quota_used_bytes', 'Size of its keys with their history.', series('usedBytes')),
      counters('quorate_prefix_quota_refusals_total', 'Writes that were refused because of it.', series('refusals')),
    ],
  };
}
