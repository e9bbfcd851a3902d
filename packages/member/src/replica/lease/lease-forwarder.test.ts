import { VirtualClock } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import type { RenewalOutcome } from '../peers/peer-transport.ts';
import { LeaseForwarder } from './lease-forwarder.ts';

/** A follower whose requests wait until the test responds to them. */
function follower(kind: 'batching' | 'etcd') {
  const clock = new VirtualClock();
  const requests: ({ readonly ids: readonly bigint[] } & PromiseWithResolvers<RenewalOutcome[]>)[] = [];
  const send = (ids: readonly bigint[]) => {
    const request = { ids, ...Promise.withResolvers<RenewalOutcome[]>() };
    requests.push(request);
    return request.promise;
  };
  const forwarder = new LeaseForwarder<number>({
    clock,
    sendBatch: send,
    sendOne: async (id) => Number((await send([id]))[0]),
    takesBatches: () => kind === 'batching',
    singlesMax: 192,
  });
  const renew = (id: number, deadlineMs = 7000) => forwarder.ask(BigInt(id), deadlineMs).catch(({ code }) => code);
  const renewMany = (count: number) => Array.from({ length: count }, (_, id) => renew(id));
  /** Each in a turn of its own. */
  const renewInTurns = async (count: number) => {
    const renewals = [];
    for (let id = 0; id < count; id++) {
      renewals.push(renew(id));
      await clock.runTurns();
    }
    return renewals;
  };
  return { clock, forwarder, requests, renew, renewMany, renewInTurns };
}

it('the leases of one turn share a request', async () => {
  const { clock, requests, renewMany } = follower('batching');
  renewMany(3);
  await clock.runTurns();
  expect(requests.map(({ ids }) => ids)).toEqual([[0n, 1n, 2n]]);
});

it('a renewal does not share a request that was sent before it, but those that wait share the next', async () => {
  const { clock, requests, renew } = follower('batching');
  const renewals = [renew(5)];
  await clock.runTurns();
  renewals.push(renew(5), renew(5));
  for (const [at, ttl] of [10, 20].entries()) {
    requests[at]?.resolve([ttl]);
    await clock.runTurns();
  }
  expect([await Promise.all(renewals), requests.length]).toEqual([[10, 20, 20], 2]);
});

it('renewals that wait go in one request, and each gets its own outcome', async () => {
  const { clock, requests, renewInTurns } = follower('batching');
  const renewals = await renewInTurns(11);
  requests[0]?.resolve([1]);
  await clock.runTurns();
  expect(requests[8]?.ids).toEqual([8n, 9n, 10n]);
  requests[8]?.resolve(['not-found', 'undecided', 30]);
  expect(await Promise.all(renewals.slice(8))).toEqual([undefined, 'timeout', 30]);
});

it('a renewal whose callers have all given up is not sent', async () => {
  const { clock, requests, renew, renewMany } = follower('etcd');
  renewMany(192);
  const stale = renew(200, 1000);
  void Promise.all([renew(201, 1000), renew(201, 3000)]);
  await clock.advance(2000);
  requests[0]?.resolve([1]);
  await clock.runTurns();
  expect(await stale).toBe('timeout');
  expect(requests.slice(192).map(({ ids }) => ids)).toEqual([[201n]]);
});

it('after a proxy has refused a batch, each renewal has a request of its own, as at etcd', async () => {
  const { clock, requests, renew, renewMany } = follower('batching');
  const refused = renew(100);
  await clock.runTurns();
  requests[0]?.resolve(undefined as never);
  expect(await refused).toBe('timeout');
  renewMany(20);
  await clock.runTurns();
  expect(requests).toHaveLength(21);
});

it('no renewal waits for a former leader, or takes its late response', async () => {
  const { clock, forwarder, requests, renew, renewInTurns } = follower('batching');
  const renewals = [...(await renewInTurns(20)), renew(0)];
  forwarder.close();
  requests[0]?.resolve([10]);
  expect(new Set(await Promise.all(renewals))).toEqual(new Set(['not-primary-lessor']));
  await clock.runTurns();
  expect(requests).toHaveLength(8);
});
