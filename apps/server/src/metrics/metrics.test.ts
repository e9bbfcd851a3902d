import { readFileSync } from 'node:fs';
import type { ServerMetrics } from '@quorate/grpc-server';
import { CallMetrics } from '@quorate/grpc-server/etcd';
import { exponentialBounds } from '@quorate/ports';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type EmbeddedMember, startMember } from '../embed/start-member.ts';
import { clientMetrics } from './client-metrics.ts';
import { formatGoFloat } from './go-float.ts';
import { MetricRegistry } from './metric-registry.ts';

interface Row {
  readonly name: string;
  readonly type: string;
  readonly labels: string[];
  readonly bounds: number[];
  readonly optional: boolean;
}

/** Reads the list of etcd's metrics. */
function etcdMetrics(): Row[] {
  const text = readFileSync(new URL('testdata/etcd-metrics.txt', import.meta.url), 'utf8');
  const rows = text.matchAll(/^(\w+)(\??) (\w+)(?: \{(.*)\})?(?: (\S+) (\S+) (\S+))?$/gm);
  return [...rows].map(([, name = '', mark, type = '', labels, start, factor, count]) => ({
    name,
    type,
    optional: mark === '?',
    labels: labels?.split(',') ?? [],
    bounds: type === 'histogram' ? exponentialBounds(Number(start), Number(factor), Number(count)) : [],
  }));
}

describe('the metrics of a member', () => {
  let member: EmbeddedMember;
  let text = '';
  beforeAll(async () => {
    member = await startMember({ inMemory: true, flags: { metrics: 'extensive' } });
    const key = Buffer.from('k').toString('base64');
    for (const call of ['put', 'range']) {
      await fetch(`${member.clientUrl}/v3/kv/${call}`, { method: 'POST', body: JSON.stringify({ key }) });
    }
    text = await (await fetch(`${member.clientUrl}/metrics`)).text();
  });
  afterAll(() => member.stop());

  it('have etcd’s names, types, labels and buckets', () => {
    const rows = etcdMetrics();
    expect(rows.length).toBeGreaterThan(90);
    for (const row of rows) {
      if (row.optional && !text.includes(`# TYPE ${row.name} `)) continue;
      expect(new RegExp(`^# TYPE ${row.name} (.*)$`, 'm').exec(text)?.[1], row.name).toBe(row.type);
      const suffix = row.type === 'histogram' ? '_count' : '';
      const series = new RegExp(`^${row.name}${suffix}(?:\\{(.*)\\})? `, 'm').exec(text);
      expect(series, row.name).not.toBeNull();
      const labels = [...(series?.[1] ?? '').matchAll(/(\w+)="/g)].map(([, label]) => label);
      expect(labels, row.name).toEqual(row.labels);
      if (row.type !== 'histogram' || row.labels.length > 0) continue;
      const bounds = [...text.matchAll(new RegExp(`^${row.name}_bucket\\{le="(.*)"\\}`, 'gm'))].map(([, le]) => le);
      expect(bounds, row.name).toEqual([...row.bounds.map(formatGoFloat), '+Inf']);
    }
  });

  it('show whole numbers without a point, and versions as etcd does', () => {
    for (const line of [
      'etcd_mvcc_put_total 1',
      'etcd_server_version{server_version="3.7.1"} 1',
      'etcd_cluster_version{cluster_version="3.7"} 1',
      'etcd_server_feature_enabled{name="FastLeaseKeepAlive",stage="BETA"} 1',
      `go_info{version="node-${process.version}"} 1`,
    ]) {
      expect(text).toContain(`\n${line}\n`);
    }
  });

  it('of the runtime have the names that dashboards use', () => {
    for (const name of [
      'go_goroutines',
      'go_threads',
      'go_memstats_heap_sys_bytes',
      'process_open_fds',
      'os_fd_used',
    ]) {
      expect(Number(new RegExp(`^${name} (.*)$`, 'm').exec(text)?.[1]), name).toBeGreaterThan(0);
    }
    expect(text).toContain('go_gc_duration_seconds_count ');
    expect(text).toMatch(/^quorate_event_loop_delay_seconds\{quantile="0.99"\} /m);
  });

  it('are measured regularly for the charts of the console', async () => {
    const response = await (await fetch(`${member.clientUrl}/metrics/history`)).json();
    expect(response).toEqual({
      names: ['writes', 'reads', 'logSync', 'commit', 'peer', 'memory', 'database', 'writeLatency', 'readLatency'],
      rows: [],
    });
  });

  it('include call durations if they are extensive', () => {
    expect(text).toMatch(/^grpc_server_handling_seconds_count\{grpc_method="Put",.*grpc_type="unary"\} 1$/m);
  });
});

it('gRPC counts every method and code from zero', () => {
  const calls = new CallMetrics();
  const slot = calls.addMethod({
    service: 'etcdserverpb.Watch',
    method: 'Watch',
    kind: 'bidi_stream',
    path: '/etcdserverpb.Watch/Watch',
  });
  calls.started(slot);
  calls.handled(slot, 1);
  calls.received(slot, 10);
  const services = {
    metrics: () => ({ ...calls.snapshot(), openConnections: 0, http2: {} }) as ServerMetrics,
    clientVersions: { snapshot: () => [] },
    watchMeasures: {},
  };
  const group = clientMetrics(services as unknown as Parameters<typeof clientMetrics>[0], false);
  const families = group.families.filter(({ name }) => name.startsWith('grpc_'));
  const text = new MetricRegistry([{ families }]).text();
  const labels = 'grpc_method="Watch",grpc_service="etcdserverpb.Watch",grpc_type="bidi_stream"';
  expect(text).toContain(`grpc_server_started_total{${labels}} 1\n`);
  expect(text).toContain(`grpc_server_handled_total{grpc_code="Canceled",${labels}} 1\n`);
  expect(text).toContain(`grpc_server_handled_total{grpc_code="OK",${labels}} 0\n`);
  expect(text).toContain(`grpc_server_msg_received_total{${labels}} 1\n`);
  expect(text).not.toContain('grpc_server_handling_seconds');
});
