import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { scrape } from '../metrics/scrape.ts';
import type { MemberProcess } from '../process/member-process.ts';
import { inRepository } from '../programs/repository.ts';

const run = promisify(execFile);

/** The tested alerts, in the file that Prometheus loads. */
export const rulesFile = inRepository('deploy/prometheus/quorate.rules.yml');

/**
 * The real time between two scrapes. Prometheus is told that it was a minute, so that "for five minutes" does not take
 * that long.
 */
const scrapeMs = 1000;

/** Records scrapes of a cluster in promtool's format. */
export class Recording {
  readonly #names: ReadonlySet<string>;
  readonly #values = new Map<string, (number | undefined)[]>();
  #scrapes = 0;

  private constructor(names: ReadonlySet<string>) {
    this.#names = names;
  }

  /** Records only the metrics that the rules mention. */
  static async begin(): Promise<Recording> {
    const rules = await readFile(rulesFile, 'utf8');
    return new Recording(new Set(rules.match(/\b[a-z]\w*_\w+\b/g)));
  }

  /** Scrapes all members this many times. A member that does not answer counts as down. */
  async watch(members: readonly MemberProcess[], scrapes: number): Promise<void> {
    for (let n = 0; n < scrapes; n++) {
      const nextMs = performance.now() + scrapeMs;
      await Promise.all(members.map((member) => this.#scrape(member)));
      this.#scrapes++;
      await new Promise((resolve) => setTimeout(resolve, Math.max(0, nextMs - performance.now())));
    }
  }

  /** Repeats the last scrape this many times, without waiting. */
  hold(scrapes: number): void {
    for (const values of this.#values.values()) {
      for (let n = 0; n < scrapes; n++) values[this.#scrapes + n] = values[this.#scrapes - 1];
    }
    this.#scrapes += scrapes;
  }

  async #scrape(member: MemberProcess): Promise<void> {
    const at = this.#scrapes;
    const families = await scrape(member).catch(() => undefined);
    const note = (series: string, value: number) => {
      const target = `instance="${member.name}",job="quorate"`;
      const labelled = series.endsWith('}') ? `${series.slice(0, -1)},${target}}` : `${series}{${target}}`;
      const values = this.#values.get(labelled) ?? [];
      values[at] = value;
      this.#values.set(labelled, values);
    };
    note('up', Number(families !== undefined));
    for (const [name, { samples }] of families ?? []) {
      for (const [series, value] of samples) {
        if (this.#names.has(name) || this.#names.has(series.replace(/\{.*/, ''))) note(series, value);
      }
    }
  }

  /**
   * Has promtool check that no alert fires during the first `quiet` scrapes, and that the given alerts fire at the end.
   * Rejects with promtool's output if they do not.
   */
  async expectFiring(quiet: number, alerts: readonly string[]): Promise<void> {
    const folder = await mkdtemp(join(tmpdir(), 'quorate-alerts-'));
    const series = Array.from(this.#values, ([name, values]) => ({
      series: name,
      values: Array.from({ length: this.#scrapes }, (_, at) => values[at] ?? '_').join(' '),
    }));
    const firing = (filter: string) => `count by (alertname) (ALERTS{alertstate="firing"${filter}}) > bool 0`;
    const expected = [...alerts].sort().map((alert) => ({ labels: `{alertname="${alert}"}`, value: 1 }));
    const checks = [
      { expr: firing(''), eval_time: `${quiet - 1}m`, exp_samples: [] },
      {
        expr: firing(`, alertname=~"${alerts.join('|')}"`),
        eval_time: `${this.#scrapes - 1}m`,
        exp_samples: expected,
      },
    ];
    const tests = [{ interval: '1m', input_series: series, promql_expr_test: checks }];
    try {
      const path = join(folder, 'test.yml');
      // JSON is valid YAML.
      await writeFile(path, JSON.stringify({ rule_files: [rulesFile], evaluation_interval: '1m', tests }));
      await run('promtool', ['test', 'rules', path]);
    } finally {
      await rm(folder, { recursive: true });
    }
  }
}
