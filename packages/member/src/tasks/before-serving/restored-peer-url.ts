import type { Logger } from '@quorate/ports';
import type { Replica } from '../../replica/replica.ts';

/** What a restore without flags gives the only member. */
const defaultPeerUrl = 'http://localhost:2380';

/**
 * Stores the advertised peer URLs of a member that was restored alone and without flags. It works without them, but a
 * member that joins later would look for it on its own machine. After a failure, the next start tries again.
 */
export async function storeAdvertisedPeerUrls(member: Replica, peerUrls: readonly string[], logger: Logger) {
  const [only, ...others] = member.state.membership.list();
  if (others.length > 0 || only?.peerUrls.join() !== defaultPeerUrl || peerUrls.includes(defaultPeerUrl)) return;
  await member.membershipRequests.update(member.id, peerUrls).then(
    () => logger.info('stored the advertised peer URLs in place of the default', { 'peer-urls': peerUrls }),
    (error) => logger.warn('cannot store the advertised peer URLs', { error: String(error) }),
  );
}
