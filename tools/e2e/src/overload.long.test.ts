import { setTimeout as sleep } from 'node:timers/promises';
import { status } from '@grpc/grpc-js';
import { expect, it } from 'vitest';
import { KvClient } from './client/kv-client.ts';
import { MaintenanceClient } from './client/maintenance-client.ts';
import { Cluster } from './process/cluster.ts';
import type { MemberOptions } from './process/member-process.ts';

/** Simulates a machine that handles 2 MiB a second: every member pauses before it applies an entry. */
const slow: MemberOptions = { environment: { GOFAIL_FAILPOINTS: 'beforeApplyOneEntryNormal=sleep("15ms")' } };
const value = 'v'.repeat(32 * 1024);
/**
 * Each writer sends its next put once the last one is answered. New writers join until some puts are refused. All of
 * them together would need ten times the capacity.
 */
const writersMax = 1000;
const newWriterMs = 30;
const leaseId = '7';
const leaseSeconds = 10;

/** Calls a member's JSON gateway. Returns only the first message of a stream. */
async function ask(endpoint: string, path: string, body: object): Promise<Record<string, unknown>> {
  const response = await fetch(`${endpoint}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) });
  return JSON.parse((await response.text()).split('\n')[0] ?? '');
}

it('with several times its capacity in load, a cluster serves what it can, rejects the rest immediately, and keeps leader and leases', async () => {
  await using cluster = await Cluster.start([slow, slow, slow]);
  const [endpoint = ''] = cluster.endpoints;
  const terms = () =>
    Promise.all(
      cluster.endpoints.map(async (each) => {
        const client = new MaintenanceClient(each);
        return client
          .status(30_000)
          .then(({ raftTerm }) => raftTerm, String)
          .finally(() => client.close());
      }),
    );
  const termsBefore = await terms();
  await ask(endpoint, 'lease/grant', { ID: leaseId, TTL: leaseSeconds });
  await ask(endpoint, 'kv/put', { key: btoa('leased'), value: btoa('kept'), lease: leaseId });

  const client = new KvClient(endpoint);
  const outcomes = new Map<string, number>();
  const count = (outcome: string) => outcomes.set(outcome, (outcomes.get(outcome) ?? 0) + 1);
  // etcd sends this error without a specific code. Go's client recognises it by the text.
  const refusal = `${status.UNKNOWN}: etcdserver: too many requests`;
  let isOver = false;
  const write = async (writer: number) => {
    while (!isOver) {
      const error = await client.put(`k${writer}`, value).then(
        () => undefined,
        (reason) => reason,
      );
      count(error ? `${error.code}: ${error.details}` : 'accepted');
      // A refused writer retries soon, but not in a tight loop, which would only measure this process.
      if (error) await sleep(100);
    }
  };
  const load = (async () => {
    const writers: Promise<void>[] = [];
    while (!isOver) {
      if (writers.length < writersMax) writers.push(write(writers.length));
      await sleep(newWriterMs);
    }
    await Promise.all(writers);
  })();
  let renewals = 0;
  while (renewals < 4 || (outcomes.get('accepted') ?? 0) < 50 || (outcomes.get(refusal) ?? 0) < 200) {
    const renewed = await ask(endpoint, 'lease/keepalive', { ID: leaseId });
    expect(renewed).toMatchObject({ result: { TTL: String(leaseSeconds) } });
    renewals++;
    expect(await (await fetch(`${endpoint}/health`)).json()).toMatchObject({ health: 'true' });
  }
  isOver = true;
  await load;
  expect([...outcomes.keys()].sort()).toEqual([refusal, 'accepted']);
  expect(await client.range('leased')).toMatchObject(new Map([['leased', { value: 'kept' }]]));
  expect(await terms()).toEqual(termsBefore);
  client.close();
  cluster.assertCleanLogs();
});
