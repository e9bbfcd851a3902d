import { silentLogger } from '@quorate/ports';
import { expect, it } from 'vitest';
import { TestCluster } from '../../testdata/test-cluster.ts';
import type { BackupSettings } from '../member-backups.ts';
import { requireNoOwnBackups } from './own-backups.ts';

it('the only member stays down if a slow target shows its backups after it has started', async () => {
  const cluster = await TestCluster.started(1);
  const { leader, clock } = cluster;
  const { member } = leader;
  const listing = Promise.withResolvers<number>();
  const initialCluster = { members: new Map([['m1', ['http://m1:2380']]]), founding: undefined };
  const settings = { name: 'm1', dataDirectory: '/data', initialCluster, backup: { to: '/backups' } as BackupSettings };
  const backups = { newestRevision: () => listing.promise };
  await cluster.finish(requireNoOwnBackups({ member, settings, backups, clock, log: { named: () => silentLogger } }));
  listing.resolve(7);
  await clock.runUntil(() => leader.end !== undefined, 1000);
  leader.crash();
  // Its log is no longer new, so only the note keeps it from serving an empty store.
  await leader.start();
  expect(leader.member.databaseNotes.notes.yielded).toContain('has backups of this cluster up to revision 7');
});
