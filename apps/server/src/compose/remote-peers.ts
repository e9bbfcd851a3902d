import { respellUrls } from '@quorate/go-net';
import type { Peers } from '@quorate/member';
import { decodeMembers, encodeMember } from '@quorate/snapshot/cluster';
import type { ResolveHost } from '../identity/verify-bootstrap.ts';
import { PeerClient } from '../peer/client/peer-client.ts';
import type { PeerHttp } from '../peer/http/peer-request.ts';
import type { PeerIdentity } from '../peer/identity/peer-identity.ts';
import type { Tickets } from '../peer/identity/tickets.ts';
import { PeerError } from '../peer/peer-error.ts';
import { etcdSnapshot, openKeys } from '../repair/client-port.ts';
import { refusalStatus } from '../replacement/replace-request.ts';
import type { ClientTls } from '../tls/client-tls.ts';

/** What a founder without data answers to its peers, with the status 503. */
export const foundingText = 'the member waits for the other founders';

/** What a member says about itself before it knows its ids. */
export type OwnIdentity = Pick<PeerIdentity, 'serverVersion' | 'minClusterVersion' | 'peerUrls'>;

/** Sends the requests of a start, a repair or a comparison to other members. `tls` is for their client ports. */
export function remotePeers(
  http: PeerHttp,
  self: OwnIdentity,
  tls: ClientTls | undefined,
  tickets: Tickets,
  resolveHost?: ResolveHost,
): Peers {
  const client = new PeerClient(http);
  return {
    async view(urls, timeoutMs) {
      try {
        const { members, ...cluster } = await client.members(urls, timeoutMs);
        return { ...cluster, members: decodeMembers(members) };
      } catch (error) {
        if (error instanceof PeerError && error.message.includes(foundingText)) return 'founding';
        throw error;
      }
    },
    respell: (urls, known) => respellUrls(urls, known, resolveHost),
    catchUp: (urls, timeoutMs) => client.catchUp(urls, timeoutMs),
    backupTarget: (urls, probe, timeoutMs) => client.backupTarget(urls, probe, timeoutMs),
    stamps: (urls, timeoutMs) => client.stamps(urls, timeoutMs),
    replace: (urls, lost, timeoutMs) =>
      client.replace(urls, encodeMember(lost), timeoutMs).then(
        () => undefined,
        (error) => {
          const { status, message } = error as PeerError;
          if (status === 404) return { isFinal: true, reason: 'another member runs etcd' };
          if (status !== refusalStatus.final && status !== refusalStatus.notYet) throw error;
          return { isFinal: status === refusalStatus.final, reason: message.trim() };
        },
      ),
    hashOf(urls, { clusterId, ...origin }, question, timeoutMs) {
      const asker = new PeerClient(http, origin);
      return typeof question === 'number'
        ? asker.hashKv(urls, clusterId, question, timeoutMs)
        : asker.hashRange(urls, clusterId, question, timeoutMs);
    },
    etcd: {
      runsEtcd: (urls, timeoutMs) =>
        client.gateway(urls, timeoutMs).then(
          () => false,
          (error) => (error instanceof PeerError && error.status === 404) || Promise.reject(error),
        ),
      openKeys: (urls, clusterId) => openKeys(urls, clusterId, { http, tls }),
    },
    async *fetchDatabase(urls, request, signal) {
      const { indexMin, ...ids } = request;
      try {
        using issued = tickets.issue();
        yield* client.database({ urls, identity: { ...self, ...ids }, indexMin, ticket: issued.ticket, signal });
      } catch (error) {
        if (!(error instanceof PeerError) || error.status !== 404) throw error;
        yield* etcdSnapshot(urls, request, signal, { http, tls });
      }
    },
  };
}
