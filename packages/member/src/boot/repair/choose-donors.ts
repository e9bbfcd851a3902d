import { adviceOf } from '@quorate/diagnosis/conditions';
import type { Logger } from '@quorate/ports';
import { judge, type MemberHash } from '../../state/hash-comparison.ts';

/** A compaction between two questions makes the responses incomparable. */
const attemptsMax = 3;

/** Another member, which may give its database. */
export interface Donor {
  readonly peerUrls: readonly string[];
  readonly isLearner?: boolean;
}

type HashOf = (urls: readonly string[], revision: number) => Promise<MemberHash>;

/** A member was not asked for its hash, because etcd serves nobody meanwhile. */
export class RunsEtcdError extends Error {}

interface DonorHash extends MemberHash {
  readonly donor: Donor;
}

/**
 * Compares the keys of the members that respond, because intact pages may hold wrong data. Resolves with those that
 * agree, or with all if none responds. Rejects if they differ and no majority of the `voters` agrees. Those
 * that run etcd cannot be compared yet, so they come last.
 */
export async function chooseDonors(
  donors: readonly Donor[],
  voters: number,
  hashOf: HashOf,
  logger: Logger,
): Promise<readonly Donor[]> {
  if (donors.length < 2) return donors;
  const etcd = new Set<readonly string[]>();
  const noteEtcd: HashOf = (urls, revision) =>
    hashOf(urls, revision).catch((error) => {
      if (error instanceof RunsEtcdError) etcd.add(urls);
      throw error;
    });
  const compared = await compare(donors, voters, noteEtcd, logger);
  if (etcd.size === 0) return compared ?? donors;
  logger.warn('members that run etcd are not compared before fetching a database', {
    reason: 'a hash would stall them, so the copy is compared with them afterwards',
    'peer-urls': [...etcd].flat(),
  });
  return compared ? [...compared, ...donors.filter(({ peerUrls }) => etcd.has(peerUrls))] : donors;
}

/** Undefined if no member gives a hash. */
async function compare(donors: readonly Donor[], voters: number, hashOf: HashOf, logger: Logger) {
  for (let attempt = 1; ; attempt++) {
    const current = await ask(donors, 0, hashOf);
    if (current.length === 0) return undefined;
    const compactRevision = Math.max(...current.map((response) => response.compactRevision));
    const isComparable = (response: DonorHash) => response.compactRevision === compactRevision;
    const recent = current.filter(isComparable);
    const revision = Math.min(...recent.map((response) => response.revision));
    const ahead = recent.filter((response) => response.revision > revision).map(({ donor }) => donor);
    const responses = [
      ...(await ask(ahead, revision, hashOf)).filter(isComparable),
      ...recent.filter((response) => response.revision === revision),
    ];
    if (responses.length < current.length && attempt < attemptsMax) continue;
    const chosen = agreeing(responses, voters, revision).map(({ donor }) => donor);
    if (responses.length < current.length) {
      logger.warn('cannot compare the keys of all other members before fetching a database', {
        reason: 'they were compacted in between, or stopped responding',
        'compared-peer-urls': responses.flatMap(({ donor }) => donor.peerUrls),
        'what-to-do': adviceOf('members-differ/after-repair'),
      });
    }
    return chosen;
  }
}

function agreeing(responses: readonly DonorHash[], voters: number, revision: number): readonly DonorHash[] {
  // A member without a database may not know the others' ids, so they are numbered.
  const opinions = responses.map((response, at) => ({ ...response, memberId: BigInt(at + 1) }));
  const responding = opinions.filter(({ donor }) => !donor.isLearner).map(({ memberId }) => memberId);
  const voterIds = Array.from({ length: voters }, (_, at) => responding[at] ?? 0n);
  const { suspectIds } = judge(opinions, voterIds);
  if (opinions.length > 0 && !suspectIds.includes(0n))
    return opinions.filter(({ memberId }) => !suspectIds.includes(memberId));
  const hashes = responses.map(({ donor, hash }) => `${donor.peerUrls.join(',')}: ${hash}`).join('; ');
  throw new Error(`the other members' keys differ at revision ${revision}, and no majority agrees (${hashes})`);
}

async function ask(donors: readonly Donor[], revision: number, hashOf: HashOf): Promise<DonorHash[]> {
  const asked = donors.map(async (donor) => {
    const response = await hashOf(donor.peerUrls, revision).catch(() => undefined);
    return response && !response.isOutvoted ? [{ ...response, donor }] : [];
  });
  return (await Promise.all(asked)).flat();
}
