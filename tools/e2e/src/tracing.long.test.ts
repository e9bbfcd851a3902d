import { findRealEtcd } from '@quorate/real-etcd';
import { expect, it } from 'vitest';
import { Cluster } from './process/cluster.ts';
import { MemberProcess } from './process/member-process.ts';
import { type CollectedSpan, TraceCollector } from './tracing/trace-collector.ts';
import { TracingClient } from './tracing/traced-requests.ts';

const etcd = findRealEtcd('etcd', '3.7');
const remark = 'missing' in etcd ? ` (not compared: ${etcd.missing})` : '';

const tracingFlags = (collector: TraceCollector, instance: string) => [
  '--enable-distributed-tracing',
  `--distributed-tracing-address=${collector.address}`,
  '--distributed-tracing-service-name=store',
  `--distributed-tracing-instance-id=${instance}`,
];

/** Spans that etcd does not have. They show the steps of a write. */
const stepNames = new Set(['log_append', 'log_fsync', 'peer_append', 'leader_append', 'apply']);

/** Describes a member's spans for one request of each kind, one line per span. */
async function linesOf(program?: readonly string[]): Promise<string[]> {
  await using collector = await TraceCollector.start();
  const flags = tracingFlags(collector, 'one');
  {
    await using member = await MemberProcess.single({ flags, ...(program ? { program } : {}) });
    using client = new TracingClient(member.endpoint);
    await client.oneOfEach();
    // A request's own span is the last of its spans to end.
    await collector.received(7, 'etcdserverpb.');
  }
  const names = new Map(collector.spans.map((span) => [span.id, span.name]));
  return collector.spans
    .filter(({ name }) => !stepNames.has(name))
    .map(({ name, parentId, attributes, events, service, instance }) =>
      JSON.stringify({
        name,
        in: names.get(parentId),
        service,
        instance,
        events,
        attributes: sorted(attributes),
      }),
    )
    .sort();
}

function sorted(attributes: CollectedSpan['attributes']): unknown {
  return Object.entries(attributes)
    .filter(([name]) => !/^(network|client|server|rpc)\./.test(name))
    .sort();
}

it(`a member's spans have etcd's names, attributes and events${remark}`, async () => {
  const ours = await linesOf();
  expect(ours.filter((line) => line.includes('"name":"etcdserverpb.'))).toHaveLength(7);
  expect(ours.find((line) => line.startsWith('{"name":"put"'))).toBe(
    '{"name":"put","in":"etcdserverpb.KV/Put","service":"store","instance":"one",' +
      '"events":["Send raft proposal","Receive raft result"],"attributes":[["key","a"]]}',
  );
  if ('path' in etcd) expect(ours).toEqual(await linesOf([etcd.path]));
});

it('the spans of a write show the time in the log, the disk, the other members and the state, on all members', async () => {
  await using collector = await TraceCollector.start();
  const traces: string[][] = [];
  {
    const members = ['m1', 'm2', 'm3'].map((name) => ({ flags: tracingFlags(collector, name) }));
    await using cluster = await Cluster.start(members);
    for (const endpoint of cluster.endpoints) {
      using client = new TracingClient(endpoint);
      const ids: string[] = [];
      while (ids.length < 5) ids.push(await client.put('k'));
      traces.push(ids);
    }
    await collector.received(traces.flat().length, 'etcdserverpb.');
    await collector.received(2, 'peer_append');
  }
  const stepsIn = (traceId: string) => stepsOf(collector.spans.filter((span) => span.traceId === traceId));
  const steps = traces.map((ids) => ids.map(stepsIn).reduce((most, each) => (each.length > most.length ? each : most)));
  const atLeader = steps.filter((names) => names.includes('put/peer_append'));
  expect(atLeader).toHaveLength(1);
  const common = ['put/apply', 'put/log_append', 'put/log_append/log_fsync'];
  expect(atLeader[0]).toEqual([...common, 'put/peer_append', 'put/peer_append']);
  // The follower outside the fastest quorum may apply a write before it logs it, which then is no step of that write.
  const [outside, inside] = steps.filter((each) => each !== atLeader[0]).sort((a, b) => a.length - b.length);
  expect(inside).toEqual([...common, 'put/leader_append'].sort());
  expect([inside, ['put/apply', 'put/leader_append']]).toContainEqual(outside);
});

/** The paths of the steps within a put's trace. */
function stepsOf(spans: readonly CollectedSpan[]): string[] {
  const byId = new Map(spans.map((span) => [span.id, span]));
  const pathOf = ({ name, parentId }: CollectedSpan): string => {
    const parent = byId.get(parentId);
    return parent && name !== 'put' ? `${pathOf(parent)}/${name}` : name;
  };
  expect(spans.every(({ startNs, endNs }) => startNs <= endNs)).toBe(true);
  return spans
    .map(pathOf)
    .filter((path) => path.startsWith('put/'))
    .sort();
}
