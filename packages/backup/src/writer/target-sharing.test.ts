import { SimulatedDisk } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { FaultyTarget } from '../testdata/faulty-target.ts';
import { LoggedCluster, offeredIn } from '../testdata/logged-cluster.ts';
import type { BackupWriter } from './backup-writer.ts';

/** The members `a` and `b` with the same data. `a` leads, and has the cluster's target. */
async function twoMembers() {
  const cluster = await LoggedCluster.create();
  const writers = new Map<string, BackupWriter | undefined>([['b', undefined]]);
  const state = { leader: 'a', probes: 0 };
  const start = (memberId: string, target = cluster.target) => {
    cluster.restart({ memberId });
    writers.get(memberId)?.stop();
    const writer = cluster.start({
      target,
      memory: { disk: new SimulatedDisk(), path: '/place' },
      isResponsible: () => state.leader === memberId,
      async askOthers(probe) {
        if (probe !== '') state.probes++;
        const others = [...writers].filter(([id]) => id !== memberId);
        return new Map(await Promise.all(others.map(async ([id, other]) => [id, await other?.report(probe)] as const)));
      },
    });
    writers.set(memberId, writer);
    return writer;
  };
  return { cluster, clock: cluster.clock, writers, state, start, a: start('a') };
}

it('a target that another member does not see gives no newest state, although its leader is gone', async () => {
  const { cluster, clock, state, start, a } = await twoMembers();
  start('b', new FaultyTarget(clock));
  await cluster.write(5);
  await clock.advance(10_000);
  expect(a.status).toMatchObject({ unsharedMembers: ['b'], missingMs: expect.toSatisfy((ms) => ms > 0) });
  const { content } = cluster;
  a.stop();
  state.leader = 'b';
  await cluster.write(20);
  const refusal = await cluster.restore().catch((error) => error);
  expect(refusal).toMatchObject({ code: 'uncertain', message: expect.stringContaining('If member b has led since') });
  expect((await cluster.restore({ point: offeredIn(refusal)[0] ?? '' })).content).toEqual(content);
  expect((await cluster.restore({ revision: 4, needsState: false })).revision).toBe(4);
});

it('a copy of the target is not taken for the target', async () => {
  const { cluster, clock, start, a } = await twoMembers();
  start('b');
  await cluster.write(20);
  const copy = new FaultyTarget(clock);
  for (const [name, content] of cluster.target.objects) copy.objects.set(name, content);
  start('b', copy);
  await clock.advance(7000);
  expect(a.status.unsharedMembers).toEqual(['b']);
});

it.each(['shares the target', 'is removed'])(
  'the note stays while the member is down, and goes once it %s',
  async (how) => {
    const { cluster, clock, writers, start, a } = await twoMembers();
    const b = start('b', new FaultyTarget(clock));
    await cluster.write(10);
    b.stop();
    writers.set('b', undefined);
    await clock.advance(30_000);
    await expect(cluster.restore()).rejects.toThrow('not all members share');
    if (how === 'is removed') writers.delete('b');
    else start('b');
    await clock.advance(7000);
    expect(a.status).toMatchObject({ unsharedMembers: [], missingMs: 0 });
    expect((await cluster.restore()).content).toEqual(cluster.content);
  },
);

it('members that share a target, are silent or cannot read it cause no note, and few probes', async () => {
  const { cluster, clock, state, start } = await twoMembers();
  await cluster.write(20);
  expect(state.probes).toBe(0);
  start('b');
  await clock.advance(120_000);
  expect(state.probes).toBeLessThanOrEqual(2);
  start('b', Object.assign(new FaultyTarget(clock), { has: () => Promise.reject(new Error('down')) }));
  await clock.advance(20_000);
  expect([...cluster.target.named('unshared'), ...cluster.target.named('probe')]).toEqual([]);
});
