import { adviceOf } from '@quorate/diagnosis/internal/conditions';
import type { ClusterMember } from '@quorate/member';
import type { Logger } from '@quorate/ports';
import { shellWord } from '@quorate/ports/internal';
import { hexId } from '@quorate/protocol';
import { type EtcdUrl, urlTexts } from '../config/etcd-url.ts';

/** What `snapshot restore` gives a member unless it is told otherwise. */
const restoredName = 'default';
const restoredPeerUrl = 'http://localhost:2380';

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

/**
 * Warns if a restore left the member with the default peer URL although it advertises another. It works alone, but a
 * member that joins later would look for it on its own machine.
 */
export function reportRestoredPeerUrl(
  stored: Pick<ClusterMember, 'id' | 'peerUrls'> | undefined,
  advertised: readonly EtcdUrl[],
  logger: Pick<Logger, 'warn'>,
): void {
  const urls = urlTexts(advertised);
  if (stored?.peerUrls.join() !== restoredPeerUrl || urls.includes(restoredPeerUrl)) return;
  logger.warn(`the cluster knows this member by the default peer URL, ${restoredPeerUrl}`, {
    'what-to-do': adviceOf({ key: 'peer-urls-differ/restored', id: hexId(stored.id), urls: urls.join() }),
  });
}
