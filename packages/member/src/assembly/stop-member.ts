import { requestTimeoutMsOf } from '../replica/member-options.ts';
import type { Network } from './machine.ts';
import type { Member } from './member.ts';

/** Time for calls to finish if there is little to wait for, such as after a long time without a leader. */
const shortGraceMs = 1000;

/** Time for the last backup and for closing the files, in milliseconds. */
const lastStepsMs = 6000;

/** How long a stop may take: two attempts to hand over, the calls that are open, and the last steps. */
export function stopMsMaxOf(electionMs: number): number {
  return 2 * electionMs + requestTimeoutMsOf({ electionMs }) + lastStepsMs;
}

/** Stops a member that is open, whatever the reason. `flush` stores the last backup. */
export async function stopMember(member: Member, network: Network, flush?: () => unknown): Promise<void> {
  const { lifecycle, leadership, requestTimeoutMs } = member;
  // The request timeout outlasts a failover.
  const canRespond = lifecycle.isAt('serving') && !member.hasFailed && leadership.leaderlessMs < requestTimeoutMs;
  lifecycle.advance('stopping');
  network.onStopping?.();
  member.declareUnfitToLead('the member stops');
  // Leadership is transferred first, so that the cluster continues while this member finishes its clients' calls.
  await member.handOver();
  await network.drainClients(canRespond ? requestTimeoutMs : shortGraceMs);
  // A member that has failed may be in the middle of an entry.
  if (!member.hasFailed) await flush?.();
  await member.stop().finally(() => network.close());
}
