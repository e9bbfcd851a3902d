import { setTimeout } from 'node:timers/promises';
import type { EtcdClient } from '@quorate/client';
import { patientHashMs } from '@quorate/protocol/internal';

/** Comparisons for one verdict. Members may lag or compact, so a difference counts only if it shows twice. */
const roundsMax = 4;
const roundPauseMs = 1000;

/**
 * Compares the keys of a revision at the client's endpoints, until a majority of the voters agrees and `wanted` has
 * responded. Returns the endpoints that differ from it; undefined if the endpoints belong to no majority. Rejects if
 * they may, and none agrees. Other members are not asked, since their addresses may be of another network.
 */
export async function compareEndpoints(
  client: EtcdClient,
  revision: number,
  wanted: string | undefined,
): Promise<{ readonly outvoted: readonly string[] } | undefined> {
  const { endpoints, maintenance } = client;
  const voters = (await client.cluster.members()).members.filter(({ isLearner }) => !isLearner);
  const isMajority = (count: number) => count > voters.length / 2;
  if (voters.length === 1) return { outvoted: [] };
  if (!isMajority(endpoints.length)) return undefined;
  let before: readonly string[] = [];
  for (let round = 1, asked = revision; ; round++) {
    const answers: { endpoint: string; memberId: bigint | undefined; compacted: number; hash: number }[] = [];
    const errors: string[] = [];
    const votersOf = (some: typeof answers) => voters.filter(({ id }) => some.some(({ memberId }) => memberId === id));
    const agreed = () =>
      answers.find(({ hash, compacted }) =>
        isMajority(votersOf(answers.filter((each) => each.hash === hash && each.compacted === compacted)).length),
      );
    const hasWanted = (compacted?: number) =>
      answers.some((each) => (wanted ?? each.endpoint) === each.endpoint && each.compacted === compacted);
    const decided = Promise.withResolvers<void>();
    const unneeded = new AbortController();
    const asking = endpoints.map(async (endpoint) => {
      try {
        const options = { endpoint, timeoutMs: patientHashMs, signal: unneeded.signal };
        const { header, hash, compactRevision: compacted } = await maintenance.hashKv(asked, options);
        if (asked === 0 && header?.revision !== revision) throw new Error(`it is at revision ${header?.revision}`);
        answers.push({ endpoint, memberId: header?.memberId, compacted, hash });
        if (hasWanted(agreed()?.compacted)) decided.resolve();
      } catch (error) {
        errors.push(`${endpoint}: ${error instanceof Error ? error.message : error}`);
      }
    });
    await Promise.race([decided.promise, Promise.all(asking)]);
    const majority = agreed();
    const differing = answers.filter(
      ({ hash, compacted }) => compacted === majority?.compacted && hash !== majority.hash,
    );
    const outvoted = differing.map(({ endpoint }) => endpoint);
    const problems = [...answers.map(({ endpoint, hash }) => `${endpoint}: hash ${hash}`), ...errors];
    // Several endpoints may lead to one member.
    const mayReachMajority = isMajority(votersOf(answers).length + errors.length);
    unneeded.abort();
    if (majority === undefined && !mayReachMajority) return undefined;
    const isCertain = outvoted.every((endpoint) => before.includes(endpoint));
    if (hasWanted(majority?.compacted) && isCertain) return { outvoted };
    if (round === roundsMax) {
      const error = new Error(`no majority confirms revision ${revision} (${problems.join('; ')})`);
      throw Object.assign(error, { isDisputed: new Set(answers.map(({ hash }) => hash)).size > 1 });
    }
    before = outvoted;
    await setTimeout(roundPauseMs);
    // etcd 3.5 does not hash the revision of a compaction, but it does hash the newest one, as 0.
    if (answers.length === 0) asked = 0;
  }
}
