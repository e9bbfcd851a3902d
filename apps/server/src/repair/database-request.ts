import type { IncomingMessage } from 'node:http';
import type { Member } from '@quorate/member';
import type { ServerConfig } from '../config/server-config.ts';
import type { PeerClient } from '../peer/client/peer-client.ts';
import { PeerRequestError, type PeerRequests } from '../peer/listener/peer-requests.ts';

/** After this status, a member of any release asks at the client port, whose rules then apply. */
const notFound = 404;

/** Time for a member to confirm its ticket, in milliseconds. It waits three times as long for the database. */
const confirmMsMax = 5_000;

/**
 * The part of the peer requests that gives the database to a member that repairs its own, if that is switched on. The
 * member proves itself by its certificate, or by confirming the request's ticket at its own peer URL.
 */
export function databaseRequests(
  { autoRepair }: Pick<ServerConfig, 'autoRepair'>,
  member: Member,
  isOfMember: (request: IncomingMessage) => boolean,
  peers: Pick<PeerClient, 'confirms'>,
): Pick<PeerRequests, 'database'> {
  if (autoRepair === false) return {};
  return {
    async database({ ticket, ...request }, incoming) {
      const urls = member.state.membership.get(request.memberId)?.peerUrls ?? [];
      if (isOfMember(incoming) || (ticket !== undefined && (await peers.confirms(urls, ticket, confirmMsMax)))) {
        return member.databaseFor(request);
      }
      throw new PeerRequestError(
        notFound,
        'a database goes only to a member that shows its peer certificate, or confirms the request at its peer URL',
      );
    },
  };
}
