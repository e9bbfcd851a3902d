import { LatencyHistogram } from '../statistics/latency-histogram.ts';
import { CallLoop } from './call-loop.ts';
import type { GeneratorReport, GeneratorTask } from './generator-task.ts';
import { openConnection } from './open-connection.ts';
import { FillMaker } from './request-maker.ts';
import { reportOf } from './run-calls.ts';

/** Writes every key once, in txns with many puts. The report counts puts, but its latencies are those of txns. */
export async function runFill(task: Extract<GeneratorTask, { kind: 'fill' }>): Promise<GeneratorReport> {
  const [endpoint] = task.endpoints;
  if (endpoint === undefined) throw new Error('no endpoint to fill');
  const connections = await Promise.all(Array.from({ length: task.connections }, () => openConnection(endpoint)));
  const requests = new FillMaker(task);
  const histogram = new LatencyHistogram();
  const startedMs = performance.now();
  const onResponse = (latencyMicros: number): boolean => {
    histogram.record(latencyMicros);
    return !requests.isDone;
  };
  const loops = connections.flatMap((connection) =>
    Array.from({ length: task.streams }, () => new CallLoop(connection, endpoint, requests, onResponse).run()),
  );
  await Promise.all(loops);
  const report = reportOf(histogram, (performance.now() - startedMs) / 1000);
  for (const connection of connections) connection.destroy();
  return { ...report, requests: task.keys };
}
