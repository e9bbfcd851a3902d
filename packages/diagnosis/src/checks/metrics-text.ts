/** A sample in Prometheus' text format. */
export interface Sample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/** Extracts the given metrics from a page of metrics. The names of histograms end in `_bucket`, `_sum` or `_count`. */
export function readMetrics(text: string, names: ReadonlySet<string>): ReadonlyMap<string, readonly Sample[]> {
  const found = new Map<string, Sample[]>();
  // A page has thousands of lines, and the checks ask it for one name after the other.
  const lines = new RegExp(`^(${[...names].join('|')})[{ ].*`, 'gm');
  for (const [line, name = ''] of text.matchAll(lines)) {
    const match = /^[\w:]+(?:\{(.*)\})? (\S+)/.exec(line);
    if (match === null) continue;
    const labels: Record<string, string> = {};
    for (const [, label = '', value = ''] of (match[1] ?? '').matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g))
      labels[label] = value.replaceAll(/\\(.)/g, (_, escaped) => (escaped === 'n' ? '\n' : escaped));
    const samples = found.get(name) ?? [];
    samples.push({ labels, value: Number(match[2]?.replace('Inf', 'Infinity')) });
    found.set(name, samples);
  }
  return found;
}

/** The cumulative counts of a histogram, by upper bound. */
export type Histogram = ReadonlyMap<number, number>;

/** The buckets of a metric, summed over all other labels. */
export function histogramOf(samples: readonly Sample[] = []): Histogram {
  const buckets = new Map<number, number>();
  for (const { labels, value } of samples) {
    const bound = labels.le === '+Inf' ? Number.POSITIVE_INFINITY : Number(labels.le);
    buckets.set(bound, (buckets.get(bound) ?? 0) + value);
  }
  return buckets;
}

/** The quantile of the observations between two readings; `undefined` if there were none. */
export function quantileBetween(before: Histogram, after: Histogram, share: number): number | undefined {
  const bounds = [...after.keys()].sort((a, b) => a - b);
  const added = bounds.map((bound) => (after.get(bound) ?? 0) - (before.get(bound) ?? 0));
  const total = added.at(-1) ?? 0;
  if (total <= 0) return undefined;
  const wanted = total * share;
  const index = added.findIndex((count) => count >= wanted);
  const upper = bounds[index] ?? 0;
  const lower = index > 0 ? (bounds[index - 1] ?? 0) : 0;
  if (upper === Number.POSITIVE_INFINITY) return lower;
  const below = index > 0 ? (added[index - 1] ?? 0) : 0;
  return lower + ((upper - lower) * (wanted - below)) / ((added[index] ?? 0) - below);
}
