import type { ClusterSource } from './cluster-source.ts';
import type { MemberView, StartView } from './cluster-view.ts';

const pauseMs = 250;

/** A member responds within two seconds. It needs up to 25 to confirm a problem, if the problem is a timeout. */
const questionsMax = 16;

/** The console asks every few seconds, and accepts a result of this age in milliseconds. */
const watchedAgeMsMax = 10_000;

/**
 * Has a member check now whether it could start again, and waits for the result. Rejects if there is none.
 *
 * @param isWatching whether the caller asks again soon, and must not wait
 */
export async function readStart(source: ClusterSource, member: MemberView, isWatching: boolean): Promise<StartView> {
  if (member.status?.build === undefined) return fromOutside(source, member);
  type Json = { problems?: readonly Partial<Record<'check' | 'text' | 'peer_id', string>>[]; is_pending?: boolean };
  const beganMs = performance.now();
  for (let questions = 1; ; questions++) {
    const ageMs = isWatching ? watchedAgeMsMax : Math.floor(performance.now() - beganMs);
    const response = await source.call<Json>('support/checkstart', { max_age_ms: `${ageMs}` }, member.id);
    const problems = (response.problems ?? []).map(({ check = '', text = '', peer_id: peerId }) => ({
      check,
      text,
      peerId,
    }));
    if (!response.is_pending) return { problems, basis: 'own' };
    if (isWatching) return { problems, basis: 'stale' };
    if (questions === questionsMax) throw new Error('it has not finished its check');
    await (source.pause?.(pauseMs) ?? new Promise((resolve) => setTimeout(resolve, pauseMs)));
  }
}

async function fromOutside(source: ClusterSource, member: MemberView): Promise<StartView> {
  const text = await source.peerCertificateProblem?.(member);
  return { problems: text === undefined ? [] : [{ check: 'certificates', text }], basis: 'outside' };
}
