import { expect, it } from 'vitest';
import { TestCluster } from '../testdata/test-cluster.ts';

const disputed = { 2: [{ from: 1, to: 2 }] };

async function running() {
  const cluster = await TestCluster.started(1);
  const { leader } = cluster;
  const notes = leader.member.databaseNotes;
  return { cluster, leader, notes, stored: () => Buffer.from(leader.disk.contents(notes.path) ?? []).toString() };
}

it('a running member repeats a failed write of its notes until it succeeds', async () => {
  const { cluster, leader, notes, stored } = await running();
  leader.disk.faults = ({ path }) => (path.includes('recovery') ? { kind: 'fail', code: 'no-space' } : undefined);
  await expect(cluster.finish(notes.note({ disputed }))).rejects.toThrow();
  await cluster.clock.advance(12_000);
  expect(stored()).not.toContain('disputed');
  leader.disk.faults = undefined;
  await cluster.clock.advance(6000);
  expect(stored()).toContain('disputed');
});

it('a member that has stopped writes no notes, because the file belongs to its next start', async () => {
  const { cluster, leader, notes, stored } = await running();
  await leader.restart();
  await expect(cluster.finish(notes.note({ disputed }))).rejects.toThrow('server stopped');
  expect(stored()).not.toContain('disputed');
});
