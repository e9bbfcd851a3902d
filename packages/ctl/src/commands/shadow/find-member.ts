import { type EtcdClient, isEtcdError } from '@quorate/client';
import type { Connection } from '@quorate/client/raw';
import { NodeDisk } from '@quorate/node-ports';
import { services } from '@quorate/protocol';
import { hexId, parseVersion, type SemanticVersion } from '@quorate/protocol/conventions';
import { decodeLogIdentity } from '@quorate/snapshot/cluster';
import { metadataOf } from '@quorate/wal/segments';
import { badArguments } from '../../ctl-error.ts';

export const statusMsMax = 10_000;

/** The endpoint of the member that writes this log. */
export async function findMember(
  client: EtcdClient,
  { transport }: Connection,
  endpoints: readonly string[],
  walDirectory: string,
) {
  const metadata = await metadataOf(new NodeDisk(), walDirectory);
  if (metadata === undefined) throw badArguments(`there is no log in ${walDirectory}: check --data-dir and --wal-dir`);
  const { nodeId, clusterId } = decodeLogIdentity(metadata);
  const ask = async (endpoint: string) => {
    const options = { endpoint, timeoutMs: statusMsMax };
    const { header, dbSize, leader, isLearner, version: text } = await client.maintenance.status(options);
    if (header?.memberId !== nodeId || header.clusterId !== clusterId) {
      throw badArguments(`${endpoint} is not the member that writes ${walDirectory}: name that one in --endpoints`);
    }
    const version = parseVersion(text) as SemanticVersion;
    if (!(version?.minor >= 5)) throw badArguments(`${endpoint} runs etcd ${text}: a shadow needs 3.5 or newer`);
    if (isLearner)
      throw badArguments(`${endpoint} is a learner, which refuses most calls: run the shadow beside a voter`);
    const { Status } = services['quoratepb.Build'];
    const isQuorate = await transport.unary(Status, Status.request.create(), 'read', options).then(
      () => true,
      (error) => (isEtcdError(error) && error.code === 'unimplemented' ? false : Promise.reject(error)),
    );
    return { endpoint, clusterId: hexId(clusterId), dbSize, hasLeader: leader !== 0n, isQuorate, version };
  };
  return Promise.any(endpoints.map(ask)).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
}
