import type { MemberProcess } from '../process/member-process.ts';

/** A scraped metric family. */
export interface ScrapedFamily {
  readonly type: string;
  /** The label names, except `le` and `quantile`. */
  readonly labels: ReadonlySet<string>;
  /** The values by the full name of their series. */
  readonly samples: ReadonlyMap<string, number>;
}

/** A member's metrics, by family. */
export async function scrape(member: MemberProcess): Promise<Map<string, ScrapedFamily>> {
  const response = await fetch(`${member.endpoint}/metrics`, { signal: AbortSignal.timeout(10_000) });
  return parseMetrics(await response.text());
}

/** The first sample of one of a member's metric families. */
export async function gaugeOf(member: MemberProcess, name: string): Promise<number | undefined> {
  return [...((await scrape(member)).get(name)?.samples.values() ?? [])][0];
}

/** Parses Prometheus's text format. Throws if a line is invalid. */
export function parseMetrics(text: string): Map<string, ScrapedFamily> {
  const families = new Map<string, { type: string; labels: Set<string>; samples: Map<string, number> }>();
  let family: { type: string; labels: Set<string>; samples: Map<string, number> } | undefined;
  for (const line of text.split('\n')) {
    const [, name, type] = /^# TYPE (\S+) (\S+)$/.exec(line) ?? [];
    if (name !== undefined && type !== undefined) {
      family = { type, labels: new Set(), samples: new Map() };
      families.set(name, family);
    }
    if (line === '' || line.startsWith('#')) continue;
    const [, series, value] = /^(\S+?(?:\{.*\})?) (\S+)$/.exec(line) ?? [];
    if (series === undefined || family === undefined) throw new Error(`no line of a scrape: ${line}`);
    family.samples.set(series, Number(value?.replace('Inf', 'Infinity')));
    for (const [, label = ''] of series.matchAll(/[{,](\w+)="/g)) {
      if (label !== 'le' && label !== 'quantile') family.labels.add(label);
    }
  }
  return families;
}

/** Scrapes a cluster's metrics to find out which families change. */
export class MetricsWatch {
  /** Every family seen so far, with its labels. */
  readonly families = new Map<string, { readonly type: string; readonly labels: Set<string> }>();
  readonly moved = new Set<string>();
  readonly #first = new Map<string, number>();

  /** Scrapes the members that answer. */
  async look(members: readonly MemberProcess[]): Promise<void> {
    await Promise.all(
      members.map(async (member) => {
        const families = await scrape(member).catch(() => undefined);
        for (const [name, family] of families ?? []) this.#note(`${member.name}/${member.starts}`, name, family);
      }),
    );
  }

  #note(process: string, name: string, { type, labels, samples }: ScrapedFamily): void {
    const known = this.families.get(name) ?? { type, labels: new Set<string>() };
    this.families.set(name, known);
    for (const label of labels) known.labels.add(label);
    for (const [series, value] of samples) {
      const key = `${process}/${series}`;
      // Counters start at zero with the process, and a series with labels starts at zero with its first event.
      if (!this.#first.has(key)) this.#first.set(key, type === 'gauge' && labels.size === 0 ? value : 0);
      if (this.#first.get(key) !== value) this.moved.add(name);
    }
  }
}
