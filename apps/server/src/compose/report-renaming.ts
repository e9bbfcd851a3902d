import { shellWord } from '@quorate/go-text';
import type { Logger } from '@quorate/ports';
import type { ClusterMember } from '@quorate/snapshot/cluster';

/** What `snapshot restore` gives a member unless it is told otherwise. */
const restoredName = 'default';

/**
 * Warns if the data of a member was stored under another name than it has now. It may have been renamed, but it may
 * also have been started with the data of another member.
 */
export function reportRenaming(
  stored: (Pick<ClusterMember, 'name'> & Partial<ClusterMember>) | undefined,
  { name, dataDir }: { readonly name: string; readonly dataDir: string },
  logger: Pick<Logger, 'warn'>,
): void {
  // A member that has not published itself has no name.
  if (!stored?.name || stored.name === name) return;
  // After a restore without --name, no member has run on the data yet.
  if (stored.name === restoredName && stored.clientUrls?.length === 0) return;
  logger.warn(`the data of member "${stored.name}" is used by "${name}"`, {
    'data-dir': dataDir,
    'what-to-do': `unless you renamed the member, stop it and start it with --name ${shellWord(stored.name)}, or with its own --data-dir`,
  });
}
