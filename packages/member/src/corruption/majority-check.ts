import type { HashKvResult } from '@quorate/mvcc-store';
import { type Clock, pause } from '@quorate/ports';
import { hexId } from '@quorate/protocol';
import { backgroundHashMsMax, type CorruptionCheckerOptions, whyIncomparable } from './corruption-checker.ts';
import type { PeerHash } from './hash-comparison.ts';

/** How often a member is asked that has not applied the revision or the compaction yet, and the pause in between. */
const questionsMax = 8;
const questionPauseMs = 250;
/** Comparisons for one verdict. Each makes all voters read their whole database. */
const roundsMax = 3;
const roundPauseMs = 1000;

export interface MajorityCheckOptions
  extends Pick<CorruptionCheckerOptions, 'memberId' | 'store' | 'membership' | 'hashOf' | 'repairIfOutvoted'> {
  readonly clock: Clock;
}

/**
 * Resolves with true if a majority of the voters has this member's keys at a revision, and with false if a majority
 * agrees on others. Rejects if neither is found. It does not wait for members whose hashes are not needed.
 */
export async function confirmKeys(options: MajorityCheckOptions, revision: number): Promise<boolean> {
  const { memberId, store, membership, clock, repairIfOutvoted } = options;
  if (membership.voters().every(({ id }) => id === memberId)) return true;
  let hasDiffered = false;
  for (let round = 1; ; round++) {
    // For the revision of a compaction, members that ran it would answer with the hash from before it.
    const asked = revision === store.compactRevision && revision === store.revision ? 0 : revision;
    const { own, peers, agreed } = await vote(options, asked);
    if (agreed === own.hash) return true;
    // A compaction that is under way can change a hash, so a difference must show twice.
    if (agreed !== undefined && hasDiffered) {
      repairIfOutvoted?.(own, peers);
      return false;
    }
    hasDiffered = agreed !== undefined;
    if (round === roundsMax) {
      const texts = peers.map(
        ({ memberId, answer, error }) => `${hexId(memberId)}: ${error ?? `hash ${answer?.hash}`}`,
      );
      throw new Error(`no majority confirms the hash ${own.hash} of revision ${revision} (${texts.join('; ')})`);
    }
    await pause(clock, roundPauseMs);
  }
}

/** Hashes all voters at the same time, until a majority has the same hash or all have responded. */
async function vote({ memberId, store, membership, hashOf, clock }: MajorityCheckOptions, asked: number) {
  const voters = membership.voters();
  const hashing = store.hashKv(asked);
  const peers: PeerHash[] = [];
  const decided = Promise.withResolvers<void>();
  let agreed: number | undefined;
  const ask = async (id: bigint, urls: readonly string[]): Promise<PeerHash> => {
    for (let question = 1; ; question++) {
      const answer = await hashOf(urls, asked, backgroundHashMsMax).catch((error) => String(error));
      const own: HashKvResult = await hashing;
      const error = typeof answer === 'string' ? answer : whyIncomparable(own, answer, asked);
      if (typeof answer !== 'string' && error === undefined) return { memberId: id, answer, error };
      const mayCatchUp = typeof answer === 'string' || answer.compactRevision < own.compactRevision;
      if (!mayCatchUp || question === questionsMax || agreed !== undefined) {
        return { memberId: id, answer: undefined, error };
      }
      await pause(clock, questionPauseMs);
    }
  };
  const asking = voters.map(async ({ id, peerUrls }) => {
    const own = id === memberId ? await hashing : undefined;
    const peer = own === undefined ? await ask(id, peerUrls) : undefined;
    if (peer !== undefined) peers.push(peer);
    const hash = (own ?? peer?.answer)?.hash;
    const isOwn = hash === (await hashing).hash && voters.some((voter) => voter.id === memberId);
    const count = peers.filter(({ answer }) => answer?.hash === hash).length + Number(isOwn);
    if (hash === undefined || count <= voters.length / 2) return;
    agreed = hash;
    decided.resolve();
  });
  await Promise.race([decided.promise, Promise.all(asking)]);
  return { own: await hashing, peers, agreed };
}
