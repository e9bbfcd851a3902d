import type { MemberProcess } from '../process/member-process.ts';

/**
 * Resolves once our running members have dropped the entries that they have applied by now, except those that they keep
 * for followers. They do that in the background, and late if the disk is busy. Writes must go on meanwhile.
 */
export async function droppedEntries(members: readonly MemberProcess[]): Promise<void> {
  const ours = members.filter(({ kind, isRunning }) => kind === 'quorate' && isRunning);
  const next = () => Promise.all(ours.map(({ log }) => log.waitFor('compacted Raft logs', 120_000, log.raw.length)));
  // The first may belong to a snapshot that began long ago.
  await next().then(next);
}
