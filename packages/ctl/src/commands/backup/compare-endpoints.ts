import { createHash } from 'node:crypto';
import type { EtcdClient } from '@quorate/client';
import { KeyValue } from '@quorate/protocol';
import { keysIn, type Section } from '@quorate/protocol/conventions';
import { pacedReader } from './paced-reader.ts';

/** Time for one section of the keys, in milliseconds. */
const sectionMsMax = 30_000;

/**
 * Compares the keys that the sections have at a revision at the client's endpoints, until a majority of the voters
 * agrees and `wanted` has responded. Returns the endpoints that differ from it; undefined if the endpoints belong to no
 * majority. Rejects if they may, and none agrees. Other members are not asked, since their addresses may be of another
 * network. No hash is asked for, because etcd serves nobody meanwhile.
 */
export async function compareEndpoints(
  client: EtcdClient,
  revision: number,
  sections: readonly Section[],
  wanted: string | undefined,
): Promise<{ readonly outvoted: readonly string[] } | undefined> {
  const { endpoints } = client;
  const voters = (await client.cluster.members()).members.filter(({ isLearner }) => !isLearner);
  const isMajority = (count: number) => count > voters.length / 2;
  if (voters.length === 1) return { outvoted: [] };
  if (!isMajority(endpoints.length)) return undefined;
  const responses: { endpoint: string; memberId: bigint | undefined; hash: string }[] = [];
  const errors: string[] = [];
  const votersOf = (some: typeof responses) => voters.filter(({ id }) => some.some(({ memberId }) => memberId === id));
  const agreed = () =>
    responses.find(({ hash }) => isMajority(votersOf(responses.filter((one) => one.hash === hash)).length));
  const isDecided = () => agreed() && responses.some(({ endpoint }) => (wanted ?? endpoint) === endpoint);
  const decided = Promise.withResolvers<void>();
  const unneeded = new AbortController();
  const asking = endpoints.map(async (endpoint) => {
    try {
      const options = { endpoint, timeoutMs: sectionMsMax, signal: unneeded.signal };
      const { header } = await client.maintenance.status(options);
      const [read, hash] = [pacedReader(client, options), createHash('sha256')];
      for (const section of sections)
        for await (const kv of keysIn(read, section, revision)) hash.update(KeyValue.encode(kv));
      responses.push({ endpoint, memberId: header?.memberId, hash: hash.digest('hex').slice(0, 16) });
      if (isDecided()) decided.resolve();
    } catch (error) {
      errors.push(`${endpoint}: ${error instanceof Error ? error.message : error}`);
    }
  });
  await Promise.race([decided.promise, Promise.all(asking)]);
  unneeded.abort();
  const majority = agreed();
  if (isDecided())
    return { outvoted: responses.filter(({ hash }) => hash !== majority?.hash).map((one) => one.endpoint) };
  // Several endpoints may lead to one member.
  if (majority === undefined && !isMajority(votersOf(responses).length + errors.length)) return undefined;
  const problems = [...responses.map(({ endpoint, hash }) => `${endpoint}: hash ${hash}`), ...errors];
  const error = new Error(`no majority confirms revision ${revision} (${problems.join('; ')})`);
  throw Object.assign(error, { isDisputed: new Set(responses.map(({ hash }) => hash)).size > 1 });
}
