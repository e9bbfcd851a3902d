import { CorruptionChecks, type Member } from '@quorate/member';
import { type HttpPeerTransport, PeerClient } from '@quorate/peer';
import type { Clock, Logger } from '@quorate/ports';
import type { ServerConfig } from '../config/server-config.ts';

/** Time for a member to hash its keys, in milliseconds, unless a check allows more; as in etcd. */
const hashTimeoutMs = 7000;

/** Creates the comparisons between members that the configuration asks for. */
export function corruptionChecks(
  config: ServerConfig,
  member: Member,
  clock: Clock,
  transport: HttpPeerTransport,
  logger: Logger,
): CorruptionChecks {
  const client = new PeerClient(transport.http, transport.identity.fingerprint);
  const { corruptCheckTimeMs, compactHashCheckTimeMs, featureGates } = config;
  return new CorruptionChecks(member, {
    clock,
    logger,
    hashOf: (urls, revision, timeoutMs = hashTimeoutMs) => client.hashKv(urls, member.clusterId, revision, timeoutMs),
    repairsDivergence: config.autoReplace === true && config.autoRepair !== false && !config.forceNewCluster,
    ...(corruptCheckTimeMs > 0 ? { periodicMs: corruptCheckTimeMs } : {}),
    ...(featureGates.CompactHashCheck ? { compactionMs: compactHashCheckTimeMs } : {}),
  });
}
