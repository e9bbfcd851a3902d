import { readFileSync } from 'node:fs';
import { findRealEtcd } from '@quorate/real-etcd';
import { expect, it } from 'vitest';
import { busyFlags, disarm, everyKindOfFault, everyKindOfTraffic } from './metrics/everything.ts';
import { MetricsWatch } from './metrics/scrape.ts';
import { Cluster } from './process/cluster.ts';
import type { MemberOptions } from './process/member-process.ts';
import { inRepository } from './programs/repository.ts';

/** Metric families that change in etcd but cannot change here, with the reason. */
const withoutCounterpart: readonly (readonly [RegExp, string])[] = [
  [/^go_memstats_|^go_threads$/, 'Go’s memory and threads, which Node has otherwise'],
  [/^etcd_debugging_store_/, 'there is no v2 store'],
];

/** Gauges of momentary states, and a count of delays on a busy machine. They change only by chance. */
const momentary =
  /_inflights?(_total)?$|_in_progress_total$|_pending(_events_total)?$|_slow_watcher_total$|_open_read_transactions$|_heartbeat_send_failures_total$/;

/**
 * The metrics in the dashboard and the alerts, except those that need growth, TLS, `--backup-to`, `--metrics-names`, or
 * a second cluster, which a scenario of signals has.
 */
function metricsShown(): string[] {
  const texts = ['deploy/grafana/quorate.json', 'deploy/prometheus/quorate.rules.yml'].map((path) =>
    readFileSync(inRepository(path), 'utf8'),
  );
  const names = texts.join().match(/\b(?:etcd|grpc_server|quorate|process)_\w+/g) ?? [];
  return [...new Set(names.map((name) => name.replace(/_bucket$/, '')))].filter(
    (name) => !/^quorate_(backup|certificate|foreign|peer_urls|prefix|space|user)_/.test(name),
  );
}

/** Only these may stay constant: momentary gauges, limits, identities, and what the scenarios of signals move. */
const mayStandStill = new RegExp(
  `${momentary.source}|_quota_backend_bytes$|_log_lines_lost_total$|_database_(damaged|repairs)$|_differing_(members|state)$|_(stalled|lag)_seconds$|_log_failing$|_start_problems$|_memory_is_short$|_is_learner$|_max_fds$|_(build_info|recent_events|holds_cluster_version|server_version|server_id|start_time_seconds)$`,
);

/** Puts a cluster through every kind of request and fault, and reports which families it has and which changed. */
async function metricsOf(options: MemberOptions): Promise<MetricsWatch> {
  const watch = new MetricsWatch();
  await using cluster = await Cluster.start([options, options, options]);
  await watch.look(cluster.members);
  await everyKindOfTraffic(cluster, watch);
  await watch.look(cluster.members);
  await disarm(cluster);
  await everyKindOfFault(cluster, options, watch);
  return watch;
}

const etcd = findRealEtcd('etcd', '3.7');
const remark = 'missing' in etcd ? ` (not compared: ${etcd.missing})` : '';

it(`after traffic and faults of every kind, every family that moves on etcd has moved${remark}`, async () => {
  const ours = await metricsOf({ flags: busyFlags });
  expect(metricsShown().filter((name) => !ours.families.has(name))).toEqual([]);
  expect(metricsShown().filter((name) => !mayStandStill.test(name) && !ours.moved.has(name))).toEqual([]);
  if ('missing' in etcd) return;
  const theirs = await metricsOf({ kind: 'etcd', program: [etcd.path], flags: busyFlags });
  const isExpected = (name: string) => !withoutCounterpart.some(([pattern]) => pattern.test(name));
  const expected = [...theirs.families].filter(([name]) => isExpected(name));
  const shapes = (families: MetricsWatch['families']) =>
    Object.fromEntries(
      expected.map(([name]) => {
        const family = families.get(name);
        return [name, family && `${family.type} of ${[...family.labels].sort().join(', ')}`];
      }),
    );
  expect(shapes(ours.families)).toEqual(shapes(theirs.families));
  const moving = [...theirs.moved].filter((name) => isExpected(name) && !momentary.test(name));
  expect(moving.filter((name) => !ours.moved.has(name)).sort()).toEqual([]);
}, 600_000);
