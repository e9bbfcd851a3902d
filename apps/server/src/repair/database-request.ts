import type { PacedSocket } from '@quorate/grpc-server';
import { verifiedCertificate } from '@quorate/grpc-server/internal';
import type { Member } from '@quorate/member';
import { PeerRequestError, type PeerRequests } from '@quorate/peer';
import type { ServerConfig } from '../config/server-config.ts';

const forbidden = 403;

/** The part of the peer requests that gives the database to a member that repairs its own, if that is switched on. */
export function databaseRequests(
  { autoRepair }: Pick<ServerConfig, 'autoRepair'>,
  member: Member,
): Pick<PeerRequests, 'database'> {
  if (autoRepair === false) return {};
  return {
    async database(request, incoming) {
      const { socket } = incoming.socket as unknown as PacedSocket;
      if (member.state.auth.isEnabled && !verifiedCertificate(socket)) {
        throw new PeerRequestError(
          forbidden,
          'authentication is on, so it sends its database only to a member with a verified peer certificate ' +
            '(--peer-client-cert-auth)',
        );
      }
      return member.databaseFor(request);
    },
  };
}
