import { globSync, readFileSync } from 'node:fs';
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

it('each note has one owner, and only the start and the guard of the log report events of the log', () => {
  const root = new URL('..', import.meta.url);
  const sources = globSync('**/*.ts', { cwd: root, exclude: ['**/*.test.ts', 'testdata'] }).sort();
  const filesWith = (call: RegExp) => sources.filter((path) => call.test(readFileSync(new URL(path, root), 'utf8')));
  const writersOf = (notes: string) => filesWith(new RegExp(`\\.note\\([^;]*\\b(${notes})\\b`));
  expect(writersOf('replacing')).toEqual(['boot/recovery-state.ts']);
  expect(writersOf('disputed')).toEqual(['tasks/comparison/disputes.ts']);
  expect(writersOf('yielded')).toEqual(['tasks/before-serving/origin-check.ts', 'tasks/before-serving/own-backups.ts']);
  expect(writersOf('leftBehind')).toEqual(['boot/force-new-cluster.ts']);
  expect(writersOf('hadForceFlag')).toEqual(['assembly/start-member.ts']);
  expect(writersOf('updatedTo')).toEqual(['tasks/before-serving/peer-url-update.ts']);
  expect(filesWith(/\b(changeDatabase|logAfter|databaseAfter)\(/)).toEqual([
    'boot/recovery-state.ts',
    'boot/statuses.ts',
  ]);
  expect(filesWith(/\.changeLog\(/).filter((path) => !/^boot\/[^/]+$/.test(path))).toEqual([
    'replica/voting/log-guard.ts',
  ]);
});
