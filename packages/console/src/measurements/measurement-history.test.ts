import { expect, it } from 'vitest';
import { historyIntervalMs, MeasurementHistory } from './measurement-history.ts';

function metrics(writes: number, memory: number): string {
  return [
    `grpc_server_handled_total{grpc_code="OK",grpc_method="Put"} ${writes}`,
    `grpc_server_handled_total{grpc_code="ResourceExhausted",grpc_method="Put"} ${7 * writes}`,
    `etcd_disk_wal_fsync_duration_seconds_bucket{le="0.001"} 0`,
    `etcd_disk_wal_fsync_duration_seconds_bucket{le="0.002"} ${writes}`,
    `etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} ${writes}`,
    `etcd_server_request_duration_seconds_bucket{success="true",type="Put",le="0.004"} 0`,
    `etcd_server_request_duration_seconds_bucket{success="true",type="Put",le="0.008"} ${writes}`,
    `etcd_server_request_duration_seconds_bucket{success="true",type="Compaction",le="0.008"} 0`,
    `etcd_server_request_duration_seconds_bucket{success="true",type="Compaction",le="+Inf"} ${10 * writes}`,
    `process_resident_memory_bytes ${memory}`,
    'etcd_mvcc_db_total_size_in_bytes 4096',
  ].join('\n');
}

it('the last six hours are kept, as rates and latencies', () => {
  const history = new MeasurementHistory();
  const count = 2000;
  for (let i = 0; i <= count; i++) history.add(metrics(i * 30, i * 1000), i * historyIntervalMs);
  const { names, rows } = history.respond(count * historyIntervalMs);
  expect(names).toEqual([
    'writes',
    'reads',
    'logSync',
    'commit',
    'peer',
    'memory',
    'database',
    'writeLatency',
    'readLatency',
  ]);
  expect(rows.length * historyIntervalMs).toBe(6 * 3_600_000);
  expect(rows.at(-1)).toEqual([0, 2, 0, 1.99, null, null, 2_000_000, 4100, 7.96, null]);
  expect(rows.at(-2)).toEqual([15, 2, 0, 1.99, null, null, 2_000_000, 4100, 7.96, null]);
  expect(rows[0]?.[0]).toBe(6 * 3600 - 15);
});
