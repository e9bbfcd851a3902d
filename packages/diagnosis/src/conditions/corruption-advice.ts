import type { Advice } from './advice.ts';

/** A member, with its id in hexadecimal. */
interface Listed {
  readonly id: string;
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly isLearner: boolean;
}

/**
 * The steps after the alarm CORRUPT for `memberId`, for `doctor` and the log alike. `namedIds` are those of all such
 * alarms, with `0` for the whole cluster.
 */
export function corruptionAdvice(memberId: string, namedIds: readonly string[], members: readonly Listed[]) {
  const member = members.find(({ id }) => id === memberId);
  const voters = members.filter(({ isLearner }) => !isLearner);
  // An etcd leader with wrong data blames all others, whose removal would leave only the wrong data.
  const hasMajority = 2 * voters.filter(({ id }) => !namedIds.includes(id)).length > voters.length;
  if (namedIds.includes('0') || !hasMajority) return 'corrupt-alarm/no-majority' satisfies Advice;
  if (member === undefined) return 'corrupt-alarm/removed' satisfies Advice;
  const [name, peerUrls] = [member.name || 'NAME', member.peerUrls.join(',') || 'URL'];
  return { key: 'corrupt-alarm/member', id: memberId, name, peerUrls } satisfies Advice;
}
