import { spawn } from 'node:child_process';
import { readFileSync, renameSync } from 'node:fs';
import { inRepository } from '../../programs/repository.ts';
import { eventually, type Target } from '../suite/gateway.ts';
import type { World } from '../suite/world.ts';

const address = '127.0.0.1:9090';

/** Longer times in the rules are cut to this many minutes. */
const minutesMax = 15;

/** A real Prometheus with our rules, in which a minute of a rule takes only seconds. */
export class Prometheus {
  readonly #world: World;

  private constructor(world: World) {
    this.#world = world;
  }

  /** Resolves once it has scraped the targets. */
  static async start(world: World, targets: readonly Target[], minuteSeconds: number): Promise<Prometheus> {
    const rules = readFileSync(inRepository('deploy/prometheus/quorate.rules.yml'), 'utf8').replaceAll(
      /(?<=for: |\[)(\d+)([mh])\b/g,
      (_, count, unit) => `${Math.min(minutesMax, count * (unit === 'h' ? 60 : 1)) * minuteSeconds}s`,
    );
    // Storing every series would take more processor time than the members do.
    const names = [...new Set(rules.match(/\b[a-z]+_\w+/g)), 'etcd_network_peer_sent_failures_total'];
    const prometheus = new Prometheus(world);
    const job = {
      job_name: 'quorate',
      metric_relabel_configs: [{ source_labels: ['__name__'], regex: names.join('|'), action: 'keep' }],
    };
    const settings = {
      global: { scrape_interval: '1s', evaluation_interval: '1s' },
      rule_files: [world.file('rules.yml', rules)],
      scrape_configs: [{ ...job, file_sd_configs: [{ files: [prometheus.scrape(targets)] }] }],
    };
    // JSON is valid YAML.
    const flags = [`--config.file=${world.file('prometheus.yml', JSON.stringify(settings))}`];
    spawn('prometheus', [...flags, `--web.listen-address=${address}`, `--storage.tsdb.path=${world.folder}/tsdb`], {
      stdio: 'ignore',
      env: { ...process.env, GOMAXPROCS: '1', GOGC: '400' },
    });
    await eventually('scrape', async () => (await prometheus.query('up == 1')).length === targets.length);
    return prometheus;
  }

  /** Replaces the targets, as service discovery does. Returns the path of their list. */
  scrape(targets: readonly Target[]): string {
    const groups = targets.map(({ endpoint }) => ({ targets: [new URL(endpoint).host] }));
    const path = `${this.#world.folder}/targets.json`;
    renameSync(this.#world.file('targets.new', JSON.stringify(groups)), path);
    return path;
  }

  /** The labels of the series that an expression has now. */
  async query(expression: string): Promise<Record<string, string>[]> {
    const { result } = await this.#get<{ result: { metric: Record<string, string> }[] }>(
      `query?query=${encodeURIComponent(expression)}`,
    );
    return result.map(({ metric }) => metric);
  }

  /** The alerts that fire, as `condition/name`. Throws if a rule or its text cannot be evaluated. */
  async firing(): Promise<string[]> {
    type Rule = { name: string; state: string; lastError?: string; labels: { condition: string } };
    const { groups } = await this.#get<{ groups: { rules: Rule[] }[] }>('rules');
    const rules = groups.flatMap((group) => group.rules);
    const broken = rules.find((rule) => rule.lastError || JSON.stringify(rule).includes('error expanding template'));
    if (broken) throw new Error(`the rule ${broken.name} is broken: ${JSON.stringify(broken)}`);
    return rules.filter(({ state }) => state === 'firing').map(({ name, labels }) => `${labels.condition}/${name}`);
  }

  async #get<Data>(path: string): Promise<Data> {
    const response = (await (await fetch(`http://${address}/api/v1/${path}`)).json()) as { data: Data; error?: string };
    if (response.error) throw new Error(response.error);
    return response.data;
  }
}
