import { addAbortListener } from 'node:events';
import { statfs } from 'node:fs/promises';
import type { Damage, RepairOptions } from '@quorate/member';
import { PeerClient, PeerError, type PeerHttp } from '@quorate/peer';
import { clusterVersionMin, etcdVersion } from '@quorate/protocol';
import type { ServerConfig } from '../config/server-config.ts';
import type { ClientTls } from '../tls/client-tls.ts';
import { etcdSnapshot } from './etcd-snapshot.ts';

/** Reads 2 GiB in 35 minutes, and costs far less than one percent of a core. */
export const scrubBytesPerSecond = 1024 * 1024;

/** Time for a member to show that it responds, and then to hash its keys, in milliseconds. */
const answerMsMax = 5_000;
const hashMsMax = 600_000;

export interface RepairParts {
  readonly http: PeerHttp;
  /** For the client ports of other members. */
  readonly tls: ClientTls | undefined;
  /** Why the member is opened again. */
  readonly damage: Damage | undefined;
}

/** How the member repairs its database; undefined with `--auto-repair=false`. */
export function repairOptions(config: ServerConfig, parts: RepairParts): RepairOptions | undefined {
  if (config.autoRepair === false) return undefined;
  const others = [...config.initialCluster].filter(([name]) => name !== config.name);
  const self = {
    serverVersion: etcdVersion,
    minClusterVersion: clusterVersionMin,
    peerUrls: config.initialAdvertisePeerUrls.map((url) => url.text),
  };
  return {
    damage: parts.damage,
    knownPeerUrls: others
      .map(([, urls]) => urls.map((url) => url.text))
      .filter((urls) => !urls.some((url) => self.peerUrls.includes(url))),
    restoreCommand: restoreCommand(config),
    async freeBytes() {
      const { bavail, bsize } = await statfs(`${config.dataDir}/member/snap`);
      return bavail * bsize;
    },
    async hashOf(urls, { clusterId, fingerprint }, revision, signal) {
      signal.throwIfAborted();
      const client = new PeerClient(parts.http, fingerprint);
      const hash = client.members(urls, answerMsMax).then(() => client.hashKv(urls, clusterId, revision, hashMsMax));
      const aborted = Promise.withResolvers<never>();
      using _listener = addAbortListener(signal, () => aborted.reject(signal.reason));
      return await Promise.race([hash, aborted.promise]);
    },
    async *fetchDatabase(urls, request, signal) {
      const { indexMin, ...ids } = request;
      try {
        yield* new PeerClient(parts.http).database({ urls, identity: { ...self, ...ids }, indexMin, signal });
      } catch (error) {
        if (!(error instanceof PeerError) || error.status !== 404) throw error;
        yield* etcdSnapshot(urls, request, signal, parts);
      }
    },
  };
}

function restoreCommand({ backup }: ServerConfig): string | undefined {
  if (backup === undefined) return undefined;
  const key = backup.keyFile === '' ? '' : ` --key-file ${backup.keyFile}`;
  return `quoratectl backup restore --from '${backup.to}'${key} --data-dir NEW`;
}
